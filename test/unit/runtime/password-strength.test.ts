import { describe, expect, test } from 'vitest'

import {
  findPasswordWeakness,
  passwordCharsChecked,
} from '../../../src/runtime/password-strength.ts'
import { passwordCharsMax } from '../../../src/store/blog/account-input.ts'

const known = ['sunniva', 'Sunniva Berg', 'kestrel.w@mail.example', 'Harbour Notes']

describe('a password', { timeout: 60_000 }, () => {
  test.each([
    ['a first name and a number', 'michelle123'],
    ['a beast and a number', 'dragon12345'],
    ['a word that everybody disguises so', 'P@ssw0rd2024!'],
    ['a season and a year', 'Summer2026'],
    ['rows of the keyboard', 'qwertyuiop'],
    ['a repetition', 'abcabcabcabc'],
    ['a date', '24.12.2019'],
    ['its owner’s name', 'SunnivaBerg1'],
    ['its owner’s address', 'kestrel2026'],
    ['the blog’s title', 'harbournotes7'],
    ['the program’s name', 'ringpost123'],
    ['one letter, 250 times', 'z'.repeat(250)],
  ])('made of %s is refused, with what helps', async (_what, password) => {
    expect(await findPasswordWeakness(password, known)).toMatch(/^[A-Z].*\. .*\.$/)
  })

  test.each([
    'seven quiet herons at dawn',
    'a good long password',
    'kT9#xq2LmWv',
    'fire rolige hegrer ved gry',
    `${'z'.repeat(100)} lanterns under nine bridges`,
  ])('such as "%s" is taken', async (password) => {
    expect(await findPasswordWeakness(password, known)).toBeUndefined()
  })

  test('that is as long as one may be costs no more than a short one of every trick', async () => {
    const tricks = 'p4$$w0rd@1!|'
    const timed = async (length: number): Promise<number> => {
      // CPU time: other programs take turns with this one.
      const began = process.cpuUsage()
      await findPasswordWeakness(tricks.repeat(30).slice(0, length), known)
      return process.cpuUsage(began).user / 1_000
    }
    await timed(passwordCharsChecked)
    const short = await timed(passwordCharsChecked)
    // Two ends are looked at; looked at whole it takes sixty times as long.
    expect(await timed(passwordCharsMax)).toBeLessThan(12 * short + 100)
  })
})
