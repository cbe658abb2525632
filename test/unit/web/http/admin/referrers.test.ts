import { expect, test } from 'vitest'

import { groupReferrers } from '../../../../../src/web/http/admin/views/referrers.ts'

test.each([
  ['Facebook', ['facebook.com', 'l.facebook.com', 'com.facebook.katana']],
  ['Gmail', ['mail.google.com', 'com.google.android.gm']],
  ['Google', ['google.de', 'google.co.uk']],
  ['de.wikipedia.org', ['de.m.wikipedia.org', 'de.wikipedia.org']],
])('the referrers of %s share one row, ranked by their sum', (name, hosts) => {
  expect(
    groupReferrers([['notfacebook.com', 3], ...hosts.map((host) => [host, 2] as const)]),
  ).toEqual([
    { name, views: 2 * hosts.length },
    { name: 'notfacebook.com', views: 3 },
  ])
})
