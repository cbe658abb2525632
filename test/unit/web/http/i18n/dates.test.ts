/** Date formats that need corrections to `Intl`'s defaults. */

import { expect, test } from 'vitest'

import { createDateFormatters } from '../../../../../src/web/http/i18n/locale.ts'

const at = '2018-03-26T18:35:00.000Z'

test('Persian uses the Solar Hijri calendar for posts and Gregorian months for the archive', () => {
  const dates = createDateFormatters('fa', 'UTC')
  expect(dates.longDate(at)).toBe('دوشنبه ۶ فروردین ۱۳۹۷')
  expect(dates.shortDateOfYear(at)).toBe('۶ فروردین ۱۳۹۷')
  expect(dates.commentDate(at)).toContain('۶ فروردین ۱۳۹۷')
  expect(dates.month('2018-03')).toBe('مارس ۲۰۱۸')
  expect(dates.year('2018')).toBe('۲۰۱۸')
  expect(dates.shortDate(at)).toBe('۲۶ مارس')
  expect(dates.longDate('soon')).toBe('soon')
})

test('times in non-Latin scripts contain no Latin AM or PM', () => {
  for (const tag of ['ko', 'hi', 'ja', 'zh-Hant', 'ar', 'el']) {
    expect(createDateFormatters(tag, 'UTC').exactTime(Date.parse(at))).not.toMatch(/[ap]m/i)
  }
  // Which one it is depends on the version of Node.js.
  expect(createDateFormatters('ko', 'UTC').timeOfDay(Date.parse(at))).toMatch(/^(18:35|오후 6:35)$/)
})

test('Greek months and Hungarian years use their standalone forms', () => {
  expect(createDateFormatters('el', 'UTC').monthOfYear('03')).toBe('Μάρτιος')
  expect(createDateFormatters('el', 'UTC').month('2018-03')).toBe('Μάρτιος 2018')
  expect(createDateFormatters('hu', 'UTC').year('2018')).toBe('2018')
  expect(createDateFormatters('hu', 'UTC').month('2018-03')).toBe('2018. március')
})
