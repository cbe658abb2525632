import { beforeEach, describe, expect, test } from 'vitest'

import type { PostView } from '../../../src/store/blog/blog.ts'
import { CopyDocument } from '../../../src/store/working-copies/copy-document.ts'
import { emptyContent, toBase } from '../../../src/store/working-copies/base.ts'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import type { SyncClient } from '../../../src/common/collaboration/client.ts'
import { getFieldArray } from '../../../src/common/collaboration/document.ts'
import {
  createOn,
  editByApi,
  openTab,
  postId,
  readOffers,
  readPost,
  replicatePost,
  saveTab,
} from '../../support/editor-tabs.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import { sidesOn, type TimedSide } from '../../support/partitioned-blogs.ts'
import { staggered } from '../../support/rounds.ts'

let a: TimedSide
let b: TimedSide
let post: PostView
let ann: SyncClient
let ben: SyncClient

beforeEach(async () => {
  ;[a, b] = await sidesOn(fakeClock())
  post = await createOn([a, b], {
    title: 'Harvest',
    body: 'Pears.',
    tags: ['farm', 'old'],
    summary: 'First',
    publishedAt: '2031-05-10T09:00:00.000Z',
  })
  ann = await openTab(a, postId, 'ann')
  ben = await openTab(b, postId, 'ben')
})

async function deliverBensSave(): Promise<void> {
  await saveTab(b, postId, ben)
  await replicatePost(b, a, postId)
}

const deliveries: [string, () => Promise<unknown>][] = [
  ['offline during a save', deliverBensSave],
  ['across a partition from a save', () => ann.sync().then(deliverBensSave)],
  ['concurrently with an unsaved change', () => ben.sync().then(() => replicatePost(b, a, postId))],
  [
    'in a tab that crashed before a save',
    async () => {
      const backup = ann.backup()
      await deliverBensSave()
      ann = await openTab(a, postId, 'ann')
      ann.recover(backup)
    },
  ],
]

describe.each(deliveries)('a field that was changed %s', (when, deliver) => {
  const row = deliveries.findIndex(([each]) => each === when)
  test.each(
    staggered(row, 2, [
      ['tags', 'farm, old, Ann', 'ben, farm', 'Ann, ben, farm', 0],
      ['aliases', '/ann', '/ben', '/ann\n/ben', 0],
      ['summary', 'Same', 'Same', 'Same', 0],
      ['summary', 'By Ann', 'By Ben', 'By Ben', 1],
      ['at', '2031-05-11T09:00', '2031-06-01T09:00', '2031-06-01T09:00', 1],
      ['at', '2031-06-01T09:00', '2031-05-11T09:00', '2031-06-01T09:00', 1],
      ['at', '', '2031-06-01T09:00', '2031-06-01T09:00', 1],
    ]),
  )('merges %s %j and %j into %j', async (name, anns, bens, merged, overlaps) => {
    ann.set(name, anns)
    ben.set(name, bens)
    await deliver()
    await ann.sync()
    expect(ann.fields()[name]).toBe(merged)
    // If Ben's value is saved, only Ann has unsaved input to be told about.
    const [told, other, value] =
      merged === anns && when.includes('unsaved') ? ['ben', 'ann', bens] : ['ann', 'ben', anns]
    const snapshots = await readOffers(a, postId, told)
    expect(snapshots.map((each) => each?.[name])).toEqual(overlaps > 0 ? [value] : [])
    expect(await readOffers(a, postId, other)).toEqual([])
  })
})

describe('a form without its document, from before a save,', () => {
  async function submit(name: string, anns: string, bens: string, writers?: readonly string[]) {
    ben.set(name, bens)
    await deliverBensSave()
    const edit = { changes: { [name]: anns, zone: 'UTC' }, basedOn: [post.revision], writers }
    await a.workingCopies.merge(postId, 'ann', edit)
    return (await openTab(a, postId, 'ann')).fields()[name]
  }

  test.each([
    ['tags', 'farm, old, Ann', 'ben, farm', 'Ann, ben, farm', 0],
    ['aliases', '/ann', '/ben', '/ann\n/ben', 0],
    ['summary', 'Same', 'Same', 'Same', 0],
    ['summary', 'By Ann', 'By Ben', 'By Ben', 1],
    ['author', 'Ann A.', 'Ben B.', 'Ben B.', 1],
    ['at', '2031-05-11T09:00', '2031-06-01T09:00', '2031-06-01T09:00', 1],
  ])('merges %s %j and %j into %j', async (name, anns, bens, merged, overlaps) => {
    expect(await submit(name, anns, bens)).toBe(merged)
    const snapshots = await readOffers(a, postId, 'ann')
    expect(snapshots.map((snapshot) => snapshot?.[name])).toEqual(Array(overlaps).fill(anns))
  })

  test.each([
    ['tags', 'farm, old, Ann', 'ben, farm', 'Ann, ben, farm'],
    ['summary', 'By Ann', 'By Ben', 'By Ann'],
  ])(
    'that is restored as a snapshot merges %s %j and %j into %j',
    async (name, anns, bens, merged) => {
      expect(await submit(name, anns, bens, ['ann'])).toBe(merged)
      expect(await readOffers(a, postId, 'ann')).toEqual([])
    },
  )
})

test('the snapshot of a value that lost has the merged values of other fields', async () => {
  ann.set('summary', 'By Ann')
  ann.set('tags', 'farm, old, ann')
  await ann.sync()
  await editByApi(a, post, { summary: 'By the API', tags: ['api', 'farm', 'old'] })
  await ann.sync()
  expect(await readOffers(a, postId, 'ann')).toMatchObject([
    { summary: 'By Ann', tags: 'ann, api, farm, old' },
  ])
})

test('an unsaved postponement wins over an earlier date from the API', async () => {
  ann.set('at', '2031-06-01T09:00')
  await ann.sync()
  await editByApi(a, post, { publishedAt: '2031-05-01T09:00:00.000Z' })
  await ann.sync()
  expect(ann.fields()['at']).toBe('2031-06-01T09:00')
  expect(await readOffers(a, postId, 'ann')).toHaveLength(1)
})

test('an editor that has seen a postponement can reverse it, in the time zone of the site', async () => {
  await editByApi(a, post, { publishedAt: '2031-06-01T09:00:00.000Z' })
  const tab = await openTab(a, postId, 'ann', { zone: 'Asia/Tokyo' })
  tab.set('at', '2031-05-01T09:00')
  await tab.sync()
  expect(tab.fields()).toMatchObject({ at: '2031-05-01T09:00', zone: 'Asia/Tokyo' })
  expect(await readOffers(a, postId, 'ann')).toEqual([])
})

test.each([
  ['summary', 'Ripe ', 'and sweet '.repeat(20)],
  ['tags', 'old, fr', 'uit'],
  ['slug', 'Ripe P', 'ears'],
])('typing in the %s field during its own save is no overlap', async (name, saved, more) => {
  ann.set(name, saved)
  await saveTab(a, postId, ann)
  for (const key of more) ann.set(name, ann.fields()[name]! + key)
  await ann.sync()
  await editByApi(a, await readPost(a, postId), { pinned: true })
  await ann.sync()
  expect(ann.fields()[name]).toBe(saved + more)
  expect(await readOffers(a, postId, 'ann')).toEqual([])
})

test('a field without a base, from an editor of an earlier release, merges with an outside edit', async () => {
  getFieldArray(ann.doc).push([['tags', 'ann, farm, old']])
  await ann.sync()
  await editByApi(a, post, { tags: ['api', 'farm'] })
  await ann.sync()
  expect(ann.fields()['tags']).toBe('ann, api, farm')
})

test('a title from the API replaces a conflicting unsaved title, and reports the overlap', async () => {
  ann.set('title', 'Harvest notes')
  await ann.sync()
  await editByApi(a, post, { title: 'Harvest report' })
  await ann.sync()
  expect(ann.fields()['title']).toBe('Harvest report')
  expect(await readOffers(a, postId, 'ann')).toMatchObject([{ title: 'Harvest notes' }])
})

test('a title from the API is not joined to the first title typed into a draft', () => {
  const document = CopyDocument.fromSaved(seededRandom(1), emptyContent)
  document.edit('ann', { title: 'Pears' })
  const titled = { ...emptyContent, fields: { ...emptyContent.fields, title: 'Plums' } }
  expect(document.importEdit(emptyContent, titled, [])).toMatchObject([
    { changes: { title: 'Pears' } },
  ])
  expect(document.content.changes.title).toBe('Plums')
})

describe('field limits', () => {
  const createFields = (count: number, prefix = 'data.recipe.f') =>
    Array.from({ length: count }, (_, n) => [`${prefix}${n}`, 'x'] as const)

  test('reject too many fields in one sync, over several syncs, and in a form', async () => {
    getFieldArray(ben.doc).push(createFields(20_000))
    await expect(ben.sync()).rejects.toThrow('more than 1000')
    getFieldArray(ann.doc).push(createFields(600))
    await ann.sync()
    getFieldArray(ann.doc).push(createFields(600, 'other'))
    await expect(ann.sync()).rejects.toThrow('more than 1000')
    const edit = { changes: Object.fromEntries(createFields(20_000)), basedOn: [] }
    await expect(a.workingCopies.merge(postId, 'ann', edit)).rejects.toThrow('1000')
  })

  test.each([
    ['summary', 'x'.repeat(20_001)],
    ['tags', createFields(1_001).join()],
  ])('leave all input in the tab until the oversized %s field is shortened', async (name, text) => {
    ann.body.insert(0, 'Typed. ')
    ann.set(name, text)
    await expect(ann.sync()).rejects.toThrow(new RegExp(`${name}.*shorten it`))
    expect(ann.backup()).toHaveLength(1)
    ann.set(name, 'short')
    await ann.sync()
    const tab = await openTab(a, postId, 'ben')
    expect(tab.capture()).toMatchObject({ body: 'Typed. Pears.', [name]: 'short' })
  })

  test('do not block a tab whose oversized field was discarded', async () => {
    await a.workingCopies.discard(postId, ann.capture().copy)
    ann.set('summary', 'x'.repeat(20_001))
    await ann.sync()
    expect(ann.isPending).toBe(false)
  })

  test('do not apply to fields that an earlier release has stored', () => {
    const changes = { ...Object.fromEntries(createFields(2_000)), title: '', body: '' }
    const content = { base: toBase(emptyContent), changes, writers: [], overlaps: [] }
    const document = CopyDocument.seed(seededRandom(1), { discards: 0, compactions: 0 }, content)
    expect(document.resolveFields()).toEqual([])
    expect(document.content.changes).toEqual(changes)
  })
})
