/** A page that a site's settings hide, or may hide, becomes a draft with a note. Its other pages are published. */

import { mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'

import { readMarkdownPost } from '../../../../../src/import-export/import/markdown/markdown-post.ts'
import { openSite } from '../../../../../src/import-export/import/sites/open-site.ts'
import {
  createMemoryFolder,
  openSourceFolder,
  type FoundFile,
} from '../../../../../src/import-export/import/source/source-folder.ts'

type Files = Readonly<Record<string, string>>

const undecodable = '<undecodable>'

const page = (fields = '', date = '2020-01-01'): string =>
  `---\ntitle: Tides\ndate: ${date}\n${fields}\n---\nThe tide turns at noon.\n`

const openTexts = (texts: ReadonlyMap<string, string>): ReturnType<typeof openSite> =>
  openSite({
    ...createMemoryFolder(texts),
    readData: (path) =>
      Promise.resolve(texts.get(path) === undecodable ? undefined : texts.get(path)),
    find: (path) => Promise.resolve(texts.has(path) ? ({ name: path } as FoundFile) : undefined),
  })

/** @returns `published` or the notes of a draft, for each path. */
async function readStatuses(files: Files, ...paths: readonly string[]): Promise<readonly string[]> {
  const texts = new Map([...paths.map((path) => [path, page()] as const), ...Object.entries(files)])
  const site = await openTexts(texts)
  return paths.map((path) => {
    const read = readMarkdownPost(
      { path, text: texts.get(path) ?? '', nowMs: Date.parse('2025-01-01'), changedAtMs: 0 },
      site,
    )
    if (read.kind !== 'post') return read.reason
    const { status, notes } = read.post
    return status === 'draft' ? notes.map(({ kind, text }) => `${kind}: ${text}`).join() : status
  })
}

const draft: unknown = expect.stringContaining('drafts: ')
const possiblyHidden: unknown = expect.stringContaining('may exclude it')

describe('Eleventy', () => {
  const config = (code: string): Files => ({
    'eleventy.config.js': `export default async function (config) { ${code} }`,
  })
  const folderData = (code: string): Files => ({ 'posts/x/x.11tydata.js': code })
  const computed = (code: string): Files => ({
    'posts/posts.11tydata.js': `export default { eleventyComputed: { ${code} } }`,
  })
  const read = (files: Files): Promise<readonly string[]> =>
    readStatuses(
      {
        ...config(''),
        'posts/x/a.md': page('stage: early\ntags: later\nuntil: 2021-01-01'),
        'posts/b.md': page('ready: true'),
        ...files,
      },
      'posts/x/a.md',
      'posts/b.md',
    )

  const layout = (text: string): Files => ({
    'posts/posts.json': '{"layout": "post"}',
    '_includes/post.njk': '---\nlayout: base.njk\n---\n{{ content | safe }}',
    '_includes/base.njk': text,
    '_includes/head.njk': '<meta content="{{ title }}">',
    '_includes/body.njk': '{{ content | safe }}',
  })

  test.each([
    '{% if not stage %}{{ content | safe }}{% endif %}',
    '{% include "head.njk" %}{%- unless stage -%}{{ content }}{%- endunless -%}',
    '{% if stage == "early" %}{% include "head.njk" %}{% elif title %}{{ content }}{% endif %}',
    '{% block content %}{% if content and ready %}{{ content }}{% endif %}{% endblock %}',
  ])('only the page hidden by the layout %s becomes a draft', async (text) => {
    expect(await read(layout(text))).toEqual([draft, 'published'])
  })

  test.each([
    '{{ title }}: content follows {# {{ content }} #}',
    '{% if stage | isPublic %}{{ content }}{% endif %}',
  ])('all pages with the layout %s become drafts', async (text) => {
    expect(await read(layout(text))).toEqual([draft, draft])
  })

  test.each([
    '{% include "body.njk" %}',
    '{% extends "body.njk" %}',
    '{% if content %}{{ content }}{% endif %}',
    '{% if content | trim | length > 0 %}{{ content }}{% endif %}',
    '{% if content != blank %}{{ content }}{% endif %}',
    '{% if title | isLong %}{{ content }}{% else %}{% include "body.njk" %}{% endif %}',
    '{% if title %}{% for a in b %}{% else %}{% endfor %}{{ content }}{% endif %}',
  ])('pages with the layout %s are published', async (text) => {
    expect(await read(layout(text))).toEqual(['published', 'published'])
  })

  test.each<Files>([
    { 'posts/x/a.md': page('draft: "false"') },
    { 'posts/x/x.json': '{ "draft": "false" }' },
  ])('a quoted "false" is truthy for a preprocessor in %j', async (files) => {
    const drafts = config(
      'config.addPreprocessor("a", "*", (data) => { if (data.draft) return false })',
    )
    expect(await read({ ...drafts, ...files, 'posts/b.md': page('draft: false') })).toEqual([
      draft,
      'published',
    ])
  })

  test.each([
    ['{% set a %}{% set b = 1 %}Neap{% endset %}', false],
    ['{% capture a %}{% if b %}Neap{% endif %}{% endcapture %}', false],
    ['{% memo %}{% memo %}a{% endmemo %}Neap{% endmemo %}', false],
    ['{% set a %}Neap{% endset %}{{ a | safe }}', true],
    ['{% set a %}Neap{% endset %}{% include "card.njk" %}', true],
    ['{% loud %}Neap{% endloud %}', true],
    ['`{% memo %}Neap{% endmemo %}`', true],
    ['{% raw %}{% set a %}Neap{% endset %}{% endraw %}', true],
  ])('the content of %s is imported: %s', async (block, isKept) => {
    const files = config(
      'config.addPairedShortcode("memo", (text) => ""); config.addPairedShortcode("loud", (text) => `<b>${text}</b>`)',
    )
    const result = readMarkdownPost(
      { path: 'posts/a.md', text: `${page()}\n${block}\n\nEbb`, nowMs: 0, changedAtMs: 0 },
      await openTexts(new Map(Object.entries(files))),
    )
    const body = result.kind === 'post' ? result.post.body : ''
    expect(body).toMatch(/noon[^]*Ebb/)
    expect(body.includes('Neap')).toBe(isKept)
  })

  test.each(['eleventy.config.js', '.eleventyignore', 'posts/posts.json'])(
    '%s is unreadable if it is a symbolic link out of the folder',
    async (name) => {
      const root = await mkdtemp(join(tmpdir(), 'ringpost-site-'))
      onTestFinished(() => rm(root, { recursive: true }))
      await mkdir(join(root, 'site/posts'), { recursive: true })
      await writeFile(join(root, 'shared'), '{}')
      await writeFile(join(root, 'site/package.json'), '{"scripts": {"build": "eleventy"}}')
      await writeFile(join(root, 'site/posts/a.md'), page())
      await symlink(join(root, 'shared'), join(root, 'site', name))
      const result = readMarkdownPost(
        { path: 'posts/a.md', text: page(), nowMs: Date.parse('2025-01-01'), changedAtMs: 0 },
        await openSite(await openSourceFolder(join(root, 'site'))),
      )
      expect(result).toMatchObject({ post: { status: 'draft', notes: [{ text: possiblyHidden }] } })
    },
  )

  test.each<Files>([
    ...[
      'export const permalink = false',
      'const off = !1; export { off as permalink }',
      'export function permalink() { return false }',
      'export default { permalink: () => false }',
      'export default { ["perma" + "link"]: false }',
      'export default { permalink: { build: false } }',
      'const permalink = false; export default async () => ({ permalink })',
      'const base = { permalink: false }; export default { permalink: "/a/", ...base }',
      'export default { permalink: process.env.ELEVENTY_RUN_MODE !== "build" && "/a/" }',
      'const data = {}; export default data; data.permalink = false',
      'const data = {}; const alias = data; alias.permalink = false; export default data',
      'const data = {}; Object.assign(data, { permalink: false }); export default data',
      'const data = {}; const done = Object.assign(data, { permalink: false }); export default data',
      'const data = {}; function hide(it) { it.permalink = false } hide(data); export default data',
      'const data = {}; function hide(it) { it.permalink = false; return it } export default hide(data)',
      'const data = { eleventyComputed: {} }; const { eleventyComputed: c } = data; c.permalink = false; export default data',
      'const data = {}; for (const it of [data]) it.permalink = false; export default data',
      'let on = false; const link = () => on && "/a/"; const permalink = link(); on = true; export default { permalink }',
    ].map(folderData),
    { 'posts/x/x.11tydata.cjs': 'exports.permalink = false' },
    { 'posts/x/x.11tydata.cjs': 'const data = (module.exports = {}); data.permalink = false' },
    {
      'posts/x/a.11tydata.cjs': 'module.exports = require("../../off.json")',
      'off.json': '{"permalink": false}',
    },
    {
      ...folderData('export { default } from "../../off.js"'),
      'off.js': 'export default { permalink: false }',
    },
    {
      ...folderData(
        'import { state } from "../../on.js"; export default { permalink: state.on && "/a/" }; ',
      ),
      'on.js': 'export const state = { on: true }; state.on = false',
    },
    ...[
      'permalink: (data) => data.ready ? data.permalink : false',
      'permalink({ ready = false, permalink }) { let url = false; if (ready) url = permalink; return url }',
      'permalink(data) { switch (data.stage) { case "early": return false; default: break } return data.permalink }',
      'permalink: (data) => data.tags?.includes("later") ? false : data.permalink',
      'permalink: (data) => data.until < new Date() ? false : data.permalink',
      'permalink: (data) => /\\/x\\//.test(data.page.inputPath) ? false : data.permalink',
      'off: (data) => !data.ready, permalink: (data) => data.off ? false : data.permalink',
      'permalink: "{% if ready %}/b/{% else %}false{% endif %}"',
    ].map(computed),
    ...[
      'config.addPreprocessor("ready", "njk,md", (data) => { if (!data.ready) return false })',
      'config.addPreprocessor("ready", "*", (data) => { if (!data.ready) data.permalink = false })',
      'config.addGlobalData("eleventyComputed.permalink", () => (data) => data.ready ? data.permalink : false)',
      'for (const name of ["x", "y"]) config.ignores.add(`posts/${name}/**`)',
      'const { ignores: skip } = config; ["posts/x"].forEach((glob) => skip.add(glob))',
      'const skip = (name) => config.ignores.add("posts/x/" + name); skip("a.md")',
    ].map(config),
    {
      ...config('const name = "hide"; config.addPlugin((await import(`./${name}.js`)).default)'),
      'hide.js':
        'export default (c) => { c.addPreprocessor("a", "*", (data) => data.ready ? undefined : false) }',
    },
    {
      ...config('config.setDataFileBaseName("index")'),
      'posts/x/index.11tydata.json': '{"permalink": false}',
    },
    {
      ...config('config.addDataExtension("yaml", (text) => JSON.parse(text))'),
      'posts/x/x.yaml': '{"permalink": false}',
    },
    {
      '_data/eleventyComputed.js':
        'export default { permalink: (data) => data.ready ? data.permalink : false }',
    },
    { '_data/permalink.js': 'export default false', 'posts/b.md': page('permalink: /b/') },
    {
      'posts/x/x.json': '{"layout": "inner"}',
      '_includes/inner.njk': '---\nlayout: off.njk\n---\n',
      '_includes/off.njk': '---\npermalink: false\n---\n',
    },
    { ...config('return { dir: { input: "posts" } }'), 'posts/.eleventyignore': 'x' },
    { '.gitignore': 'posts/x' },
  ])('only the unbuilt page becomes a draft with %j', async (files) => {
    expect(await read(files)).toEqual([draft, 'published'])
  })

  test.each<Files>([
    config(
      'config.addPreprocessor("drafts", "*", (data) => { if (data.draft && !process.env.DRAFTS) return false })',
    ),
    config(
      'config.addPreprocessor("quotes", "md", (data, content) => content.replaceAll("a", "b"))',
    ),
    config('config.addPreprocessor("other", "njk", () => false)'),
    config('if (process.env.ELEVENTY_RUN_MODE === "serve") config.ignores.add("posts")'),
    config('/* config.ignores.add("posts") */ config.watchIgnores.add("posts")'),
    config(
      'for (const [key, value] of Object.entries({ a: 1, b: 2 })) config.addGlobalData(key, value)',
    ),
    config(
      'const all = { a: 1 }; Object.keys(all).forEach((key) => config.addGlobalData(key, all[key]))',
    ),
    { ...config('config.setUseGitIgnore(false)'), '.gitignore': 'posts/x' },
    folderData(
      'export default () => { try { return { a: 1 } } catch (error) { return Promise.reject(error) } }',
    ),
    folderData('export default { anchors: { permalink: false } }'),
    computed(
      'permalink: (data) => data.draft || data.page.date >= Date.now() ? false : data.permalink',
    ),
    computed(
      'permalink(data) { const today = new Date(); today.setHours(0); return data.date <= today ? data.permalink : false }',
    ),
    computed('permalink(data) { return `/${this.slugify(data.page.fileSlug)}/` }'),
  ])('both pages are published with %j', async (files) => {
    expect(await read(files)).toEqual(['published', 'published'])
  })

  test.each<Files>([
    folderData('export { default } from "shared-data"'),
    folderData('import shared from "shared-data"; export default { ...shared }'),
    folderData('export default { permalink: process.env.PREVIEW ? "/a/" : false }'),
    folderData('export default { permalink: (data) => lookUp(data) }'),
    folderData('const loop = () => loop() || loop(); export default { permalink: loop }'),
    folderData('export default {'),
    { 'posts/x/x.json': '{"permalink": false,' },
    config('config.ignores.add(`posts/x/${pick()}`)'),
  ])('an unknown setting affects only its folder: %j', async (files) => {
    expect(await read(files)).toEqual([possiblyHidden, 'published'])
  })

  test.each([
    '{',
    'config.ignores.add(pick())',
    'config.addPreprocessor("a", "*", filter)',
    'config.addPlugin(require("./missing.js"))',
    'return { templateFormats: pick() }',
  ])('the configuration %j may hide any page', async (code) => {
    expect(await read(config(code))).toEqual([possiblyHidden, possiblyHidden])
  })

  test('a future post that the site would build on its date is not a draft', async () => {
    const files = computed(
      'permalink: (data) => data.page.date > new Date() ? false : data.permalink',
    )
    expect(await read({ ...files, 'posts/b.md': page('', '2030-01-01') })).toEqual([
      'published',
      'published',
    ])
  })
})

describe('other generators', () => {
  const astro = { 'astro.config.ts': 'export default defineConfig({} satisfies Config)' }
  const route = (entries: string): Files => ({
    ...astro,
    'src/content.config.ts': 'const schema = z.object({ ready: z.boolean().default(true) })',
    'src/content/blog/x/a.md': page('ready: false'),
    'src/pages/[...id].astro': `---\nexport async function getStaticPaths() { return ${entries}.map((post: Post) => ({ props: post })) }\n---`,
  })
  const docusaurus = (blog: string): Files => ({
    'docusaurus.config.ts': `const config: Config = { presets: [['classic', { blog: ${blog} } satisfies Options]] }\nexport default config`,
  })
  const gatsby = (ignore: string): Files => ({
    'gatsby-config.js': `exports.plugins = [{ resolve: 'gatsby-source-filesystem', options: { ignore: ${ignore} } }]`,
  })

  test.each<readonly [string, Files]>([
    [
      'blog',
      {
        '.vitepress/config.mts':
          'import { hidden } from "./lists"\nexport default defineConfig<Theme>({ srcExclude: [...hidden] })',
        '.vitepress/lists.ts': 'export const hidden = ["blog/x/**"] as const',
      },
    ],
    ['blog', { '.vuepress/config.js': 'module.exports = { patterns: ["blog/*.md"] }' }],
    ['blog', docusaurus('{ include: ["*.{md,mdx}"] }')],
    ['blog', gatsby('["x"].map((name) => `**/${name}/**`)')],
    [
      'content',
      {
        'quartz.config.ts':
          'const ignorePatterns: string[] = ["x"]\nexport default { configuration: { ignorePatterns } }',
      },
    ],
    ['content', { 'quartz.config.yaml': 'configuration:\n  ignorePatterns:\n    - x' }],
    ['notes', { ...astro, 'src/content.config.ts': 'glob({ base: "./notes", pattern: "*.md" })' }],
    [
      'src/content/blog',
      route('(await getCollection("blog", ({ data }) => import.meta.env.DEV || data.ready))'),
    ],
    ['src/content/blog', route('(await getCollection("blog")).filter((post) => post.data.ready)')],
    [
      'src/content/blog',
      route('arrange((await getCollection("blog")).filter((post) => post.data.ready))'),
    ],
    ['docs', { 'mkdocs.yml': 'INHERIT: base.yml', 'base.yml': 'exclude_docs: x/' }],
    ['docs', { 'mkdocs.yml': '', 'docs/x/.meta.yml': 'draft: true' }],
    ['posts', { '_quarto.yml': '', 'posts/x/_metadata.yml': 'draft: true' }],
    ['posts', { '_quarto.yml': 'website: {drafts: [posts/x/a.md]}' }],
    ['src', { 'book.toml': '', 'src/SUMMARY.md': '- [B](./b.md)\n<!-- - [A](x/a.md) -->' }],
    ['content', { 'hugo.toml': '', 'content/x/_index.md': '+++\ncascade = {\n+++' }],
    [
      'content',
      { 'config.toml': 'base_url = "/"', 'content/x/_index.md': '+++\ndraft = tru\n+++' },
    ],
    [
      'content',
      {
        'pelicanconf.py': 'DEFAULT_METADATA = dict(status="draft")',
        'content/b.md': page('status: published'),
      },
    ],
    ['pages/01.blog', { 'pages/01.blog/x/a.md': page('routable: false') }],
    ['blog', { '.vitepress/config/index.ts': 'export default { srcExclude: ["blog/x/**"] }' }],
    ['content', { 'hugo.toml': '', 'content/x/_index.md': undecodable }],
    [
      'content',
      { 'config.toml': 'base_url = "/"', 'content/x/_index.md': '+++\r\ndraft = true\r\n+++\r\n' },
    ],
    [
      'content',
      {
        'quartz.config.yaml': 'plugins: [{source: explicit-publish}]',
        'content/b.md': page('publish: true'),
      },
    ],
    ['docs', { 'mkdocs.yml': 'plugins:\n  - exclude:\n      glob: [x/*]' }],
    [
      'posts',
      {
        '_quarto.yml': 'metadata-files: [more.yml]',
        'more.yml': 'website: {drafts: [posts/x/a.md]}',
      },
    ],
    ['posts', { '_quarto.yml': '', '_quarto-production.yml': 'website: {drafts: [posts/x/a.md]}' }],
    [
      'src/_posts',
      { 'bridgetown.config.yml': '', 'src/_posts/x/_defaults.yml': 'published: false' },
    ],
    ['src/_posts', { 'bridgetown.config.yml': 'exclude: [_posts/x]' }],
    [
      'src/_posts',
      {
        'bridgetown.config.yml':
          'defaults: [{scope: {path: _posts/x}, values: {published: false}}, {scope: {collection: notes}, values: {published: false}}]',
      },
    ],
    [
      'content',
      { 'nanoc.yaml': '', Rules: "ignore '/x/**/*'\ncompile '/**/*.md' do\nend\nignore '/**/*'" },
    ],
    [
      'pages',
      {
        'logseq/config.edn':
          '{:publishing/all-pages-public? true\n;; :hidden ["/pages"]\n:hidden ["/pages/x"]}',
      },
    ],
    ...[
      'from base import *',
      'from base import (\n  AUTHOR,\n  ARTICLE_EXCLUDES,\n)',
      'from base import ARTICLE_EXCLUDES as IGNORE_FILES',
      'try:\n  from base import *\nexcept ImportError:\n  pass',
      'exec(open("base.py").read())',
    ].map(
      (code) =>
        [
          'content',
          {
            'pelicanconf.py': `from datetime import *\n${code}`,
            'publishconf.py':
              'from pelicanconf import *  # noqa\ntry:\n  from local import *\nexcept ImportError:\n  pass',
            'base.py': 'from pelicanconf import *\nARTICLE_EXCLUDES = [\n  "x",\n]',
          },
        ] as const,
    ),
    [
      'posts',
      {
        'conf.py': 'from base import *',
        'base.py': 'POSTS = (("posts/*.rst", "", ""),)\nPOSTS += (("posts/*b.md", "", ""),)',
      },
    ],
    ['posts', { 'conf.py': 'BLOG_TITLE = ""', 'posts/x/a.md': page('tags: sea, private') }],
    ['posts', { 'conf.py': 'BLOG_TITLE = ""', 'posts/x/a.meta': undecodable }],
    ['posts', { 'conf.py': 'BLOG_TITLE = ""', 'posts/x/a.meta': '+++\nstatus = {\n+++' }],
    [
      'posts',
      {
        'conf.py': 'BLOG_TITLE = ""',
        'posts/x/a.meta': '.. title: Tides\r\n.. status: private\r\n',
      },
    ],
    ['pages/01.blog', { 'pages/01.blog/x/a.md': page('access: {site.login: true}') }],
  ])('only the unbuilt page in %s becomes a draft with %j', async (folder, files) => {
    expect(await readStatuses(files, `${folder}/x/a.md`, `${folder}/b.md`)).toEqual([
      draft,
      'published',
    ])
  })

  test.each<readonly [string, string, Files]>([
    ['posts/a.md', 'pages/b.md', { 'conf.py': 'POSTS = list_posts()' }],
    ['notes/a.md', 'blog/b.md', { '.vitepress/config.ts': 'export default { srcDir: "blog" }' }],
    ['blog/a.md', 'docs/b.md', docusaurus('false')],
    ['_notes/a.md', 'posts/b.md', { '_quarto.yml': '' }],
    [
      'src/_notes/a.md',
      'src/_posts/b.md',
      { 'bridgetown.config.yml': 'collections: {notes: {output: false}}' },
    ],
    [
      'pages/01.club/a/item.md',
      'pages/02.blog/b/item.md',
      {
        'config/plugins/login.yaml': 'parent_acl: true',
        'pages/01.club/blog.md': page('access: {site.login: true}'),
      },
    ],
    [
      'content/_drafts/x/1_a/note.txt',
      'content/1_b/note.txt',
      {
        'content/site.txt': '',
        'content/_drafts/x/1_a/note.txt': 'Text: Low.',
        'content/1_b/note.txt': 'Text: High.',
      },
    ],
    ...[
      { 'content/x/contents.lr': '_hidden: yes\r\n---\r\ntitle: X' },
      { 'content/x/contents.lr': undecodable },
      {
        'content/x/contents.lr': '_model: list',
        'models/list.ini': '[model]\ninherits = base',
        'models/base.ini': '[children]\nhidden = yes',
      },
      {
        'content/contents.lr': '_hidden: yes',
        'models/y.ini': '[model]\nhidden = yes\n[children]\nhidden = no',
      },
    ].map(
      (files: object) =>
        [
          'content/x/a/contents.lr',
          'content/y/b/contents.lr',
          {
            ...files,
            'content/x/a/contents.lr': 'body: Low.',
            'content/y/b/contents.lr': 'body: High.',
          },
        ] as const,
    ),
  ])('%s becomes a draft and %s is published with %j', async (hidden, built, files) => {
    expect(await readStatuses(files, hidden, built)).toEqual([draft, 'published'])
  })

  test.each([
    ['off', draft],
    ['on', 'published'],
  ])('reads a Notion Published checkbox that is %s', async (state, status) => {
    const path = `Tides ${'a'.repeat(32)}.html`
    const html = `<tr class="property-row property-row-checkbox"><th>Published</th><td><div class="checkbox checkbox-${state}"></div></td></tr><div class="page-body">Low.</div></article>`
    expect(await readStatuses({ [path]: html }, path)).toEqual([status])
  })

  test('Logseq does not embed a block from a private page of a public graph', async () => {
    const id = 'a'.repeat(36)
    const site = await openTexts(
      new Map([
        ['logseq/config.edn', '{:publishing/all-pages-public? true}'],
        ['pages/a.md', `public:: false\n- Secret\n  id:: ${id}`],
      ]),
    )
    expect(site?.readMetadata?.(`((${id}))`, 'pages/b.md')?.body).toBe(`((${id}))`)
  })

  test.each<readonly [string, Files]>([
    ['blog', { '.vitepress/config.ts': 'export default { srcExclude: list() }' }],
    ['blog', { '.vitepress/config.ts': 'export default {' }],
    ['blog', { '.vuepress/config.ts': 'export default { pagePatterns: list() }' }],
    ['blog', docusaurus('{ exclude: list() }')],
    ['blog', gatsby('list()')],
    ['content', { 'quartz.config.ts': 'export default { configuration: load() }' }],
    ['notes', { ...astro, 'src/content.config.ts': 'glob({ base: "./notes", pattern: list() })' }],
    ['src/content/blog', route('(await getCollection("blog", isPublic))')],
    ['docs', { 'mkdocs.yml': 'exclude_docs: !ENV HIDDEN' }],
    ['content', { 'hugo.toml': 'ignoreFiles = [' }],
    ['_posts', { '_config.yml': 'defaults: [{values: {published: false}' }],
    ['content', { 'pelicanconf.py': 'DEFAULT_METADATA = {"status": pick()}' }],
    ['content', { 'pelicanconf.py': 'from shared import *' }],
    ['content', { 'pelicanconf.py': 'from shared import IGNORE_FILES' }],
    ['posts', { 'conf.py': 'BLOG_TITLE = ""\nfrom shared import *' }],
    ['content', { 'pelicanconf.py': '', 'publishconf.py': undecodable }],
    ['posts', { '.eleventy.js': '', '.eleventyignore': undecodable }],
    [
      'posts',
      { '.eleventy.js': '', 'posts/posts.json': '{"layout": "a"}', '_includes/a.njk': undecodable },
    ],
    ['src', { 'book.toml': '', 'src/SUMMARY.md': undecodable }],
    ['blog', { 'gatsby-config.js': '', 'gatsby-node.js': undecodable }],
    ['src/content/blog', { ...astro, 'src/content.config.ts': undecodable }],
    ['src/content/blog', { ...astro, 'src/pages/[id].astro': undecodable }],
    ...Object.entries({
      'hugo.toml': 'content',
      '_config.yml': '_posts',
      '.eleventy.js': 'posts',
      'pelicanconf.py': 'content',
      'conf.py': 'posts',
      'mkdocs.yml': 'docs',
      'docusaurus.config.js': 'blog',
      'logseq/config.edn': 'pages',
    }).map(([name, folder]) => [folder, { [name]: undecodable }] as const),
  ])('a page in %s may be hidden by %j', async (folder, files) => {
    expect(await readStatuses(files, `${folder}/2020-01-01-a.md`)).toEqual([possiblyHidden])
  })
})

describe('gatsby-node.js', () => {
  const create = 'actions.createPage({ path: node.fields.slug })'
  const each = `forEach(({ node }) => ${create})`
  const read = (filter: string, code = `posts.${each}`): Promise<readonly string[]> =>
    readStatuses(
      {
        'gatsby-config.js': '',
        'gatsby-node.js': `exports.createPages = ({ graphql, actions }) => graphql(\`{
          posts: allMdx(limit: 1000, filter: { ${filter} }) { edges { node { id } } }
          tags: allMdx { group(field: frontmatter___tags) { fieldValue } }
        }\`, { stages: ['final'] }).then(({ data }) => {
          const posts = data.posts.edges
          data.tags.group.forEach((tag) => actions.createPage({ path: tag.fieldValue }))
          ${code}
        })`,
        'notes/a.md': page('stage: early\ntags: [sea, later]'),
        'blog/b.md': page('stage: final\nisReady: true'),
      },
      'notes/a.md',
      'blog/b.md',
    )

  test.each<[string, string?]>([
    ['frontmatter: { isReady: { eq: true } }'],
    ['frontmatter: { title: { ne: null } stage: { ne: "early" } }', 'build(posts)'],
    ['frontmatter: { tags: { nin: ["later"] } }'],
    ['frontmatter: { stage: { in: $stages } }'],
    ['fileAbsolutePath: { regex: "/(blog)/" }'],
    ['${process.env.PREVIEW ? "" : "frontmatter: { isReady: { eq: true } }"}'],
    ['', `posts.filter(({ node }) => node.frontmatter.isReady).${each}`],
    ['', `posts.filter(({ node }) => node.frontmatter.isReady || isPreview()).${each}`],
    ['', `for (const { node } of posts) { if (!node.frontmatter.isReady) continue; ${create} }`],
  ])('only the unbuilt page becomes a draft with %j and %j', async (...args) => {
    expect(await read(...args)).toEqual([draft, 'published'])
  })

  test.each<[string, string?]>([
    ['frontmatter: { draft: { ne: true } }'],
    ['frontmatter: { date: { lte: "${new Date().toISOString()}" } }'],
    ['frontmatter: { draft: { eq: false } }', `createFieldExtension(defaultFalse); posts.${each}`],
    ['fields: { collection: { eq: "blog" } }'],
    ['fileAbsolutePath: { regex: "/[/" }'],
    ['', `posts.filter(({ node }) => node.frontmatter.title && node.fields.isPost).${each}`],
    [
      '',
      `posts.forEach(({ node }) => { if (node.frontmatter.isReady) ${create}; else ${create} })`,
    ],
    [
      '',
      `posts.filter(({ node }) => node.frontmatter.isReady).${each}; _.each(posts, ({ node }) => ${create})`,
    ],
  ])('both pages are published with %j and %j', async (...args) => {
    expect(await read(...args)).toEqual(['published', 'published'])
  })
})
