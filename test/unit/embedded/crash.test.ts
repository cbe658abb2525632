/** A node that loses power at any of its writes (scenario 54). */

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { descends, encodeVclock, type Vclock } from '../../../src/embedded/objects/vclock.ts'
import { KeyReader, partitionRange } from '../../../src/embedded/objects/disk-keys.ts'
import { collectIndexTerms } from '../../../src/embedded/objects/index-entries.ts'
import type { EmbeddedRiakNode } from '../../../src/embedded/node/node.ts'
import { decodeObject } from '../../../src/embedded/objects/object-codec.ts'
import type { MemoryDisk } from '../../../src/common/adapters/memory-disk.ts'
import { FaultyDisk } from '../../support/faulty-disk.ts'
import { bucketId, bytes, openEmbedded, text, withType } from '../../support/open-embedded.ts'

const of = bucketId('posts', 'site')
/** Runs the event loop long enough for batched writes to be flushed. */
const flushEventLoop = async (): Promise<void> => {
  for (let turn = 0; turn < 20; turn++) await new Promise((next) => setImmediate(next))
}

interface Acked {
  readonly key: string
  readonly value: string
  readonly vclock: Vclock
}

/** Runs puts sequentially, some with a causal context, until the disk crashes. */
async function runPuts(node: EmbeddedRiakNode, steps: readonly { key: number; blind: boolean }[]) {
  const acked: Acked[] = []
  const superseded = new Set<string>()
  for (const [n, { key: k, blind }] of steps.entries()) {
    const key = `k${k}`
    const value = `v${n}`
    const step = async (): Promise<void> => {
      const read = blind ? undefined : await node.get(of, bytes(key), {})
      const seen = read === undefined || read.kind === 'notfound' ? undefined : read.object
      const { object } = await node.put(
        of,
        bytes(key),
        { value: bytes(value), indexes: [{ field: 'v_bin', value: bytes(value) }] },
        { returnBody: true, ...(seen === undefined ? {} : { vclock: encodeVclock(seen.vclock) }) },
      )
      for (const sibling of seen?.values ?? []) superseded.add(`${key}=${text(sibling.value)}`)
      acked.push({ key, value, vclock: object?.vclock ?? [] })
    }
    const end = await Promise.race([
      step().then(() => 'done'),
      flushEventLoop().then(() => 'hangs'),
    ])
    if (end === 'hangs') return { acked, superseded, crashed: true, lost: keyReadAt(steps, n) }
  }
  return { acked, superseded, crashed: false, lost: '' }
}
const keyReadAt = (steps: readonly { key: number; blind: boolean }[], n: number): string =>
  steps[n]?.blind === false ? `k${steps[n].key}` : ''

/** Asserts that all objects decode and that the index entries match them exactly. */
async function checkDisk(disk: MemoryDisk): Promise<void> {
  for (let partition = 0; partition < 8; partition++) {
    const expected = new Set<string>()
    for await (const [key, value] of disk.scan(partitionRange('o', partition))) {
      const reader = new KeyReader(key)
      const [, bucket, name] = [reader.part(), reader.part(), reader.rest()]
      const object = decodeObject(value)
      expect(object.values.length).toBeGreaterThan(0)
      for (const { field, term } of collectIndexTerms(object).values()) {
        expected.add([bucket, field, term, name].map(text).join('/'))
      }
    }
    const actual = new Set<string>()
    for await (const [key] of disk.scan(partitionRange('i', partition))) {
      const reader = new KeyReader(key)
      reader.part()
      const parts = [reader.part(), reader.part(), reader.part(), reader.rest()]
      actual.add(parts.map(text).join('/'))
    }
    expect(actual).toEqual(expected)
  }
}

describe('crash recovery', () => {
  test('acknowledged writes survive a crash, and indexes match the objects', async () => {
    const step = fc.record({ key: fc.nat(2), blind: fc.boolean() })
    await fc.assert(
      fc.property(
        fc.array(step, { minLength: 1, maxLength: 10 }),
        fc.integer({ min: 1, max: 12 }),
        fc.constantFrom('before' as const, 'after' as const),
        async (steps, at, crashPoint) => {
          const disk = new FaultyDisk()
          const before = (await openEmbedded({ disk, ringSize: 8 })).node
          await withType(before, 'posts')
          disk.crashAt(at, crashPoint)
          const { acked, superseded, lost } = await runPuts(before, steps)
          if (!disk.isDead()) expect(acked.length).toBe(steps.length)
          const { node } = await openEmbedded({ disk: disk.kept, ringSize: 8 })
          await checkDisk(disk.kept)
          for (const { key, value, vclock } of acked) {
            const read = await node.get(of, bytes(key), { r: 3 })
            expect(read.kind).toBe('found')
            if (read.kind !== 'found') continue
            expect(descends(read.object.vclock, vclock)).toBe(true)
            const isPresent = read.object.values.some((v) => text(v.value) === value)
            // The interrupted write may have superseded it without being acknowledged.
            const mayBeGone = superseded.has(`${key}=${value}`) || lost === key
            expect(isPresent || mayBeGone).toBe(true)
          }
        },
      ),
      { numRuns: 150 },
    )
  })

  test('a node that crashed during its first start can be reopened', async () => {
    for (const crashPoint of ['before', 'after'] as const) {
      for (const at of [1, 2]) {
        const disk = new FaultyDisk()
        disk.crashAt(at, crashPoint)
        const end = await Promise.race([
          openEmbedded({ disk }).then(() => 'open'),
          flushEventLoop().then(() => 'hangs'),
        ])
        expect(end).toBe('hangs')
        const { node } = await openEmbedded({ disk: disk.kept })
        await node.put(bucketId('default', 'b'), bytes('k'), { value: bytes('v') }, {})
        expect((await node.get(bucketId('default', 'b'), bytes('k'), {})).kind).toBe('found')
      }
    }
  })

  test('a put writes all three replicas and their index entries in one batch', async () => {
    const disk = new FaultyDisk()
    const { node } = await openEmbedded({ disk, ringSize: 8 })
    await withType(node, 'posts')
    const before = disk.writes
    const content = { value: bytes('v'), indexes: [{ field: 'a_bin', value: bytes('x') }] }
    await node.put(of, bytes('k'), content, { dw: 'all' })
    expect(disk.writes - before).toBe(1)
    expect(disk.sizes.at(-1)).toBe(6)
  })

  test.each([
    ['at most three with sync', true, 3],
    ['at most seven without sync', false, 7],
  ])('fifty concurrent puts share disk batches: %s', async (_, sync, batchesMax) => {
    const disk = new FaultyDisk()
    const { node } = await openEmbedded({ disk, sync })
    await withType(node, 'posts')
    const before = disk.writes
    const puts = Array.from({ length: 50 }, (_, n) =>
      node.put(of, bytes(`k${n}`), { value: bytes('v') }, {}),
    )
    await Promise.all(puts)
    expect(disk.writes - before).toBeLessThanOrEqual(batchesMax)
  })

  test('actor epochs are never reused after a crash', async () => {
    const disk = new FaultyDisk()
    const first = (await openEmbedded({ disk })).node
    await withType(first, 'posts')
    const dots = new Set<string>()
    let node = first
    for (let restart = 0; restart < 4; restart++) {
      for (let n = 0; n < 5; n++) {
        const key = `r${restart} k${n}`
        const { object } = await node.put(
          of,
          bytes(key),
          { value: bytes('v') },
          { returnBody: true },
        )
        for (const { actor } of object?.vclock ?? []) {
          const id = Buffer.from(actor).toString('hex')
          expect(dots.has(id)).toBe(false)
          dots.add(id)
        }
      }
      node = (await openEmbedded({ disk: disk.kept })).node
    }
    expect(dots.size).toBe(20)
  })
})
