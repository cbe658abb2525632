/** Which settings a restore replaces in a blog that has been set up. */

import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest'

import { undoImport } from '../../../../src/import-export/import/run/undo-import.ts'
import type { Blog, SiteSettings } from '../../../../src/store/blog/blog.ts'
import { fakeRing, onRing } from '../../../support/fake-ring.ts'
import type { MemoryRiakKv } from '../../../support/memory-riak/memory-riak-kv.ts'
import { blogOn } from '../../../support/open-blog.ts'
import { until } from '../../../support/program.ts'
import { realClock } from '../../../support/real-clock.ts'
import {
  exportsFolder,
  newBlog,
  runTestExport,
  runTestRestore,
  sumCounts,
} from '../../../support/round-trip.ts'

const folder = exportsFolder()
afterAll(() => {
  folder.remove()
})

const own = { tagline: 'Boote', language: 'de', timeZone: 'Asia/Tokyo', look: { preset: 'letter' } }
const fromSetup = {
  tagline: '',
  language: 'fr',
  timeZone: 'America/Chicago',
  look: { home: 'front' },
}
let exported: SiteSettings
let defaults: SiteSettings

beforeAll(async () => {
  const { blog: old } = await newBlog()
  const publishedAt = '2020-02-29T23:00:00.000Z'
  await old.posts.create({ title: 'Tea', status: 'published', publishedAt }, { by: 'ann' })
  defaults = await old.settings()
  await runTestExport(old, folder.at('plain'))
  exported = await old.changeSettings({ ...own, title: 'Harbour' }, 'ann')
  await runTestExport(old, folder.at('own'), { layout: 'markdown' })
  await old.changeSettings({ tagline: 'Schiffe' }, 'ann')
  await runTestExport(old, folder.at('newer'))
})

let blog: Blog
let riak: MemoryRiakKv
beforeEach(async () => {
  ;({ blog, riak } = await newBlog())
  await blog.changeSettings({ ...fromSetup, title: 'Harbour' }, 'set-up')
})

/** @returns the start of each note, which names what differs. */
async function restore(name: string, isDryRun = false, into = blog): Promise<readonly string[]> {
  const { report } = await runTestRestore(into, folder.at(name), realClock(), isDryRun)
  return report.noted.flatMap(({ examples }) => examples.map(({ text }) => text.split(':')[0]!))
}

test('replaces setup’s values in a blog with only drafts, but not in a dry run', async () => {
  await blog.posts.create({ title: 'Soon', status: 'draft' }, { by: 'ann' })
  expect(await restore('own', true)).toEqual([])
  expect(await blog.settings()).toMatchObject(fromSetup)
  expect(await restore('own')).toEqual([])
  expect(await blog.settings()).toEqual(exported)
})

test('returns the settings that the export lacks to their defaults, and keeps the title', async () => {
  expect(await restore('plain')).toEqual(['title'])
  expect(await blog.settings()).toEqual({ ...defaults, title: 'Harbour' })
})

test('writes nothing when repeated, and accepts a newer export', async () => {
  await restore('own')
  const { report } = await runTestRestore(blog, folder.at('own'))
  expect([sumCounts(report).slice(0, 2), report.noted]).toEqual([[0, 0], []])
  expect(await restore('newer')).toEqual([])
  expect((await blog.settings()).tagline).toBe('Schiffe')
})

test('keeps and names what a user changed after setup, even one key of the theme', async () => {
  const change = { tagline: 'Mine', look: { accent: '#112233' } }
  await blog.changeSettings(change, 'ann', { lookKeys: ['accent'] })
  expect(await restore('own')).toEqual(['tagline', 'look'])
  const look = { ...own.look, ...change.look }
  expect(await blog.settings()).toEqual({ ...exported, tagline: 'Mine', look })
})

test('keeps the settings of a blog with a published post, and counts the shifted days', async () => {
  await blog.posts.create({ title: 'Own', status: 'published' }, { by: 'ann' })
  const shifted = '2020-03-01 is shown as 2020-02-29 in America/Chicago'
  expect(await restore('own')).toEqual(['tagline', 'language', 'timeZone', 'look', shifted])
  expect(await blog.settings()).toMatchObject(fromSetup)
})

test('does not give a zone to a blog whose published posts are shown in the default one', async () => {
  const { blog: live } = await newBlog()
  await live.posts.create({ title: 'Own', status: 'published' }, { by: 'ann' })
  expect(await restore('own', false, live)).toContain('timeZone')
  expect(await live.settings()).toEqual({ ...exported, timeZone: 'UTC' })
})

test('can be undone, after which another export still replaces setup’s values', async () => {
  await restore('plain')
  const [logged] = await blog.importLog.list()
  await undoImport(logged!, { blog, clock: realClock(), isDryRun: false, onPost: () => undefined })
  expect(await blog.settings()).toMatchObject(fromSetup)
  await restore('own')
  expect(await blog.settings()).toEqual(exported)
})

test('replaces the zone that another import has left in a blog without posts', async () => {
  await blog.changeSettings({ timeZone: 'Europe/Berlin' }, 'import', { isGuess: true })
  expect(await restore('own')).toEqual([])
})

test('does not take a blog for empty while a node is down', async () => {
  const ring = fakeRing(8, ['n1', 'n2', 'n3', 'n4', 'n5'])
  const server = await blogOn(onRing(riak, ring), { isSingleNode: false })
  onTestFinished(() => server.ring.stop())
  await server.ring.start()
  await until('the blog is known to be empty', 10_000, () => server.backups.canAdoptTimeZone())
  ring.down.add('n1')
  expect(await server.backups.canAdoptTimeZone()).toBe(false)
  expect(await restore('own', true, server)).toContain('look')
})
