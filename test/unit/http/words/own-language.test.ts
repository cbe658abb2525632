/** A blog speaks its own language everywhere: nothing that readers see is English by oversight. */

import { expect, test } from 'vitest'

import { loadCatalogue } from '../../../../src/http/words/messages.ts'
import { findLatinText, latinWords } from '../../../support/latin-texts.ts'
import { renderPublicStates } from '../../../support/reader-states.ts'
import { openTestApp } from '../../../support/test-app.ts'

/** Names, which are the same in every language. */
const names =
  'Ann Akismet Ringpost UTC YouTube Vimeo OpenStreetMap Google Maps RSS JSON Feed'.split(' ')

test('the first page after a start is in the language of the blog, also where it says no', async () => {
  const { blog, get } = openTestApp()
  blog.site_settings = { ...blog.site_settings, title: 'Notizen', language: 'de' }
  expect(await (await get('/nowhere')).text()).toContain('<title>Nicht gefunden : Notizen</title>')
})

test('a date that begins a line begins with a capital', async () => {
  const { blog, get } = openTestApp()
  blog.site_settings = { ...blog.site_settings, language: 'fr' }
  const publishedAt = '2016-03-02T10:00:00.000Z'
  await blog.posts.create(
    { title: 'Un', slug: 'un', publishedAt, status: 'published' },
    { by: 'ann' },
  )
  expect(await (await get('/posts/un')).text()).toContain('>Mercredi 2 mars 2016</time>')
})

test('no page of a Japanese blog, in whatever state, says anything in English', async () => {
  const pages = await renderPublicStates('ja')
  const known = new Set([
    ...names,
    ...latinWords(JSON.stringify({ ...(await loadCatalogue('ja'))?.words, admin: {} })),
  ])
  /** Text → the page that says it. */
  const found = new Map(
    [...pages].flatMap(([name, page]) =>
      findLatinText(page, known).map((text) => [text, name] as const),
    ),
  )
  expect(Object.fromEntries(found)).toEqual({})
})
