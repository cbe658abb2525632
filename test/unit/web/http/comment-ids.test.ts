/** Comments with the same name and text: which are retries, and which are different comments. */

import { describe, expect, test } from 'vitest'

import { newComment } from '../../../../buckets/comments/bucket.ts'
import { createApp } from '../../../../src/web/http/app.tsx'
import { derivedId } from '../../../../src/common/encoding/ids.ts'
import type { Blog, CommentInput } from '../../../../src/store/blog/blog.ts'
import { sameCommentMs } from '../../../../src/store/comments/duplicates.ts'
import { recordingLog } from '../../../support/open-blog.ts'
import { partitionedBlogs } from '../../../support/partitioned-blogs.ts'
import { realClock } from '../../../support/real-clock.ts'

const postId = derivedId('post')
const plain = { author: 'Anna', body: 'Thank you!', email: '', url: '' }
const variants = Object.entries({
  parent: [{ parent: derivedId('one') }, { parent: derivedId('two') }],
  'email address': [{ email: 'anna@one.example' }, { email: 'anna@two.example' }],
  website: [{ url: 'https://one.example/' }, { url: 'https://two.example/' }],
} as const)

function serve(blog: Blog, secret: string): void {
  const config = { publicUrl: 'https://blog.example', trustProxy: 0, secret }
  createApp({ blog, clock: realClock(), log: recordingLog(), config })
}

async function setUp(secrets = ['shared', 'shared']) {
  const sides = await partitionedBlogs(0)
  for (const [at, secret] of secrets.entries()) serve(at === 0 ? sides.a : sides.b, secret)
  await sides.a.posts.create({ title: 'Post', status: 'published' }, { by: 'mo', id: postId })
  await sides.heal()
  return sides
}

const add = async (blog: Blog, input: Partial<CommentInput>): Promise<string> =>
  (await blog.comments.add(postId, { ...plain, ...input }, { verdict: 'approved' }))!.comment.id

const count = async (blog: Blog): Promise<number> =>
  (await blog.comments.ofPost(postId, { limit: 9 })).comments.length

/** Stores a comment under the id that earlier releases give it. */
async function addLegacy(blog: Blog, input: Partial<CommentInput>, skewMs = 0): Promise<string> {
  const createdAtMs = Date.parse('2026-03-10T12:05:00Z') + skewMs
  const window = String(Math.floor(createdAtMs / sameCommentMs))
  const id = derivedId('blog', 'comment', postId, plain.author, plain.body, window)
  const { parent = null, ...text } = { ...plain, ...input, clock: createdAtMs + 1 }
  const value = newComment({ id, postId, parent, createdAtMs }, text, {
    status: 'approved',
    by: 'check',
  })
  await blog.backups.restore({
    type: 'comments',
    key: `${postId}/${id}`,
    json: JSON.stringify(value),
  })
  return id
}

describe.each(variants)('comments that differ only in their %s', (_name, [one, other]) => {
  test.each([
    ['with', ['shared']],
    ['without', []],
  ])('are each stored once %s a secret', async (_with, secrets) => {
    const { a, heal } = await setUp(secrets)
    const ids = await Promise.all([one, other, {}].map((input) => add(a, input)))
    expect([await add(a, one), await add(a, other), await add(a, {})]).toEqual(ids)
    await heal()
    expect(await count(a)).toBe(3)
  })

  test('both survive a partition', async () => {
    const { a, b, heal } = await setUp()
    await add(a, one)
    await add(b, other)
    await add(b, one)
    await heal()
    expect(await count(a)).toBe(2)
  })

  test('are distinguished from a retry of what an older server stored', async () => {
    const { a, heal } = await setUp()
    const id = await addLegacy(a, one)
    expect(await add(a, one)).toBe(id)
    await add(a, other)
    await add(a, {})
    await heal()
    expect(await count(a)).toBe(3)
  })

  test.each([-1_000, 0, 400_000])(
    'remain when a retry that an older server dated %i ms later is deleted',
    async (skewMs) => {
      const { a, heal } = await setUp()
      await add(a, one)
      await add(a, other)
      await addLegacy(a, one, skewMs)
      await heal()
      expect(await count(a)).toBe(2)
    },
  )
})

test('the id of a comment with an email address depends on the secret', async () => {
  const { a, b } = await setUp(['one secret', 'another secret'])
  const input = { email: 'anna@one.example' }
  expect(await add(a, input)).not.toBe(await add(b, input))
})

test('without a secret, the id of a comment does not depend on its email address', async () => {
  const { a, b } = await setUp([])
  expect(await add(a, { email: 'anna@one.example' })).toBe(await add(b, {}))
})

describe.each([
  ...variants,
  ['name', [{ author: 'Cleo' }, { author: 'Dan' }]],
  ['text', [{ body: 'Is there a bar?' }, { body: 'Are dogs allowed?' }]],
] as const)('comments with one idempotency key that differ in their %s', (_name, [one, other]) => {
  const keyed = { verdict: 'approved', idempotencyKey: 'comment-1' } as const
  const send = async (blog: Blog, input: Partial<CommentInput>, options = {}): Promise<string> =>
    (await blog.comments.add(postId, { ...plain, ...input }, { ...keyed, ...options }))!.comment.id

  test('are both kept across a partition, and their retries are not', async () => {
    const { a, b, heal } = await setUp()
    const ids = [await send(a, one), await send(b, other), await send(b, one)]
    await heal()
    expect([await send(a, one), await send(a, other), ids[0]]).toEqual(ids)
    expect(await count(a)).toBe(2)
  })

  test('are told apart if the first is stored under an id from the key alone', async () => {
    const { a } = await setUp()
    const id = await send(a, one, { keyKind: 'webmention' })
    expect(id).toBe(derivedId('blog', 'comment', postId, keyed.idempotencyKey))
    expect(await send(a, one)).toBe(id)
    expect(await send(a, other)).not.toBe(id)
    expect(await count(a)).toBe(2)
  })
})
