/**
 * Fills the store of a new embedded node many times as fast as an import, with the same result
 * (`test/integration/generated-store.test.ts`).
 *
 *     two writers: posts, slugs, threads     ─┐
 *     one writer: listings                    ─┴─▶ sorted files ─▶ LevelDB
 */

import { openBlog } from '../../src/store/open-blog.ts'
import type { Clock } from '../../src/common/ports.ts'
import type { Location } from '../../src/common/cluster/location.ts'
import type { Content, Fetched, PutOptions } from '../../src/riak/riak-kv.ts'
import { cheapPasswords } from '../../src/testing/simulator/world/cheap-passwords.ts'
import { MemoryRiakKv } from '../support/memory-riak/memory-riak-kv.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import type { FillOptions, StoreWriter } from './generate-posts.ts'
import { NodeObjects, storeSorted, allocateActors } from './node-objects.ts'
import type { PostLength } from './size-posts.ts'
import { startWorker } from './worker.ts'

const writers: readonly FillOptions['part'][] = ['listings', 'even', 'odd']

/** @param dataFolder - an initialised node's folder without posts. */
export async function makeStore(
  dataFolder: string,
  posts: number,
  clock: Clock,
  length: PostLength = 'short',
): Promise<void> {
  const actors = await allocateActors(dataFolder)
  const nowMs = clock.nowMs()
  await markImport(clock, new NodeObjects(dataFolder, 'marks', actors, nowMs))
  await Promise.all(
    writers.map(async (part) => {
      const worker = startWorker<StoreWriter>('generate-posts.ts')
      await worker
        .call('fill', { dataFolder, posts, length, part, actors, nowMs })
        .finally(worker.end)
    }),
  )
  await storeSorted(dataFolder)
}

/** Writes the records that an import stores when it begins and ends. */
async function markImport(clock: Clock, objects: NodeObjects): Promise<void> {
  const riak = new RecordingRiak({ clock, random: seededRandom(2) })
  const { importRuns } = await openBlog({
    riak,
    clock,
    site: 'blog',
    random: seededRandom(1),
    passwords: cheapPasswords(),
    log: { write: () => undefined },
    isSingleNode: true,
    isAlone: true,
  })
  await importRuns.begin()
  await importRuns.end()
  for (const { at, content } of riak.last.values()) objects.put(at, content.value)
  objects.close()
}

class RecordingRiak extends MemoryRiakKv {
  /** The most recent put of each key. */
  readonly last = new Map<string, { readonly at: Location; readonly content: Content }>()

  override put(at: Location, content: Content, options?: PutOptions): Promise<Fetched | undefined> {
    this.last.set(`${at.type}/${at.key}`, { at, content })
    return super.put(at, content, options)
  }
}
