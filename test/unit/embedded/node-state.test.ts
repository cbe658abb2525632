import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { loadNodeState } from '../../../src/embedded/ring/node-state.ts'
import { newTypeProps } from '../../../src/embedded/ring/bucket-props.ts'
import { metaKeys } from '../../../src/embedded/objects/meta-keys.ts'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import { MemoryDisk } from '../../../src/common/adapters/memory-disk.ts'
import { FaultyDisk } from '../../support/faulty-disk.ts'
import { bucketId, bytes, openEmbedded, text } from '../../support/open-embedded.ts'

const name = 'dev1@127.0.0.1'
const posts = bucketId('posts', 'blog')

/** Creates a format 1 disk with one bucket type and one bucket with custom properties. */
async function oldDisk(ringSize = 64): Promise<MemoryDisk> {
  const disk = new MemoryDisk()
  const json = (value: unknown) => Buffer.from(JSON.stringify(value))
  const owners = Array.from({ length: ringSize }, () => name)
  const type = [...newTypeProps, ['active', true], ['claimant', name]]
  await disk.write([
    { kind: 'put', key: metaKeys.node(), value: json({ format: 1, name, owners, claimant: name }) },
    { kind: 'put', key: metaKeys.type('posts'), value: json(type) },
    { kind: 'put', key: metaKeys.props(posts), value: json([['n_val', 2]]) },
  ])
  return disk
}

/** A disk written by the last version that used format 1. The key `k` has two siblings, indexed as `tag_bin=old`. */
async function capturedDisk(): Promise<MemoryDisk> {
  const json = readFileSync(new URL('format-1-disk.json', import.meta.url), 'utf8')
  const disk = new MemoryDisk()
  await disk.write(
    Object.entries(JSON.parse(json) as Record<string, string>).map(([key, value]) => ({
      kind: 'put',
      key: Buffer.from(key, 'base64'),
      value: Buffer.from(value, 'base64'),
    })),
  )
  return disk
}

describe('upgrading a format 1 disk', () => {
  test('preserves the ring, bucket types and properties across two starts', async () => {
    const disk = await oldDisk(16)
    for (let start = 0; start < 2; start++) {
      const { node } = await openEmbedded({ disk })
      expect(node.ring()).toMatchObject({ size: 16, members: [name], claimant: name })
      const status = await node.bucketTypes.status('posts')
      expect(status).toMatchObject({ kind: 'active' })
      const props = status.kind === 'active' ? [...status.props.keys()] : []
      expect(props).toEqual([...newTypeProps.keys(), 'active', 'claimant'])
      expect(node.buckets.props(posts).get('n_val')).toBe(2)
    }
  })

  test('preserves objects, their siblings and their index entries across two starts', async () => {
    const disk = await capturedDisk()
    for (const format of [1, 2]) {
      expect(JSON.parse(text((await disk.get(metaKeys.node()))!))).toMatchObject({ format })
      const { node } = await openEmbedded({ disk })
      const found = await node.get(posts, bytes('k'), { r: 3, notFoundOk: false })
      const values = found.kind === 'found' ? found.object.values : []
      expect(values.map(({ value }) => text(value)).sort()).toEqual(['one', 'two'])
      const match = { kind: 'equals', value: bytes('old') } as const
      const query = { of: posts, field: bytes('tag_bin'), match, returnTerms: false }
      const keys: string[] = []
      for await (const page of node.index(query)) keys.push(...page.map(({ key }) => text(key)))
      expect(keys).toEqual(['k'])
    }
  })

  test('leaves the node able to store and read objects', async () => {
    const disk = await oldDisk()
    const { node } = await openEmbedded({ disk })
    await node.put(posts, bytes('k'), { value: bytes('v') }, {})
    const found = await node.get(posts, bytes('k'), {})
    expect(found.kind === 'found' && text(found.object.values[0]!.value)).toBe('v')
  })

  test.each(['before', 'after'] as const)(
    'survives a crash just %s the upgrade write',
    async (crashPoint) => {
      const disk = new FaultyDisk(await oldDisk())
      disk.crashAt(1, crashPoint)
      void loadNodeState(disk, seededRandom(1), { name, address: { host: '::1', port: 1 } })
      while (!disk.isDead()) await new Promise((resolve) => setImmediate(resolve))
      const { node } = await openEmbedded({ disk: disk.kept })
      expect(node.buckets.props(posts).get('n_val')).toBe(2)
    },
  )
})
