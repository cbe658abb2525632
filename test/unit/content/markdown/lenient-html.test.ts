import { expect, test } from 'vitest'

import { renderPostMarkdown } from '../../../../src/content/markdown/markdown.ts'
import { htmlToMarkdown } from '../../../../src/import-export/import/html/html-to-markdown.ts'

const url = 'https://radio.example/player/9'
const rest = '<p>Bees <em>fly</em>.</p>'

test.each([
  `<div><iframe src="${url}"></div>`,
  '<p>Use an <IFRAME> here.</p>',
  '<div><noembed><i>A song</i></noembed></div>',
  '<noframes><i>A song</i></noframes>',
  '<div><plaintext>A song</plaintext></div>',
  '<h2><h3>Hives</h2>',
  '<h2>Hives</h3>',
  '<h2><b><h3>Hives</h3></b></h2>',
  '<h2>Hives<!-- <h3> --></h2>',
  '<h2>Hives</ h2>',
  '<div><b>Hives</ b></ div>',
])('%s leaves the rest of a page or an import intact', (start) => {
  for (const source of [start + rest, htmlToMarkdown(start + rest, 'post') ?? '']) {
    const html = renderPostMarkdown(source).trim()
    expect(html.slice(-rest.length)).toBe(rest)
    expect(html).not.toMatch(/&lt;|<iframe/i)
  }
})

test('the title of an unclosed iframe stays text', () => {
  const html = renderPostMarkdown(`<div><iframe src="${url}" title="&lt;b&gt;Hum"> </div>`)
  expect(html.trim()).toBe(`<div><a href="${url}" class="embed">&lt;b&gt;Hum</a></div>`)
})

test.each(['?php', '/3', '!'])('an import keeps the text after an unfinished <%s', (text) => {
  const markdown = htmlToMarkdown(`<p>Start with <${text} and go on.`, 'post') ?? ''
  expect(renderPostMarkdown(markdown).trim()).toBe(`<p>Start with &lt;${text} and go on.</p>`)
})
