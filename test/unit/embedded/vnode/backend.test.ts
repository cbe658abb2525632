import { describe, expect, test } from 'vitest'
import { LocalVnodes } from '../../../../src/embedded/vnode/local-vnodes.ts'
import { VnodeActors } from '../../../../src/embedded/vnode/actor.ts'
import { VnodeBackend } from '../../../../src/embedded/vnode/backend.ts'
import { objectKey } from '../../../../src/embedded/objects/disk-keys.ts'
import { encodeObject } from '../../../../src/embedded/objects/object-codec.ts'
import type { GetReply } from '../../../../src/embedded/vnode/vnode-transport.ts'
import type { Disk } from '../../../../src/common/ports.ts'
import { seededRandom } from '../../../../src/testing/simulator/world/seeded-random.ts'
import { MemoryDisk } from '../../../../src/common/adapters/memory-disk.ts'
import { fakeClock } from '../../../support/fake-clock.ts'
import { singleValueObject } from '../../../support/one-value.ts'

const node = 'dev1@127.0.0.1'
const bkey = (key: string) => ({
  type: Buffer.from('posts'),
  bucket: Buffer.from('site'),
  key: Buffer.from(key),
})

async function diskWith(replicas: readonly (readonly [number, string, Uint8Array])[]) {
  const disk = new MemoryDisk()
  await disk.write(
    replicas.map(([partition, key, value]) => ({
      kind: 'put',
      key: objectKey(partition, bkey(key)),
      value,
    })),
  )
  return disk
}

async function vnodesOn(disk: Disk) {
  const actors = new VnodeActors(disk, seededRandom(1), node)
  await actors.load(8)
  const log = { write: () => undefined }
  return new LocalVnodes({
    node,
    backend: new VnodeBackend(disk, log),
    actors,
    clock: fakeClock(),
    log,
    deleteMode: 'keep',
    objectCacheBytes: 0,
    counters: { onGet: () => undefined, onPut: () => undefined },
  })
}

const replyText = (reply: GetReply | undefined): string =>
  reply?.kind === 'object'
    ? Buffer.from(reply.object.values[0]?.value ?? []).toString()
    : (reply?.kind ?? '')

describe('VnodeBackend.readReplicas', () => {
  test('returns the same instance for identical replicas', async () => {
    const [old, now] = [
      encodeObject(singleValueObject('old')),
      encodeObject(singleValueObject('now')),
    ]
    const disk = await diskWith([
      [1, 'k', old],
      [2, 'k', now],
      [3, 'k', Buffer.from(now)],
      [5, 'k', Buffer.from(now)],
    ])
    const backend = new VnodeBackend(disk, { write: () => undefined })
    const read = await backend.readReplicas([1, 2, 3, 4, 5], bkey('k'))
    const texts = read.map(
      (replica) => replica && Buffer.from(replica.values[0]?.value ?? []).toString(),
    )
    expect(texts).toEqual(['old', 'now', 'now', undefined, 'now'])
    expect(read[2]).toBe(read[1])
    expect(read[1]).not.toBe(read[0])
  })

  test('treats corrupt replicas as missing and logs their partitions', async () => {
    const damaged = Buffer.from('rubbish')
    const disk = await diskWith([
      [1, 'k', damaged],
      [2, 'k', encodeObject(singleValueObject('v'))],
      [3, 'k', damaged],
    ])
    const logged: unknown[] = []
    const log = {
      write: (_level: string, _event: string, fields?: object) => logged.push(fields),
    }
    const read = await new VnodeBackend(disk, log).readReplicas([1, 2, 3], bkey('k'))
    expect(read.map((replica) => replica !== undefined)).toEqual([false, true, false])
    expect(logged).toMatchObject([{ partition: 1 }, { partition: 3 }])
  })
})

describe('LocalVnodes.getMany', () => {
  test('replies in request order, including missing objects', async () => {
    const disk = await diskWith([
      [1, 'a', encodeObject(singleValueObject('A'))],
      [2, 'b', encodeObject(singleValueObject('B'))],
    ])
    const vnodes = await vnodesOn(disk)
    const reads = [
      [2, 'b'],
      [1, 'b'],
      [1, 'a'],
      [2, 'b'],
    ] as const
    const replies = await vnodes.getMany(
      reads.map(([partition, key]) => ({ vnode: { partition, node }, at: bkey(key) })),
    )
    expect(replies.map(replyText)).toEqual(['B', 'notfound', 'A', 'B'])
  })

  test('fails every read on a disk error', async () => {
    const disk = new MemoryDisk()
    const vnodes = await vnodesOn(disk)
    await disk.close()
    const reads = ['a', 'b'].map((key) => ({ vnode: { partition: 1, node }, at: bkey(key) }))
    expect(await vnodes.getMany(reads)).toEqual([
      { kind: 'failed', reason: 'disk_failure' },
      { kind: 'failed', reason: 'disk_failure' },
    ])
    const received: GetReply[] = []
    vnodes.get([{ partition: 1, node }], bkey('a'), (_from, reply) => received.push(reply))
    await expect.poll(() => received).toEqual([{ kind: 'failed', reason: 'disk_failure' }])
  })
})
