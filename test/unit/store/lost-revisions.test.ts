/** Saves and merges continue after a revision is lost with a disk. */
import { describe, expect, test } from 'vitest'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import type { Blog, PostView, SaveResult } from '../../../src/store/blog/blog.ts'
import { interceptRiak, lost as failure } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { splitOff } from '../../support/partitioned-blogs.ts'

const by = 'ann'
const lines = (...texts: string[]): string => texts.join('\n\n')

async function publish(blog: Blog, body: string): Promise<PostView> {
  return (await blog.posts.create({ title: 'Kept', body, status: 'published' }, { by })).post
}

async function edit(blog: Blog, id: string, revision: string, body: string): Promise<SaveResult> {
  const saved = await blog.posts.save(id, { body }, { by, ifMatch: [revision], mode: 'change' })
  if (saved === undefined) throw new Error('expected the post to exist')
  return saved
}

/** Simulates losing the disk that held the revision. */
async function lose(riak: MemoryRiakKv, post: string, revision: string): Promise<void> {
  await riak.delete({ type: 'revisions', bucket: 'blog', key: `${post}/${revision}` })
}

describe('a permanently lost revision', () => {
  test('can be the base of a save, which is merged once the cluster settles', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak, { isSingleNode: false })
    const { id } = await publish(blog, lines('one', 'two', 'three'))
    await blog.settle()
    const lost = 'a1'.repeat(32)
    riak.setHealth(2, 3)
    const first = await edit(blog, id, lost, lines('one', 'two', 'three', 'four'))
    expect(first.post.body).toContain('four')
    const second = await edit(blog, id, first.own[0]!, lines('one', 'two', 'three', 'four', 'five'))
    expect(second.post.body).toContain('five')

    riak.setHealth(3, 3)
    const later = await blogOn(riak)
    const post = await later.posts.read(id)
    expect(post?.isPending).toBe(false)
    const last = await later.posts.save(
      id,
      { summary: 'on it goes' },
      { by, ifMatch: post!.revision.split('.'), mode: 'change' },
    )
    expect(last?.post.summary).toBe('on it goes')
    expect(last?.post.revision).not.toContain('.')
    expect(last?.post.body).toContain('five')
  })

  test('is replaced by its ancestor as the merge base, preserving both edits', async () => {
    const riak = memoryRiak()
    const author = await blogOn(riak)
    const start = await publish(author, lines('one', 'two', 'three'))
    const { id } = start
    const base = (await edit(author, id, start.revision, lines('one', 'two', 'three', 'end'))).post
    await edit(author, id, base.revision, lines('one, changed', 'two', 'three', 'end'))
    await author.settle()
    await lose(riak, id, base.revision)
    // A server that has not seen it.
    const other = await blogOn(riak)
    const saved = await edit(other, id, base.revision, lines('one', 'two', 'three, changed', 'end'))
    expect(saved.merge).not.toBe('pending')
    expect(saved.post.isPending).toBe(false)
    expect(saved.post.body).toContain('one, changed')
    expect(saved.post.body).toContain('three, changed')
  })
})

describe('a failed read is no evidence of loss', () => {
  const failingToRead = (riak: MemoryRiakKv, keySuffix: string): Promise<Blog> =>
    blogOn(
      interceptRiak(riak, {
        beforeGet: ({ type, key }) =>
          type !== 'sites' && key.endsWith(keySuffix) ? Promise.reject(failure()) : undefined,
      }),
    )

  test('a merge stays pending while the ancestor of its lost base is unreadable', async () => {
    const riak = memoryRiak()
    const author = await blogOn(riak)
    const start = await publish(author, lines('one', 'two', 'three'))
    const { id } = start
    const ancestor = (
      await edit(author, id, start.revision, lines('one', 'secret', 'two', 'three'))
    ).post
    const base = (await edit(author, id, ancestor.revision, lines(ancestor.body, 'end'))).post
    await author.settle()
    const { other, heal } = await splitOff(riak)
    await edit(author, id, base.revision, lines('one', 'two', 'three', 'end'))
    await edit(other, id, base.revision, base.body.replace('three', 'THREE'))
    await Promise.all([author.settle(), other.settle()])
    await heal()
    await lose(riak, id, base.revision)

    const failing = await failingToRead(riak, ancestor.revision)
    expect(await failing.posts.read(id)).toMatchObject({ isPending: true })
    const merged = await (await blogOn(riak)).posts.read(id)
    expect(merged?.isPending).toBe(false)
    expect(merged?.body).not.toContain('secret')
  })

  test.each(['id', 'revision'] as const)(
    'a private draft is not merged without its base if the read by %s fails',
    async (key) => {
      const riak = memoryRiak()
      const author = await blogOn(riak)
      const start = await publish(author, lines('one', 'secret', 'two'))
      await edit(author, start.id, start.revision, lines('one', 'two'))
      await author.settle()
      const draft = { changes: { body: lines(start.body, 'three') }, basedOn: [start.revision] }

      const failing = await failingToRead(riak, start[key])
      await expect(failing.workingCopies.merge(start.id, by, draft)).rejects.toThrow(failure())
      await author.workingCopies.merge(start.id, by, draft)
      const copy = await author.workingCopies.read(start.id, 'UTC')
      expect(copy?.values.body).toBe(lines('one', 'two', 'three'))
    },
  )
})

test('a retried save of a pending post is recognised, although the first attempt took over a retraction', async () => {
  const riak = memoryRiak()
  const blog = await blogOn(riak, { isSingleNode: false })
  const { id, revision } = await publish(blog, 'one')
  await blog.settle()
  riak.setHealth(2, 3)
  const deferred = await edit(blog, id, 'a1'.repeat(32), 'one two')
  await blog.posts.save(id, { status: 'draft' }, { by, ifMatch: [revision], mode: 'change' })
  const { post } = await edit(blog, id, deferred.own[0]!, 'one two three')
  expect(post).toMatchObject({ isPending: true, status: 'draft' })

  const first = await edit(blog, id, post.revision, 'one two three four')
  const retry = await edit(blog, id, post.revision, 'one two three four')
  expect(retry.own).toEqual(first.own)
  const different = await edit(blog, id, post.revision, 'one two three five')
  expect(different.own).not.toEqual(first.own)
})

test.each([2, 3])(
  'a retried create is recognised without its first revision while %i of 3 nodes are up',
  async (nodesUp) => {
    const riak = memoryRiak()
    const create = async (blog: Blog, title = 'Trip') =>
      (await blog.posts.create({ title, status: 'published' }, { by, idempotencyKey: 'trip' })).post
    const blog = await blogOn(riak)
    const { id, revision, publishedAt } = await create(blog)
    await edit(blog, id, revision, 'edited')
    await blog.settle()
    await lose(riak, id, revision)
    await expect.poll(() => Date.now()).toBeGreaterThan(Date.parse(publishedAt ?? ''))
    riak.setHealth(nodesUp, 3)
    const other = await blogOn(riak, { isSingleNode: nodesUp === 3 })
    expect(await create(other)).toMatchObject({ id, publishedAt, body: 'edited' })
    await expect(create(other, 'Another')).rejects.toMatchObject({
      code: nodesUp === 3 ? 'BLOG_KEY_REUSED' : 'BLOG_UNSETTLED',
    })
  },
)
