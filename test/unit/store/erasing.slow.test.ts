import { describe, expect, test, vi } from 'vitest'

import { ErasedPostError, OperationError } from '../../../src/common/errors.ts'
import type { RiakKv } from '../../../src/riak/riak-kv.ts'
import type { Blog, ExportRecord } from '../../../src/store/blog/blog.ts'
import { bucketTypes } from '../../../buckets/bucket-types.ts'
import { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import { by, fillErasable, word, type FilledBlog } from '../../support/erasable-blog.ts'
import { blogOn } from '../../support/open-blog.ts'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import { realClock } from '../../support/real-clock.ts'
import { findObjectsContaining } from '../../support/stored-bytes.ts'

/** A store that reaps tombstones immediately, as Riak does after 3 s. */
function createRiak(reaps = true, clock = realClock()): MemoryRiakKv {
  return new MemoryRiakKv({ clock, random: seededRandom(3), reaps })
}

/** A store with a helper that simulates handoff from a stale node: objects with old timestamps and no context. */
function riakWithOldDisk() {
  const real = realClock()
  let backMs = 0
  const riak = createRiak(true, { ...real, nowMs: () => real.nowMs() - backMs })
  const resurrect = async (old: Awaited<ReturnType<typeof dumpObjects>>): Promise<void> => {
    backMs = 3_600_000
    for (const { at, content } of old) await riak.put(at, content)
    backMs = 0
  }
  return { riak, resurrect }
}

async function setUp() {
  const riak = createRiak()
  return { ...(await fillErasable(riak)), riak }
}

describe('a long-running erasure', () => {
  test('returns early, reports progress and is listed when it finishes', async () => {
    const { riak, blog, id } = await setUp()
    const writes: (() => void)[] = []
    riak.hooks.beforePut = async ({ type }) => {
      if (type === 'comments') await new Promise<void>((go) => writes.push(go))
    }
    const begun = await blog.erasures.begin({ kind: 'post', id }, by)
    expect(begun).toMatchObject({ isDone: false, record: { by, counts: { comments: 2 } } })
    const at = { id: begun?.record.id, hasFailed: false }
    expect(blog.erasures.running()).toMatchObject([{ ...at, commentsErased: 0 }])
    writes[0]?.()
    await vi.waitFor(() => {
      expect(blog.erasures.running()).toMatchObject([{ ...at, commentsErased: 1 }])
    })
    writes[1]?.()
    await vi.waitFor(() => expect(blog.erasures.running()).toEqual([]))
    expect(await blog.erasures.list()).toMatchObject([{ id: begun?.record.id }])
  })

  test('retries after a transient overload', async () => {
    const { riak, blog, id } = await setUp()
    const failedKeys: string[] = []
    riak.hooks.beforePut = ({ type, key }) => {
      const isFirst = type === 'comments' && key === (failedKeys[0] ?? key) && failedKeys.length < 3
      if (!isFirst) return
      failedKeys.push(key)
      throw new OperationError('BLOG_OVERLOADED', 'busy')
    }
    await blog.erasures.erase({ kind: 'post', id }, by)
    expect(await findObjectsContaining(riak, word)).toEqual([])
  })

  test('stays marked as failed while in-flight comment writes finish', async () => {
    const { riak, blog, id } = await setUp()
    const writes: { go: () => void; fail: (error: Error) => void }[] = []
    riak.hooks.beforePut = async ({ type }) => {
      if (type === 'comments') await new Promise<void>((go, fail) => writes.push({ go, fail }))
    }
    const ended = blog.erasures.erase({ kind: 'post', id }, by)
    await vi.waitFor(() => expect(writes).toHaveLength(2), 30_000)
    writes[0]?.fail(new OperationError('BLOG_REFUSED_BY_RIAK', 'no'))
    await expect(ended).rejects.toThrow('no')
    writes[1]?.go()
    await vi.waitFor(() => expect(blog.erasures.running()[0]?.commentsErased).toBe(1), 30_000)
    expect(blog.erasures.running()).toMatchObject([{ hasFailed: true }])
  })
})

describe('an erased post', () => {
  test('leaves no content in any key, value or index entry', async () => {
    const { riak, blog, id, file } = await setUp()
    expect((await findObjectsContaining(riak, word)).length).toBeGreaterThan(15)
    expect(await blog.erasures.preview({ kind: 'post', id })).toMatchObject({
      title: `${word} again`,
      counts: { posts: 1, revisions: 2, drafts: 1, comments: 2, files: 1 },
    })
    const done = await blog.erasures.erase({ kind: 'post', id }, by)
    expect(done).toMatchObject({ by, kind: 'post', counts: { posts: 1, comments: 2, files: 1 } })
    await blog.settle()
    expect(await findObjectsContaining(riak, word)).toEqual([])
    // Its hash stays in the record of the erasure.
    const withFile = await findObjectsContaining(riak, file)
    expect(withFile.filter((text) => !text.startsWith('sites/blog/erasures/'))).toEqual([])
    expect(JSON.stringify(await blog.erasures.list())).not.toContain(id)
  })

  test('disappears from every read without affecting other posts', async () => {
    const { blog, id, other } = await setUp()
    await blog.erasures.erase({ kind: 'post', id }, by)
    expect(await blog.posts.read(id)).toBeUndefined()
    expect(await blog.posts.revisions(id, { limit: 9 })).toBeUndefined()
    expect(await blog.posts.bySlug(`the-${word}`)).toEqual({ kind: 'none' })
    expect(await blog.posts.bySlug(id)).toEqual({ kind: 'gone' })
    const all = await blog.listings.page({ kind: 'all' }, { limit: 9 })
    expect([all.total, ...all.entries.map((entry) => entry.id)]).toEqual([1, other])
    expect(await blog.listings.tags()).toEqual([{ tag: 'fish', name: 'fish', count: 1 }])
    expect(await blog.listings.months()).toMatchObject([{ count: 1 }])
    expect((await blog.adminPosts.page({ statusFilter: 'deleted', limit: 9 })).posts).toEqual([])
    expect((await blog.comments.queue({ status: 'deleted', limit: 9 })).comments).toEqual([])
    expect((await blog.comments.ofPost(id, { limit: 9, all: true })).comments).toEqual([])
    expect(await blog.jobs.verify()).toEqual([])
    await blog.sweeper.sweepOnce(0)
    expect((await blog.jobs.rebuild()).written).toBe(0)
  })

  test('rejects saves, autosaves and imports with an actionable error', async () => {
    const { riak, blog, id } = await setUp()
    const before = await blog.posts.read(id)
    await blog.erasures.erase({ kind: 'post', id }, by)
    const fullInput = { ...before, title: word, body: word, status: 'published' as const }
    const seen = before?.revision.split('.') ?? []
    const saves = [
      () => blog.posts.save(id, { body: word }, { ifMatch: seen, mode: 'change', by }),
      () => blog.posts.save(id, fullInput, { ifMatch: '*', mode: 'replace', by }),
      () => blog.posts.create(fullInput, { id, by: 'import', isOneOfMany: true }),
      () => blog.drafts.save(id, by, { fields: { body: word }, basedOn: seen, replaces: [] }),
    ]
    for (const save of saves) await expect(save()).rejects.toThrow(ErasedPostError)
    await expect(saves[0]?.()).rejects.toThrow(/create a new post/)
    expect(await blog.posts.read(id, { seen })).toBeUndefined()
    expect(await blog.posts.revision(id, seen[0] ?? '')).toBeUndefined()
    await blog.settle()
    expect(await findObjectsContaining(riak, word)).toEqual([])
  })

  test('is not restored by an older export, and is erased elsewhere by a newer one', async () => {
    const { riak, blog, id } = await setUp()
    const older = await exportRecords(blog)
    const restored = await blogOn(createRiak())
    for (const copy of older) await restored.backups.restore(copy)
    await blog.erasures.erase({ kind: 'post', id }, by)
    for (const copy of older) await blog.backups.restore(copy)
    await blog.settle()
    expect(await findObjectsContaining(riak, word)).toEqual([])
    const newer = await exportRecords(blog)
    expect(JSON.stringify(newer)).not.toContain(word)
    expect(await restored.posts.read(id)).toBeDefined()
    for (const copy of newer) await restored.backups.restore(copy)
    expect(await restored.posts.read(id)).toBeUndefined()
    expect(await restored.posts.bySlug(`${word}-2`)).toEqual({ kind: 'none' })
  })

  test('stays erased despite concurrent saves on another server', async () => {
    const { riak, blog, id } = await setUp()
    const otherServer = await blogOn(riak)
    const saving = Array.from({ length: 5 }, (_, at) =>
      otherServer.posts
        .save(id, { body: `${word} ${at}` }, { ifMatch: '*', mode: 'change', by })
        .catch((error: unknown) => expect(error).toBeInstanceOf(ErasedPostError)),
    )
    await Promise.all([...saving, blog.erasures.erase({ kind: 'post', id }, by)])
    await Promise.all([blog.settle(), otherServer.settle()])
    await otherServer.sweeper.sweepOnce(0)
    await blog.erasures.reapply()
    expect(await blog.posts.read(id)).toBeUndefined()
    expect(await findObjectsContaining(riak, word)).toEqual([])
  })

  test('is erased again, with its files, after a stale node restores it', async () => {
    const { riak, resurrect } = riakWithOldDisk()
    const { blog, id, other } = await fillErasable(riak)
    const old = await dumpObjects(riak)
    await blog.erasures.erase({ kind: 'post', id }, by)
    await resurrect(old)
    expect(await blog.posts.read(id)).toBeUndefined()
    expect(await blog.posts.bySlug(`${word}-2`)).toEqual({ kind: 'gone' })
    expect(await blog.erasures.reapply()).toBeGreaterThan(9)
    expect(await findObjectsContaining(riak, word)).toEqual([])
    expect((await blog.posts.read(other))?.title).toBe('Trout')
    expect(await blog.erasures.reapply()).toBe(0)
  })
})

test('a file uploaded again after its erasure is preserved', async () => {
  const { riak, blog, id, file } = await setUp()
  await blog.erasures.erase({ kind: 'post', id }, by)
  const bytes = Buffer.from(`a picture of a ${word}`)
  await blog.media.put({ bytes, name: 'new.txt', contentType: 'text/plain', by })
  expect(await blog.erasures.reapply()).toBe(0)
  expect((await findObjectsContaining(riak, file)).length).toBeGreaterThan(1)
})

test('an unreaped Riak tombstone is not mistaken for resurrected data', async () => {
  const { blog, id } = await fillErasable(createRiak(false))
  await blog.erasures.erase({ kind: 'post', id }, by)
  let notifications = 0
  blog.events.on('erased', () => (notifications += 1))
  expect(await blog.erasures.reapply()).toBe(0)
  expect(notifications).toBe(0)
})

async function exportRecords(blog: Blog): Promise<readonly ExportRecord[]> {
  const copies: ExportRecord[] = []
  for await (const step of blog.backups.walk({ addresses: true })) {
    if (step.kind === 'copy' && step.copy.type !== 'media') copies.push(step.copy)
  }
  return copies
}

async function dumpObjects(riak: RiakKv) {
  const all = []
  for (const { type, props } of bucketTypes) {
    if (props.datatype !== undefined) continue
    for (const key of await riak.listKeys({ type, bucket: 'blog' })) {
      const at = { type, bucket: 'blog', key }
      for (const content of (await riak.get(at))?.siblings ?? []) all.push({ at, content })
    }
  }
  return all
}

describe('an erased comment', () => {
  test('leaves no content behind and does not affect its post or other comments', async () => {
    const { riak, blog, other } = await setUp()
    const secret = 'axolotl'
    const write = (author: string, body: string) =>
      blog.comments.add(
        other,
        { author, body, email: `${author}@example.org`, url: '' },
        { verdict: 'approved' },
      )
    const created = await write(secret, `about an ${secret}`)
    await write('ben', 'hello')
    await blog.settle()
    const id = created?.comment.id ?? ''
    expect(await blog.erasures.preview({ kind: 'comment', id })).toMatchObject({
      title: `${secret}: about an ${secret}`,
      counts: { comments: 1, posts: 0 },
    })
    await blog.erasures.erase({ kind: 'comment', id }, by)
    expect(await findObjectsContaining(riak, secret)).toEqual([])
    expect(await blog.comments.read(id)).toBeUndefined()
    const { comments, total } = await blog.comments.ofPost(other, { limit: 9 })
    expect([total, comments.map(({ author }) => author)]).toEqual([1, ['ben']])
    await blog.comments.edit(id, { body: secret }, undefined)
    await blog.comments.moderate(id, 'approved', by)
    expect(await findObjectsContaining(riak, secret)).toEqual([])
    expect(await blog.jobs.verify()).toEqual([])
  })
})

describe('an erased person', () => {
  const email = 'Quokka@example.org'
  async function withPerson(): Promise<FilledBlog> {
    const all = await setUp()
    const { blog, other } = all
    const account = await blog.authors.add(
      { name: 'quokka', role: 'author', password: 'twelve green bottles', email },
      by,
    )
    await blog.sessions.start(account, { agent: 'quokka browser' })
    await blog.tokens.create({ name: 'quokka', scope: 'write' })
    for (const body of ['one', 'two']) {
      const comment = { author: 'Q.', email: email.toLowerCase(), url: '', body }
      await blog.comments.add(other, comment, { verdict: 'approved' })
    }
    await blog.drafts.save(other, 'quokka', {
      fields: { body: 'mine' },
      basedOn: [],
      replaces: [],
    })
    await blog.posts.create(
      { title: 'Leaves', body: 'Good', status: 'published', author: 'quokka' },
      { by: 'quokka' },
    )
    await blog.settle()
    return all
  }

  test('is previewed by email address or username, with counts of removed and remaining data', async () => {
    const { blog } = await withPerson()
    const found = { accounts: ['quokka'], postsLeft: 1, counts: { comments: 2, accounts: 1 } }
    expect(await blog.erasures.preview({ kind: 'person', id: ` ${email} ` })).toMatchObject(found)
    expect(await blog.erasures.preview({ kind: 'person', id: 'quokka' })).toMatchObject(found)
    expect(
      await blog.erasures.preview({ kind: 'person', id: 'quokka', withPosts: true }),
    ).toMatchObject({ postsLeft: 0, counts: { posts: 1, comments: 2, drafts: 1 } })
    expect(
      await blog.erasures.preview({ kind: 'person', id: 'nobody@example.org' }),
    ).toBeUndefined()
  })

  test('leaves no name or email address behind when erased with their posts', async () => {
    const { riak, blog } = await withPerson()
    await blog.erasures.erase({ kind: 'person', id: email, withPosts: true }, by)
    await blog.settle()
    expect(await findObjectsContaining(riak, 'quokka')).toEqual([])
    expect(await blog.authors.verify('quokka', 'twelve green bottles')).toBeUndefined()
    expect(await blog.jobs.verify()).toEqual([])
  })

  test('is erased again after an old disk restores the account', async () => {
    const { riak, blog } = await withPerson()
    const old = await dumpObjects(riak)
    await blog.erasures.erase({ kind: 'person', id: 'quokka', withPosts: true }, by)
    for (const { at, content } of old) await riak.put(at, content)
    await blog.erasures.reapply()
    expect(await findObjectsContaining(riak, 'quokka')).toEqual([])
  })

  test('has no valid token after an old disk restores only the token', async () => {
    const { riak, blog } = await withPerson()
    const { token } = await blog.tokens.create({ name: 'quokka', scope: 'write' })
    const old = await dumpObjects(riak)
    await blog.erasures.erase({ kind: 'person', id: 'quokka', withPosts: true }, by)
    for (const { at, content } of old) if (at.type === 'tokens') await riak.put(at, content)
    expect(await blog.tokens.authenticate(token)).toBeUndefined()
    expect(await blog.tokens.list()).toEqual([])
    await blog.erasures.reapply()
    expect(await findObjectsContaining(riak, 'quokka')).toEqual([])
    expect(await blog.erasures.reapply()).toBe(0)
  })
})
