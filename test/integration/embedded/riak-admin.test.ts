/** `riak-admin` and a running node, from the command line through the control connection and back. */

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { createBackupCommands } from '../../../src/embedded/commands/backup.ts'
import { readEnvironment } from '../../../src/assembly/startup/environment.ts'
import {
  LongRunningCommands,
  startControlListener,
} from '../../../src/embedded/console/control-listener.ts'
import { writeNodeFile } from '../../../src/embedded/commands/node-file.ts'
import { riakAdmin } from '../../../src/embedded/commands/riak-admin.ts'
import { encodeVclock } from '../../../src/embedded/objects/vclock.ts'
import { systemClock } from '../../../src/common/adapters/system-clock.ts'
import { tcpNetwork } from '../../../src/common/adapters/tcp-network.ts'
import { decodeMessage, encodeFrame } from '../../../src/riak/protocol/messages.ts'
import { openListeningNode, type ListeningNode } from '../../support/listening-node.ts'
import { bucketId, bytes, text, withType } from '../../support/open-embedded.ts'
import { pbConnect } from '../../support/pb-socket.ts'
import { freshFolder } from '../../support/program.ts'
import type { Listening } from '../../../src/common/ports.ts'

const secret = 'only for this test'
let embedded: ListeningNode
let control: Listening
let folder: ReturnType<typeof freshFolder>

beforeEach(async () => {
  folder = freshFolder('riak-admin')
  embedded = await openListeningNode({ name: 'dev1@127.0.0.1', deleteMode: 'immediate' })
  const log = { write: () => undefined }
  const network = tcpNetwork()
  const clock = systemClock()
  const { node } = embedded
  const own = createBackupCommands(node, new LongRunningCommands())
  control = await startControlListener({ node, network, clock, log, secret, extraCommands: own })
  await writeNodeFile(folder.path, {
    pid: process.pid,
    name: 'dev1@127.0.0.1',
    lifetime: 'server',
    program: 'ringpost serve',
    pb: embedded.listener,
    control: { host: control.host, port: control.port, secret },
  })
})

afterEach(async () => {
  await control.close()
  await embedded.close()
  folder.remove()
})

async function admin(...argv: readonly string[]): Promise<{ out: string; code: number }> {
  let out = ''
  const streams = { out: (text: string) => (out += text), err: (text: string) => (out += text) }
  const resolveEnvironment = () => readEnvironment({ RINGPOST_DATA: folder.path })
  const code = await riakAdmin(argv, resolveEnvironment, streams)
  return { out, code }
}

/** Returns the error of a get under this bucket type, or a placeholder if it succeeds. */
async function typedGet(type: string): Promise<string> {
  const socket = await pbConnect(embedded.listener.port)
  const [bucket, key] = [Buffer.from('b'), Buffer.from('k')]
  socket.send(encodeFrame('RpbGetReq', { bucket, key, type: Buffer.from(type) }))
  const [response] = await socket.read(1)
  socket.destroy()
  if (response?.code !== 0) return 'found or not'
  return String(decodeMessage('RpbErrorResp', response.body).errmsg)
}

test('clients can use a bucket type only after it is created and activated', async () => {
  expect(await typedGet('posts')).toBe('no_type')
  const created = await admin('bucket-type', 'create', 'posts', '{"props":{"n_val":2}}')
  expect(created.code).toBe(0)
  expect(created.out).toMatch(/^posts created\n/)
  expect(await typedGet('posts')).toBe('no_type')
  expect((await admin('bucket-type', 'activate', 'posts')).code).toBe(0)
  expect(await typedGet('posts')).toBe('found or not')
  expect((await admin('bucket-type', 'list')).out).toBe('default (active)\nposts (active)\nok\n')
  const { out } = await admin('bucket-type', 'status', 'posts')
  expect(out).toMatch(/^posts is active\n\n/)
  expect(out).toContain('n_val: 2\n')
  expect(out).toContain("claimant: 'dev1@127.0.0.1'\n")
})

test('test, status and member-status report on a running node', async () => {
  expect((await admin('test')).out).toBe(
    "Successfully completed 1 read/write cycle to 'dev1@127.0.0.1'\n",
  )
  const { out, code } = await admin('status')
  expect(code).toBe(0)
  const lines = out.split('\n')
  expect(lines.slice(0, 2)).toEqual(["1-minute stats for 'dev1@127.0.0.1'", '-'.repeat(43)])
  expect(lines.slice(-3)).toEqual(['', 'ok', ''])
  const stats = lines.slice(2, -3)
  expect(stats.filter((line) => !/^\w+ : \S/.test(line))).toEqual([])
  expect(stats).toContain("ring_members : ['dev1@127.0.0.1']")
  expect(stats).toContain('ring_ownership : <<"[{\'dev1@127.0.0.1\',64}]">>')
  expect(stats.find((line) => line.startsWith('node_puts_total'))).toBe('node_puts_total : 1')
  expect((await admin('member-status')).out).toContain('valid     100.0%      --      dev1@')
})

test('invalid commands exit with 1', async () => {
  expect(await admin('frobnicate')).toMatchObject({ code: 1 })
  expect(await admin('bucket-type', 'activate', 'nosuch')).toEqual({
    code: 1,
    out: 'nosuch is not an existing bucket type\n{error,undefined}\n',
  })
})

describe('backup and restore', () => {
  const of = bucketId('posts', 'blog')
  const file = () => join(folder.path, 'backup')
  const read = async (key: string): Promise<readonly string[]> => {
    const found = await embedded.node.get(of, bytes(key), {})
    return found.kind === 'found'
      ? found.object.values.map(({ value }) => text(value)).toSorted()
      : []
  }
  const write = (key: string, value: string, vclock?: Uint8Array) =>
    embedded.node.put(of, bytes(key), { value: bytes(value) }, { ...(vclock && { vclock }) })
  const readVclock = async (key: string): Promise<Uint8Array> => {
    const found = await embedded.node.get(of, bytes(key), {})
    if (found.kind !== 'found') throw new Error(`${key} is not there`)
    return encodeVclock(found.object.vclock)
  }

  /** Deletes keys and waits until their tombstones are reaped. */
  const deleteAndReap = async (...keys: readonly string[]): Promise<void> => {
    for (const key of keys) await embedded.node.delete(of, bytes(key), {})
    await vi.waitFor(async () => {
      // A key listing covers only one of three replicas, and a tombstone on another would hide restored data.
      for (const key of keys) {
        expect(await embedded.node.get(of, bytes(key), { r: 'all' })).toEqual({ kind: 'notfound' })
      }
      const listed: string[] = []
      for await (const batch of embedded.node.listKeys(of, {})) listed.push(...batch.map(text))
      expect(listed.filter((key) => keys.includes(key))).toEqual([])
    }, 30_000)
  }

  beforeEach(() => withType(embedded.node, 'posts', { allow_mult: true }))

  test('restores deleted objects with their siblings and keeps newer writes', async () => {
    await write('one', 'lost')
    await write('two', 'here')
    await write('two', 'there')
    await write('three', 'old')
    const backedUp = await admin('backup', 'dev1', 'cookie', file())
    expect(backedUp.out).toMatch(/^Backing up \(all nodes\) to '.*'[^]*Backed up 3 objects/)
    expect(backedUp.code).toBe(0)
    await write('three', 'new', await readVclock('three'))
    await deleteAndReap('one', 'two')
    const restored = await admin('restore', 'dev1', 'cookie', file())
    expect(restored.out).toContain('Restored 3 records.\n')
    expect(restored.code).toBe(0)
    expect(await read('three')).toEqual(['new'])
    expect(await read('two')).toEqual(['here', 'there'])
    expect(await read('one')).toEqual(['lost'])
  })

  test('rejects a truncated, unrelated or missing file before writing anything', async () => {
    await write('one', 'x')
    await admin('backup', 'dev1', 'cookie', file())
    const backup = readFileSync(file())
    await deleteAndReap('one')
    for (const [content, expected] of [
      [backup.subarray(0, -2), 'is truncated'],
      [bytes('no backup, but long enough'), 'is not a Ringpost backup'],
    ] as const) {
      writeFileSync(file(), content)
      const { code, out } = await admin('restore', 'dev1', 'cookie', file())
      expect(out).toContain(expected)
      expect(code).toBe(1)
    }
    expect((await admin('restore', 'dev1', 'cookie', `${file()}-none`)).code).toBe(1)
    expect(await read('one')).toEqual([])
  })

  test('prints usage when arguments are missing', async () => {
    expect(await admin('backup', 'dev1')).toEqual({
      code: 1,
      out: 'riak-admin: backup requires <node> <cookie> <filename> [node|all]\n',
    })
    expect((await admin('restore')).code).toBe(1)
  })
})
