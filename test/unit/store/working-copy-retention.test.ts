/** How long a working copy keeps text that no revision has, and who receives it. */

import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import * as Y from 'yjs'

import { copies, copyKey, type CopyValue } from '../../../buckets/collaboration/copies.ts'
import { SyncClient } from '../../../src/common/collaboration/client.ts'
import { encodeUpdate } from '../../../src/common/collaboration/document.ts'
import { removeUnusedFootnotes } from '../../../src/content/syntax/footnotes.ts'
import { readCheckpoint } from '../../../src/store/working-copies/checkpoint.ts'
import { listRemovals, recordRemoval } from '../../../src/store/working-copies/removals.ts'
import { EditorServers, postId } from '../../support/editor-servers.ts'

const hourMs = 3_600_000
const line = 'Call Jo on 555 0100 for tickets.'
const body = `The fair opens on Saturday.\n\n${line}\n\nParking is behind the hall.\n\nBring a coat.`
const key = copyKey(postId)
const servers = new EditorServers()

beforeEach(() => servers.start(2, { title: 'Fair', body, status: 'published' }))
afterEach(() => servers.stop())

const decode = ({ documents }: CopyValue): string =>
  documents.map((each) => atob(readCheckpoint(each)) + atob(each.update)).join()

async function readStored(server = 0): Promise<string> {
  const found = await servers.riak(server).get({ type: copies.type, bucket: 'blog', key })
  const values = found?.siblings.filter(({ isTombstone }) => !isTombstone) ?? []
  return values
    .map(({ value }) => decode(JSON.parse(Buffer.from(value).toString()) as CopyValue))
    .join()
}

/** The document that the editor's page and its form start with. */
async function readOpened(server = 0): Promise<string> {
  const post = await servers.readPost(server)
  return atob((await servers.blog(server).workingCopies.open(postId, post, 'UTC')).state.update)
}

async function readSynced(tab: SyncClient): Promise<string> {
  await tab.sync()
  return atob(encodeUpdate(tab.doc))
}

const readCopy = async (server = 0) =>
  (await servers.blog(server).workingCopies.read(postId, 'UTC'))!

function remove(tab: SyncClient, text: string): void {
  tab.body.delete(tab.body.toJSON().indexOf(text), text.length)
}

async function typeAndDelete(account: string, text = 'Secret '): Promise<SyncClient> {
  const tab = await servers.openTab(account)
  tab.body.insert(0, text)
  await tab.sync()
  remove(tab, text)
  await tab.sync()
  return tab
}

async function eraseZelda(server = 0): Promise<void> {
  const { authors, erasures } = servers.blog(server)
  await authors.add({ name: 'zelda', role: 'editor', password: 'ferns under a bridge' }, 'ann')
  await erasures.erase({ kind: 'person', id: 'zelda' }, 'ann')
}

async function exportRecords() {
  const records = []
  for await (const step of servers.blog().backups.walk({ addresses: true }))
    if (step.kind === 'copy' && step.copy.key.startsWith('together/')) records.push(step.copy)
  return records
}

const readers: Record<string, (idleTab: SyncClient) => Promise<string>> = {
  'a new editor or form': () => readOpened(),
  'an editor that reconnects': readSynced,
  'the store after the nightly run': () =>
    servers
      .blog()
      .erasures.reapply()
      .then(() => readStored()),
}

describe.each(Object.entries(readers))('%s', (_, read) => {
  test.each([
    ['has deleted text after 23 hours', 23, true],
    ['lacks deleted text after 24 hours', 24, false],
    ['has text that was logged by a clock half an hour ahead', -0.5, true],
    ['lacks text that was logged by a clock days ahead', -72, false],
  ])('%s', async (_title, hours, isKept) => {
    const idle = await servers.openTab('ben')
    await typeAndDelete('ann')
    servers.offsetMs = hours * hourMs
    expect((await read(idle)).includes('Secret')).toBe(isKept)
    expect((await readStored()).includes('Secret')).toBe(isKept)
  })

  test('lacks the deleted text of a person whose erasure skipped the log, as in 0.3.0', async () => {
    const idle = await servers.openTab('ben')
    await typeAndDelete('zelda')
    await eraseZelda(1)
    await servers.riak(1).replicateTo(servers.riak(0), (at) => !at.key.includes('erasure'))
    servers.wait(60_000)
    expect(await readStored()).toContain('Secret')
    expect((await read(idle)) + (await readStored())).not.toMatch(/Secret|zelda/)
  })
})

describe('the deletion log', () => {
  test('expires without changing the version, authors or time of the working copy', async () => {
    const ann = await typeAndDelete('ann')
    ann.body.insert(0, 'Hello. ')
    await ann.sync()
    const before = await readCopy()
    servers.wait(24 * hourMs)
    expect(await readCopy()).toEqual(before)
    expect(await readStored()).not.toContain('Secret')
  })

  test('does not accept an expired record from an editor that still has it', async () => {
    const ann = await typeAndDelete('ann')
    ann.body.insert(0, 'Hello. ')
    servers.wait(24 * hourMs)
    const recovered = await servers.openTab('ann', 1)
    recovered.recover(ann.backup())
    await recovered.sync()
    expect(await readStored(1)).toContain('Hello')
    expect(await readStored(1)).not.toContain('Secret')
  })

  test.each<[string, () => unknown]>([
    ['expired', (): void => servers.wait(24 * hourMs)],
    ['been erased', () => typeAndDelete('zelda').then(() => eraseZelda())],
    ['overflowed', () => typeAndDelete('ann', 'é'.repeat(17_000)).then(() => typeAndDelete('ann'))],
  ])('reports a move of deleted text as an overlap once it has %s', async (_, drop) => {
    const [ann, ben] = [await servers.openTab('ann'), await servers.openTab('ben')]
    remove(ann, ' on 555 0100')
    await ann.sync()
    await drop()
    expect(await readOpened()).not.toContain('555 0100')
    remove(ben, `${line}\n\n`)
    ben.body.insert(ben.body.length, `\n\n${line}`)
    await ben.sync()
    expect((await readCopy()).overlaps).not.toEqual([])
  })

  test('is not needed to join edits of different paragraphs', async () => {
    const [ann, ben] = [await servers.openTab('ann'), await servers.openTab('ben')]
    remove(ann, ' on 555 0100')
    await ann.sync()
    servers.wait(24 * hourMs)
    ben.set('body', body.replace('coat', 'hat'))
    await ben.sync()
    const merged = body.replace(' on 555 0100', '').replace('coat', 'hat')
    expect(await readCopy()).toMatchObject({ values: { body: merged }, overlaps: [] })
  })

  test('omits an oversized deletion', async () => {
    await typeAndDelete('ann', '語'.repeat(50_000))
    expect((await readOpened()).length).toBeLessThan(2_000)
  })

  test.each([
    ['its author is erased', () => eraseZelda()],
    [
      'its post is erased',
      () => servers.blog().erasures.erase({ kind: 'post', id: postId }, 'ann'),
    ],
    [
      'the changes are discarded',
      async () => servers.blog().workingCopies.discard(postId, (await readCopy()).version),
    ],
  ])('leaves the store when %s', async (_, act) => {
    await typeAndDelete('zelda')
    expect(await readStored()).toContain('Secret')
    await act()
    expect(await readStored()).not.toMatch(/Secret|zelda/)
  })

  test('is erased with an author whose deletion another editor has relayed', async () => {
    const zelda = await servers.openTab('zelda')
    zelda.body.insert(0, 'Secret ')
    await zelda.sync()
    await servers.replicate(0, 1)
    remove(zelda, 'Secret ')
    await zelda.sync()
    const [closed, recovered] = [await servers.openTab('ben'), await servers.openTab('ben', 1)]
    closed.body.insert(0, 'Hello. ')
    recovered.recover(closed.backup())
    await recovered.sync()
    await eraseZelda(1)
    expect(await readStored(1)).not.toMatch(/Secret|zelda/)
  })

  test('is not exported, and survives a restore of the export', async () => {
    const ann = await typeAndDelete('ann')
    ann.body.insert(0, 'Hello. ')
    await ann.sync()
    const record = (await exportRecords()).find((each) => each.key === key)!
    expect(decode(JSON.parse(record.json) as CopyValue)).not.toContain('Secret')
    expect(await servers.blog().backups.restore(record)).toBe('unchanged')
    expect(await readOpened()).toContain('Secret')
    await servers.blog(1).backups.restore(record)
    expect(await readCopy(1)).toEqual(await readCopy())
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
    const { state } = await servers
      .blog()
      .workingCopies.open(postId, await servers.readPost(), 'UTC')
    const editor = { account, zone: 'UTC', authorize: () => undefined }
    return new SyncClient({
      state,
      window: String(100 + number).padStart(16, '0'),
      send: (request) => servers.blog(1).workingCopies.sync(postId, request, editor),
    })
  }

  async function deleteWhileMoving(text: string, paragraph: string) {
    const [ann, ben] = [await loadTab('ann', 1), await loadTab('ben', 0)]
    remove(ann, text)
    remove(ben, `${paragraph}\n\n`)
    ben.body.insert(ben.body.length, `\n\n${paragraph}`)
    for (const tab of [ann, ben]) await tab.sync()
    return readCopy(1)
  }

  test('is merged with a move if the text is in the saved post', async () => {
    const merged = `${body.replace(`${line}\n\n`, '')}\n\nCall Jo for tickets.`
    expect(await deleteWhileMoving(' on 555 0100', line)).toMatchObject({
      values: { body: merged },
      overlaps: [],
    })
  })

  test('overlaps a move if the text is unsaved', async () => {
    const typist = await servers.openTab('cy')
    typist.set('body', body.replace('Jo', 'Jo Secret'))
    await typist.sync()
    const { overlaps } = await deleteWhileMoving(' Secret', line.replace('Jo', 'Jo Secret'))
    expect(overlaps).not.toEqual([])
  })
})

describe('erasing a person after Update has omitted their footnote', () => {
  const footnote = '\n\n[^z]: Secret source.'

  async function update(account: string, change: (text: string) => string): Promise<void> {
    const tab = await servers.openTab(account)
    tab.set('body', change(tab.body.toJSON()))
    await tab.sync()
    await servers.save(tab, 0, account, removeUnusedFootnotes(tab.body.toJSON()))
  }

  test.each(['', ' And a hat.'])('removes it and keeps their published text %j', async (added) => {
    await update('zelda', (text) => text + added + footnote)
    expect(await readCopy()).toMatchObject({
      values: { body: body + added + footnote },
      writers: [],
    })
    await eraseZelda()
    expect(await readCopy()).toMatchObject({ values: { body: body + added }, isChanged: false })
    expect(await readStored()).not.toMatch(/Secret|zelda/)
  })

  test.each([
    ['another Update', () => update('ann', (text) => `Hello. ${text}`)],
    ['its deletion by a co-author', () => update('ann', () => body)],
    [
      'an outside edit',
      async () =>
        servers.editByApi(await servers.readPost(), {
          body: `${body}\n\nSee you there, and bring your friends and family.`,
        }),
    ],
    [
      'a discard',
      async () => servers.blog().workingCopies.discard(postId, (await readCopy()).version),
    ],
  ])('removes it from the working copy and snapshots after %s', async (_, act) => {
    await update('zelda', (text) => text + footnote)
    await act()
    await eraseZelda()
    expect((await readCopy()).values.body.trim()).toBe((await servers.readPost()).body)
    expect((await readStored()) + JSON.stringify(await exportRecords())).not.toMatch(/Secret|zelda/)
  })

  test('removes it after an outside edit has shifted it past similar text', async () => {
    await update('zelda', (text) => text + footnote)
    const edited = `${body}\n\nOur Secret source.\n\nThe end.`
    await servers.editByApi(await servers.readPost(), { body: edited })
    await eraseZelda()
    expect((await readCopy()).values.body).toBe(edited)
  })

  test('keeps the unused footnote of a co-author', async () => {
    await update('zelda', (text) => text + footnote)
    await update('ann', (text) => `${text}\n\n[^a]: Mine.`)
    await eraseZelda()
    expect((await readCopy()).values.body).toBe(`${body}\n\n[^a]: Mine.`)
  })

  test('keeps it once it has been published', async () => {
    await update('zelda', (text) => text + footnote)
    await update('ann', (text) => `Hello.[^z] ${text}`)
    await eraseZelda()
    expect((await readCopy()).values.body).toBe(`Hello.[^z] ${body}${footnote}`)
  })
})
