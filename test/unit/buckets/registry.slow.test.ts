/** What holds for every kind in the registry, apart from the store. See also `test/unit/store/record-kinds.test.ts`. */

import { readdirSync } from 'node:fs'

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import { bucketTypes } from '../../../buckets/bucket-types.ts'
import type { Bucket, Parsed } from '../../../buckets/bucket.ts'
import { KeyPattern } from '../../../buckets/registry/key-pattern.ts'
import { recordKinds } from '../../../buckets/registry/kinds.ts'
import {
  findDeletingAccount,
  findDeletingPost,
  getErasureRule,
  getPatterns,
  isExported,
  loadBucket,
  matchKinds,
} from '../../../buckets/registry/lookup.ts'
import { exportedTypes } from '../../../buckets/registry/record-kind.ts'
import { deletionRules } from '../../../src/import-export/migrate/deletions.ts'
import { mergeLaws } from '../../support/laws.ts'
import { examplesFolder, listExamples, storedExamples } from '../../support/stored-examples.ts'
import { rounds } from '../../support/rounds.ts'

const kinds = await Promise.all(
  recordKinds.map(async (kind) => ({ name: kind.name, kind, bucket: await loadBucket(kind) })),
)

describe('a key pattern', () => {
  test.each([
    ['deliveries/:post', 'deliveries/P', { post: 'P' }],
    ['deliveries/:post', 'deliveries/P/more', undefined],
    ['deliveries/:post', 'deliveries/', undefined],
    [':post/:account', 'P/a/b', { post: 'P', account: 'a/b' }],
    [':hash-older', `${'a'.repeat(64)}-older`, {}],
    [':hash', 'copy', undefined],
    ['tag/*', 'tag/a/b\nc', {}],
    ['a.b', 'a-b', undefined],
  ])('%s matches %j as %j', (pattern, key, parts) => {
    expect(new KeyPattern(pattern).match(key)).toEqual(parts)
  })
})

describe('the registry', () => {
  test('declares every bucket that the buckets folder exports', async () => {
    const declared = new Set<unknown>(kinds.map(({ bucket }) => bucket))
    const undeclared: string[] = []
    for (const file of readdirSync('buckets', { recursive: true, encoding: 'utf8' })) {
      if (!file.endsWith('.ts')) continue
      const exports = (await import(`${process.cwd()}/buckets/${file}`)) as object
      for (const [name, value] of Object.entries(exports) as [string, unknown][]) {
        const isBucket = value instanceof Object && 'props' in value && 'merge' in value
        if (isBucket && !declared.has(value)) undeclared.push(`${name} in buckets/${file}`)
      }
    }
    expect(undeclared).toEqual([])
  })

  test('has unique names', () => {
    expect(new Set(kinds.map(({ name }) => name)).size).toBe(kinds.length)
  })

  test('uses exactly the bucket types that are created on a cluster', () => {
    expect(new Set(recordKinds.map(({ bucket }) => bucket.type))).toEqual(
      new Set(bucketTypes.map(({ type }) => type)),
    )
  })

  test('exports exactly the bucket types of the export format', () => {
    expect(new Set(recordKinds.filter(isExported).map(({ bucket }) => bucket.type))).toEqual(
      new Set(exportedTypes),
    )
  })

  test('has a kind for every file of stored examples', () => {
    expect(storedExamples.map(({ file }) => file).sort()).toEqual(
      readdirSync(examplesFolder).sort(),
    )
    expect(storedExamples.filter((example) => matchKinds(example).length !== 1)).toEqual([])
  })

  test('agrees with the migration on which kinds need a deletion rule', () => {
    const needsRule = recordKinds.filter((kind) => {
      if (kind.deletion !== 'erasure') return kind.deletion === 'routine'
      return (
        getErasureRule(kind, 'post') !== 'delete' && getErasureRule(kind, 'person') !== 'delete'
      )
    })
    expect(Object.keys(deletionRules).sort()).toEqual(needsRule.map(({ name }) => name).sort())
  })
})

describe.each(kinds)('the declaration of $name', ({ kind }) => {
  const [post, person] = [getErasureRule(kind, 'post'), getErasureRule(kind, 'person')]
  const sampleKeys = kind.keys.map((pattern) => ({
    type: kind.bucket.type,
    key: pattern.replace(/:[a-z]+|\*/g, (name) => (name === ':hash' ? 'f'.repeat(64) : 'x')),
  }))

  test('has a stored example', () => {
    expect(listExamples(kind)).not.toEqual([])
  })

  test('shares no key with another kind', () => {
    for (const at of sampleKeys)
      expect(matchKinds(at).map((match) => match.kind.name)).toEqual([kind.name])
  })

  test('does not keep a key that names an erased post or account', () => {
    const patterns = kind.keys.join(' ')
    expect(post === 'keep' && patterns.includes(':post')).toBe(false)
    expect(person === 'keep' && patterns.includes(':account')).toBe(false)
  })

  test('has keys that erasure deletes if and only if its rule is delete', () => {
    for (const at of sampleKeys) {
      expect(findDeletingPost(at) !== undefined).toBe(post === 'delete')
      expect(findDeletingAccount(at) !== undefined).toBe(person === 'delete')
    }
    // The keys of a post are found by their prefix.
    const startsWithPost = getPatterns(kind).every(({ text, prefix }) =>
      `${text}/`.startsWith(`${prefix}:post/`),
    )
    expect(post !== 'delete' || startsWithPost).toBe(true)
    expect(kind.deletion === 'never' && [post, person].includes('delete')).toBe(false)
  })
})

function parse(bucket: Bucket<unknown>, text: string): object {
  const parsed = bucket.parse(new TextEncoder().encode(text))
  if (parsed.kind !== 'value') throw new Error(parsed.reason)
  return parsed.value as object
}

const format = (bucket: Bucket<unknown>, value: unknown): string =>
  new TextDecoder().decode(bucket.encode(value))

/** Replaces the last character, or the last digit of a timestamp, so that ids, hashes and dates can remain valid. */
function listNearbyStrings(text: string): string[] {
  return ['0', '1', 'f'].map((character) => text.replace(/.?(?=Z$)|.?$/u, character))
}

type Change = (value: unknown) => unknown

const isContainer = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !(value instanceof Uint8Array)

/**
 * Each change replaces one number, flag or string of the example, or removes one element or field.
 *
 * @param enumValues - further replacements for every string.
 */
function listChanges(example: unknown, enumValues: readonly string[] = []): Change[] {
  const replaceWith = (...values: unknown[]): Change[] => values.map((value) => () => value)
  if (typeof example === 'number') return replaceWith(example + 1, example + 2)
  if (typeof example === 'boolean') return replaceWith(!example)
  if (typeof example === 'string') return replaceWith(...listNearbyStrings(example), ...enumValues)
  if (!isContainer(example)) return []
  const nested = Object.entries(example)
    .filter(([name]) => name !== 'schema')
    .flatMap(([name, field]) =>
      listChanges(field, enumValues).map((change): Change => (value) => {
        if (!isContainer(value)) return value
        const copy = Array.isArray(value) ? [...value] : { ...value }
        return Object.assign(copy, { [name]: change(value[name]) })
      }),
    )
  // Removals come last, because the other changes need the original indexes and fields.
  if (Array.isArray(example)) return [...nested, (value) => (value as unknown[]).slice(1)]
  const removals = Object.keys(example).map(
    (name): Change =>
      (value) =>
        Object.fromEntries(Object.entries(value as object).filter(([other]) => other !== name)),
  )
  return [...nested, ...removals]
}

const parsedExamples = kinds.flatMap(({ kind, bucket }) =>
  bucket === undefined ? [] : listExamples(kind).map((example) => ({ ...example, bucket })),
)

describe.each(parsedExamples)('the stored example $file', ({ bucket, text }) => {
  const value = parse(bucket, text)

  test('round-trips byte for byte', () => {
    expect(format(bucket, value)).toBe(text)
    expect(bucket.merge(value, value)).toEqual(value)
  })

  test('preserves unknown fields', () => {
    const newer = parse(bucket, format(bucket, { ...value, later: { x: 1 } }))
    const merged = parse(bucket, format(bucket, bucket.merge(newer, newer)))
    expect(merged).toMatchObject({ later: { x: 1 } })
  })

  describe('has variants whose merge', () => {
    const reparse = (variant: unknown): Parsed<unknown> => {
      let bytes: Uint8Array
      try {
        bytes = bucket.encode(variant)
      } catch {
        return { kind: 'unreadable', reason: 'cannot be encoded without a required field' }
      }
      return bucket.parse(bytes)
    }
    /** @returns no variant if the schema rejects it. */
    const applyChanges = (changes: readonly Change[]): unknown[] => {
      const variant = changes.reduce<unknown>((changed, change) => change(changed), value)
      const parsed = reparse(variant)
      return parsed.kind === 'value' ? [parsed.value] : []
    }
    // The schema's error for an invalid enum value quotes the valid ones.
    const enumValues = listChanges(value).flatMap((change) => {
      const parsed = reparse(change(value))
      return parsed.kind === 'value' ? [] : (parsed.reason.match(/(?<=["'])[\w-]+(?=["'])/g) ?? [])
    })
    const changes = listChanges(value, [...new Set(enumValues)]).filter(
      (change) => applyChanges([change]).length > 0,
    )

    // Random variants seldom tie in every other field.
    test('is commutative when only one field differs', () => {
      for (const variant of changes.flatMap((change) => applyChanges([change])))
        expect(bucket.merge(variant, value)).toEqual(bucket.merge(value, variant))
    })

    const variants = fc
      .oneof(fc.subarray(changes, { maxLength: Math.min(3, changes.length) }), fc.subarray(changes))
      .map((some) => applyChanges(some)[0])
      .filter((variant) => variant !== undefined)
    mergeLaws<unknown>((a, b) => bucket.merge(a, b), variants, rounds(15, 50))
  })
})
