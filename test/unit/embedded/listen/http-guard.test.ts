/** A node on loopback serves local clients but rejects requests from web pages. */

import { describe, expect, test } from 'vitest'
import { checkRequestOrigin } from '../../../../src/embedded/listen/http/http-listener.ts'
import { parseRequest } from '../../../../src/embedded/listen/http/http-request.ts'

function check(headers: Record<string, string>, listeningAt = '127.0.0.1', isSecure = false) {
  const raw = {
    method: 'GET',
    target: '/ping',
    headers: Object.entries(headers),
    body: new Uint8Array(0),
    remote: '127.0.0.1:1',
    isSecure,
    onAbort: () => undefined,
  }
  return checkRequestOrigin(parseRequest(raw), listeningAt)
}

describe('the Host header', () => {
  test('may be any name over TLS, where the certificate proves it', () => {
    expect(check({ Host: 'riak.test' }, '127.0.0.1', true)).toBeUndefined()
  })

  test.each([
    'localhost',
    'localhost:8098',
    'LOCALHOST:8098',
    '127.0.0.1',
    '127.0.0.1:8098',
    '127.0.0.1:1',
    '[::1]',
    '[::1]:8098',
  ])('%s is accepted', (host) => {
    expect(check({ Host: host })).toBeUndefined()
  })

  test.each([
    'evil.example',
    'evil.example:8098',
    '127.0.0.1.evil.example',
    'localhost.evil.example',
    'localhost@evil.example',
    'evil.example#localhost',
    '127.0.0.2',
    '0.0.0.0:8098',
    '127.1:8098',
    '[::2]:8098',
    'localhost:8098, evil.example',
    '',
    ':8098',
    'localhost:port',
    'local host',
  ])('%j is rejected', (host) => {
    expect(check({ Host: host })).toBe('foreign-host')
  })

  test('may be the listen address, in IPv4 or bracketed IPv6 form', () => {
    expect(check({ Host: '127.0.0.2:8098' }, '127.0.0.2')).toBeUndefined()
    expect(check({ Host: '[fd00::1]:8098' }, 'fd00::1')).toBeUndefined()
  })

  test('may be absent (HTTP/1.0)', () => {
    expect(check({})).toBeUndefined()
  })
})

describe.each(['Origin', 'Referer'])('the %s header', (name) => {
  test.each(['http://127.0.0.1:8098', 'http://127.0.0.1:8098/', 'http://127.0.0.1:8098/x?y'])(
    '%s is accepted as same-origin',
    (from) => {
      expect(check({ Host: '127.0.0.1:8098', [name]: from })).toBeUndefined()
    },
  )

  test.each([
    'null',
    'https://evil.example',
    'http://evil.example:8098',
    'https://127.0.0.1:8098',
    'http://127.0.0.1:3000',
    'http://127.0.0.1',
    'http://localhost:8098',
    'file:///etc/passwd',
    'about:blank',
    '',
    'nonsense',
  ])('%j is rejected as cross-origin', (from) => {
    expect(check({ Host: '127.0.0.1:8098', [name]: from })).toBe('foreign-page')
  })

  test('defaults to port 80', () => {
    expect(check({ Host: 'localhost', [name]: 'http://localhost' })).toBeUndefined()
    expect(check({ Host: 'localhost:80', [name]: 'http://localhost/' })).toBeUndefined()
  })
})
