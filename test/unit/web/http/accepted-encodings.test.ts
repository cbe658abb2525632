import { describe, expect, test } from 'vitest'
import { acceptedEncodings } from '../../../../src/web/http/request/headers.ts'

describe('acceptedEncodings', () => {
  test.each([
    ['gzip, deflate, br, zstd', 'br gzip identity'],
    ['', 'identity'],
    ['deflate', 'identity'],
    ['br;q=0', 'identity'],
    ['br;q=0, gzip', 'gzip identity'],
    ['br ; Q=0.000 , x-gzip', 'gzip identity'],
    ['br;q=0.1, gzip;q=0.8', 'gzip br identity'],
    ['identity, gzip;q=0.5', 'identity gzip'],
    ['*', 'br gzip identity'],
    ['*;q=0.2, br;q=0', 'gzip identity'],
    ['gzip, *;q=0', 'gzip'],
    ['gzip, identity;q=0', 'gzip'],
    ['br, *;q=0, identity;q=0.1', 'br identity'],
    ['identity;q=0', ''],
    ['*;q=0', ''],
    ['brotli, bro, unbr', 'identity'],
  ])('parses %j as %s', (header, order) => {
    expect(acceptedEncodings(header).join(' ')).toBe(order)
  })
})
