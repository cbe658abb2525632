import { describe, expect, test } from 'vitest'

import { createHostRouter } from '../../../../../src/assembly/server/sites/sites.ts'

const garden = { name: 'garden', url: 'https://garden.example' }
const cafe = { name: 'cafe', url: 'http://café.example:8080' }
const others = [cafe, garden]

const route = (
  host: string | undefined,
  { forwarded, trustProxy = 0 }: { forwarded?: string; trustProxy?: number } = {},
): string => {
  const choose = createHostRouter({ firstUrl: 'https://blog.example', others, trustProxy })
  const chosen = choose(host, forwarded)
  return typeof chosen === 'string' ? chosen : chosen.name
}

describe('createHostRouter', () => {
  test.each([
    ['garden.example', 'garden'],
    ['GARDEN.example:443', 'garden'],
    ['garden.example.', 'garden'],
    ['xn--caf-dma.example:8080', 'cafe'],
    ['blog.example', 'first'],
    ['127.0.0.1:3000', 'first'],
    ['localhost', 'first'],
    ['[::1]:3000', 'first'],
    ['192.0.2.7', 'first'],
    [undefined, 'first'],
    ['www.garden.example', 'unknown'],
    ['other.example', 'unknown'],
    ['garden.example@other.example', 'unknown'],
    ['not a host', 'unknown'],
  ])('routes the host %s to %s', (host, site) => {
    expect(route(host)).toBe(site)
  })

  test('uses X-Forwarded-Host from a trusted proxy when Host is not a site', () => {
    const behind = { forwarded: 'garden.example', trustProxy: 1 }
    expect(route('127.0.0.1:3000', behind)).toBe('garden')
    expect(route('upstream', behind)).toBe('garden')
    expect(route('127.0.0.1:3000', { ...behind, forwarded: 'other.example' })).toBe('unknown')
    expect(route('127.0.0.1:3000', { ...behind, trustProxy: 0 })).toBe('first')
  })

  test('ignores a forged X-Forwarded-Host', () => {
    const forged = { forwarded: 'garden.example', trustProxy: 1 }
    expect(route('blog.example', forged)).toBe('first')
    expect(route('xn--caf-dma.example', forged)).toBe('cafe')
    const appended = { forwarded: 'garden.example, blog.example', trustProxy: 1 }
    expect(route('127.0.0.1', appended)).toBe('first')
  })

  test('serves a primary site without a public URL on loopback, even behind a proxy', () => {
    const choose = createHostRouter({ firstUrl: 'http://127.0.0.1:3000', others, trustProxy: 1 })
    expect(choose('127.0.0.1:3000', undefined)).toBe('first')
    expect(choose('127.0.0.1:3000', 'garden.example')).toEqual(garden)
  })
})
