/** Importing an export into an empty store reproduces the blog. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import type { Blog } from '../../../../src/store/blog/blog.ts'
import { crawlBlog } from '../../../support/crawl-blog.ts'
import { fillRichBlog, hiddenPaths, questions } from '../../../support/rich-blog.ts'
import {
  runTestRestore,
  runTestExport,
  exportsFolder,
  newBlog,
} from '../../../support/round-trip.ts'
import { variants } from '../../../support/rounds.ts'

const folder = exportsFolder()
const requests = { questions, paths: hiddenPaths }
let blog: Blog
let pages: ReadonlyMap<string, string>

beforeAll(async () => {
  blog = (await newBlog()).blog
  await fillRichBlog(blog)
  pages = await crawlBlog(blog, requests)
})
afterAll(() => {
  folder.remove()
})

describe.each(['json', 'markdown'] as const)('%s export round trip', (layout) => {
  const destinations = ['a folder', 'a file.zip']
  test.each(variants(1, layout === 'json' ? destinations : destinations.toReversed()))(
    'through %s reproduces every page byte for byte',
    async (name) => {
      const destination = folder.at(`${layout} ${name}`)
      const { manifest, missing } = await runTestExport(blog, destination, { layout })
      expect(missing).toEqual([])
      expect(manifest).toMatchObject({ complete: true, counts: { posts: 33, media: 2 } })

      const { blog: empty } = await newBlog()
      const { report, failed } = await runTestRestore(empty, destination)
      expect(failed).toEqual([])
      expect(report.damage).toEqual([])
      expect(report.of.posts).toEqual({ created: 33, updated: 0, unchanged: 0, failed: 0 })

      const copied = await crawlBlog(empty, requests)
      expect([...copied.keys()]).toEqual([...pages.keys()])
      for (const [path, page] of pages) expect(copied.get(path), path).toBe(page)
      expect(pages.size).toBeGreaterThan(60)
      expect(await empty.jobs.verify()).toEqual([])
      const old = 'wp-content/uploads/dot.png'
      expect((await empty.media.findByFormerPath(old))?.name).toBe('A dot (1).png')
    },
  )

  test('preserves the primary site’s list of additional sites', async () => {
    const { blog: first } = await newBlog()
    const garden = { name: 'garden', url: 'https://garden.example' }
    await first.otherSites.add(garden, 'ann')
    const destination = folder.at(`${layout} sites`)
    await runTestExport(first, destination, { layout })
    const { blog: empty } = await newBlog()
    expect((await runTestRestore(empty, destination)).failed).toEqual([])
    expect(await empty.otherSites.list()).toEqual([garden])
  })

  test('preserves the autosave of a post that was never saved', async () => {
    const { blog: writing } = await newBlog()
    const id = '01K00000000000000000000000'
    const fields = { title: 'Half a thought' }
    await writing.drafts.save(id, 'ann', { fields, basedOn: [], replaces: [] })
    const destination = folder.at(`${layout} unsaved`)
    const { manifest, missing } = await runTestExport(writing, destination, { layout })
    expect(missing).toEqual([])
    expect(manifest).toMatchObject({ complete: true, counts: { posts: 0, drafts: 1 } })
    const { blog: empty } = await newBlog()
    expect((await runTestRestore(empty, destination)).failed).toEqual([])
    expect((await empty.drafts.read(id, 'ann'))?.versions[0]?.fields.title).toBe('Half a thought')
  })
})
