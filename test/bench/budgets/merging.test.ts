/** CPU time budgets for comparing and merging large posts. */

import { expect, test } from 'vitest'
import { cpuMs } from '../../support/cpu-ms.ts'
import { createOn, openTab, postId } from '../../support/editor-tabs.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import { sideOn } from '../../support/partitioned-blogs.ts'
import { addRevision, newPost } from '../../../buckets/posts/bucket.ts'
import { type PostFields, type PostValue, type Revision } from '../../../buckets/posts/schema.ts'
import { type View, neededBases, view } from '../../../buckets/posts/view.ts'
import { readBases, revisionOf, rootFields } from '../../support/histories.ts'
import { findPostLinks } from '../../../buckets/posts/fields/relations.ts'
import { diffTexts } from '../../../buckets/text/diff.ts'
import { mergeText } from '../../../buckets/text/merge-text.ts'
import { rounds } from '../../support/rounds.ts'

const byId = (...revisions: readonly Revision[]): ReadonlyMap<string, Revision> =>
  new Map(revisions.map((revision) => [revision.id, revision]))

function post(...revisions: readonly Revision[]): PostValue {
  return revisions.slice(1).reduce(addRevision, newPost('p', revisions[0]!))
}

function resolveView(value: PostValue, saved: ReadonlyMap<string, Revision>): View {
  return view(value, readBases(value, saved))!
}

/** Creates a revision with the fields of the first parent and `change` applied. */
function save(parents: readonly Revision[], change: Partial<PostFields>, nowMs: number): Revision {
  return revisionOf({ ...parents[0]!.fields, ...change }, parents, { nowMs })
}

const root = revisionOf(rootFields)

test('merges three revisions with a conflict in every fiftieth line', () => {
  const lines = Array.from({ length: rounds(3_000, 10_000) }, (_, n) => `Line ${n} of a long text.`)
  const by = (name: string): string =>
    lines.map((line, n) => (n % 50 === 0 ? `${name} wrote ${n}` : line)).join('\n')
  const start = save([root], { body: lines.join('\n') }, 2_000)
  const saves = ['ana', 'ben', 'cho'].map((name, at) =>
    save([start], { body: by(name) }, 3_000 + at),
  )
  const pairStartMs = cpuMs()
  mergeText(start.fields.body, by('dan'), by('eve'))
  const startedMs = cpuMs()
  const pairMs = startedMs - pairStartMs
  const result = resolveView(post(start, ...saves), byId(root, start))
  expect(result.conflicts).toHaveLength(2 * (lines.length / 50))
  // It would cost far more if the bodies were diffed again for each conflict.
  const tookMs = cpuMs() - startedMs
  expect(tookMs / pairMs).toBeLessThan(15)
  // Finding the needed revisions must not merge any text.
  const lookupStartMs = cpuMs()
  expect(neededBases(post(start, ...saves), byId(root, start))).toEqual([])
  expect(cpuMs() - lookupStartMs).toBeLessThan(tookMs / 4)
})

test('scans a post full of unclosed links', () => {
  const startedMs = cpuMs()
  for (const piece of ['(/posts/', ']: /posts/', 'https://a', '`', '```\n']) {
    findPostLinks(`/posts/${piece.repeat(100_000)}`)
  }
  expect(cpuMs() - startedMs).toBeLessThan(2_000)
})

test('skips the word diff when a megabyte is replaced completely', () => {
  const words = (seed: number): string =>
    Array.from({ length: 200_000 }, (_, n) => `w${(n * seed) % 1_009}`).join(' ')
  const startedMs = cpuMs()
  const [only] = diffTexts(words(7), words(11))
  // This takes 4 ms. A word diff would take 600 ms.
  expect(cpuMs() - startedMs).toBeLessThan(300)
  expect(only?.pieces.map(({ kind }) => kind)).toEqual(['gone', 'new'])
})

test.each<[string, number, (at: number, version: number, length: number) => string]>([
  [
    'lines that both sides edited',
    20_000,
    (at, version) => `${version % 2} line w${at} is here ${version >> 1}\n`,
  ],
  ['identical lines', 450_000, (at, version) => (at === version * 1_000 ? 'b\n' : 'a\n')],
  ['shuffled lines', 30_000, (at, version, length) => `w${(at * (6 * version + 1)) % length}\n`],
  [
    'sentences in one line',
    100_000,
    (at, version) => (at === version * 1_000 ? 'x. ' : `w${at}. `),
  ],
  [
    'words in one sentence',
    150_000,
    (at, version) => (at === version * 1_000 ? 'x ' : `w${at % 1_009} `),
  ],
])('merges a large post of %s in about linear time', (_name, fullLength, write) => {
  function measureMs(length: number): number {
    const create = (version: number): string =>
      Array.from({ length }, (_, at) => write(at, version, length)).join('')
    const texts = [create(0), create(1), create(2)] as const
    const startedMs = cpuMs()
    expect(mergeText(...texts).conflicts).not.toEqual([])
    return cpuMs() - startedMs
  }
  const length = rounds(fullLength / 4, fullLength)
  const tenthMs = measureMs(length / 10)
  // Linear growth gives 10, and quadratic growth 100.
  expect(measureMs(length) / tenthMs).toBeLessThan(40)
})

test('repairs 1,500 edits that two editors have both made in a long post', async () => {
  const paragraphs = Array.from({ length: 3_000 }, (_, at) => `Stall ${at} sells fresh bread.`)
  const body = paragraphs.join('\n\n')
  const a = await sideOn(fakeClock())
  await createOn([a], { title: 'Market', body })
  const [ann, ben] = [await openTab(a, postId, 'ann'), await openTab(a, postId, 'ben')]
  const ends = [...body.matchAll(/\./g)].filter((_, at) => at % 2 === 0).reverse()
  for (const tab of [ann, ben])
    tab.doc.transact(() => ends.forEach(({ index }) => tab.body.insert(index, ' today')))
  await ann.sync()
  const startedMs = cpuMs()
  await ben.sync()
  expect(cpuMs() - startedMs).toBeLessThan(4_000)
  expect(ben.body.toJSON()).toBe(ann.body.toJSON())
})
