/** Every entry point normalises the same input identically. */

import { expect, test } from 'vitest'

import { checkProfile } from '../../../src/store/blog/account-input.ts'
import { checkCommentInput } from '../../../src/store/blog/comment-input.ts'
import { Issues } from '../../../src/kernel/input-issues.ts'
import { checkSettings } from '../../../src/store/site/site-input.ts'
import { commentAuthor } from '../../../src/import/html/post-html.ts'

/** The URL as each entry point stores it, or undefined if it is rejected or dropped. */
function kept(url: string): readonly (string | undefined)[] {
  const unlessRefused = (take: () => string | undefined): string | undefined => {
    try {
      return take()
    } catch {
      return undefined
    }
  }
  return [
    unlessRefused(() => checkCommentInput({ author: 'Mara', body: 'x', url }).url),
    unlessRefused(() => {
      const issues = new Issues()
      const profile = checkProfile(issues, { url })
      issues.throwIfAny()
      return profile.url
    }),
    unlessRefused(() => checkSettings({ stuff: [{ name: 'Mara', url }] }, 0).stuff?.[0]?.url),
    commentAuthor('Mara', '', url).url || undefined,
  ]
}

test.each([
  ['mara.example.org', 'https://mara.example.org'],
  ['\thttp://mara.example.org/a\r\n', 'http://mara.example.org/a'],
  ['javascript:alert(1)', undefined],
  ['mara at example', undefined],
])('the website %j is %j in comments, accounts, settings and imports', (typed, website) => {
  expect(kept(typed)).toEqual(Array.from({ length: 4 }, () => website))
})

test.each([
  [' Mara\n  Winter\u0007 ', 'Mara Winter'],
  ['\ud83dMara', 'Mara'],
])('the name %j is %j in comments, accounts, settings and imports', (typed, name) => {
  const issues = new Issues()
  expect(checkCommentInput({ author: typed, body: 'x' }).author).toBe(name)
  expect(checkProfile(issues, { displayName: typed }).displayName).toBe(name)
  expect(checkSettings({ title: typed }, 0).title).toBe(name)
  expect(commentAuthor(typed, '', '').author).toBe(name)
  issues.throwIfAny()
})
