/** `POST_SEARCH=<first seed>` checks all histories of three steps instead of two, and 10,000 random ones. */
import { expect, test } from 'vitest'

import type { ActionName } from '../../support/post-search/model.ts'
import {
  searchAfterRetry,
  searchAll,
  searchRandom,
  setups,
} from '../../support/post-search/search.ts'
import { pairwise, rounds } from '../../support/rounds.ts'

const firstSeed = process.env['POST_SEARCH']
const { depth, seeds, timeout } =
  firstSeed === undefined
    ? { depth: 2, seeds: rounds(25, 100), timeout: 120_000 }
    : { depth: 3, seeds: 10_000, timeout: 3_600_000 }

const skewed = setups.filter(({ clocks }) => clocks === 'B behind')

const topics: readonly (readonly [string, readonly ActionName[]])[] = [
  ['body edits', ['replace first line', 'replace last line', 'revert first line']],
  ['status changes', ['publish', 'unpublish', 'delete', 'set title']],
  ['other retractions', ['unlist', 'list', 'postpone', 'backdate']],
]
const allStarts = topics.flatMap(([topic, actions]) =>
  skewed.map((setup) => ({ topic, actions, setup })),
)
const starts =
  firstSeed === undefined
    ? pairwise(allStarts, ({ topic, setup }) => [topic, setup.sideB, setup.status])
    : allStarts

test.each(starts)(
  'no short history of $topic loses text or undoes a retraction ($setup.status, side B has $setup.sideB)',
  { timeout },
  async ({ actions, setup }) => {
    const { histories, failure } = await searchAll([setup], actions, depth)
    expect(failure, failure).toBeUndefined()
    expect(histories).toBeGreaterThan(300)
  },
)

test.each([
  { action: 'replace first line and publish', base: 0 },
  { action: 'replace first line and publish, with a key', base: '*' },
] as const)(
  '"$action" counts as one edit if it is retried across a partition',
  { timeout },
  async (save) => {
    const next = ['revert first line', 'unpublish', 'close comments'] as const
    const { histories, failure } = await searchAfterRetry(skewed, save, next, depth - 1)
    expect(failure, failure).toBeUndefined()
    expect(histories).toBeGreaterThan(100)
  },
)

test('no random history of retried publications restores removed text', { timeout }, async () => {
  const { failure } = await searchRandom(Number(firstSeed ?? 1), seeds, 10, [
    'close comments',
    'replace first line and publish',
    'revert first line',
    'replace first line and publish, with a key',
    'unpublish, with a key',
  ])
  expect(failure, failure).toBeUndefined()
})

test('no random history of a post loses text or undoes a retraction', { timeout }, async () => {
  const { failure } = await searchRandom(Number(firstSeed ?? 1), seeds, 10)
  expect(failure, failure).toBeUndefined()
})

test('no random history with repeated imports loses text', { timeout }, async () => {
  const { failure } = await searchRandom(Number(firstSeed ?? 1), seeds, 6, [
    'set title',
    'import title',
    'import first line',
    'append to first line',
    'unpublish',
  ])
  expect(failure, failure).toBeUndefined()
})

test('a post and its conflicts agree after retries of deferred saves are replayed', async () => {
  const { failure } = await searchRandom(6_851, 1, 14)
  expect(failure, failure).toBeUndefined()
})

test('a head that turns out to be an ancestor can still be the base of a merge', async () => {
  const { failure } = await searchRandom(3_305, 1, 10)
  expect(failure, failure).toBeUndefined()
})
