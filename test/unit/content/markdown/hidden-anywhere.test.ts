/** The parts that `docs/writing.md` lists as hidden stay private wherever Markdown allows them. */

import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import { leadText } from '../../../../src/content/markdown/html-fragments.ts'
import { renderPost } from '../../../../src/content/markdown/markdown.ts'
import { toPublicMarkdown } from '../../../../src/content/markdown/public-markdown.ts'
import { readMarkdownPost } from '../../../../src/import-export/import/markdown/markdown-post.ts'
import { extractPlainText } from '../../../../src/import-export/import/old-blog/wordpress-text.ts'
import { readableText } from '../../../../src/search/text/readable-text.ts'
import { firstWords } from '../../../../src/web/http/apps/common/app-posts.ts'

const inlineParts = [
  '<!-- SECRET -->',
  '<span hidden>SECRET</span>',
  '<b style="display: none">SECRET</b>',
  '<b style="visibility: hidden">SECRET</b>',
  '<span hidden><span role="tabpanel">SECRET</span></span>',
  '<span role="tabpanel" hidden>a <b hidden>SECRET</b></span>',
  String.raw`<span hidden>$$\def\a{SECRET} SECRET$$</span>`,
  '<script>SECRET</script>',
  '<template>SECRET</template>',
  '<noscript>SECRET</noscript>',
  '<video src="/a.mp4">SECRET</video>',
  '<audio controls style="visibility: hidden" src="/a.mp3">SECRET</audio>',
]

const blockParts = [
  '<!--\n# SECRET\n\nSECRET\n===\n-->',
  '<div hidden>\n\n# SECRET\n\n[a][hidden] [^hidden]\n\n</div>\n\n[hidden]: /SECRET\n\n[^hidden]: SECRET',
  '<template>\n<h1>SECRET</h1>\n</template>',
  '<script>\n# SECRET\n</script>',
  '[unused]: /SECRET "SECRET"',
  '[^unused]: SECRET',
]

/** Each `@` is a position for an inline part. */
const blocks = [
  '@a @*b@*@',
  '# @a@',
  '## a@ ##',
  'a@\n===',
  '| @a | b@ |@\n|-|-|\n| c@ | d |@\n| e | f | g@ |@',
  '| a |\n|-|\n| b |\n| {: .c} | @ |',
  '- @a@\n- [ ] @b',
  '> [!NOTE]@\n> @a',
  '[a@](/a)@',
  '![a@](/a.png)@',
  '![a@](/a.png "A") [![b@](/b.png)](/b)',
  'a[^note]\n\n[^note]: @b@',
  'Term@\n: @a',
  'a\n\n*[HTML]: b @',
  '<Note>@\n\na\n\n</Note>',
  '<div>@\n@</div>@',
  '<table>@<tr>@<td>a@</td></tr></table>',
  '<details><summary>a@</summary>@</details>',
  '$$x$$@',
]

/** The block once for each of its positions, with the part there. */
function insert(block: string, part: string): readonly string[] {
  const pieces = block.split('@')
  return pieces.slice(1).map((_, at) => pieces.toSpliced(at + 1, 0, part).join(''))
}

async function readAnonymously(source: string): Promise<Record<string, string>> {
  const { html } = renderPost(source)
  const body = await toPublicMarkdown(source, (text) => Promise.resolve(renderPost(text)))
  return { html, body, summary: leadText(html), search: readableText(source) }
}

async function expectPrivate(source: string): Promise<void> {
  // A file without a meaningful name takes its title from the text.
  const read = readMarkdownPost({
    path: '20200101120000.md',
    text: source,
    nowMs: 0,
    changedAtMs: 0,
  })
  if (read.kind !== 'post') throw new Error(read.reason)
  const { title, slug, summary, body } = read.post
  const written = { title: firstWords(source), ...(await readAnonymously(source)) }
  const imported = [title, slug, summary, await readAnonymously(body)]
  expect(JSON.stringify({ written, imported }), source).not.toMatch(/secret/i)
}

test('a comment is private at every position', async () => {
  const all = [...blocks, '```@\na\n```', '- ~~~js @\n  a\n  ~~~']
  const piped = ['| a | b |\n|-|-|\n| c@ | @ |@', '- | a |\n  |-|\n  | b@ |']
  for (const source of [
    ...all.flatMap((block) => insert(block, '<!-- SECRET -->')),
    ...piped.flatMap((block) => insert(block, '<!-- SECRET | SECRET -->')),
  ])
    await expectPrivate(source)
})

test.each([
  '```html\n<!-- shown -->\n```',
  '| a | b |\n|-|-|\n| `<!--` shown | `-->` |',
  '| a | b |\n|-|-|\n| \\<!-- shown | --> |',
  '| a | b |\n|-|-|\n| c <!-- d | e --> | shown |',
  '| a | b |\n|-|-|\n| <!-- | shown |\n| --> | c |',
  '| a | b | c |\n|-|-|-|\n| <!-- | shown | --> |',
  '| <!-- | shown | --> |\n|-|-|-|',
])('the page and the anonymous body keep the text of %j', async (source) => {
  const { html, body } = await readAnonymously(source)
  expect([html, body]).toEqual([expect.stringContaining('shown'), expect.stringContaining('shown')])
})

test('a hidden part reaches no anonymous body, title or summary', async () => {
  const withPart = fc
    .tuple(fc.constantFrom(...blocks), fc.constantFrom(...inlineParts))
    .chain(([block, part]) => fc.constantFrom(...insert(block, part)))
  const plain = fc.constantFrom(...blocks).map((block) => block.replaceAll('@', ''))
  const nested = fc
    .tuple(
      fc.oneof(withPart, withPart, plain, fc.constantFrom(...blockParts)),
      fc.constantFrom(['', ''], ['', ''], ['> ', '> '], ['- ', '  ']),
    )
    .map(([text, [first, other]]) => first + text.replaceAll('\n', `\n${other}`))
  const post = fc.array(nested, { minLength: 1, maxLength: 3 }).map((all) => all.join('\n\n'))
  await fc.assert(fc.property(post, expectPrivate), { numRuns: 150 })
})

test.each([
  ['# Oars <!-- omit in toc -->\n\nText <!-- a -->', '<!-- omit in toc -->\n\nText <!-- a -->'],
  ['# Oars <!-- a -->\n\nText\n\n# Sails', '<!-- a -->\n\nText\n\n# Sails'],
  ['# <!-- a --> Oars\n\nText', '<!-- a -->\n\nText'],
  ['Oars <!-- a -->\n===\n\nText', '<!-- a -->\n\nText'],
  ['<h1>Oars <!-- a --></h1>\n\nText', '<!-- a -->\n\nText'],
])('an imported title does not stay in the body of %j', (text, body) => {
  const read = readMarkdownPost({ path: 'a.md', text, nowMs: 0, changedAtMs: 0 })
  expect(read).toMatchObject({ post: { title: 'Oars' } })
  expect(read.kind === 'post' && read.post.body.trim()).toBe(body)
})

test.each(inlineParts)('the title of an untitled HTML post has nothing of %s', (part) => {
  expect(extractPlainText(`<p>Oars ${part}</p>`)).toMatch(/^Oars(?: a)?$/)
})
