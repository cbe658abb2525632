import { expect, test } from 'vitest'

import { verifySignature, createSignature } from '../../../src/http/request/security.ts'

const good = createSignature('a ticket', 'post-1', 'a secret')

test('what was signed here is known again', () => {
  expect(verifySignature(good, 'a ticket', 'post-1', 'a secret')).toBe(true)
})

test.each([
  ['another text', createSignature('a ticket', 'post-2', 'a secret')],
  ['another purpose', createSignature('a stamp', 'post-1', 'a secret')],
  ['another secret', createSignature('a ticket', 'post-1', 'no secret')],
  ['a forger who knows its length', 'A'.repeat(good.length)],
  ['one letter changed', `${good.slice(0, -1)}${good.endsWith('A') ? 'B' : 'A'}`],
  ['a part of it', good.slice(0, -1)],
  ['nothing', ''],
])('a signature of %s is nothing', (_what, given) => {
  expect(verifySignature(given, 'a ticket', 'post-1', 'a secret')).toBe(false)
})
