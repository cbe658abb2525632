import { expect, test } from 'vitest'

import { openTestApp } from '../../../../support/test-app.ts'

interface Read {
  readonly id: string
  readonly revision: string
  readonly author: string
  readonly authors: readonly object[]
}

test.for<[string, object, string | number]>([
  ['names', { authors: ['Ana', 'Parks & Gardens'] }, String.raw`Ana, Parks \& Gardens`],
  ['objects', { authors: [{ name: 'Ana', slug: 'ana' }] }, 'Ana'],
  ['an empty list', { authors: [] }, ''],
  ['neither field', {}, 'holder of write'],
  ['fields that agree', { author: 'Ana and Ben', authors: ['Ana', 'Ben'] }, 'Ana and Ben'],
  ['fields that differ', { author: 'Ana', authors: ['Ben'] }, 422],
  ['too many names', { authors: Array.from({ length: 50 }, (_, n) => `Name ${n}`) }, 422],
])('a new post with %s', async ([, fields, expected]) => {
  const response = await openTestApp().send('POST', '/api/posts', { title: 'T', ...fields })
  expect(response.ok ? ((await response.json()) as Read).author : response.status).toBe(expected)
})

test.for<[string, (post: Read) => object, string | number]>([
  ['no change', () => ({}), 'Ana and Ben'],
  ['no byline', () => ({ author: undefined }), 'Ana and Ben'],
  ['another byline', () => ({ author: 'Cem' }), 'Cem'],
  ['other names', () => ({ authors: ['Cem'] }), 'Cem'],
  [
    'a further object',
    (post) => ({ authors: [...post.authors, { name: 'Cem' }] }),
    'Ana, Ben, Cem',
  ],
  ['an edited object', (post) => ({ authors: [{ ...post.authors[0], name: 'Anna' }] }), 'Anna'],
  [
    'fewer objects, and no byline',
    (post) => ({ author: undefined, authors: post.authors.slice(1) }),
    'Ben',
  ],
  ['fewer objects', (post) => ({ authors: post.authors.slice(1) }), 422],
  ['an empty list', () => ({ authors: [] }), 422],
  ['both fields edited', () => ({ author: 'Cem', authors: ['Dee'] }), 422],
])('a post that is sent back twice with %s', async ([, edit, expected]) => {
  const app = openTestApp()
  const created = await app.send('POST', '/api/posts', { title: 'T', author: 'Ana and Ben' })
  const post = (await created.json()) as Read
  for (const base of [`"${post.revision}"`, '*']) {
    const options = { headers: { 'if-match': base } }
    const response = await app.send(
      'PATCH',
      `/api/posts/${post.id}`,
      { ...post, ...edit(post) },
      options,
    )
    expect(response.ok ? ((await response.json()) as Read).author : response.status).toBe(expected)
  }
})
