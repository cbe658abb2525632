/** CPU time budget for rejecting deeply nested front matter. */

import { expect, test } from 'vitest'
import { markdownSource } from '../../../src/import-export/import/markdown/markdown-source.ts'
import { openSourceFolder } from '../../../src/import-export/import/source/source-folder.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { cpuMs } from '../../support/cpu-ms.ts'
import {
  emptyForEach,
  recordingListener,
  importFrom,
  writeInto,
} from '../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((...fixture) => {
  ;[root, blog] = fixture
})

const bomb = ['a: &a [x,x,x,x,x,x,x,x,x]', ...'b c d e f g h i j'.split(' ')].map(
  (name, depth, all) => {
    const above = depth === 1 ? 'a' : all[depth - 1]
    return depth === 0 ? name : `${name}: &${name} [${`*${above},`.repeat(9)}]`
  },
)
const deep = 100_000

test.each([
  ['an alias bomb', `---\n${bomb.join('\n')}\n---\nText`, 'invalid YAML'],
  [
    'nested flow lists',
    `---\ntitle: ${'['.repeat(deep)}${']'.repeat(deep)}\n---\nText`,
    'invalid YAML',
  ],
  ['nested block lists', `---\ntitle:\n  ${'- '.repeat(deep)}a\n---\nText`, 'invalid YAML'],
  ['nested mappings', `---\ntitle: ${'{a: '.repeat(deep / 2)}\n---\nText`, 'invalid YAML'],
  [
    'nested TOML arrays',
    `+++\ntitle = ${'['.repeat(deep)}${']'.repeat(deep)}\n+++\nText`,
    'invalid TOML',
  ],
  [
    'nested JSON arrays',
    `{"title": ${'['.repeat(deep)}${']'.repeat(deep)}\n}\nText`,
    'invalid JSON',
  ],
])('rejects front matter with %s and imports the other files', async (_, text, reason) => {
  writeInto(root, { 'bomb.md': text, 'zz-good.md': '# Good\n\nText\n' })
  const errors: string[] = []
  const listener = { ...recordingListener(errors), noted: () => undefined }
  const before = cpuMs()
  const report = await importFrom(markdownSource(await openSourceFolder(root)), blog, { listener })
  expect((await blog.posts.bySlug('zz-good')).kind).toBe('post')
  expect(report).toMatchObject({ created: 1, failed: 1 })
  expect(errors[0]).toContain(reason)
  expect(errors[0]?.length).toBeLessThan(400)
  expect(cpuMs() - before).toBeLessThan(10_000)
})
