/** An import sets the blog's time zone, unless one has been chosen or a post is published, and keeps each post's day. */

import { join } from 'node:path'
import { beforeEach, describe, expect, test } from 'vitest'
import { shiftedDayKind } from '../../../../src/import-export/import/run/difference-notes.ts'
import type { ImportSource } from '../../../../src/import-export/import/source/import-source.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import {
  emptyForEach,
  importFrom,
  importInto,
  postAt,
  writeInto,
} from '../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((folder, created) => {
  root = folder
  blog = created
})

const setUp = (timeZone: string) => blog.changeSettings({ timeZone }, 'set-up', { isGuess: true })
const dateOfTea = async () => (await postAt(blog, 'tea')).publishedAt

const siteIn = (timeZone: string | undefined): ImportSource => ({
  progressUnit: 'files',
  plan: async () => ({
    total: 0,
    ...(timeZone === undefined ? {} : { timeZone }),
    async *posts() {},
  }),
})

async function zoneAfter(timeZone: string | undefined, isDryRun = false): Promise<string> {
  await importFrom(siteIn(timeZone), blog, { isDryRun })
  return (await blog.settings()).timeZone
}

test('an import sets the time zone of a blog that has none', async () => {
  expect(await zoneAfter(undefined)).toBe('UTC')
  expect(await zoneAfter('Asia/Tokyo', true)).toBe('UTC')
  expect(await zoneAfter('Nowhere/Land')).toBe('UTC')
  expect(await zoneAfter('Asia/Tokyo')).toBe('Asia/Tokyo')
  expect(await zoneAfter('Europe/Berlin')).toBe('Asia/Tokyo')
})

test('an import keeps an explicitly chosen time zone, even UTC', async () => {
  await blog.changeSettings({ timeZone: 'UTC' }, 'ann')
  expect(await zoneAfter('Asia/Tokyo')).toBe('UTC')
})

describe('dates without a zone', () => {
  const entry =
    'TITLE: Tea\nBASENAME: tea\nSTATUS: Publish\nDATE: 03/01/2020 00:00:00\n-----\nBODY:\nHot.\n-----\n--------\n'
  const sources = {
    'tea.md': '---\ntitle: Tea\ndate: 2020-03-01\n---\nHot.\n',
    '2020-03-01-tea.md': '# Tea\nHot.\n',
    'posts.csv': 'title,body,date\nTea,Hot.,2020-03-01\n',
    'movable-type.txt': entry,
    'feed.xml':
      '<rss><channel><item><title>Tea</title><guid>urn:tea</guid><description>Hot.</description><pubDate>2020-03-01</pubDate></item></channel></rss>',
    'wordpress.xml':
      '<rss xmlns:wp="http://wordpress.org/export/1.2/"><channel><item><title>Tea</title><wp:post_id>1</wp:post_id><wp:status>publish</wp:status>' +
      '<wp:post_type>post</wp:post_type><wp:post_date>2020-03-01 00:00:00</wp:post_date><content:encoded>Hot.</content:encoded></item></channel></rss>',
    'livejournal.xml':
      '<livejournal><entry><itemid>1</itemid><eventtime>2020-03-01 00:00:00</eventtime><logtime>2021-01-01 00:00:00</logtime>' +
      '<subject>Tea</subject><event>Hot.</event><security>public</security></entry></livejournal>',
  }

  describe.each(Object.keys(sources))('in %s', (name) => {
    beforeEach(() => {
      writeInto(root, sources)
    })

    test('are read in the zone from setup, which stays', async () => {
      await setUp('America/Winnipeg')
      await importInto(blog, join(root, name))
      expect(await dateOfTea()).toBe('2020-03-01T06:00:00.000Z')
      expect((await blog.settings()).timeZone).toBe('America/Winnipeg')
    })

    test('store their zone, so that a later setup keeps it', async () => {
      await importInto(blog, join(root, name))
      await setUp('America/Chicago')
      expect((await blog.settings()).timeZone).toBe('UTC')
    })

    test('stay in a repeated import after a change of zone', async () => {
      await setUp('America/Winnipeg')
      await importInto(blog, join(root, name))
      await blog.changeSettings({ timeZone: 'Europe/Berlin' }, 'ann')
      expect(await importInto(blog, join(root, name))).toContain('updated 0, unchanged 1')
      expect(await dateOfTea()).toBe('2020-03-01T06:00:00.000Z')
    })

    test('that were read in UTC stay in a repeated import, which reports the day', async () => {
      await importInto(blog, join(root, name))
      await blog.changeSettings({ timeZone: 'America/Chicago' }, 'ann')
      const notes: string[] = []
      expect(await importInto(blog, join(root, name), notes)).toContain('updated 0, unchanged 1')
      expect(notes).toContain(shiftedDayKind)
    })
  })

  test('follow an edit of the source', async () => {
    await setUp('America/Chicago')
    for (const day of ['01', '02']) {
      writeInto(root, { 'tea.md': `---\ntitle: Tea\ndate: 2020-03-${day}\n---\nHot.\n` })
      await importInto(blog, root)
    }
    expect(await dateOfTea()).toBe('2020-03-02T06:00:00.000Z')
  })
})

describe('a source from Tokyo in a blog set up in Chicago', () => {
  beforeEach(async () => {
    await setUp('America/Chicago')
    writeInto(root, {
      'sake.md': '---\ntitle: Sake\ndate: 2020-03-01T08:00:00+09:00\n---\nWarm.\n',
      'tea.md': '---\ntitle: Tea\ndate: 2020-03-01\n---\nHot.\n',
    })
  })

  test.each([
    ['published', {}],
    ['unlisted', { unlisted: true }],
    ['scheduled', { publishedAt: '2999-01-01T00:00:00.000Z' }],
  ])('keeps the zone if a post is %s, and reports what differs', async (_name, fields) => {
    await blog.posts.create({ title: 'Own', status: 'published', ...fields }, { by: 'ann' })
    const notes: string[] = []
    await importInto(blog, root, notes)
    expect((await blog.settings()).timeZone).toBe('America/Chicago')
    expect(await dateOfTea()).toBe('2020-03-01T06:00:00.000Z')
    expect(notes).toEqual(['settings that were not imported', shiftedDayKind])
  })

  test('sets the zone if there are only drafts, and changes nothing when repeated', async () => {
    await blog.posts.create({ title: 'Own', status: 'draft' }, { by: 'ann' })
    const notes: string[] = []
    await importInto(blog, root, notes)
    expect(await importInto(blog, root, notes)).toContain('unchanged 2')
    expect((await blog.settings()).timeZone).toBe('Asia/Tokyo')
    expect(await dateOfTea()).toBe('2020-02-29T15:00:00.000Z')
    expect(notes).toEqual([])
  })
})
