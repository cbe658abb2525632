import { afterEach, expect, test } from 'vitest'

import { seededRandom } from '../../../src/simulator/world/seeded-random.ts'
import { EditorServers, postId } from '../../support/editor-servers.ts'

const servers = new EditorServers()
afterEach(() => servers.stop())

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
    const post = await servers.start(1, { title: 'Farm', body: wrap() })
    const tab = await servers.openTab('ann')
    const hidden = await servers.editByApi(post, { body: wrap(first) })
    await tab.sync()
    tab.set('body', wrap(typed))
    await tab.sync()
    const merged = await servers.editByApi(post, { body: wrap(rain) })
    await tab.sync()
    await servers.editByApi(how === 'a resolution' ? merged : hidden, { body: wrap(last) })
    await tab.sync()
    expect(tab.body.toJSON()).toBe(wrap(...lines))
  },
)

test('a save from the editor that shows hidden text again restores it in the working copy', async () => {
  const post = await servers.start(1, { title: 'Farm', body: wrap() })
  const tab = await servers.openTab('ann')
  await servers.editByApi(post, { body: wrap(owls) })
  await tab.sync()
  await servers.editByApi(post, { body: wrap(rain) })
  await servers.openTab('ben')
  tab.set('body', wrap(`${owls} tonight`))
  await servers.save(tab)
  await tab.sync()
  expect((await servers.readPost()).body).toBe(wrap(`${owls} tonight`))
  expect(tab.body.toJSON()).toBe(wrap(`${owls} tonight`))
})

test.each([0, 1, 2, 3, 4, 5])(
  'text that one side of a partition hid returns, but not what an author deleted (variant %i)',
  async (variant) => {
    // The title varies the step ids, which decide whose merge wins.
    const post = await servers.start(2, { title: `Farm ${variant}`, body: wrap() })
    const ann = await servers.openTab('ann')
    const first = await servers.editByApi(post, { body: wrap(owls) })
    await ann.sync()
    ann.body.delete(0, 'Start.\n\n'.length)
    await ann.sync()
    await servers.replicate(0, 1)
    const ben = await servers.openTab('ben', 1)
    await servers.editByApi(post, { body: wrap(rain) }, 1)
    await servers.editByApi(first, { body: wrap(`${owls} tonight`) })
    await ben.sync()
    await ann.sync()
    await servers.replicate(1, 0)
    await ann.sync()
    expect(ann.body.toJSON()).toBe(`${owls} tonight\n\nEnd.`)
  },
)

const seeds = Array.from({ length: 18 }, (_, seed) => seed)

test.each(seeds)(
  'each change is imported once, on any server and in any order (seed %i)',
  async (seed) => {
    const random = seededRandom(seed)
    const pick = <T>(items: readonly T[]): T => items[random.uint32() % items.length]!
    const all = [0, 1, 2].slice(0, 1 + (seed % 3))
    const first = await servers.start(all.length, {
      title: 'Farm',
      status: 'draft',
      body: wrap('The first line of the post has:'),
    })
    // Each API client continues from its own last save, so the post alternates between their versions.
    const clients = [0, 1].map(() => ({ ifMatch: [first.revision], body: first.body, server: 0 }))
    const tabs = []
    for (const server of all) tabs.push(await servers.openTab('ann', server))
    const unsaved = new Set<string>()
    let hasSaved = false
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
        await servers.save(tab, server)
        hasSaved = true
      } else if (action === 'replicate') await servers.replicate(pick(all), server)
      else {
        const client = pick(clients)
        const at = pickPosition(client.body)
        const body = `${client.body.slice(0, at)}${separator}api${step}${client.body.slice(at)}`
        const options = { ifMatch: client.ifMatch, mode: 'change', by: 'api' } as const
        const targets = action === 'retry' ? [pick(all), server] : [server]
        for (const target of targets) await servers.replicate(client.server, target)
        for (const target of targets) {
          // Each server dates the publication itself, so a retry can be a different revision.
          const saved = await servers
            .blog(target)
            .posts.save(postId, { body, status: 'published' }, options)
          Object.assign(client, { ifMatch: saved!.own, body, server })
          await tabs[target]!.sync()
        }
      }
      await tab.sync()
    }
    for (const server of [...all, ...all]) {
      for (const from of all) await servers.replicate(from, server)
      await tabs[server]!.sync()
    }

    const [post, body] = [await servers.readPost(), tabs[0]!.body.toJSON()]
    const words = findWords(body)
    expect(words).toEqual([...new Set(words)])
    expect(words).toEqual(expect.arrayContaining([...unsaved]))
    // Conflicting saves from the editor during a partition are a known limit (src/store/working-copies/README.md).
    if (all.length === 1 || !hasSaved)
      expect(words).toEqual(expect.arrayContaining([...findWords(post.body)]))
    for (const tab of tabs) expect(tab.body.toJSON()).toBe(body)
  },
)
