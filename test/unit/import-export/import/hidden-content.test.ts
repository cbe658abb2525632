/** What the old site excluded or hid is not published, and the report says so. */

import { expect, test } from 'vitest'

import { renderPostMarkdown } from '../../../../src/content/markdown/markdown.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { anyPostAt, emptyForEach, importInto, writeInto } from '../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((folder, empty) => ([root, blog] = [folder, empty]))

/** @returns the kinds of notes. */
async function importFiles(files: Record<string, string>): Promise<readonly string[]> {
  const kinds: string[] = []
  writeInto(root, files)
  await importInto(blog, root, kinds)
  return kinds
}

const post = (slug: string, body = 'Rowing.', fields = ''): string =>
  `---\ntitle: ${slug}\nslug: ${slug}\ndate: 2020-01-01\n${fields}\n---\n${body}\n`
const pelican = (settings: string, hidden: string, shown = 'b.md') =>
  ['pelicanconf.py', settings, `content/${hidden}`, `content/${shown}`] as const

test.each<readonly [string, string, string, string]>([
  pelican("ARTICLE_EXCLUDES = [\n  'attic/', # 'new' ]\n]", 'attic/x/a.md', 'new/attic/b.md'),
  pelican("STATIC_PATHS = ('attic',)\nARTICLE_EXCLUDES = STATIC_PATHS + ['x']", 'attic/a.md'),
  pelican("ARTICLE_EXCLUDES = ['pages']\nARTICLE_EXCLUDES.append('x')", 'x/a.md', 'pages/b.md'),
  pelican("ARTICLE_EXCLUDES = ['x']\nif DEBUG:\n  ARTICLE_EXCLUDES = []", 'x/a.md'),
  pelican('ARTICLE_EXCLUDES = list_folders()', 'a.md', 'pages/b.md'),
  pelican('PAGE_EXCLUDES = ["pages/attic"]', 'pages/attic/a.md', 'pages/b.md'),
  pelican("IGNORE_FILES = ['*.v[0-9].md']", 'x/a.v2.md', 'b.vx.md'),
  pelican("IGNORE_FILES = ['tmp*']", 'x/tmp1/a.md'),
  pelican("ARTICLE_PATHS = ['log']\nPAGE_PATHS = ['info']", 'attic/a.md', 'info/b.md'),
  ['_config.yml', 'skip_render: _posts/x/*', 'source/_posts/x/a.md', 'source/_posts/b.md'],
  ['_config.yml', 'ignore: ["**/x/**"]', 'source/_posts/x/a.md', 'source/_posts/b.md'],
  ['_config.yml', 'exclude: ["*.tmp.md"]', '_posts/2020-01-01-a.tmp.md', '_posts/2020-01-01-b.md'],
  ['.eleventy.js', 'config.ignores.add("./posts/**/*.tmp.md")', 'posts/x/a.tmp.md', 'posts/b.md'],
  [
    'docusaurus.config.js',
    "export default { blog: { exclude: ['x/**'] } }",
    'blog/x/a.md',
    'blog/b.md',
  ],
  [
    'gatsby-config.js',
    'export default { options: { ignore: [`**/x/**`] } }',
    'blog/x/a.md',
    'blog/b.md',
  ],
  [
    '.vuepress/config.js',
    "export default { pagePatterns: ['**/*.md', '!x'] }",
    'x/a.md',
    'blog/b.md',
  ],
])('%s with %j does not publish %s, but publishes %s', async (config, settings, hidden, shown) => {
  const kinds = await importFiles({ [config]: settings, [hidden]: post('a'), [shown]: post('b') })
  expect((await anyPostAt(blog, 'a')).status).toBe('draft')
  expect((await anyPostAt(blog, 'b')).status).toBe('published')
  expect(kinds).toContain(
    settings.includes('list_folders()')
      ? 'posts that the old site may not have published, imported as drafts'
      : 'posts not published on the old site, imported as drafts',
  )
})

test.each([
  { 'pelicanconf.py': '', 'publishconf.py': "IGNORE_FILES += ['*.tmp.md']" },
  { '.eleventy.js': '', '.eleventyignore': '**/*.tmp.md' },
  {
    'astro.config.mjs': '',
    'src/content.config.ts': "glob({ base: './content', pattern: ['**/*.md', '!**/*.tmp.md'] })",
  },
])('an exclusion outside the main configuration applies: %j', async (files) => {
  await importFiles({ ...files, 'content/a.tmp.md': post('a'), 'content/b.md': post('b') })
  expect((await anyPostAt(blog, 'a')).status).toBe('draft')
  expect((await anyPostAt(blog, 'b')).status).toBe('published')
})

test.each([
  ['a.md', '<div hidden>\n\n<div>Boat</div> `</div>`\n\nLocker code\n\n</div>'],
  ['a.md', 'Oars <span style="color:red; DISPLAY : none !important">Locker code</span>'],
  ['a.md', '- Oars\n\n    <b style=visibility:hidden>Locker code</b>'],
  ['a.md', '<div>\n\n    <b title="a > b" hidden>Locker code</b>\n</div>'],
  ['a.md', `<p title='5" > 4' hidden>Locker code</p>`],
  ['a.md', '<p hidden>Locker code<p>Oars</p>'],
  ['a.md', '<img hidden src="https://a.example/Locker.png">'],
  ['a.html', '<ul><li hidden="hidden">Locker code</li><li>Oars</li></ul>'],
])('a hidden element in %s is removed and reported: %j', async (path, html) => {
  const kinds = await importFiles({ [path]: post('a', `Before.\n\n${html}\n\nAfter.`) })
  const { body } = await anyPostAt(blog, 'a')
  expect(body).toMatch(/Before[^]*After/)
  expect(body).not.toContain('Locker')
  expect(kinds).toEqual(['removed hidden elements'])
})

test('a hidden element in a feed is removed and reported', async () => {
  const item = `<title>a</title><link>https://a.example/a</link><pubDate>Wed, 01 Jan 2020 10:00:00 GMT</pubDate>
    <description><![CDATA[<p>Oars.</p><div hidden>Locker code</div>]]></description>`
  const kinds: string[] = []
  writeInto(root, {
    'feed.xml': `<rss version="2.0"><channel><item>${item}</item></channel></rss>`,
  })
  await importInto(blog, `${root}/feed.xml`, kinds)
  expect((await anyPostAt(blog, 'a')).body).toBe('Oars.\n')
  expect(kinds).toContain('removed hidden elements')
})

test.each([
  '`<b hidden>Rudder</b>`',
  '    <div hidden>Rudder</div>',
  '\\<b hidden>Rudder',
  '{% highlight html %}\n<div hidden>Rudder</div>\n{% endhighlight %}',
  '<!-- <div hidden> -->\n\nRudder',
  '<p class="a hidden b" aria-hidden="true" title="display:none">Rudder</p>',
  '<div hidden="until-found">Rudder</div>',
])('text that only mentions a hidden element is kept: %j', async (body) => {
  const kinds = await importFiles({ 'a.md': post('a', `Before.\n\n${body}`) })
  expect(renderPostMarkdown((await anyPostAt(blog, 'a')).body)).toContain('Rudder')
  expect(kinds).not.toContain('removed hidden elements')
})

const macros = String.raw`\newcommand{\Real}{\mathbb{R}} % Reals
\newcommand{\less}[2]{#1_* < #2_*}`

test.each([
  ['a.md', `<div style="display:none">\n$$${macros}$$\n</div>`],
  ['a.md', `<div hidden>\n\nLocker code\n\n\\(${macros}\\)\n\n</div>`],
  ['a.md', `<div hidden>\n\n\`\`\`math\n${macros}\n\`\`\`\n\n</div>`],
  ['a.html', `<div hidden><p>\\[${macros.replace('<', '&lt;')}\\]</p></div>`],
  ['a.html', `<dl><dt>Oars<b hidden>$${macros.replace('<', '&lt;')}$</b></dt></dl>`],
])('hidden TeX macros in %s apply, and stay hidden: %j', async (path, preamble) => {
  const use = String.raw`<p>$$\less{x}{y} \in \Real$$</p>`
  const kinds = await importFiles({ [path]: post('a', `${preamble}\n\n${use}`) })
  const { body, math = false } = await anyPostAt(blog, 'a')
  const html = renderPostMarkdown(body, { math })
  expect(html).toMatch(/&lt;.*ℝ/)
  expect(html).not.toContain('newcommand')
  expect(body).not.toContain('Locker')
  expect(kinds.includes('removed hidden elements')).toBe(preamble.includes('Locker'))
})

test.each(['a.md', 'a.html'])('tab panels and a WordPress player in %s are kept', async (path) => {
  const panel = '<div role="tabpanel" hidden="">Rudder <b hidden>Locker</b></div>'
  const player = `<audio style="width: 100%; visibility: hidden;" controls="controls"><source src="https://a.example/a.mp3" />Locker</audio>`
  await importFiles({ [path]: post('a', `${panel}\n\n${player}`) })
  const html = renderPostMarkdown((await anyPostAt(blog, 'a')).body)
  expect(html).toMatch(/Rudder.*<audio src="https:\/\/a.example\/a.mp3"/s)
  expect(html).not.toContain('Locker')
})

test.each([
  '<!--\n# Locker code\n-->\n\n# A review',
  '<template>\n<h1>Locker code</h1>\n</template>\n\n# A review',
  '# A review <!-- Locker code -->',
])('the title of %j is the heading that readers saw', async (body) => {
  await importFiles({ 'a.md': `---\nslug: a\ndate: 2020-01-01\n---\n${body}\n\nRowing.\n` })
  expect(await anyPostAt(blog, 'a')).toMatchObject({
    title: 'A review',
    body: expect.stringContaining('Locker code'),
  })
})

test('Liquid is evaluated for the production environment', async () => {
  const body = '{% if jekyll.environment != "production" %}Locker{% else %}Oars{% endif %}'
  await importFiles({ '_config.yml': 'title: Log', '_posts/2020-01-01-a.md': post('a', body) })
  expect((await anyPostAt(blog, 'a')).body.trim()).toBe('Oars')
})

test('a condition that cannot be evaluated has its own finding', async () => {
  const body = '{% if site.github.x %}Oars{% else %} Sails{% endif %}'
  const files = { '_config.yml': 'title: Log', '_posts/2020-01-01-a.md': post('a', body) }
  expect(await importFiles(files)).toContain('unevaluated conditions, whose branches are all shown')
})

test.each([
  ['hiddenFromHomePage: true', '', true],
  ['params: {hidden_from_search: true}', '', true],
  ['', 'cascade: {hiddenFromFeed: true}', true],
  ['params: {toc: true}', 'cascade: {params: {hiddenFromFeed: true}}', true],
  ['hiddenFromFeed: false', 'cascade: {params: {hiddenFromFeed: true}}', false],
])('a Hugo post with %j in a section with %j has unlisted = %s', async (own, section, expected) => {
  await importFiles({
    'hugo.toml': 'title = "Log"',
    'content/posts/_index.md': post('all', '', section),
    'content/posts/a.md': post('a', 'Rowing.', own),
  })
  const { status, unlisted = false } = await anyPostAt(blog, 'a')
  expect([status, unlisted]).toEqual(['published', expected])
})

test.each([
  ['a.md', 'draft: true'],
  ['a.md', 'public: false'],
  ['drafts/a.md', ''],
])('the report counts the draft %s with %j', async (path, fields) => {
  expect(await importFiles({ [path]: post('a', 'Rowing.', fields) })).toEqual(['drafts'])
})

test('a tag in the alternative text of an image hides nothing after the image', async () => {
  await importFiles({
    'a.md': post('a', '![A <div hidden> tag](https://a.example/a.png)\n\nOars.'),
  })
  expect(renderPostMarkdown((await anyPostAt(blog, 'a')).body)).toContain('<p>Oars.</p>')
})
