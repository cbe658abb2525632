import { describe, expect, test } from 'vitest'
import type { Note } from '../../../../../src/import-export/import/text/notes.ts'
import {
  rewriteFileLinks,
  indexPostUrls,
} from '../../../../../src/import-export/import/markdown/file-links.ts'

const urls = indexPostUrls([
  ['content/blog/a.md', '/posts/a'],
  ['content/blog/b/index.md', '/posts/b'],
  ['content/other/index.md', '/posts/other'],
  ['_posts/2020-01-02-c.md', '/posts/c'],
  ['about.md', '/pages/about'],
])
const linked = (target: string, notes: Note[] = []): string =>
  rewriteFileLinks(`[x](${target})`, 'content/blog/a.md', urls, notes)

describe('rewriteFileLinks', () => {
  test.each([
    ['b/index.md#part', '/posts/b#part'],
    ['../../about.md', '/pages/about'],
    ['@/blog/a.md', '/posts/a'],
    ['/blog/a.md', '/posts/a'],
    ['/2020-01-02-c.md', '/posts/c'],
    ['/_posts/2020-01-02-c.md', '/posts/c'],
    ['2020-01-02-c.md', '/posts/c'],
    // Hugo's `relref` finds a page bundle by its folder name.
    ['other.md', '/posts/other'],
  ])("rewrites %s to the post's URL", (target, url) => {
    const notes: Note[] = []
    expect(linked(target, notes)).toBe(`[x](${url})`)
    expect(notes).toEqual([])
  })

  test('converts only the wiki links that match a post', () => {
    const text = '[[a]] [[Other|the other]] [[ -f a ]] `[[a]]` [[none]]'
    expect(rewriteFileLinks(text, 'content/blog/b.md', urls, [])).toBe(
      '[a](</posts/a>) [the other](</posts/other>) [[ -f a ]] `[[a]]` [[none]]',
    )
  })

  test('keeps and reports a link whose target is missing or ambiguous', () => {
    for (const target of ['none.md', 'else/index.md', '../../../../x.md']) {
      const notes: Note[] = []
      expect(linked(target, notes)).toBe(`[x](${target})`)
      expect(notes.map((note) => note.kind)).toEqual(['links to files that were not imported'])
    }
  })

  test('ignores external links, links to other file types, and code', () => {
    const notes: Note[] = []
    for (const target of ['https://github.com/a/b/README.md', '//a/about.md', 'a.png', '#x']) {
      expect(linked(target, notes)).toBe(`[x](${target})`)
    }
    expect(rewriteFileLinks('`[x](a.md)`', 'content/blog/b.md', urls, notes)).toBe('`[x](a.md)`')
    expect(notes).toEqual([])
  })
})
