/** A working copy must follow a post whose stored lineage does not contain the working copy's base. */

import { afterEach, beforeEach, expect, test } from 'vitest'

import { limits } from '../../../src/common/limits.ts'
import type { Blog, PostView } from '../../../src/store/blog/blog.ts'
import { overrideLimits } from '../../support/limits.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'

const id = '01HZZZZZZZ0000000000000000'
const postKey = { type: 'posts', bucket: 'blog', key: id }
const body = 'Take 1.5 mg daily.\n\nDrink water.\n'

let riak: MemoryRiakKv
let blog: Blog
let first: PostView
const blogs: Blog[] = []

async function openBlog(store: MemoryRiakKv): Promise<Blog> {
  const opened = await blogOn(store)
  blogs.push(opened)
  return opened
}

const copyPost = (from: MemoryRiakKv, to: MemoryRiakKv) =>
  from.replicateTo(to, ({ type }) => type === 'posts')

async function save({ posts }: Blog, text: string): Promise<PostView> {
  const options = { ifMatch: '*', mode: 'change', by: 'api' } as const
  return (await posts.save(id, { body: text }, options))!.post
}

/** The other side of a partition that begins now. @returns a function that saves there and delivers the sibling. */
async function partition(): Promise<(text: string) => Promise<void>> {
  const other = memoryRiak()
  await copyPost(riak, other)
  return async (text) => {
    await save(await openBlog(other), text)
    await copyPost(other, riak)
  }
}

async function saveUntilLineageIsTruncated(text: string): Promise<PostView> {
  overrideLimits({ postAncestorsMax: 2 })
  for (let count = 0; count < limits.postAncestorsMax + 5; count++)
    await save(blog, `${text}\n${count}\n`)
  return save(blog, text)
}

async function readCopy() {
  const { basedOn, values } = (await blog.workingCopies.read(id, 'UTC'))!
  return { revision: basedOn.join('.'), title: values.title, body: values.body }
}

beforeEach(async () => {
  riak = memoryRiak()
  blog = await openBlog(riak)
  first = (await blog.posts.create({ title: 'Notes', body }, { id, by: 'ann' })).post
  await blog.workingCopies.restore(id, 'ann', { title: 'Unsaved', body })
})
afterEach(() => Promise.all(blogs.splice(0).map((each) => each.stop())))

test('a working copy follows more saves than the post stores ancestors', async () => {
  expect(await readCopy()).toMatchObject({ revision: first.revision })
  const last = await saveUntilLineageIsTruncated(body.replace('water', 'tea'))
  expect(await readCopy()).toEqual({ revision: last.revision, title: 'Unsaved', body: last.body })
})

test('a working copy follows a post that never stored the merge that the working copy is based on', async () => {
  const [saveSecond, saveThird] = [await partition(), await partition()]
  await save(blog, body.replace('1.5', '2.5'))
  await saveSecond(body.replace('1.5', '1.75'))
  // Earlier releases merge these heads differently, so the read serves the merge as a revision.
  expect((await readCopy()).revision).toMatch(/^[\da-f]{64}$/)
  await saveThird(body.replace('water', 'tea'))
  const post = (await blog.posts.read(id))!
  expect(post.body).toContain('tea')
  expect(await readCopy()).toEqual({ revision: post.revision, title: 'Unsaved', body: post.body })
})

test('a working copy keeps a save that a stale replica of the post lacks', async () => {
  const [stale] = (await riak.get(postKey, {}))!.siblings
  const saved = await save(blog, body.replace('water', 'tea'))
  await readCopy()
  const { context } = (await riak.get(postKey, {}))!
  await riak.put(postKey, { value: stale!.value, contentType: stale!.contentType }, { context })
  await save(blog, body.replace('daily', 'weekly'))
  expect(await readCopy()).toMatchObject({ revision: saved.revision, body: saved.body })
})
