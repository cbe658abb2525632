/** A program saves text from the working copy, and its author deletes that text. */

import { afterEach, describe, expect, test } from 'vitest'

import type { SyncClient } from '../../../src/common/collaboration/client.ts'
import { emptyFormValues } from '../../../src/store/blog/input/form-values.ts'
import { EditorServers, postId } from '../../support/editor-servers.ts'

const servers = new EditorServers()
afterEach(() => servers.stop())

const wrap = (added: string, end = 'Bring a coat.'): string => `Come at noon.${added}\n\n${end}`
const start = () =>
  servers.start(1, { title: 'Fair', body: wrap(''), summary: 'Fun', status: 'published' })
const readCopy = async () => (await servers.blog().workingCopies.read(postId, 'UTC'))!

async function type(tab: SyncClient, name: string, ...values: string[]): Promise<void> {
  for (const value of values) {
    tab.set(name, value)
    await tab.sync()
  }
}

/** Whether Update would ask first. */
async function isAsked(tab: SyncClient): Promise<boolean> {
  const shown = tab.capture()
  await tab.sync()
  const { hasDeletedText } = await servers.blog().workingCopies.inspectSave(postId, {
    account: 'ann',
    version: shown.copy,
    basedOn: shown.was.split('.'),
    values: { ...emptyFormValues, ...shown },
    status: undefined,
  })
  return hasDeletedText
}

const call = ' Call 555 0100.'

describe.each(['before the save', 'after the save', 'after its import'])('deleted %s', (when) => {
  test.each([
    ['a sentence', 'body', wrap(call), undefined, wrap(''), undefined],
    ['a paragraph', 'body', wrap('\n\nCall me.'), undefined, wrap(''), undefined],
    ['the last line', 'body', `${wrap('')}\n\nCall me.`, undefined, wrap(''), undefined],
    ['one of two sentences', 'body', wrap(`${call} Ask.`), undefined, wrap(' Ask.'), undefined],
    ['a word', 'body', wrap(' Call 555 now.'), undefined, wrap(' Call now.'), undefined],
    ['a new word', 'body', wrap('', 'Bring a hat.'), undefined, wrap(''), undefined],
    ['text apart from an edit', 'body', wrap(call), wrap(call, 'Bye.'), wrap(''), wrap('', 'Bye.')],
    ['a title', 'title', 'Fair with Bo', undefined, 'Fair', undefined],
    ['a summary', 'summary', 'Fun with Bo', undefined, 'Fun', undefined],
    ['a part of a summary', 'summary', 'Fun with Bo today', undefined, 'Fun today', undefined],
  ] as const)('%s does not return', async (_, name, typed, saved, left, expected) => {
    const post = await start()
    const tab = await servers.openTab('ann')
    await type(tab, name, typed)
    if (when === 'before the save') await type(tab, name, left)
    await servers.editByApi(post, { [name]: saved ?? typed })
    if (when === 'after its import') await readCopy()
    tab.set(name, left)
    expect(await isAsked(tab)).toBe(true)
    const { values, overlaps, isChanged } = await readCopy()
    expect([values[name], overlaps, isChanged]).toEqual([expected ?? left, [], true])
  })
})

test('the deleted text of a custom field does not return', async () => {
  const name = 'data.event.phone'
  const post = await servers.start(1, { title: 'Fair', type: 'event' })
  const tab = await servers.openTab('ann')
  await type(tab, name, '555 0100')
  await servers.editByApi(post, { data: { phone: '555 0100' } })
  tab.set(name, '')
  expect(await isAsked(tab)).toBe(true)
  expect(await readCopy()).toMatchObject({ values: { [name]: '' }, isChanged: true })
})

test('deleted text right beside an edit of the program is a conflict', async () => {
  const post = await start()
  await type(await servers.openTab('ann'), 'body', wrap(call), wrap(''))
  await servers.editByApi(post, { body: wrap(`${call} Free!`) })
  const { values, overlaps } = await readCopy()
  expect([values.body, overlaps.length]).toEqual([wrap(' Free!'), 1])
})

test('text that was corrected, continued and then deleted in steps does not return', async () => {
  const post = await start()
  const tab = await servers.openTab('ann')
  const states = [' Cal', ' Calk', ' Call 55', call, ' Call 666 0100.', ' Call', '']
  await type(tab, 'body', ...states.map((each) => wrap(each)))
  await servers.editByApi(post, { body: wrap(' Call 55') })
  expect((await readCopy()).values.body).toBe(wrap(''))
})

test.each([
  ['starts with deleted text', wrap(' The'), wrap(' The fair is off.')],
  ['adds deleted text elsewhere', wrap(call), wrap('', `Bring a coat.${call}`)],
  ['has the words of deleted text', wrap(' It is not free.'), wrap(' It is free.')],
])('an outside edit that %s is kept, and Update does not ask', async (_, typed, body) => {
  const post = await start()
  const tab = await servers.openTab('ann')
  await type(tab, 'body', typed, wrap(''))
  await servers.editByApi(post, { body })
  expect([await isAsked(tab), tab.body.toJSON()]).toEqual([false, body])
})

test('an outside edit can add text again whose deletion was saved', async () => {
  await start()
  const tab = await servers.openTab('ann')
  for (const body of [wrap(call), wrap('')]) {
    await type(tab, 'body', body)
    await servers.save(tab)
    await tab.sync()
  }
  await servers.editByApi(await servers.readPost(), { body: wrap(call) })
  expect(await readCopy()).toMatchObject({ values: { body: wrap(call) }, isChanged: false })
})

test('a reverted summary is no change, and follows another outside edit', async () => {
  const post = await start()
  await type(await servers.openTab('ann'), 'summary', 'Fun with Bo', 'Fun')
  expect((await readCopy()).isChanged).toBe(false)
  await servers.editByApi(post, { summary: 'Rain' })
  expect(await readCopy()).toMatchObject({ values: { summary: 'Rain' }, isChanged: false })
})
