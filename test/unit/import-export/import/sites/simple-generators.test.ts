import { expect, test } from 'vitest'
import type { ImportReport } from '../../../../../src/import-export/import/run/import-run.ts'
import { markdownSource } from '../../../../../src/import-export/import/markdown/markdown-source.ts'
import { openSourceFolder } from '../../../../../src/import-export/import/source/source-folder.ts'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { emptyForEach, importFrom, postAt, writeInto } from '../../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((...created) => {
  ;[root, blog] = created
})

async function runImport(files: Readonly<Record<string, string>>): Promise<ImportReport> {
  writeInto(root, files)
  return importFrom(markdownSource(await openSourceFolder(root)), blog)
}
const listSkipped = (report: ImportReport): readonly string[] =>
  report.noted
    .filter(({ kind }) => kind.startsWith('skipped'))
    .flatMap(({ examples }) => examples.map(({ origin }) => origin))
    .sort()

test('MkDocs: imports blog entries as posts and everything else as pages', async () => {
  const report = await runImport({
    'README.md': '# How to build this\n',
    'mkdocs.yml': 'site_name: A\ndocs_dir: text\nmarkdown_extensions:\n  - x: !!python/name:a.b\n',
    'text/index.md': '# Welcome\n\nWords.\n',
    'text/guide/start.md': '# Start\n\nWords.\n',
    'text/blog/posts/bread.md':
      '---\ndate:\n  created: 2024-01-31\n  updated: 2024-02-02\n---\n# Rye bread\n\nWords.\n',
  })
  expect(report.created).toBe(3)
  expect(listSkipped(report)).toEqual(['README.md'])
  expect((await postAt(blog, 'start')).kind).toBe('page')
  expect(await postAt(blog, 'bread')).toMatchObject({
    kind: 'post',
    title: 'Rye bread',
    publishedAt: '2024-01-31T00:00:00.000Z',
    aliases: ['blog/2024/01/31/rye-bread'],
  })
})

test.each([
  ['VitePress', 'docs/.vitepress/config.mts', 'docs/linux/ssh.md', 'docs/index.md'],
  ['VuePress', '.vuepress/config.js', 'linux/ssh.md', 'index.md'],
  ['Gatsby', 'gatsby-config.js', 'content/linux/ssh.md', 'index.md'],
  ['Quartz', 'quartz.config.ts', 'content/linux/ssh.md', 'content/index.md'],
  ['custom', 'package.json', 'content/linux/ssh.md', 'index.md'],
])(
  '%s site: imports undated notes as posts, and skips the README and home page',
  async (...names) => {
    const [generator, config, note, home] = names
    const report = await runImport({
      [config]: '{}',
      'README.md': '# How to build this\n',
      'CODE_OF_CONDUCT.md': '# Be kind\n',
      [home]: '---\nlayout: home\nhero: x\n---\n',
      [note]: '# SSH\n\nWords.\n',
    })
    expect(report.noted.flatMap(({ examples }) => examples.map(({ text }) => text))).toContain(
      `detected a ${generator} site`,
    )
    expect(report.created).toBe(1)
    expect(listSkipped(report)).toEqual(['CODE_OF_CONDUCT.md', 'README.md', home].sort())
    expect((await postAt(blog, 'ssh')).kind).toBe('post')
  },
)

test('Quarto: skips files that are not render targets', async () => {
  const report = await runImport({
    '_quarto.yml':
      'project:\n  type: website\n  render: ["*.qmd", "posts/**/*.qmd", "!posts/old/"]\n',
    'index.qmd': '---\ntitle: Home\nlisting:\n  contents: posts\n---\n',
    'about.qmd': '---\ntitle: About\n---\nMe.\n',
    'posts/rye/index.qmd':
      '---\ntitle: Rye\ndate: 2024-02-01\n---\n::: {.callout-tip}\nSlowly.\n:::\n',
    'posts/old/index.qmd': '---\ntitle: Old\ndate: 2024-02-01\n---\nOld.\n',
    'copies/rye.md': '---\ntitle: Rye\n---\nRye.\n',
  })
  expect(report.created).toBe(2)
  expect(listSkipped(report)).toEqual(['copies/rye.md', 'index.qmd', 'posts/old/index.qmd'])
  expect((await postAt(blog, 'about')).kind).toBe('page')
  expect((await postAt(blog, 'rye')).body).toContain('> [!TIP]')
})

test.each([
  ['.vitepress/config.ts', "export default {\n  srcExclude: ['drafts/**', 'secret.md'],\n}", ''],
  ['quartz.config.ts', "const a = {\n  ignorePatterns: ['drafts', 'secret.md'],\n}", 'content/'],
  ['mkdocs.yml', 'site_name: A\nexclude_docs: |\n  drafts/\n  secret.md\n', 'docs/'],
])('imports files excluded by %s as drafts', async (config, text, folder) => {
  await runImport({
    [config]: text,
    [`${folder}notes/open.md`]: '# Open\n\nWords.\n',
    [`${folder}notes/secret.md`]: '# Secret\n\nWords.\n',
    [`${folder}drafts/half.md`]: '# Half\n\nWords.\n',
  })
  expect((await postAt(blog, 'open')).status).toBe('published')
  for (const slug of ['secret', 'half']) {
    expect((await blog.posts.bySlug(slug)).kind).not.toBe('post')
  }
})

test('Quartz: publishes only marked notes if ExplicitPublish is enabled', async () => {
  await runImport({
    'quartz.config.ts': 'filters: [\n  Plugin.ExplicitPublish(),\n]',
    'content/notes/open.md': '---\npublish: true\n---\n# Open\n\nWords.\n',
    'content/notes/mine.md': '# Mine\n\nWords.\n',
  })
  expect((await postAt(blog, 'open')).status).toBe('published')
  expect((await blog.posts.bySlug('mine')).kind).not.toBe('post')
})

test('suggests importing the sources or the feed of a built site', async () => {
  const { noted } = await runImport({
    'a.html': '<p>A</p>',
    'b/index.html': '<p>B</p>',
    'feed.xml': '',
  })
  const notes = noted.flatMap(({ examples }) => examples.map(({ text }) => text))
  expect(notes.join('\n')).toContain("the site's feed")
})

test('suggests pandoc for a folder in an unsupported format', async () => {
  const report = await runImport({ 'org/a.org': '* A\n', 'org/b.org': '* B\n' })
  const notes = report.noted.flatMap(({ examples }) => examples.map(({ text }) => text))
  expect(notes.join('\n')).toContain('convert them to Markdown with pandoc')
})
