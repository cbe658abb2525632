import { describe, expect, test } from 'vitest'
import type { Note } from '../../../../src/import/text/notes.ts'
import { rewriteFileLinks, indexPostUrls } from '../../../../src/import/markdown/file-links.ts'

const addresses = indexPostUrls([
  ['content/blog/a.md', '/posts/a'],
  ['content/blog/b/index.md', '/posts/b'],
  ['content/other/index.md', '/posts/other'],
  ['_posts/2020-01-02-c.md', '/posts/c'],
  ['about.md', '/pages/about'],
])
const linked = (target: string, notes: Note[] = []): string =>
  rewriteFileLinks(`[x](${target})`, 'content/blog/a.md', addresses, notes)

describe('a link from file to file', () => {
  test.each([
    ['b/index.md#part', '/posts/b#part'],
    ['../../about.md', '/pages/about'],
    ['@/blog/a.md', '/posts/a'],
    ['/blog/a.md', '/posts/a'],
    ['/2020-01-02-c.md', '/posts/c'],
    ['/_posts/2020-01-02-c.md', '/posts/c'],
    ['2020-01-02-c.md', '/posts/c'],
    // Hugo's `relref` finds a text in a folder of its own by the folder's name.
    ['other.md', '/posts/other'],
  ])('%s leads to the post', (target, address) => {
    const notes: Note[] = []
    expect(linked(target, notes)).toBe(`[x](${address})`)
    expect(notes).toEqual([])
  })

  test('may be in double brackets, which mean something else around other words', () => {
    const text = '[[a]] [[Other|the other]] [[ -f a ]] `[[a]]` [[none]]'
    expect(rewriteFileLinks(text, 'content/blog/b.md', addresses, [])).toBe(
      '[a](</posts/a>) [the other](</posts/other>) [[ -f a ]] `[[a]]` [[none]]',
    )
  })

  test('stays as it is where no file, or more than one, can be meant, and is noted', () => {
    for (const target of ['none.md', 'else/index.md', '../../../../x.md']) {
      const notes: Note[] = []
      expect(linked(target, notes)).toBe(`[x](${target})`)
      expect(notes.map((note) => note.kind)).toEqual(['links to files that were not imported'])
    }
  })

  test('is none where it leads to another site, to no text, or stands in code', () => {
    const notes: Note[] = []
    for (const target of ['https://github.com/a/b/README.md', '//a/about.md', 'a.png', '#x']) {
      expect(linked(target, notes)).toBe(`[x](${target})`)
    }
    expect(rewriteFileLinks('`[x](a.md)`', 'content/blog/b.md', addresses, notes)).toBe(
      '`[x](a.md)`',
    )
    expect(notes).toEqual([])
  })
})
