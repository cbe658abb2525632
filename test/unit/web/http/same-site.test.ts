import { describe, expect, test } from 'vitest'

import { checkSameSite } from '../../../../src/web/http/request/security.ts'
import { createLinks } from '../../../../src/web/http/urls/links.ts'

const publicOrigin = 'https://blog.example'
const host = 'blog.example'

type HeaderValues = Readonly<Record<string, string>>

function isAccepted(sent: HeaderValues, withRights: boolean): boolean {
  try {
    checkSameSite(new Headers({ host, ...sent }), createLinks(publicOrigin), { withRights })
    return true
  } catch {
    return false
  }
}

/** Request headers, and whether the form is accepted anonymously and with a session. */
const forms: readonly (readonly [
  what: string,
  sent: HeaderValues,
  anybody: boolean,
  session: boolean,
])[] = [
  ['our own page', { 'sec-fetch-site': 'same-origin', origin: publicOrigin }, true, true],
  [
    'our own page with a null origin',
    { 'sec-fetch-site': 'same-origin', origin: 'null' },
    true,
    true,
  ],
  ['the address bar', { 'sec-fetch-site': 'none' }, true, false],
  [
    'a sibling site',
    { 'sec-fetch-site': 'same-site', origin: 'https://shop.example' },
    false,
    false,
  ],
  [
    'a sibling site that claims our origin',
    { 'sec-fetch-site': 'same-site', origin: publicOrigin },
    true,
    false,
  ],
  [
    'another site',
    { 'sec-fetch-site': 'cross-site', origin: 'https://evil.example' },
    false,
    false,
  ],
  [
    'another site with a referer of ours',
    { 'sec-fetch-site': 'cross-site', referer: `${publicOrigin}/` },
    false,
    false,
  ],
  ['another site without origin', { 'sec-fetch-site': 'cross-site' }, false, false],
  ['an older browser, our page', { origin: publicOrigin }, true, true],
  ['an older browser, our page under another name', { origin: `http://${host}` }, true, true],
  ['an older browser, another site', { origin: 'https://evil.example' }, false, false],
  [
    'an older browser, another site, our referer',
    { origin: 'https://evil.example', referer: `${publicOrigin}/` },
    false,
    false,
  ],
  ['an older browser, a sandboxed frame', { origin: 'null' }, false, false],
  ['a client without origin headers', {}, true, false],
  ['a text browser on our page', { referer: `${publicOrigin}/admin/account` }, true, true],
  ['a text browser on another site', { referer: 'https://evil.example/' }, true, false],
  ['a site whose name begins with ours', { origin: `${publicOrigin}.evil.example` }, false, false],
  ['a malformed origin', { origin: 'blog.example' }, false, false],
  [
    'another host name in X-Forwarded-Host',
    { origin: 'http://nas.home:8080', host: 'app:3000', 'x-forwarded-host': 'nas.home:8080' },
    true,
    true,
  ],
  [
    'another port of a machine in the home network',
    { origin: 'http://nas.home:9090', host: 'nas.home:8080' },
    false,
    false,
  ],
  ['an explicit default port', { origin: 'http://nas.home', host: 'nas.home:80' }, true, true],
]

describe('checkSameSite', () => {
  test.each(forms)('handles a form from %s', (_what, sent, anybody, session) => {
    expect([isAccepted(sent, false), isAccepted(sent, true)]).toEqual([anybody, session])
  })
})

describe('the cross-site error message', () => {
  const getMessage = (sent: HeaderValues): string => {
    try {
      checkSameSite(new Headers({ host, ...sent }), createLinks(publicOrigin))
      return ''
    } catch (error) {
      return (error as Error).message
    }
  }

  test('suggests a RINGPOST_URL value if a proxy hides the host', () => {
    const message = getMessage({ host: 'app:3000', origin: 'http://nas.home:8080' })
    expect(message).toContain('http://nas.home:8080')
    expect(message).toContain(publicOrigin)
    expect(message).toContain('RINGPOST_URL=http://nas.home:8080')
  })

  test('suggests allowing referrers for a null origin', () => {
    expect(getMessage({ origin: 'null' })).toContain('Allow it to send referrers')
  })

  test('gives no server advice if the browser flags the request as cross-site', () => {
    const message = getMessage({ origin: 'https://evil.example', 'sec-fetch-site': 'cross-site' })
    expect(message).toBe('Open the page on this site and submit the form from there.')
  })
})
