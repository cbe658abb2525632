import { describe, expect, test } from 'vitest'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import {
  scryptPasswords,
  hashConcurrency,
  hashQueueMax,
} from '../../../src/common/adapters/scrypt-passwords.ts'

/** A low cost keeps the tests fast, and does not affect the behaviour under test. */
const cheap = { ln: 4, r: 8, p: 1 }
const passwords = scryptPasswords(seededRandom(1), cheap)

describe('scryptPasswords', () => {
  test('uses the OWASP minimum cost by default: N=2^15, r=8, p=3', async () => {
    const encoded = await scryptPasswords(seededRandom(1)).hash('a few good words')
    expect(encoded).toMatch(/^\$scrypt\$ln=15,r=8,p=3\$[\w+/]{22}\$[\w+/]{43}$/)
  })

  test('salts each hash and verifies only the matching password', async () => {
    const [first, second] = [await passwords.hash('ä secret'), await passwords.hash('ä secret')]
    expect(first).not.toBe(second)
    for (const encoded of [first, second]) {
      expect(await passwords.verify('ä secret', encoded)).toEqual({ isRight: true, isDated: false })
      expect((await passwords.verify('ä secret ', encoded)).isRight).toBe(false)
    }
  })

  test('matches the RFC 7914 §12 test vector', async () => {
    const known = 'fdbabe1c9d3472007856e7190d01e9fe7c6ad7cbc8237830e77376634b373162'
    const text = (bytes: Buffer): string => bytes.toString('base64').replaceAll('=', '')
    const [salt, hash] = [text(Buffer.from('NaCl')), text(Buffer.from(known, 'hex'))]
    const encoded = `$scrypt$ln=10,r=8,p=16$${salt}$${hash}`
    expect(await passwords.verify('password', encoded)).toMatchObject({ isRight: true })
  })

  test('reports only hashes with a lower cost as outdated', async () => {
    const stronger = scryptPasswords(seededRandom(2), { ...cheap, ln: 5 })
    const [weak, strong] = [await passwords.hash('secret'), await stronger.hash('secret')]
    expect(await stronger.verify('secret', weak)).toEqual({ isRight: true, isDated: true })
    expect(await passwords.verify('secret', strong)).toEqual({ isRight: true, isDated: false })
  })

  test.each([
    ['nothing', ''],
    ['a hash in another format', 'scrypt$16384$8$1$c2FsdA$aGFzaA'],
    [
      'a hash that needs a terabyte of memory',
      `$scrypt$ln=40,r=8,p=1$${'A'.repeat(22)}$${'A'.repeat(43)}`,
    ],
    ['a truncated hash', `$scrypt$ln=4,r=8,p=1$${'A'.repeat(22)}$`],
    ['the password itself', 'secret'],
  ])('verification fails against %s', async (_what, encoded) => {
    expect(await passwords.verify('secret', encoded)).toEqual({ isRight: false, isDated: false })
  })

  test('rejects requests beyond the queue limit', async () => {
    const all = Array.from({ length: hashConcurrency + hashQueueMax + 3 }, () =>
      passwords.hash('secret'),
    )
    const ended = await Promise.allSettled(all)
    const refused = ended.flatMap((each) =>
      each.status === 'rejected' ? [each.reason as unknown] : [],
    )
    expect(refused).toHaveLength(3)
    expect(refused).toMatchObject([1, 2, 3].map(() => ({ code: 'BLOG_OVERLOADED' })))
    expect(await passwords.hash('secret')).toContain('$scrypt$')
  })
})
