/** Dates of other languages, where `Intl` alone would surprise their readers. */

import { expect, test } from 'vitest'

import { createDateFormatters } from '../../../../src/http/words/locale.ts'

const at = '2018-03-26T18:35:00.000Z'

test('a Persian blog dates its posts by the calendar of Iran, and has the archive that its addresses say', () => {
  const dates = createDateFormatters('fa', 'UTC')
  expect(dates.longDate(at)).toBe('دوشنبه ۶ فروردین ۱۳۹۷')
  expect(dates.shortDateOfYear(at)).toBe('۶ فروردین ۱۳۹۷')
  expect(dates.commentDate(at)).toContain('۶ فروردین ۱۳۹۷')
  expect(dates.month('2018-03')).toBe('مارس ۲۰۱۸')
  expect(dates.year('2018')).toBe('۲۰۱۸')
  expect(dates.shortDate(at)).toBe('۲۶ مارس')
  expect(dates.longDate('soon')).toBe('soon')
})

test('no clock says "PM" in letters that its readers do not use', () => {
  for (const tag of ['ko', 'hi', 'ja', 'zh-Hant', 'ar', 'el']) {
    expect(createDateFormatters(tag, 'UTC').exactTime(Date.parse(at))).not.toMatch(/[ap]m/i)
  }
  // Which one it is depends on the version of Node.js.
  expect(createDateFormatters('ko', 'UTC').timeOfDay(Date.parse(at))).toMatch(/^(18:35|오후 6:35)$/)
})

test('months and years have their own form where they stand alone', () => {
  expect(createDateFormatters('el', 'UTC').monthOfYear('03')).toBe('Μάρτιος')
  expect(createDateFormatters('el', 'UTC').month('2018-03')).toBe('Μάρτιος 2018')
  expect(createDateFormatters('hu', 'UTC').year('2018')).toBe('2018')
  expect(createDateFormatters('hu', 'UTC').month('2018-03')).toBe('2018. március')
})
