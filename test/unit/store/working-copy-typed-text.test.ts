/** A program saves text from the working copy, and its author deletes that text. */

import { beforeEach, describe, expect, test } from 'vitest'

import type { SyncClient } from '../../../src/common/collaboration/client.ts'
import { emptyFormValues } from '../../../src/store/blog/input/form-values.ts'
import {
  createOn,
  editByApi,
  openTab,
  postId,
  readCopy,
  readPost,
  saveTab,
} from '../../support/editor-tabs.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import { sideOn, type TimedSide } from '../../support/partitioned-blogs.ts'
import { staggered } from '../../support/rounds.ts'

let a: TimedSide
beforeEach(async () => {
  a = await sideOn(fakeClock())
})

const wrap = (added: string, end = 'Bring a coat.'): string => `Come at noon.${added}\n\n${end}`
const start = () =>
  createOn([a], { title: 'Fair', body: wrap(''), summary: 'Fun', status: 'published' })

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
  const { hasDeletedText } = await a.workingCopies.inspectSave(postId, {
    account: 'ann',
    version: shown.copy,
    basedOn: shown.was.split('.'),
    values: { ...emptyFormValues, ...shown },
    status: undefined,
  })
  return hasDeletedText
}

const call = ' Call 555 0100.'

const times = ['before the save', 'after the save', 'after its import']

describe.each(times)('deleted %s', (when) => {
  test.each(
    staggered(times.indexOf(when), 3, [
      ['a sentence', 'body', wrap(call), undefined, wrap(''), undefined],
      ['a paragraph', 'body', wrap('\n\nCall me.'), undefined, wrap(''), undefined],
      ['the last line', 'body', `${wrap('')}\n\nCall me.`, undefined, wrap(''), undefined],
      ['one of two sentences', 'body', wrap(`${call} Ask.`), undefined, wrap(' Ask.'), undefined],
      ['a word', 'body', wrap(' Call 555 now.'), undefined, wrap(' Call now.'), undefined],
      ['a new word', 'body', wrap('', 'Bring a hat.'), undefined, wrap(''), undefined],
      [
        'text apart from an edit',
        'body',
        wrap(call),
        wrap(call, 'Bye.'),
        wrap(''),
        wrap('', 'Bye.'),
      ],
      ['a title', 'title', 'Fair with Bo', undefined, 'Fair', undefined],
      ['a summary', 'summary', 'Fun with Bo', undefined, 'Fun', undefined],
      ['a part of a summary', 'summary', 'Fun with Bo today', undefined, 'Fun today', undefined],
    ] as const),
  )('%s does not return', async (_, name, typed, saved, left, expected) => {
    const post = await start()
    const tab = await openTab(a, postId, 'ann')
    await type(tab, name, typed)
    if (when === 'before the save') await type(tab, name, left)
    await editByApi(a, post, { [name]: saved ?? typed })
    if (when === 'after its import') await readCopy(a, postId)
    tab.set(name, left)
    expect(await isAsked(tab)).toBe(true)
    const { values, overlaps, isChanged } = await readCopy(a, postId)
    expect([values[name], overlaps, isChanged]).toEqual([expected ?? left, [], true])
  })
})

test('the deleted text of a custom field does not return', async () => {
  const name = 'data.event.phone'
  const post = await createOn([a], { title: 'Fair', type: 'event' })
  const tab = await openTab(a, postId, 'ann')
  await type(tab, name, '555 0100')
  await editByApi(a, post, { data: { phone: '555 0100' } })
  tab.set(name, '')
  expect(await isAsked(tab)).toBe(true)
  expect(await readCopy(a, postId)).toMatchObject({ values: { [name]: '' }, isChanged: true })
})

test('deleted text right beside an edit of the program is a conflict', async () => {
  const post = await start()
  await type(await openTab(a, postId, 'ann'), 'body', wrap(call), wrap(''))
  await editByApi(a, post, { body: wrap(`${call} Free!`) })
  const { values, overlaps } = await readCopy(a, postId)
  expect([values.body, overlaps.length]).toEqual([wrap(' Free!'), 1])
})

const secret = ' Secret plan here.'
const filler = Array.from({ length: 200 }, (_, at) => `Stall ${at} is here.`).join('\n\n')

const places = [
  ['a short body', 'body', 'First part stays.|', secret],
  ['two paragraphs', 'body', 'First part stays.|\n\nLast part.', secret],
  ['the middle of a line', 'body', 'First part stays.| Last part.', secret],
  ['a long body', 'body', `${filler}\n\nFirst part stays.|\n\n${filler}`, secret],
  ['a new paragraph', 'body', 'First part stays.|', '\n\nSecret plan here.'],
  ['the first paragraph', 'body', '|First part stays.', 'Secret plan here.\n\n'],
  ['a sentence', 'body', 'First part stays|.', ' with Secret plans'],
  ['a title', 'title', 'First part stays|', ' with Secret plans'],
  ['a title with sentences', 'title', 'First part stays.|', secret],
] as const

describe.each(places)('text deleted from %s', (place, name, template, typed) => {
  const row = places.findIndex(([each]) => each === place)
  const gap = name === 'title' ? ' ' : '\n\n'
  test.each<[string, (text: string) => string]>(
    staggered(row, 4, [
      ['adds a paragraph before', (text) => `Note from program.${gap}${text}`],
      ['adds a paragraph after', (text) => `${text}${gap}Note from program.`],
      ['adds both', (text) => `First Note.${gap}${text}${gap}Note is here.`],
      ['adds words before', (text) => `Note: ${text}`],
      ['adds words after', (text) => `${text} Note it`],
      ['adds words on both sides', (text) => text.replace(typed, ` Note one.${typed} Note two.`)],
      ['changes the first word', (text) => text.replace('First', 'Note')],
      ['changes the nearest word', (text) => text.replace('stays', 'Note')],
      ['rewrites the sentence', (text) => text.replace('First part stays', 'Note')],
    ]),
  )('stays deleted or is a conflict if the program %s', async (_, edit) => {
    const [left, read] = [template.replace('|', ''), template.replace('|', typed)]
    const post = await createOn([a], { title: 'Fair', [name]: left, status: 'published' })
    const tab = await openTab(a, postId, 'ann')
    await type(tab, name, read, left)
    await editByApi(a, post, { [name]: edit(read) })
    const asks = await isAsked(tab)
    const { values, overlaps } = await readCopy(a, postId)
    if (overlaps.length > 0) expect(overlaps[0]?.combined).toContain('Note')
    else expect([values[name], asks]).toEqual([edit(read).replace(typed, ''), true])
  })
})

test('a note before the body merges with the deletion', async () => {
  const body = 'First part stays.'
  const post = await createOn([a], { title: 'Fair', body, status: 'published' })
  await type(await openTab(a, postId, 'ann'), 'body', body + secret, body)
  await editByApi(a, post, { body: `Note.\n\n${body}${secret}` })
  expect(await readCopy(a, postId)).toMatchObject({
    values: { body: `Note.\n\n${body}` },
    overlaps: [],
  })
})

test('a typed copy of a saved sentence survives an outside edit', async () => {
  const post = await start()
  const copy = ' Come at noon.'
  await type(await openTab(a, postId, 'ann'), 'body', wrap(`${copy} Oops`), wrap(copy))
  await editByApi(a, post, { body: `Note.\n\n${wrap('')}` })
  expect((await readCopy(a, postId)).values.body).toBe(`Note.\n\n${wrap(copy)}`)
})

test.each([
  [' It is', ' It is free.'],
  [' of the', ' Most of the stalls are free.'],
  [' free', ' It is free. Really.'],
  [' free', ' It is free'],
])('deleting "%s" never silently shortens "%s"', async (typed, added) => {
  const post = await start()
  await type(await openTab(a, postId, 'ann'), 'body', wrap(typed), wrap(''))
  await editByApi(a, post, { body: wrap(added) })
  const { values, overlaps } = await readCopy(a, postId)
  expect(overlaps[0]?.combined ?? values.body).toContain(added)
})

test('text that was corrected, continued and then deleted in steps does not return', async () => {
  const post = await start()
  const tab = await openTab(a, postId, 'ann')
  const states = [' Cal', ' Calk', ' Call 55', call, ' Call 666 0100.', ' Call', '']
  await type(tab, 'body', ...states.map((each) => wrap(each)))
  await editByApi(a, post, { body: wrap(' Call 55') })
  expect((await readCopy(a, postId)).values.body).toBe(wrap(''))
})

test.each([
  ['starts with deleted text', wrap(' The'), wrap(' The fair is off.')],
  ['adds deleted text elsewhere', wrap(call), wrap('', `Bring a coat.${call}`)],
  ['has the words of deleted text', wrap(' It is not free.'), wrap(' It is free.')],
])('an outside edit that %s is kept, and Update does not ask', async (_, typed, body) => {
  const post = await start()
  const tab = await openTab(a, postId, 'ann')
  await type(tab, 'body', typed, wrap(''))
  await editByApi(a, post, { body })
  expect([await isAsked(tab), tab.body.toJSON()]).toEqual([false, body])
})

test('an outside edit can add text again whose deletion was saved', async () => {
  await start()
  const tab = await openTab(a, postId, 'ann')
  for (const body of [wrap(call), wrap('')]) {
    await type(tab, 'body', body)
    await saveTab(a, postId, tab)
    await tab.sync()
  }
  await editByApi(a, await readPost(a, postId), { body: wrap(call) })
  expect(await readCopy(a, postId)).toMatchObject({
    values: { body: wrap(call) },
    isChanged: false,
  })
})

test('a reverted summary is no change, and follows another outside edit', async () => {
  const post = await start()
  await type(await openTab(a, postId, 'ann'), 'summary', 'Fun with Bo', 'Fun')
  expect((await readCopy(a, postId)).isChanged).toBe(false)
  await editByApi(a, post, { summary: 'Rain' })
  expect(await readCopy(a, postId)).toMatchObject({ values: { summary: 'Rain' }, isChanged: false })
})
