/** The date in the editor's form stands in the time zone of the blog. */

import { describe, expect, test } from 'vitest'
import { defaultFields } from '../../../../../buckets/post-fields.ts'
import {
  toPostInput,
  readFormValues,
  toFormValues,
} from '../../../../../src/http/admin/editor/post-form.ts'

const sent = (publishedAt: string | null, zone: string, at?: string): string | null | undefined => {
  const typed = toFormValues({ ...defaultFields, title: 'A', publishedAt }, zone)
  const form = new URLSearchParams({ ...typed, ...(at === undefined ? {} : { at }) })
  return toPostInput(readFormValues(form), []).publishedAt
}

describe('a date in the form of a blog', () => {
  test.each([
    ['Asia/Tokyo', '2026-12-09T23:00:00.000Z', '2026-12-10T08:00'],
    ['America/New_York', '2026-12-10T03:30:00.000Z', '2026-12-09T22:30'],
    ['UTC', '2026-12-10T08:00:30.000Z', '2026-12-10T08:00'],
  ])('in %s shows %s as %s', (zone, publishedAt, at) => {
    expect(toFormValues({ ...defaultFields, publishedAt }, zone).at).toBe(at)
  })

  test.each([
    ['Asia/Tokyo', '2026-12-10T08:00', '2026-12-09T23:00:00.000Z'],
    // The hour that is left out, and the one that comes twice.
    ['Europe/Berlin', '2027-03-28T02:30', '2027-03-28T01:30:00.000Z'],
    ['Europe/Berlin', '2027-10-31T02:30', '2027-10-31T00:30:00.000Z'],
  ])('in %s means %s there', (zone, at, publishedAt) => {
    expect(Date.parse(sent(null, zone, at) ?? '')).toBe(Date.parse(publishedAt))
  })

  test('that is sent as it was shown changes nothing, also in the hour that comes twice', () => {
    for (const time of ['2027-10-31T00:30:20.000Z', '2027-10-31T01:30:20.000Z']) {
      expect(sent(time, 'Europe/Berlin')).toBeUndefined()
    }
  })

  test('that was emptied is none, and one that is no date is refused by the store', () => {
    expect(sent('2027-10-31T00:30:20.000Z', 'Europe/Berlin', '')).toBeNull()
    expect(Date.parse(sent(null, 'Europe/Berlin', '2027-13-45T99:00') ?? '')).toBeNaN()
  })
})
