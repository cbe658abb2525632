/** Moderating a comment on a second server while index queries fail, as they do just after a node stops. */

import { beforeEach, expect, test } from 'vitest'

import { OperationError } from '../../../../src/common/errors.ts'
import type { Blog, CommentView } from '../../../../src/store/blog/blog.ts'
import { interceptRiak } from '../../../support/intercept-riak.ts'
import { blogOn, memoryRiak } from '../../../support/open-blog.ts'
import { sentForm } from '../../../support/sent-form.ts'
import { createBlogServer, writerAt, type Server } from '../../../support/writers.ts'

let areQueriesFailing: boolean
let blogs: readonly [Blog, Blog]
let other: Server
let comment: CommentView

beforeEach(async () => {
  areQueriesFailing = false
  const riak = interceptRiak(memoryRiak(), {
    beforeQuery: () => {
      if (areQueriesFailing) throw new OperationError('BLOG_TIMEOUT', 'a node does not answer')
    },
  })
  blogs = [await blogOn(riak), await blogOn(riak)]
  other = createBlogServer(blogs[1])
  const { post } = await blogs[0].posts.create({ title: 'A', status: 'published' }, { by: 'ann' })
  const input = { author: 'guest', body: 'Hello.' }
  comment = (await blogs[0].comments.add(post.id, input, { verdict: 'pending' }))!.comment
})

const statusNow = async (): Promise<string | undefined> =>
  (await blogs[0].comments.read(comment.id, comment.postId))?.status

test('the moderation form works on another server while index queries fail', async () => {
  const moderator = await writerAt(createBlogServer(blogs[0]), blogs[0], 'eve')
  const html = await (await moderator.get('/admin/comments')).text()
  const value = /name="one" value="(approved [^"]+)"/.exec(html)?.[1] ?? ''
  const form = sentForm(html, 'class="queue"', { button: ['one', value] })
  areQueriesFailing = true
  await moderator.at(other).post('/admin/comments', form)
  expect(await statusNow()).toBe('approved')
})

test('moderating through the API with a postId works while index queries fail', async () => {
  const { token } = await blogs[1].tokens.create({ name: 'program', scope: 'write' })
  areQueriesFailing = true
  const response = await other.request(`/api/comments/${comment.id}?postId=${comment.postId}`, {
    method: 'PATCH',
    headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
    body: JSON.stringify({ status: 'spam' }),
  })
  expect([response.status, await statusNow()]).toEqual([200, 'spam'])
})

test("the API does not find a comment with another post's id, and ignores a postId that is not an id", async () => {
  const { token } = await blogs[1].tokens.create({ name: 'program', scope: 'write' })
  const { post } = await blogs[1].posts.create({ title: 'B' }, { by: 'ann' })
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
  const moderateAndRead = async (postId: string) => {
    const path = `/api/comments/${comment.id}?postId=${postId}`
    const body = JSON.stringify({ status: 'spam' })
    const moderated = await other.request(path, { method: 'PATCH', headers, body })
    return [moderated.status, (await other.request(path, { headers })).status, await statusNow()]
  }
  expect(await moderateAndRead(post.id)).toEqual([404, 404, 'pending'])
  expect(await moderateAndRead('')).toEqual([200, 200, 'spam'])
})
