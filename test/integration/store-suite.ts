/**
 * Backend-independent tests with two servers on one store: concurrent edits, very old revisions, unavailable merge
 * bases, slug collisions and crashes between puts.
 */

import { describe, expect, test } from 'vitest'
import type { Blog, PostView, SaveResult } from '../../src/store/blog/blog.ts'
import { blogOn } from '../support/open-blog.ts'
import { interceptRiak, lost } from '../support/intercept-riak.ts'
import { overrideLimits } from '../support/limits.ts'
import { rounds } from '../support/rounds.ts'
import {
  useTwoServers,
  type TwoServers,
  type ClusterConnections,
  synchronisePuts,
} from '../support/two-servers.ts'

/** The number of saves that each server bases on the same old revision. */
const staleSaveCount = rounds(12, 100)

const text = (...lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('\n')

export function defineStoreSuite(
  name: string,
  open: () => Promise<ClusterConnections>,
  sitePrefix = 'story',
): void {
  describe(`store with two servers (${name})`, () => {
    const getFixture = useTwoServers(open, sitePrefix)

    defineMergeTests(getFixture)
    defineHistoryTests(getFixture)
    definePartitionTests(getFixture)
    defineSlugTests(getFixture)
    defineCommentTests(getFixture)
    defineCrashTests(getFixture)
  })
}

async function publish(blog: Blog, title: string, body: string): Promise<PostView> {
  const { post } = await blog.posts.create({ title, body, status: 'published' }, { by: 'ann' })
  return post
}

async function edit(
  blog: Blog,
  id: string,
  ifMatch: string,
  change: Parameters<Blog['posts']['save']>[1],
  by = 'ann',
): Promise<SaveResult> {
  const saved = await blog.posts.save(id, change, {
    ifMatch: ifMatch.split('.'),
    mode: 'change',
    by,
  })
  if (saved === undefined) throw new Error('post not found')
  return saved
}

async function expectConverged({ one, two }: TwoServers, id: string): Promise<PostView> {
  const [left, right] = await Promise.all([one.posts.read(id), two.posts.read(id)])
  expect(left).toBeDefined()
  expect(right).toEqual(left)
  return left!
}

async function listRevisionIds(blog: Blog, id: string): Promise<ReadonlySet<string>> {
  const ids = new Set<string>()
  let cursor: string | null = null
  do {
    const page: Awaited<ReturnType<Blog['posts']['revisions']>> = await blog.posts.revisions(id, {
      limit: 100,
      ...(cursor === null ? {} : { cursor }),
    })
    for (const revision of page?.revisions ?? []) ids.add(revision.id)
    cursor = page?.next ?? null
  } while (cursor !== null)
  return ids
}

function defineMergeTests(getFixture: () => TwoServers): void {
  test('merges concurrent edits to different lines', async () => {
    const { one, two } = getFixture()
    const post = await publish(one, 'Shared', text('one', 'two', 'three', 'four'))
    synchronisePuts(getFixture(), 'posts')
    const saves = await Promise.all([
      edit(one, post.id, post.revision, { body: text('one!', 'two', 'three', 'four') }, 'ann'),
      edit(two, post.id, post.revision, { body: text('one', 'two', 'three', 'four?') }, 'bob'),
    ])
    const merged = await expectConverged(getFixture(), post.id)
    expect(merged.body).toBe(text('one!', 'two', 'three', 'four?'))
    expect(merged.conflicts).toEqual([])
    const history = await listRevisionIds(one, post.id)
    for (const save of saves) {
      expect(save.post.revision.split('.').every((id) => history.has(id))).toBe(true)
      expect(save.changed).toBe(true)
    }
    expect(saves.map((save) => save.merge)).toContain('clean')
  })

  test('records a resolvable conflict with both versions for concurrent edits to the same line', async () => {
    const { one, two } = getFixture()
    const post = await publish(one, 'Shared', text('one', 'two', 'three'))
    synchronisePuts(getFixture(), 'posts')
    await Promise.all([
      edit(one, post.id, post.revision, { body: text('one', 'TWO of ann', 'three') }, 'ann'),
      edit(two, post.id, post.revision, { body: text('one', 'second of bob', 'three') }, 'bob'),
    ])
    const merged = await expectConverged(getFixture(), post.id)
    expect(merged.conflicts.length).toBeGreaterThan(0)
    expect(merged.body).not.toContain('<<<')
    const [conflict] = merged.conflicts
    const sides = await Promise.all(
      [conflict!.hidden, conflict!.shown].map((id) => one.posts.revision(post.id, id)),
    )
    const bodies = sides.map((side) => side?.body).join()
    expect(bodies).toContain('TWO of ann')
    expect(bodies).toContain('second of bob')

    const settled = await two.posts.save(
      post.id,
      { body: text('one', 'two of both', 'three') },
      {
        ifMatch: merged.revision.split('.'),
        mode: 'change',
        by: 'bob',
        resolves: merged.conflicts.map(({ id }) => id),
      },
    )
    expect(settled?.post.conflicts).toEqual([])
    expect((await expectConverged(getFixture(), post.id)).body).toBe(
      text('one', 'two of both', 'three'),
    )
  })

  test('converges after a criss-cross merge', async () => {
    const { one, two } = getFixture()
    const post = await publish(one, 'Shared', text('a', 'b', 'c', 'd'))
    const left = await edit(one, post.id, post.revision, { body: text('a1', 'b', 'c', 'd') })
    await edit(two, post.id, post.revision, { body: text('a', 'b', 'c', 'd1') }, 'bob')
    const history = [...(await listRevisionIds(one, post.id))]
    const right = history.find((id) => id !== post.revision && !left.post.revision.includes(id))
    expect(right).toBeDefined()
    const parents = `${left.post.revision}.${right!}`
    synchronisePuts(getFixture(), 'posts')
    await Promise.all([
      edit(one, post.id, parents, { body: text('a1', 'b by one', 'c', 'd1') }),
      edit(two, post.id, parents, { body: text('a1', 'b', 'c by two', 'd1') }, 'bob'),
    ])
    const merged = await expectConverged(getFixture(), post.id)
    expect(merged.body).toBe(text('a1', 'b by one', 'c by two', 'd1'))
  })

  test('merges three edits based on the same revision', async () => {
    const { one, two } = getFixture()
    const post = await publish(one, 'Shared', text('a', 'b', 'c'))
    await edit(one, post.id, post.revision, { body: text('a1', 'b', 'c') }, 'ann')
    await edit(two, post.id, post.revision, { body: text('a', 'b1', 'c') }, 'bob')
    const third = await edit(one, post.id, post.revision, { body: text('a', 'b', 'c1') }, 'cat')
    expect(third.merge).toBe('clean')
    expect(third.post.body).toBe(text('a1', 'b1', 'c1'))
    expect(third.post.revision).not.toContain('.')
    await expectConverged(getFixture(), post.id)
  })

  test('keeps an edit concurrent with a deletion as a draft with a status conflict', async () => {
    const { one, two } = getFixture()
    const post = await publish(one, 'Kept', text('a', 'b'))
    synchronisePuts(getFixture(), 'posts')
    await Promise.all([
      edit(one, post.id, post.revision, { status: 'deleted' }),
      edit(two, post.id, post.revision, { body: text('a', 'b, still wanted') }, 'bob'),
    ])
    const merged = await expectConverged(getFixture(), post.id)
    expect(merged.status).toBe('draft')
    expect(merged.body).toBe(text('a', 'b, still wanted'))
    expect(merged.conflicts.map(({ field }) => field)).toContain('status')
  })

  test('merges a concurrent tag addition and removal, and updates the listings', async () => {
    const { one, two } = getFixture()
    const { post } = await one.posts.create(
      { title: 'Tagged', status: 'published', tags: ['a', 'b'] },
      { by: 'ann' },
    )
    synchronisePuts(getFixture(), 'posts')
    await Promise.all([
      edit(one, post.id, post.revision, { tags: ['a', 'b', 'new'] }),
      edit(two, post.id, post.revision, { tags: ['b'] }, 'bob'),
    ])
    expect((await expectConverged(getFixture(), post.id)).tags).toEqual(['b', 'new'])
    await Promise.all([one.settle(), two.settle()])
    await one.sweeper.sweepOnce(0)
    const tags = await two.listings.tags()
    expect(tags.map(({ tag }) => tag)).toEqual(['b', 'new'])
    expect(await one.jobs.verify()).toEqual([])
  })

  test('creates one revision for a repeated save', async () => {
    const { one, riak, site } = getFixture()
    const post = await publish(one, 'Once', text('a'))
    const change = { body: text('a', 'b') }
    const first = await edit(one, post.id, post.revision, change)
    const before = await riak.get({ type: 'posts', bucket: site, key: post.id })
    const again = await edit(one, post.id, post.revision, change)
    expect(again.changed).toBe(false)
    expect(again.post.revision).toBe(first.post.revision)
    const after = await riak.get({ type: 'posts', bucket: site, key: post.id })
    expect(after?.context).toEqual(before?.context)
  })

  test(`loses no edit and bounds siblings with ${staleSaveCount} stale saves from each server`, async () => {
    const { one, two, riak, site } = getFixture()
    const lines = Array.from({ length: 2 * staleSaveCount }, (_, n) => `Line ${n}.`)
    const post = await publish(one, 'Shared', text(...lines))
    let siblingsMax = 0
    const acknowledged: string[] = []
    const saving = [one, two].map(async (blog, side) => {
      for (let n = 0; n < staleSaveCount; n++) {
        const at = side * staleSaveCount + n
        const body = text(...lines.map((line, each) => (each === at ? `${line} Edited.` : line)))
        const saved = await edit(blog, post.id, post.revision, { body }, `author ${side}`)
        acknowledged.push(...saved.post.revision.split('.'))
        const found = await riak.get({ type: 'posts', bucket: site, key: post.id })
        siblingsMax = Math.max(siblingsMax, found?.siblings.length ?? 0)
      }
    })
    await Promise.all(saving)
    expect(siblingsMax).toBeLessThanOrEqual(10)
    const merged = await expectConverged(getFixture(), post.id)
    expect(merged.body.match(/Edited\./g)?.length).toBe(2 * staleSaveCount)
    expect(merged.conflicts).toEqual([])
    const history = await listRevisionIds(two, post.id)
    expect(acknowledged.filter((id) => !history.has(id))).toEqual([])
  })
}

function defineHistoryTests(getFixture: () => TwoServers): void {
  test("merges a save whose If-Match is older than the post's ancestor list", async () => {
    overrideLimits({ postAncestorsMax: 10 })
    const { one, two } = getFixture()
    const post = await publish(one, 'Long kept', text('first', 'middle', 'last'))
    let revision = post.revision
    for (let n = 0; n < 30; n++) {
      const body = text('first', 'middle', `last ${n}`)
      revision = (await edit(one, post.id, revision, { body })).post.revision
    }
    const old = await edit(two, post.id, post.revision, { body: text('FIRST', 'middle', 'last') })
    expect(old.merge).toBe('clean')
    expect(old.post.body).toBe(text('FIRST', 'middle', 'last 29'))
    expect(old.post.revision).not.toContain('.')
    const history = await listRevisionIds(one, post.id)
    expect(history.has(post.revision)).toBe(true)
    expect(history.size).toBeGreaterThan(30)
  })

  test('rejects an If-Match that is not a revision of the post', async () => {
    const { one, two } = getFixture()
    const post = await publish(one, 'Mine', text('a'))
    const other = await publish(two, 'Other', text('b'))
    for (const wrong of ['0'.repeat(64), 'nonsense', other.revision]) {
      await expect(edit(one, post.id, wrong, { body: 'x' })).rejects.toMatchObject({
        code: 'BLOG_NOT_A_REVISION',
      })
    }
  })

  test('keeps a save as an unindexed head while its base is unavailable, then merges it', async () => {
    const { riak, site, isSingleNode } = getFixture()
    const hidden = { id: '' }
    const blind = interceptRiak(riak, {
      beforeGet: ({ type, key }) => {
        if (type === 'revisions' && hidden.id !== '' && key.endsWith(hidden.id)) throw lost()
      },
    })
    const { two } = getFixture()
    const post = await publish(two, 'Apart', text('one', 'two', 'three'))
    await edit(two, post.id, post.revision, { body: text('one!', 'two', 'three') })
    // This server has not cached the base revision and cannot read it.
    const one = await blogOn(blind, { site, isSingleNode })
    hidden.id = post.revision
    const saved = await edit(one, post.id, post.revision, {
      body: text('one', 'two', 'three?'),
      tags: ['pending'],
    })
    expect(saved.merge).toBe('pending')
    expect(saved.post.isPending).toBe(true)
    expect(saved.post.body).toBe(text('one', 'two', 'three?'))
    expect([saved.post.revision]).toEqual(saved.own)
    await one.settle()
    expect(await two.listings.tags()).toEqual([])

    hidden.id = ''
    await one.sweeper.sweepOnce(0)
    const merged = await expectConverged({ ...getFixture(), one }, post.id)
    expect(merged.isPending).toBe(false)
    expect(merged.body).toBe(text('one!', 'two', 'three?'))
    expect((await two.listings.tags()).map(({ tag }) => tag)).toEqual(['pending'])
    await one.stop()
  })

  test('creates a new revision when an old body is restored', async () => {
    const { one } = getFixture()
    const post = await publish(one, 'Restored', text('good'))
    const worse = await edit(one, post.id, post.revision, { body: text('bad') })
    const fields = await one.posts.revision(post.id, post.revision)
    const restored = await edit(one, post.id, worse.post.revision, { body: fields!.body })
    expect(restored.post.body).toBe(text('good'))
    expect(restored.post.revision).not.toBe(post.revision)
    expect((await listRevisionIds(one, post.id)).size).toBe(3)
  })

  test('saves against the If-Match revision when the post is falsely not found', async () => {
    const { two, riak, site, isSingleNode } = getFixture()
    const post = await publish(two, 'Away', text('a', 'b'))
    await edit(two, post.id, post.revision, { body: text('a', 'b2') })
    const outage = { isActive: true }
    // Primaries that restarted empty return "not found" for existing objects.
    const forgetful = interceptRiak(riak, {
      get: (next, { type }) => (outage.isActive && type === 'posts' ? undefined : next()),
    })
    const one = await blogOn(forgetful, { site, isSingleNode })
    const saved = await edit(one, post.id, post.revision, { body: text('a1', 'b') })
    expect(saved.changed).toBe(true)
    outage.isActive = false
    await one.sweeper.sweepOnce(0)
    const merged = await expectConverged({ ...getFixture(), one }, post.id)
    expect(merged.body).toBe(text('a1', 'b2'))
    await one.stop()
  })
}

function definePartitionTests(getFixture: () => TwoServers): void {
  test('accepts a save when all replicas are across a partition, and merges it afterwards', async () => {
    const { two, riak, site } = getFixture()
    const post = await publish(two, 'Elsewhere', text('a', 'b', 'c'))
    await edit(two, post.id, post.revision, { body: text('a', 'b', 'c2') })
    const outage = { isActive: true }
    // This side of the partition has no replica of the post or its revisions.
    const other = interceptRiak(riak, { get: (next) => (outage.isActive ? undefined : next()) })
    const one = await blogOn(other, { site, isSingleNode: false })
    const fields = {
      title: 'Elsewhere',
      summary: '',
      tags: [],
      slug: post.slug,
      author: post.author,
    }
    const more = { status: 'published', kind: 'post', publishedAt: post.publishedAt } as const
    const fullInput = { ...fields, ...more, aliases: [], body: text('a1', 'b', 'c') }
    const options = { by: 'ann', ifMatch: [post.revision], mode: 'replace' } as const
    const saved = await one.posts.save(post.id, fullInput, options)
    expect(saved?.merge).toBe('pending')
    await one.posts.save(post.id, { summary: 'Partial' }, { ...options, mode: 'change' })
    outage.isActive = false
    await one.sweeper.sweepOnce(0)
    const merged = await expectConverged({ ...getFixture(), one }, post.id)
    expect(merged.body).toBe(text('a1', 'b', 'c2'))
    expect(merged).toMatchObject({ summary: 'Partial', conflicts: [] })
    await one.stop()
  })
}

function defineSlugTests(getFixture: () => TwoServers): void {
  test('gives one post a permanent numeric suffix when two claim a slug concurrently', async () => {
    const { one, two } = getFixture()
    synchronisePuts(getFixture(), 'slugs', 'same-title')
    const created = await Promise.all([
      publish(one, 'Same Title', text('by one')),
      publish(two, 'Same Title', text('by two')),
    ])
    await Promise.all([one.settle(), two.settle()])
    await Promise.all([one.sweeper.sweepOnce(0), two.sweeper.sweepOnce(0)])
    await Promise.all([one.settle(), two.settle()])
    const posts = await Promise.all(created.map(({ id }) => expectConverged(getFixture(), id)))
    expect(posts.map(({ slug }) => slug).sort()).toEqual(['same-title', 'same-title-2'])
    for (const post of posts) {
      const lookup = await two.posts.bySlug(post.slug)
      expect(lookup).toMatchObject({ kind: 'post', post: { id: post.id } })
    }
    const listed = (await one.listings.page({ kind: 'all' }, { limit: 10 })).entries
    expect(listed.map(({ slug }) => slug).sort()).toEqual(['same-title', 'same-title-2'])
    // The suffix stays even after the other post is deleted.
    const winner = posts.find(({ slug }) => slug === 'same-title')!
    const loser = posts.find(({ slug }) => slug === 'same-title-2')!
    await edit(one, winner.id, winner.revision, { status: 'deleted' })
    await one.sweeper.sweepOnce(0)
    expect((await expectConverged(getFixture(), loser.id)).slug).toBe('same-title-2')
    expect(await two.posts.bySlug('same-title')).toEqual({ kind: 'gone' })
    expect(await one.jobs.verify()).toEqual([])
  })

  test("redirects a post's old slug until it is explicitly given to another post", async () => {
    const { one, two } = getFixture()
    const post = await publish(one, 'Old Name', text('a'))
    const renamed = await edit(two, post.id, post.revision, { slug: 'new-name' })
    expect(renamed.post.slug).toBe('new-name')
    await two.settle()
    expect(await one.posts.bySlug('old-name')).toEqual({
      kind: 'moved',
      slug: 'new-name',
      kindOfPost: 'post',
    })
    const other = await publish(two, 'Old Name', text('b'))
    expect(other.slug).toBe('old-name-2')
    await edit(two, other.id, other.revision, { slug: 'old-name' })
    expect(await one.posts.bySlug('old-name')).toMatchObject({
      kind: 'post',
      post: { id: other.id },
    })
  })

  test("redirects an imported alias to the post's current slug", async () => {
    const { one, two } = getFixture()
    const { post } = await one.posts.create(
      { title: 'Imported', status: 'published', aliases: ['/2015/03/old.html'] },
      { by: 'import' },
    )
    const lookup = { kind: 'moved', slug: 'imported', kindOfPost: 'post' }
    expect(await two.posts.byAlias('2015/03/old.html')).toEqual(lookup)
    expect(await two.posts.byAlias('2015/03/none.html')).toEqual({ kind: 'none' })
    await edit(two, post.id, post.revision, { slug: 'elsewhere' })
    expect(await one.posts.byAlias('/2015/03/old.html')).toEqual({ ...lookup, slug: 'elsewhere' })
  })
}

function defineCommentTests(getFixture: () => TwoServers): void {
  const approved = { verdict: 'approved' } as const

  test('keeps a comment pending when it is edited concurrently with its approval', async () => {
    const { one, two } = getFixture()
    const post = await publish(one, 'Talk', text('a'))
    const created = await one.comments.add(
      post.id,
      { author: 'guest', body: 'harmless' },
      { verdict: 'pending' },
    )
    const { id } = created!.comment
    synchronisePuts(getFixture(), 'comments')
    await Promise.all([
      one.comments.moderate(id, 'approved', 'ann'),
      two.comments.edit(id, { body: 'buy pills' }),
    ])
    await Promise.all([one.settle(), two.settle()])
    await one.sweeper.sweepOnce(0)
    const [left, right] = await Promise.all([one.comments.read(id), two.comments.read(id)])
    expect(left).toEqual(right)
    expect(left).toMatchObject({ status: 'pending', body: 'buy pills' })
    expect((await two.comments.ofPost(post.id, { limit: 10 })).comments).toEqual([])
    const all = await two.comments.ofPost(post.id, { limit: 10, all: true })
    expect(all.comments.map(({ status }) => status)).toEqual(['pending'])
    await two.comments.moderate(id, 'approved', 'ann')
    expect((await one.comments.ofPost(post.id, { limit: 10 })).total).toBe(1)
    expect(await one.jobs.verify()).toEqual([])
  })

  test('lists 50 concurrent comments from two servers oldest first', async () => {
    const { one, two, riak, site } = getFixture()
    const post = await publish(one, 'Talk', text('a'))
    const created = await Promise.all(
      Array.from({ length: 50 }, (_, n) =>
        (n % 2 === 0 ? one : two).comments.add(
          post.id,
          { author: `guest ${n}`, body: `comment ${n}` },
          approved,
        ),
      ),
    )
    await Promise.all([one.settle(), two.settle()])
    const thread = await two.comments.ofPost(post.id, { limit: 100 })
    const ids = thread.comments.map(({ id }) => id)
    expect(new Set(ids)).toEqual(new Set(created.map((each) => each!.comment.id)))
    const times = thread.comments.map(({ createdAt }) => createdAt)
    expect(times).toEqual([...times].sort())
    expect(thread.total).toBe(50)
    const stored = await riak.get({ type: 'threads', bucket: site, key: post.id })
    expect(stored?.siblings.length).toBeLessThanOrEqual(10)
    expect(await one.jobs.verify()).toEqual([])
  })
}

function defineCrashTests(getFixture: () => TwoServers): void {
  test.each(['slugs', 'indexes', 'revisions'])(
    'recovers by sweeping when a server crashes before writing %s',
    async (type) => {
      const { one, two, hooks } = getFixture()
      hooks.beforePut = (at) => {
        if (at.type === type) throw lost()
      }
      const created = await one.posts.create(
        { title: 'Survivor', status: 'published', tags: ['kept'] },
        { by: 'ann' },
      )
      expect(created.changed).toBe(true)
      await one.settle()
      const healed = await two.sweeper.sweepOnce(0)
      if (type !== 'revisions') expect(healed.healed).toBe(1)
      expect(await two.posts.bySlug('survivor')).toMatchObject({ kind: 'post' })
      const listed = await two.listings.page({ kind: 'tag', tag: 'kept' }, { limit: 10 })
      expect(listed.entries.map(({ id }) => id)).toEqual([created.post.id])
      expect(await two.jobs.verify()).toEqual([])
      const idle = await two.sweeper.sweepOnce(0)
      expect(idle).toEqual({ seen: 1, healed: 0 })
    },
  )

  test('removes a stale tag entry by sweeping when a server crashes before updating listings', async () => {
    const { one, two, hooks } = getFixture()
    const { post } = await one.posts.create(
      { title: 'Moved', status: 'published', tags: ['old'] },
      { by: 'ann' },
    )
    hooks.beforePut = (at) => {
      if (at.type === 'indexes') throw lost()
    }
    await edit(one, post.id, post.revision, { tags: ['new'] })
    await one.settle()
    expect((await two.jobs.verify()).map(({ kind }) => kind)).toContain('extra')
    await two.sweeper.sweepOnce(0)
    expect((await two.listings.page({ kind: 'tag', tag: 'old' }, { limit: 5 })).entries).toEqual([])
    expect((await two.listings.tags()).map(({ tag }) => tag)).toEqual(['new'])
    expect(await two.jobs.verify()).toEqual([])
  })

  test('creates one revision when a save is retried after a lost response', async () => {
    const { one, two, hooks } = getFixture()
    const post = await publish(one, 'Again', text('a'))
    hooks.afterPut = (at) => {
      if (at.type === 'posts') throw lost()
    }
    const change = { body: text('a', 'more'), status: 'published' as const }
    await expect(edit(one, post.id, post.revision, change)).rejects.toMatchObject({
      outcome: 'indefinite',
    })
    hooks.afterPut = undefined
    const again = await edit(two, post.id, post.revision, change)
    expect(again.changed).toBe(false)
    expect(again.post.body).toBe(text('a', 'more'))
    expect((await listRevisionIds(two, post.id)).size).toBe(2)
  })
}
