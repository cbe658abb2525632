import { join } from 'node:path'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import { renderPost } from '../../../../src/content/markdown/markdown.ts'
import { rebase } from '../../../../src/content/markdown/html-fragments.ts'
import { isServed } from '../../../../src/web/http/urls/local-links.ts'
import { splitPlainLines } from '../../../../src/import-export/import/check/plain-lines.ts'
import { readContent } from '../../../../src/import-export/import/check/html-content.ts'
import { RenderedPost } from '../../../../src/import-export/import/check/rendered-post.ts'
import { readSource } from '../../../../src/import-export/import/check/source-content.ts'
import { checkContent } from '../../../../src/import-export/import/check/content-check.ts'
import { readMarkdownPost } from '../../../../src/import-export/import/markdown/markdown-post.ts'
import { openImport } from '../../../../src/import-export/import/open-import.ts'
import { missingFiles } from '../../../../src/import-export/import/source/import-source.ts'
import { isFinding } from '../../../../src/import-export/import/text/notes.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { emptyForEach, postAt, recordingListener, writeInto } from '../../../support/import-into.ts'
import { realClock } from '../../../support/real-clock.ts'
import { rounds } from '../../../support/rounds.ts'

let root: string
let blog: Blog
emptyForEach((folder, empty) => ([root, blog] = [folder, empty]))

/** @returns the findings of importing `path`, one line for each. */
async function check(
  path: string,
  files: Record<string, string>,
  render = renderPost,
  isDryRun = false,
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
    isDryRun,
    check: {
      render: (body, math) => Promise.resolve(render(body, { math })),
      isServed: (link, isImported) => isServed(blog, link, isImported),
    },
  })
  await opened.close()
  expect(failed).toBe(0)
  return noted
    .filter(({ kind }) => isFinding(kind) || kind === missingFiles.absent)
    .flatMap(({ kind, examples }) =>
      examples.map(({ origin, text }) => `${origin}: ${kind}: ${text}`),
    )
    .join('\n')
}

const post = (body: string, fields = ''): string => `---\ntitle: Pond\n${fields}\n---\n${body}\n`
const wxr = (html: string): string =>
  '<rss xmlns:wp="http://wordpress.org/export/1.2/"><channel><item><title>Pond</title>' +
  `<content:encoded><![CDATA[${html}]]></content:encoded></item></channel></rss>`

test.each([
  [post('{{< card blurb="Newts hatch early" >}}'), 'missing text: "Newts hatch early"'],
  [post('{{< card to="https://a.example/newts" >}}'), 'missing URLs: https://a.example/newts'],
  [post('See {{< chart 5 >}}.'), 'unconverted tags: chart'],
  [post('Dear {{ reader.name }},'), 'leftover syntax: {{ reader.name }}'],
  [post('<a href="{{ root }}/a">A</a>'), 'leftover syntax: {{ root }}'],
  [post('<div>[A](https://a.example/)</div>'), 'leftover syntax: [A](https://a.example/)'],
  [post('<svg><circle r="4"/></svg>'), 'removed elements: <svg>'],
  [post('<script>spin()</script>'), 'removed elements: <script>'],
  [post('Depth $\\oops^2$', 'math: true'), 'invalid formulas: $\\oops^2$'],
  [post('```sh\nls\n\nDig.'), 'unclosed code blocks: ```sh'],
  [post('<div>\nDig **deep** first.\n</div>'), 'leftover syntax: **deep**'],
  [
    post('```js\na()\n\n// highlight-next-line\n\nb()\n```'),
    'leftover syntax: // highlight-next-line',
  ],
  [post('```py\ndig() # highlight-line\n```'), 'leftover syntax: # highlight-line'],
  [post('```jsx\n{/* highlight-range{1-2} */}\n```'), 'leftover syntax: /* highlight-range{1-2}'],
  [post('Depth \\mathrm{d} costs $5 or $6'), 'leftover syntax: \\mathrm{d}'],
  [post('[Plan](/files/plan.py)'), 'broken links: /files/plan.py'],
  [post('[Next](next.html)'), 'broken links: next.html'],
  [
    post('<script src="https://a.example/map.js"></script>'),
    'removed elements: <script src="https://a.example/map.js">',
  ],
  [post('![](/img/newt.jpg)'), 'missing images: /img/newt.jpg was not found'],
])('the content check reports the loss in %j', async (text, finding) => {
  expect(await check('a.md', { 'a.md': text })).toContain(`a.md: ${finding}`)
})

const html = '<p>Frogs sing.</p><p>Herons | <a href="https://a.example/h">wait</a></p>'

test.each([
  ['a.md', post('Frogs sing.\n\nHerons | [wait](https://a.example/h)')],
  ['a.rst', 'Pond\n====\n\nFrogs sing.\n\nHerons | `wait <https://a.example/h>`_\n'],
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
  expect(await check(name, {}, () => renderPost('Frogs sing.'))).toMatch(
    /missing text: "Herons.*missing URLs: https:\/\/a\.example\/h$/s,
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
    '````markdown\n```\n````',
    '{% highlight text %}\n```\n{% endhighlight %}\n\n[One]({% post_url 2020-01-02-b %})',
    '<pre>\n~~~\n</pre>\n\n[Two]({% post_url 2020-01-02-b %})',
    '<!--\n`````\n-->\n\n[Three]({% post_url 2020-01-02-b %})',
    '```liquid\n{{ code }} <svg>\n```',
    'Write `// highlight-line` there.\n\n```css\n#highlight-end { top: 0 } /* highlight-lines */\n```',
    '{% highlight ruby linenos %}\nputs 1\n{% endhighlight %}',
    '<iframe src="https://www.youtube.com/embed/abcdefghijk">Unsupported browser</iframe>',
    `![](data:image/png;base64,${'A'.repeat(3_000)})`,
    'It costs $5, or $HOME_DIR plus $6.',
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
  expect(await check('a.md', { 'a.md': post('<b>Wet.</b>') }, fail)).toContain(
    'could not be checked',
  )
})

test('a plain paragraph that the conversion drops is reported', async () => {
  const original = {
    text: 'Frogs sing.\n\nHerons never eat toads.',
    syntax: 'markdown',
  } as const
  const read = readMarkdownPost({
    path: 'a.md',
    text: post('Frogs sing.'),
    nowMs: 0,
    changedAtMs: 0,
  })
  if (read.kind !== 'post') throw new Error(read.reason)
  const { notes } = await checkContent(original, read.post, (body) =>
    Promise.resolve(renderPost(body)),
  )
  expect(notes).toEqual([{ kind: 'missing text', text: '"Herons never eat toads."' }])
})

test('an inline script that the conversion from HTML drops is reported', async () => {
  expect(await check('a.xml', { 'a.xml': wxr('<p>Spin.</p><script>spin()</script>') })).toBe(
    '"Pond": removed elements: <script>',
  )
})

test.each([true, false])(
  'local links resolve to later posts, but not to drafts (dry run: %s)',
  async (isDryRun) => {
    const links = [
      '/2021/03/newts/',
      '/old/n.php',
      'newts',
      '/tag/water',
      '/rss.xml',
      '/posts/toads',
    ]
    const files = {
      'a.md': post(links.map((link) => `[A](${link})`).join(' '), 'date: 2020-01-01'),
      'newts.md': post('B', 'date: 2021-03-01\naliases: [/old/n.php]'),
      'toads.md': post('C', 'draft: true'),
    }
    expect(await check('', files, renderPost, isDryRun)).toBe(
      'a.md: broken links: /posts/toads is a draft',
    )
  },
)

test('a link to a post from an earlier import is not reported', async () => {
  await check('one', { 'one/newts.md': post('B') })
  expect(await check('two', { 'two/a.md': post('[A](/blog/newts/)') })).toBe('')
})

test('a repeated import still reports a missing image', async () => {
  const first = await check('a.md', { 'a.md': post('![](newt.jpg)') })
  expect([first, await check('a.md', {})]).toEqual(
    Array(2).fill('a.md: missing images: newt.jpg is missing'),
  )
})

test('leaving out plain lines hides no lost word and changes no warning', async () => {
  const lines = [
    '',
    '',
    'W',
    'W *W* `W`',
    '- W',
    '  - W',
    '  W',
    '    W',
    '> W',
    '## W',
    '1. [W](https://a.example/)',
    '<div>',
    '</div>',
    '<!--',
    '-->',
    '<script>',
    '</script>',
    '<img src="a.png">',
    '```',
    '  ```',
    '---',
    'W | W',
    '-|-',
  ]
  const visibleWords = (markdown: string): readonly string[] =>
    readContent(renderPost(markdown).html).text.match(/w\d+/g) ?? []
  const property = fc.property(fc.array(fc.constantFrom(...lines), { maxLength: 12 }), (parts) => {
    let count = 0
    const text = parts.join('\n').replaceAll('W', () => `w${count++}`)
    const { rest, plain } = splitPlainLines(text)
    const assumed = [...visibleWords(rest), ...(plain.join(' ').match(/w\d+/g) ?? [])]
    expect(assumed.toSorted()).toEqual(visibleWords(text).toSorted())
    const kinds = (markdown: string): readonly string[] => [
      ...new Set(renderPost(markdown).warnings.map(({ kind }) => kind)),
    ]
    expect(kinds(rest)).toEqual(kinds(text))
  })
  await fc.assert(property, { seed: 1, numRuns: rounds(150, 500) })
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
  async (syntax) => {
    const expectStart = (text: string): void => {
      expect(readSource({ text: `Start\n\n${text}`, syntax }).text).toContain('Start')
    }
    await fc.assert(fc.property(fc.string({ unit: fc.constantFrom(...markup) }), expectStart), {
      seed: 1,
    })
    for (const part of markup) expectStart(part.repeat(20_000))
  },
)

test.each(['md', 'html'])('reports the video options that a .%s post loses', async (extension) => {
  const found = await check('', {
    [`dough.${extension}`]: `---\ntitle: Dough\n---\n<video autoplay loop muted playsinline poster="//v.example/d.png">
<source src="https://v.example/d.webm"><track src="https://v.example/d.vtt" default></video>`,
  })
  for (const part of ['<video autoplay>', 'poster="//v.example/d.png"', 'v.example/d.vtt'])
    expect(found).toContain(part)
  expect(renderPost((await postAt(blog, 'dough')).body).html).toContain(
    '<video src="https://v.example/d.webm" controls preload="none" loop muted playsinline></video>',
  )
})

test.each(['src="d.mp4" poster="d.svg"', 'poster="d.svg" src="d.mp4"'])(
  'imports both files of <video %s>',
  async (attributes) => {
    const found = await check('', {
      'dough.md': `# Dough\n\n<video ${attributes}></video>`,
      'd.mp4': '\0\0\0\x10ftypmp42\0\0\0\0',
      'd.svg': '<svg xmlns="http://www.w3.org/2000/svg"/>',
    })
    expect(found).toBe('')
    const { html } = renderPost((await postAt(blog, 'dough')).body)
    expect(
      rebase(html, 'https://b.example/').match(/\w+(?=="https:\/\/b\.example\/media\/)/g),
    ).toEqual(['src', 'poster'])
  },
)

test('reports nothing for a Jekyll post with wrapped attributes, YAML and math', async () => {
  const found = await check('', {
    '_config.yml': 'title: Bread',
    '_posts/2020-01-02-rye.md':
      '---\ntitle: Rye\ndescription: "A _dark_\nloaf"\n---\n[Buy](https://b.example/){:.big\n.round\nrel="me"}\n\n$$\n|a| < |b|\n$$\n',
  })
  expect(found).toBe('')
  expect((await postAt(blog, 'rye')).summary).toBe('A dark loaf')
})
