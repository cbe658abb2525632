import { expect, test } from 'vitest'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import {
  anyPostAt,
  emptyForEach,
  importInto,
  postAt,
  writeInto,
} from '../../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((...created) => {
  ;[root, blog] = created
})

const id = '680fb9ee-ad2e-4ca3-b0b0-e7f24c09f493'
const secret = id.replace('6', '7')
const graph = {
  'logseq/config.edn': '{:meta/version 1\n ;; :publishing/all-pages-public? true\n }',
  'README.md': '# My graph\n',
  'pages/Bread___Rye.md': `public:: true\ntags:: [[Slow food]], oven\n\n- Rye takes time.\n  collapsed:: true\n\t- See [[Porto]]: ((${id})), ((${secret}))\n`,
  'pages/Porto.md': `- By train.\n  collapsed:: true\n  id:: ${secret}\n`,
  'pages/Oven.md': `public:: true\n\n- Hot stones\n  id:: ${id}\n`,
  'pages/contents.md': '-\n',
  'journals/2024_05_03.md': '- Slept long.\n',
}

test('publishes only the Logseq pages marked as public', async () => {
  writeInto(root, graph)
  expect(await importInto(blog, root)).toBe('created 4, updated 0, unchanged 0, failed 0')
  const post = await postAt(blog, 'bread-rye')
  expect(post).toMatchObject({ title: 'Bread Rye', tags: ['oven', 'slow-food'] })
  // A block on a private page is never embedded.
  expect(post.body).toBe(
    `- Rye takes time.\n\t- See [Porto](</posts/porto>): Hot stones, ((${secret}))`,
  )
  expect((await anyPostAt(blog, 'porto')).status).toBe('draft')
})

test('publishes dated journal entries if the whole Logseq graph is public', async () => {
  const config = '{:publishing/all-pages-public? true}'
  writeInto(root, { ...graph, 'logseq/config.edn': config })
  await importInto(blog, root)
  expect(await postAt(blog, '2024-05-03')).toMatchObject({
    title: '2024-05-03',
    publishedAt: '2024-05-03T00:00:00.000Z',
  })
})
