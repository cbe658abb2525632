/** Prose repeats its words, so matching them between versions must not move or change text that nobody contested. */

import { expect, onTestFinished, test } from 'vitest'

import { seededRandom } from '../../../src/simulator/world/seeded-random.ts'
import { EditorServers } from '../../support/editor-servers.ts'
import { rounds } from '../../support/rounds.ts'

const vocabulary = 'the the a of and to in is it river mill, old path. 水車 we'.split(' ')
const seeds = Array.from({ length: rounds(8, 150) }, (_, seed) => seed)

test.each(seeds)(
  'typing in one section and API edits of another both apply exactly (seed %i)',
  async (seed) => {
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
    const heading = '\n\n## Second section\n\n'

    const servers = new EditorServers()
    onTestFinished(() => servers.stop())
    let typed = section()
    const versions = [
      await servers.start(1, {
        title: 'Mill',
        status: 'published',
        body: typed + heading + section(),
      }),
    ]
    const tab = await servers.openTab('ann')
    for (let step = 0; step < 5; step++) {
      typed = edit(typed)
      tab.set('body', typed + heading + tab.body.toJSON().split(heading)[1]!)
      await tab.sync()
      // Odd seeds also edit earlier revisions, which causes conflicts in the second section.
      const base = versions.at(seed % 2 === 0 ? -1 : below(versions.length))!
      const [first = '', second = ''] = base.body.split(heading)
      const saved = await servers.editByApi(base, { body: first + heading + edit(second) })
      versions.push(saved)
      await tab.sync()
      expect(tab.body.toJSON()).toBe(typed + heading + saved.body.split(heading)[1]!)
    }
  },
)
