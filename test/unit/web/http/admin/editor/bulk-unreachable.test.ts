/** Bulk actions on a server that reaches neither the post nor its revisions. */

import { expect, test } from 'vitest'

import type { Role } from '../../../../../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from '../../../../../support/open-blog.ts'
import { sentForm } from '../../../../../support/sent-form.ts'
import { splitOff } from '../../../../../support/partitioned-blogs.ts'
import {
  createBlogServer,
  submitAndConfirm,
  writerAt,
  type Writer,
} from '../../../../../support/writers.ts'

const id = '01JP0000000000000000000001'
const path = '/admin/posts'

async function setUp(role: Role, status: 'draft' | 'published') {
  const riak = memoryRiak()
  const blog = await blogOn(riak)
  const app = createBlogServer(blog)
  const ana = await writerAt(app, blog, 'ana', role)
  const ben = await writerAt(app, blog, 'ben', 'author')
  const { other, store, heal } = await splitOff(riak, 0)
  const isolated = createBlogServer(other)
  for (const user of [ana, ben]) await user.at(isolated).get(path)
  store.setHealth(1, 5)
  await blog.posts.create({ title: 'Walk', body: 'Text', status }, { by: 'ana', id })
  const listed = sentForm(await (await ana.get(path)).text(), 'class="many"')
  const follow = async ({ headers }: Response) => (await ana.get(headers.get('location')!)).text()
  const submit = async (user: Writer, fields: Record<string, string>) => {
    const notice = await follow(await user.at(isolated).post(path, fields))
    await heal()
    const post = await blog.posts.read(id, { seen: [] })
    return { isRejected: notice.includes('role="alert"'), status: post?.status, body: post?.body }
  }
  return { ana, ben, form: { ...Object.fromEntries(listed), 'post[]': id }, follow, submit }
}

test.each(['draft', 'deleted'])('an author sets an unreachable post to %s', async (status) => {
  const { ana, form, submit } = await setUp('author', 'published')
  expect(await submit(ana, { ...form, do: status })).toEqual({
    isRejected: false,
    status,
    body: 'Text',
  })
})

test('the form of another author does not allow deleting an unreachable post', async () => {
  const { ben, form, submit } = await setUp('author', 'published')
  expect(await submit(ben, { ...form, do: 'deleted' })).toMatchObject({
    isRejected: true,
    status: 'published',
  })
})

test('an editor undoes the publication of an unreachable post', async () => {
  const { ana, form, follow, submit } = await setUp('editor', 'draft')
  const notice = await follow(await submitAndConfirm(ana, path, { ...form, do: 'published' }))
  const undo = /name="undo" value="([^"]*)"/.exec(notice)![1]!
  expect(await submit(ana, { undo })).toEqual({ isRejected: false, status: 'draft', body: 'Text' })
})
