/** The body limit counts UTF-8 bytes, regardless of JSON escaping in storage. */
import { describe, expect, test } from 'vitest'

import { limits } from '../../../src/common/limits.ts'
import { overrideLimits } from '../../support/limits.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { rounds, variants } from '../../support/rounds.ts'

const bodyBytesMax = limits.postBodyBytesMax
const by = 'ann'

describe('the 900 KiB body limit', () => {
  test.each(
    variants(2, [
      ['quotation marks', '"'],
      ['two-byte characters', 'é'],
      ['short lines', 'a\n'],
    ] as const),
  )('allows a full body of %s, with its history, and rejects one more byte', async (_of, char) => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    const body = char.repeat(bodyBytesMax / new TextEncoder().encode(char).length)
    const { post } = await blog.posts.create({ title: 'Long', body }, { by })
    const options = { by, ifMatch: [post.revision], mode: 'change' } as const
    await expect(blog.posts.save(post.id, { body: `${body}.` }, options)).rejects.toMatchObject({
      code: 'BLOG_INVALID_INPUT',
      issues: [{ field: 'body', message: `at most ${bodyBytesMax} bytes as UTF-8` }],
    })
    const saved = await blog.posts.save(post.id, { body: `.${body.slice(0, -1)}` }, options)
    const other = await blogOn(riak)
    expect((await other.posts.read(post.id))?.body === saved?.post.body).toBe(true)
    expect((await other.posts.revision(post.id, post.revision))?.body === body).toBe(true)
  })
})

test('two valid edits are merged even if the result exceeds the body limit', async () => {
  const divisor = rounds(16, 1)
  overrideLimits({
    postBodyBytesMax: limits.postBodyBytesMax / divisor,
    postBytesMax: limits.postBytesMax / divisor,
    objectBytesMax: limits.objectBytesMax / divisor,
  })
  const riak = memoryRiak()
  const blog = await blogOn(riak)
  const other = await blogOn(riak)
  const middle = 'One.\n\nTwo.\n\nThree.\n'
  const { post } = await blog.posts.create(
    { title: 'Long', body: middle, status: 'published' },
    { by },
  )
  const basedOn = (revision: string) =>
    ({ by, ifMatch: revision.split('.'), mode: 'change' }) as const
  const long = (char: string): string => `${char.repeat(limits.postBodyBytesMax - 100)}\n\n`
  await blog.posts.save(post.id, { body: long('"') + middle }, basedOn(post.revision))
  const second = await other.posts.save(
    post.id,
    { body: `${middle}\n${long('a')}` },
    basedOn(post.revision),
  )
  expect(second?.merge).toBe('clean')
  expect(second?.post.isPending).toBe(false)
  const both = (await (await blogOn(riak)).posts.read(post.id))!
  expect(both.body === `${long('"')}${middle}\n${long('a')}`).toBe(true)
  expect(both.revision).toBe(second?.post.revision)
  await expect(
    blog.posts.save(post.id, { body: `${both.body}.` }, basedOn(both.revision)),
  ).rejects.toMatchObject({
    issues: [{ field: 'body' }],
  })
  expect(
    (await blog.posts.save(post.id, { title: 'Too long' }, basedOn(both.revision)))?.post,
  ).toMatchObject({ title: 'Too long' })
  const shortened = await other.posts.save(post.id, { body: middle }, basedOn(both.revision))
  expect(shortened?.post).toMatchObject({ body: middle, title: 'Too long' })
  expect((await blog.listings.page({ kind: 'all' }, { limit: 5 })).entries).toHaveLength(1)
})
