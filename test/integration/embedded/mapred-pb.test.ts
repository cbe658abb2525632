/** MapReduce over a real Protocol Buffers socket: Erlang terms, client disconnects and hostile jobs. */

import { monitorEventLoopDelay } from 'node:perf_hooks'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { atom, decodeTerm, encodeTerm, tuple } from '../../../src/embedded/terms/external-term.ts'
import type { Term } from '../../../src/embedded/terms/external-term.ts'
import { prettyTerm } from '../../../src/embedded/terms/pretty-term.ts'
import { limits } from '../../../src/common/limits.ts'
import { decodeMessage, encodeFrame } from '../../../src/riak/protocol/messages.ts'
import { openListeningNode, type ListeningNode } from '../../support/listening-node.ts'
import { builtIn } from '../../support/jobs.ts'
import { bucketId, bytes } from '../../support/open-embedded.ts'
import { pbConnect, type Frame, type PbSocket } from '../../support/pb-socket.ts'
import { until } from '../../support/program.ts'

let embedded: ListeningNode

beforeAll(async () => {
  embedded = await openListeningNode()
  for (let n = 1; n <= 8; n++) {
    await embedded.node.put(
      bucketId('default', 'num'),
      bytes(String(n)),
      { value: bytes(String(n)) },
      {},
    )
  }
})
afterAll(() => embedded.close())

function request(job: string | Uint8Array, type = 'application/json'): Buffer {
  return encodeFrame('RpbMapRedReq', { request: Buffer.from(job), content_type: Buffer.from(type) })
}

async function readResponses(socket: PbSocket): Promise<readonly Frame[]> {
  const frames: Frame[] = []
  for (;;) {
    const [frame] = await socket.read(1)
    frames.push(frame!)
    const isError = frame!.code === 0
    if (isError || decodeMessage('RpbMapRedResp', frame!.body).done === true) return frames
  }
}

async function submit(job: string | Uint8Array, type?: string): Promise<readonly Frame[]> {
  const socket = await pbConnect(embedded.listener.port)
  socket.send(request(job, type))
  const frames = await readResponses(socket)
  socket.destroy()
  return frames
}

function lastError(frames: readonly Frame[]): string {
  const last = frames.at(-1)!
  expect(last.code).toBe(0)
  return Buffer.from(decodeMessage('RpbErrorResp', last.body).errmsg!).toString('latin1')
}

const active = (): unknown => embedded.node.stats()['pipeline_active']

describe('a job encoded as an Erlang term', () => {
  const termType = 'application/x-erlang-binary'
  const named = (kind: string, name: string, isKept: boolean): Term =>
    tuple(
      atom(kind),
      tuple(atom('modfun'), atom('riak_kv_mapreduce'), atom(name)),
      atom('none'),
      atom(String(isKept)),
    )
  const job = (inputs: Term, query: Term): Uint8Array =>
    encodeTerm([tuple(atom('inputs'), inputs), tuple(atom('query'), query)])

  test('returns results as terms', async () => {
    const inputs = [
      tuple(bytes('num'), bytes('3')),
      tuple(tuple(bytes('num'), bytes('4')), bytes('kd')),
    ]
    const query = [named('map', 'map_object_value', false), named('reduce', 'reduce_sort', true)]
    const frames = await submit(job(inputs, query), termType)
    const { phase, response } = decodeMessage('RpbMapRedResp', frames[0]!.body)
    expect([phase, prettyTerm(decodeTerm(response!))]).toEqual([1, '[<<"3">>,<<"4">>]'])
    expect(decodeMessage('RpbMapRedResp', frames[1]!.body).done).toBe(true)
  })

  test('returns an object as an r_object record', async () => {
    const frames = await submit(
      job([tuple(bytes('num'), bytes('3'))], [named('map', 'map_identity', true)]),
      termType,
    )
    const { response } = decodeMessage('RpbMapRedResp', frames[0]!.body)
    expect(prettyTerm(decodeTerm(response!))).toContain('{r_object,<<"num">>,<<"3">>')
  })

  test.each<[string, Term, string]>([
    [
      'invalid keys',
      [tuple(bytes('num'), 5)],
      '{inputs,{"Inputs target tuples must be {B,K} or {{B,K},KeyData}:",',
    ],
    ['an unsupported input type', atom('x'), '{inputs,{"Inputs must be a binary bucket'],
    [
      'an index field without a type suffix',
      tuple(atom('index'), bytes('num'), bytes('x'), bytes('1')),
      '{inputs,[{unknown_field_type,<<"x">>}]}',
    ],
  ])("is rejected with Riak's message for %s", async (_what, inputs, expected) => {
    expect(lastError(await submit(job(inputs, []), termType))).toContain(expected)
  })

  test('returns badarg if undecodable, and leaves the connection open', async () => {
    const socket = await pbConnect(embedded.listener.port)
    socket.send(request('no term', termType))
    expect(lastError(await readResponses(socket))).toBe('badarg')
    socket.send(request('{"inputs":[["num","1"]],"query":[]}'))
    expect(await readResponses(socket)).toHaveLength(2)
    socket.destroy()
  })
})

describe('job cancellation', () => {
  test('a client disconnect cancels a blocked job', async () => {
    const socket = await pbConnect(embedded.listener.port)
    socket.send(request('{"inputs":{"bucket":"num","key_filters":[["between",1]]},"query":[]}'))
    await until('the job runs', 20_000, () => active() === 1)
    socket.destroy()
    await until('the job has ended', 20_000, () => active() === 0)
  })

  test('a second request mid-job gets an error, cancels the job and closes the connection', async () => {
    const socket = await pbConnect(embedded.listener.port)
    const job = request('{"inputs":{"bucket":"num","key_filters":[["between",1]]},"query":[]}')
    socket.send(job)
    await until('the job runs', 20_000, () => active() === 1)
    socket.send(job)
    const frames = await socket.closed
    expect(lastError(frames)).toBe('Cannot send another request while one is in progress')
    await until('the job has ended', 20_000, () => active() === 0)
  })
})

async function expectNextJobToRun(): Promise<void> {
  const frames = await submit('{"inputs":"num","query":[]}')
  expect(frames.length).toBeGreaterThan(1)
  expect(frames.at(-1)!.code).toBe(24)
}

describe('hostile jobs', () => {
  const deep = `{"inputs":${'['.repeat(500_000)}`
  const phases = `{"inputs":"num","query":[${'{"map":{}},'.repeat(limits.mapReducePhasesMax + 1)}]}`
  const many = `{"inputs":[${'["b","k"],'.repeat(600_000)}],"query":[]}`

  test.each<[string, string, RegExp]>([
    ['half a million brackets', deep, /^too_large$/],
    ['more phases than a job may have', phases, /^\{query,/],
    ['more inputs than a job may have', many, /^too_large$/],
    ['no JSON at all', '\x00\x01\x02', /^\{invalid_json,/],
  ])('the node rejects a job with %s, and runs the next job', async (_what, job, expected) => {
    expect(lastError(await submit(job))).toMatch(expected)
    await expectNextJobToRun()
  })

  test('the node rejects a job that is not UTF-8, and runs the next job', async () => {
    const frames = await submit(Buffer.from('{"inputs":"\xff","query":[]}', 'latin1'))
    expect(lastError(frames)).toBe('not_json')
    await expectNextJobToRun()
  })

  test('a job with 50,000 inputs yields so that other requests are served', async () => {
    const inputs = Array.from({ length: 50_000 }, (_, at) => ['num', String((at % 8) + 1)])
    const query = [
      { map: builtIn('map_object_value') },
      { reduce: builtIn('reduce_sort', { arg: { reduce_phase_only_1: true } }) },
    ]
    const delay = monitorEventLoopDelay({ resolution: 1 })
    delay.enable()
    const job = { isOver: false }
    const pending = submit(JSON.stringify({ inputs, query })).finally(() => (job.isOver = true))
    let pings = 0
    const socket = await pbConnect(embedded.listener.port)
    while (!job.isOver) {
      socket.send(encodeFrame('RpbPingReq', {}))
      await socket.read(1)
      pings++
    }
    socket.destroy()
    delay.disable()
    const frames = await pending
    expect(frames.at(-1)!.code).toBe(24)
    // Without yielding, the job would block the event loop for over a second.
    expect(pings).toBeGreaterThan(20)
    expect(delay.percentile(50) / 1e6).toBeLessThan(200)
  })
})
