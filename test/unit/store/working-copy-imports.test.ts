import { beforeEach, expect, test } from 'vitest'

import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import {
  createOn,
  editByApi,
  openTab,
  postId,
  readCopy,
  readOffers,
  readPost,
  replicatePost,
  requestMs,
  saveTab,
} from '../../support/editor-tabs.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import { sideOn, sidesOn, type TimedSide } from '../../support/partitioned-blogs.ts'
import { pairwise, rounds } from '../../support/rounds.ts'

let blogs: TimedSide[]
let a: TimedSide
let b: TimedSide
beforeEach(async () => {
  // The time is part of each revision's id, on which the variants and seeds below depend.
  blogs = [a, b] = await sidesOn(fakeClock(Date.UTC(2030, 0)))
})

const wrap = (...lines: string[]): string => ['Start.', ...lines, 'End.'].join('\n\n')
const [owls, rain] = ['The owls hunt in the barn', 'Rain fills the well']

test.each([
  ['a resolution', owls, `${owls} typed`, owls, [`${owls} typed`]],
  ['a resolution', 'owl', 'owls', 'owl', ['owls']],
  ['a resolution', owls, `${owls} typed`, `${owls}\n\n${rain}`, [`${owls} typed`, rain]],
  ['a resolution', owls, `${owls} typed`, `${rain}\n\n${owls}`, [rain, `${owls} typed`]],
  ['a resolution', owls, owls.replace('hunt', 'nest'), owls, [owls.replace('hunt', 'nest')]],
  ['a later save', owls, `${owls} typed`, `Now: ${owls}`, [`Now: ${owls} typed`]],
  [
    'a later save',
    owls,
    `${owls} typed`,
    owls.replace('hunt', 'nest'),
    [`${owls.replace('hunt', 'nest')} typed`],
  ],
  ['a later save', owls, `${owls} typed`, 'The cows sleep', [`${owls} typed`, 'The cows sleep']],
])(
  'when %s replaces a conflict that hid %j, edited to %j, with %j, the copy has %j',
  async (how, first, typed, last, lines) => {
    const post = await createOn([a], { title: 'Farm', body: wrap() })
    const tab = await openTab(a, postId, 'ann')
    const hidden = await editByApi(a, post, { body: wrap(first) })
    await tab.sync()
    tab.set('body', wrap(typed))
    await tab.sync()
    const merged = await editByApi(a, post, { body: wrap(rain) })
    await tab.sync()
    await editByApi(a, how === 'a resolution' ? merged : hidden, { body: wrap(last) })
    await tab.sync()
    expect(tab.body.toJSON()).toBe(wrap(...lines))
  },
)

test('a save from the editor that shows hidden text again restores it in the working copy', async () => {
  const post = await createOn([a], { title: 'Farm', body: wrap() })
  const tab = await openTab(a, postId, 'ann')
  await editByApi(a, post, { body: wrap(owls) })
  await tab.sync()
  await editByApi(a, post, { body: wrap(rain) })
  await openTab(a, postId, 'ben')
  tab.set('body', wrap(`${owls} tonight`))
  await saveTab(a, postId, tab)
  await tab.sync()
  expect((await readPost(a, postId)).body).toBe(wrap(`${owls} tonight`))
  expect(tab.body.toJSON()).toBe(wrap(`${owls} tonight`))
})

test.each([0, 1, 2, 3, 4, 5])(
  'text that one side of a partition hid returns, but not what an author deleted (variant %i)',
  async (variant) => {
    // The title varies the step ids, which decide whose merge wins.
    const post = await createOn([a, b], { title: `Farm ${variant}`, body: wrap() })
    const ann = await openTab(a, postId, 'ann')
    const first = await editByApi(a, post, { body: wrap(owls) })
    await ann.sync()
    ann.body.delete(0, 'Start.\n\n'.length)
    await ann.sync()
    await replicatePost(a, b, postId)
    const ben = await openTab(b, postId, 'ben')
    await editByApi(b, post, { body: wrap(rain) })
    await editByApi(a, first, { body: wrap(`${owls} tonight`) })
    await ben.sync()
    await ann.sync()
    await replicatePost(b, a, postId)
    await ann.sync()
    expect(ann.body.toJSON()).toBe(`${owls} tonight\n\nEnd.`)
  },
)

test.each([0, 1, 2, 3])(
  '40 kB that one side of a partition hid return (variant %i)',
  async (variant) => {
    const long = Array.from({ length: 400 }, (_, at) => `- ${at} ${'owl'.repeat(33)}`).join('\n')
    const post = await createOn([a, b], { title: `Farm ${variant}`, body: wrap() })
    const ann = await openTab(a, postId, 'ann')
    const first = await editByApi(a, post, { body: wrap(long) })
    await ann.sync()
    await replicatePost(a, b, postId)
    await editByApi(b, post, { body: wrap(rain) })
    await openTab(b, postId, 'ben')
    await editByApi(a, first, { body: wrap(long, owls) })
    await ann.sync()
    await replicatePost(b, a, postId)
    await ann.sync()
    expect(ann.body.toJSON()).toBe(wrap(long, owls))
  },
)

const retries = ['nobody', 'the API', 'an editor save'].flatMap((by) =>
  [0, 1].flatMap((server) => [`${owls}\n\n`, ' hunt'].map((text) => [text, by, server] as const)),
)

test.each(pairwise(retries, (each) => each))(
  'a retried save is imported once, with %j removed by %s on server %i',
  async (text, by, server) => {
    const post = await createOn([a, b], { title: 'Farm', status: 'draft', body: wrap() })
    const tabs = [await openTab(a, postId, 'ann'), await openTab(b, postId, 'ann')]
    const attempts = []
    for (const [at, tab] of tabs.entries()) {
      attempts.push(await editByApi(blogs[at]!, post, { body: wrap(owls), status: 'published' }))
      await tab.sync()
    }
    expect(attempts[0]!.revision).not.toBe(attempts[1]!.revision)
    const [tab, body] = [tabs[server]!, wrap(owls).replace(by === 'nobody' ? '' : text, '')]
    if (by === 'the API') await editByApi(blogs[server]!, attempts[server]!, { body })
    else tab.set('body', body)
    if (by === 'an editor save') await saveTab(blogs[server]!, postId, tab)
    await tab.sync()
    for (const at of [0, 1]) {
      await replicatePost(blogs[1 - at]!, blogs[at]!, postId)
      await tabs[at]!.sync()
      expect(tabs[at]!.body.toJSON()).toBe(body)
    }
  },
)

test.each([0, 1, 2, 3])(
  'text that an outside edit deleted and the next one restored is in the working copy (variant %i)',
  async (variant) => {
    const post = await createOn([a, b], { title: `Farm ${variant}`, body: wrap(owls) })
    const [ann, ben] = [await openTab(a, postId, 'ann'), await openTab(b, postId, 'ben')]
    const deleted = await editByApi(a, post, { body: wrap() })
    await ann.sync()
    await editByApi(a, deleted, { body: wrap(owls) })
    await ann.sync()
    await editByApi(b, post, { body: `${wrap(owls)} ${rain}` })
    await ben.sync()
    await replicatePost(b, a, postId)
    await ann.sync()
    expect(ann.body.toJSON()).toBe(`${wrap(owls)} ${rain}`)
  },
)

test('the late edits of many tabs are all offered after a discard', async () => {
  await createOn([a], { title: 'Farm', body: wrap() })
  const tabs = []
  for (let at = 0; at < 14; at++) tabs.push(await openTab(a, postId, 'ann'))
  await a.workingCopies.discard(postId, tabs[0]!.capture().copy)
  const bodies = tabs.map((_, at) => wrap(`Tab ${at}`))
  for (const [at, tab] of tabs.entries()) {
    tab.set('body', bodies[at]!)
    await tab.sync()
  }
  const offered = await readOffers(a, postId, 'ann', 'superseded')
  expect(offered.map((changes) => changes?.['body'])).toEqual(bodies.toReversed())
})

test('offline typing on both sides of a word stays around the word that replaces it', async () => {
  const post = await createOn([a], { title: 'Farm', body: 'See owls here' })
  const tab = await openTab(a, postId, 'ann')
  await editByApi(a, post, { body: 'See bats here' })
  await openTab(a, postId, 'ben')
  tab.body.insert(8, ' hunt')
  tab.body.insert(4, 'the ')
  await tab.sync()
  expect(tab.body.toJSON()).toBe('See the bats hunt here')
})

test('a tab that keeps typing through a discard is offered only its latest text', async () => {
  await createOn([a], { title: 'Farm', body: '' })
  const tab = await openTab(a, postId, 'ann')
  const { copy } = tab.capture()
  tab.set('body', 'The owls')
  await tab.sync()
  await a.workingCopies.discard(postId, copy)
  tab.set('body', owls)
  await tab.sync()
  expect(await readOffers(a, postId, 'ann', 'discard')).toEqual([])
  expect(await readOffers(a, postId, 'ann', 'superseded')).toMatchObject([{ body: owls }])
})

const seeds = Array.from({ length: rounds(3, 450) }, (_, seed) => seed)
/** A losing step displaces a typed word, and only one of its two positions can be repaired. */
const displacingSeeds = [181, 221, 275, 355]

test.each([...new Set([...seeds, ...displacingSeeds])])(
  'each change is imported once, on any server and in any order (seed %i)',
  async (seed) => {
    const random = seededRandom(seed)
    const pick = <T>(items: readonly T[]): T => items[random.uint32() % items.length]!
    const all = [0, 1, 2].slice(0, 1 + (seed % 3))
    if (all.length > 2) blogs.push(await sideOn(a.clock, 2))
    const first = await createOn(blogs.slice(0, all.length), {
      title: 'Farm',
      status: 'draft',
      body: wrap('The first line of the post has:'),
    })
    // Each API client continues from its own last save, so the post alternates between their versions.
    const clients = [0, 1].map(() => ({ ifMatch: [first.revision], body: first.body, server: 0 }))
    const tabs = []
    for (const server of all) tabs.push(await openTab(blogs[server]!, postId, 'ann'))
    const unsaved = new Set<string>()
    const findWords = (text: string): readonly string[] => text.match(/(api|typed)\d+/g) ?? []
    const pickPosition = (text: string): number => {
      const after = pick([...text.matchAll(/has:|\d+/g)])
      return after.index + after[0].length
    }
    const separator = seed % 2 === 0 ? ' ' : '\n\n'

    for (let step = 10; step < 24; step++) {
      const server = pick(all)
      const tab = tabs[server]!
      const action =
        step % 2 === 0
          ? pick(['api', 'api', 'retry'])
          : pick(['type', 'type', 'type', 'type', 'save', 'replicate'])
      if (action === 'type') {
        tab.body.insert(pickPosition(tab.body.toJSON()), ` typed${step}`)
        unsaved.add(`typed${step}`)
      } else if (action === 'save') {
        for (const word of findWords(tab.body.toJSON())) unsaved.delete(word)
        await saveTab(blogs[server]!, postId, tab)
      } else if (action === 'replicate')
        await replicatePost(blogs[pick(all)]!, blogs[server]!, postId)
      else {
        const client = pick(clients)
        const at = pickPosition(client.body)
        const body = `${client.body.slice(0, at)}${separator}api${step}${client.body.slice(at)}`
        const options = { ifMatch: client.ifMatch, mode: 'change', by: 'api' } as const
        const targets = action === 'retry' ? [pick(all), server] : [server]
        for (const target of targets)
          await replicatePost(blogs[client.server]!, blogs[target]!, postId)
        for (const target of targets) {
          a.clock.advance(requestMs)
          // Each server dates the publication itself, so a retry can be a different revision.
          const saved = await blogs[target]!.posts.save(
            postId,
            { body, status: 'published' },
            options,
          )
          Object.assign(client, { ifMatch: saved!.own, body, server })
          await tabs[target]!.sync()
        }
      }
      await tab.sync()
    }
    for (const server of [...all, ...all]) {
      for (const from of all) await replicatePost(blogs[from]!, blogs[server]!, postId)
      await tabs[server]!.sync()
    }

    const [post, body] = [await readPost(a, postId), tabs[0]!.body.toJSON()]
    const words = findWords(body)
    // Late typing can end up joined to a word. An outside edit of that line is then a reported overlap, which keeps both versions.
    const isJoined = all.length > 1 && /typed\d+api/.test(body)
    if (isJoined && new Set(words).size < words.length)
      expect(await readOffers(a, postId, 'ann')).not.toEqual([])
    else expect(words).toEqual([...new Set(words)])
    const offered = await readOffers(a, postId, 'ann', 'superseded')
    const { overlaps } = await readCopy(a, postId)
    const versions = overlaps.flatMap((overlap) => overlap.versions)
    const recoverable = [...words, ...findWords(JSON.stringify([offered, versions]))]
    expect(
      [...unsaved].filter((word) => !recoverable.includes(word)),
      'unsaved',
    ).toEqual([])
    expect(
      findWords(post.body).filter((word) => !words.includes(word)),
      'saved',
    ).toEqual([])
    for (const tab of tabs) expect(tab.body.toJSON()).toBe(body)
  },
)
