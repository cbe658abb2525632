/** Prose repeats its words, so matching them between versions must not move or change text that nobody contested. */

import { expect, test } from 'vitest'

import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import {
  createOn,
  editByApi,
  openTab,
  postId,
  replicatePost,
  saveTab,
} from '../../support/editor-tabs.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import { sideOn, sidesOn } from '../../support/partitioned-blogs.ts'
import { rounds } from '../../support/rounds.ts'

const vocabulary = 'the the a of and to in is it river mill, old path. 水車 we'.split(' ')
const seeds = Array.from({ length: rounds(3, 150) }, (_, seed) => seed)

function createWriter(seed: number) {
  const random = seededRandom(seed)
  const below = (count: number): number => random.uint32() % count
  const words = (count: number): string[] =>
    Array.from({ length: count }, () => vocabulary[below(vocabulary.length)]!)
  const section = (): string => [12, 6, 20].map((count) => words(count).join(' ')).join('\n\n')
  const edit = (text: string): string => {
    const paragraphs = text.split('\n\n')
    const at = below(paragraphs.length)
    if (below(4) === 0) return paragraphs.toSpliced(at, below(2), words(9).join(' ')).join('\n\n')
    const old = paragraphs[at]!.split(' ')
    return paragraphs
      .with(at, old.toSpliced(1 + below(old.length), below(4), ...words(below(4))).join(' '))
      .join('\n\n')
  }
  return { below, section, edit }
}

test.each(seeds)(
  'typing in one section and API edits of another both apply exactly (seed %i)',
  async (seed) => {
    const { below, section, edit } = createWriter(seed)
    const heading = '\n\n## Second section\n\n'

    const a = await sideOn(fakeClock())
    let typed = section()
    const versions = [
      await createOn([a], {
        title: 'Mill',
        status: 'published',
        body: typed + heading + section(),
      }),
    ]
    const tab = await openTab(a, postId, 'ann')
    for (let step = 0; step < 5; step++) {
      typed = edit(typed)
      tab.set('body', typed + heading + tab.body.toJSON().split(heading)[1]!)
      await tab.sync()
      // Odd seeds also edit earlier revisions, which causes conflicts in the second section.
      const base = versions.at(seed % 2 === 0 ? -1 : below(versions.length))!
      const [first = '', second = ''] = base.body.split(heading)
      const saved = await editByApi(a, base, { body: first + heading + edit(second) })
      versions.push(saved)
      await tab.sync()
      expect(tab.body.toJSON()).toBe(typed + heading + saved.body.split(heading)[1]!)
    }
  },
)

test.each(seeds)(
  'edits of separate sections on two sides of a partition all apply, without a restart (seed %i)',
  async (seed) => {
    const { section, edit } = createWriter(seed)
    const blogs = await sidesOn(fakeClock())
    const [a, b] = blogs
    const sections = [section(), section(), section(), section()]
    const join = (parts: readonly string[]): string =>
      parts.map((part, at) => `## Part ${at}\n\n${part}\n\n`).join('') + 'End.'
    const post = await createOn([a, b], {
      title: 'Mill',
      status: 'published',
      body: join(sections),
    })
    const edited = sections.map(edit)
    const withEdits = (...changed: number[]): string =>
      join(sections.map((part, at) => (changed.includes(at) ? edited[at]! : part)))
    const tabs = [await openTab(a, postId, 'ann'), await openTab(b, postId, 'ben')]
    for (const [side, tab] of tabs.entries()) {
      await editByApi(blogs[side]!, post, { body: withEdits(side) })
      await tab.sync()
      tab.set('body', withEdits(side, 2 + side))
      if (seed % 3 === side) await saveTab(blogs[side]!, postId, tab)
      await tab.sync()
    }
    await replicatePost(b, a, postId)
    await tabs[0]!.sync()
    expect(tabs[0]!.body.toJSON()).toBe(join(edited))
  },
)
