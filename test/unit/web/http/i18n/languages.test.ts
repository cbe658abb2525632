/** Language matching, interpolation and plurals. */

import { describe, expect, test } from 'vitest'

import { loadBundle } from '../../../../../src/web/bundler/load.ts'
import { formatPlural, loadLocale } from '../../../../../src/web/http/i18n/locale.ts'
import {
  matchLanguage,
  loadCatalogue,
  english,
  fill,
} from '../../../../../src/web/http/i18n/messages.ts'

describe('the language of a blog', () => {
  const some = ['de', 'nb', 'pt-BR', 'pt-PT', 'sr', 'zh-CN', 'zh-TW']

  test.each([
    ['de', 'de'],
    ['de-AT', 'de'],
    ['pt', 'pt-BR'],
    ['pt-PT', 'pt-PT'],
    ['pt-AO', 'pt-BR'],
    ['zh', 'zh-CN'],
    ['zh-Hant', 'zh-TW'],
    ['zh-HK', 'zh-TW'],
    ['no', 'nb'],
    ['nn-NO', 'nb'],
    ['sr-Latn', undefined],
    ['la', undefined],
  ])('%s matches %s', (requested, found) => {
    expect(matchLanguage(requested, some)).toBe(found)
  })

  test.each(['en', 'en-GB', 'la', 'german!', ''])('“%s” uses the English messages', async (tag) => {
    expect(await loadCatalogue(tag)).toBeUndefined()
    expect((await loadLocale(tag, 'UTC')).messages).toBe(english)
  })

  test('uses regional date and number formats', async () => {
    const locale = await loadLocale('de-AT', 'Europe/Vienna')
    expect(locale.dates.longDate('2018-01-02T23:30:00Z')).toBe('Mittwoch, 3. Jänner 2018')
    expect(locale.dates.longDate('soon')).toBe('soon')
    expect((await loadLocale('de', 'UTC')).number(1_234)).toBe('1.234')
  })

  test('falls back to UTC for an unknown time zone', async () => {
    const { dates } = await loadLocale('de', 'Mars/Olympus')
    expect(dates.commentDate('2018-01-02T23:30:00Z')).toContain('23:30')
  })
})

describe('message formatting', () => {
  test('does not interpolate braces in values', () => {
    const result = fill('{name} to {other}, {archive:archive}', {
      name: '{other}',
      other: '$& <b>',
    })
    expect(result).toBe('{other} to $& <b>, archive')
  })

  test('isolates Latin values in right-to-left messages', () => {
    expect(fill('عن «{tag}».', { tag: 'C++' })).toBe('عن «\u2068C++\u2069».')
    expect(fill('عن «{tag}».', { tag: 'سفر' })).toBe('عن «سفر».')
    expect(fill('about {tag}.', { tag: 'C++' })).toBe('about C++.')
  })

  test('selects the plural form for the count', async () => {
    const locale = await loadLocale('en', 'UTC')
    const format = (count: number): string => formatPlural(locale, english.list.comments, count)
    expect([0, 1, 2, 1_234].map(format)).toEqual([
      '0 comments',
      '1 comment',
      '2 comments',
      '1,234 comments',
    ])
  })
})

test('applies Russian and Polish plural rules', async () => {
  const format = async (tag: string): Promise<readonly string[]> => {
    const locale = await loadLocale(tag, 'UTC')
    return [1, 2, 5, 21].map((count) => formatPlural(locale, locale.messages.list.comments, count))
  }
  expect(await format('ru')).toEqual([
    '1 комментарий',
    '2 комментария',
    '5 комментариев',
    '21 комментарий',
  ])
  expect(await format('pl')).toEqual([
    '1 komentarz',
    '2 komentarze',
    '5 komentarzy',
    '21 komentarzy',
  ])
})

test('public scripts bundle their English messages, but not the rest of the locale', () => {
  const script = loadBundle('comments.js')
  for (const [key, message] of Object.entries(english.scripts)) {
    expect(script).toContain(`${key}:${JSON.stringify(message)}`)
  }
  expect(script).not.toContain('mediaScript')
})
