import { beforeEach, describe, expect, test } from 'vitest'

import type { CopyValue } from '../../../buckets/collaboration/copies.ts'
import { SyncClient } from '../../../src/common/collaboration/client.ts'
import type { Overlap } from '../../../src/store/blog/blog.ts'
import { readCheckpoint } from '../../../src/store/working-copies/checkpoint.ts'
import { historyBytesMax } from '../../../src/store/working-copies/copy-state.ts'
import { overlapBytesMax, overlapsMax } from '../../../src/store/working-copies/overlaps/records.ts'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import {
  createOn,
  editByApi,
  openTab,
  postId,
  readCopy,
  readOffers,
  replicatePost,
  sendSync,
} from '../../support/editor-tabs.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import { sideOn, sidesOn, type TimedSide } from '../../support/partitioned-blogs.ts'
import { rounds, staggered } from '../../support/rounds.ts'

let blogs: TimedSide[]
let a: TimedSide
let b: TimedSide
beforeEach(async () => {
  blogs = [a, b] = await sidesOn(fakeClock())
})

const wrap = (text: string): string => `Start here.\n\n${text}\n\nEnd there.`
const price = (euros: number | string): string => `A loaf costs ${euros} euros.`

const readOverlap = async (server = 0): Promise<Overlap> =>
  (await readCopy(blogs[server]!, postId)).overlaps[0]!
const readVersions = async (server = 0): Promise<string[][]> =>
  (await readCopy(blogs[server]!, postId)).overlaps.map(({ versions }) =>
    versions.map(({ text }) => text).sort(),
  )

function choose({ id, text }: Overlap, to: string, server = 0): Promise<boolean> {
  return blogs[server]!.workingCopies.resolveOverlap(postId, 'ann', id, { from: text, to })
}

async function type(tab: SyncClient, text: string, field = 'body'): Promise<void> {
  tab.set(field, text)
  await tab.sync()
}

const ways = ['offline', 'backup', 'in flight', 'partition', 'API', 'API, imported first'] as const

/** Ann and Ben edit without seeing each other, and the first server receives both edits. @returns Ann's tab. */
async function editApart(
  way: (typeof ways)[number],
  [base = '', hers = '', his = '']: readonly string[],
  field = 'body',
): Promise<SyncClient> {
  const other = way === 'partition' ? 1 : 0
  const post = await createOn(blogs.slice(0, other + 1), {
    title: 'Bread',
    body: '',
    [field]: base,
  })
  let ann = await openTab(a, postId, 'ann')
  const ben = await openTab(blogs[other]!, postId, 'ben')
  if (way.startsWith('API')) await editByApi(a, post, { [field]: his })
  else ben.set(field, his)
  if (way !== 'API') await ben.sync()
  const inFlight = way === 'in flight' ? ann.sync() : undefined
  // The request is built in a microtask.
  await Promise.resolve()
  ann.set(field, hers)
  await inFlight
  if (way === 'backup') {
    const backup = ann.backup()
    ann = await openTab(a, postId, 'ann')
    ann.recover(backup)
  }
  await ann.sync()
  await replicatePost(blogs[other]!, a, postId)
  await ann.sync()
  return ann
}

const prices = [5, 6, 7].map(price).map(wrap)

// The table in `edit-pairs.ts` has the ordinary edits.
describe.each(ways)('edits made apart (%s)', (way) => {
  const row = ways.indexOf(way)

  test.each(
    staggered(row, 2, [
      ['面包五元。', '面包七元。', '面包六元。'],
      ['It is cold. Call Jo today.', 'It is cold.', 'It is cold. Call Joe today.'],
    ]),
  )('of %j to %j and %j are an overlap with both versions', async (...texts) => {
    await editApart(way, texts.map(wrap))
    expect(await readVersions()).toEqual([texts.slice(1)])
    const overlap = await readOverlap()
    expect(overlap.base).toBe(texts[0])
    expect(
      Object.fromEntries(overlap.versions.map(({ text, writers }) => [text, writers])),
    ).toEqual({
      [texts[1]]: ['ann'],
      [texts[2]]: way.startsWith('API') ? [] : ['ben'],
    })
    expect(await choose(overlap, texts[1])).toBe(true)
    expect(await readCopy(a, postId)).toMatchObject({
      values: { body: wrap(texts[1]) },
      overlaps: [],
    })
    expect(await readOffers(a, postId, 'ann')).toEqual([])
  })

  test('of the title are an overlap', async () => {
    await editApart(way, ['Wheat', 'Rye', 'Barley'], 'title')
    expect(await readVersions()).toEqual([['Barley', 'Rye']])
  })

  test.each(
    staggered(row, 2, [
      ['Beat teh eggs.', 'Beat the eggs.', 'Beat the eggs.', 'Beat the eggs.'],
      [
        'Beat 2 eggs. Add milk.',
        'Beat 3 eggs. Add milk.',
        'Beat 2 eggs. Add salt.',
        'Beat 3 eggs. Add salt.',
      ],
    ]),
  )('of %j to %j and %j merge into %j', async (...texts) => {
    await editApart(way, texts.map(wrap))
    expect(await readCopy(a, postId)).toMatchObject({
      values: { body: wrap(texts[3]) },
      overlaps: [],
    })
  })
})

test('a snapshot that both sides of a partition restore is inserted once', async () => {
  const { revision } = await createOn([a, b], { title: 'Bread', body: wrap(price(5)) })
  await type(await openTab(b, postId, 'ben'), `${wrap(price(5))} Bye.`)
  const changes = { body: wrap(`${price(5)}\n\nIt is fresh.`) }
  for (const server of [0, 1])
    await blogs[server]!.workingCopies.merge(postId, 'ann', { changes, basedOn: [revision] })
  await replicatePost(b, a, postId)
  expect(await readCopy(a, postId)).toMatchObject({
    values: { body: `${changes.body} Bye.` },
    overlaps: [],
  })
})

test('two whole words are not run together', async () => {
  const ann = await editApart('offline', prices)
  expect(ann.body.toJSON()).toBe(wrap(price('6 7')))
})

test.each(['backup', 'response'])(
  'a %s that a tab has joined is checked by a server that had neither side',
  async (joined) => {
    const post = await createOn([a, b], { title: 'Bread', body: price(5) })
    const { state } = await a.workingCopies.open(postId, post, 'UTC')
    const closed = await openTab(a, postId, 'ann')
    closed.set('body', price(6))
    await type(await openTab(a, postId, 'ben'), price(7))
    let server = 0
    const tab: SyncClient = new SyncClient({
      state,
      window: 'a'.repeat(16),
      send(request) {
        if (joined === 'response' && server === 0) tab.set('body', price(6))
        return sendSync(blogs[server]!, postId, 'ann', request)
      },
    })
    await tab.sync()
    if (joined === 'backup') tab.recover(closed.backup())
    server = 1
    await tab.sync()
    expect(await readVersions(1)).toEqual([[price(6), price(7)]])
  },
)

test('a recovered backup is visible before any server responds', async () => {
  await createOn([a], { title: 'Bread', body: price(5) })
  const [closed, opened] = [await openTab(a, postId, 'ann'), await openTab(a, postId, 'ann')]
  closed.set('body', price(6))
  opened.recover(closed.backup())
  expect(opened.body.toJSON()).toBe(price(6))
})

test('a backup that exceeds a limit syncs once it is shortened', async () => {
  await createOn([a], { title: 'Bread', body: price(5) })
  const [closed, opened] = [await openTab(a, postId, 'ann'), await openTab(a, postId, 'ann')]
  closed.set('body', price(6))
  closed.set('slug', 'x'.repeat(100_000))
  opened.recover(closed.backup())
  await type(opened, 'short', 'slug')
  expect((await readCopy(a, postId)).values).toMatchObject({ body: price(6), slug: 'short' })
})

test('a captured deletion has a version of its own', async () => {
  await createOn([a], { title: 'Bread', body: price(5) })
  const ann = await openTab(a, postId, 'ann')
  const { copy } = ann.capture()
  ann.body.delete(0, 2)
  expect(ann.capture().copy).not.toBe(copy)
  expect(ann.capture()).toEqual(ann.capture())
})

test.each([
  ['are not checked', false, 0],
  ['are checked after a failed request', true, 1],
])('crossing keystrokes of live typists %s', async (_, fails, count) => {
  const post = await createOn([a], { title: 'Bread', body: price(5) })
  const { state } = await a.workingCopies.open(postId, post, 'UTC')
  let isOffline = false
  const tabs = ['a', 'b'].map(
    (account) =>
      new SyncClient({
        state,
        window: account.repeat(16),
        send: (request) =>
          isOffline
            ? Promise.reject(new Error('offline'))
            : sendSync(a, postId, account, request, { stepMs: 100 }),
      }),
  )
  for (const tab of tabs) {
    await tab.sync()
    await type(tab, `${tab.body.toJSON()} So`)
  }
  await tabs[0]!.sync()
  for (const [at, tab] of tabs.entries()) tab.body.insert(tab.body.length, String(at))
  await tabs[0]!.sync()
  isOffline = fails
  await tabs[1]!.sync().catch(() => (isOffline = false))
  await tabs[1]!.sync()
  expect(await readVersions()).toHaveLength(count)
})

test('a first keystroke that splits concurrently formatted words is an overlap', async () => {
  await createOn([a], { title: 'Bread', body: 'one two three' })
  const [ann, ben] = [await openTab(a, postId, 'ann'), await openTab(a, postId, 'ben')]
  for (const offset of ['one two'.length, 0]) ann.body.insert(offset, '**')
  ben.body.insert('one '.length, '\n\n')
  await ann.sync()
  await ben.sync({ mayDefer: true })
  expect(await readVersions()).toEqual([['**one two** three', 'one \n\ntwo three']])
})

test.each([
  ['It ends.', 'It ends. So', 'It ends. Do', 0],
  [price(5), price(6), price(7), 1],
  [price(5), price(50), price(55), 1],
  ['五元', '六元', '七元', 1],
])(
  'first keystrokes that change %j to %j and %j give %i overlaps',
  async (body, hers, his, count) => {
    await createOn([a, b], { title: 'Bread', body })
    const [ann, ben] = [await openTab(a, postId, 'ann'), await openTab(b, postId, 'ben')]
    ann.set('body', hers)
    ben.set('body', his)
    await ben.sync({ mayDefer: true })
    await replicatePost(b, a, postId)
    await ann.sync({ mayDefer: true })
    expect(await readVersions()).toHaveLength(count)
  },
)

describe('an open overlap', () => {
  test('keeps an unrelated edit of the same list in both versions', async () => {
    const list = (eggs: number, last: string) =>
      `- ${eggs} large eggs\n- some tea\n- a cup of ${last}`
    await editApart('API', [list(1, 'milk'), list(2, 'milk'), list(3, 'cream')])
    expect(await readVersions()).toEqual([[list(2, 'cream'), list(3, 'cream')]])
  })

  test('keeps words that the other side has moved into the contested line', async () => {
    const sides = ['Owls hunt rats. Twice daily.', 'Owls hunt voles.\n\nTwice daily.']
    await editApart('API', ['Owls hunt mice.\n\nTwice daily.', ...sides])
    expect(await readVersions()).toEqual([sides])
  })

  test('keeps what is typed after it was shown', async () => {
    const ann = await editApart('offline', [5, 6, 7].map(price))
    const shown = await readOverlap()
    ann.body.insert(0, 'Menu\n\n')
    await type(ann, `${ann.body.toJSON()} It is fresh.`)
    const expected = [6, 7].map((euros) => `Menu\n\n${price(euros)} It is fresh.`)
    expect(await choose(shown, price(7))).toBe(true)
    expect((await readCopy(a, postId)).values.body).toBe(expected[1])
  })

  test('follows both authors as they continue their paragraphs', async () => {
    const ann = await editApart('offline', [
      'Start.',
      'Start.\n\nThe owls hunt in',
      'Start.\n\nRain fills the old',
    ])
    ann.body.insert(ann.body.toJSON().indexOf('\n\nRain'), ' barns.')
    await type(ann, `${ann.body.toJSON()} well.`)
    const { versions, combined } = await readOverlap()
    expect(await readVersions()).toEqual([['Rain fills the old well.', 'The owls hunt in barns.']])
    expect(combined).toBe(versions.map(({ text }) => text).join('\n\n'))
  })

  test('rejects a choice that would overwrite a correction, which can be kept instead', async () => {
    const ann = await editApart('offline', prices)
    const shown = await readOverlap()
    await type(ann, wrap(price(9)))
    expect(await choose(shown, price(7))).toBe(false)
    await a.workingCopies.resolveOverlap(postId, 'ann', shown.id)
    expect(await readCopy(a, postId)).toMatchObject({
      values: { body: wrap(price(9)) },
      overlaps: [],
    })
  })

  test('stays resolved when another server finds it later', async () => {
    await createOn([a, b], { title: 'Bread', body: price(5) })
    await type(await openTab(a, postId, 'ann'), price(6))
    await type(await openTab(b, postId, 'ben'), price(7))
    await replicatePost(a, b, postId)
    await replicatePost(b, a, postId)
    await choose(await readOverlap(), price(6))
    expect(await readVersions(1)).toHaveLength(1)
    await replicatePost(b, a, postId)
    expect(await readCopy(a, postId)).toMatchObject({ values: { body: price(6) }, overlaps: [] })
  })

  test.each([
    [6, price(6), []],
    [7, expect.stringMatching(/6 7|7 6/), [[price(6), price(7)]]],
  ])(
    'that one side resolves as 6 and the other as %i loses neither choice',
    async (euros, body, versions) => {
      await editApart('partition', [5, 6, 7].map(price))
      await replicatePost(a, b, postId)
      await choose(await readOverlap(), price(6))
      await choose(await readOverlap(1), price(euros), 1)
      await replicatePost(b, a, postId)
      expect([(await readCopy(a, postId)).values.body, await readVersions()]).toEqual([
        body,
        versions,
      ])
    },
  )

  test('closes when a restored version replaces the text', async () => {
    await editApart('offline', prices)
    await a.workingCopies.restore(postId, 'ann', { title: 'Bread', body: price(4) })
    expect(await readCopy(a, postId)).toMatchObject({ values: { body: price(4) }, overlaps: [] })
  })

  test('of three authors has the version of each', async () => {
    await createOn([a], { title: 'Bread', body: price(5) })
    const tabs = []
    for (const account of ['ann', 'ben', 'cy']) tabs.push(await openTab(a, postId, account))
    for (const [at, tab] of tabs.entries()) await type(tab, price(6 + at))
    expect(await readVersions()).toEqual([[6, 7, 8].map(price)])
  })

  test.each([6, 7])('keeps both versions when an outside edit saves %i', async (saved) => {
    const post = await createOn([a], { title: 'Bread', body: wrap(price(5)) })
    const [ann, ben] = [await openTab(a, postId, 'ann'), await openTab(a, postId, 'ben')]
    await type(ben, wrap(price(6)))
    await type(ann, wrap(price(7)))
    await editByApi(a, post, { body: wrap(price(saved)) })
    await ann.sync()
    expect(await readVersions()).toEqual([[price(6), price(7)]])
  })

  test('restores a deleted passage as a paragraph', async () => {
    await type(await editApart('offline', prices), 'Start here.\n\nEnd there.')
    const overlap = await readOverlap()
    await choose(overlap, overlap.versions[1]!.text)
    expect((await readCopy(a, postId)).values.body).toBe(prices[1])
  })

  test('survives compaction', async () => {
    const ann = await editApart('offline', prices)
    ann.doc.getMap('padding').set('x'.repeat(historyBytesMax), true)
    expect((await ann.sync()).state?.epoch).toMatch(/^0-1-/)
    expect(await readVersions()).toEqual([[price(6), price(7)]])
    await choose(await readOverlap(), price(7))
    expect((await readCopy(a, postId)).values.body).toBe(prices[2])
  })

  test('is discarded into a snapshot with its versions instead of the joined word', async () => {
    const ann = await editApart('offline', [100, 150, 200].map(price))
    const { workingCopies } = a
    await workingCopies.discard(postId, ann.capture().copy)
    const { snapshots, overlaps } = await readCopy(a, postId)
    const snapshot = await workingCopies.readSnapshot(postId, snapshots[0]!.id)
    expect([overlaps, snapshot?.changes['body']]).toEqual([[], `${price(200)}\n\n${price(150)}`])
  })

  test.each([
    ['merged twice', '', '', 2],
    ['merged with later typing', 'News.\n\n', '\n\nBye.', 1],
    ['reverted to', '', '', 2],
  ])('is open again when its snapshot is %s', async (how, before, after, times) => {
    const ann = await editApart('offline', [100, 150, 200].map(price).map(wrap))
    const { workingCopies } = a
    await workingCopies.discard(postId, ann.capture().copy)
    const id = (await readCopy(a, postId)).snapshots[0]!.id
    const snapshot = (await workingCopies.readSnapshot(postId, id))!
    await type(await openTab(a, postId, 'ben'), before + wrap(price(100)) + after)
    for (let count = 0; count < times; count++) {
      if (how === 'reverted to')
        await workingCopies.restore(postId, 'ann', snapshot.changes, snapshot)
      else await workingCopies.merge(postId, 'ann', snapshot)
    }
    const overlap = await readOverlap()
    expect(overlap.versions.map(({ writers }) => writers).sort()).toEqual([['ann'], ['ben']])
    await choose(overlap, overlap.versions.find(({ text }) => text.includes('150'))!.text)
    const body = before + wrap(price(150)) + after
    expect(await readCopy(a, postId)).toMatchObject({ values: { body }, overlaps: [] })
  })

  test.each([
    ['number', overlapsMax + 5, ''],
    ['size', 1, ` ${'x'.repeat(overlapBytesMax / 3)}`],
  ])('beyond the limit on their %s has its versions in snapshots', async (_, length, padding) => {
    const write = (euros: number): string =>
      Array.from({ length }, (_, at) => `## Item ${at}\n\n${price(euros)}${padding}`).join('\n\n')
    await createOn([a], { title: 'Bread', body: write(5) })
    const tabs = [await openTab(a, postId, 'ann'), await openTab(a, postId, 'ben')]
    for (const [at, tab] of tabs.entries()) {
      for (const { index } of write(5).matchAll(/5 euros/g)) {
        tab.body.delete(index, 1)
        tab.body.insert(index, String(6 + at))
      }
      await tab.sync()
    }
    const versions = await readVersions()
    expect([versions.length, versions.at(-1)]).toEqual([Math.min(length, overlapsMax + 1), []])
    expect(await readOffers(a, postId, 'ann')).toMatchObject([
      { body: write(7) },
      { body: write(6) },
    ])
  })

  test('is erased with the author of a version', async () => {
    await createOn([a], { title: 'Bread', body: price(5) })
    await a.authors.add(
      { name: 'zelda', role: 'editor', password: 'ferns under a granite bridge' },
      'ann',
    )
    const [ann, zelda] = [await openTab(a, postId, 'ann'), await openTab(a, postId, 'zelda')]
    await type(ann, price(6))
    await type(zelda, price('private'))
    expect(await readVersions()).toHaveLength(1)
    await a.erasures.erase({ kind: 'person', id: 'zelda' }, 'ann')
    expect(await readVersions()).toEqual([])
    let stored = ''
    for await (const step of a.backups.walk({ addresses: true })) {
      if (step.kind !== 'copy' || !step.copy.key.startsWith('together/')) continue
      const { documents = [] } = JSON.parse(step.copy.json) as Partial<CopyValue>
      stored +=
        step.copy.json +
        documents.map((each) => atob(readCheckpoint(each)) + atob(each.update)).join()
    }
    expect(stored).toContain('loaf')
    expect(stored).not.toMatch(/zelda|private/)
  })
})

test.each(Array.from({ length: rounds(3, 200) }, (_, seed) => seed))(
  'three servers that join in any order agree, and offer exactly the prices that were typed (seed %i)',
  async (seed) => {
    const random = seededRandom(seed)
    const all = [0, 1, 2]
    const typed = all.map(() => price([150, 200, 105, 7][random.uint32() % 4]!))
    blogs.push(await sideOn(a.clock, 2))
    await createOn(blogs, { title: 'Bread', body: wrap(price(100)) })
    for (const server of all)
      await type(await openTab(blogs[server]!, postId, `user${server}`), wrap(typed[server]!))
    const gossip = Array.from({ length: 4 }, () => [random.uint32() % 3, random.uint32() % 3])
    for (const [from = 0, to = 0] of [...gossip, [1, 0], [2, 0], [0, 1], [0, 2]]) {
      await replicatePost(blogs[from]!, blogs[to]!, postId)
      await readCopy(blogs[to]!, postId)
    }
    const distinct = [...new Set(typed)].sort()
    const { body } = (await readCopy(a, postId)).values
    if (distinct.length === 1) expect(body).toBe(wrap(distinct[0]!))
    for (const server of all) {
      expect((await readCopy(blogs[server]!, postId)).values.body).toBe(body)
      expect(await readVersions(server)).toEqual(distinct.length === 1 ? [] : [distinct])
    }
  },
)
