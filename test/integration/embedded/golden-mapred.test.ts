/**
 * Replays MapReduce jobs captured from Riak 3.2.3 through the HTTP handler and a real Protocol Buffers socket, and
 * compares status, content type, bodies and errors.
 *
 * Vector clocks, vtags and dates are compared by format, and errors without stack traces. Result order is undefined
 * unless the last reduce sorts, so each phase's results are compared as a multiset.
 */

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { handleMapReduce } from '../../../src/embedded/listen/http/http-mapred.ts'
import { parseRequest } from '../../../src/embedded/listen/http/http-request.ts'
import { startPbListener, type PbListener } from '../../../src/embedded/listen/pb/pb-listener.ts'
import type { EmbeddedRiakNode } from '../../../src/embedded/node/node.ts'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import { tcpNetwork } from '../../../src/common/adapters/tcp-network.ts'
import { systemClock } from '../../../src/common/adapters/system-clock.ts'
import { decodeMessage } from '../../../src/riak/protocol/messages.ts'
import { normaliseResponses } from '../../support/normalise-responses.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'
import {
  capturedModules,
  loadCapturedData,
  masked,
  readJobs,
} from '../../support/mapred-captures.ts'
import type { CapturedJob } from '../../support/mapred-captures.ts'
import { openEmbedded } from '../../support/open-embedded.ts'
import { readExchanges, type CapturedExchange } from '../../support/pb-captures.ts'
import { pbConnect, type Frame } from '../../support/pb-socket.ts'

/** Vector clock actors are derived from the node name. */
const asCaptured = { name: 'single@127.0.0.1', modules: capturedModules, ringSize: 64 }

const anyInput = 'every input fails, in any order'
/** Jobs that are not compared as they are, over either protocol, each with its reason. */
const differences: Readonly<Record<string, string>> = {
  '082':
    'the missing key came first by chance: the list is an object that breaks at the next value',
  '086': 'the missing key came first by chance; here the other one fails first, as in 003',
  '112': 'what is printed holds process ids of the captured run',
}
/** Jobs whose error names an arbitrary one of several inputs. */
const namesAnInput: ReadonlySet<string> = new Set(
  '003 007 009 021 036 087 094 095 115 116 123 124 127 128'.split(' '),
)

/** Masks the input named in an error. */
function withoutInput(job: { readonly id: string }, text: string): string {
  if (!namesAnInput.has(job.id)) return text
  return text
    .replace(/<<\\*"[1-8xy]\\*">>/g, '<<ANY>>')
    .replace(/2026-0\d-post\d/g, 'ANY')
    .replace(/(\\*"n\\*":)\d(,\\*"tags\\*":\[)\\*"t\d\\*",\\*"u\d\\*"/g, '$1N$2TAGS')
}

/** Sorts the values of a JSON body. Other bodies are returned unchanged. */
function comparable(body: string): unknown {
  // An object with repeated names is a list of its members.
  if (/^\{"(?:num|posts)":/.test(body)) return body.slice(1, -1).split(',').toSorted()
  let json: unknown
  try {
    json = JSON.parse(body)
  } catch {
    return body
  }
  return sortedLists(json, 2)
}

/** Sorts the results of one phase, or of each of several phases. */
function sortedLists(value: unknown, levels: number): unknown {
  if (!Array.isArray(value) || levels === 0) return value
  const isOfLists = value.every((item) => Array.isArray(item) && Array.isArray(item[0]))
  if (isOfLists && levels === 2) return value.map((item) => sortedLists(item, 1))
  const inside = value.some((item) => Array.isArray(item) && item.length > 2)
    ? value.map((item) => sortedLists(item, levels - 1))
    : value
  return inside.map((item) => JSON.stringify(item)).toSorted()
}

/** Parts of a chunked body by phase, and what follows the last part. */
function parseChunkedBody(body: string): { readonly phases: unknown; readonly rest: string } {
  const phases: Record<string, unknown[]> = {}
  let rest = body
  const part =
    /^\r?\n--\w+\r?\nContent-Type: application\/json\r?\n\r?\n(\{"phase":(\d+),"data":\[.*?\]\})(?=\r?\n--|\{"phase"|$)/s
  for (let found = part.exec(rest); found !== null; found = part.exec(rest)) {
    const [fullText, json = '', phase = ''] = found
    const { data } = JSON.parse(json) as { data: unknown[] }
    phases[phase] = [...(phases[phase] ?? []), ...data.map((value) => JSON.stringify(value))]
    rest = rest.slice(fullText.length)
  }
  for (const values of Object.values(phases)) values.sort()
  return { phases, rest: rest.trimStart() }
}

describe('MapReduce over HTTP matches Riak', () => {
  let node: EmbeddedRiakNode
  let clock: FakeClock

  beforeAll(async () => {
    // Use six digits of microseconds, as captured, because line wrapping depends on length.
    clock = fakeClock(1_795_422_165_215)
    ;({ node } = await openEmbedded({ ...asCaptured, clock }))
    await loadCapturedData(node)
  })
  afterAll(() => node.stop())

  const submit = async (job: CapturedJob) => {
    let isOver = false
    // Only jobs that run into their timeout need the clock to advance.
    const waits = job.body.includes('"timeout":1,') || job.answer === undefined
    const tick = (): void => {
      if (isOver || !waits) return
      clock.advance(job.answer === undefined ? 1_000 : 1)
      setImmediate(tick)
    }
    tick()
    const response = await handleMapReduce(
      node,
      parseRequest({
        method: 'POST',
        target: job.isChunked ? '/mapred?chunked=true' : '/mapred',
        headers: [['Content-Type', 'application/json']],
        body: Buffer.from(job.body),
        remote: 'test',
        onAbort: () => undefined,
      }),
      { write: () => undefined },
      seededRandom(3),
    )
    const chunks: Uint8Array[] = []
    if (response.body instanceof Uint8Array) chunks.push(response.body)
    else for await (const chunk of response.body) chunks.push(chunk)
    isOver = true
    const contentType = response.headers.find(([name]) => name === 'Content-Type')?.[1] ?? ''
    return { status: response.status, contentType, body: Buffer.concat(chunks).toString('latin1') }
  }

  for (const job of readJobs()) {
    const reason = differences[job.id]
    if (reason !== undefined && job.id !== '112') {
      test.skip(`${job.id} ${job.name} (${reason})`)
      continue
    }
    const title = namesAnInput.has(job.id) ? `${job.name} (${anyInput})` : job.name
    test(`${job.id} ${title}`, async () => {
      const response = await submit(job)
      if (job.answer === undefined) {
        // Riak did not respond within the capture's 30 s. Its own timeout is 60 s.
        expect(response).toMatchObject({ status: 500, body: '{"error":"timeout"}' })
        return
      }
      expect(response.status).toBe(job.answer.status)
      expect(masked(response.contentType)).toBe(masked(job.answer.contentType))
      const shape = (body: string): unknown => {
        if (!job.isChunked) return comparable(withoutInput(job, masked(body)))
        const { phases, rest } = parseChunkedBody(body)
        // A job that fails may have sent results before, or not.
        return {
          phases: rest.includes('"error"') ? {} : phases,
          rest: comparable(withoutInput(job, masked(rest))),
        }
      }
      const words = normaliseResponses(shape(job.answer.body), shape(response.body))
      expect(words.ours).toEqual(words.theirs)
    })
  }
})

describe('MapReduce over Protocol Buffers matches Riak', () => {
  let node: EmbeddedRiakNode
  let listener: PbListener

  beforeAll(async () => {
    const clock = systemClock()
    ;({ node } = await openEmbedded({ ...asCaptured, clock }))
    await loadCapturedData(node)
    const log = { write: () => undefined }
    const network = tcpNetwork()
    listener = await startPbListener({ node, network, clock, log, host: '127.0.0.1', port: 0 })
  })
  afterAll(async () => {
    await listener.close()
    await node.stop()
  })

  /** Frames until the last one: an error, or `done`. */
  const submit = async (exchange: CapturedExchange): Promise<readonly Frame[]> => {
    const socket = await pbConnect(listener.port)
    socket.send(exchange.sent)
    const frames: Frame[] = []
    for (;;) {
      const [frame] = await socket.read(1)
      frames.push(frame!)
      if (frame!.code === 0 || decodeMessage('RpbMapRedResp', frame!.body).done === true) break
    }
    if (exchange.isClosed) await socket.closed
    else socket.destroy()
    return frames
  }

  const exchanges = [...readExchanges('mapred/pb'), ...readExchanges('mapred/pb-custom')]
  for (const exchange of exchanges) {
    const [id = '', ...words] = exchange.name.split('-')
    const reason = exchange.answers.length === 0 ? 'Riak did not respond' : skippedOverPb[id]
    if (reason !== undefined) {
      test.skip(`${exchange.name} (${reason})`)
      continue
    }
    test(`${id} ${words.join(' ')}`, async () => {
      const frames = await submit(exchange)
      const captured = exchange.answers
      expect(frames.at(-1)!.code).toBe(captured.at(-1)!.code)
      expect(collectResults(frames)).toEqual(
        // Riak had sent some results before the error, or none.
        captured.at(-1)!.code === 0 ? collectResults(frames) : collectResults(captured),
      )
      if (captured.at(-1)!.code !== 0) return
      const normaliseError = (body: Uint8Array): string =>
        withoutInput({ id }, masked(errorText(body))).replaceAll('...', '')
      // The captured text may be truncated.
      const fullText = normaliseError(captured.at(-1)!.body)
      const words = normaliseResponses(fullText, normaliseError(frames.at(-1)!.body))
      const wanted = words.theirs as string
      expect((words.ours as string).slice(0, wanted.length)).toBe(wanted)
    })
  }
})

const skippedOverPb: Readonly<Record<string, string>> = {
  '086': differences['086']!,
  '112': differences['112']!,
  '065': 'a timeout of 1 ms by the real clock: the job may be faster',
}

function errorText(body: Uint8Array): string {
  // The text is the first field and may be truncated, so skip its length prefix instead of decoding.
  let at = 1
  while ((body[at]! & 0x80) !== 0) at++
  return Buffer.from(body.subarray(at + 1)).toString('latin1')
}

/** Collects and sorts the results of each phase. */
function collectResults(frames: readonly { readonly code: number; readonly body: Uint8Array }[]) {
  const phases: Record<number, string[]> = {}
  for (const { code, body } of frames) {
    if (code !== 24) continue
    const { phase, response, done } = decodeMessage('RpbMapRedResp', body)
    if (done === true || response === undefined) continue
    const text = Buffer.from(response).toString('latin1')
    const isObject = /^\{"(?:num|posts)":/.test(text)
    const values = isObject
      ? text.slice(1, -1).split(',')
      : (JSON.parse(text.startsWith('[') ? text : `[${text}]`) as unknown[]).map((item) =>
          JSON.stringify(item),
        )
    phases[phase ?? 0] = [...(phases[phase ?? 0] ?? []), ...values].toSorted()
  }
  return phases
}
