import { readdirSync, readFileSync } from 'node:fs'

import { describe, expect, test } from 'vitest'

import { canonicalJson, hashId } from '../../../buckets/canonical-json.ts'
import { comments } from '../../../buckets/comments/bucket.ts'
import { nextClock, timeMsMax, withUnknown } from '../../../buckets/lattice.ts'
import {
  hasValidHash,
  makeRevision,
  isReference,
  revisions,
  type Revision,
} from '../../../buckets/posts/schema.ts'
import { posts } from '../../../buckets/posts/bucket.ts'
import { quarantine } from '../../../buckets/quarantine/bucket.ts'
import { bucketTypes, bucketTypesForRiakAdmin } from '../../../buckets/bucket-types.ts'
import { resolveSiblings } from '../../../buckets/bucket.ts'
import { slugs } from '../../../buckets/slugs/bucket.ts'
import { revisionOf } from '../../support/histories.ts'

const utf8 = new TextEncoder()
const golden = 'test/golden/schema.v1'

describe('values of schema version 1', () => {
  test('stored revision ids still match their content hash', () => {
    const stored = JSON.parse(readFileSync(`${golden}/posts.json`, 'utf8')) as never
    const parsed = posts.parse(utf8.encode(canonicalJson(stored)))
    if (parsed.kind !== 'value') throw new Error(parsed.reason)
    const inlineHeads = parsed.value.heads.filter((head): head is Revision => !isReference(head))
    expect(inlineHeads.length).toBeGreaterThan(0)
    for (const head of inlineHeads) expect(hasValidHash(head)).toBe(true)
  })

  test('a revision with a section, search fields and a list of authors keeps its id', () => {
    const parsed = revisions.parse(readFileSync(`${golden}/revisions-search-fields.json`))
    if (parsed.kind !== 'value') throw new Error(parsed.reason)
    expect(makeRevision(parsed.value)).toEqual(parsed.value)
    expect(parsed.value.conflicts).toMatchObject([{ field: 'kind', part: 'metaTitle' }])
  })
})

describe('parsing stored values', () => {
  const unreadable: readonly (readonly [string, Uint8Array, RegExp])[] = [
    ['empty input', new Uint8Array(0), /post: /],
    ['invalid UTF-8', Uint8Array.of(0xff, 0xfe, 0x7b), /post: /],
    ['invalid JSON', utf8.encode('{"schema":1,'), /post: /],
    ['a JSON array', utf8.encode('[1]'), /post: /],
    ['a newer schema', utf8.encode('{"schema":2}'), /schema 2 was written by a newer version/],
    ['a missing field', utf8.encode('{"schema":1,"id":"p"}'), /heads/],
    [
      'a post without heads',
      utf8.encode('{"schema":1,"id":"p","heads":[],"ancestors":[],"slugs":[],"places":[]}'),
      /heads/,
    ],
    ['a lone surrogate', utf8.encode('{"schema":1,"x":"\\ud800"}'), /post: /],
    ['an out-of-range number', utf8.encode('{"schema":1,"x":1e999}'), /post: /],
    [
      'excessive nesting',
      utf8.encode(`{"schema":1,"x":${'['.repeat(200_000)}${']'.repeat(200_000)}}`),
      /post: /,
    ],
  ]
  test.each(unreadable)('reports %s as unreadable', (_which, bytes, reason) => {
    const parsed = posts.parse(bytes)
    expect(parsed.kind).toBe('unreadable')
    expect(parsed.kind === 'unreadable' && parsed.reason).toMatch(reason)
  })

  test('merges readable siblings and reports the index of unreadable ones', () => {
    const value = slugs.encode({ schema: 1, claims: [{ postId: 'a', sinceMs: 1 }] })
    const other = slugs.encode({ schema: 1, claims: [{ postId: 'b', sinceMs: 2 }] })
    const resolved = resolveSiblings(slugs, [
      { value, isTombstone: false },
      { value: utf8.encode('?'), isTombstone: false },
      { value: new Uint8Array(0), isTombstone: true },
      { value: other, isTombstone: false },
    ])
    expect(resolved.value?.claims.map(({ postId }) => postId)).toEqual(['a', 'b'])
    expect(resolved.unreadable.map(({ index }) => index)).toEqual([1])
    expect(resolved).toMatchObject({ tombstones: 1, isUniform: false })
  })

  test('identical siblings need no write-back', () => {
    const value = slugs.encode({ schema: 1, claims: [{ postId: 'a', sinceMs: 1 }] })
    const sibling = { value, isTombstone: false }
    expect(resolveSiblings(slugs, [sibling, sibling]).isUniform).toBe(true)
    expect(resolveSiblings(slugs, [{ ...sibling, isTombstone: true }])).toMatchObject({
      value: undefined,
      tombstones: 1,
    })
  })
})

describe('bucket types', () => {
  test('use n_val 3 and allow siblings', () => {
    for (const { type, props } of bucketTypes) {
      expect(props.n_val).toBe(3)
      expect(props.allow_mult).toBe(true)
      if (type === 'counters') expect(props.datatype).toBe('counter')
      else expect(props).toMatchObject({ dvv_enabled: true, last_write_wins: false })
    }
  })

  test('every bucket type has a folder, except counters and revisions, and the README names every folder', () => {
    const folders = readdirSync('buckets', { withFileTypes: true })
      .filter(
        (entry) => entry.isDirectory() && !['text', 'listings', 'registry'].includes(entry.name),
      )
      .map((entry) => entry.name)
    const withoutFolder = bucketTypes
      .map(({ type }) => type)
      .filter((type) => !folders.includes(type))
    expect(withoutFolder.sort()).toEqual(['counters', 'revisions'])
    const readme = readFileSync('buckets/README.md', 'utf8')
    expect(folders.filter((folder) => !readme.includes(`\`${folder}\``))).toEqual([])
  })

  test('are formatted as single-line JSON for riak-admin', () => {
    const posts = bucketTypesForRiakAdmin().find(({ type }) => type === 'posts')!
    expect(JSON.parse(posts.json)).toMatchObject({ props: { allow_mult: true, n_val: 3 } })
    expect(posts.json).not.toContain('\n')
  })
})

describe('secondary indexes', () => {
  test('index posts by change time and status, and comments also by id', () => {
    const root = revisionOf({ title: 'A' }, [], { nowMs: 7 })
    const value = {
      schema: 1,
      id: 'p',
      heads: [root],
      ancestors: [],
      slugs: [],
      places: [],
    } as const
    expect(posts.indexes(value)).toEqual([
      { field: 'changed_int', value: '8' },
      { field: 'desk_bin', value: 'draft/8639999999999993/p' },
    ])
    const parsed = comments.parse(readFileSync(`${golden}/comments.json`))
    if (parsed.kind !== 'value') throw new Error(parsed.reason)
    expect(comments.indexes(parsed.value)).toEqual([
      { field: 'changed_int', value: '1764000000001' },
      { field: 'id_bin', value: parsed.value.id },
      { field: 'queue_bin', value: `pending/8638236000000000/${parsed.value.id}` },
    ])
  })
})

describe('revision ids', () => {
  const fields = revisionOf({ title: 'A', tags: ['b', 'a'] }).fields
  const revisionId = (more: Partial<Parameters<typeof makeRevision>[0]>): string =>
    makeRevision({
      parents: [],
      fields,
      author: 'ana',
      conflicts: [],
      clock: 1,
      savedAtMs: 1,
      ...more,
    }).id

  test('do not depend on clocks, nor on the order of parents and tags', () => {
    const [a, b] = ['a'.repeat(64), 'b'.repeat(64)]
    expect(revisionId({ clock: 9, savedAtMs: 9 })).toBe(revisionId({}))
    expect(revisionId({ parents: [b, a, b] })).toBe(revisionId({ parents: [a, b] }))
    expect(revisionId({ fields: { ...fields, tags: ['a', 'b', 'a'] } })).toBe(revisionId({}))
  })

  test('do depend on parents, fields and author', () => {
    const ids = [
      revisionId({}),
      revisionId({ author: 'ben' }),
      revisionId({ parents: ['a'.repeat(64)] }),
      revisionId({ fields: { ...fields, title: 'B' } }),
    ]
    expect(new Set(ids).size).toBe(4)
  })

  test('are SHA-256 over RFC 8785 JSON', () => {
    expect(canonicalJson({ b: 1e21, a: 'é\u0007"', c: [true, null, -0] })).toBe(
      '{"a":"é\\u0007\\"","b":1e+21,"c":[true,null,0]}',
    )
    expect(hashId({})).toBe('44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a')
  })
})

describe('hybrid clocks', () => {
  test('advance past every seen clock, even one in the future', () => {
    expect(nextClock(100, [5, 50])).toBe(101)
    expect(nextClock(100, [5_000])).toBe(5_001)
    expect(nextClock(100, [])).toBe(101)
    expect(nextClock(100, [timeMsMax])).toBe(timeMsMax)
  })
})

test('withUnknown merges unknown fields commutatively', () => {
  const [a, b] = [
    { id: 1, mood: 'a' },
    { id: 1, mood: 'b', only: 3 },
  ] as never[]
  const known = { id: 1 }
  expect(withUnknown(a!, b!, known)).toEqual({ id: 1, mood: 'b', only: 3 })
  expect(withUnknown(b!, a!, known)).toEqual({ id: 1, mood: 'b', only: 3 })
})

test('the quarantine encoding adds only a small header', () => {
  const bytes = new Uint8Array(1_000_000)
  const value = {
    schema: 1,
    type: 'posts',
    bucket: 'b',
    key: 'k',
    contentType: 'x',
    reason: 'r',
    copiedAtMs: 1,
    bytes,
  } as const
  expect(quarantine.encode(value).length).toBeLessThan(1_000_300)
})
