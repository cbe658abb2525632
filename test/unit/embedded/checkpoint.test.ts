import { describe, expect, test } from 'vitest'

import { encodeVclock } from '../../../src/embedded/objects/vclock.ts'
import { copyDisk } from '../../../src/embedded/node/checkpoint.ts'
import type { EmbeddedRiakNode } from '../../../src/embedded/node/node.ts'
import { metaKeys } from '../../../src/embedded/objects/meta-keys.ts'
import type { Disk } from '../../../src/common/ports.ts'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import { MemoryDisk } from '../../../src/common/adapters/memory-disk.ts'
import { bucketId, bytes, openEmbedded, text, withType } from '../../support/open-embedded.ts'

const bucket = bucketId('posts', 'site')

async function readValues(node: EmbeddedRiakNode, key: string): Promise<readonly string[]> {
  const read = await node.get(bucket, bytes(key), {})
  if (read.kind === 'notfound') return []
  return read.object.values.map(({ value }) => text(value)).sort()
}

/** @returns the causal context after the put. */
async function put(node: EmbeddedRiakNode, key: string, value: string, context?: Uint8Array) {
  const indexes = [{ field: 'v_bin', value: bytes(value) }]
  const seen = context === undefined ? {} : { vclock: context }
  const { object } = await node.put(
    bucket,
    bytes(key),
    { value: bytes(value), indexes },
    { returnBody: true, ...seen },
  )
  return encodeVclock(object?.vclock ?? [])
}

async function readRecords(disk: Disk) {
  const records: { readonly key: Uint8Array; readonly value: Uint8Array }[] = []
  const all = { gte: bytes(''), lt: Uint8Array.of(0xff) }
  for await (const [key, value] of disk.scan(all)) records.push({ key, value })
  return records
}

const isIdentity = (key: Uint8Array): boolean =>
  text(key).startsWith(text(metaKeys.allVnodes().gte))

async function vnodeIds(disk: Disk): Promise<readonly string[]> {
  const ids: string[] = []
  for await (const [, value] of disk.scan(metaKeys.allVnodes())) {
    ids.push((JSON.parse(text(value)) as { readonly id: string }).id)
  }
  return ids
}

describe('copyDisk (checkpoint)', () => {
  test('copies objects, index entries, bucket types and properties as of the start of the copy', async () => {
    const { node, disk } = await openEmbedded()
    await withType(node, 'posts', { allow_mult: true })
    for (let n = 0; n < 200; n++) await put(node, `k${n}`, `v${n}`)
    const into = new MemoryDisk()
    const copying = copyDisk(disk, into)
    await put(node, 'k7', 'later')
    const { records } = await copying
    expect(records).toBeGreaterThan(200 * 3 * 2)

    const copy = await openEmbedded({ disk: into, random: seededRandom(12) })
    expect(await copy.node.bucketTypes.status('posts')).toEqual(
      await node.bucketTypes.status('posts'),
    )
    for (let n = 0; n < 200; n++) expect(await readValues(copy.node, `k${n}`)).toEqual([`v${n}`])
    const keys: string[] = []
    const query = { of: bucket, field: bytes('v_bin'), returnTerms: false } as const
    const match = { kind: 'equals', value: bytes('v7') } as const
    for await (const found of copy.node.index({ ...query, match })) {
      keys.push(...found.map(({ key }) => text(key)))
    }
    expect(keys).toEqual(['k7'])
  })

  test('replaces empty values, which leak memory in LevelDB', async () => {
    const { node, disk } = await openEmbedded()
    await withType(node, 'posts')
    await put(node, 'k', 'v')
    const written = await readRecords(disk)
    expect(written.filter(({ value }) => value.length === 0)).toEqual([])

    const entries = written.filter(({ value }) => value.length === 1)
    expect(entries).toHaveLength(3)
    const emptied = entries.map(({ key }) => ({ kind: 'put', key, value: bytes('') }) as const)
    await disk.write(emptied, { sync: false })
    const into = new MemoryDisk()
    await copyDisk(disk, into)
    const copied = await readRecords(into)
    expect(copied).toEqual(written.filter(({ key }) => !isIdentity(key)))
  })

  test('omits vnode IDs, so that the copy gets new ones', async () => {
    const { node, disk } = await openEmbedded()
    await withType(node, 'posts')
    const into = new MemoryDisk()
    await copyDisk(disk, into)
    expect(await vnodeIds(into)).toEqual([])
    await openEmbedded({ disk: into, random: seededRandom(12) })
    const [before, after] = [await vnodeIds(disk), await vnodeIds(into)]
    expect(after).toHaveLength(before.length)
    expect(after.filter((id) => before.includes(id))).toEqual([])
  })

  test('a restored node does not lose a write when a client sends a context from after the checkpoint', async () => {
    const { node, disk } = await openEmbedded()
    await withType(node, 'posts', { allow_mult: true, dvv_enabled: true })
    const early = await put(node, 'k', 'one')
    const into = new MemoryDisk()
    await copyDisk(disk, into)
    // Written after the checkpoint: gone with the old disk, but a client has its context.
    const late = await put(node, 'k', 'two', early)

    const restored = await openEmbedded({ disk: into, random: seededRandom(12) })
    expect(await readValues(restored.node, 'k')).toEqual(['one'])
    await put(restored.node, 'k', 'two instead', early)
    await put(restored.node, 'k', 'three', late)
    expect(await readValues(restored.node, 'k')).toEqual(['three', 'two instead'])
  })
})
