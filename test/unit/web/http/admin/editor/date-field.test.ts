/** The editor's date field uses the blog's time zone. */

import { describe, expect, test } from 'vitest'
import { defaultFields } from '../../../../../../buckets/posts/fields/post-fields.ts'
import {
  toPostInput,
  readFormValues,
  toFormValues,
} from '../../../../../../src/web/http/admin/editor/post-form.ts'

const submitDate = (
  publishedAt: string | null,
  zone: string,
  at?: string,
): string | null | undefined => {
  const values = toFormValues({ ...defaultFields, title: 'A', publishedAt }, zone)
  const form = new URLSearchParams({ ...values, ...(at === undefined ? {} : { at }) })
  return toPostInput(readFormValues(form), []).publishedAt
}

describe('the editor’s date field', () => {
  test.each([
    ['Asia/Tokyo', '2026-12-09T23:00:00.000Z', '2026-12-10T08:00'],
    ['America/New_York', '2026-12-10T03:30:00.000Z', '2026-12-09T22:30'],
    ['UTC', '2026-12-10T08:00:30.000Z', '2026-12-10T08:00'],
  ])('in %s shows %s as %s', (zone, publishedAt, at) => {
    expect(toFormValues({ ...defaultFields, publishedAt }, zone).at).toBe(at)
  })

  test.each([
    ['Asia/Tokyo', '2026-12-10T08:00', '2026-12-09T23:00:00.000Z'],
    // The hours that daylight saving time skips and repeats.
    ['Europe/Berlin', '2027-03-28T02:30', '2027-03-28T01:30:00.000Z'],
    ['Europe/Berlin', '2027-10-31T02:30', '2027-10-31T00:30:00.000Z'],
  ])('in %s parses %s as local time', (zone, at, publishedAt) => {
    expect(Date.parse(submitDate(null, zone, at) ?? '')).toBe(Date.parse(publishedAt))
  })

  test('changes nothing when unmodified, even in an ambiguous DST hour', () => {
    for (const time of ['2027-10-31T00:30:20.000Z', '2027-10-31T01:30:20.000Z']) {
      expect(submitDate(time, 'Europe/Berlin')).toBeUndefined()
    }
  })

  test('yields null when cleared, and passes an invalid date on for validation', () => {
    expect(submitDate('2027-10-31T00:30:20.000Z', 'Europe/Berlin', '')).toBeNull()
    expect(Date.parse(submitDate(null, 'Europe/Berlin', '2027-13-45T99:00') ?? '')).toBeNaN()
  })
})
