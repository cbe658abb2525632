/**
 * Fuzzes every port of a multi-process cluster, including the peer port. No node may crash or leak resources, and other
 * clients' data must stay intact.
 *
 * Under `test:all`, the seed is random and printed; `HOSTILE_SEED=n` reproduces a run. `HOSTILE_SECONDS=300` extends the
 * default six seconds to five minutes.
 */
import { randomInt } from 'node:crypto'
import { readFileSync, readdirSync, readlinkSync, writeFileSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { clusterCookie } from '../../src/embedded/laboratory/lab-folder.ts'
import { nodeLogPath } from '../../src/embedded/laboratory/node-process.ts'
import { readNodeFiles, type NodeFile } from '../../src/embedded/commands/node-file.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import { attack, sendTo, type Attack, type SendResult } from '../support/hostile/attack.ts'
import { hostileFrames } from '../support/hostile/frames.ts'
import { hostileJobRequests, hostileRiakRequests } from '../support/hostile/http-requests.ts'
import {
  buildHandshake,
  authenticatedFrames,
  sendAuthenticated,
  unauthenticatedFrames,
} from '../support/hostile/peer-frames.ts'
import { Laboratory } from '../support/laboratory.ts'
import { pbConnect } from '../support/pb-socket.ts'
import {
  freshFolder,
  residentMb,
  residentPeakMb,
  riakAdmin,
  run,
  runToEnd,
  until,
  type Run,
} from '../support/program.ts'
import { connect } from '../support/riak-client.ts'
import { isFullRun, rounds } from '../support/rounds.ts'

const seed = Number(process.env['HOSTILE_SEED'] ?? (isFullRun ? randomInt(2 ** 31) : 1))
const attackMs = Number(process.env['HOSTILE_SECONDS'] ?? rounds(6, 20)) * 1_000
/** Well above the logged peaks, and well below what a leak would reach in minutes. */
const residentMbMax = 1_000
const nodes = 3
/** The challenge: length, code, version, and a nonce with its length. */
const challengeBytes = 4 + 1 + 1 + 4 + 32
/** Errors that a node may log when an authenticated peer sends invalid requests. */
const expectedErrors = ['request from a peer failed'] as const

/** A well-behaved client that continuously writes and reads its own objects. */
class BackgroundClient {
  readonly stored = new Map<string, string>()
  readonly failures: string[] = []
  readonly #riak: RiakKv
  #isStopped = false
  readonly #done: Promise<void>

  constructor(riak: RiakKv) {
    this.#riak = riak
    this.#done = this.#work()
  }

  async #work(): Promise<void> {
    for (let n = 0; !this.#isStopped; n++) {
      const key = `n${n}`
      const earlier = `n${Math.floor(n / 2)}`
      try {
        const value = Buffer.from(`value ${n}`)
        await this.#riak.put(at(key), { value, contentType: 'text/plain' }, {})
        this.stored.set(key, `value ${n}`)
        const found = await this.#riak.get(at(earlier), {})
        const values = found?.siblings.map((sibling) => Buffer.from(sibling.value).toString())
        if (values?.join() !== this.stored.get(earlier)) {
          this.failures.push(`${earlier}: ${values?.join() ?? 'not found'}`)
        }
      } catch (error) {
        this.failures.push(`${key}: ${String(error)}`)
      }
      await new Promise((later) => setTimeout(later, 25))
    }
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    await this.#done
  }
}

const at = (key: string) => ({ type: 'kept', bucket: 'kept', key })
/** The well-behaved client opens extra connections when responses are slow. */
const socketsSpare = 20

function countSockets(pid: number): number {
  const open = readdirSync(`/proc/${pid}/fd`).map((file) => {
    try {
      return readlinkSync(`/proc/${pid}/fd/${file}`)
    } catch {
      return 'closed meanwhile'
    }
  })
  return open.filter((file) => file.startsWith('socket:')).length
}

describe('cluster under malformed input', () => {
  let folder: ReturnType<typeof freshFolder>
  let data: string
  let lab: Laboratory
  let files: readonly NodeFile[]
  let cookie: Uint8Array
  const started: Run[] = []

  beforeAll(async () => {
    console.log(`hostile seed ${seed}: repeat it with HOSTILE_SEED=${seed}`)
    folder = freshFolder('hostile-cluster')
    data = `${folder.path}/data`
    const remember = (one: Run): Run => {
      started.push(one)
      return one
    }
    lab = await Laboratory.start(data, remember, { nodes })
    files = await readNodeFiles(data)
    cookie = await clusterCookie(data, undefined, seededRandom(1))
    for (const type of ['kept', 'fuzz']) await lab.makeType(type, { allow_mult: true })
    await lab.makeType('fuzzcounters', { datatype: 'counter' })
  })

  afterAll(async () => {
    for (const { pid } of await readNodeFiles(data)) process.kill(pid, 'SIGKILL')
    for (const one of started) await one.kill()
    folder.remove()
  })

  const peersPort = (node: number): number => files[node]?.peers?.port ?? 0

  /** An unauthenticated peer must receive nothing but the challenge. */
  const gotOnlyChallenge = ({ answer: response }: SendResult): boolean =>
    response.length <= challengeBytes

  test('rejects a node with the wrong cookie and a replayed handshake', async () => {
    const cookieFile = `${folder.path}/another-cookie`
    writeFileSync(cookieFile, 'a word of its own')
    const port = Number(new URL(lab.url).port)
    const nodeArgs = [
      '--base-port',
      String(port),
      '--timers',
      'laboratory',
      '--cookie-file',
      cookieFile,
    ]
    const foreignNode = run(['riak', 'start', '--name', 'dev4', ...nodeArgs], lab.env)
    started.push(foreignNode)
    await until('dev4 is up', 60_000, () => foreignNode.stdout().includes('dev4@127.0.0.1 is up'))
    const join = ['--node', 'dev4', 'cluster', 'join', 'dev1@127.0.0.1']
    const response = await runToEnd(join, lab.env, { script: riakAdmin })
    expect(response.output).toContain('not reachable')
    await foreignNode.kill('SIGTERM')
    expect((await lab.report(1))?.members.map(({ name }) => name)).toEqual(
      files.map(({ name }) => name),
    )

    const original = await pbConnect(peersPort(0))
    const [challenge] = await original.read(1)
    const greeting = buildHandshake(cookie, challenge!.body)
    const replay = await sendTo(peersPort(0), greeting, { patienceMs: 10_000, quietMs: 10_000 })
    expect(replay.isClosed).toBe(true)
    expect(gotOnlyChallenge(replay)).toBe(true)
    original.send(greeting)
    expect(
      await original.read(1),
      'the handshake is valid on its original connection',
    ).toHaveLength(1)
    original.destroy()
  })

  test(`survives ${attackMs / 1_000} s of fuzzing on every port`, async () => {
    const client = new BackgroundClient(await connect(await lab.addresses()))
    const peaks = files.map(({ pid }) => residentPeakMb(pid))
    const openBefore = files.map(({ pid }) => countSockets(pid))
    const answered: number[] = []
    const sendUnauthenticated: Attack['send'] = async (port, bytes, isAll) => {
      const sent = await sendTo(port, bytes, { isAll })
      if (!gotOnlyChallenge(sent)) answered.push(sent.answer.length)
    }
    const send = sendAuthenticated(cookie)
    const attacks = files.flatMap(({ pb, http, peers }): readonly Attack[] => {
      const [httpPort, peerPort] = [http?.port ?? 0, peers?.port ?? 0]
      return [
        { name: 'frames', parallel: 3, port: pb.port, what: hostileFrames },
        { name: 'HTTP', parallel: 2, port: httpPort, what: hostileRiakRequests },
        { name: 'jobs', parallel: 1, port: httpPort, what: hostileJobRequests },
        {
          name: 'strangers',
          parallel: 2,
          port: peerPort,
          what: unauthenticatedFrames,
          send: sendUnauthenticated,
        },
        { name: 'with the cookie', parallel: 1, port: peerPort, what: authenticatedFrames, send },
      ]
    })
    const end = performance.now() + attackMs
    const isOver = (): boolean => performance.now() > end
    const sent = await Promise.all(attacks.map((one, n) => attack(one, seed + n * 7_919, isOver)))
    await client.stop()
    const peakMb = peaks.map((take) => Math.round(take()))
    console.log(
      `hostile seed ${seed}: ${attacks.map(({ name }, n) => `${sent[n]} ${name}`).join(', ')}; ` +
        `${client.stored.size} objects of others; memory peaks ${peakMb.join(', ')} MB, ` +
        `at the end ${files.map(({ pid }) => Math.round(residentMb(pid))).join(', ')} MB`,
    )

    expect(sent.every((count) => count > 0)).toBe(true)
    expect(answered, 'responses to unauthenticated peers').toEqual([])
    expect((await readNodeFiles(data)).map(({ pid }) => pid)).toEqual(files.map(({ pid }) => pid))
    expect(findUnexpectedErrors(files)).toEqual([])
    for (const peak of peakMb) expect(peak).toBeLessThan(residentMbMax)
    await until('all connections are closed', 120_000, () =>
      files.every(({ pid }, n) => countSockets(pid) <= (openBefore[n] ?? 0) + socketsSpare),
    )

    expect(client.failures).toEqual([])
    expect(client.stored.size).toBeGreaterThan(0)
    await lab.settled()
    const members = (await lab.report(1))?.members.map(({ name }) => name)
    expect(members).toEqual(files.map(({ name }) => name))
    for (const [key, value] of [...client.stored].slice(-50)) {
      const replicas = await lab.replicas('kept', 'kept', key)
      expect(replicas.map(({ values }) => values)).toEqual([[value], [value], [value]])
    }
  })

  /** Returns logged errors other than the expected ones. */
  function findUnexpectedErrors(nodeFiles: readonly NodeFile[]): readonly string[] {
    const lines = nodeFiles.flatMap(({ name }) =>
      readFileSync(nodeLogPath(data, name), 'utf8').split('\n'),
    )
    const faults = lines.filter((line) => /"level":"(?:error|fatal)"/.test(line))
    return [
      ...new Set(faults.filter((line) => !expectedErrors.some((known) => line.includes(known)))),
    ].slice(0, 5)
  }
})
