/** Markdown escapes a bracket as `\[`, which is also a TeX delimiter. */

import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import {
  renderCommentMarkdown,
  renderPostMarkdown,
} from '../../../../../src/content/markdown/markdown.ts'
import { containsTex, findFormulas } from '../../../../../src/content/syntax/tex.ts'
import { htmlToMarkdown } from '../../../../../src/import-export/import/html/html-to-markdown.ts'
import { readMarkdownPost } from '../../../../../src/import-export/import/markdown/markdown-post.ts'
import { mentionLink } from '../../../../../src/web/http/comments/mention.ts'
import { rounds } from '../../../../support/rounds.ts'
import { extractVisibleText } from '../../../../support/visible-text.ts'

const r = String.raw

function convertFile(path: string, text: string): { title: string; body: string } {
  const read = readMarkdownPost({ path, text, nowMs: 0, changedAtMs: 0 })
  if (read.kind !== 'post') throw new Error(read.reason)
  return read.post
}

test('brackets in HTML stay text in a post with math and in a comment', async () => {
  const unit = fc.constantFrom(
    ...r`[|[|]|]| |Alt+F4|k=3|^a|x_1|f(x)|C:\tmp|&lt;|a|<br>|<b>b</b>|<code>[a+b]</code>|</p><p>`.split(
      '|',
    ),
  )
  await fc.assert(
    fc.property(fc.string({ unit, maxLength: 10 }), (content) => {
      const html = `<p>${content}</p>`
      const post = renderPostMarkdown(htmlToMarkdown(html)!, { math: true })
      const comment = renderCommentMarkdown(htmlToMarkdown(html, 'comment')!)
      for (const rendered of [post, comment])
        expect(extractVisibleText(rendered)).toBe(extractVisibleText(html))
    }),
    { seed: 1, numRuns: rounds(200, 20_000) },
  )
})

test.each([
  ['a.html', '<h2>A</h2><h3>@</h3>'],
  ['a.html', r`<p>In D:\@</p>`],
  ['a.html', '<p>Set $HOME with @ and end it with foo$ too.</p>'],
  ['a.html', '<table><tr><td>@</td><td>b</td></tr></table>'],
  ['a.html', '<p><a href="/b" title="@">b</a></p>'],
  ['a.html', '<p><img src="/b.png" alt="@"></p>'],
  ['a.html', '<figure><img src="/b.png" alt="@"><figcaption>b</figcaption></figure>'],
  ['a.html', '<figure><img src="/b.png"><figcaption>@</figcaption></figure>'],
  ['a.md', '{{< figure src="/b.png" alt="@" >}}'],
  ['a.md', '{{< figure src="/b.png" alt="@" caption="b" >}}'],
  ['a.mdx', '<Picture src={import("./b.png")} alt="@" />'],
  ['a.rst', 'Press @ now.'],
])('the brackets in %s with %s are not TeX', (path, template) => {
  const header = path === 'a.rst' ? 'Keys\n####\n\n' : '---\ntitle: Keys\n---\n'
  const { body } = convertFile(path, header + template.replace('@', '[Alt+F4]'))
  expect(containsTex(body)).toBe(false)
  expect(renderPostMarkdown(body, { math: true })).toContain('[Alt+F4]')
})

test('a title that comes from an HTML heading keeps its brackets', () => {
  expect(convertFile('a.html', '---\ntags: a\n---\n<h1>On [k=3]</h1><p>A</p>').title).toBe(
    'On [k=3]',
  )
})

test.each([
  r`\[@\]`,
  r`\(@\)`,
  '$@$',
  '$$@$$',
  '[see $@$]',
  r`<dl><dd>\[@\]</dd></dl>`,
  r`\[</p><p>@</p><p>\]`,
])('the formula in %s survives beside text in brackets', (template) => {
  const tex = r`\sqrt[n+1]{a} \in [0, 1)`
  const markdown = htmlToMarkdown(`<p>[k=3] ${template.replace('@', tex)} [k=4]</p>`)!
  expect(findFormulas(markdown, true)).toMatchObject([{ tex }])
})

test('the title of a webmention shows no backslashes', () => {
  const title = 'Oars, knots (part 2); {a} [x^2]'
  expect(extractVisibleText(renderCommentMarkdown(mentionLink(title, 'https://a.example/')))).toBe(
    title,
  )
})
