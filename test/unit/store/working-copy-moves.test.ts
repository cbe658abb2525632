/** Text that one author moves or retypes while another edits it. */

import { beforeEach, describe, expect, test } from 'vitest'

import { wordPatches } from '../../../buckets/text/patches.ts'
import type { SyncClient } from '../../../src/common/collaboration/client.ts'
import type { PostView } from '../../../src/store/blog/blog.ts'
import { applyPatches } from '../../../src/store/working-copies/yjs-items.ts'
import { DeduplicatingUndoManager } from '../../../src/web/browser/working-copy/undo.ts'
import {
  createOn,
  editByApi,
  openTab,
  postId,
  readCopy,
  readPost,
  replicatePost,
  saveTab,
  sendSync,
} from '../../support/editor-tabs.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import { sidesOn, type TimedSide } from '../../support/partitioned-blogs.ts'
import { isFullRun, pairwise, rounds, staggered } from '../../support/rounds.ts'

let blogs: TimedSide[]
let a: TimedSide
let b: TimedSide
beforeEach(async () => {
  blogs = [a, b] = await sidesOn(fakeClock())
})

const line = 'Call Jo on 555 0100 for tickets.'
const [opening, parking, dogs, coat] = [
  'The fair opens on Saturday.',
  'Parking is behind the hall.',
  'Dogs are welcome.',
  'Bring a coat.',
]
const write = (...paragraphs: string[]): string => paragraphs.join('\n\n')
const original = write(opening, line, parking, dogs, coat)
const moved = (text: string): string => write(opening, parking, dogs, coat, text)

let post: PostView

/** The body, or the body that each version of its only overlap would give. */
async function readOutcomes(): Promise<string[]> {
  const {
    values: { body },
    overlaps: [overlap, ...others],
  } = await readCopy(a, postId)
  expect(others).toEqual([])
  if (overlap === undefined) return [body]
  const [from, to] = overlap.range
  return overlap.versions.map(({ text }) => body.slice(0, from) + text + body.slice(to)).sort()
}

function type(tab: SyncClient, from: string, to: string, after = ''): void {
  expect(tab.body.toJSON()).toContain(after + from)
  const at = tab.body.toJSON().indexOf(after + from) + after.length
  tab.body.delete(at, from.length)
  tab.body.insert(at, to)
}

const cut = (tab: SyncClient, text = line): void => type(tab, `${text}\n\n`, '')
const paste = (tab: SyncClient, text = line, after = coat): void =>
  type(tab, '', `\n\n${text}`, after)

function move(tab: SyncClient, after = coat): void {
  cut(tab)
  paste(tab, line, after)
}

async function sync(...tabs: SyncClient[]): Promise<void> {
  for (const tab of tabs) await tab.sync()
}

async function openTabs({ body = original, server = 0, isLive = false, title = 'Fair' } = {}) {
  post = await createOn(blogs.slice(0, server + 1), { title, body })
  const options = isLive ? { stepMs: 200 } : {}
  const [ann, ben] = [
    await openTab(a, postId, 'ann', options),
    await openTab(blogs[server]!, postId, 'ben', options),
  ]
  if (isLive) {
    for (const tab of [ann, ben]) {
      tab.set('title', `${tab.fields()['title']}!`)
      await sync(tab, tab === ann ? ben : ann)
    }
  }
  return [ann, ben] as const
}

/** Makes an edit while a response is on its way. */
async function editInFlight(tab: SyncClient, edit: () => void): Promise<void> {
  const response = tab.sync()
  // The request is built in a microtask.
  await Promise.resolve()
  edit()
  await response
}

const crossings = pairwise(
  ['edit', 'cut'].flatMap((first) =>
    ['before its request', 'in flight'].flatMap((second) =>
      ['the same', 'a later'].flatMap((request) =>
        [true, false].map((isLive) => [first, second, request, isLive] as const),
      ),
    ),
  ),
  (each) => each,
)

describe.each([
  ['live', true],
  ['offline', false],
])('a move that crosses an edit (%s)', (_, isLive) => {
  test.each(crossings.filter(([, , , live]) => live === isLive))(
    'keeps the deletion if the %s arrives first, the other is made %s, and the paste is in %s request',
    async (first, second, request) => {
      const [ann, ben] = await openTabs({ isLive })
      const [early, late] = first === 'edit' ? [ann, ben] : [ben, ann]
      const edit = (tab: SyncClient): void =>
        tab === ann ? type(ann, ' on 555 0100', '') : (request === 'a later' ? cut : move)(ben)
      edit(early)
      await early.sync()
      if (second === 'in flight') await editInFlight(late, () => edit(late))
      else edit(late)
      await sync(late, early)
      if (request === 'a later') paste(ben)
      await ben.sync()
      expect(await readOutcomes()).toEqual([moved('Call Jo for tickets.')])
    },
  )

  test('applies corrections from several requests to a later paste', async () => {
    const [ann, ben] = await openTabs({ isLive })
    type(ann, '', ' Smith', 'Jo')
    await ann.sync()
    type(ann, '100', '234')
    cut(ben)
    await sync(ann, ben)
    paste(ben)
    await ben.sync()
    expect(await readOutcomes()).toEqual([moved('Call Jo Smith on 555 0234 for tickets.')])
  })

  test('does not restore the empty paragraph that the cut left briefly', async () => {
    const [ann, ben] = await openTabs({ isLive })
    type(ann, ' on 555 0100', '')
    // As in the editor, whose undo history retains deleted text.
    ben.body.doc!.gc = false
    type(ben, line, '&nbsp;')
    type(ben, '\n\n&nbsp;', '')
    await sync(ann, ben)
    paste(ben)
    await ben.sync()
    expect(await readOutcomes()).toEqual([moved('Call Jo for tickets.')])
  })

  test('is an overlap if the later paste is a paragraph that was deleted', async () => {
    const [ann, ben] = await openTabs({ isLive })
    for (const tab of [ann, ben]) cut(tab)
    await sync(ann, ben)
    expect((await readCopy(a, postId)).overlaps).toEqual([])
    paste(ben)
    await ben.sync()
    expect(await readOutcomes()).toEqual([write(opening, parking, dogs, coat), moved(line)])
  })

  test('is one overlap if both moved the paragraph', async () => {
    const [ann, ben] = await openTabs({ isLive })
    move(ann, dogs)
    move(ben)
    await sync(ann, ben)
    expect(await readOutcomes()).toEqual([moved(line), write(opening, parking, dogs, line, coat)])
  })

  test.each(
    staggered(Number(isLive), 2, [
      'Call Jo on Monday for directions.',
      '555 0100 is the number.',
      '&nbsp;',
    ]),
  )('counts %j as new text once both deletions have reached the server', async (text) => {
    const [ann, ben] = await openTabs({ isLive, body: write(opening, '&nbsp;', line, coat) })
    for (const tab of [ann, ben]) cut(tab, write('&nbsp;', line))
    await sync(ann, ben)
    let typed = coat
    for (const word of `\n\n${text}`.split(/(?= )/)) {
      type(ben, '', word, typed)
      typed += word
      await ben.sync()
    }
    expect(await readOutcomes()).toEqual([write(opening, coat, text)])
  })

  test('counts deleted words that are retyped in later requests as new text', async () => {
    const [ann, ben] = await openTabs({ isLive })
    type(ann, ' on 555 0100', '')
    type(ben, line, 'Phone')
    await sync(ann, ben)
    type(ben, '', ' 555 0100.', 'Phone')
    await ben.sync()
    const { values, overlaps } = await readCopy(a, postId)
    expect(values.body).toBe(original.replace(line, 'Phone 555 0100.'))
    // Offline, the replacement itself has overlapped the deletion.
    expect(overlaps).toHaveLength(isLive ? 0 : 1)
  })

  test('applies the deletion of a paragraph to a sentence of it that is pasted later', async () => {
    const [ann, ben] = await openTabs({ isLive, body: write(opening, `${line} ${dogs}`, coat) })
    cut(ann, `${line} ${dogs}`)
    type(ben, `${line} `, '')
    await sync(ann, ben)
    paste(ben)
    await ben.sync()
    expect((await readCopy(a, postId)).overlaps).not.toEqual([])
  })

  test.each(['the same', 'a later'])(
    'keeps the undo history if the paste is in %s request and merges cleanly',
    async (request) => {
      const [ann, ben] = await openTabs({ isLive })
      const undoManager = new DeduplicatingUndoManager(ann.body)
      undoManager.addTrackedOrigin(null)
      type(ann, ' on 555 0100', '')
      cut(ben)
      if (request === 'a later') await sync(ann, ben)
      paste(ben)
      undoManager.stopCapturing()
      type(ann, '', ' early', 'opens')
      await sync(ann, ben, ann)
      undoManager.undo()
      expect(ann.body.toJSON()).toBe(moved('Call Jo for tickets.'))
    },
  )

  test('ends the undo history of a deletion whose line was moved', async () => {
    const [ann, ben] = await openTabs({ isLive })
    const undoManager = new DeduplicatingUndoManager(ann.body)
    undoManager.addTrackedOrigin(null)
    type(ann, ' on 555 0100', '')
    cut(ben)
    paste(ben)
    await sync(ann, ben, ann)
    expect(undoManager.canUndo()).toBe(false)
  })

  test('lets its author add the deleted words again', async () => {
    const [ann, ben] = await openTabs({ isLive })
    type(ann, ' on 555 0100', '')
    move(ben)
    await sync(ann, ben)
    type(ben, '', ' on 555 0100', 'Jo')
    await ben.sync()
    expect(await readOutcomes()).toEqual([moved(line)])
  })
})

test('live typists who delete the same words and type on get no overlap', async () => {
  const [ann, ben] = await openTabs({ isLive: true })
  type(ann, ' on 555 0100', '')
  type(ben, line, 'Entry is free on Sunday.')
  type(ann, '', ' So', coat)
  type(ben, '', ' Do', coat)
  await sync(ann, ben)
  expect((await readCopy(a, postId)).overlaps).toEqual([])
})

test('live typists who replace the same character while a response is on its way get no overlap', async () => {
  const [ann, ben] = await openTabs({ isLive: true })
  type(ann, '.', ' and', 'coat')
  await ann.sync()
  await editInFlight(ben, () => type(ben, '.', ' or', 'coat'))
  await ben.sync()
  expect((await readCopy(a, postId)).overlaps).toEqual([])
})

test('a deletion that was sent to two servers applies to a paragraph that is moved offline', async () => {
  const [ann, ben] = await openTabs()
  await replicatePost(a, b, postId)
  type(ann, ' on 555 0100', '')
  await sendSync(b, postId, 'ann', ann.closingRequest())
  await ann.sync()
  await replicatePost(b, a, postId)
  move(ben)
  await sync(ann, ben)
  expect(await readOutcomes()).toEqual([moved('Call Jo for tickets.')])
})

test('a deletion in a recovered backup applies to the moved paragraph', async () => {
  const [closed, ben] = await openTabs()
  type(closed, ' on 555 0100', '')
  move(ben)
  await ben.sync()
  const ann = await openTab(a, postId, 'ann')
  ann.recover(closed.backup())
  await ann.sync()
  expect(await readOutcomes()).toEqual([moved('Call Jo for tickets.')])
})

test('an offline deletion applies to a paragraph that an outside edit has moved', async () => {
  const [ann, ben] = await openTabs()
  await editByApi(a, post, { body: moved(line) })
  type(ann, ' on 555 0100', '')
  await sync(ben, ann)
  expect(await readOutcomes()).toEqual([moved('Call Jo for tickets.')])
})

test('a deletion by an outside edit applies to a later paste', async () => {
  const [ann, ben] = await openTabs()
  await editByApi(a, post, { body: original.replace(' on 555 0100', '') })
  cut(ben)
  await sync(ann, ben)
  paste(ben)
  await ben.sync()
  expect(await readOutcomes()).toEqual([moved('Call Jo for tickets.')])
})

test('a paragraph that an author and an outside edit move differently is one overlap', async () => {
  const [ann] = await openTabs()
  move(ann, dogs)
  await editByApi(a, post, { body: moved(line) })
  await ann.sync()
  expect(await readOutcomes()).toEqual([moved(line), write(opening, parking, dogs, line, coat)])
})

test('an overlap shows neither paragraph if each author deleted the one that the other reworded', async () => {
  const [ann, ben] = await openTabs()
  cut(ann)
  type(ann, 'hall', 'church')
  type(ben, 'tickets', 'seats')
  cut(ben, parking)
  await sync(ann, ben)
  expect((await readCopy(a, postId)).overlaps).toMatchObject([{ shown: dogs }])
})

test('an overlap moves with its paragraph', async () => {
  const [ann, ben] = await openTabs()
  type(ann, '1', '2')
  type(ben, '0', '3', '01')
  await sync(ann, ben)
  for (const edit of [cut, paste]) edit(ben, line.replace('0100', '0230'))
  await ben.sync()
  expect(await readOutcomes()).toEqual(
    ['0130', '0200'].map((each) => moved(line.replace('0100', each))),
  )
})

test('an overlap whose paragraph is deleted does not move to a similar one', async () => {
  const other = line.replace('0100', '0999')
  const [ann, ben] = await openTabs({ body: write(original, other) })
  type(ann, '1', '2')
  type(ben, '0', '3', '01')
  await sync(ann, ben)
  cut(ben, line.replace('0100', '0230'))
  await ben.sync()
  expect(await readOutcomes()).toEqual(
    ['0130', '0200'].map((each) => write(original.replace('0100', each), other)),
  )
})

test('an author who types on without the response keeps one version', async () => {
  const [ann, ben] = await openTabs()
  type(ann, '1', '2')
  type(ben, '0', '3', '01')
  await ann.sync()
  const request = { ...ben.closingRequest(), ...ben.backup()[0], since: '' }
  await sendSync(a, postId, 'ben', request)
  type(ben, '0', '4', '013')
  a.clock.advance(11_000)
  await ben.sync()
  expect(await readOutcomes()).toEqual(
    ['0134', '0200'].map((each) => original.replace('0100', each)),
  )
  expect((await readCopy(a, postId)).overlaps[0]?.base).toBe(line)
})

test('a disagreement that two servers find at different times has one version per author', async () => {
  const [ann, ben] = await openTabs({ server: 1 })
  type(ann, '1', '2')
  type(ben, '0', '3', '01')
  await sync(ann, ben)
  await replicatePost(b, a, postId)
  type(ben, '0', '4', '013')
  await ben.sync()
  await replicatePost(a, b, postId)
  await sync(ann, ben)
  await replicatePost(b, a, postId)
  expect(await readOutcomes()).toEqual(
    ['0134', '0200'].map((each) => original.replace('0100', each)),
  )
})

test.each([
  ['changes the same number', (tab: SyncClient) => type(tab, '0', '7', '010')],
  [
    'moves and rewords the paragraph',
    (tab: SyncClient) => {
      cut(tab)
      paste(tab, line.replace('Call', 'Ring'))
    },
  ],
])('no version has joined text after a third author %s', async (_, edit) => {
  const [ann, ben] = await openTabs()
  const cy = await openTab(a, postId, 'cy')
  type(ann, '1', '2')
  type(ben, '0', '3', '01')
  await sync(ann, ben)
  type(ben, '', ' Be quick.', 'tickets.')
  edit(cy)
  await sync(ben, cy)
  const numbers = (await readOutcomes()).map((each) => each.match(/0\d+/g)?.join())
  expect(numbers.sort()).toEqual([
    cy.body.toJSON().includes('Ring') ? '0100' : '0107',
    '0130',
    '0200',
  ])
})

test('a resolution clears the undo history', async () => {
  const [ann, ben] = await openTabs()
  const undoManager = new DeduplicatingUndoManager(ann.body)
  undoManager.addTrackedOrigin(null)
  type(ann, '1', '2')
  type(ben, '0', '3', '01')
  await sync(ann, ben, ann)
  expect(undoManager.canUndo()).toBe(true)
  const { id } = (await readCopy(a, postId)).overlaps[0]!
  await a.workingCopies.resolveOverlap(postId, 'ben', id, undefined)
  await ann.sync()
  expect(undoManager.canUndo()).toBe(false)
})

test.each([false, true])(
  'two authors can add the same line at different places (with a shared paragraph between: %s)',
  async (sharesParagraph) => {
    const [ann, ben] = await openTabs()
    paste(ann, 'Entry is free.', opening)
    paste(ben, 'Entry is free.', coat)
    if (sharesParagraph) {
      type(ann, 'Parking', 'Camping')
      type(ben, 'hall', 'church')
    }
    await sync(ann, ben)
    const middle = sharesParagraph ? 'Camping is behind the church.' : parking
    expect(await readOutcomes()).toEqual([
      write(opening, 'Entry is free.', line, middle, dogs, coat, 'Entry is free.'),
    ])
  },
)

test('an author does not conflict with herself after a restore that only deletes', async () => {
  const [ann] = await openTabs()
  type(ann, '', 'big ', 'The ')
  await ann.sync()
  await a.workingCopies.restore(postId, 'ann', { title: 'Fair', body: original })
  await ann.sync()
  a.clock.advance(60_000)
  type(ann, 'coat', 'hat')
  // The response to this request is lost.
  await sendSync(a, postId, 'ann', ann.closingRequest())
  type(ann, 'fair', 'show')
  await ann.sync()
  expect(await readOutcomes()).toEqual([original.replace('coat', 'hat').replace('fair', 'show')])
})

describe('renumbered headings', () => {
  const heading = (day: number): string => `## Day ${day} and what happens at the fair`
  const body = write(opening, heading(1), parking, heading(2), dogs, heading(3), coat)
  const changes = [
    [' fair', ' fair (half price)'],
    [' at the', ' at our'],
    [' the fair', ' fair'],
  ] as const

  test.each(changes)('keep the change of %j to %j on its own line', async (from, to) => {
    const [ann, ben] = await openTabs({ body })
    type(ann, '3', '4')
    type(ann, '2', '3')
    paste(ann, write(heading(2), line), parking)
    const edited = heading(2).replace(from, to)
    applyPatches(ben.body, wordPatches(body, body.replace(heading(2), edited)))
    const expected = ann.body.toJSON().replace(heading(3), heading(3).replace(from, to))
    await sync(ann, ben)
    expect(await readOutcomes()).toEqual([expected])
  })

  test.each(changes)(
    'overlap with the change of %j to %j in a deleted heading',
    async (from, to) => {
      const [ann, ben] = await openTabs({ body })
      cut(ann, write(heading(2), dogs))
      type(ann, '3', '2')
      applyPatches(
        ben.body,
        wordPatches(body, body.replace(heading(2), heading(2).replace(from, to))),
      )
      await sync(ann, ben)
      expect((await readCopy(a, postId)).overlaps).toHaveLength(1)
    },
  )

  test.each([0, 1])(
    'overlap with an addition if tab %i retypes the heading below a new one',
    async (at) => {
      const tabs = await openTabs({ body })
      type(tabs[at]!, heading(3), write(heading(3), line, heading(4)))
      type(tabs[1 - at]!, '', ' (half price)', heading(3))
      await sync(...tabs)
      expect((await readCopy(a, postId)).overlaps).toHaveLength(1)
    },
  )

  test.each([0, 1])(
    'overlap with an addition if tab %i moves the heading, and retypes another in its place',
    async (at) => {
      const tabs = await openTabs({
        body: write('## Day 1', parking, '## Day 2', dogs, '## Day 3', coat, line),
      })
      type(tabs[at]!, write('', '## Day 3', coat), '')
      type(tabs[at]!, '## Day 2', '## Day 3')
      paste(tabs[at]!, write('## Day 2', coat), parking)
      type(tabs[1 - at]!, '', ' (half price)', 'Day 3')
      await sync(...tabs)
      expect((await readCopy(a, postId)).overlaps).toHaveLength(1)
    },
  )
})

describe('renumbered lines that are otherwise equal', () => {
  const ride = (number: number): string => `Ride ${number} leaves from the gate\n`
  const body = write(opening, ride(1) + ride(2) + ride(3))

  test('keep an addition on its line if the next line is moved', async () => {
    const [ann, ben] = await openTabs({ body })
    type(ann, ride(3), '')
    type(ann, '2', '3')
    type(ann, '', ride(2), ride(1))
    type(ben, '', ' at noon', ride(2).trim())
    await sync(ann, ben)
    expect(await readOutcomes()).toEqual([`${body.trim()} at noon\n`])
  })

  test('overlap with a word before a deleted line', async () => {
    const [ann, ben] = await openTabs({ body })
    type(ann, ride(2), '')
    type(ann, '3', '2')
    type(ben, '', 'Free: ', ride(1))
    await sync(ann, ben)
    expect((await readCopy(a, postId)).overlaps).toHaveLength(1)
  })
})

describe('a repair', () => {
  test.each(['resolved', 'discarded'])(
    'keeps a word that belongs in an overlap in its version, and in a snapshot once that is %s',
    async (how) => {
      const steps = (...ends: string[]): string =>
        write(...ends.map((end, at) => `Step ${at + 1}.${end}`))
      const [ann, ben] = await openTabs({ body: steps('', '', ' Stir', '', ' Serve') })
      const { workingCopies } = a
      // Like the diff of a restore, Ben's edit turns the characters of one step into another.
      type(ben, 'Step 3. Stir\n\n', '')
      type(ben, '4.', '3. Stir\n\nStep 4. Bake')
      type(ann, '', ' Rest', 'Step 4.')
      await sync(ben, ann)
      const { values, version, overlaps } = await readCopy(a, postId)
      expect(values.body).not.toContain('Rest')
      expect(await readOutcomes()).toEqual(
        [' Bake', ' Rest'].map((end) => steps('', '', ' Stir', end, ' Serve')),
      )

      const { id, text } = overlaps[0]!
      if (how === 'discarded') await workingCopies.discard(postId, version)
      else await workingCopies.resolveOverlap(postId, 'ben', id, { from: text, to: text })
      const [newest] = (await readCopy(a, postId)).snapshots
      const snapshot = await workingCopies.readSnapshot(postId, newest!.id)
      expect(snapshot?.changes['body']).toContain('Step 4. Rest')
    },
  )

  test.each([0, 1])('keeps words on their line if tab %i starts a new one there', async (at) => {
    const tabs = await openTabs()
    paste(tabs[at]!, 'Entry is free.', dogs)
    type(tabs[1 - at]!, '', ' Cats are too.', dogs)
    await sync(...tabs)
    expect(await readOutcomes()).toEqual([
      original.replace(dogs, write(`${dogs} Cats are too.`, 'Entry is free.')),
    ])
  })

  test('credits each word to its author, although the moved text has the same words', async () => {
    const [ann, ben] = await openTabs()
    type(ann, '', ' for help or', 'Jo')
    await ann.sync()
    await a.authors.add(
      { name: 'zelda', role: 'editor', password: 'ferns under a granite bridge' },
      'ann',
    )
    const zelda = await openTab(a, postId, 'zelda')
    type(zelda, '', ' tickets for', 'Jo for')
    move(ben)
    await sync(zelda, ben)
    expect(await readOutcomes()).toEqual([moved(line.replace('Jo', 'Jo for tickets for help or'))])
    await a.erasures.erase({ kind: 'person', id: 'zelda' }, 'ann')
    expect(await readOutcomes()).toEqual([moved(line.replace('Jo', 'Jo for help or'))])
  })

  test('is only offered if two authors could have written a word', async () => {
    const refrain = 'la '.repeat(13)
    const verses = (word: string) =>
      write(...['Owls hunt', 'Rain falls'].map((each) => `${each} ${refrain}${word}${refrain}end.`))
    const [ann, ben] = await openTabs({ body: write(opening, verses(''), parking, dogs, coat) })
    type(ann, '', 'oh ', `hunt ${refrain}`)
    await ann.sync()
    const cy = await openTab(a, postId, 'cy')
    type(cy, '', 'oh ', `falls ${refrain}`)
    for (const edit of [cut, paste]) edit(ben, verses(''))
    await sync(cy, ben)
    expect((await readCopy(a, postId)).overlaps).toMatchObject([
      { combined: write(parking, dogs, coat, verses('oh ')) },
    ])
  })

  test('of many words does not add a Yjs client for each', async () => {
    const list = (end: string) =>
      write(...Array.from({ length: 60 }, (_, at) => `Stall s${at} sells w${at}${end}.`))
    const [ann, ben] = await openTabs({ body: list('') })
    for (let at = 0; at < 60; at++) type(ann, '', ' today', `w${at}`)
    type(ben, list(''), write(opening, list('')))
    await sync(ann, ben)
    expect(await readOutcomes()).toEqual([write(opening, list(' today'))])
    expect(ben.doc.store.clients.size).toBeLessThan(15)
  })

  test.each([
    ['inserts its words once', false],
    ['does not silently undo the deletion of one copy', true],
  ])('by two servers in different states %s', async (_, deletes) => {
    const [ann, ben] = await openTabs({ server: 1 })
    type(ann, '', 'Smith ', 'Jo ')
    move(ben)
    await sync(ann, ben)
    await replicatePost(b, a, postId)
    type(ben, 'on', 'on', 'Jo ')
    await ben.sync()
    await replicatePost(a, b, postId)
    await sync(ann, ben)
    if (deletes) type(ann, 'Smith ', '')
    await ann.sync()
    a.clock.advance(11_000)
    await replicatePost(b, a, postId)
    const added = moved(line.replace('Jo', 'Jo Smith'))
    expect(await readOutcomes()).toEqual(deletes ? [added, moved(line)] : [added])
  })
})

const histories = [
  ['API', 'Update, API'],
  ['API', 'typing, API'],
  ['API', 'Update'],
  ['API', 'API, typing'],
  ['API, typing', 'API, typing'],
] as const

test.each(
  ['nobody', 'ann', 'ben'].flatMap((mover, row) =>
    staggered(row, 3, histories).flatMap((ways) =>
      Array.from({ length: rounds(1, 8) }, (_, variant) => [...ways, mover, variant] as const),
    ),
  ),
)(
  'a partition with edits by (%s) and (%s), of which %s moves the paragraph, offers only written numbers (variant %i)',
  async (hers, his, mover, variant) => {
    // The title varies the step ids, which decide whose merge of an outside edit wins.
    const tabs = await openTabs({ server: 1, title: `Fair ${variant}` })
    const written: string[] = []
    for (const [server, account] of ['ann', 'ben'].entries()) {
      const numbers = server === 0 ? ['5100', '5300'] : ['0107', '0127']
      if (account === mover) numbers[0] = '0100'
      for (const [at, way] of (server === 0 ? hers : his).split(', ').entries()) {
        const [tab, text] = [tabs[server]!, line.replace('0100', numbers[at]!)]
        const body = account === mover ? moved(text) : original.replace(line, text)
        if (text !== line) written.push(moved(text), original.replace(line, text))
        if (way === 'API')
          await editByApi(blogs[server]!, await readPost(blogs[server]!, postId), { body })
        else tab.set('body', body)
        if (way === 'Update') await saveTab(blogs[server]!, postId, tab, account)
        await tab.sync()
      }
    }
    await replicatePost(b, a, postId)
    expect(written).toEqual(expect.arrayContaining(await readOutcomes()))
  },
)

const disputes: Record<string, readonly string[]> = {
  'a number': ['0100', '6', '7'].map((each) => original.replace('0100', each)),
  'new sentences': ['', ' Owls hunt at night.', ' Rain fills wells.'].map((each) =>
    original.replace(line, line + each),
  ),
  'new paragraphs': [
    write(opening, coat),
    write(opening, parking, coat),
    write(opening, dogs, coat),
  ],
  'new list items': ['', '- three eggs\n', '- rye flour\n'].map((each) => `- tea\n${each}- milk`),
  'two moves': [original, moved(line), write(opening, parking, dogs, line, coat)],
  'a moved and deleted paragraph': [original, moved(line), write(opening, parking, dogs, coat)],
}
const choices = ['hidden', 'shown', 'both', 'current']
const choicePairs = choices.flatMap((one, at) => choices.slice(at).map((other) => [one, other]))

test.each(
  Object.keys(disputes).flatMap((name) =>
    (isFullRun ? choicePairs : [['hidden', 'shown']]).map((pair) => [name, pair] as const),
  ),
)('concurrent resolutions of %s as %j give only what somebody chose', async (name, pair) => {
  const [body, ...edits] = disputes[name]!
  const tabs = await openTabs({ body })
  for (const [at, tab] of tabs.entries()) applyPatches(tab.body, wordPatches(body!, edits[at]!))
  await sync(...tabs)
  await replicatePost(a, b, postId)
  const chosen = []
  for (const [server, choice] of pair.entries()) {
    const { id, text, versions, combined } = (await readCopy(blogs[server]!, postId)).overlaps[0]!
    const to = [...versions.map((each) => each.text), combined][choices.indexOf(choice)]
    const edit = to === undefined ? undefined : { from: text, to }
    await blogs[server]!.workingCopies.resolveOverlap(postId, server ? 'ben' : 'ann', id, edit)
    chosen.push((await readCopy(blogs[server]!, postId)).values.body)
  }
  await replicatePost(b, a, postId)
  for (const outcome of await readOutcomes()) expect(chosen).toContain(outcome)
})
