import { expect, test } from 'vitest'
import { localTimeToUtc } from '../../../src/common/time/time-zone.ts'

test.each([
  ['Europe/Berlin', '2013-03-11T16:00:00', '2013-03-11T15:00:00.000Z'],
  ['Europe/Berlin', '2013-07-11T16:00:00.250', '2013-07-11T14:00:00.250Z'],
  ['America/New_York', '2012-12-31T23:30:00', '2013-01-01T04:30:00.000Z'],
  ['Asia/Kolkata', '2013-01-01T00:30:00', '2012-12-31T19:00:00.000Z'],
  // An ambiguous time and a skipped time.
  ['Europe/Berlin', '2013-10-27T02:30:00', '2013-10-27T00:30:00.000Z'],
  ['Europe/Berlin', '2013-03-31T02:30:00', '2013-03-31T01:30:00.000Z'],
  // Just after the change, and just before.
  ['Europe/Berlin', '2013-03-31T03:00:00', '2013-03-31T01:00:00.000Z'],
  ['Europe/Berlin', '2013-03-31T01:59:59', '2013-03-31T00:59:59.000Z'],
  // Not 1979.
  ['Etc/GMT-1', '0079-08-24T13:00:00', '0079-08-24T12:00:00.000Z'],
  ['Nowhere/Land', '2013-03-11T16:00:00', undefined],
])('localTimeToUtc in %s converts %s to %s', (zone, localTime, expected) => {
  expect(localTimeToUtc(zone, localTime)).toBe(expected)
})
