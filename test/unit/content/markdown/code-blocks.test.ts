import { expect, test } from 'vitest'

import { plainText } from '../../../../src/content/markdown/html-fragments.ts'
import {
  renderCommentMarkdown,
  renderPostMarkdown,
} from '../../../../src/content/markdown/markdown.ts'

const fence = (info: string, code = 'a'): string => `\`\`\`${info}\n${code}\n\`\`\`\n`

test.each([
  ['js:src/my_app.js', 'src/my_app.js', 'js'],
  ['js:title=src/my_app.js', 'src/my_app.js', 'js'],
  ['js title="src/my_app.js"', 'src/my_app.js', 'js'],
  ['js filename="src/my_app.js"', 'src/my_app.js', 'js'],
  ['js [src/my_app.js]', 'src/my_app.js', 'js'],
  [':実行例 その1', '実行例 その1', ''],
  ['diff js:a.js', 'a.js', 'diff'],
  ['py title="__init__.py" {1,3}', '__init__.py', 'py {1}'],
  ['title="<b>{1}</b>"', '&lt;b&gt;{1}&lt;/b&gt;', ''],
])('shows the title in %s as a caption', (info, title, rest) => {
  const block = renderPostMarkdown(fence(rest))
  expect(renderPostMarkdown(fence(info))).toBe(
    `<figure class="code"><figcaption>${title}</figcaption>${block}</figure>\n`,
  )
})

test.each([
  'js',
  'js:no-line-numbers',
  'js {1,3}',
  'js [1,3]',
  '{r, eval=FALSE}',
  'c++ ins="a"',
  'mermaid',
])('finds no title in %s', (info) => {
  expect(renderPostMarkdown(fence(info))).toMatch(/^<pre>/)
})

test.each([
  'js {2,4-5}',
  'js{2, 4-99999999999}',
  'js hl_lines="2 4-5"',
  'js {hl_lines=[2,"4-5"],linenostart=1}',
  'js,hl_lines=2 4-5',
])('highlights the lines in %s, also inside a multi-line comment', (info) => {
  const code = '/* one\ntwo\nthree\nfour */\nfive'
  const html = renderPostMarkdown(fence(info, code))
  expect(html.match(/<mark.*?<\/mark>/g)?.map(plainText)).toEqual(['two', 'four */', 'five'])
  expect(html).toContain('<mark class="line"><span class="hljs-comment">two</span></mark>')
  expect(html.replace(/<[^>]*>/g, '').trim()).toBe(code)
})

test('comments ignore code titles and highlighted lines', () => {
  expect(renderCommentMarkdown(fence('js title="a.js" {1}'))).toBe(
    renderCommentMarkdown(fence('js')),
  )
})
