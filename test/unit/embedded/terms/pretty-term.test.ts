import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { atom, decodeTerm, tuple } from '../../../../src/embedded/terms/external-term.ts'
import { prettyTerm } from '../../../../src/embedded/terms/pretty-term.ts'
import { printTerm } from '../../../../src/embedded/terms/print-term.ts'

interface Printed {
  readonly term: string
  readonly whole: string
  readonly within500: string
  readonly within60: string
  readonly afterWords: string
}

const golden = JSON.parse(
  readFileSync(new URL('../../../golden/erlang-print.json', import.meta.url), 'utf8'),
) as { readonly cases: readonly Printed[] }

describe('prettyTerm', () => {
  for (const [at, printed] of golden.cases.entries()) {
    const term = decodeTerm(Buffer.from(printed.term, 'base64'))
    const title = printed.whole.slice(0, 40).replaceAll('\n', ' ')

    test(`matches Erlang when complete, truncated and indented (${at}: ${title})`, () => {
      expect(prettyTerm(term)).toBe(printed.whole)
      expect(prettyTerm(term, { limitChars: 500 })).toBe(printed.within500)
      expect(prettyTerm(term, { limitChars: 60 })).toBe(printed.within60)
      const prefix = 'Error sending inputs: '
      const column = prefix.length + 1
      expect(prefix + prettyTerm(term, { column })).toBe(printed.afterWords)
    })
  }

  const terms = fc.letrec((tie) => ({
    term: fc.oneof(
      { maxDepth: 4 },
      fc.integer(),
      fc.constantFrom(atom('a'), atom('longer_name')),
      fc.uint8Array({ maxLength: 40 }),
      fc.array(tie('term'), { maxLength: 5 }),
      fc.array(tie('term'), { maxLength: 5 }).map((list) => tuple(...(list as never[]))),
    ),
  })).term

  test('differs from printTerm only in whitespace', async () => {
    await fc.assert(
      fc.property(terms, (term) => {
        const unwrap = (text: string): string => text.replace(/\n */g, '')
        const singleLine = printTerm(term as never)
        // Line feeds inside strings are escaped, so only layout is removed.
        expect(unwrap(prettyTerm(term as never))).toBe(singleLine)
      }),
    )
  })

  test('stays close to the character limit for a huge term', () => {
    const huge = Array.from({ length: 100_000 }, (_, at) => tuple(atom('entry'), at, [at, at]))
    const text = prettyTerm(huge, { limitChars: 500 })
    expect(text.length).toBeLessThan(1_500)
    expect(text).toContain('...')
  })
})
