/** Concurrent save problems reported for the APIs of other CMSs, each named after its report. */

import { beforeEach, expect, test } from 'vitest'

import type { Blog, PostView } from '../../../../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from '../../../../support/open-blog.ts'
import { createBlogServer, type Server } from '../../../../support/writers.ts'

let blog: Blog
let server: Server
let post: PostView
let authorization: string

beforeEach(async () => {
  blog = await blogOn(memoryRiak())
  server = createBlogServer(blog)
  const input = { title: 'Shared', body: 'one\ntwo\nthree\n' }
  post = (await blog.posts.create(input, { by: 'ann' })).post
  authorization = `Bearer ${(await blog.tokens.create({ name: 'program', scope: 'write' })).token}`
})

async function save(change: object, headers: Record<string, string>): Promise<Response> {
  return server.request(`/api/posts/${post.id}`, {
    method: 'PATCH',
    headers: { authorization, 'content-type': 'application/json', ...headers },
    body: JSON.stringify(change),
  })
}

test('TryGhost/Ghost#10691: a save without If-Match gets a 428 that explains what to send', async () => {
  for (const headers of [{}, { 'if-unmodified-since': new Date().toUTCString() }]) {
    const response = await save({ title: 'Mine' }, headers)
    const { detail } = (await response.json()) as { readonly detail: string }
    expect([response.status, /ETag/.test(detail), /If-Match: \*/.test(detail)]).toEqual([
      428,
      true,
      true,
    ])
  }
  expect((await save({ title: 'Mine' }, { 'if-match': '*' })).status).toBe(200)
})

test('TryGhost/Ghost#8898: overlapping saves succeed and produce a resolvable conflict', async () => {
  const headers = { 'if-match': `"${post.revision}"` }
  await save({ body: 'one\nhers, at length\nthree\n' }, headers)
  const late = await save({ body: 'one\nhis words\nthree\n' }, headers)
  expect([late.status, late.headers.get('ringpost-merge')]).toEqual([200, 'conflict'])
  const [conflict] = (await blog.posts.conflicts(post.id))!
  expect([conflict!.hidden.text, conflict!.shown.text]).toEqual([
    'hers, at length\n',
    'his words\n',
  ])
  const settled = await save({ resolves: [conflict!.id] }, { 'if-match': '*' })
  expect(((await settled.json()) as PostView).conflicts).toEqual([])
})

test('WordPress/wordpress-develop#11490: a save with a base revision does not revert concurrent changes', async () => {
  const headers = { 'if-match': `"${post.revision}"` }
  await save({ title: 'Hers' }, headers)
  const late = await save({ tags: ['his'] }, headers)
  expect((await late.json()) as PostView).toMatchObject({ title: 'Hers', tags: ['his'] })
  expect((await save({ title: 'x' }, { 'if-match': `"${'0'.repeat(64)}"` })).status).toBe(412)
})
