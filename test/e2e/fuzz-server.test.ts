/**
 * Sends expensive jobs and fuzzed frames and requests to the built server. It must keep serving pages with bounded
 * memory.
 *
 * Under `test:all`, the seed is random and printed; `HOSTILE_SEED=n` reproduces a run. `HOSTILE_SECONDS=300` extends the
 * default six seconds to five minutes.
 */
import { randomInt } from 'node:crypto'
import { connect } from 'node:net'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { decodeMessage, encodeFrame } from '../../src/riak/protocol/messages.ts'
import { attack, type Attack } from '../support/hostile/attack.ts'
import { hostileFrames } from '../support/hostile/frames.ts'
import {
  hostileJobRequests,
  hostilePageRequests,
  hostileRiakRequests,
} from '../support/hostile/http-requests.ts'
import { pbConnect, type Frame } from '../support/pb-socket.ts'
import {
  createPost,
  createToken,
  freshFolder,
  residentMb,
  residentPeakMb,
  openNode,
  serve,
  until,
  type RunningServer,
} from '../support/program.ts'
import { runInProcess } from '../support/run-in-process.ts'
import { isFullRun, rounds } from '../support/rounds.ts'

const seed = Number(process.env['HOSTILE_SEED'] ?? (isFullRun ? randomInt(2 ** 31) : 1))
const attackMs = Number(process.env['HOSTILE_SECONDS'] ?? rounds(6, 20)) * 1_000
/** Well above the logged peak, and well below what a leak or a fully buffered job would use. */
const residentMbMax = 1_400
/** A page may wait for one time slice of a job and for garbage collection, but never for a whole job. */
const pageMsMax = 15_000
const text = (value: string): Buffer => Buffer.from(value)

/** Continuously requests pages and records their latency. */
class Reader {
  readonly times: number[] = []
  readonly failures: string[] = []
  private readonly url: string
  private isStopped = false
  private readonly done: Promise<void>

  constructor(url: string) {
    this.url = url
    this.done = this.read()
  }

  private async read(): Promise<void> {
    const paths = ['/', '/posts/a-post', '/tags', '/archive', '/feed.atom', '/readyz']
    for (let n = 0; !this.isStopped; n++) {
      const path = paths[n % paths.length] ?? '/'
      const startedAt = performance.now()
      try {
        const response = await fetch(`${this.url}${path}`, {
          signal: AbortSignal.timeout(pageMsMax),
        })
        await response.arrayBuffer()
        if (response.status !== 200) this.failures.push(`${path}: ${response.status}`)
      } catch (error) {
        this.failures.push(`${path}: ${String(error)}`)
      }
      this.times.push(performance.now() - startedAt)
      await new Promise((later) => setTimeout(later, 25))
    }
  }

  async stop(): Promise<void> {
    this.isStopped = true
    await this.done
  }

  quantile(share: number): number {
    const sorted = this.times.toSorted((a, b) => a - b)
    return Math.round(sorted[Math.floor(share * (sorted.length - 1))] ?? 0)
  }
}

describe('server under expensive jobs and malformed input', () => {
  let folder: ReturnType<typeof freshFolder>
  let server: RunningServer
  let httpPort: number
  let reader: Reader
  let peakMb = 0
  let takePeak: () => number

  beforeAll(async () => {
    console.log(`hostile seed ${seed}: repeat it with HOSTILE_SEED=${seed}`)
    folder = freshFolder('hostile-riak')
    server = await serve({ RINGPOST_DATA: join(folder.path, 'data') }, openNode)
    httpPort = Number(server.env['RINGPOST_RIAK_HTTP_PORT'])
    const token = await createToken(server.env)
    await createPost(server.url, token, { title: 'A post', body: 'Its text.' })
    await makeType('fuzz', {})
    await makeType('fuzzcounters', { datatype: 'counter' })
    await fill()
    await until('the post is served', 30_000, async () => {
      return (await fetch(`${server.url}/posts/a-post`)).status === 200
    })
    reader = new Reader(server.url)
    takePeak = residentPeakMb(server.child.pid!)
  })

  afterAll(async () => {
    await reader.stop()
    peakMb = Math.max(peakMb, takePeak())
    console.log(
      `hostile seed ${seed}: ${reader.times.length} pages, p50 ${reader.quantile(0.5)} ms, ` +
        `p99 ${reader.quantile(0.99)} ms, longest ${reader.quantile(1)} ms; ` +
        `memory peak ${Math.round(peakMb)} MB, at the end ${Math.round(residentMb(server.child.pid!))} MB`,
    )
    await server.kill('SIGTERM')
    folder.remove()
  })

  async function makeType(type: string, props: object): Promise<void> {
    for (const args of [
      ['create', type, JSON.stringify({ props })],
      ['activate', type],
    ]) {
      const created = await runInProcess(['riak-admin', 'bucket-type', ...args], server.env)
      expect(created.output).not.toContain('rror')
    }
  }

  /** Stores small indexed JSON objects and one 1 MiB object in both target buckets. */
  async function fill(): Promise<void> {
    const socket = await pbConnect(server.pbPort)
    const put = async (type: string, key: string, value: Buffer): Promise<void> => {
      const indexes = [{ key: text('n_int'), value: text(String(key.length)) }]
      const content = { value, content_type: text('application/json'), indexes }
      const location = { bucket: text('fuzz'), key: text(key), type: text(type) }
      socket.send(encodeFrame('RpbPutReq', { ...location, content }))
      const [response] = await socket.read(1)
      expect(response?.code).toBe(12)
    }
    for (const type of ['default', 'fuzz']) {
      for (let n = 1; n <= 50; n++) await put(type, `k${n}`, text(JSON.stringify({ n })))
      await put(type, 'big', Buffer.from(JSON.stringify('x'.repeat(1_048_574))))
    }
    socket.destroy()
  }

  /** Asserts that the server is alive, within its memory limit, and has neither failed a page nor logged an error. */
  async function expectHealthy(): Promise<void> {
    const end = server.child.exitCode ?? server.child.signalCode
    expect(end === null ? '' : `ended by ${end}: ${server.output().slice(-4_000)}`).toBe('')
    expect(reader.failures).toEqual([])
    const before = reader.times.length
    await until('a reader is served', pageMsMax, () => reader.times.length > before)
    const peak = takePeak()
    takePeak = residentPeakMb(server.child.pid!)
    peakMb = Math.max(peakMb, peak)
    expect(peak).toBeLessThan(residentMbMax)
    const faults = server
      .output()
      .split('\n')
      .filter((line) => line.includes('"level":"error"') || line.includes('"level":"fatal"'))
    expect([...new Set(faults)]).toEqual([])
  }

  async function runJob(job: object): Promise<readonly Frame[]> {
    const socket = await pbConnect(server.pbPort)
    const request = text(JSON.stringify(job))
    socket.send(encodeFrame('RpbMapRedReq', { request, content_type: text('application/json') }))
    const frames: Frame[] = []
    const isLast = ({ code, body }: Frame): boolean =>
      code === 0 || (code === 24 && decodeMessage('RpbMapRedResp', body).done === true)
    while (frames.length === 0 || !isLast(frames.at(-1)!)) frames.push(...(await socket.read(1)))
    socket.destroy()
    return frames
  }

  function readError(frames: readonly Frame[]): string {
    const frame = frames.at(-1)
    if (frame?.code !== 0) return ''
    return String(Buffer.from(decodeMessage('RpbErrorResp', frame.body).errmsg ?? []))
  }

  const javascript = (source: string): object => ({ map: { language: 'javascript', source } })
  const erlang = (name: string, kind: 'map' | 'reduce' = 'map', arg?: unknown): object => ({
    [kind]: { language: 'erlang', module: 'riak_kv_mapreduce', function: name, arg },
  })
  const sameKey = (key: string, count: number): readonly string[][] =>
    Array.from({ length: count }, () => ['fuzz', key])

  test('aborts ten concurrent infinite JavaScript jobs without blocking other jobs', async () => {
    const endless = { inputs: [['fuzz', 'k1']], query: [javascript('function() { for (;;); }')] }
    const ended = Array.from({ length: 10 }, () =>
      runJob({ ...endless, timeout: rounds(1_500, 6_000) }),
    )
    const quick = await runJob({ inputs: [['fuzz', 'k1']], query: [erlang('map_object_value')] })
    expect(readError(quick)).toBe('')
    for (const frames of await Promise.all(ended)) expect(readError(frames)).not.toBe('')
    await expectHealthy()
  })

  test('keeps serving pages during ten concurrent jobs over thousands of keys', async () => {
    const query = [
      erlang('map_object_value', 'map', 'filter_notfound'),
      erlang('reduce_count_inputs', 'reduce'),
    ]
    const keys = rounds(1_500, 20_000)
    const inputs = sameKey('none', keys).concat(sameKey('k1', keys))
    const jobs = Array.from({ length: 10 }, () => runJob({ inputs, query, timeout: 60_000 }))
    for (const frames of await Promise.all(jobs)) expect(frames.length).toBeGreaterThan(0)
    await expectHealthy()
  })

  test('fails an HTTP job with a 1 GB result instead of buffering it', async () => {
    const jobs = [
      { inputs: sameKey('big', 1_000), query: [erlang('map_object_value')] },
      {
        inputs: sameKey('k1', 1_000),
        query: [javascript('function() { return [new Array(1048577).join("x")] }')],
      },
    ]
    for (const job of jobs) {
      const response = await fetch(`http://127.0.0.1:${httpPort}/mapred`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify(job),
      })
      expect(response.status).toBe(500)
      await response.arrayBuffer()
    }
    await expectHealthy()
  })

  test('applies backpressure to a 1 GB job whose client does not read', async () => {
    const request = text(
      JSON.stringify({ inputs: sameKey('big', 1_000), query: [erlang('map_object_value')] }),
    )
    const before = residentMb(server.child.pid!)
    const socket = connect(server.pbPort, '127.0.0.1')
    socket.on('error', () => undefined)
    socket.pause()
    const content_type = text('application/json')
    socket.write(encodeFrame('RpbMapRedReq', { request, content_type }))
    const served = reader.times.length
    await until('readers are served meanwhile', 60_000, () => reader.times.length > served + 100)
    expect(residentMb(server.child.pid!) - before).toBeLessThan(500)
    socket.destroy()
    await expectHealthy()
  })

  test(`survives ${attackMs / 1_000} s of fuzzed frames, requests and jobs`, async () => {
    const pagePort = Number(new URL(server.url).port)
    const attacks: readonly Attack[] = [
      { name: 'frames', parallel: 8, port: server.pbPort, what: hostileFrames },
      { name: 'HTTP of the node', parallel: 6, port: httpPort, what: hostileRiakRequests },
      { name: 'jobs over HTTP', parallel: 4, port: httpPort, what: hostileJobRequests },
      { name: 'pages', parallel: 4, port: pagePort, what: hostilePageRequests },
    ]
    const end = performance.now() + attackMs
    const isOver = (): boolean => performance.now() > end || server.child.exitCode !== null
    const sent = await Promise.all(attacks.map((one, n) => attack(one, seed + n * 7_919, isOver)))
    for (const [n, { name }] of attacks.entries()) {
      console.log(`hostile seed ${seed}: ${sent[n]} connections, ${name}`)
      expect(sent[n]).toBeGreaterThan(0)
    }
    await expectHealthy()
  })
})
