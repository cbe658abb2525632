/** Erasures across partitions, outages, crashes and imports. */

import { beforeEach, describe, expect, test, vi } from 'vitest'

import { hashEmail } from '../../../buckets/subscribers/reader.ts'
import { OperationError } from '../../../src/common/errors.ts'
import type { Blog, ExportRecord, ErasureTarget } from '../../../src/store/blog/blog.ts'
import type { EraseFromSearch } from '../../../src/store/blog/erasure-operations.ts'
import { addAccountUnchecked } from '../../support/change-account.ts'
import { by, fillErasable, word } from '../../support/erasable-blog.ts'
import { interceptRiak, lost, type Hooks } from '../../support/intercept-riak.ts'
import { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import { blogOn } from '../../support/open-blog.ts'
import { realClock } from '../../support/real-clock.ts'
import { loadSharedDocument, sharedPostId } from '../../support/shared-documents.ts'
import { splitOff } from '../../support/partitioned-blogs.ts'
import { findObjectsContaining } from '../../support/stored-bytes.ts'

const name = 'quokka'
const email = `${name}@example.org`
const reader = hashEmail(email)
const person: ErasureTarget = { kind: 'person', id: email }
const account = { name, role: 'author', password: 'twelve green bottles', email } as const
const newRiak = (): MemoryRiakKv => new MemoryRiakKv({ clock: realClock(), reaps: true })

let riak: MemoryRiakKv
let hooks: Hooks
let blog: Blog
let postId: string

const comment = async (on: Blog, body: string): Promise<string> => {
  const added = await on.comments.add(
    postId,
    { author: name, email, url: '', body },
    { verdict: 'approved' },
  )
  return added?.comment.id ?? ''
}
const publicComments = async (): Promise<readonly string[]> =>
  (await blog.comments.ofPost(postId, { limit: 9 })).comments.map(({ body }) => body)

beforeEach(async () => {
  riak = newRiak()
  hooks = {}
  blog = await blogOn(interceptRiak(riak, hooks))
  const input = { title: 'Sky', body: 'The sky is blue.', status: 'published' } as const
  postId = (await blog.posts.create(input, { by })).post.id
  await blog.subscribers.importOne({ email, state: 'each', createdMs: 1 })
  await blog.settle()
})

/** Runs another server, whose minute lasts a millisecond, until it has verified all erasures. */
async function runBackgroundJobs(eraseFromSearch?: EraseFromSearch): Promise<void> {
  const real = realClock()
  const server = await blogOn(riak, {
    clock: { ...real, after: (ms, task) => real.after(ms === 60_000 ? 1 : ms, task) },
    eraseFromSearch,
  })
  server.sweeper.start()
  const query = { type: 'sites', bucket: 'blog', field: 'erasure_bin', equals: 'unverified' }
  await vi.waitFor(async () => expect((await riak.queryIndex(query)).entries).toEqual([]), {
    timeout: 20_000,
    interval: 5,
  })
  await server.stop()
}

async function exportAll(from: Blog): Promise<readonly ExportRecord[]> {
  const copies: ExportRecord[] = []
  for await (const step of from.backups.walk({ addresses: true })) {
    if (step.kind === 'copy') copies.push(step.copy)
  }
  return copies
}

describe('an erasure with a search index outside the store', () => {
  const whileDown = (): Promise<Blog> =>
    blogOn(riak, { eraseFromSearch: () => Promise.resolve(false) })

  test.each(['post', 'person'] as const)(
    'of a %s is verified only after the index has removed the post',
    async (kind) => {
      await blog.authors.add(account, by)
      const { id } = (await blog.posts.create({ title: name, status: 'published' }, { by: name }))
        .post
      const target = kind === 'post' ? { kind, id } : { ...person, withPosts: true }
      expect(await (await whileDown()).erasures.erase(target, by)).toMatchObject({
        isPending: true,
      })
      expect(await blog.posts.read(id)).toBeUndefined()
      let failures = 6
      const removed = new Set<string>()
      await runBackgroundJobs(async (ids) => {
        if (failures-- > 0) return false
        for (const each of ids) removed.add(each)
        return true
      })
      expect([...removed]).toEqual([id])
    },
  )

  test('of a comment does not wait for the index', async () => {
    const id = await comment(blog, 'gone')
    expect(
      await (await whileDown()).erasures.erase({ kind: 'comment', id }, by),
    ).not.toHaveProperty('isPending')
  })
})

describe('an erased person', () => {
  test('stays erased after the other side of a partition recorded a delivery', async () => {
    const { other, heal } = await splitOff(riak)
    await blog.erasures.erase(person, by)
    await other.subscribers.recordProgress(reader, {
      delivery: { againMs: 1, reply: `451 ${email}` },
    })
    await heal()
    expect(await blog.subscribers.read(reader)).toBeUndefined()
    await runBackgroundJobs()
    expect(await findObjectsContaining(riak, name)).toEqual([])
  })

  test('loses the comments, autosaves and posts that only the other side of a partition had', async () => {
    await blog.authors.add(account, by)
    const { other, heal } = await splitOff(riak)
    await comment(other, 'from the other side')
    const signedIn = { verdict: 'approved', account: name } as const
    await other.comments.add(postId, { author: name, body: 'by a clock that is ahead' }, signedIn)
    await other.drafts.save(postId, name, { fields: { body: 'mine' }, basedOn: [], replaces: [] })
    await other.posts.create({ title: name, body: name, status: 'published' }, { by: name })
    await blog.erasures.erase({ ...person, withPosts: true }, by)
    await heal()
    await runBackgroundJobs()
    expect(await findObjectsContaining(riak, name)).toEqual([])
  })

  test('is not restored by an older export or a CSV row, even in a copy of the blog', async () => {
    await blog.authors.add(account, by)
    await blog.drafts.save(postId, name, { fields: { body: 'mine' }, basedOn: [], replaces: [] })
    const { other } = await splitOff(riak, 0)
    await comment(other, 'only in the export')
    const older = await exportAll(other)
    await blog.erasures.erase(person, by)
    const newer = await exportAll(blog)
    for (const store of [riak, newRiak()]) {
      const { backups: copies, subscribers } = await blogOn(store)
      for (const copy of [...newer, ...older]) await copies.restore(copy)
      expect(await subscribers.importOne({ email, state: 'each', createdMs: 1 })).toBe(false)
      expect(await findObjectsContaining(store, name)).toEqual([])
    }
  })

  test('can immediately comment and subscribe, keep an account that 0.6.0 added again, and be erased again', async () => {
    await blog.authors.add(account, by)
    await comment(blog, 'before')
    await blog.erasures.erase(person, by)
    await comment(blog, 'after')
    await addAccountUnchecked(riak, account)
    await blog.drafts.save(postId, name, { fields: { body: 'new' }, basedOn: [], replaces: [] })
    await blog.subscribers.requestConfirmation(email, 'weekly')
    expect((await blog.subscribers.read(reader))?.state).toBe('unconfirmed')
    await blog.subscribers.choose(reader, 'weekly', 'author')
    await runBackgroundJobs()
    expect(await blog.erasures.reapply()).toBe(0)
    expect(await publicComments()).toEqual(['after'])
    expect(await blog.subscribers.read(reader)).toMatchObject({ email, state: 'weekly' })
    expect(await blog.authors.read(name)).toMatchObject({ email })
    expect(await blog.drafts.read(postId, name)).toBeDefined()
    await blog.erasures.erase(person, by)
    expect(await findObjectsContaining(riak, name)).toEqual([])
  })

  test('is removed without losing the autosaves of co-authors if a revision read fails', async () => {
    await blog.authors.add(account, by)
    await loadSharedDocument(riak, 'unsaved')
    const { revision } = (await blog.posts.read(sharedPostId))!
    await blog.posts.save(sharedPostId, { summary: 'Blue' }, { by, ifMatch: '*', mode: 'change' })
    await blog.settle()
    const server = await blogOn(interceptRiak(riak, hooks))
    hooks.beforeGet = ({ type, key }) => {
      if (type === 'revisions' && key.endsWith(revision)) throw lost()
    }
    await Promise.allSettled([server.erasures.erase(person, by)])
    hooks.beforeGet = undefined
    await runBackgroundJobs()
    expect(await findObjectsContaining(riak, name)).toEqual([])
    expect(await blog.drafts.read(sharedPostId, 'ben')).toMatchObject({
      versions: [
        { fields: { body: 'The sky is blue.\n\nGrass is green and tall.\n\nSnow is white.\n' } },
      ],
    })
  })
})

describe('with two of three nodes down', () => {
  function stopNodes(): void {
    riak.setHealth(1, 3)
    hooks.beforeQuery = () => {
      throw new OperationError('BLOG_UNAVAILABLE', 'insufficient_vnodes_available')
    }
  }
  async function recover(): Promise<void> {
    riak.setHealth(3, 3)
    hooks.beforeQuery = undefined
    await runBackgroundJobs()
    expect((await blog.erasures.list()).map(({ isPending }) => isPending)).toEqual([undefined])
    expect(blog.erasures.running()).toEqual([])
  }

  test.each(['comment', 'person', 'post'] as const)(
    'an erased %s is hidden and listed immediately, and removed after recovery',
    async (kind) => {
      const writer = await blogOn(interceptRiak(riak, hooks))
      const id = { comment: await comment(writer, 'axolotl'), person: email, post: postId }[kind]
      stopNodes()
      expect(await blog.erasures.begin({ kind, id }, by)).toMatchObject({ isDone: false })
      const { entries } = await blog.listings.page({ kind: 'all' }, { limit: 9 })
      expect(kind === 'post' ? entries : await publicComments()).toEqual([])
      expect(await writer.erasures.list()).toMatchObject([{ kind, isPending: true }])
      await recover()
      expect(await findObjectsContaining(riak, 'axolotl')).toEqual([])
    },
  )

  test.each(['comment', 'person', 'post'] as const)(
    'a %s that is not found is erased once it is reachable',
    async (kind) => {
      const { other, heal } = await splitOff(riak)
      const create = {
        comment: () => comment(other, 'axolotl'),
        person: async () => (await other.authors.add({ ...account, name: 'axolotl' }, by)).name,
        post: async () =>
          (
            await other.posts.create(
              { title: 'axolotl', body: 'text', status: 'published' },
              { by },
            )
          ).post.id,
      }
      const id = await create[kind]()
      stopNodes()
      expect(await blog.erasures.erase({ kind, id }, by)).toMatchObject({ isPending: true })
      await heal()
      await recover()
      expect(await findObjectsContaining(riak, 'axolotl')).toEqual([])
    },
  )
})

test.each([3, 5, 7, 9, 11, 14, 18, 22])(
  'another server completes an erasure that crashed at write %i',
  async (crashAt) => {
    const { id } = await fillErasable(riak, 'import')
    await blog.posts.handOver(id, name, [])
    await blog.authors.add(account, by)
    await comment(blog, 'hello')
    await blog.settle()
    let writes = 0
    hooks.beforePut = () => {
      if (++writes >= crashAt) throw lost()
    }
    await expect(
      blog.erasures.erase({ kind: 'person', id: name, withPosts: true }, by),
    ).rejects.toThrow('died')
    await runBackgroundJobs()
    expect([
      ...(await findObjectsContaining(riak, name)),
      ...(await findObjectsContaining(riak, word)),
    ]).toEqual([])
  },
)
