import { join } from 'node:path'
import fc from 'fast-check'
import { expect, test } from 'vitest'

import { renderPostMarkdown } from '../../../src/http/markdown/markdown.ts'
import { RenderedPost } from '../../../src/import/check/rendered-post.ts'
import { readSource } from '../../../src/import/check/source-content.ts'
import { openImport } from '../../../src/import/open-import.ts'
import { incompletePosts, missingFiles } from '../../../src/import/source/import-source.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { emptyForEach, recordingListener, writeInto } from '../../support/import-into.ts'
import { realClock } from '../../support/real-clock.ts'

let root: string
let blog: Blog
emptyForEach((folder, empty) => ([root, blog] = [folder, empty]))

/** @returns the findings of importing `path`, one line for each. */
async function check(
  path: string,
  files: Record<string, string>,
  render = renderPostMarkdown,
): Promise<string> {
  writeInto(root, files)
  const opened = await openImport(join(root, path), {
    format: undefined,
    html: 'markdown',
    media: undefined,
  })
  const { noted, failed } = await opened.run({
    blog,
    clock: realClock(),
    listener: recordingListener(),
    render: (body) => Promise.resolve(render(body)),
  })
  await opened.close()
  expect(failed).toBe(0)
  return noted
    .filter(({ kind }) => kind === incompletePosts || kind === missingFiles.absent)
    .flatMap(({ examples }) => examples.map(({ origin, text }) => `${origin}: ${text}`))
    .join('\n')
}

const post = (body: string, fields = ''): string => `---\ntitle: Pond\n${fields}\n---\n${body}\n`
const wxr = (html: string, more = ''): string =>
  '<rss xmlns:wp="http://wordpress.org/export/1.2/"><channel><item><title>Pond</title>' +
  `<content:encoded><![CDATA[${html}]]></content:encoded>${more}</item></channel></rss>`

test.each([
  [post('{{< card blurb="Newts hatch early" >}}'), 'missing text: "Newts hatch early"'],
  [post('{{< card to="https://a.example/newts" >}}'), 'missing URLs: https://a.example/newts'],
  [post('See {{< chart 5 >}}.'), 'unconverted tags: chart'],
  [post('Dear {{ reader.name }},'), 'leftover syntax: {{ reader.name }}'],
  [post('<a href="{{ root }}/a">A</a>'), 'leftover syntax: {{ root }}'],
  [post('<div>[A](https://a.example/)</div>'), 'leftover syntax: [A](https://a.example/)'],
  [post('<svg><circle r="4"/></svg>'), 'missing elements: <svg>'],
  [
    post('<script src="https://a.example/map.js"></script>'),
    'missing URLs: https://a.example/map.js',
  ],
  [post('Wet.', 'steps: [Dig a hole]'), 'missing fields: steps = Dig a hole'],
  [post('Wet.', 'gallery:\n  - file: newt.jpg'), 'missing fields: gallery.file = newt.jpg'],
  [post('![](/img/newt.jpg)'), '/img/newt.jpg was not found'],
])('the content check reports the loss in %j', async (text, finding) => {
  expect(await check('a.md', { 'a.md': text })).toContain(`a.md: ${finding}`)
})

test('the content check reports a WordPress custom field, but not plugin data', async () => {
  const meta = ['source', '_cache'].map(
    (key) =>
      `<wp:postmeta><wp:meta_key>${key}</wp:meta_key><wp:meta_value>https://a.example/b</wp:meta_value></wp:postmeta>`,
  )
  expect(await check('a.xml', { 'a.xml': wxr('Wet.', meta.join('')) })).toBe(
    '"Pond": missing fields: source = https://a.example/b',
  )
})

const html = '<p>Frogs sing.</p><p>Herons <a href="https://a.example/h">wait</a></p>'

test.each([
  ['a.md', post('Frogs sing.\n\nHerons [wait](https://a.example/h)')],
  ['a.rst', 'Pond\n====\n\nFrogs sing.\n\nHerons `wait <https://a.example/h>`_\n'],
  ['a.csv', `title,body\nPond,"${html.replaceAll('"', '""')}"`],
  ['wordpress.xml', wxr(html)],
  ['feed.xml', wxr(html).replace(/ xmlns[^>]*/, '')],
  [
    'ghost.json',
    JSON.stringify({
      db: [{ meta: { version: '5.0' }, data: { posts: [{ id: 'a', title: 'Pond', html }] } }],
    }),
  ],
])('%s passes the content check, and fails it when a paragraph is dropped', async (name, text) => {
  expect(await check(name, { [name]: text })).toBe('')
  expect(await check(name, {}, () => '<p>Frogs sing.</p>')).toMatch(
    /missing text: "Herons.*missing URLs: https:\/\/a\.example\/h$/,
  )
})

test('the content check reports nothing for a site that imports correctly', async () => {
  const body = [
    '# Pond',
    'Un*believ*able caf&eacute; :tada: H<sub>2</sub>O[^depth] [ref][label] 池の**蛙**。',
    '7. [x] Dig\n8. Fill\n{: .steps}',
    '![Newt]({{ "/img/Newt One.png" | relative_url }} "At dusk")',
    '[Next]({% post_url 2020-01-02-b %}) and [again](2020-01-02-b.md)',
    '{% include figure.html src="/img/Newt One.png" class="very wide" caption="Spring guest" %}',
    '{% comment %}Private remark{% endcomment %}<!-- Unfinished https://a.example/x -->',
    '{% if page.absent %}Never shown{% endif %}{% raw %}{{ shown }}{% endraw %}',
    '```liquid\n{{ code }} <svg>\n```',
    '{% highlight ruby linenos %}\nputs 1\n{% endhighlight %}',
    '<iframe src="https://www.youtube.com/embed/abcdefghijk">Unsupported browser</iframe>',
    '::: tip\nUse rain water: $x^{{2}}$.\n:::',
    '[^depth]: Shallow.\n\n[label]: https://a.example/ä?b=1&c\n[unused]: https://a.example/u',
  ].join('\n\n')
  const fields =
    'layout: wide post\ndate: March 3, 2020\ncanonical_url: https://b.example/\ntoc: true'
  const files = {
    '_config.yml': 'title: A',
    '_posts/2020-01-01-a.md': post(body, fields),
    '_posts/2020-01-02-b.md': post('B'),
    'img/Newt One.png': 'png',
  }
  expect(await check('', files)).toBe('')
})

test('the report names every affected post, not only the first three', async () => {
  const files = Object.fromEntries([1, 2, 3, 4, 5].map((n) => [`${n}.md`, post('{{< chart >}}')]))
  expect((await check('', files)).split('\n')).toHaveLength(5)
})

test('a post that cannot be rendered is imported and reported as unchecked', async () => {
  const fail = (): never => {
    throw new Error('timeout')
  }
  expect(await check('a.md', { 'a.md': post('Wet.') }, fail)).toContain('could not be checked')
})

test('a dropped sentence is found although each of its words occurs elsewhere', () => {
  const rendered = new RenderedPost('<p>Frogs sing, herons wait, newts eat, never mind.</p>', '')
  expect(rendered.missingText('Herons never eat frogs')).toBe('Herons never eat frogs')
})

const markup = [
  '{{',
  '{%',
  '%}',
  '[',
  '](',
  '](a ',
  '<a ',
  '<!--',
  '`',
  '"',
  '\n',
  '.. ',
  ':a',
  '[a b',
  '{:',
  ' ',
]

test.each(['markdown', 'html', 'rest'] as const)(
  'malformed %s is read without an error',
  (syntax) => {
    const expectStart = (text: string): void => {
      expect(readSource({ text: `Start\n\n${text}`, syntax, fields: [] }).text).toContain('Start')
    }
    fc.assert(fc.property(fc.string({ unit: fc.constantFrom(...markup) }), expectStart), {
      seed: 1,
    })
    for (const part of markup) expectStart(part.repeat(20_000))
  },
)
