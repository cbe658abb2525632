import { expect, test } from 'vitest'

import { renderPost } from '../../../../src/content/markdown/markdown.ts'

const warnings = (source: string): readonly string[] =>
  renderPost(source, { math: true }).warnings.map(({ kind, source }) => `${kind} ${source}`)

test.each([
  ['<script>spin()</script>\n\n<script>again()</script>', ['element <script>']],
  ['<script src="/wheel.js"></script>', ['element <script src="/wheel.js">']],
  ['<form><input name="q"><br></form><canvas></canvas>', ['element <form>', 'element <canvas>']],
  ['<svg><g><circle r="2"/></g></svg>', ['element <svg>']],
  ['<tide-chart port="Hull"></tide-chart>', ['element <tide-chart>']],
  ['<TideChart port="Hull" />', ['element <TideChart port="Hull" />']],
  ['Speed $\\oops$ and $v^2$', ['formula $\\oops$']],
  ['```sh\nls\n\nProse', ['fence ```sh\nls\n\nProse']],
])('the renderer reports what it rejects in %j', (source, expected) => {
  expect(warnings(source)).toEqual(expected)
})

test.each([
  '<font color="red">Red</font> <center>Middle</center> List<String>',
  '<picture><source srcset="a.webp"><img src="a.png"></picture>',
  '<a href="/a"><svg><path d="M0 0"/></svg> Next</a>',
  '<script type="application/ld+json">{}</script>',
  '<iframe src="https://a.example/map"></iframe>',
  '```html\n<script>spin()</script>\n```\n\n- ~~~\n  ls\n  ~~~\n\nText\n\n    indented',
])('the renderer has no warning for %j', (source) => {
  expect(warnings(source)).toEqual([])
})

test('the number of warnings for one post is limited', () => {
  const scripts = Array.from({ length: 80 }, (_, n) => `<script src="${n}.js"></script>`)
  expect(warnings(scripts.join('\n'))).toHaveLength(50)
})
