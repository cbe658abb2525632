import * as fc from 'fast-check'
import { afterAll, describe, expect, test } from 'vitest'
import { comments } from '../../../buckets/comments/bucket.ts'
import { latestSlugClaims, posts } from '../../../buckets/posts/bucket.ts'
import { view } from '../../../buckets/posts/view.ts'
import { slugs } from '../../../buckets/slugs/bucket.ts'
import { commentRows, postRows } from '../../../mapreduce/rows.ts'
import { javascriptSource } from '../../../mapreduce/job.ts'
import { ringpostModule } from '../../../mapreduce/ringpost-mapreduce.ts'
import type { MapName, MappedObject } from '../../../mapreduce/ringpost-mapreduce.ts'
import { damagedObject, validObject } from '../../support/mapreduce-arbitraries.ts'
import {
  javascriptValue,
  mapCases,
  mapNames,
  sortedRows,
  buildPhaseArgs,
} from '../../support/mapreduce-cases.ts'
import { openPhase } from '../../support/quickjs.ts'
import type { JsonValue } from '../../../src/common/encoding/json.ts'

/** The function for objects of each bucket type. */
const mapByType: Readonly<Record<string, MapName>> = {
  posts: 'map_posts',
  comments: 'map_threads',
  slugs: 'map_slugs',
}

function runMap(object: MappedObject, map: MapName): readonly JsonValue[] {
  return sortedRows(ringpostModule.map[map](object))
}

function isUnresolved(rows: readonly JsonValue[]): boolean {
  const [row] = rows
  return rows.length === 1 && Array.isArray(row) && row[0] === 'unresolved' && row.length === 4
}

/** The rows that the store derives, or undefined if the value is unreadable or needs other revisions. */
function storeRows({ type, key, values }: MappedObject): readonly JsonValue[] | undefined {
  const bytes = values![0]!.value
  if (type === 'comments') {
    const parsed = comments.parse(bytes)
    return parsed.kind === 'value' ? commentRows(parsed.value) : undefined
  }
  if (type === 'slugs') {
    const parsed = slugs.parse(bytes)
    if (parsed.kind !== 'value') return undefined
    return parsed.value.claims.map((claim) => claimRow(key, claim.postId, claim))
  }
  const parsed = posts.parse(bytes)
  if (parsed.kind !== 'value') return undefined
  const post = parsed.value
  const seen = view(post, new Map())
  if (seen === undefined || seen.isPending || post.heads.length > 1) return undefined
  return [
    ...postRows({ ...post, fields: seen.fields, clock: seen.clock }),
    ...latestSlugClaims(post.slugs).map((held) => claimRow(held.slug, post.id, held)),
    ...seen.fields.aliases.map((path) =>
      claimRow(`alias/${path}`, post.id, { sinceMs: 0, untilMs: 0 }),
    ),
  ] as readonly JsonValue[]
}

function claimRow(
  key: string,
  postId: string,
  times: { sinceMs: number; untilMs?: number },
): JsonValue {
  return ['slug', key, postId, times.sinceMs, times.untilMs ?? null]
}

describe('map functions compared with the store', () => {
  test('return the same rows for valid values', async () => {
    await fc.assert(
      fc.property(validObject, (object) => {
        const rows = runMap(object, mapByType[object.type]!)
        const stored = Buffer.from(object.values![0]!.value).toString('utf8')
        // Values that a JavaScript phase cannot distinguish from corruption are left to the store.
        if (/\ufffd|\\ud/i.test(stored)) expect(isUnresolved(rows)).toBe(true)
        else expect(text(rows)).toBe(text(sortedRows(storeRows(object)!)))
      }),
      { numRuns: 300 },
    )
  })

  test('return the same rows, or unresolved, for corrupt values', async () => {
    await fc.assert(
      fc.property(damagedObject, (object) => {
        const rows = runMap(object, mapByType[object.type]!)
        const expected = storeRows(object)
        if (expected === undefined) expect(isUnresolved(rows)).toBe(true)
        else if (!isUnresolved(rows)) expect(text(rows)).toBe(text(sortedRows(expected)))
      }),
      { numRuns: 1_000 },
    )
  })

  test('return the same rows, or unresolved, for the golden cases', () => {
    const singleValueCases = mapCases.filter(
      ({ object: { values } }) => values?.length === 1 && !values[0]!.isTombstone,
    )
    expect(singleValueCases.length).toBeGreaterThan(100)
    for (const { name, object, rows } of singleValueCases) {
      const map = mapByType[object.type]!
      const expected = storeRows(object)
      if (expected === undefined) expect(isUnresolved(rows[map]), name).toBe(true)
      else if (!isUnresolved(rows[map]))
        expect(text(rows[map]), name).toBe(text(sortedRows(expected)))
    }
  })

  test('map_tags and map_months return the matching subset of map_posts', async () => {
    await fc.assert(
      fc.property(validObject, (object) => {
        const all = runMap(object, 'map_posts')
        if (isUnresolved(all)) return
        const wanted = (test: (index: string) => boolean): readonly JsonValue[] =>
          all.filter((row) => Array.isArray(row) && row.length === 6 && test(String(row[0])))
        expect(runMap(object, 'map_tags')).toEqual(wanted((index) => index.startsWith('tag/')))
        expect(runMap(object, 'map_months')).toEqual(
          wanted((index) => /^(all$|month\/)/.test(index)),
        )
      }),
    )
  })
})

describe('JavaScript map functions match TypeScript', async () => {
  const phases = new Map(
    await Promise.all(
      mapNames.map(async (map) => [map, await openPhase(javascriptSource(map))] as const),
    ),
  )
  afterAll(() => {
    for (const phase of phases.values()) phase.close()
  })
  const inJavascript = (object: MappedObject, map: MapName): readonly JsonValue[] => {
    const { keyData, arg } = buildPhaseArgs(object)
    const given = phases.get(map)!.call(javascriptValue(object), keyData, arg)
    return sortedRows(given as readonly JsonValue[])
  }

  test.each([
    ['for valid values', validObject, 100],
    ['for corrupt values', damagedObject, 200],
  ] as const)('%s', async (_what, objects, numRuns) => {
    await fc.assert(
      fc.property(objects, fc.constantFrom(...mapNames), (object, other) => {
        for (const map of [mapByType[object.type]!, other]) {
          expect(text(inJavascript(object, map))).toBe(text(runMap(object, map)))
        }
      }),
      { numRuns },
    )
  })
})

describe('reduce_rows', () => {
  const reduce = ringpostModule.reduce.reduce_rows

  test('is independent of batching and order when re-reducing', async () => {
    await fc.assert(
      fc.property(
        fc.array(anyRow, { maxLength: 30 }),
        fc.integer({ min: 1, max: 7 }),
        fc.array(fc.nat(), { minLength: 30, maxLength: 30 }),
        (rows, batch, random) => {
          const shuffled = rows
            .map((row, index) => ({ row, at: random[index]! }))
            .sort((a, b) => a.at - b.at)
            .map(({ row }) => row)
          let reduced: readonly JsonValue[] = []
          for (let from = 0; from < shuffled.length; from += batch) {
            reduced = reduce([...reduced, ...shuffled.slice(from, from + batch)])
          }
          expect(text(reduced)).toBe(text(reduce(rows)))
          expect(text(reduce(reduced))).toBe(text(reduced))
        },
      ),
    )
  })

  test('loses no row and adds none', async () => {
    await fc.assert(
      fc.property(fc.array(anyRow, { maxLength: 30 }), (rows) => {
        const names = (given: readonly JsonValue[]): ReadonlySet<string> =>
          new Set(given.map((row) => JSON.stringify(reduce([row])[0])))
        expect(names(reduce(rows))).toEqual(names(rows))
        expect(reduce(rows)).toHaveLength(names(rows).size)
      }),
    )
  })

  test('converts not_found results to unresolved rows', () => {
    const found = { bucket: 'blog', key: 'k', keydata: 'k' }
    expect(
      reduce([{ not_found: { bucket_type: 'posts', ...found } }, { not_found: found }]),
    ).toEqual([
      ['unresolved', 'default', 'blog', 'k'],
      ['unresolved', 'posts', 'blog', 'k'],
    ])
  })

  test('keeps other values after the rows', () => {
    const row = ['a', 'b', 1]
    expect(reduce([{ x: 1 }, row, 'text', [['nested']], 1.5, { x: 1 }])).toEqual([
      row,
      'text',
      1.5,
      [['nested']],
      { x: 1 },
    ])
  })
})

const cell = fc.oneof(
  fc.string({ unit: 'binary', maxLength: 3 }),
  fc.constantFrom('a', '😀', '\uff61', '"'),
  fc.maxSafeInteger(),
  fc.constantFrom(0, 1, null, true),
)
const anyRow: fc.Arbitrary<JsonValue> = fc.oneof(
  fc.array(cell, { minLength: 3, maxLength: 6 }),
  fc.constantFrom<JsonValue>(
    ['a', 'b', 1],
    ['a', 'b', 2],
    { x: 1 },
    { not_found: { bucket: 'b', key: 'k', keydata: null } },
    'text',
    [[]],
  ),
)

/** Rows are compared as JSON, in which `-0` is `0`. */
function text(rows: readonly JsonValue[]): string {
  return JSON.stringify(rows)
}
