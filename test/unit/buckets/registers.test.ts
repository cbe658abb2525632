/** Merge laws and concurrent-write examples for the buckets built from registers and claims. */

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import { mergeAuthors, type AuthorValue } from '../../../buckets/authors/bucket.ts'
import {
  commentVersion,
  editText,
  effectiveStatus,
  mergeComments,
  moderate,
  newComment,
  textHash,
} from '../../../buckets/comments/bucket.ts'
import type { CommentStatus, CommentText, CommentValue } from '../../../buckets/comments/schema.ts'
import {
  autosave,
  mergeDrafts,
  archivedAutosaves,
  archiveVersions,
  retireVersions,
  activeAutosaves,
  draftBytesMax,
  type DraftValue,
} from '../../../buckets/drafts/bucket.ts'
import { withUnknown, type Register } from '../../../buckets/lattice.ts'
import { mergeMedia, type MediaValue } from '../../../buckets/media/bucket.ts'
import { writeRetractable } from '../../../buckets/retractable.ts'
import { defaultFields } from '../../../buckets/posts/fields/post-fields.ts'
import {
  mergeQuarantine,
  quarantineKey,
  quarantineCodec,
  type QuarantineValue,
} from '../../../buckets/quarantine/bucket.ts'
import {
  mergeSites,
  isListed,
  mergeOtherSites,
  type SiteValue,
  type OtherSitesValue,
} from '../../../buckets/sites/bucket.ts'
import { mergeReaders, type ReaderValue } from '../../../buckets/subscribers/reader.ts'
import {
  fromClaims,
  closedClaims,
  laterOpenClaims,
  mergeSlugs,
  owner,
  withSlugSuffix,
  type Claim,
  type SlugValue,
} from '../../../buckets/slugs/bucket.ts'
import { allows, isLive, mergeTokens, type TokenValue } from '../../../buckets/tokens/bucket.ts'
import { limits } from '../../../src/common/limits.ts'
import { mergeLaws } from '../../support/laws.ts'

const clock = fc.nat(4)
const word = fc.constantFrom('a', 'b', 'c')

function register<T>(value: fc.Arbitrary<T>): fc.Arbitrary<Register<T>> {
  return fc.record({ value, clock, by: word })
}

/** A time that may be absent. */
function optionalTime<Name extends string>(name: Name): fc.Arbitrary<{ [K in Name]?: number }> {
  return fc
    .option(clock, { nil: undefined })
    .map((ms) => (ms === undefined ? {} : { [name]: ms }) as never)
}

function without<T extends object, Name extends string & keyof T>(
  value: T,
  name: Name,
): Omit<T, Name> {
  const rest = Object.entries(value).filter(([each]) => each !== name)
  return Object.fromEntries(rest) as Omit<T, Name>
}

describe('comments', () => {
  const statuses = fc.constantFrom<CommentStatus>('approved', 'pending', 'spam', 'deleted')
  const texts: fc.Arbitrary<CommentText> = fc.record({
    author: word,
    email: fc.constant(''),
    url: fc.constant(''),
    body: word,
    clock,
  })
  const values: fc.Arbitrary<CommentValue> = fc.record({
    schema: fc.constant(1),
    id: fc.constant('c'),
    postId: fc.constant('p'),
    parent: fc.option(word),
    createdAtMs: clock,
    text: texts,
    moderation: fc.record({ status: statuses, judged: word, by: word, clock }),
  })
  mergeLaws(mergeComments, values)

  const text = (body: string, at: number): CommentText => ({
    author: 'ana',
    email: 'ana@example.org',
    url: '',
    body,
    clock: at,
  })
  const first = newComment(
    { id: 'c', postId: 'p', parent: null, createdAtMs: 10 },
    text('hello', 10),
    {
      status: 'pending',
      by: 'akismet',
    },
  )

  test('an edit concurrent with an approval is kept and becomes pending', () => {
    const seen = textHash(first.text)
    const approved = moderate(first, { status: 'approved', judged: seen, by: 'mo', clock: 21 })
    const edited = editText(first, text('hello, and buy this', 20))
    const merged = mergeComments(approved, edited)
    expect(effectiveStatus(approved)).toBe('approved')
    expect(merged.text.body).toBe('hello, and buy this')
    expect(effectiveStatus(merged)).toBe('pending')
    const again = moderate(merged, {
      status: 'approved',
      judged: textHash(merged.text),
      by: 'mo',
      clock: 30,
    })
    expect(effectiveStatus(again)).toBe('approved')
    // An older copy that turns up later changes nothing.
    expect(mergeComments(again, first)).toEqual(again)
  })

  test('a sent notification stays sent, even if an older server merges it', () => {
    const due = { ...first, tellAtMs: 1_764_000_000_000 }
    const notified = { ...first, tellAtMs: null }
    expect(mergeComments(due, notified).tellAtMs).toBeNull()
    expect(withUnknown<object>(due, notified, { schema: 1 })).toMatchObject({ tellAtMs: null })
  })

  test('an edit that changes nothing, or only its time, stays approved', () => {
    const approved = moderate(first, {
      status: 'approved',
      judged: textHash(first.text),
      by: 'mo',
      clock: 20,
    })
    expect(effectiveStatus(editText(approved, text('hello', 30)))).toBe('approved')
  })

  test('the stricter of two decisions with equal clocks wins', () => {
    const judged = textHash(first.text)
    const approved = moderate(first, { status: 'approved', judged, by: 'zoe', clock: 20 })
    const spam = moderate(first, { status: 'spam', judged, by: 'ann', clock: 20 })
    expect(mergeComments(approved, spam).moderation.status).toBe('spam')
  })

  test('the version increases with each edit and decision', () => {
    const judged = textHash(first.text)
    const decided = moderate(first, { status: 'approved', judged, by: 'mo', clock: 40 })
    const both = editText(decided, text('changed', 30))
    expect(commentVersion(decided) > commentVersion(first)).toBe(true)
    expect(commentVersion(both) > commentVersion(decided)).toBe(true)
  })
})

describe('slugs', () => {
  const claims: fc.Arbitrary<Claim> = fc
    .tuple(word, clock, optionalTime('untilMs'))
    .map(([postId, sinceMs, until]) => ({ postId, sinceMs, ...until }))
  const values: fc.Arbitrary<SlugValue> = fc.array(claims, { maxLength: 4 }).map(fromClaims)
  mergeLaws(mergeSlugs, values)

  test('the earlier of two concurrent claims wins', () => {
    const [one, two] = [
      fromClaims([{ postId: 'b', sinceMs: 5 }]),
      fromClaims([{ postId: 'a', sinceMs: 6 }]),
    ]
    const both = mergeSlugs(one, two)
    expect(owner(both)?.postId).toBe('b')
    expect(laterOpenClaims(both).map(({ postId }) => postId)).toEqual(['a'])
  })

  test('the smaller post id wins a tie', () => {
    const both = fromClaims([
      { postId: 'b', sinceMs: 5 },
      { postId: 'a', sinceMs: 5 },
    ])
    expect(owner(both)?.postId).toBe('a')
  })

  test('an open claim owns the slug; otherwise it redirects to the last owner', () => {
    const closed = fromClaims([
      { postId: 'a', sinceMs: 1, untilMs: 9 },
      { postId: 'b', sinceMs: 2, untilMs: 7 },
    ])
    expect(owner(closed)).toBeUndefined()
    expect(closedClaims(closed)[0]?.postId).toBe('a')
    expect(owner(mergeSlugs(closed, fromClaims([{ postId: 'c', sinceMs: 8 }])))?.postId).toBe('c')
  })

  test('a stale replica cannot close a renewed claim', () => {
    const again = fromClaims([{ postId: 'a', sinceMs: 9 }])
    const old = fromClaims([{ postId: 'a', sinceMs: 1, untilMs: 5 }])
    expect(owner(mergeSlugs(old, again))).toEqual({ postId: 'a', sinceMs: 9 })
  })

  test('the owner does not depend on the order of claims', async () => {
    await fc.assert(
      fc.property(fc.array(claims, { maxLength: 5 }), (list) => {
        expect(owner(fromClaims(list.toReversed()))).toEqual(owner(fromClaims(list)))
      }),
    )
  })

  test('a numbered slug stays within the length limit', () => {
    expect(withSlugSuffix('hello', 2)).toBe('hello-2')
    const long = withSlugSuffix('é'.repeat(limits.slugCharsMax), 12)
    expect(Array.from(long)).toHaveLength(limits.slugCharsMax)
    expect(long.endsWith('-12')).toBe(true)
  })
})

describe('tokens', () => {
  const values: fc.Arbitrary<TokenValue> = fc
    .tuple(
      fc.record({
        schema: fc.constant(1 as const),
        kind: fc.constantFrom('token' as const, 'session' as const),
        name: word,
        scope: fc.constantFrom('read' as const, 'write' as const, 'admin' as const),
        createdAtMs: clock,
      }),
      optionalTime('expiresAtMs'),
      optionalTime('revokedAtMs'),
      optionalTime('seenAtMs'),
      fc.record(
        { account: word, generation: word, agent: word, createdBy: word },
        { requiredKeys: [] },
      ),
    )
    .map(([value, expires, revoked, seen, session]) => ({
      ...value,
      ...expires,
      ...revoked,
      ...seen,
      ...session,
    }))
  mergeLaws(mergeTokens, values)

  test('a session keeps its latest use and earliest expiry', () => {
    const session: TokenValue = {
      schema: 1,
      kind: 'session',
      name: 'ana',
      scope: 'read',
      createdAtMs: 1,
      seenAtMs: 3,
      expiresAtMs: 9,
    }
    expect(mergeTokens(session, { ...session, seenAtMs: 7, expiresAtMs: 20 })).toMatchObject({
      seenAtMs: 7,
      expiresAtMs: 9,
    })
  })

  test('a revocation wins over concurrent writes', () => {
    const token: TokenValue = {
      schema: 1,
      kind: 'token',
      name: 't',
      scope: 'admin',
      createdAtMs: 1,
    }
    const merged = mergeTokens({ ...token, revokedAtMs: 5 }, { ...token, scope: 'read' })
    expect(merged).toMatchObject({ revokedAtMs: 5, scope: 'read' })
    expect(isLive(merged, 6)).toBe(false)
    expect(isLive({ ...token, expiresAtMs: 6 }, 6)).toBe(false)
    expect(isLive({ ...token, expiresAtMs: 6 }, 5)).toBe(true)
  })

  test('scopes nest', () => {
    const scopes = ['read', 'write', 'admin'] as const
    expect(scopes.map((has) => scopes.map((needs) => allows(has, needs)))).toEqual([
      [true, false, false],
      [true, true, false],
      [true, true, true],
    ])
  })
})

describe('authors', () => {
  const values: fc.Arbitrary<AuthorValue> = fc.record(
    {
      schema: fc.constant(1),
      name: fc.constant('ana'),
      id: fc.constantFrom('A', 'B', 'C'),
      createdAtMs: clock,
      role: register(
        fc.constantFrom('admin' as const, 'editor' as const, 'author' as const, 'none' as const),
      ),
      password: register(word),
      displayName: register(word),
      email: register(word),
      url: register(word),
      sessions: register(word),
      rivals: fc
        .uniqueArray(fc.record({ id: fc.constantFrom('D', 'E'), createdAtMs: clock }), {
          selector: ({ id }) => id,
          minLength: 1,
        })
        .map((rivals) => rivals.sort((a, b) => (a.id < b.id ? -1 : 1))),
    },
    {
      requiredKeys: [
        'schema',
        'name',
        'createdAtMs',
        'role',
        'password',
        'displayName',
        'email',
        'url',
      ],
    },
  )
  mergeLaws(mergeAuthors, values)

  test('the older of two accounts with one name wins, and the other is recorded', async () => {
    const [base] = (await fc.sample(values, { numRuns: 1 })) as [AuthorValue]
    const alone = without(base, 'rivals')
    const at = <T>(value: T, at: number): Register<T> => ({ value, clock: at, by: 'root' })
    const first = {
      ...alone,
      id: 'A',
      createdAtMs: 5,
      role: at('author' as const, 1),
      password: at('of the first', 1),
    }
    const second = {
      ...alone,
      id: 'B',
      createdAtMs: 9,
      role: at('admin' as const, 9),
      password: at('of the second', 9),
    }
    const changed = { ...second, password: at('changed', 99) }
    for (const merged of [mergeAuthors(first, second), mergeAuthors(changed, first)]) {
      expect(merged).toEqual({ ...first, rivals: [{ id: 'B', createdAtMs: 9 }] })
    }
  })

  test('a new session generation wins over an absent one', async () => {
    const [base] = (await fc.sample(values, { numRuns: 1 })) as [AuthorValue]
    const before = without({ ...base, id: 'A' }, 'sessions')
    const ended = { ...before, sessions: { value: 'g2', clock: 3, by: 'ana' } }
    expect(mergeAuthors(before, ended).sessions?.value).toBe('g2')
    expect(mergeAuthors(ended, before).sessions?.value).toBe('g2')
  })

  test('concurrent role and password changes both apply, and the lesser role wins a tie', async () => {
    const [base] = (await fc.sample(values, { numRuns: 1 })) as [AuthorValue]
    const at = <T>(value: T): Register<T> => ({ value, clock: 9, by: 'root' })
    const merged = mergeAuthors(
      { ...base, role: at('editor') },
      { ...base, role: at('admin'), password: at('new') },
    )
    expect(merged).toMatchObject({ role: { value: 'editor' }, password: { value: 'new' } })
  })
})

describe('sites', () => {
  const kindOrNone = fc.option(
    fc.record({
      type: fc.constant('object' as const),
      title: word,
      properties: fc.constant({}),
    }),
  )
  const values: fc.Arbitrary<SiteValue> = fc.record(
    {
      schema: fc.constant(1),
      title: register(word),
      about: register(word),
      stuff: register(fc.array(fc.record({ name: word, url: word }), { maxLength: 2 })),
      aboutPicture: register(word),
      language: register(word),
      spamSince: register(fc.option(fc.nat(3))),
      tagAddresses: fc.tuple(
        fc.record({ at: word, tag: word, clock: fc.nat(3) }, { requiredKeys: ['at', 'tag'] }),
      ),
      spamBefore: register(fc.nat(3)),
      kinds: fc.uniqueArray(fc.record({ name: word, schema: register(kindOrNone) }), {
        selector: ({ name }) => name,
      }),
    },
    { requiredKeys: ['schema'] },
  )
  mergeLaws(mergeSites, values)

  test('concurrent changes to different settings both apply', () => {
    const at = (value: string): Register<string> => ({ value, clock: 1, by: 'a' })
    expect(mergeSites({ schema: 1, title: at('T') }, { schema: 1, about: at('A') })).toEqual({
      schema: 1,
      title: at('T'),
      about: at('A'),
    })
  })
})

describe('notification preferences', () => {
  const post = fc.record({ id: word, wants: fc.boolean(), clock })
  const values: fc.Arbitrary<ReaderValue> = fc
    .record({
      schema: fc.constant(1 as const),
      posts: fc.uniqueArray(post, { minLength: 1, selector: ({ id }) => id }),
      wants: register(fc.boolean()),
      erasures: fc.subarray(['A', 'B'], { minLength: 1 }),
    })
    .chain((value) => optionalTime('askedMs').map((asked) => ({ ...value, ...asked })))
  mergeLaws(mergeReaders, values)

  test('an opt-out wins over an opt-in with the same clock', () => {
    const withChoice = (value: boolean): ReaderValue => ({
      schema: 1,
      wants: { value, clock: 5, by: '' },
    })
    expect(mergeReaders(withChoice(true), withChoice(false)).wants?.value).toBe(false)
    expect(mergeReaders(withChoice(true), { schema: 1 }).wants?.value).toBe(true)
  })
})

describe('other sites', () => {
  const site = fc
    .record({ name: word, url: register(word) })
    .chain((each) => optionalTime('removed').map((removed) => ({ ...each, ...removed })))
  const values: fc.Arbitrary<OtherSitesValue> = fc.record({
    schema: fc.constant(1),
    sites: fc.uniqueArray(site, { selector: ({ name }) => name }),
  })
  mergeLaws(mergeOtherSites, values)

  test('a legacy removal applies only to additions up to its clock', () => {
    const listed = (addedAt: number, removed?: number): OtherSitesValue => ({
      schema: 1,
      sites: [
        {
          name: 'garden',
          url: { value: 'https://garden.example', clock: addedAt, by: 'ana' },
          ...(removed === undefined ? {} : { removed }),
        },
      ],
    })
    const [removed, again] = [listed(1, 1), listed(2)]
    expect(removed.sites.map(isListed)).toEqual([false])
    expect(mergeOtherSites(removed, again).sites.map(isListed)).toEqual([true])
    expect(mergeOtherSites(removed, listed(1)).sites.map(isListed)).toEqual([false])
  })
})

describe('media', () => {
  const values: fc.Arbitrary<MediaValue> = fc.record(
    {
      schema: fc.constant(1),
      hash: fc.constant('0'.repeat(64)),
      byteLength: fc.nat(3),
      chunkCount: fc.nat(2),
      chunkBytes: fc.constantFrom(5, 10),
      contentType: word,
      generation: fc.integer({ min: 1, max: 2 }),
      names: fc.array(word, { maxLength: 3 }),
      shortName: word,
      added: fc.record({ atMs: fc.nat(3), by: word }),
      pixels: fc.tuple(fc.integer({ min: 1, max: 2 }), fc.integer({ min: 1, max: 2 })),
      formerly: fc.array(word, { maxLength: 3 }),
      uploadKeys: fc.array(word, { maxLength: 3 }),
      deleted: fc
        .tuple(fc.record({ value: fc.boolean(), clock: fc.nat(3), by: word }), word)
        .map(([write, nonce]) => writeRetractable(undefined, write, nonce)),
    },
    {
      requiredKeys: [
        ...(['schema', 'hash', 'byteLength', 'chunkCount', 'chunkBytes'] as const),
        ...(['contentType', 'names'] as const),
      ],
    },
  )
  mergeLaws(mergeMedia, values)

  test('a deletion wins over a later upload that has not seen it', async () => {
    const file = (await fc.sample(values, { seed: 1, numRuns: 1 }))[0]!
    const write = (seen: MediaValue | undefined, value: boolean, clock: number): MediaValue => ({
      ...file,
      deleted: writeRetractable(seen?.deleted, { value, clock, by: 'ann' }, 'nonce'),
    })
    const first = write(undefined, true, 1)
    const uploaded = write(first, false, 9)
    expect(mergeMedia(first, uploaded).deleted?.value).toBe(false)
    expect(mergeMedia(write(first, true, 2), uploaded).deleted?.value).toBe(true)
  })

  test('identical bytes uploaded under two names become one object with both names', () => {
    const value = (name: string): MediaValue => ({
      schema: 1,
      hash: '0'.repeat(64),
      byteLength: 3,
      chunkCount: 1,
      chunkBytes: 10,
      contentType: 'image/png',
      names: [name],
    })
    expect(mergeMedia(value('b.png'), value('a.png')).names).toEqual(['a.png', 'b.png'])
  })
})

describe('drafts', () => {
  const identity = { postId: 'p', author: 'ana' }
  const save = (
    before: DraftValue | undefined,
    body: string,
    replaces: readonly string[],
    at: number,
  ): DraftValue =>
    autosave(identity, before, {
      replaces,
      fields: { ...defaultFields, body },
      basedOn: [],
      clock: at,
      savedAtMs: at,
    })

  const headIds = (value: DraftValue | undefined): readonly string[] =>
    value?.heads.map(({ id }) => id) ?? []

  /** One author edits in two tabs that sometimes see each other's autosaves, and sometimes archives them. */
  const values = fc
    .array(fc.tuple(fc.constantFrom('alone', 'after', 'aside'), word), {
      minLength: 1,
      maxLength: 6,
    })
    .map((saves) =>
      saves.reduce<DraftValue | undefined>((value, [how, body], n) => {
        const versions = how === 'alone' ? [] : headIds(value)
        const now = { clock: n, savedAtMs: n }
        return how === 'aside' && value !== undefined
          ? archiveVersions(identity, value, { versions, ...now })
          : save(value, body, versions, n)
      }, undefined)!,
    )
  mergeLaws(mergeDrafts, values)

  test('an autosave replaces the one before it; two windows keep both texts', () => {
    const first = save(undefined, 'one', [], 1)
    const second = save(first, 'one two', [first.heads[0]!.id], 2)
    const other = save(first, 'one three', [first.heads[0]!.id], 3)
    expect(second.heads.map(({ fields }) => fields.body)).toEqual(['one two'])
    const merged = mergeDrafts(second, other)
    expect(merged.heads.map(({ fields }) => fields.body)).toEqual(['one two', 'one three'])
    expect(mergeDrafts(merged, first)).toEqual(merged)
  })

  const bodies = (versions: readonly { fields: { body: string } }[]): readonly string[] =>
    versions.map(({ fields }) => fields.body)

  test('an archived autosave is kept, and a stale replica does not reactivate it', () => {
    const first = save(undefined, 'one', [], 1)
    const archived = archiveVersions(identity, first, {
      versions: headIds(first),
      clock: 2,
      savedAtMs: 2,
    })
    const merged = mergeDrafts(archived, first)
    expect([bodies(activeAutosaves(merged)), bodies(archivedAutosaves(merged))]).toEqual([
      [],
      ['one'],
    ])
    const discarded = retireVersions(identity, merged, {
      versions: [archivedAutosaves(merged)[0]!.id],
      clock: 3,
      savedAtMs: 3,
    })
    expect(archivedAutosaves(mergeDrafts(discarded, merged))).toEqual([])
  })

  test('archives up to ten autosaves from earlier sessions, within the size limit', () => {
    const startSession = (value: DraftValue | undefined, body: string, at: number): DraftValue => {
      const replaces = value === undefined ? [] : activeAutosaves(value).map(({ id }) => id)
      const fields = { ...defaultFields, body }
      const now = { clock: at, savedAtMs: at }
      const before = value && archiveVersions(identity, value, { versions: replaces, ...now })
      return autosave(identity, before, { replaces, fields, basedOn: [], ...now })
    }
    let value: DraftValue | undefined
    for (let at = 1; at <= 15; at++) value = startSession(value, `sitting ${at}`, at)
    expect(bodies(activeAutosaves(value!))).toEqual(['sitting 15'])
    expect(bodies(archivedAutosaves(value!))).toEqual(
      Array.from({ length: 10 }, (_, n) => `sitting ${14 - n}`),
    )
    const long = 'é'.repeat(draftBytesMax / 5)
    value = startSession(startSession(value, `1${long}`, 16), `2${long}`, 17)
    expect(bodies(archivedAutosaves(value)).map((body) => body.slice(0, 10))).toContain(
      '1ééééééééé',
    )
    value = startSession(value, `3${long}`, 18)
    expect(bodies(archivedAutosaves(value))).toEqual([`2${long}`])
    expect(JSON.stringify(value).length).toBeLessThan(limits.objectBytesMax)
  })
})

describe('quarantine', () => {
  const bytes = fc.uint8Array({ maxLength: 3 })
  const values: fc.Arbitrary<QuarantineValue> = fc.record({
    schema: fc.constant(1),
    type: word,
    bucket: word,
    key: word,
    contentType: word,
    reason: word,
    copiedAtMs: clock,
    bytes,
  })
  mergeLaws(mergeQuarantine, values)

  test('arbitrary bytes round-trip, including newlines', async () => {
    await fc.assert(
      fc.property(values, fc.uint8Array({ maxLength: 40 }), (value, damaged) => {
        const whole = { ...value, bytes: damaged }
        expect(quarantineCodec.parse(quarantineCodec.encode(whole))).toEqual({
          kind: 'value',
          value: whole,
        })
      }),
    )
  })

  test('the key depends on both the location and the bytes', () => {
    const at = { type: 'posts', bucket: 'b', key: 'k', bytes: Uint8Array.of(1, 2) }
    expect(quarantineKey({ ...at })).toBe(quarantineKey(at))
    expect(quarantineKey({ ...at, key: 'l' })).not.toBe(quarantineKey(at))
    expect(quarantineKey({ ...at, bytes: Uint8Array.of(1) })).not.toBe(quarantineKey(at))
  })
})
