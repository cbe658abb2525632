/** Dates of other languages, where `Intl` alone would surprise their readers. */

import { expect, test } from 'vitest'

import { datesOf } from '../../../../src/http/words/speech.ts'

const at = '2018-03-26T18:35:00.000Z'

test('a Persian blog dates its posts by the calendar of Iran, and has the archive that its addresses say', () => {
  const dates = datesOf('fa', 'UTC')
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
    expect(datesOf(tag, 'UTC').exactTime(Date.parse(at))).not.toMatch(/[ap]m/i)
  }
  // Which one it is depends on the version of Node.js.
  expect(datesOf('ko', 'UTC').timeOfDay(Date.parse(at))).toMatch(/^(18:35|오후 6:35)$/)
})

test('months and years have their own form where they stand alone', () => {
  expect(datesOf('el', 'UTC').monthOfYear('03')).toBe('Μάρτιος')
  expect(datesOf('el', 'UTC').month('2018-03')).toBe('Μάρτιος 2018')
  expect(datesOf('hu', 'UTC').year('2018')).toBe('2018')
  expect(datesOf('hu', 'UTC').month('2018-03')).toBe('2018. március')
})
