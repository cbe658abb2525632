import { describe, expect, test } from 'vitest'
import { CrashTerm } from '../../../../src/embedded/listen/http/http-reply.ts'
import {
  chooseCoding,
  chooseMediaType,
  parseMediaType,
} from '../../../../src/embedded/listen/http/http-negotiate.ts'

describe('Accept', () => {
  const siblings = ['text/plain', 'multipart/mixed']
  test.each([
    ['*/*', 'text/plain'],
    ['text/*', 'text/plain'],
    ['multipart/mixed', 'multipart/mixed'],
    ['multipart/mixed, */*;q=0.5', 'multipart/mixed'],
    ['multipart/mixed;q=0.4, text/plain;q=0.5', 'text/plain'],
    // The last entry wins among equal q-values.
    ['text/plain, multipart/mixed', 'multipart/mixed'],
    ['multipart/mixed, text/plain', 'text/plain'],
    ['TEXT/PLAIN', 'text/plain'],
    ['image/png', undefined],
    ['text/plain; charset=utf-8', undefined],
    // A malformed q-value invalidates the whole header.
    ['text/plain;q=high, */*', undefined],
    ['', undefined],
    ['*;q=.5', 'text/plain'],
  ])('%j selects %s for siblings', (accept, chosen) => {
    expect(chooseMediaType(siblings, accept)).toBe(chosen)
  })
})

describe('Accept-Encoding', () => {
  const usual = ['identity', 'gzip']
  test.each([
    ['gzip', 'gzip'],
    ['gzip, deflate, br', 'gzip'],
    ['GZIP', 'gzip'],
    // The name that sorts last wins among equal weights.
    ['gzip, identity', 'identity'],
    ['gzip;q=0.5, identity;q=0.4', 'gzip'],
    ['identity;q=1.0,*;q=0.5', 'identity'],
    ['br', 'identity'],
    ['*', 'identity'],
    ['identity;q=0, *;q=0.5', 'gzip'],
    ['identity;q=0', undefined],
    ['*;q=0', undefined],
    ['', 'identity'],
  ])('%j selects %s from identity and gzip', (header, chosen) => {
    expect(chooseCoding(usual, header, 'identity')).toBe(chosen)
  })

  test.each([
    ['identity;q=1.0,*;q=0.5', 'br'],
    ['identity', undefined],
    ['gzip, br;q=0.1', 'br'],
  ])('%j selects %s for a value stored as br', (header, chosen) => {
    expect(chooseCoding(['br'], header, 'identity')).toBe(chosen)
  })

  test('a non-numeric q-value crashes, as in Riak', () => {
    expect(() => chooseCoding(usual, 'gzip;q=high', 'identity')).toThrow(CrashTerm)
    expect(() => chooseCoding(usual, 'gzip;level=9', 'identity')).toThrow(CrashTerm)
  })
})

test('parseMediaType lower-cases names and unquotes parameters', () => {
  expect(parseMediaType('Text/Plain; Charset="utf-8" ;x=1;y')).toEqual({
    type: 'text/plain',
    parameters: [
      ['charset', 'utf-8'],
      ['x', '1'],
    ],
  })
})
