/** Every way of erasing purges the store's files, so that the embedded store is compacted. */

import { beforeEach, expect, test, vi, type Mock } from 'vitest'

import type { Blog, ExportRecord } from '../../../src/store/blog/blog.ts'
import { by, fillErasable, word, type FilledBlog } from '../../support/erasable-blog.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import { lost } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { until } from '../../support/program.ts'

let filled: FilledBlog
let purge: Mock<() => Promise<void>>
let blog: Blog

const open = (options: Parameters<typeof blogOn>[1] = {}): Promise<Blog> =>
  blogOn(filled.riak, {
    ...options,
    storeFiles: {
      purge,
      countPurges: async () => purge.mock.calls.length,
      oldValues: async () => ({ state: 'scheduled' }),
    },
  })

beforeEach(async () => {
  filled = await fillErasable(memoryRiak())
  purge = vi.fn(async () => undefined)
  blog = await open()
})

/** Runs the scheduler of a library store until every erasure is verified. */
async function runScheduler(): Promise<void> {
  const clock = fakeClock(Date.now())
  const { sweeper, jobRunner } = await open({ clock })
  sweeper.startRepairs()
  await until('the scheduler has run three times', 30_000, () => {
    clock.advanceToNextTimer()
    return jobRunner.statuses().find(({ name }) => name === 'resume-erasures')?.runs.succeeded === 3
  })
}

test('an erasure purges once, and its verification does not', async () => {
  await blog.erasures.erase({ kind: 'post', id: filled.id }, by)
  expect(purge).toHaveBeenCalledTimes(1)
  await runScheduler()
  expect(purge).toHaveBeenCalledTimes(1)
})

test('after a crash just before the purge, the erasure is pending and the scheduler purges', async () => {
  purge.mockRejectedValueOnce(lost())
  await expect(blog.erasures.erase({ kind: 'post', id: filled.id }, by)).rejects.toThrow('died')
  expect(await blog.erasures.list()).toMatchObject([{ isPending: true }])
  await runScheduler()
  expect(purge).toHaveBeenCalledTimes(2)
})

test('an interrupted erasure is resumed at startup', async () => {
  purge.mockRejectedValueOnce(lost())
  await expect(blog.erasures.erase({ kind: 'post', id: filled.id }, by)).rejects.toThrow('died')
  blog.sweeper.startRepairs()
  await expect
    .poll(async () => (await blog.erasures.list())[0], { timeout: 20_000 })
    .not.toHaveProperty('isPending')
})

test('the scheduler purges for erasures of a release that did not', async () => {
  await filled.blog.erasures.erase({ kind: 'post', id: filled.id }, by)
  await runScheduler()
  expect(purge).toHaveBeenCalledTimes(1)
})

test('reapplying purges only if there are erasures', async () => {
  await blog.erasures.reapply()
  expect(purge).not.toHaveBeenCalled()
  await filled.blog.erasures.erase({ kind: 'post', id: filled.id }, by)
  await blog.erasures.reapply()
  expect(purge).toHaveBeenCalledTimes(1)
})

async function exportRecords({ backups }: Blog): Promise<readonly ExportRecord[]> {
  const records: ExportRecord[] = []
  for await (const step of backups.walk({ addresses: true }))
    if (step.kind === 'copy') records.push(step.copy)
  return records
}

test.each([
  ['comments', 2],
  ['sites', 1],
])('importing tombstones over data in %s purges, but not twice', async (type, count) => {
  const email = `${word}@example.org`
  await blog.subscribers.importOne({ email, state: 'each', createdMs: 1 })
  const original = await blogOn(memoryRiak())
  for (const record of await exportRecords(blog))
    if (record.type !== 'media') await original.backups.restore(record)
  await original.erasures.erase({ kind: 'person', id: email }, by)
  const newer = (await exportRecords(original)).filter((record) => record.type === type)
  for (const record of [...newer, ...newer]) await blog.backups.restore(record)
  expect(purge).toHaveBeenCalledTimes(count)
})

test('an older export does not bring back an erased upload', async () => {
  const files = (await exportRecords(blog)).filter(({ key }) => key === filled.file)
  await blog.erasures.erase({ kind: 'post', id: filled.id }, by)
  const bytes = Buffer.from(`a picture of a ${word}`)
  const restore = (record: ExportRecord) => blog.backups.restoreMedia(record, bytes)
  expect(await Promise.all(files.map(restore))).toEqual(['unchanged'])
  expect((await exportRecords(blog)).map(({ key }) => key)).not.toContain(filled.file)
})
