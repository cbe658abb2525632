import { beforeEach, describe, expect, test } from 'vitest'

import type { PostView } from '../../../../src/store/blog/blog.ts'
import { openTestApp, type TestApp } from '../../../support/test-app.ts'

let app: TestApp
let post: PostView

beforeEach(async () => {
  app = openTestApp()
  app.blog.addAccount('ann', 'editor')
  app.blog.addAccount('ben', 'editor')
  app.blog.addAccount('cho', 'author')
  post = (await app.blog.posts.create({ title: 'A draft', body: 'Secret' }, { by: 'ann' })).post
})

function sync(cookie: string, fields: Record<string, string>): Promise<Response> {
  const defaults = { window: 'a'.repeat(16), count: '1', was: post.revision }
  const headers = { cookie, accept: 'application/json', 'sec-fetch-site': 'same-origin' }
  return app.form(`/admin/posts/${post.id}/together`, { ...defaults, ...fields }, headers)
}

describe('the collaboration endpoint', () => {
  test('reveals nothing to a user who lacks or has lost access to the post', async () => {
    const join = { text: post.revision, body: '' }
    const [ben, cho] = [await app.blog.signIn('ben'), await app.blog.signIn('cho')]
    expect(await (await sync(ben.cookie, join)).text()).toContain('Secret')
    await app.blog.authors.setRole('ben', 'author', 'ann')
    const statuses = [ben.cookie, cho.cookie, ''].map(async (cookie) => {
      const response = await sync(cookie, join)
      expect(await response.text()).not.toContain('Secret')
      return response.status
    })
    expect(await Promise.all(statuses)).toEqual([401, 403, 401])
  })

  test('offers a shared document and its script only when another account is present', async () => {
    const [ann, ben] = [await app.blog.signIn('ann'), await app.blog.signIn('ben')]
    await sync(ann.cookie, {})
    const alone: unknown = await (await sync(ann.cookie, { window: 'b'.repeat(16) })).json()
    expect(alone).not.toHaveProperty('offer')
    expect(alone).not.toHaveProperty('script')
    const response = await sync(ben.cookie, { window: 'c'.repeat(16) })
    const { offer, script } = (await response.json()) as { offer: string; script: string }
    expect(offer).toBe(post.revision)
    expect(await (await app.get(script)).text()).toContain(' as SharedText')
  })

  test('rejects malformed requests and updates', async () => {
    const { cookie } = await app.blog.signIn('ann')
    expect((await sync(cookie, { window: 'none' })).status).toBe(400)
    expect((await sync(cookie, { text: post.revision, update: 'nonsense' })).status).toBe(422)
  })
})
