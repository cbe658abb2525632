/** Error reasons have an English API message and a translatable code. */

import { expect, test } from 'vitest'

import { loadAdminLocale, localiseReason } from '../../../../../src/web/http/i18n/locale.ts'
import { english } from '../../../../../src/web/http/i18n/messages.ts'
import { faults, reason } from '../../../../../src/common/validation/faults.ts'
import { upperFirst } from '../../../../../src/common/encoding/text.ts'

test('the English catalogue matches the API error messages', () => {
  const phrases = Object.entries(english.admin.faults).flatMap(([code, phrase]) =>
    code in faults && code !== 'weakPassword'
      ? [[code, typeof phrase === 'string' ? phrase : phrase.other] as const]
      : [],
  )
  const messages = Object.entries(faults)
    .filter(([code]) => code !== 'weakPassword')
    .map(([code, message]) => [code, upperFirst(message).replace(/(?<!\.)$/, '.')] as const)
  expect(Object.fromEntries(phrases)).toEqual(Object.fromEntries(messages))
})

test('translates a reason with plurals, number formats and role names', async () => {
  const german = await loadAdminLocale(['de'], 'UTC')
  const role = reason('role', { needed: 'editor', role: 'author' })
  expect(role.message).toBe('This requires the editor role. Your role is author.')
  expect(localiseReason(german, role)).toContain(german.admin.roles.editor)
  expect(localiseReason(german, reason('bytes', { count: 16_384 }))).toContain('16.384')
  const polish = await loadAdminLocale(['pl'], 'UTC')
  const said = [1, 2, 5].map((count) => localiseReason(polish, reason('tooLong', { count })))
  const { one, few, other } = polish.admin.faults.tooLong
  expect(said).toEqual([
    one?.replace('{count}', '1'),
    few?.replace('{count}', '2'),
    other.replace('{count}', '5'),
  ])
})

test('keeps the original message for English or a reason without a code', async () => {
  const german = await loadAdminLocale(['de'], 'UTC')
  const english = await loadAdminLocale(['en'], 'UTC')
  expect(localiseReason(german, { message: 'not a ULID' })).toBe('not a ULID')
  expect(localiseReason(english, reason('tooLong', { count: 1_000 }))).toBe(
    'at most 1000 characters',
  )
})
