/** The admin interface contains no untranslated English. */

import { AsyncLocalStorage } from 'node:async_hooks'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'

import { commonLanguages } from '../../../../../src/common/validation/languages.ts'
import { listTimeZones } from '../../../../../src/common/time/time-zone.ts'
import { encodings } from '../../../../../src/web/http/admin/importing/importing.tsx'
import { loadAdminLocale } from '../../../../../src/web/http/i18n/locale.ts'
import { english, loadCatalogue } from '../../../../../src/web/http/i18n/messages.ts'
import { renderAdminSections } from '../../../../support/admin-section-states.ts'
import { renderAdminStates } from '../../../../support/admin-states.ts'
import { findLatinText, latinWords } from '../../../../support/latin-texts.ts'

/** A pseudo-locale that replaces every Latin letter with a Greek one. */
function greek(messages: object): object {
  return Object.fromEntries(
    Object.entries(messages).map(([name, each]: [string, string | object]) => [
      name,
      typeof each === 'string'
        ? each.replace(/(\{\w+:?)|[a-z]/gi, (_sign, gap?: string) => gap ?? 'ω')
        : greek(each),
    ]),
  )
}

/** The cached Japanese locale. It is restored afterwards, because other tests share it. */
const locale = await loadAdminLocale(['ja'], 'UTC')
const { admin } = locale
beforeAll(() => void Object.assign(locale, { admin: greek(english.admin) }))
afterAll(() => void Object.assign(locale, { admin }))

/** Test data and proper names, which are not translated. */
const names = [
  ...'Ann Ed Bob ann ed bob zoe draft hot true UTC Ctrl garden ada gif read ms'.split(' '),
  ...'Blogger Drupal Joomla LiveJournal Medium Notion Serendipity Substack Textpattern Tumblr Typecho evolution'.split(
    ' ',
  ),
]
const tokenName = /holder of \w+/g
const listed = [...commonLanguages().map(([, name]) => name), ...listTimeZones(), ...encodings]

test('no admin page contains hard-coded English, or uses AsyncLocalStorage, which would hide its locale', async () => {
  const run = vi.spyOn(AsyncLocalStorage.prototype, 'run')
  onTestFinished(() => run.mockRestore())
  const pages = new Map([...(await renderAdminStates('ja')), ...(await renderAdminSections('ja'))])
  expect(run).not.toHaveBeenCalled()
  const english = [...pages].filter(([, page]) => page.includes('<html lang="en"'))
  expect(english.map(([name]) => name)).toEqual([])
  const known = new Set([
    ...names,
    ...latinWords(listed.join(' ')),
    ...latinWords(JSON.stringify({ ...(await loadCatalogue('ja'))?.messages, admin: {} })),
  ])
  /** Maps each untranslated text to its page. */
  const found = new Map(
    [...pages].flatMap(([name, page]) =>
      findLatinText(page.replaceAll(tokenName, ''), known).map((text) => [text, name] as const),
    ),
  )
  expect(Object.fromEntries(found)).toEqual({})
})
