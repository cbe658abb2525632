import { beforeEach, describe, expect, test, vi } from 'vitest'

import { hashEmail } from '../../../../buckets/subscribers/reader.ts'
import { OperationError } from '../../../../src/common/errors.ts'
import {
  listRegisteredSites,
  listStoredSites,
  readOnly,
} from '../../../../src/import-export/migrate/source.ts'
import type { RiakKv } from '../../../../src/riak/riak-kv.ts'
import type { Blog, PostInput } from '../../../../src/store/blog/blog.ts'
import { changeProfile } from '../../../support/change-account.ts'
import { dumpStore } from '../../../support/dump-store.ts'
import { by, fillErasable, word } from '../../../support/erasable-blog.ts'
import { interceptRiak, lost } from '../../../support/intercept-riak.ts'
import { blogOn, memoryRiak } from '../../../support/open-blog.ts'
import { realClock } from '../../../support/real-clock.ts'
import { findObjectsContaining } from '../../../support/stored-bytes.ts'
import { openFixture, type Fixture } from './fixture.ts'

let source: RiakKv, target: RiakKv, blog: Blog, pass: Fixture['pass'], fixture: Fixture
beforeEach(async () => {
  fixture = await openFixture()
  ;({ source, target, blog, pass } = fixture)
})

const noChanges = { copied: 0, merged: 0, deleted: 0 }
const unknown = { type: 'sites', bucket: 'blog', key: 'from-a-later-version/ü' }
const counter = { type: 'counters', bucket: 'blog', key: 'spam-killed' }
const text = (value: string) => ({
  value: Buffer.from(value),
  contentType: 'text/plain',
  indexes: [{ field: 'later_bin', value }],
})
const expectEqualStores = async () => {
  expect(await dumpStore(target)).toEqual(await dumpStore(source))
}
const laterMs = () => Date.now() + 60 * 86_400_000
const inTwoMonths = (riak: RiakKv) => blogOn(riak, { clock: { ...realClock(), nowMs: laterMs } })

async function edit(on: Blog, id: string, input: PostInput): Promise<void> {
  await on.posts.save(id, input, { ifMatch: '*', mode: 'change', by })
  await on.settle()
}

async function expectRejection(
  problem: string,
  overrides?: Parameters<typeof pass>[0],
): Promise<void> {
  const before = await dumpStore(target)
  await expect(pass(overrides)).rejects.toMatchObject({ problem })
  expect(await dumpStore(target)).toEqual(before)
}

describe('migrating to an unused target', () => {
  test.each([50_000, 3])(
    'copies unknown keys, siblings, unreadable values and indexes, remembering %i keys',
    async (rememberedKeysMax) => {
      for (const value of ['one', 'two']) await source.put(unknown, text(value))
      await source.put({ type: 'posts', bucket: 'blog', key: fixture.other }, text('corrupt'))
      const before = await dumpStore(source, 'exact')
      expect(await pass({ rememberedKeysMax })).toMatchObject({ differences: 0, preserved: 0 })
      await expectEqualStores()
      expect((await pass()).changes).toEqual(noChanges)
      expect(await dumpStore(source, 'exact')).toEqual(before)
    },
  )

  test('updates an object that is at the sibling limit', async () => {
    for (let index = 0; index < 99; index++) await source.put(unknown, text(`v${index}`))
    await pass()
    await source.put(unknown, text('last'))
    await pass()
    await expectEqualStores()
  })

  test('skips cluster-local state but copies the progress of email jobs', async () => {
    const keys = [
      'ring/disks',
      'ring/trouble/north',
      'sweep/mark',
      'jobs/latest',
      'keeper/lease-2',
      'mail/lease',
    ]
    const bucket = { type: 'indexes', bucket: 'blog' }
    for (const key of keys) await source.put({ ...bucket, key }, text('x'))
    await pass()
    expect((await target.listKeys(bucket)).filter((key) => keys.includes(key))).toEqual([
      'mail/lease',
    ])
  })

  test('restores an object that the target has lost', async () => {
    await pass()
    await target.delete({ type: 'media', bucket: 'blog', key: fixture.file })
    expect((await pass()).changes).toEqual({ ...noChanges, copied: 1 })
    await expectEqualStores()
  })

  test('reports an object that changes after it was copied', async () => {
    await source.put(unknown, text('one'))
    const afterPut = async ({ key }: { key: string }) => {
      if (key === unknown.key) await source.put(unknown, text('two'))
    }
    expect((await pass({ target: interceptRiak(target, { afterPut }) })).differences).toBe(1)
  })

  test('deletes nothing because of an incomplete listing', async () => {
    await blog.changeSettings({ title: 'Fish' }, by)
    await pass()
    const queryIndex = () => ({ entries: [], continuation: undefined })
    expect((await pass({ source: interceptRiak(source, { queryIndex }) })).changes).toEqual(
      noChanges,
    )
  })

  test('deletes nothing while the source is unsettled', async () => {
    await pass()
    await source.delete({ type: 'media', bucket: 'blog', key: fixture.file })
    await expectRejection('unsettled-source', { isSourceSettled: () => false })
  })
})

describe('erasure and expiry between migration passes', () => {
  test.each([
    ['source', 'source'],
    ['source', 'target'],
    ['target', 'source'],
  ] as const)(
    'an erasure on the %s leaves no bytes of data edited on the %s',
    async (erasedOn, editedOn) => {
      await blog.authors.add({ name: word, role: 'author', email: `${word}@example.org` }, by)
      await pass()
      const blogs = { source: blog, target: await blogOn(target) }
      await edit(blogs[editedOn], fixture.id, { title: `${word} edited` })
      await changeProfile(blogs[editedOn], word, { displayName: `Dr ${word}` })
      await blogs[erasedOn].erasures.erase({ kind: 'post', id: fixture.id }, by)
      await blogs[erasedOn].erasures.erase({ kind: 'person', id: `${word}@example.org` }, by)
      expect((await pass()).differences).toBe(0)
      // The in-memory backend never reaps tombstones.
      const found = await findObjectsContaining(target, word)
      expect(found.filter((object) => !/^.*\n\["",\[\],\{\},true\]$/.test(object))).toEqual([])
      expect((await pass()).changes).toEqual(noChanges)
    },
  )

  test.each([false, true])(
    'removes expired subscribers and IP addresses (moderated on the target: %s)',
    async (isModerated) => {
      await blog.subscribers.requestConfirmation('expiring@example.org', 'each')
      const check = {
        atMs: Date.now(),
        said: 'unknown',
        reason: '',
        would: 'pending',
        isLogOnly: false,
        traps: { honeypot: false, stamp: 'good' },
        permalink: 'https://blog.example/posts/trout',
        visitor: { address: '192.0.2.7', userAgent: 'expiring', referrer: '' },
      } as const
      const added = await blog.comments.add(
        fixture.other,
        { author: 'Bo', email: 'bo@example.org', body: 'Hi' },
        { verdict: 'pending', check },
      )
      await pass()
      expect(await findObjectsContaining(target, 'expiring')).toHaveLength(2)
      if (isModerated)
        await (await blogOn(target)).comments.moderate(added!.comment.id, 'approved', by)
      const later = await inTwoMonths(source)
      await later.subscribers.forgetUnconfirmed()
      await later.reports.forget()
      await pass({ clock: { ...fixture.clock, nowMs: laterMs } })
      expect(await findObjectsContaining(target, 'expiring')).toEqual([])
    },
  )

  test.each(['source', 'target'] as const)(
    'a confirmation on the %s survives an expiry on the other store',
    async (side) => {
      const reader = hashEmail('bo@example.org')
      await blog.subscribers.requestConfirmation('bo@example.org', 'each')
      await pass()
      const live = await blogOn(target)
      await edit(live, fixture.other, { title: 'Live' })
      await (side === 'source' ? blog : live).subscribers.choose(reader, 'each', by)
      await (await inTwoMonths(side === 'source' ? target : source)).subscribers.forgetUnconfirmed()
      await pass()
      expect((await live.subscribers.read(reader))?.state).toBe('each')
    },
  )
})

describe('migrating to a live target', () => {
  test('writes nothing if the source has not changed', async () => {
    await source.updateCounter(counter, 5)
    await pass()
    const live = await blogOn(target)
    await live.erasures.erase({ kind: 'post', id: fixture.id }, by)
    await live.posts.create({ title: 'New', body: 'New', status: 'published' }, { by })
    await edit(live, fixture.other, { status: 'draft' })
    await target.updateCounter(counter, 2)
    const before = await dumpStore(target)
    expect(await pass()).toMatchObject({ changes: noChanges, differences: 0 })
    expect(await dumpStore(target)).toEqual(before)
  })

  test('merges later source writes without undoing retractions', async () => {
    const token = await blog.tokens.create({ name: 'app', scope: 'write' })
    await blog.subscribers.requestConfirmation('bo@example.org', 'each')
    const reader = hashEmail('bo@example.org')
    await blog.subscribers.choose(reader, 'each', by)
    await pass()
    const live = await blogOn(target)
    await edit(live, fixture.other, { status: 'draft' })
    await live.tokens.revoke(token.id)
    await live.subscribers.choose(reader, 'left', by)
    await target.put(unknown, text('target'))
    await source.put(unknown, text('source'))
    await blog.tokens.authenticate(token.token)
    await blog.subscribers.choose(reader, 'weekly', by)
    await edit(blog, fixture.other, { body: 'A late edit' })

    expect((await pass()).differences).toBe(0)
    const after = await blogOn(target)
    expect(await after.posts.read(fixture.other)).toMatchObject({
      status: 'draft',
      body: 'A late edit',
    })
    expect(await after.tokens.authenticate(token.token)).toBeUndefined()
    expect((await after.subscribers.read(reader))?.state).toBe('left')
    expect(
      (await target.get(unknown))?.siblings.map(({ indexes }) => indexes[0]?.value).sort(),
    ).toEqual(['source', 'target'])
    expect(await after.jobs.verify()).toEqual([])
    expect(await after.postScan.restoredAtMs()).toBeGreaterThan(0)
  })
})

describe('migrating counters', () => {
  function failNextIncrement(error: Error, isApplied: boolean): void {
    const update = target.updateCounter.bind(target)
    vi.spyOn(target, 'updateCounter').mockImplementationOnce(async (at, amount) => {
      if (isApplied) await update(at, amount)
      throw error
    })
  }

  async function goLive(): Promise<void> {
    await target.updateCounter(counter, 100)
    await target.put(unknown, text('live'))
  }

  beforeEach(async () => {
    await source.updateCounter(counter, 5)
    await pass()
    await source.updateCounter(counter, 7)
  })

  const cases = [false, true].flatMap((isLive) =>
    [false, true].map((isApplied) => ({ isLive, isApplied })),
  )

  test.each(cases)('counts once after a crash: %o', async ({ isLive, isApplied }) => {
    if (isLive) await goLive()
    failNextIncrement(lost(), isApplied)
    await expect(pass()).rejects.toThrow('died')
    await source.updateCounter(counter, -1)
    await pass()
    expect(await target.fetchCounter(counter)).toBe(isLive ? 111 : 11)
  })

  test.each(cases)('counts once after a timeout: %o', async ({ isLive, isApplied }) => {
    if (isLive) await goLive()
    failNextIncrement(new OperationError('BLOG_TIMEOUT', 'timed out', 'indefinite'), isApplied)
    await pass()
    expect(await target.fetchCounter(counter)).toBe(isLive ? 112 : 12)
  })

  test('corrects an increment that arrives after it was repeated', async () => {
    failNextIncrement(new OperationError('BLOG_TIMEOUT', 'timed out', 'indefinite'), false)
    await pass()
    await target.updateCounter(counter, 7)
    await pass()
    expect(await target.fetchCounter(counter)).toBe(12)
  })

  test('warns instead of repeating an increment whose outcome is unknown', async () => {
    failNextIncrement(lost(), true)
    await expect(pass()).rejects.toThrow('died')
    await goLive()
    await pass()
    expect(await target.fetchCounter(counter)).toBe(112)
    expect(fixture.notices.join()).toContain('interrupted increment of 7')
  })
})

describe('choosing the stores of a migration', () => {
  const emptyStore = () => memoryRiak(realClock(), 9)

  test('rejects the source as its own target without writing to it', async () => {
    await pass()
    for (const riak of [source, target]) {
      const before = await dumpStore(riak, 'exact')
      await expectRejection('same-store', { source: riak, target: riak })
      expect(await dumpStore(riak, 'exact')).toEqual(before)
    }
  })

  test('rejects an empty source', async () => {
    await pass()
    await expectRejection('empty-source', { source: emptyStore() })
  })

  test.each<[string, (other: Blog) => Promise<unknown>]>([
    ['a post', (other) => other.posts.create({ title: 'Other', body: 'Other' }, { by })],
    ['an account', (other) => other.authors.add({ name: 'bo', role: 'admin' }, by)],
    ['a title', (other) => other.changeSettings({ title: 'Other' }, by)],
  ])('rejects a target that already has %s', async (_, fill) => {
    const other = await blogOn(target)
    await fill(other)
    await other.settle()
    await expectRejection('different-blog')
  })

  test('rejects a target that was migrated from another blog', async () => {
    await pass()
    await expectRejection('different-blog', { source: (await fillErasable(emptyStore())).riak })
  })

  test.each<[string, (tokenId: string) => Promise<unknown>]>([
    ['a post was unpublished', () => edit(blog, fixture.other, { status: 'draft' })],
    ['a token was revoked', (id) => blog.tokens.revoke(id)],
    ['an account was added', () => blog.authors.add({ name: 'bo', role: 'admin' }, by)],
  ])('rejects a backup of the source from before %s', async (_, change) => {
    const { id } = await blog.tokens.create({ name: 'app', scope: 'write' })
    const backup = memoryRiak({ ...realClock(), nowMs: () => Date.now() - 60_000 }, 9)
    await pass({ target: backup })
    await change(id)
    await pass()
    await expectRejection('different-blog', { source: backup })
  })

  test('finds removed sites, and unregistered ones only by listing buckets', async () => {
    await blog.otherSites.add({ name: 'garden', url: 'https://garden.example' }, by, undefined)
    await blog.otherSites.remove('garden', by)
    for (const bucket of ['unregistered', '~doctor'])
      await source.put({ ...unknown, bucket }, text('x'))
    expect(await listRegisteredSites(source, 'blog')).toEqual(['blog', 'garden'])
    expect(await listStoredSites(readOnly(source))).toEqual(['blog', 'unregistered'])
  })

  test('the source client rejects writes', async () => {
    const riak = readOnly(source)
    await expect(riak.put(unknown, text('x'))).rejects.toThrow('read-only')
    await expect(riak.delete(unknown)).rejects.toThrow('read-only')
    await expect(riak.updateCounter(counter, 1)).rejects.toThrow('read-only')
  })
})
