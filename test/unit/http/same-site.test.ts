import { describe, expect, test } from 'vitest'

import { checkSameSite } from '../../../src/http/request/security.ts'

const us = 'https://blog.example'
const host = 'blog.example'

type Sent = Readonly<Record<string, string>>

function isTaken(sent: Sent, withRights: boolean): boolean {
  try {
    checkSameSite(new Headers({ host, ...sent }), us, { withRights })
    return true
  } catch {
    return false
  }
}

/** What a browser says, and whether the form is taken: anybody's, and one with a session. */
const forms: readonly (readonly [what: string, sent: Sent, anybody: boolean, session: boolean])[] =
  [
    ['our own page', { 'sec-fetch-site': 'same-origin', origin: us }, true, true],
    [
      'our own page that hides where it is',
      { 'sec-fetch-site': 'same-origin', origin: 'null' },
      true,
      true,
    ],
    ['the address bar', { 'sec-fetch-site': 'none' }, true, false],
    [
      'a sister site',
      { 'sec-fetch-site': 'same-site', origin: 'https://shop.example' },
      false,
      false,
    ],
    [
      'a sister site that claims our origin',
      { 'sec-fetch-site': 'same-site', origin: us },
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
      { 'sec-fetch-site': 'cross-site', referer: `${us}/` },
      false,
      false,
    ],
    ['another site without origin', { 'sec-fetch-site': 'cross-site' }, false, false],
    ['an older browser, our page', { origin: us }, true, true],
    ['an older browser, our page under another name', { origin: `http://${host}` }, true, true],
    ['an older browser, another site', { origin: 'https://evil.example' }, false, false],
    [
      'an older browser, another site, our referer',
      { origin: 'https://evil.example', referer: `${us}/` },
      false,
      false,
    ],
    ['an older browser, a sandboxed frame', { origin: 'null' }, false, false],
    ['no word at all', {}, true, false],
    ['a text browser on our page', { referer: `${us}/admin/account` }, true, true],
    ['a text browser on another site', { referer: 'https://evil.example/' }, true, false],
    ['a site whose name begins with ours', { origin: `${us}.evil.example` }, false, false],
    ['no address', { origin: 'blog.example' }, false, false],
    [
      'plain http at another name, which a proxy passes on beside its own',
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
    ['port 80, said and unsaid', { origin: 'http://nas.home', host: 'nas.home:80' }, true, true],
  ]

describe('a form that is sent from', () => {
  test.each(forms)('%s', (_what, sent, anybody, session) => {
    expect([isTaken(sent, false), isTaken(sent, true)]).toEqual([anybody, session])
  })
})

describe('a refusal says what to do', () => {
  const words = (sent: Sent): string => {
    try {
      checkSameSite(new Headers({ host, ...sent }), us)
      return ''
    } catch (error) {
      return (error as Error).message
    }
  }

  test('where a proxy hides the name that was asked for: the variable, and its value', () => {
    const said = words({ host: 'app:3000', origin: 'http://nas.home:8080' })
    expect(said).toContain('http://nas.home:8080')
    expect(said).toContain(us)
    expect(said).toContain('RINGPOST_URL=http://nas.home:8080')
  })

  test('where the browser hides its page: to let it say', () => {
    expect(words({ origin: 'null' })).toContain('let it send referrers')
  })

  test('where the browser says that it was another site: nothing about the server', () => {
    const said = words({ origin: 'https://evil.example', 'sec-fetch-site': 'cross-site' })
    expect(said).toBe('Open the page on this site and submit the form from there.')
  })
})
