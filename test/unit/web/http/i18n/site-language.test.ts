/** Public pages contain no untranslated English. */

import { expect, test } from 'vitest'

import { loadCatalogue } from '../../../../../src/web/http/i18n/messages.ts'
import { findLatinText, latinWords } from '../../../../support/latin-texts.ts'
import { renderPublicStates } from '../../../../support/reader-states.ts'
import { openTestApp } from '../../../../support/test-app.ts'

/** Names, which are the same in every language. */
const names =
  'Ann Akismet Ringpost UTC YouTube Vimeo OpenStreetMap Google Maps RSS JSON Feed'.split(' ')

test('a 404 as the first response after startup uses the site language', async () => {
  const { blog, get } = openTestApp()
  await blog.changeSettings({ title: 'Notizen', language: 'de' }, 'ann')
  expect(await (await get('/nowhere')).text()).toContain('<title>Nicht gefunden : Notizen</title>')
})

test('a date at the start of a line is capitalised', async () => {
  const { blog, get } = openTestApp()
  await blog.changeSettings({ language: 'fr' }, 'ann')
  const publishedAt = '2016-03-02T10:00:00.000Z'
  await blog.posts.create(
    { title: 'Un', slug: 'un', publishedAt, status: 'published' },
    { by: 'ann' },
  )
  expect(await (await get('/posts/un')).text()).toContain('>Mercredi 2 mars 2016</time>')
})

test('no public page of a Japanese blog contains hard-coded English', async () => {
  const pages = await renderPublicStates('ja')
  const known = new Set([
    ...names,
    ...latinWords(JSON.stringify({ ...(await loadCatalogue('ja'))?.messages, admin: {} })),
  ])
  /** Maps each untranslated text to its page. */
  const found = new Map(
    [...pages].flatMap(([name, page]) =>
      findLatinText(page, known).map((text) => [text, name] as const),
    ),
  )
  expect(Object.fromEntries(found)).toEqual({})
})
