/** CPU time budgets for comparing two versions of a post at the size limit. */

import { expect, test } from 'vitest'

import { compareMarkdown } from '../../support/compare-markdown.ts'
import { cpuMs } from '../../support/cpu-ms.ts'

test.each([
  ['short paragraphs', 'old words in a line\n\n'],
  ['long paragraphs', `${'old words in a line '.repeat(500)}\n\n`],
  ['one list', '- old item\n'],
])('compares 900 kB of %s with changes throughout', async (_, piece) => {
  const body = piece.repeat(900_000 / piece.length)
  const start = cpuMs()
  expect(await compareMarkdown(body, body.replaceAll('old', 'new'))).not.toEqual([])
  expect(cpuMs() - start).toBeLessThan(6_000)
})
