import { join } from 'node:path'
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

const post = (id: string, title: string): object => ({
  id,
  slug: title === '' ? null : title.toLowerCase().replace(' ', '-'),
  created: '2021-05-12T10:00:00Z',
  title,
  body: 'By **train** #slow',
  tags: ['slow'],
})

test('imports public write.as blogs as published, and private blogs and drafts as drafts', async () => {
  const collections = [
    { alias: 'ann', public: true, posts: [post('abc1', 'To Porto'), post('abc2', '')] },
    { alias: 'secret', public: false, posts: [post('abc3', 'Diary')] },
  ]
  const full = { username: 'ann', posts: [{ ...post('abc4', 'Not yet') }], collections }
  writeInto(root, { 'ann.json': JSON.stringify(full, null, 2) })
  expect(await importInto(blog, join(root, 'ann.json'))).toBe(
    'created 4, updated 0, unchanged 0, failed 0',
  )
  expect(await postAt(blog, 'to-porto')).toMatchObject({
    title: 'To Porto',
    tags: ['slow'],
    publishedAt: '2021-05-12T10:00:00.000Z',
    body: 'By **train** #slow',
  })
  for (const slug of ['diary', 'not-yet'])
    expect((await anyPostAt(blog, slug)).status).toBe('draft')
})
