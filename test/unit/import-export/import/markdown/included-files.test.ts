import { expect, test } from 'vitest'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { emptyForEach, importInto, postAt, writeInto } from '../../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((...created) => {
  ;[root, blog] = created
})

const walk = 'go()\nstop()\n'

test.each([
  ['Octopress', 'source/downloads/code', '{% include_code My walk lang:js trips/walk.mjs %}'],
  ['Pelican', 'content/downloads/code', '{% include_code trips/walk.mjs lang:js My walk %}'],
])('inlines a code file included with the syntax of %s', async (_program, folder, tag) => {
  writeInto(root, { 'a.md': `# A\n\nSo:\n\n${tag}\n\nEnd\n`, [`${folder}/trips/walk.mjs`]: walk })
  await importInto(blog, root)
  expect((await postAt(blog, 'a')).body.replace(/\n{3,}/g, '\n\n').trim()).toBe(
    'So:\n\n*My walk*\n\n```js\ngo()\nstop()\n```\n\nEnd',
  )
})

test('inlines a VuePress code snippet and a Hexo line range', async () => {
  writeInto(root, {
    'a.md': '# A\n\n<<< @/code/walk.js{1,2}\n\n{% include_code from:2 to:2 walk.js %}\n',
    'code/walk.js': walk,
    'source/downloads/code/walk.js': walk,
  })
  await importInto(blog, root)
  expect((await postAt(blog, 'a')).body.replace(/\n{3,}/g, '\n\n').trim()).toBe(
    '```js\ngo()\nstop()\n```\n\n```js\nstop()\n```',
  )
})

test.each([
  ['Quarto', '{{< include _part.md >}}'],
  ['Jekyll', '{% include_relative _part.md %}'],
  ['VuePress', '<!-- @include: ./_part.md -->'],
  ['MkDocs', '--8<-- "blog/_part.md"'],
  ['mdBook', '{{#include _part.md}}'],
  ['Docusaurus', "import Part from './_part.md'\n\n<Part of={1} />"],
])('inlines a Markdown file included with the syntax of %s', async (_program, tag) => {
  writeInto(root, {
    'blog/a.mdx': `# A\n\n${tag}\n\nEnd\n`,
    'blog/_part.md': '---\ntitle: Part\n---\n*Salt*\n',
  })
  await importInto(blog, root)
  expect((await postAt(blog, 'a')).body.trim()).toBe('*Salt*\n\nEnd')
})

test('does not include files outside the folder', async () => {
  writeInto(root, {
    'secret.txt': 'secret',
    'blog/a.md': '# A\n\n<<< @/../secret.txt\n\n{{#include ../secret.txt}}\n',
  })
  await importInto(blog, `${root}/blog`)
  expect((await postAt(blog, 'a')).body.trim()).toBe(
    '<<< @/../secret.txt\n\n{{#include ../secret.txt}}',
  )
})
