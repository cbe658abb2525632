import { expect, test } from 'vitest'

import { verifySignature, createSignature } from '../../../../src/web/http/request/security.ts'

const good = createSignature('a ticket', 'post-1', 'a secret')

test('verifies a valid signature', () => {
  expect(verifySignature(good, 'a ticket', 'post-1', 'a secret')).toBe(true)
})

test.each([
  ['another text', createSignature('a ticket', 'post-2', 'a secret')],
  ['another purpose', createSignature('a stamp', 'post-1', 'a secret')],
  ['another secret', createSignature('a ticket', 'post-1', 'no secret')],
  ['a forgery of the right length', 'A'.repeat(good.length)],
  ['one character changed', `${good.slice(0, -1)}${good.endsWith('A') ? 'B' : 'A'}`],
  ['truncated', good.slice(0, -1)],
  ['nothing', ''],
])('rejects an invalid signature: %s', (_what, given) => {
  expect(verifySignature(given, 'a ticket', 'post-1', 'a secret')).toBe(false)
})
