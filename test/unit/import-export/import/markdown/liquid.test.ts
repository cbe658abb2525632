import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import { renderPostMarkdown } from '../../../../../src/content/markdown/markdown.ts'
import { readMarkdownPost } from '../../../../../src/import-export/import/markdown/markdown-post.ts'
import type { Site } from '../../../../../src/import-export/import/sites/site.ts'

const jekyll: Site = {
  detection: { origin: '_config.yml', text: 'Jekyll' },
  isLiquid: true,
  values: new Map([
    ['baseurl', '/log'],
    ['images', '/img'],
  ]),
  classify: ({ path, metadata = new Map() }) => ({ path, metadata, kind: 'post' }),
}

function convert(body: string, site?: Site): string {
  const text = `---\ntitle: Oars\nsidePhoto: oar.png\nwet: false\ncrew: [Ann, Ben]\n---\n${body}`
  const read = readMarkdownPost({ path: 'a.md', text, nowMs: 0, changedAtMs: 0 }, site)
  if (read.kind !== 'post') throw new Error(read.reason)
  return read.post.body.trim()
}

test.each([
  ['![a]({{ "/a.png" | prepend: site.baseurl | prepend: site.url }})', '![a](/a.png)'],
  ["![a]({{ site.baseurl | append: '/a.png' }})", '![a](/a.png)'],
  ["![a]({{ 'a.png' | absolute_url }})", '![a](/a.png)'],
])('the URL in %s is evaluated with or without the site configuration', (source, expected) => {
  expect([convert(source, jekyll), convert(source)]).toEqual([expected, expected])
})

test.each([
  ['{{ site.images | append: "/" | append: page.sidePhoto }}', '/img/oar.png'],
  ['{% assign d = "/x" %}{% capture f %}{{ d }}/b{% endcapture %}{{ f | upcase }}', '/X/B'],
  ['{% for name in page.crew -%} {{ name }}; {% endfor %}', 'Ann; Ben;'],
  ['{% if page.wet or page.absent %}Secret{% else %}Dry{% endif %}', 'Dry'],
  ['{% include photo.html src=page.sidePhoto %}', '![](<oar.png>)'],
  ['{% img {{ site.images }}/a.png %}', '![](</img/a.png>)'],
  [
    '`{{ page.title }}` {% raw %}{{ page.title }}{% endraw %}',
    '`{{ page.title }}` {{ page.title }}',
  ],
  ['A {% if site.data.x %}kept {{ page.title }}{% endif %}.', 'A kept Oars.'],
  ['A {% if %}broken {{ page.title }}', 'A broken Oars'],
  ['A{% include package.json %}{{ page.constructor }}{{ page.title.constructor }}', 'A'],
  ['A{% for i in (1..9999) %}{% for j in (1..9999) %}x{% endfor %}{% endfor %}', 'Ax'],
])('Liquid %s becomes %s', (source, expected) => {
  expect(convert(source, jekyll)).toBe(expected)
})

test('malformed Liquid never fails a post or drops the text around it', async () => {
  const parts = ['{{', '}}', '{%', '%}', ' if a ', ' endif ', ' raw ', '"', '|', '-', '`', '\n']
  const property = fc.property(fc.string({ unit: fc.constantFrom(...parts) }), (middle) => {
    expect(convert(`Start ${middle} end`, jekyll)).toMatch(/^Start[^]*end$/)
  })
  await fc.assert(property, { seed: 1, numRuns: 300 })
})

test.each([
  '<div class="wide">{{< figure src="/a.png" >}}</div>',
  '<table>\n    <tr>\n        <td>\n        {{< img src="/a.png" >}}\n        </td>\n    </tr>\n</table>',
  '<center>\nLook:\n{{< img src="/a.png" >}}\n</center>',
  '{{< figure image="/a.png" >}}',
  '{{< photo large=/a.png >}}',
  '{% include shot.html img="/a.png" %}',
  '{{< compare before="/b.png" after="/a.png" >}}',
  '{{< row >}}\n  {{< column >}}\n    {{< figure src="/a.png" >}}\n  {{< /column >}}\n{{< /row >}}',
  '![]({% asset_url /a.png %})',
  '<img src="{{< static "/a.png" >}}">',
])('the image in %j is displayed', (source) => {
  const html = renderPostMarkdown(convert(`Intro.\n\n${source}`))
  expect(html).toContain('<img src="/a.png"')
  expect(html).not.toMatch(/<pre|!\[|\{[{%]/)
})

test('a wrapper keeps its caption', () => {
  const source = '{% figure caption:"At dawn" %}\n![](/a.png)\n{% endfigure %}'
  expect(convert(source, jekyll)).toMatch(/a\.png\)\s+At dawn$/)
})

test('a wrapper keeps a title that is given without a parameter name', () => {
  expect(convert('{% panel "By the way" %}Row.{% endpanel %}', jekyll)).toBe(
    '**By the way**\n\nRow.',
  )
})

test('a caret before a link does not start an inline footnote', () => {
  expect(convert('^[Oars](https://a.example/)')).toBe('^[Oars](https://a.example/)')
})
