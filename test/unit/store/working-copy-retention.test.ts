/** How long a working copy keeps text that no revision has, and who receives it. */

import { beforeEach, describe, expect, test } from 'vitest'
import * as Y from 'yjs'

import { copies, copyKey, type CopyValue } from '../../../buckets/collaboration/copies.ts'
import { SyncClient } from '../../../src/common/collaboration/client.ts'
import { encodeUpdate } from '../../../src/common/collaboration/document.ts'
import { removeUnusedFootnotes } from '../../../src/content/syntax/footnotes.ts'
import { readCheckpoint } from '../../../src/store/working-copies/checkpoint.ts'
import { listRemovals, recordRemoval } from '../../../src/store/working-copies/removals.ts'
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

const hourMs = 3_600_000
const line = 'Call Jo on 555 0100 for tickets.'
const body = `The fair opens on Saturday.\n\n${line}\n\nParking is behind the hall.\n\nBring a coat.`
const key = copyKey(postId)

let a: TimedSide
let b: TimedSide

beforeEach(async () => {
  ;[a, b] = await sidesOn(fakeClock())
  await createOn([a, b], { title: 'Fair', body, status: 'published' })
})

const decode = ({ documents }: CopyValue): string =>
  documents.map((each) => atob(readCheckpoint(each)) + atob(each.update)).join()

async function readStored(blog = a): Promise<string> {
  const found = await blog.store.get({ type: copies.type, bucket: 'blog', key })
  const values = found?.siblings.filter(({ isTombstone }) => !isTombstone) ?? []
  return values
    .map(({ value }) => decode(JSON.parse(Buffer.from(value).toString()) as CopyValue))
    .join()
}

/** The document that the editor's page and its form start with. */
async function readOpened(blog = a): Promise<string> {
  const post = await readPost(blog, postId)
  return atob((await blog.workingCopies.open(postId, post, 'UTC')).state.update)
}

async function readSynced(tab: SyncClient): Promise<string> {
  await tab.sync()
  return atob(encodeUpdate(tab.doc))
}

function remove(tab: SyncClient, text: string): void {
  tab.body.delete(tab.body.toJSON().indexOf(text), text.length)
}

async function typeAndDelete(account: string, text = 'Secret '): Promise<SyncClient> {
  const tab = await openTab(a, postId, account)
  tab.body.insert(0, text)
  await tab.sync()
  remove(tab, text)
  await tab.sync()
  return tab
}

async function eraseZelda(blog = a): Promise<void> {
  const { authors, erasures } = blog
  await authors.add({ name: 'zelda', role: 'editor', password: 'ferns under a bridge' }, 'ann')
  await erasures.erase({ kind: 'person', id: 'zelda' }, 'ann')
}

async function exportRecords() {
  const records = []
  for await (const step of a.backups.walk({ addresses: true }))
    if (step.kind === 'copy' && step.copy.key.startsWith('together/')) records.push(step.copy)
  return records
}

const readers: Record<string, (idleTab: SyncClient) => Promise<string>> = {
  'a new editor or form': () => readOpened(),
  'an editor that reconnects': readSynced,
  'the store after the nightly run': () => a.erasures.reapply().then(() => readStored()),
}

describe.each(Object.entries(readers))('%s', (_, read) => {
  test.each([
    ['has deleted text after 23 hours', 23, true],
    ['lacks deleted text after 24 hours', 24, false],
    ['has text that was logged by a clock half an hour ahead', -0.5, true],
    ['lacks text that was logged by a clock days ahead', -72, false],
  ])('%s', async (_title, hours, isKept) => {
    const idle = await openTab(a, postId, 'ben')
    await typeAndDelete('ann')
    a.clock.jump(hours * hourMs)
    expect((await read(idle)).includes('Secret')).toBe(isKept)
    expect((await readStored()).includes('Secret')).toBe(isKept)
  })

  test('lacks the deleted text of a person whose erasure skipped the log, as in 0.3.0', async () => {
    const idle = await openTab(a, postId, 'ben')
    await typeAndDelete('zelda')
    await eraseZelda(b)
    await b.store.replicateTo(a.store, (at) => !at.key.includes('erasure'))
    a.clock.advance(60_000)
    expect(await readStored()).toContain('Secret')
    expect((await read(idle)) + (await readStored())).not.toMatch(/Secret|zelda/)
  })
})

describe('the deletion log', () => {
  test('expires without changing the version, authors or time of the working copy', async () => {
    const ann = await typeAndDelete('ann')
    ann.body.insert(0, 'Hello. ')
    await ann.sync()
    const before = await readCopy(a, postId)
    a.clock.advance(24 * hourMs)
    expect(await readCopy(a, postId)).toEqual(before)
    expect(await readStored()).not.toContain('Secret')
  })

  test('does not accept an expired record from an editor that still has it', async () => {
    const ann = await typeAndDelete('ann')
    ann.body.insert(0, 'Hello. ')
    a.clock.advance(24 * hourMs)
    const recovered = await openTab(b, postId, 'ann')
    recovered.recover(ann.backup())
    await recovered.sync()
    expect(await readStored(b)).toContain('Hello')
    expect(await readStored(b)).not.toContain('Secret')
  })

  test.each<[string, () => unknown]>([
    ['expired', (): void => a.clock.advance(24 * hourMs)],
    ['been erased', () => typeAndDelete('zelda').then(() => eraseZelda())],
    ['overflowed', () => typeAndDelete('ann', 'é'.repeat(17_000)).then(() => typeAndDelete('ann'))],
  ])('reports a move of deleted text as an overlap once it has %s', async (_, drop) => {
    const [ann, ben] = [await openTab(a, postId, 'ann'), await openTab(a, postId, 'ben')]
    remove(ann, ' on 555 0100')
    await ann.sync()
    await drop()
    expect(await readOpened()).not.toContain('555 0100')
    remove(ben, `${line}\n\n`)
    ben.body.insert(ben.body.length, `\n\n${line}`)
    await ben.sync()
    expect((await readCopy(a, postId)).overlaps).not.toEqual([])
  })

  test('is not needed to join edits of different paragraphs', async () => {
    const [ann, ben] = [await openTab(a, postId, 'ann'), await openTab(a, postId, 'ben')]
    remove(ann, ' on 555 0100')
    await ann.sync()
    a.clock.advance(24 * hourMs)
    ben.set('body', body.replace('coat', 'hat'))
    await ben.sync()
    const merged = body.replace(' on 555 0100', '').replace('coat', 'hat')
    expect(await readCopy(a, postId)).toMatchObject({ values: { body: merged }, overlaps: [] })
  })

  test('omits an oversized deletion', async () => {
    await typeAndDelete('ann', '語'.repeat(50_000))
    expect((await readOpened()).length).toBeLessThan(2_000)
  })

  test.each([
    ['its author is erased', () => eraseZelda()],
    ['its post is erased', () => a.erasures.erase({ kind: 'post', id: postId }, 'ann')],
    [
      'the changes are discarded',
      async () => a.workingCopies.discard(postId, (await readCopy(a, postId)).version),
    ],
  ])('leaves the store when %s', async (_, act) => {
    await typeAndDelete('zelda')
    expect(await readStored()).toContain('Secret')
    await act()
    expect(await readStored()).not.toMatch(/Secret|zelda/)
  })

  test('is erased with an author whose deletion another editor has relayed', async () => {
    const zelda = await openTab(a, postId, 'zelda')
    zelda.body.insert(0, 'Secret ')
    await zelda.sync()
    await replicatePost(a, b, postId)
    remove(zelda, 'Secret ')
    await zelda.sync()
    const [closed, recovered] = [await openTab(a, postId, 'ben'), await openTab(b, postId, 'ben')]
    closed.body.insert(0, 'Hello. ')
    recovered.recover(closed.backup())
    await recovered.sync()
    await eraseZelda(b)
    expect(await readStored(b)).not.toMatch(/Secret|zelda/)
  })

  test('is not exported, and survives a restore of the export', async () => {
    const ann = await typeAndDelete('ann')
    ann.body.insert(0, 'Hello. ')
    await ann.sync()
    const record = (await exportRecords()).find((each) => each.key === key)!
    expect(decode(JSON.parse(record.json) as CopyValue)).not.toContain('Secret')
    expect(await a.backups.restore(record)).toBe('unchanged')
    expect(await readOpened()).toContain('Secret')
    await b.backups.restore(record)
    expect(await readCopy(b, postId)).toEqual(await readCopy(a, postId))
  })

  test('parses each record once', () => {
    const doc = new Y.Doc()
    const add = (hour: number): void => recordRemoval(doc, { by: [], runs: [], accounts: [], hour })
    add(1)
    const before = listRemovals(doc)
    doc.getText('body').insert(0, 'Typing')
    expect(listRemovals(doc)).toBe(before)
    add(2)
    expect(listRemovals(doc)).toMatchObject([{ hour: 1 }, { hour: 2 }])
    expect(listRemovals(doc)[0]).toBe(before[0])
  })
})

describe('a deletion of text that its server has never received', () => {
  /** Loads the editor from the first server, and syncs with the second. */
  async function loadTab(account: string, number: number): Promise<SyncClient> {
    const { state } = await a.workingCopies.open(postId, await readPost(a, postId), 'UTC')
    return new SyncClient({
      state,
      window: String(100 + number).padStart(16, '0'),
      send: (request) => sendSync(b, postId, account, request),
    })
  }

  async function deleteWhileMoving(text: string, paragraph: string) {
    const [ann, ben] = [await loadTab('ann', 1), await loadTab('ben', 0)]
    remove(ann, text)
    remove(ben, `${paragraph}\n\n`)
    ben.body.insert(ben.body.length, `\n\n${paragraph}`)
    for (const tab of [ann, ben]) await tab.sync()
    return readCopy(b, postId)
  }

  test('is merged with a move if the text is in the saved post', async () => {
    const merged = `${body.replace(`${line}\n\n`, '')}\n\nCall Jo for tickets.`
    expect(await deleteWhileMoving(' on 555 0100', line)).toMatchObject({
      values: { body: merged },
      overlaps: [],
    })
  })

  test('overlaps a move if the text is unsaved', async () => {
    const typist = await openTab(a, postId, 'cy')
    typist.set('body', body.replace('Jo', 'Jo Secret'))
    await typist.sync()
    const { overlaps } = await deleteWhileMoving(' Secret', line.replace('Jo', 'Jo Secret'))
    expect(overlaps).not.toEqual([])
  })
})

describe('erasing a person after Update has omitted their footnote', () => {
  const footnote = '\n\n[^z]: Secret source.'

  async function update(account: string, change: (text: string) => string): Promise<void> {
    const tab = await openTab(a, postId, account)
    tab.set('body', change(tab.body.toJSON()))
    await tab.sync()
    await saveTab(a, postId, tab, account, removeUnusedFootnotes(tab.body.toJSON()))
  }

  test.each(['', ' And a hat.'])('removes it and keeps their published text %j', async (added) => {
    await update('zelda', (text) => text + added + footnote)
    expect(await readCopy(a, postId)).toMatchObject({
      values: { body: body + added + footnote },
      writers: [],
    })
    await eraseZelda()
    expect(await readCopy(a, postId)).toMatchObject({
      values: { body: body + added },
      isChanged: false,
    })
    expect(await readStored()).not.toMatch(/Secret|zelda/)
  })

  test.each([
    ['another Update', () => update('ann', (text) => `Hello. ${text}`)],
    ['its deletion by a co-author', () => update('ann', () => body)],
    [
      'an outside edit',
      async () =>
        editByApi(a, await readPost(a, postId), {
          body: `${body}\n\nSee you there, and bring your friends and family.`,
        }),
    ],
    ['a discard', async () => a.workingCopies.discard(postId, (await readCopy(a, postId)).version)],
  ])('removes it from the working copy and snapshots after %s', async (_, act) => {
    await update('zelda', (text) => text + footnote)
    await act()
    await eraseZelda()
    expect((await readCopy(a, postId)).values.body.trim()).toBe((await readPost(a, postId)).body)
    expect((await readStored()) + JSON.stringify(await exportRecords())).not.toMatch(/Secret|zelda/)
  })

  test('removes it after an outside edit has shifted it past similar text', async () => {
    await update('zelda', (text) => text + footnote)
    const edited = `${body}\n\nOur Secret source.\n\nThe end.`
    await editByApi(a, await readPost(a, postId), { body: edited })
    await eraseZelda()
    expect((await readCopy(a, postId)).values.body).toBe(edited)
  })

  test('keeps the unused footnote of a co-author', async () => {
    await update('zelda', (text) => text + footnote)
    await update('ann', (text) => `${text}\n\n[^a]: Mine.`)
    await eraseZelda()
    expect((await readCopy(a, postId)).values.body).toBe(`${body}\n\n[^a]: Mine.`)
  })

  test('keeps it once it has been published', async () => {
    await update('zelda', (text) => text + footnote)
    await update('ann', (text) => `Hello.[^z] ${text}`)
    await eraseZelda()
    expect((await readCopy(a, postId)).values.body).toBe(`Hello.[^z] ${body}${footnote}`)
  })
})
