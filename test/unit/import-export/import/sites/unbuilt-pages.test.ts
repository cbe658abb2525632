/** A page that a site's settings hide, or may hide, becomes a draft with a note. Its other pages are published. */

import { describe, expect, test } from 'vitest'

import { readMarkdownPost } from '../../../../../src/import-export/import/markdown/markdown-post.ts'
import { openSite } from '../../../../../src/import-export/import/sites/open-site.ts'
import { createMemoryFolder } from '../../../../../src/import-export/import/source/source-folder.ts'

type Files = Readonly<Record<string, string>>

const page = (fields = '', date = '2020-01-01'): string =>
  `---\ntitle: Tides\ndate: ${date}\n${fields}\n---\nThe tide turns at noon.\n`

/** @returns `published` or the notes of a draft, for each path. */
async function readStatuses(files: Files, ...paths: readonly string[]): Promise<readonly string[]> {
  const texts = new Map([...paths.map((path) => [path, page()] as const), ...Object.entries(files)])
  const site = await openSite({
    ...createMemoryFolder(texts),
    readData: (path) => Promise.resolve(texts.get(path)),
  })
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
    ['pages/01.blog', { 'pages/01.blog/x/a.md': page('access: {site.login: true}') }],
  ])('only the unbuilt page in %s becomes a draft with %j', async (folder, files) => {
    expect(await readStatuses(files, `${folder}/x/a.md`, `${folder}/b.md`)).toEqual([
      draft,
      'published',
    ])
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
  ])('a page in %s may be hidden by %j', async (folder, files) => {
    expect(await readStatuses(files, `${folder}/2020-01-01-a.md`)).toEqual([possiblyHidden])
  })
})
