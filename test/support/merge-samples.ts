/**
 * Merges seeded random values of a record and hashes the results. The recorded hashes in `test/golden/merges.jsonl`
 * depend on every choice made here, so do not change the generator.
 */

import { createHash } from 'node:crypto'

import type { Bucket } from '../../buckets/bucket.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'

/** Few choices, so that ids and clocks are often equal. As JSON, 9 is larger than 10. */
const primitives = {
  boolean: [false, true],
  number: [1, 2, 9, 10],
  clock: [0, 1, 9, 10],
  text: ['', 'a', 'a b'],
  id: ['a', 'b'],
  hash: ['a'.repeat(64), 'b'.repeat(64)],
} as const

/** The form of a JSON value. The name of an optional field ends in `?`. */
export type Shape =
  | keyof typeof primitives
  | { readonly oneOf: readonly unknown[] }
  | { readonly union: readonly Shape[] }
  | { readonly tuple: readonly Shape[] }
  | { readonly items: Shape; readonly min?: number }
  | { readonly keys: readonly string[]; readonly values: Shape }
  | { readonly fields: Readonly<Record<string, Shape>> }

function createGenerator(seed: number): (shape: Shape) => unknown {
  const random = seededRandom(seed)
  const below = (max: number): number => random.uint32() % max
  const pick = <T>(choices: readonly T[]): T => choices[below(choices.length)] as T

  return function generate(shape: Shape): unknown {
    if (typeof shape === 'string') return pick<unknown>(primitives[shape])
    if ('oneOf' in shape) return pick(shape.oneOf)
    if ('union' in shape) return generate(pick(shape.union))
    if ('tuple' in shape) return shape.tuple.map(generate)
    if ('items' in shape)
      return Array.from({ length: (shape.min ?? 0) + below(3) }, () => generate(shape.items))
    const fields =
      'fields' in shape
        ? Object.entries(shape.fields)
        : shape.keys.map((key) => [`${key}?`, shape.values] as const)
    const entries = fields
      .filter(([name]) => !name.endsWith('?') || below(2) === 0)
      .map(([name, field]) => [name.replace('?', ''), generate(field)])
    // A field that a newer version has added.
    if ('fields' in shape && below(8) === 0) entries.push(['future', generate('number')])
    return Object.fromEntries(entries)
  }
}

const pairs = 300

/** @throws if the bucket rejects a generated value. */
export function hashMerges(bucket: Bucket<unknown>, shape: Shape): string {
  const generate = createGenerator(1)
  const next = (): unknown => {
    const json = JSON.stringify(generate(shape))
    // A quarantined value needs the line end after its header.
    const parsed = bucket.parse(Buffer.from(`${json}\n`))
    if (parsed.kind !== 'value') throw new Error(`${parsed.reason} in ${json}`)
    return parsed.value
  }
  const hash = createHash('sha256')
  for (let pair = 0; pair < pairs; pair++) hash.update(bucket.encode(bucket.merge(next(), next())))
  return hash.digest('hex')
}
