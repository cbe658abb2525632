/** Generates valid and corrupt stored objects for MapReduce property tests. */

import * as fc from 'fast-check'
import {
  editText,
  moderate,
  newComment,
  textHash,
  comments,
} from '../../buckets/comments/bucket.ts'
import type { CommentStatus, CommentText } from '../../buckets/comments/schema.ts'
import { joinByline } from '../../buckets/names.ts'
import type { Crosspost, PostFields } from '../../buckets/posts/fields/post-fields.ts'
import {
  addMemberships,
  addRevision,
  holdSlug,
  newPost,
  posts,
} from '../../buckets/posts/bucket.ts'
import { makeRevision, type PostValue, type Revision } from '../../buckets/posts/schema.ts'
import { slugs } from '../../buckets/slugs/bucket.ts'
import { deriveMemberships } from '../../mapreduce/rows.ts'
import type { MappedObject } from '../../mapreduce/ringpost-mapreduce.ts'

/** Text in many scripts. Excludes lone surrogates, which the codecs never write. */
const text = (maxLength: number): fc.Arbitrary<string> =>
  fc.oneof(
    fc.string({ maxLength }),
    fc.string({ unit: 'grapheme', maxLength }),
    fc.string({ unit: 'binary', maxLength }),
    fc.constantFrom(
      '',
      '"\\\b\f\n\r\t/',
      '\u0000\u0001\u001f\u007f\u2028',
      '😀\uff61é',
      '__proto__',
    ),
  )
const timeMs = fc.integer({ min: -62_167_219_200_000, max: 253_402_300_799_999 })
const clock = fc.integer({ min: 0, max: 8_640_000_000_000_000 })

const original: Crosspost = { site: 'other', post: 'id', title: '' }

/** Lists of names that are full of separators, quotes and backslashes. */
export const authorNames: fc.Arbitrary<string[]> = fc.array(
  fc
    .array(
      fc.constantFrom(...'Al Bo É cy Al, É, and & Jr. (Lab, x) (y) "Z" " \\ \\and ,\\'.split(' ')),
      {
        minLength: 1,
        maxLength: 4,
      },
    )
    .map((words) => words.join(' ')),
  { minLength: 1, maxLength: 3 },
)

const ownFields: fc.Arbitrary<PostFields> = fc.record({
  title: text(10),
  body: text(300),
  summary: text(5),
  tags: fc.array(text(8), { maxLength: 6 }),
  slug: text(8),
  status: fc.constantFrom('published', 'published', 'published', 'draft', 'deleted'),
  kind: fc.constantFrom('post', 'post', 'post', 'page'),
  author: fc.oneof(
    text(5),
    authorNames.map((names) => joinByline(names) ?? names.join(', ')),
    fc.constantFrom(
      'Ana Lund, BEN-, ana  lund',
      ' É. Roy, Jr.',
      '?, ',
      '"Al, Bo and É"',
      '"Al" and "Bo"',
      'Al and Bo, & É (X, Y and Z), and C) & (D',
    ),
  ),
  pinned: fc.boolean(),
  unlisted: fc.constantFrom(false, false, false, true),
  publishedAt: fc.option(
    timeMs.map((ms) => new Date(ms).toISOString()),
    { freq: 8 },
  ),
  aliases: fc.array(text(12), { maxLength: 2 }),
})

const fields: fc.Arbitrary<PostFields> = fc
  .tuple(
    ownFields,
    fc.constantFrom<Pick<PostFields, 'carries'>>(
      {},
      {},
      {},
      { carries: original },
      { carries: { ...original, hiddenBy: 'post' } },
    ),
  )
  .map(([own, crosspost]) => ({ ...own, ...crosspost }))

/** A post with one head after one or more saves, with slugs and memberships recorded as the store does. */
export const storedPost: fc.Arbitrary<PostValue> = fc
  .record({
    id: text(10).filter((id) => id !== ''),
    saves: fc.array(fc.record({ fields, rest: fc.integer({ min: 1, max: 10 ** 9 }) }), {
      minLength: 1,
      maxLength: 4,
    }),
    startMs: fc.integer({ min: 0, max: 2 ** 45 }),
    newer: fc.option(fc.jsonValue({ maxDepth: 3 }), { freq: 2, nil: undefined }),
  })
  .map(({ id, saves, startMs, newer }) => {
    let value: PostValue | undefined
    let parents: readonly Revision[] = []
    let savedAtMs = startMs
    for (const save of saves) {
      savedAtMs += save.rest
      const revision = makeRevision({
        parents: parents.map((parent) => parent.id),
        fields: save.fields,
        author: 'ana',
        conflicts: [],
        clock: savedAtMs + 1,
        savedAtMs,
      })
      const saved = value === undefined ? newPost(id, revision) : addRevision(value, revision)
      const slug = revision.fields.status === 'deleted' ? '' : revision.fields.slug
      const placed = addMemberships(saved, deriveMemberships(revision.fields))
      value = { ...placed, slugs: holdSlug(placed.slugs, slug, revision.clock) }
      parents = [revision]
    }
    return { ...value!, ...(newer === undefined ? {} : { newer }) }
  })

const commentText: fc.Arbitrary<CommentText> = fc.record({
  author: text(8),
  email: text(8),
  url: text(8),
  body: text(150),
  clock,
})
const status = fc.constantFrom<CommentStatus>('approved', 'pending', 'spam', 'deleted')

export const storedComment = fc
  .record({
    of: fc.record({
      id: text(10).filter((id) => id !== ''),
      postId: text(10).filter((id) => id !== ''),
      parent: fc.option(text(5)),
      createdAtMs: timeMs,
    }),
    first: commentText,
    isFresh: fc.boolean(),
    verdict: status,
    edit: fc.option(commentText),
    decision: fc.option(fc.record({ status, clock, isOfFirst: fc.boolean() })),
  })
  .map(({ of, first, isFresh, verdict, edit, decision }) => {
    const original =
      isFresh && of.createdAtMs >= 0 ? { ...first, clock: of.createdAtMs + 1 } : first
    const created = newComment(of, original, { status: verdict, by: 'server' })
    const edited = edit === null ? created : editText(created, edit)
    if (decision === null) return edited
    const judged = textHash(decision.isOfFirst ? original : edited.text)
    return moderate(edited, { status: decision.status, judged, by: 'ben', clock: decision.clock })
  })

const storedSlug = fc.record({
  schema: fc.constant(1 as const),
  claims: fc.array(
    fc.record(
      { postId: text(8).filter((id) => id !== ''), sinceMs: timeMs, untilMs: timeMs },
      { requiredKeys: ['postId', 'sinceMs'] },
    ),
    { maxLength: 3 },
  ),
})

function toMappedObject(type: string, bytes: Uint8Array): MappedObject {
  const values = [{ value: bytes, isTombstone: false }]
  return { type, bucket: 'blog', key: 'key/😀', values }
}

/** An object encoded by its bucket's codec. */
export const validObject: fc.Arbitrary<MappedObject> = fc.oneof(
  storedPost.map((value) => toMappedObject('posts', posts.encode(value))),
  storedComment.map((value) => toMappedObject('comments', comments.encode(value))),
  storedSlug.map((value) => toMappedObject('slugs', slugs.encode(value))),
)

type Damage = (text: string) => Uint8Array

const junk: fc.Arbitrary<string> = fc.oneof(
  fc.constantFrom(
    'null',
    '-1',
    '1.5',
    '1e3',
    '1.0',
    '0.1e1',
    '-0',
    '1e400',
    '""',
    '[]',
    '{}',
    '[null]',
  ),
  fc.constantFrom(
    '"\\ud83d"',
    '"\ufffd"',
    '01',
    '1.',
    '+1',
    '.5',
    'NaN',
    "'x'",
    '"\\x"',
    '"\\u+041"',
    '"\t"',
  ),
  fc.jsonValue({ maxDepth: 2 }).map((value) => JSON.stringify(value)),
)

/** Replaces one JSON value. */
const replaceValue: fc.Arbitrary<Damage> = fc
  .tuple(fc.nat(), junk)
  .map(([pick, value]) => (json) => {
    const values = [...json.matchAll(/:("(?:[^"\\]|\\.)*"|-?\d+|null|\[\]|\{\})/g)]
    const found = values[pick % values.length]
    if (found === undefined) return Buffer.from(json)
    const at = found.index + 1
    return Buffer.from(json.slice(0, at) + value + json.slice(at + found[0].length - 1))
  })

/** Renames one JSON key, so that a field is missing and another is unknown or duplicated. */
const renameKey: fc.Arbitrary<Damage> = fc
  .tuple(fc.nat(), fc.constantFrom('x', 'id', 'clock', 'isReference', '__proto__'))
  .map(([pick, name]) => (json) => {
    const names = [...json.matchAll(/"(\w+)":/g)]
    const found = names[pick % names.length]
    if (found === undefined) return Buffer.from(json)
    const end = found.index + found[0].length
    return Buffer.from(`${json.slice(0, found.index)}"${name}":${json.slice(end)}`)
  })

const bytesChanged: fc.Arbitrary<Damage> = fc
  .record({ at: fc.nat(), bytes: fc.uint8Array({ maxLength: 3 }), taken: fc.nat(3) })
  .map(({ at, bytes, taken }) => (json) => {
    const stored = Buffer.from(json)
    const from = at % (stored.length + 1)
    return Buffer.concat([stored.subarray(0, from), bytes, stored.subarray(from + taken)])
  })

const punctuation: fc.Arbitrary<Damage> = fc
  .tuple(
    fc.nat(),
    fc.constantFrom(',', ' ', '\n', '{', '}', '[', ']', '"', ':', '1', '\u00a0', '/**/'),
  )
  .map(([pick, mark]) => (json) => {
    const delimiters = [...json.matchAll(/[{}[\]:,]/g)]
    const at = (delimiters[pick % delimiters.length]?.index ?? 0) + (pick % 2)
    return Buffer.from(json.slice(0, at) + mark + json.slice(at))
  })

/** An object as left by disk corruption, another client or a newer version. */
export const damagedObject: fc.Arbitrary<MappedObject> = fc
  .tuple(validObject, fc.oneof(replaceValue, replaceValue, renameKey, bytesChanged, punctuation))
  .map(([object, damage]) => {
    const stored = Buffer.from(object.values![0]!.value).toString('utf8')
    return toMappedObject(object.type, damage(stored))
  })
