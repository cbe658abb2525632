/** Content that an importer does not recognise keeps its text, and private content stays private. */

import { join } from 'node:path'
import { expect, test } from 'vitest'

import { renderPostMarkdown } from '../../../../src/content/markdown/markdown.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { anyPostAt, emptyForEach, importInto, writeInto } from '../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((folder, empty) => ([root, blog] = [folder, empty]))

/** @returns the kinds of notes. */
async function importFiles(files: Record<string, string>, path = ''): Promise<readonly string[]> {
  const messages: string[] = []
  writeInto(root, files)
  await importInto(blog, join(root, path), messages)
  return messages
}

const render = async (slug: string): Promise<string> =>
  renderPostMarkdown((await anyPostAt(blog, slug)).body)
const page = (body: string, fields = ''): string => `---\ntitle: Oars\n${fields}\n---\n${body}\n`
const jekyll = {
  '_config.yml': 'title: Log\ncollections: [boats]',
  '_posts/2020-01-01-first.md': page('First.'),
}
const pelican = { 'pelicanconf.py': "PATH = 'content'" }
const article = (slug: string, body: string): string =>
  `Title: ${slug}\nDate: 2020-01-01\n\n${body}\n`
const prose = 'We row on the estuary every Sunday.'

test.each([
  ['crew.md', '{% for p in site.posts %}{{ p.title }}{% endfor %}'],
  ['crew.md', '{% for b in site.boats %}{{ b.title }}{% endfor %}'],
  ['crew.md', '{% for b in site.data.absent %}{{ b.title }}{% endfor %}'],
  ['crew.html', '{% include sponsors.html %}'],
])('the Jekyll page %s keeps its text beside %s, which is reported', async (path, tags) => {
  const notes = await importFiles({ ...jekyll, [path]: page(`<p>${prose}</p>\n\n${tags}`) })
  expect(await render('crew')).toContain(prose)
  expect(notes).toContain('unsupported template tags')
})

const paginated = '{% for p in paginator.posts %}{{ p.title }}{% endfor %}\n'

test.each([
  '{% if paginator.next_page %}<a href="/2">Go back in time</a>{% else %}This is the end{% endif %}',
  '<a href="{{ paginator.next_page_path }}">See all the older entries</a>',
  '[See all the older entries]({{ paginator.next_page_path }})',
  '<p>You are on page {{ paginator.page }} of {{ paginator.total_pages }}</p>',
  '<ul class="pager"><li>Older log entries</li><li>Newer log entries</li></ul>',
  '{% unless site.posts.size > 0 %}Nothing has been written yet.{% endunless %}',
  '{% comment %}The theme lists all of the posts here, newest first{% endcomment %}',
  '<h1><i></i>All of my older posts</h1><script>var list = new List(document.body)</script>',
])('a Jekyll listing with %s is imported only if it also has prose', async (controls) => {
  const notes = await importFiles({
    ...jekyll,
    'index.html': page(paginated + controls),
    'crew.html': page(`{% if paginator.page == 1 %}${prose}{% endif %}${paginated}${controls}`),
  })
  expect(notes).toContain('skipped: listing pages, which Ringpost generates')
  expect((await anyPostAt(blog, 'crew')).status).toBe('published')
})

const hugo = { 'hugo.toml': 'title = "Log"', 'content/posts/first.md': page('First.') }

test.each([
  ['pages/404.md', '', true, jekyll],
  ['lost.md', 'permalink: /404.html', true, jekyll],
  ['lost.md', 'layout: 404', true, jekyll],
  ['de/404/index.md', '', true, jekyll],
  ['500.html', '', true, jekyll],
  ['content/404.md', '', true, hugo],
  ['content/pages/lost.md', 'save_as: 404.html', true, pelican],
  ['rooms/404.md', '', false, jekyll],
  ['_posts/2020-02-02-404.md', 'permalink: /404.html', false, jekyll],
])('%s with the field %j is an error page: %s', async (path, field, isSkipped, site) => {
  const notes = await importFiles({ ...site, [path]: page(prose, field) })
  expect(notes.includes('skipped: error pages')).toBe(isSkipped)
})

test('a Jekyll page with only a heading and a list of posts is skipped', async () => {
  const list =
    '# All of my older posts\n{% for p in site.posts %}Read the post named {{ p.title }}{% endfor %}'
  expect(await importFiles({ ...jekyll, 'all.md': page(list) })).toContain(
    'skipped: listing pages, which Ringpost generates',
  )
})

test.each([
  ['{% for m in site.data.crew %}{{ m.name }};{% endfor %}', 'Ann;Ben;'],
  ['{% for s in site.data.seats %}{{ s[0] }}={{ s[1] }}{% endfor %}', 'bow=Ann'],
  ['{{ 7 | divided_by: 2 }} {{ -7 | divided_by: 2 }} {{ -7 | modulo: 3 }}', '3 -4 2'],
  [
    '{{ 7 | divided_by: 2.0 }} {{ 7 | times: 1.0 | divided_by: 2 }} {{ 0.1 | plus: 0.2 }}',
    '3.5 3.5 0.3',
  ],
  ['{% assign n = 9.0 %}{{ n | divided_by: 2 }}', '4.5'],
  [
    '{% if page.wet %}A{% endif %}{% if page.blank %}B{% endif %}{% if page.dry %}C{% endif %}',
    'C',
  ],
  [
    '{% if page.wet == false %}A{% endif %}{% if page.dry == "yes" %}B{% endif %} {{ page.wet }}',
    'AB Off',
  ],
])('Liquid in a Jekyll post evaluates %s', async (liquid, text) => {
  await importFiles({
    ...jekyll,
    '_data/crew.yml': '---\n- name: Ann\n- name: Ben\n',
    '_data/seats.json': '{"bow": "Ann"}',
    '_posts/2020-01-02-oars.md': page(liquid, 'wet: Off\ndry: yes\nblank:'),
  })
  expect(await render('oars')).toBe(`<p>${text}</p>\n`)
})

test.each([
  '- Run:\n  {% highlight text %}\n  row\n  {% endhighlight %}',
  '- Run:\n\n    {% highlight text %}\nrow\n{% endhighlight %}',
  '1. {% highlight text %}\n   row\n   {% endhighlight %}',
  '- Run: {% highlight text %}row{% endhighlight %}',
  '> {% highlight text %}\n> row\n> {% endhighlight %}',
])('a code tag stays inside its list item or quotation: %j', async (list) => {
  await importFiles({ ...jekyll, '_posts/2020-01-02-oars.md': page(`${list}\n\nThen *rest*.`) })
  expect(await render('oars')).toMatch(
    />row\n<\/code><\/pre>\s*<\/(?:li|blockquote)>.*<em>rest<\/em>/s,
  )
})

test.each(['</br>', '<img src="https://a.example/a.png">', '<a name="top">', '</span>'])(
  'Python-Markdown text directly after %s is rendered',
  async (tag) => {
    await importFiles({
      ...pelican,
      'content/oars.md': article('oars', `${tag}\nRow **hard**.\n## Rest`),
    })
    expect(await render('oars')).toMatch(/<strong>hard<\/strong>.*<h2/s)
  },
)

test.each([
  ['..\n\n   Mind the weir.', /<blockquote>\s*<p>Mind the weir/, false],
  ['.. code :: text\n\n   row', /<code[^>]*>row/, false],
  ['.. class:: lead\n\n   Mind the weir.', /^<p>Mind the weir/, false],
  ['.. spoiler:: Mind the\n   weir.', /Mind the\sweir/, true],
  ['.. include:: weir.txt', /weir\.txt/, true],
  ['..\n   Private remark\n\nRow.', /^<p>Row\.<\/p>\n$/, false],
])(
  'the reStructuredText block %j shows what Docutils shows, or is reported',
  async (block, html, isReported) => {
    const notes = await importFiles({
      ...pelican,
      'content/oars.rst': `Oars\n####\n\n:date: 2020-01-01\n\n${block}\n`,
    })
    expect(await render('oars')).toMatch(html)
    expect(notes.includes('unsupported template tags')).toBe(isReported)
  },
)

test.each([
  ['', 'one.html#top'],
  ["ARTICLE_URL = '{date:%Y}/{slug}/'", '../one/#top'],
])('a link relative to the old URL leads to the imported post (%s)', async (setting, link) => {
  await importFiles({
    'pelicanconf.py': `PATH = 'content'\n${setting}`,
    'content/a.md': `Slug: one\n${article('one', 'A')}`,
    'content/two.md': article('two', `[One](${link}) [Other](b.example/one/)`),
  })
  expect((await anyPostAt(blog, 'two')).body).toContain(
    '[One](/posts/one#top) [Other](b.example/one/)',
  )
})

test('an old URL such as /pages/crew.html gets a redirect', async () => {
  await importFiles({ ...pelican, 'content/pages/crew.md': article('crew', 'A') })
  expect((await anyPostAt(blog, 'crew')).aliases).toEqual(['pages/crew.html'])
})

test.each([
  [{ 'pelicanconf.py': "DEFAULT_LANG = u'fi'", 'content/a.md': article('a', 'A') }, true],
  [{ ...jekyll, '_config.yml': 'lang: zh-CN' }, true],
  [{ 'hugo.toml': 'baseURL = "/"\nlanguageCode = "de-de"', 'content/posts/a.md': page('A') }, true],
  [{ ...jekyll, '_config.yml': 'locale: en_GB' }, false],
])('the language in %j is reported only if the blog has another', async (files, isReported) => {
  expect((await importFiles(files)).includes('settings that were not imported')).toBe(isReported)
})

test.each([
  [page('A', 'visibility: friends'), 'draft'],
  [page('{{% hugo-encryptor "pw" %}}Code 1234{{% /hugo-encryptor %}}'), 'draft'],
  [page('{% encrypt(key="pw") %}Code 1234{% end %}'), 'draft'],
  [page('{% private %}Code 1234{% endprivate %}'), 'draft'],
  [page('Write `{% private %}…{% endprivate %}`.', 'visibility: public'), 'published'],
])('the post %j is imported with the status %s', async (text, status) => {
  await importFiles({ 'oars.md': text })
  expect((await anyPostAt(blog, 'oars')).status).toBe(status)
})

const locked = '{{% encrypt "pw" %}}\nCode 1234\n{{% /encrypt %}}'

test.each([
  `- ~~~sh\n  ls\n  ~~~\n\n${locked}`,
  `~~~\nnever closed\n\n${locked}`,
  `- ~~~\n  never closed\n\n${locked}\n\n~~~\nls\n~~~`,
  `<!--\n~~~\n-->\n\n${locked}\n\n~~~\nls\n~~~`,
  `It\`s here:\n${locked}\nThat\`s all.`,
  `A\n\n${locked.replace(/^/gm, '    ')}`,
  `${locked.replace('Code', '~~~\nCode')}\n~~~`,
])('a protected section that only resembles code makes a draft: %j', async (body) => {
  await importFiles({ 'oars.md': page(body) })
  expect((await anyPostAt(blog, 'oars')).status).toBe('draft')
})

test.each([
  ['oars.md', locked, 'published', {}],
  ['content/oars.md', locked, 'draft', hugo],
  ['content/oars.md', '{{%/* encrypt */%}}a{{%/* /encrypt */%}}', 'published', hugo],
  ['oars.md', '{% secret %}a{% endsecret %}', 'draft', jekyll],
  ['oars.md', '{% raw %}{% secret %}a{% endsecret %}{% endraw %}', 'published', jekyll],
])('%s with the fenced code %j is imported as %s', async (path, code, status, site) => {
  await importFiles({ ...site, [path]: page(`- ~~~\n${code.replace(/^/gm, '  ')}\n  ~~~`) })
  expect((await anyPostAt(blog, 'oars')).status).toBe(status)
})

test('a hidden code cell on the first line of a list item stays hidden', async () => {
  const cells = '- ```{r, echo=FALSE}\n  key <- 1\n  ```\n- ```{r}\n  plot(a)\n  ```'
  await importFiles({ 'oars.qmd': page(cells) })
  const { body } = await anyPostAt(blog, 'oars')
  expect(body).not.toContain('key')
  expect(body).toContain('- ```r\n  plot(a)\n  ```')
})

const entry = (status: string, rest = ''): string =>
  `AUTHOR: Ann\nTITLE: Oars\nSTATUS: ${status}\n\nDATE: 01/02/2020 10:00:00\n-----\nBODY:\nAbove\n-----\nBelow\n-----\n${rest}--------\n`

test('a Movable Type entry keeps its date after a blank line, and its text after a typed separator', async () => {
  await importFiles({ 'mt.txt': entry('Publish') }, 'mt.txt')
  const { body, publishedAt } = await anyPostAt(blog, 'oars')
  expect(body).toMatch(/Above.*Below/s)
  expect(publishedAt).toBe('2020-01-02T10:00:00.000Z')
})

test('a secret FC2 comment is not published, and no password hash is stored', async () => {
  const comment = (secret: number, text: string): string =>
    `COMMENT:\nAUTHOR: Ben\nDATE: 01/03/2020 10:00:00\nSECRET: ${secret}\nPASS: abc123\n${text}\n-----\n`
  const notes = await importFiles(
    { 'mt.txt': entry('Publish', comment(1, 'Call me') + comment(0, 'Nice')) },
    'mt.txt',
  )
  const { comments } = await blog.comments.ofPost((await anyPostAt(blog, 'oars')).id, { limit: 10 })
  expect(comments.map(({ body }) => body.trim())).toEqual(['Nice'])
  expect(notes).toContain('private comments, not published')
})

const atom = (inner: string): string =>
  `<feed xmlns="http://www.w3.org/2005/Atom"><entry><id>a</id><title>Oars</title><content>A</content>${inner}</entry></feed>`

test.each([
  ['mt.txt', entry('Friends')],
  ['feed.xml', atom('<app:control><app:draft>yes</app:draft></app:control>')],
  [
    'feed.atom',
    atom('<blogger:type>POST</blogger:type><blogger:status>HELD</blogger:status>').replace(
      '<feed',
      '<feed xmlns:blogger="http://schemas.google.com/blogger/2018"',
    ),
  ],
  [
    'posts.xml',
    '<tumblr version="1.0"><posts><post id="1" url="http://a.example/1" slug="oars" type="regular" private="true"><regular-body>A</regular-body></post></posts></tumblr>',
  ],
])('a post that %s does not mark as public becomes a draft', async (name, text) => {
  await importFiles({ [name]: text }, name)
  expect((await anyPostAt(blog, 'oars')).status).toBe('draft')
})

test('a notebook keeps its raw HTML cells, but not those for other formats', async () => {
  const raw = (format: string, source: string): object => ({
    cell_type: 'raw',
    metadata: { format },
    source,
  })
  const cells = [
    { cell_type: 'markdown', source: '# Oars' },
    raw('text/html', '<p>Web</p>'),
    raw('text/latex', 'Print'),
  ]
  await importFiles({ 'oars.ipynb': JSON.stringify({ nbformat: 4, cells }) })
  expect((await anyPostAt(blog, 'oars')).body.trim()).toBe('<p>Web</p>')
})

test.each([
  ["[a](https://a.example/ 'The club')", 'href="https://a.example/" title="The club"'],
  ['[a](https://a.example/ (The club))', 'href="https://a.example/" title="The club"'],
  ["![a](/my boats/a.png 'Skiff')", 'src="/my%20boats/a.png"'],
  ["[a](/boats/Ann's and Ben's)", 'href="/boats/Ann'],
  ['![a](/boats/skiff (2).png)', 'src="/boats/skiff%20(2).png"'],
  ['{{< link href="https://a.example/" content="Club" >}}', 'href="https://a.example/">Club<'],
  ['{{< link "https://a.example/" "The club" >}}', 'href="https://a.example/">The club<'],
  ['{{< link href="https://a.example/" >}}', 'href="https://a.example/"'],
])('the link %s keeps its URL', async (source, html) => {
  await importFiles({ 'oars.md': page(`See ${source} now.`) })
  expect(await render('oars')).toContain(html)
})

test('the featured-image resource of a Hugo page becomes its cover', async () => {
  const resources = 'resources:\n- {name: map, src: m.svg}\n- {name: featured-image, src: c.svg}'
  await importFiles({ 'oars/index.md': page(prose, resources), 'oars/c.svg': '<svg></svg>' })
  expect(await render('oars')).toMatch(/<img src="\/media\/c-\w+\.svg"/)
})

test('a reStructuredText title of two characters keeps the fields below it', async () => {
  await importFiles({ ...pelican, 'content/up.rst': 'Up\n==\n\n:date: 2020-01-01\n\nRowing.\n' })
  expect(await anyPostAt(blog, 'up')).toMatchObject({ title: 'Up', status: 'published' })
})
