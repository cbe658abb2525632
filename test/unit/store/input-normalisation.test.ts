/** Every entry point normalises the same input identically. */

import { expect, test } from 'vitest'

import { checkProfile } from '../../../src/store/blog/input/account-input.ts'
import { checkCommentInput } from '../../../src/store/blog/input/comment-input.ts'
import { Issues } from '../../../src/common/validation/input-issues.ts'
import { checkSettings } from '../../../src/store/site/site-input.ts'
import { commentAuthor } from '../../../src/import-export/import/html/post-html.ts'

/** The URL as each entry point stores it, or undefined if it is rejected or dropped. */
function normaliseEverywhere(url: string): readonly (string | undefined)[] {
  const unlessRejected = (validate: () => string | undefined): string | undefined => {
    try {
      return validate()
    } catch {
      return undefined
    }
  }
  return [
    unlessRejected(() => checkCommentInput({ author: 'Mara', body: 'x', url }).url),
    unlessRejected(() => {
      const issues = new Issues()
      const profile = checkProfile(issues, { url })
      issues.throwIfAny()
      return profile.url
    }),
    unlessRejected(() => checkSettings({ stuff: [{ name: 'Mara', url }] }, 0).stuff?.[0]?.url),
    commentAuthor('Mara', '', url).url || undefined,
  ]
}

test.each([
  ['mara.example.org', 'https://mara.example.org'],
  ['\thttp://mara.example.org/a\r\n', 'http://mara.example.org/a'],
  ['javascript:alert(1)', undefined],
  ['mara at example', undefined],
])('the website %j is %j in comments, accounts, settings and imports', (input, website) => {
  expect(normaliseEverywhere(input)).toEqual(Array.from({ length: 4 }, () => website))
})

test.each([
  [' Mara\n  Winter\u0007 ', 'Mara Winter'],
  ['\ud83dMara', 'Mara'],
])('the name %j is %j in comments, accounts, settings and imports', (input, name) => {
  const issues = new Issues()
  expect(checkCommentInput({ author: input, body: 'x' }).author).toBe(name)
  expect(checkProfile(issues, { displayName: input }).displayName).toBe(name)
  expect(checkSettings({ title: input }, 0).title).toBe(name)
  expect(commentAuthor(input, '', '').author).toBe(name)
  issues.throwIfAny()
})
