import { expect, test } from 'vitest'

import type { PostInput } from '../../../../../src/store/blog/blog.ts'
import { openTestApp } from '../../../../support/test-app.ts'

test('renames a tag on every kind of post, merges it with an existing one and redirects its page', async () => {
  const app = openTestApp()
  const variants: readonly PostInput[] = [
    { tags: ['Old Boats', 'Ships'] },
    { status: 'draft' },
    { unlisted: true },
    { kind: 'page' },
    { publishedAt: '2999-01-01' },
  ]
  const ids: string[] = []
  for (const [n, variant] of variants.entries()) {
    const input = {
      title: `Post ${n}`,
      body: 'Text',
      status: 'published',
      tags: ['Old Boats'],
      ...variant,
    } as const
    ids.push((await app.blog.posts.create(input, { by: 'ann' })).post.id)
  }
  const rename = async (): Promise<unknown> =>
    (await app.send('PATCH', '/api/tags/Old%20Boats', { name: 'Ships' })).json()
  expect(await rename()).toEqual({ tag: 'ships', changed: 5, failed: 0, next: null })
  for (const id of ids) expect((await app.blog.posts.read(id))?.tags).toEqual(['ships'])
  expect((await app.blog.tagRedirects()).get('old-boats')).toBe('ships')
  expect(await rename()).toMatchObject({ changed: 0, failed: 0 })
})

test.each(['', ' ', 'x'.repeat(500)])('rejects an invalid tag name (%#)', async (name) => {
  expect((await openTestApp().send('PATCH', '/api/tags/boats', { name })).status).toBe(422)
})
