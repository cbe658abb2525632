/**
 * Authors edit sections that nobody else touches, so plain strings give the right text, and any conflict is needless.
 * `EDITING_SESSIONS` sets the number of sessions, and `EDITING_SEED` the first seed.
 */

import { expect, test } from 'vitest'

import type { SyncClient } from '../../../src/common/collaboration/client.ts'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import { DeduplicatingUndoManager } from '../../../src/web/browser/working-copy/undo.ts'
import {
  createOn,
  openTab,
  postId,
  readCopy,
  replicatePost,
  sendSync,
} from '../../support/editor-tabs.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import { sidesOn } from '../../support/partitioned-blogs.ts'
import { rounds } from '../../support/rounds.ts'

type Pick = <T>(all: readonly T[]) => T

const english = 'the the a of and to in is ferry harbour tide leaves waits early late north'.split(
  ' ',
)
const chinese = '渡轮 港口 潮水 早上 出发 等待 我们 北边 船票 码头'.split(' ')
const notices = ['&nbsp;', '* * *', 'Check the timetable before you travel.']

interface Style {
  /** A line that nobody edits. */
  readonly heading: (name: string) => string
  readonly line: (pick: Pick) => string
  readonly word: (pick: Pick) => string
  /** What follows each line. */
  readonly end: string
}

const word = (pick: Pick): string => `${pick(english)} `
const phrase = (pick: Pick, next = word): string =>
  Array.from({ length: pick([3, 5, 8]) }, () => next(pick)).join('')
const sentence = (pick: Pick): string => `Today ${phrase(pick)}again.`
const chineseWord = (pick: Pick): string => pick(chinese)

const prose: Style = {
  heading: (name) => `## Pier ${name}`,
  line: (pick) => `${sentence(pick)} ${sentence(pick)}`,
  word,
  end: '\n\n',
}
const styles: Record<string, Style> = {
  prose,
  'repeated lines': { ...prose, line: (pick) => pick([...notices, sentence(pick)]) },
  'a list': {
    heading: (name) => `- Pier ${name}`,
    line: (pick) => `- ${sentence(pick)}`,
    word,
    end: '\n',
  },
  'a table': {
    heading: (name) => `| Pier ${name} | |${name === 'A' ? '\n| --- | --- |' : ''}`,
    line: (pick) => `| ${phrase(pick)}| ${pick([5, 12, 40])} |`,
    word,
    end: '\n',
  },
  Chinese: { ...prose, line: (pick) => `${phrase(pick, chineseWord)}。`, word: chineseWord },
}

/** Makes each edit both in a tab and in plain strings. */
class Author {
  readonly tab: SyncClient
  /** By the heading before each. */
  sections: ReadonlyMap<string, string>
  readonly #original: Author['sections']
  readonly #style: Style
  readonly #pick: Pick
  readonly #undoManager: DeduplicatingUndoManager
  #history: Record<'undo' | 'redo', Author['sections'][]> = { undo: [], redo: [] }
  #clipboard = ''

  constructor(tab: SyncClient, sections: Author['sections'], style: Style, pick: Pick) {
    this.tab = tab
    this.sections = this.#original = sections
    this.#style = style
    this.#pick = pick
    this.#undoManager = new DeduplicatingUndoManager(tab.body)
    this.#undoManager.addTrackedOrigin(this)
    this.#undoManager.captureTimeout = Infinity
  }

  edit(): void {
    const [pick, style] = [this.#pick, this.#style]
    const words = /(?<= )[a-z]+ |\p{Ideographic}{2}/gu
    const lines = /.+\n+/g
    const lineStarts = /^|(?<=\n)(?!\n)/g
    const paste = (): unknown => this.#replace(lineStarts, () => this.#clipboard)
    const cut = (): string => (this.#clipboard = this.#replace(lines, () => ''))
    const action = pick([
      'undo',
      'undo',
      'redo',
      () => this.#replace(words, (old) => style.word(pick) + old),
      () => this.#replace(words, () => style.word(pick)),
      () => this.#replace(words, () => ''),
      () => this.#replace(lineStarts, () => style.line(pick) + style.end),
      cut,
      paste,
      () => cut() && paste(),
    ] as const)
    const before = this.sections
    this.#undoManager.stopCapturing()
    if (typeof action === 'string') {
      const restored = this.#history[action].pop()
      if (restored === undefined) return
      this.#history[action === 'undo' ? 'redo' : 'undo'].push(before)
      this.sections = restored
      this.#undoManager[action]()
    } else {
      action()
      if (this.sections !== before)
        this.#history = { undo: [...this.#history.undo, before], redo: [] }
    }
  }

  /** @returns the body with this author's original sections, as a revision in History would have them. */
  revert(body: string): string {
    const edited = this.sections
    this.sections = this.#original
    this.#history = { undo: [], redo: [] }
    this.#undoManager.clear()
    return [...this.#original].reduce(
      (text, [heading, section]) => text.replace(heading + edited.get(heading)!, heading + section),
      body,
    )
  }

  /** Replaces one match in one section. @returns the old text. */
  #replace(pattern: RegExp, write: (old: string) => string): string {
    const [heading, section] = this.#pick([...this.sections])
    const matches = [...section.matchAll(pattern)]
    if (matches.length === 0) return ''
    const { 0: old, index } = this.#pick(matches)
    const text = write(old)
    if (old + text === '') return ''
    const { body, doc } = this.tab
    const start = body.toJSON().indexOf(heading) + heading.length + index
    doc.transact(() => {
      body.delete(start, old.length)
      body.insert(start, text)
    }, this)
    const edited = section.slice(0, index) + text + section.slice(index + old.length)
    this.sections = new Map(this.sections).set(heading, edited)
    return old
  }
}

const networks = ['alone', 'live', 'offline', 'across a partition']
const firstSeed = Number(process.env['EDITING_SEED'] ?? 0)
// Twenty successive seeds cover each network in each style.
const sessions = Array.from(
  { length: Number(process.env['EDITING_SESSIONS'] ?? rounds(5, 200)) },
  (_, at) => firstSeed + at,
).map((seed) => [networks[seed % 4]!, Object.keys(styles)[seed % 5]!, seed] as const)

test.each(sessions)(
  'editing separate sections (%s) of %s gives the exact text without a conflict (seed %i)',
  async (network, styleName, seed) => {
    const random = seededRandom(seed)
    const pick: Pick = (all) => all[random.uint32() % all.length]!
    const style = styles[styleName]!
    const headings = ['A', 'B', 'C', 'D'].map((name) => style.heading(name) + style.end)
    const original = headings.map(
      (heading) => [heading, [1, 2, 3].map(() => style.line(pick) + style.end).join('')] as const,
    )
    const write = (sections: ReadonlyMap<string, string>): string =>
      headings.map((each) => each + sections.get(each)!).join('') + style.heading('E')

    const blogs = await sidesOn(fakeClock())
    const [a, b] = blogs
    const stepMs = network === 'live' ? 200 : 4_000
    const serverCount = network === 'across a partition' ? 2 : 1
    await createOn(blogs.slice(0, serverCount), {
      title: 'Ferries',
      body: write(new Map(original)),
    })
    const accounts = network === 'alone' ? ['ann'] : ['ann', 'ben']
    const editors = []
    for (const [at, account] of accounts.entries()) {
      const blog = blogs[at % serverCount]!
      const own = new Map(original.filter((_, index) => index % accounts.length === at))
      const author = new Author(await openTab(blog, postId, account, { stepMs }), own, style, pick)
      editors.push({ account, blog, author })
    }

    for (let step = 0; step < 30; step++) {
      const { account, blog, author } = pick(editors)
      const { tab } = author
      blog.clock.advance(stepMs)
      author.edit()
      // Everybody is connected halfway through, and edits on afterwards.
      if (step === 15 && serverCount === 2) await replicatePost(b, a, postId)
      if (step !== 15 && network === 'offline' && account === 'ben') continue
      const request = pick(['none', 'sync', 'sync', 'sync', 'in flight', 'lost', 'restore'])
      if (request === 'lost') {
        await sendSync(
          blog,
          postId,
          account,
          { ...tab.closingRequest(), isClosed: false },
          { stepMs },
        )
      } else if (request !== 'none') {
        const response = tab.sync({ mayDefer: network === 'live' && request !== 'restore' })
        // The request is built in a microtask.
        await Promise.resolve()
        if (request === 'in flight') author.edit()
        await response
      }
      if (request === 'restore' && pick([true, false, false])) {
        const { values, overlaps } = await readCopy(blog, postId)
        expect(overlaps).toEqual([])
        await blog.workingCopies.restore(postId, account, {
          title: 'Ferries',
          body: author.revert(values.body),
        })
        await tab.sync()
      }
      for (const section of author.sections) expect(tab.body.toJSON()).toContain(section.join(''))
    }

    for (const { author } of editors) await author.tab.sync()
    if (serverCount === 2) await replicatePost(b, a, postId)
    const { values, overlaps } = await readCopy(a, postId)
    expect(overlaps).toEqual([])
    expect(values.body).toBe(write(new Map(editors.flatMap(({ author }) => [...author.sections]))))
  },
)
