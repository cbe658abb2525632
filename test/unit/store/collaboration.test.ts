/** Shared documents in the store, on both sides of a partition. */

import { afterEach, beforeEach, describe, expect, test } from 'vitest'

import { emptyUpdate } from '../../../buckets/legacy/shared-document.ts'
import type { Clock } from '../../../src/common/ports.ts'
import type { Blog, PostView } from '../../../src/store/blog/blog.ts'
import { keysUnder } from '../../../src/store/objects/remove.ts'
import { sharedDocumentBytesMax } from '../../../src/store/legacy/shared-document.ts'
import { sharedDocumentIdleMs } from '../../../src/store/legacy/collaboration.ts'
import { interceptRiak, lost, type Hooks } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { realClock } from '../../support/real-clock.ts'
import { SharedWindow } from '../../../src/testing/simulator/clients/shared-window.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'

const id = '01HZZZZZZZ0000000000000000'
const body = 'The sky is blue.\n\nGrass is green.\n\nSnow is white.\n'

interface Side {
  readonly riak: MemoryRiakKv
  readonly hooks: Hooks
  readonly blog: Blog
}

let aheadMs = 0
const machine = realClock()
const clock: Clock = {
  ...machine,
  nowMs: () => machine.nowMs() + aheadMs,
  monotonicMs: () => machine.monotonicMs() + aheadMs,
  after: (ms, task) => machine.after(ms === sharedDocumentIdleMs / 10 ? 20 : ms, task),
}

let left: Side
let right: Side
let post: PostView
let ann: SharedWindow
let ben: SharedWindow

async function openSide(): Promise<Side> {
  const [riak, hooks] = [memoryRiak(clock), {}]
  const blog = await blogOn(interceptRiak(riak, hooks), { clock })
  post = (await blog.posts.create({ title: 'Together', body }, { by: 'ann', id })).post
  return { riak, hooks, blog }
}

beforeEach(async () => {
  left = await openSide()
  right = await openSide()
  ann = new SharedWindow('ann', post)
  ben = new SharedWindow('ben', post)
})
afterEach(() => Promise.all([left.blog.stop(), right.blog.stop()]))

/** Syncs each window twice, so that every window receives all updates. */
async function sync(...pairs: readonly (readonly [SharedWindow, Side])[]): Promise<void> {
  for (const [window, { blog }] of [...pairs, ...pairs]) {
    aheadMs += 2_000
    await window.exchange(blog)
  }
}

const listKeys = ({ riak }: Side, type: string): Promise<readonly string[]> =>
  type === 'posts'
    ? Promise.resolve([id])
    : keysUnder({ riak, site: 'blog' }, type, type === 'sites' ? `together/${id}` : id)

const heal = (...types: readonly string[]) =>
  left.riak.exchangeWith(right.riak, ({ type }) => types.includes(type))

async function storedUpdate({ riak }: Side, part = ''): Promise<unknown> {
  const at = { type: 'sites', bucket: 'blog', key: `together/${id}/${post.revision}${part}` }
  const [sibling] = (await riak.get(at, {}))?.siblings ?? []
  return sibling && (JSON.parse(Buffer.from(sibling.value).toString()) as { update: string }).update
}

const edit = ({ blog }: Side, change: (text: string) => string) =>
  blog.posts.read(id).then((now) => {
    const options = { ifMatch: '*', mode: 'change', by: 'a program' } as const
    return blog.posts.save(id, { body: change(now?.body ?? '') }, options)
  })

describe('a shared document', () => {
  test('converges after a partition and contains a save applied on both sides once', async () => {
    await sync([ann, left], [ben, right])
    ann.typeBehind('blue', ' and wide')
    ben.typeBehind('Grass is', ' very')
    for (const side of [left, right])
      await edit(side, (text) => text.replace('.\n\nS', ' here.\n\nS'))
    await sync([ann, left], [ben, right])
    await heal('revisions', 'posts', 'sites')
    await sync([ann, left], [ben, right])
    const all = 'The sky is blue and wide.\n\nGrass is very green here.\n\nSnow is white.\n'
    expect([ann.text.toJSON(), ben.text.toJSON()]).toEqual([all, all])
  })

  test('does not duplicate text when a save replicates before its updates', async () => {
    await sync([ann, left], [ben, right])
    ann.typeBehind('blue', ' and wide')
    await sync([ann, left])
    await ann.save(left.blog)
    ben.typeBehind('white', '!')
    await heal('revisions', 'posts')
    await sync([ben, right])
    await heal('sites')
    await sync([ann, left], [ben, right])
    const all = body.replace('blue', 'blue and wide').replace('white', 'white!')
    expect([ann.text.toJSON(), ben.text.toJSON()]).toEqual([all, all])
  })

  test('keeps both sides of a save conflict, even after an API edit', async () => {
    await sync([ann, left], [ben, right])
    ann.typeBehind('blue', ' today')
    ben.typeBehind('blue', ' tonight')
    await sync([ann, left], [ben, right])
    await Promise.all([ann.save(left.blog), ben.save(right.blog)])
    await heal('revisions', 'posts', 'sites')
    await edit(left, (text) => text.replace('white', 'grey'))
    await sync([ann, left], [ben, left])
    expect(ann.text.toJSON()).toMatch(/blue( today tonight| tonight today)\.[^]*is grey\.\n$/)
    expect(await ben.save(left.blog)).toMatchObject({ body: ann.text.toJSON(), conflicts: [] })
  })

  test('does not duplicate text after a conflict is resolved with both sides', async () => {
    await sync([ann, left], [ben, right])
    ann.typeBehind('blue', ' today')
    ben.typeBehind('blue', ' tonight')
    await sync([ann, left], [ben, right])
    await Promise.all([ann.save(left.blog), ben.save(right.blog)])
    await heal('revisions', 'posts', 'sites')
    const resolves = (await left.blog.posts.read(id))?.conflicts.map((each) => each.id) ?? []
    const both = body.replace('blue', 'blue today and tonight')
    await left.blog.posts.save(
      id,
      { body: both },
      { ifMatch: '*', mode: 'change', by: 'cho', resolves },
    )
    await sync([ann, left])
    expect(ann.text.toJSON()).toBe(both)
  })

  test('never shares unstored updates, and stores them when writes recover', async () => {
    await sync([ann, left], [ben, left])
    left.hooks.beforePut = () => Promise.reject(lost())
    ann.typeBehind('blue', '!')
    await expect(ann.exchange(left.blog)).rejects.toThrow('died')
    await expect(ben.exchange(left.blog)).rejects.toThrow('died')
    left.hooks.beforePut = undefined
    await sync([ann, left])
    await ben.exchange(await blogOn(left.riak, { clock }))
    expect(ben.text.toJSON()).toContain('blue!')
  })

  test('is dropped when saved and idle, and a returning window neither loses nor duplicates text', async () => {
    await sync([ann, left], [ben, left])
    ben.typeBehind('blue', ' and wide')
    await sync([ben, left], [ann, left])
    ann.typeBehind('green', ' and tall')
    await sync([ann, left])
    await ann.save(left.blog)
    const { revisions = [] } = (await left.blog.posts.revisions(id, { limit: 1 })) ?? {}
    expect(revisions).toMatchObject([{ by: 'ann', with: ['ben'] }])
    aheadMs += sharedDocumentIdleMs
    await expect.poll(() => storedUpdate(left)).toBe(emptyUpdate)

    ben.typeBehind('white', ' and cold')
    await sync([ben, left])
    expect(await ben.save(left.blog)).toMatchObject({
      body: 'The sky is blue and wide.\n\nGrass is green and tall.\n\nSnow is white and cold.\n',
      conflicts: [],
    })
  })

  test('writes only recent updates, and loses none while the older object is missing', async () => {
    await sync([ann, left], [ben, left])
    ann.typeBehind('blue', 'e'.repeat(20_000))
    await sync([ann, left])
    ann.typeBehind('eee', '!')
    await sync([ann, left])
    expect(await storedUpdate(left)).toMatch(/^.{1,99}$/)

    const latest = `together/${id}/${post.revision}`
    await left.riak.replicateTo(right.riak, ({ key }) => key === latest)
    ben.typeBehind('white', '?')
    await sync([ben, right])
    await left.riak.replicateTo(right.riak, ({ key }) => key === `${latest}-older`)
    const cho = new SharedWindow('cho', post)
    await cho.exchange(await blogOn(right.riak, { clock }))
    expect(cho.text.toJSON()).toBe(ann.text.toJSON().replace('white', 'white?'))

    await ann.save(left.blog)
    aheadMs += sharedDocumentIdleMs
    for (const part of ['', '-older'])
      await expect.poll(() => storedUpdate(left, part)).toBe(emptyUpdate)
  })

  test('reports isFull and stops storing at its size limit', async () => {
    await sync([ann, left])
    ann.typeBehind('blue', 'e'.repeat(sharedDocumentBytesMax))
    expect((await ann.exchange(left.blog))?.shared).toMatchObject({ isFull: true })
    expect(await storedUpdate(left)).toBeUndefined()
  })

  test('is erased with its post', async () => {
    await sync([ann, left])
    ann.typeBehind('blue', '!')
    await sync([ann, left])
    await left.blog.erasures.erase({ kind: 'post', id }, 'ann')
    expect(await ann.exchange(left.blog)).toBeUndefined()
    for (const key of await listKeys(left, 'sites')) {
      const found = await left.riak.get({ type: 'sites', bucket: 'blog', key }, {})
      expect(found?.siblings.filter(({ isTombstone }) => !isTombstone) ?? []).toEqual([])
    }
  })
})
