import { expect, test } from 'vitest'
import { cpuMs } from '../../support/cpu-ms.ts'
import { bucketId, bytes, openEmbedded } from '../../support/open-embedded.ts'

test.each([
  ['nested quantifiers', '(a+)+$'],
  ['200 groups and a backreference', '(.*)'.repeat(200) + '\\1z'],
])('aborts a term_regex with %s within the CPU time budget', async (_, termRegex) => {
  const { node } = await openEmbedded()
  const of = bucketId('default', 'long')
  await node.put(of, bytes(`${'a'.repeat(2_000)}!`), { value: bytes('') }, {})
  const match = { kind: 'range', from: bytes('a'), to: bytes('b') } as const
  const query = async () =>
    node.index({ of, field: bytes('$key'), match, returnTerms: false, termRegex }).next()
  const startMs = cpuMs()
  await expect(query()).rejects.toThrow('Invalid term regular expression')
  expect(cpuMs() - startMs).toBeLessThan(2_000)
})
