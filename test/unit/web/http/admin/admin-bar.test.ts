import { beforeEach, expect, test } from 'vitest'

import { findHtmlErrors } from '../../../../support/validate-html.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  type TestApp,
} from '../../../../support/test-app.ts'

let app: TestApp
beforeEach(async () => {
  app = openTestApp()
  await addAccount(app.blog, 'ann', 'author')
  await addAccount(app.blog, 'edna', 'editor')
  for (const by of ['ann', 'edna']) {
    const post = { title: `Of ${by}`, slug: `of-${by}`, author: by, status: 'published' } as const
    await app.blog.posts.create(post, { by })
  }
})

async function barOn(path: string, name: string): Promise<string> {
  const html = await (await app.get(path, await startSession(app.blog, name))).text()
  expect(await findHtmlErrors(html)).toEqual([])
  return /<div class="visitor">.*?<\/div>/s.exec(html)?.[0] ?? ''
}

test('the admin bar offers “New post” everywhere and “Edit” on a post’s page', async () => {
  expect(await barOn('/', 'ann')).toContain('<a href="/admin/posts/new">New post</a>')
  expect(await barOn('/', 'ann')).not.toContain('Edit')
  const lookup = await app.blog.posts.bySlug('of-ann')
  const id = lookup.kind === 'post' ? lookup.post.id : ''
  const edit = `<a href="/admin/posts/${id}">Edit</a>`
  expect(await barOn('/posts/of-ann', 'ann')).toContain(edit)
  expect(await barOn('/posts/of-ann', 'edna')).toContain(edit)
})

test('the admin bar offers an author no “Edit” link on another user’s post', async () => {
  expect(await barOn('/posts/of-edna', 'ann')).not.toContain('Edit')
})

test('the admin bar does not leak into pages for anonymous readers', async () => {
  await barOn('/posts/of-ann', 'ann')
  expect(await (await app.get('/posts/of-ann')).text()).not.toContain('class="visitor"')
})
