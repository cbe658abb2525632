/** A server that has not noticed another process's erasure must not write the erased text into a snapshot. */

import { existsSync, mkdirSync, readFileSync } from 'node:fs'
import { beforeEach, expect, test, vi } from 'vitest'

import {
  openSnapshotFile,
  pageCopiesPath,
  searchSnapshotPath,
} from '../../../src/assembly/startup/snapshot-files.ts'
import { openStoreFiles } from '../../../src/assembly/store/store-files.ts'
import { jobTable } from '../../../src/common/jobs/job-table.ts'
import { levelFolder } from '../../../src/embedded/index.ts'
import type { StoreFiles } from '../../../src/store/blog/erasure-operations.ts'
import { by, fillErasable, word } from '../../support/erasable-blog.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { searchOn } from '../../support/open-search.ts'
import { freshFolder, until } from '../../support/program.ts'
import { realClock } from '../../support/real-clock.ts'

let dataFolder: string
let storeFiles: StoreFiles

beforeEach(() => {
  const { path, remove } = freshFolder('snapshot-files')
  dataFolder = path
  mkdirSync(levelFolder(dataFolder), { recursive: true })
  storeFiles = openStoreFiles(dataFolder)
  return remove
})

test('a purge deletes the snapshots of every site, and content from before it is not saved', async () => {
  const paths = [pageCopiesPath(dataFolder, 'a'), searchSnapshotPath({ dataFolder, site: 'b' })]
  const save = async (purges: number) => {
    for (const path of paths)
      await openSnapshotFile(path, storeFiles.countPurges).replace(Buffer.from(word), purges)
    return paths.filter((path) => existsSync(path))
  }
  expect(await save(0)).toEqual(paths)
  await storeFiles.purge()
  expect(paths.filter((path) => existsSync(path))).toEqual([])
  expect(await save(0)).toEqual([])
  expect(await save(1)).toEqual(paths)
  // Content that is already obsolete never reaches the disk.
  expect(await save(0)).toEqual(paths)
})

test('a snapshot is deleted if a purge overlaps its write', async () => {
  const path = pageCopiesPath(dataFolder, 'blog')
  const countPurges = vi.fn(async () => 1).mockResolvedValueOnce(0)
  await openSnapshotFile(path, countPurges).replace(Buffer.from(word), 0)
  expect(existsSync(path)).toBe(false)
})

test('an idle server saves its search index again, without the erased post', async () => {
  const { riak, blog, id } = await fillErasable(memoryRiak())
  const path = searchSnapshotPath({ dataFolder, site: 'blog' })
  const real = realClock()
  const { idleMs } = jobTable['update-search-index']
  const after: typeof real.after = (ms, task) => real.after(ms === idleMs ? 10 : ms, task)
  const clock = { ...real, after }
  const search = searchOn(blog, { clock, file: openSnapshotFile(path, storeFiles.countPurges) })
  const readSaved = () => until('the index is saved', 30_000, () => readFileSync(path, 'latin1'))
  search.start()
  expect(await readSaved()).toContain(word)
  await (await blogOn(riak, { storeFiles })).erasures.erase({ kind: 'post', id }, by)
  const saved = await readSaved()
  expect([saved.includes(word), saved.includes('trout')]).toEqual([false, true])
  await search.stop()
})
