/** Working copies in the store, on both sides of a partition. */

import * as fc from 'fast-check'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'

import { hashId } from '../../../buckets/canonical-json.ts'
import {
  copies,
  copyKey,
  isSnapshotKey,
  type CopyValue,
} from '../../../buckets/collaboration/copies.ts'
import { mergeKeepingBoth } from '../../../buckets/text/merge-both.ts'
import type { Clock } from '../../../src/common/ports.ts'
import type { Blog, PostInput } from '../../../src/store/blog/blog.ts'
import { keysUnder } from '../../../src/store/objects/remove.ts'
import { readCheckpoint } from '../../../src/store/working-copies/checkpoint.ts'
import { historyBytesMax } from '../../../src/store/working-copies/copy-state.ts'
import { contentBytesMax } from '../../../src/store/working-copies/field-limits.ts'
import {
  snapshotIntervalMs,
  snapshotsPerReasonMax,
} from '../../../src/store/working-copies/snapshot-log.ts'
import { SyncClient } from '../../../src/common/collaboration/client.ts'
import { interceptRiak, lost, type Hooks } from '../../support/intercept-riak.ts'
import { mergeLaws } from '../../support/laws.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { realClock } from '../../support/real-clock.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'

const id = '01HZZZZZZZ0000000000000000'
const body = 'The sky is blue.\n\nGrass is green.\n'

interface Side {
  readonly riak: MemoryRiakKv
  readonly blog: Blog
}

let aheadMs = 0
const machine = realClock()
const clock: Clock = {
  ...machine,
  nowMs: () => machine.nowMs() + aheadMs,
  monotonicMs: () => machine.monotonicMs() + aheadMs,
}

let left: Side
let right: Side
let ann: SyncClient
let ben: SyncClient
let count = 0

async function openSide(): Promise<Side> {
  const riak = memoryRiak(clock)
  return { riak, blog: await blogOn(riak, { clock }) }
}

async function openTab({ blog }: Side, account: string): Promise<SyncClient> {
  const { state } = await blog.workingCopies.open(id, (await blog.posts.read(id))!, 'UTC')
  return new SyncClient({
    state,
    window: String(++count).padStart(16, '0'),
    send(request) {
      aheadMs += 2_000
      return blog.workingCopies.sync(id, request, {
        account,
        zone: 'UTC',
        authorize: () => undefined,
      })
    },
  })
}

const listKeys = ({ riak }: Side) => keysUnder({ riak, site: 'blog' }, 'sites', `together/${id}`)

/** Riak also lists the keys of deleted objects. */
async function listStoredKeys(side: Side): Promise<readonly string[]> {
  const keys = await listKeys(side)
  const found = await Promise.all(
    keys.map((key) => side.riak.get({ type: 'sites', bucket: 'blog', key }, {})),
  )
  return keys.filter((_, at) => found[at]?.siblings.some(({ isTombstone }) => !isTombstone))
}

const replicate = (...types: readonly string[]) =>
  left.riak.exchangeWith(right.riak, ({ type }) => types.includes(type))

const sync = () => ann.sync().then(() => ben.sync())

/** @returns the body on which both tabs agree. */
async function heal(): Promise<string> {
  await sync()
  await replicate('revisions', 'posts', 'sites')
  await sync()
  await replicate('sites')
  await sync()
  expect(ben.fields()).toEqual(ann.fields())
  expect(ben.body.toJSON()).toBe(ann.body.toJSON())
  return ann.body.toJSON()
}

const editByApi = ({ blog }: Side, input: PostInput) =>
  blog.posts.save(id, input, { ifMatch: '*', mode: 'change', by: 'api' })

async function save(tab: SyncClient, { blog }: Side) {
  const shown = tab.capture()
  await tab.sync()
  const { writers, resolves } = await blog.workingCopies.prepareSave(id, 'ann', shown.copy)
  const options = {
    ifMatch: shown.was.split('.'),
    together: { mark: shown.copy, writers },
    resolves,
  }
  return (await blog.posts.save(
    id,
    { body: shown.body },
    { ...options, mode: 'change', by: 'ann' },
  ))!.post
}

async function readSnapshots({ blog: { workingCopies } }: Side) {
  const { snapshots } = (await workingCopies.read(id, 'UTC'))!
  return Promise.all(
    snapshots.map(async (entry) => ({
      ...entry,
      ...(await workingCopies.readSnapshot(id, entry.id))!,
    })),
  )
}

async function exportRecords({ blog }: Side) {
  const records = []
  for await (const step of blog.backups.walk({ addresses: true }))
    if (step.kind === 'copy') records.push(step.copy)
  return records
}

beforeEach(async () => {
  left = await openSide()
  right = await openSide()
  await left.blog.posts.create({ title: 'Colours', body, tags: ['old'] }, { by: 'ann', id })
  await replicate('revisions', 'posts')
  ann = await openTab(left, 'ann')
  ben = await openTab(right, 'ben')
})
afterEach(() => Promise.all([left.blog.stop(), right.blog.stop()]))

describe('an hour after an outside edit', () => {
  const merged = 'A The sky is grey.\n\nGrass is green.\n'

  async function editBeforeNextSync(): Promise<string> {
    const { was } = ann.capture()
    ann.body.insert(0, 'A ')
    await ann.sync()
    await editByApi(left, { body: body.replace('blue', 'grey') })
    aheadMs += 3_600_000
    return was
  }
  const failReadsOf = (revision: string): Hooks => ({
    beforeGet: ({ key }) => (key.endsWith(revision) ? Promise.reject(lost()) : undefined),
  })
  async function readOnNewServer(hooks: Hooks = {}): Promise<string> {
    const blog = await blogOn(interceptRiak(left.riak, hooks), { clock })
    return (await openTab({ ...left, blog }, 'ann')).body.toJSON()
  }

  test('a failed read of the base delays the merge and keeps the typed text', async () => {
    const base = await editBeforeNextSync()
    expect(await readOnNewServer(failReadsOf(base))).toBe(`A ${body}`)
    expect(await readOnNewServer()).toBe(merged)
  })

  test('a failed read of the ancestor of two conflicting saves keeps the typed text', async () => {
    const ancestor = ann.capture().was
    await editByApi(left, { title: 'Left' })
    await editByApi(right, { title: 'Right' })
    await replicate('revisions', 'posts')
    await ann.sync()
    expect((await editBeforeNextSync()).split('.')).toHaveLength(2)
    expect(await readOnNewServer(failReadsOf(ancestor))).toBe(`A ${body}`)
    expect(await readOnNewServer()).toBe(merged)
  })

  test('a lost base restarts the working copy from the post', async () => {
    const key = `${id}/${await editBeforeNextSync()}`
    await left.riak.delete({ type: 'revisions', bucket: 'blog', key }, {})
    expect(await readOnNewServer()).toBe(body.replace('blue', 'grey'))
  })
})

describe('across a partition', () => {
  test('the title, body and tags merge, and the losing value of another field becomes a snapshot', async () => {
    for (const [name, value] of Object.entries({
      title: 'All Colours',
      body: `A ${body}`,
      tags: 'a',
      slug: 'a',
    }))
      ann.set(name, value)
    for (const [name, value] of Object.entries({
      title: 'Colours!',
      body: `${body}B`,
      tags: 'old, b',
      slug: 'b',
    }))
      ben.set(name, value)
    expect(await heal()).toBe(`A ${body}B`)
    expect(ann.fields()).toMatchObject({ title: 'All Colours!', tags: 'a, b', slug: 'b' })
    expect((await readSnapshots(left)).map(({ changes }) => changes['slug'])).toEqual(['a'])
  })

  test('an external edit that both sides merged appears once', async () => {
    ann.body.insert(0, 'Ann\n\n')
    ben.body.insert(body.length, '\nBen')
    await editByApi(left, { body: body.replace('blue', 'grey') })
    await replicate('revisions', 'posts')
    await sync()
    await editByApi(right, { body: 'The sky is dark grey.\n\nGrass was green.\n' })
    expect(await heal()).toBe('Ann\n\nThe sky is dark grey.\n\nGrass was green.\n\nBen')
  })

  test('a save that arrives before its keystrokes is not applied twice', async () => {
    ann.body.insert(0, 'Once ')
    await save(ann, left)
    await replicate('revisions', 'posts')
    expect(await heal()).toBe(`Once ${body}`)
  })

  test('a save closes a conflict between two saves of the working copy only once their overlap is resolved', async () => {
    ann.body.insert(0, 'Ann ')
    ben.body.insert(0, 'Ben ')
    await Promise.all([save(ann, left), save(ben, right)])
    await heal()
    expect((await left.blog.posts.read(id))?.conflicts).toHaveLength(1)
    const { workingCopies } = left.blog
    expect((await workingCopies.prepareSave(id, 'ann', ann.capture().copy)).resolves).toEqual([])
    const [overlap] = (await workingCopies.read(id, 'UTC'))!.overlaps
    await workingCopies.resolveOverlap(id, 'ann', overlap!.id)
    expect(await save(ann, left)).toMatchObject({ body: `Ann Ben ${body}`, conflicts: [] })
  })

  test('a discard wins over concurrent typing with a later clock, and repeating it changes nothing', async () => {
    ann.body.insert(0, 'Regret ')
    await heal()
    const { copy } = ann.capture()
    await left.blog.workingCopies.discard(id, copy)
    ben.body.insert(0, 'Concurrent ')
    expect(await heal()).toBe(body)
    expect(await readSnapshots(right)).toMatchObject([
      { reason: 'superseded', offeredTo: ['ben'], changes: { body: `Concurrent Regret ${body}` } },
      { reason: 'discard', offeredTo: [], changes: { body: `Regret ${body}` } },
    ])
    ann.body.insert(0, 'Afterwards ')
    await ann.sync()
    await left.blog.workingCopies.discard(id, copy)
    expect(await heal()).toBe(`Afterwards ${body}`)
  })
})

describe('an external edit', () => {
  test('is merged by a text diff after everything was deleted and typed again', async () => {
    for (const text of ['', `${body}More`]) {
      ann.set('body', text)
      await ann.sync()
    }
    await editByApi(left, { body: body.replace('blue', 'grey'), unlisted: true })
    await ann.sync()
    expect(ann.capture()).toMatchObject({
      body: `${body.replace('blue', 'grey')}More`,
      unlisted: 'yes',
    })
  })

  test('that overlaps unsaved changes is reported to their author', async () => {
    ann.set('body', body.replace('blue', 'red'))
    await editByApi(left, { body: body.replace('blue', 'grey') })
    await ann.sync()
    expect(ann.body.toJSON()).toBe(body.replace('blue', 'red grey'))
    expect(await readSnapshots(left)).toMatchObject([{ reason: 'conflict', offeredTo: ['ann'] }])
  })

  test('that rewrites a line with unsaved changes keeps both lines, and reports the overlap', async () => {
    const [ours, theirs] = ['Grass is green today.', 'Grass grows on every hill.']
    ann.set('body', body.replace('Grass is green.', ours))
    await editByApi(left, { body: body.replace('Grass is green.', theirs) })
    await ann.sync()
    expect(ann.body.toJSON()).toBe(body.replace('Grass is green.', `${ours}\n\n${theirs}`))
    expect(await readSnapshots(left)).toMatchObject([
      { reason: 'conflict', changes: { body: expect.stringContaining(ours) as string } },
    ])
  })

  test.each([
    ['kind', 'post', { data: { cookTime: 5 } }],
    ['data.recipe.cookTime', '5', { type: '' }],
  ])('overlaps the unsaved field %s = %s if it sets %j', async (name, value, input) => {
    await editByApi(left, { type: 'recipe' })
    await ann.sync()
    ann.set(name, value)
    await ann.sync()
    await editByApi(left, input)
    await ann.sync()
    expect(await readSnapshots(left)).toContainEqual(
      expect.objectContaining({ reason: 'conflict', offeredTo: ['ann'] }),
    )
  })

  test.each([
    ['It ends.', 'It ends. Mine', 'It ends. Theirs', 'It ends. Mine Theirs', false],
    ['It ends.', 'It ends. One two', 'It ends. One', 'It ends. One two', false],
    ['A tpyo', 'A tpyo and more', 'A typo', 'A typo and more', false],
    ['a\n', 'a\nThe cat.\n', 'a\nThe dog.\n', 'a\nThe cat.\nThe dog.\n', false],
    ['a b c', 'a  c', 'a X c', 'a X  c', true],
    ['I saw a dog', 'I saw a cats', 'I saw a cat', 'I saw a cats cat', true],
    ['a dog', 'a cats', 'a cat', 'a cats a cat', true],
  ])('of %j merges %j and %j into %j', (base, ours, theirs, text, hasOverlap) => {
    expect(mergeKeepingBoth(base, ours, theirs)).toEqual({ text, hasOverlap })
  })
})

describe('checkpoints', () => {
  const at = { type: 'sites', bucket: 'blog', key: copyKey(id) }

  async function readStored(): Promise<CopyValue> {
    const found = await left.riak.get(at, {})
    return JSON.parse(Buffer.from(found!.siblings[0]!.value).toString()) as CopyValue
  }

  test('typing reuses the checkpoint, and a server that has missed one catches up', async () => {
    await heal()
    const insertions = ['a', 'b'.repeat(100_000), 'c']
    const checkpoints = []
    for (const text of insertions) {
      ann.body.insert(ann.body.length, text)
      await ann.sync()
      checkpoints.push((await readStored()).documents[0]!.checkpoint)
    }
    expect(checkpoints[1]).not.toBe(checkpoints[0])
    expect(checkpoints[2]).toBe(checkpoints[1])
    ben.body.insert(0, 'Ben ')
    expect(await heal()).toBe(`Ben ${body}${insertions.join('')}`)
  })

  test('a corrupt checkpoint is preserved, and does not block typing', async () => {
    await ann.sync()
    const stored = await readStored()
    const corrupt = {
      ...stored.documents[0]!,
      epoch: `9-0-0-${'0'.repeat(16)}`,
      checkpoint: '////',
    }
    const value = copies.encode({ ...stored, documents: [corrupt] })
    await left.riak.put(at, { value, contentType: 'application/json' }, {})
    ann.body.insert(0, 'Ann ')
    expect(await heal()).toBe(`Ann ${body}`)
    expect((await readStored()).documents).toContainEqual(corrupt)
  })

  test('deleted text in a checkpoint does not count as history', async () => {
    ann.body.insert(0, 'x'.repeat(historyBytesMax + 1_000))
    const { state } = await ann.sync()
    ann.set('body', 'Short')
    expect((await ann.sync()).state?.epoch).toBe(state!.epoch)
  })
})

describe('limits', () => {
  test('insertions into many words take no deletion snapshot', async () => {
    ann.set('body', 'word '.repeat(100))
    await ann.sync()
    for (let word = 0; word < 100; word++) ann.body.insert(6 * word + 1, 'x')
    await ann.sync()
    expect(await readSnapshots(left)).toEqual([])
  })
  test('periodic snapshots are bounded, and evict no others', async () => {
    for (const text of [`${body}An essay`, '']) {
      ann.set('body', text)
      await ann.sync()
    }
    for (let round = 0; round < snapshotsPerReasonMax + 3; round++) {
      aheadMs += snapshotIntervalMs
      ann.body.insert(0, ` ${round}`)
      await ann.sync()
    }
    const reasons = (await readSnapshots(left)).map(({ reason }) => reason)
    expect(reasons).toEqual([...Array<string>(snapshotsPerReasonMax).fill('periodic'), 'deletion'])
    expect((await listStoredKeys(left)).filter(isSnapshotKey)).toHaveLength(reasons.length)
  })

  test('an oversized text stays in the browser until it is shortened', async () => {
    await ann.sync()
    ann.body.insert(0, 'x'.repeat(contentBytesMax))
    await expect(ann.sync()).rejects.toThrow('shorten it')
    expect(ann.isPending).toBe(true)
    ann.body.delete(1, contentBytesMax - 1)
    expect(await heal()).toBe(`x${body}`)
  })

  test('an oversized history is dropped, and the text is preserved', async () => {
    ann.body.insert(0, 'Mine ')
    ann.doc.getMap('padding').set('x'.repeat(historyBytesMax), true)
    expect((await ann.sync()).state?.update.length).toBeLessThan(2_000)
    expect(await heal()).toBe(`Mine ${body}`)
    expect((await right.blog.workingCopies.read(id, 'UTC'))?.writers).toEqual(['ann'])
  })
})

test('an export restores the working copy and its snapshots, but not discarded text', async () => {
  for (const text of [`${body}An essay`, 'Short']) {
    ann.set('body', text)
    await ann.sync()
  }
  const records = await exportRecords(left)
  await left.blog.workingCopies.discard(id, ann.capture().copy)
  for (const record of records)
    for (const { blog } of [left, right]) await blog.backups.restore(record)
  await sync()
  expect([ann.body.toJSON(), ben.body.toJSON()]).toEqual([body, 'Short'])
  expect(await readSnapshots(right)).toMatchObject([{ changes: { body: `${body}An essay` } }])
})

describe('erasing', () => {
  test('a person removes their unsaved text and snapshots, and nobody else’s text', async () => {
    await left.blog.authors.add(
      { name: 'zelda', role: 'editor', password: 'ferns under a granite bridge' },
      'ann',
    )
    const zelda = await openTab(left, 'zelda')
    zelda.body.insert(0, 'Saved ')
    await save(zelda, left)
    // Long enough to cause a checkpoint.
    zelda.body.insert(0, 'Private '.repeat(10_000))
    zelda.set('summary', 'Private')
    await zelda.sync()
    aheadMs += snapshotIntervalMs
    ann.body.insert(body.length, 'Ann')
    await ann.sync()
    expect(await readSnapshots(left)).toHaveLength(1)
    const before = await exportRecords(left)
    await left.blog.erasures.erase({ kind: 'person', id: 'zelda' }, 'ann')
    for (const record of before) await left.blog.backups.restore(record)
    await ann.sync()
    expect(ann.capture()).toMatchObject({ body: `Saved ${body}Ann`, summary: '' })
    const [stored, ...others] = (await exportRecords(left)).filter(({ key }) =>
      key.startsWith('together/'),
    )
    expect(others).toEqual([])
    const { documents } = JSON.parse(stored!.json) as CopyValue
    const decoded = documents.map((each) => atob(readCheckpoint(each)) + atob(each.update)).join()
    expect(decoded).toContain('Saved')
    expect(stored!.json + decoded).not.toMatch(/zelda|Private/)
  })

  test('a post removes its working copy, which an open tab cannot store again', async () => {
    ann.body.insert(0, 'Private ')
    await ann.sync()
    await left.blog.erasures.erase({ kind: 'post', id }, 'ann')
    await expect(ann.sync()).rejects.toThrow('erased')
    expect(await listStoredKeys(left)).toEqual([])
  })
})

describe('stored working copies', () => {
  const names = fc.subarray(['ann', 'ben'])
  const entry = (name: string) =>
    fc.record({
      id: fc.constant(name),
      reason: fc.constant('discard'),
      atMs: fc.nat(2),
      writers: names,
      offeredTo: names,
      dismissedBy: names,
    })
  const values: fc.Arbitrary<CopyValue> = fc.record({
    schema: fc.constant(1),
    postId: fc.constant(id),
    owner: fc.constantFrom('', 'ann', 'ben'),
    documents: fc.subarray(
      ['a', 'b', 'c'].map((update) => ({
        epoch: `0-0-0-${'0'.repeat(16)}`,
        checkpoint: '',
        since: '',
        update,
      })),
    ),
    snapshots: fc.tuple(entry('a'), entry('b')).chain((both) => fc.subarray(both)),
    atMs: fc.nat(2),
    version: fc.constantFrom('', 'a', 'b'),
    isChanged: fc.boolean(),
    writers: names,
    files: names,
  })
  mergeLaws((a, b) => copies.merge(a, b), values)
})

describe('deferred puts', () => {
  const mayDefer = { mayDefer: true }
  const stepMs = 200
  /** Advances only with each request. */
  let nowMs = 0
  const steppedClock: Clock = { ...clock, monotonicMs: () => nowMs }
  let server: Blog
  let hooks: Hooks
  let puts: number

  const openTyping = async (account: string): Promise<SyncClient> => {
    const { state } = await left.blog.workingCopies.open(
      id,
      (await left.blog.posts.read(id))!,
      'UTC',
    )
    const editor = { account, zone: 'UTC', authorize: () => undefined }
    return new SyncClient({
      state,
      window: String(++count).padStart(16, '0'),
      send(request) {
        nowMs += stepMs
        return server.workingCopies.sync(id, request, editor)
      },
    })
  }
  const readStoredBody = async (): Promise<string> =>
    (await (await blogOn(left.riak, { clock })).workingCopies.read(id, 'UTC'))!.values.body

  beforeEach(async () => {
    const words = Array.from({ length: 6_000 }, (_, n) => hashId(n).slice(0, 9))
    await editByApi(left, { body: words.join(' ') })
    puts = 0
    hooks = { beforePut: ({ key }) => void (puts += Number(key === copyKey(id))) }
    server = await blogOn(interceptRiak(left.riak, hooks), { clock: steppedClock })
    ann = await openTyping('ann')
    ann.body.insert(0, 'First. ')
    await ann.sync(mayDefer)
  })

  test('never delay the first edit of an author', async () => {
    expect(ann.isPending).toBe(false)
    ben = await openTyping('ben')
    ben.body.insert(0, 'Ben. ')
    await ben.sync(mayDefer)
    expect(ben.isPending).toBe(false)
    expect(await readStoredBody()).toMatch(/^Ben. First. /)
  })

  test('store steady typing every three seconds, and acknowledge only what is stored', async () => {
    puts = 0
    for (let key = 0; key < 30; key++) {
      const putsBefore = puts
      ann.body.insert(0, 'x')
      await ann.sync(mayDefer)
      expect(ann.isPending).toBe(puts === putsBefore)
    }
    expect(puts).toBe(2)
    expect(await readStoredBody()).toBe(ann.body.toJSON())
  })

  test('relay keystrokes to a co-author before they are stored', async () => {
    ben = await openTyping('ben')
    ann.body.insert(0, 'Live. ')
    await ann.sync(mayDefer)
    await ben.sync(mayDefer)
    expect(ben.body.toJSON()).toMatch(/^Live. /)
    expect(await readStoredBody()).toMatch(/^First. /)
    expect(ann.backup()).toHaveLength(1)
  })

  test('end with a poll from an editor of an earlier release', async () => {
    ben = await openTyping('ben')
    ann.body.insert(0, 'Live. ')
    await ann.sync(mayDefer)
    expect((await ben.sync()).state?.isDeferred).toBeUndefined()
    expect(await readStoredBody()).toMatch(/^Live. /)
  })

  test('lose nothing when the server stops, and need no full upload to the next one', async () => {
    ann.body.insert(0, 'Live. ')
    await ann.sync(mayDefer)
    expect(ann.isPending).toBe(true)
    server = await blogOn(left.riak, { clock: steppedClock })
    const sentAtMs = nowMs
    await ann.sync(mayDefer)
    expect((nowMs - sentAtMs) / stepMs).toBe(1)
    expect(ann.isPending).toBe(false)
    expect(await readStoredBody()).toMatch(/^Live. First. /)
  })

  test('do not hide that the store rejects writes', async () => {
    hooks.beforePut = () => Promise.reject(lost())
    ann.body.insert(0, 'Live. ')
    await expect(ann.sync()).rejects.toThrow('died')
    await expect(ann.sync(mayDefer)).rejects.toThrow('died')
  })

  test('offer deferred text as a snapshot after a discard on another server', async () => {
    const { copy } = ann.capture()
    ann.body.insert(0, 'Live. ')
    await ann.sync(mayDefer)
    await left.blog.workingCopies.discard(id, copy)
    await ann.sync(mayDefer)
    expect(ann.body.toJSON()).not.toMatch(/^Live|^First/)
    expect(ann.isPending).toBe(false)
    expect(JSON.stringify(await readSnapshots(left))).toContain('Live. First. ')
  })
})
