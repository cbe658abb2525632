/** CPU time budgets for pages on which a site reader's regular expressions could backtrack. */

import { expect, test } from 'vitest'
import { openSite } from '../../../src/import-export/import/sites/open-site.ts'
import { createMemoryFolder } from '../../../src/import-export/import/source/source-folder.ts'
import { cpuMs } from '../../support/cpu-ms.ts'

const medium = 'posts/draft_a-0123456789ab.html'
const mediumBody = '<section data-field="body" class="e-content">'
const notion = `a ${'a'.repeat(32)}.html`
const notionBody = '<div class="page-body">'
const configs = new Map([
  ['pages/a.md', ['logseq/config.edn', '{:publishing/all-pages-public? true}'] as const],
  ['posts/1.html', ['posts.csv', 'post_id\n1'] as const],
  ['pages/a/index.txt', ['databases/pages.php', '{"a": {"type": "published"}}'] as const],
  ['a.html', ['_posts/a.md', ''] as const],
  ['content/a/a.txt', ['content/site.txt', ''] as const],
])

test.for<readonly [path: string, piece: string, before?: string, after?: string]>([
  ['pages/01.a/a.md', '\n', 'a', 'b'],
  ['content/a/contents.lr', '\n', 'tags: a', 'b'],
  ['content/a/a.txt', '(link: a ', 'Text: '],
  ['pages/a.md', '  - a:: b\n'],
  ['pages/a/index.txt', '"http://a'],
  ['a.html', '{% assign a = site.posts %}'],
  [medium, mediumBody],
  ...[
    '<h1 ',
    '<h3 graf--title>',
    '<h1 class="p-name">',
    'class="p-summary">',
    'class="p-author">',
    '</pre><pre ',
  ].map((piece) => [medium, piece, mediumBody, '</section><footer>'] as const),
  [notion, notionBody],
  ...['<h1 class="page-title">', '<tr class="property-row property-row-a"><th>'].map(
    (piece) => [notion, piece, '', `${notionBody}</div></article>`] as const,
  ),
  ...['</ul><ul ', '<a href=""><img '].map(
    (piece) => [notion, piece, notionBody, '</div></article>'] as const,
  ),
  ['posts/1.html', '<p class="button-wrapper">'],
  ['posts/1.html', ' class="footnote-anchor"', '<a'],
  ['posts/1.html', ' data-attrs=""', '<div'],
])('reads %s with many repetitions of %j', async ([path, piece, before = '', after = '']) => {
  const body = before + piece.repeat(piece.length > 1 ? 20_000 : 60_000) + after
  const texts = new Map<string, string>([[path, body], configs.get(path) ?? [path, body]])

  const startedMs = cpuMs()
  const site = await openSite({
    ...createMemoryFolder(texts),
    readData: (name) => Promise.resolve(texts.get(name)),
  })
  site!.readMetadata?.(body, path)
  site!.classify({ path, metadata: new Map(), body })
  expect(cpuMs() - startedMs).toBeLessThan(500)
})
