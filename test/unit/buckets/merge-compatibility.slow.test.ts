/**
 * Old and new servers merge the same siblings during an upgrade, so the result of a merge must not change.
 *
 * Each line of `test/golden/merges.jsonl` has the shape of a kind's values and a hash of their merges, recorded from
 * the handwritten merge functions that preceded `merge-rules.ts`. Never change a line.
 */

import { readFileSync } from 'node:fs'

import { expect, test } from 'vitest'

import { recordKinds } from '../../../buckets/registry/kinds.ts'
import { loadBucket } from '../../../buckets/registry/lookup.ts'
import { hashMerges, type Shape } from '../../support/merge-samples.ts'

const recorded = readFileSync('test/golden/merges.jsonl', 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => JSON.parse(line) as { kind: string; hash: string; shape: Shape })

test.each(recorded)('merges random pairs of $kind as recorded', async ({ kind, hash, shape }) => {
  const bucket = await loadBucket(recordKinds.find(({ name }) => name === kind))
  expect(bucket && hashMerges(bucket, shape)).toBe(hash)
})
