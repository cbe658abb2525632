import { expect, test } from 'vitest'

import { loadAdminLocale } from '../../../../../src/web/http/i18n/locale.ts'

const at = '2017-12-26T05:05:00Z'

test('admin timestamps have a short date, a 24-hour time and the zone', async () => {
  const { dates } = await loadAdminLocale(['en-US'], 'Asia/Tokyo')
  expect(dates.exactDate(at)).toBe('Dec 26, 2017, 14:05 GMT+9')
})

test.each(['en', 'de', 'el', 'zh-Hant'])(
  'admin times in %s use the same clock with and without a date',
  async (language) => {
    const { dates } = await loadAdminLocale([language], 'Asia/Tokyo')
    expect(dates.timeOfDay(Date.parse(at))).toBe('14:05')
    expect(dates.exactDate(at)).toContain('14:05')
  },
)
