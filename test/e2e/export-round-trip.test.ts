/**
 * Imports a blog, exports it and restores it into an empty store. Every page must be byte-identical.
 *
 *     source blog ─▶ store ─▶ export (JSON, Markdown; folder, zip) ─▶ empty store
 *                      │                                                  │
 *                      └─ compare every page, feed, file and search result ┘
 *
 * The real blogs require `TEST_CORPUS`.
 */

import { writeFileSync } from 'node:fs'
import { afterAll, describe, expect, test } from 'vitest'

import { openImport } from '../../src/import-export/import/open-import.ts'
import type { ImportFormat } from '../../src/import-export/import/source/import-source.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import { corpusPath } from '../support/corpus.ts'
import { crawlBlog } from '../support/crawl-blog.ts'
import { largeSlug, oldPermalink, wordpressExport } from '../support/large-blog.ts'
import { realClock } from '../support/real-clock.ts'
import { isFullRun, rounds } from '../support/rounds.ts'
import { runTestRestore, runTestExport, exportsFolder, newBlog } from '../support/round-trip.ts'

interface Source {
  readonly name: string
  readonly path: string | undefined
  readonly format: ImportFormat
  readonly posts: number
  readonly comments: number
  readonly pagesMin: number
  readonly questions: readonly string[]
  /** Legacy URLs that no page links to. */
  readonly paths: readonly string[]
  /** Whether the source takes minutes and is therefore skipped in the default run. */
  readonly isLong?: boolean
}

const folder = exportsFolder()
const generated = { posts: rounds(12, 300), comments: rounds(60, 1_500) }

/** Writes a generated WordPress export and returns its path. */
function generatedFile(): string {
  const path = folder.at('generated.xml')
  writeFileSync(path, [...wordpressExport(generated)].join(''))
  return path
}

const sources: readonly Source[] = [
  {
    name: 'theme-preview.xml',
    path: corpusPath('theme-preview.xml'),
    format: 'wxr',
    posts: 7,
    comments: 2,
    pagesMin: 30,
    questions: ['boat', 'lorem'],
    paths: ['/?p=19', '/?p=36'],
  },
  {
    name: 'the Node.js blog',
    path: corpusPath('nodejs-blog'),
    format: 'markdown',
    posts: 1_049,
    comments: 0,
    pagesMin: 1_100,
    questions: ['security', 'libuv'],
    paths: [],
    isLong: true,
  },
  {
    name: `a generated blog of ${generated.posts} posts and ${generated.comments} comments`,
    path: generatedFile(),
    format: 'wxr',
    ...generated,
    pagesMin: 2 * generated.posts,
    questions: ['entry', 'bafi'],
    paths: [7, generated.posts / 2, generated.posts - 1].flatMap((n) => [
      oldPermalink(n),
      `/?p=${n}`,
      `/posts/${largeSlug(n)}`,
    ]),
  },
]

afterAll(() => {
  folder.remove()
})

async function importSource(source: Source): Promise<Blog> {
  const { blog } = await newBlog()
  const options = { format: source.format, html: 'markdown', media: undefined } as const
  const opened = await openImport(source.path!, options)
  const report = await opened.run({
    blog,
    clock: realClock(),
    listener: {
      read: () => undefined,
      found: () => undefined,
      failed: () => undefined,
      noted: () => undefined,
      done: () => undefined,
    },
  })
  await blog.settle()
  expect(report).toMatchObject({
    created: source.posts,
    failed: 0,
    commentsCreated: source.comments,
  })
  return blog
}

/** Returns the path of each differing page, with excerpts around the first difference. */
function differences(
  pages: ReadonlyMap<string, string>,
  copied: ReadonlyMap<string, string>,
): readonly string[] {
  return [...pages].flatMap(([path, page]) => {
    const copy = copied.get(path) ?? ''
    if (copy === page) return []
    let offset = 0
    while (offset < page.length && page[offset] === copy[offset]) offset++
    const excerpt = (text: string): string => text.slice(Math.max(0, offset - 60), offset + 100)
    return [`${path}: ${excerpt(page)} | ${excerpt(copy)}`]
  })
}

describe.each(sources)('$name', (source) => {
  test.skipIf(source.path === undefined || (source.isLong === true && !isFullRun))(
    'has byte-identical pages after export and restore in either format',
    async () => {
      const blog = await importSource(source)
      const { questions, paths } = source
      const pages = await crawlBlog(blog, { questions, paths })
      expect(pages.size).toBeGreaterThan(source.pagesMin)
      for (const path of paths) expect(pages.get(path)?.slice(0, 3), path).toMatch(/^(200|301)$/)
      for (const [layout, name] of [
        ['json', 'blog.zip'],
        ['markdown', 'blog'],
      ] as const) {
        const exportPath = folder.at(`${source.posts} ${layout} ${name}`)
        const { manifest, missing } = await runTestExport(blog, exportPath, { layout })
        expect(missing).toEqual([])
        expect(manifest).toMatchObject({ complete: true, counts: { posts: source.posts } })

        const { blog: empty } = await newBlog()
        const { report, failed } = await runTestRestore(empty, exportPath)
        expect(failed).toEqual([])
        expect(report.damage).toEqual([])
        const copied = await crawlBlog(empty, { questions, paths })
        expect([...copied.keys()]).toEqual([...pages.keys()])
        expect(differences(pages, copied)).toEqual([])
        await empty.stop()
      }
      await blog.stop()
    },
  )
})
