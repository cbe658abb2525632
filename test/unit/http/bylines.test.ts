import { expect, test } from 'vitest'

import { plainText } from '../../../src/http/markdown/html-fragments.ts'
import { openTestApp } from '../../support/test-app.ts'

test.each([
  ['Ida Moe and Sandy Brand', ['ida-moe', 'sandy-brand']],
  ['Ida, Jo, Jr., & Kim', ['ida', 'jo', 'kim']],
  ['Ida, Jo, and Kim', ['ida', 'jo', 'kim']],
  ['Ida (Fish and Game, Oslo) & AT&T', ['ida-fish-and-game-oslo', 'at-t']],
])('the byline "%s" is shown as written and links to each author', async (author, keys) => {
  const app = openTestApp()
  await app.blog.posts.create(
    { title: 'Cod', body: 'Fish.', author, status: 'published' },
    { by: 'ed' },
  )
  const html = await (await app.get('/posts/cod')).text()
  expect(html.match(/(?<=href="\/authors\/)[^"]+/g)).toEqual(keys)
  expect(plainText(html.slice(html.indexOf('<main')))).toContain(author)
  for (const key of keys) expect((await app.get(`/authors/${key}`)).status).toBe(200)
})
