/** Erased data must be gone from the embedded node's disk once its tombstones are reaped. */

import { expect, test } from 'vitest'

import { by, fillErasable, word } from '../support/erasable-blog.ts'
import type { MemoryDisk } from '../../src/common/adapters/memory-disk.ts'
import { openPbCluster } from '../support/listening-node.ts'

/** Returns the disk entries of all replicas, including index entries, that contain `text`. */
async function entriesWith(disk: MemoryDisk, text: string): Promise<readonly string[]> {
  const found: string[] = []
  const all = { gte: Buffer.alloc(0), lt: Buffer.alloc(64, 0xff) }
  for await (const [key, value] of disk.scan(all)) {
    const entry = Buffer.concat([key, value]).toString('latin1')
    if (entry.toLowerCase().includes(text)) found.push(entry)
  }
  return found
}

test('erasure leaves no trace of a post, its comments or its author on disk', async () => {
  const { clients, disk, close } = await openPbCluster(1)
  try {
    const [riak] = clients
    if (riak === undefined) throw new Error('no client')
    const { blog, id } = await fillErasable(riak)
    await blog.authors.add({ name: word, role: 'author', email: `${word}@example.org` }, by)
    await blog.settle()
    expect((await entriesWith(disk, word)).length).toBeGreaterThan(50)
    await blog.erasures.erase({ kind: 'post', id }, by)
    await blog.erasures.erase({ kind: 'person', id: word }, by)
    await blog.settle()
    // Riak removes tombstones after 3 s.
    await expect.poll(() => entriesWith(disk, word), { timeout: 20_000 }).toEqual([])
    await blog.stop()
  } finally {
    await close()
  }
}, 60_000)
