import { describe, expect, test } from 'vitest'

import { findPasswordWeakness } from '../../../src/common/adapters/password-strength.ts'

const known = ['sunniva', 'Sunniva Berg', 'kestrel.w@mail.example', 'Harbour Notes']

describe('findPasswordWeakness', { timeout: 60_000 }, () => {
  test.each([
    ['a first name and a number', 'michelle123'],
    ['a common word and a number', 'dragon12345'],
    ['common character substitutions', 'P@ssw0rd2024!'],
    ['a season and a year', 'Summer2026'],
    ['a keyboard pattern', 'qwertyuiop'],
    ['a repetition', 'abcabcabcabc'],
    ['a date', '24.12.2019'],
    ['the user’s name', 'SunnivaBerg1'],
    ['the user’s email address', 'kestrel2026'],
    ['the blog’s title', 'harbournotes7'],
    ['the product name', 'ringpost123'],
    ['one letter, 250 times', 'z'.repeat(250)],
  ])('rejects a password based on %s, with advice', (_what, password) => {
    expect(findPasswordWeakness(password, known)).toMatch(/^[A-Z].*\. .*\.$/)
  })

  test.each([
    'seven quiet herons at dawn',
    'a good long password',
    'kT9#xq2LmWv',
    'fire rolige hegrer ved gry',
    `${'z'.repeat(100)} lanterns under nine bridges`,
  ])('accepts "%s', (password) => {
    expect(findPasswordWeakness(password, known)).toBeUndefined()
  })
})
