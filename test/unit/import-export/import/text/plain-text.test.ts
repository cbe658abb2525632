import { expect, test } from 'vitest'
import type { Note } from '../../../../../src/import-export/import/text/notes.ts'
import {
  formatByline,
  postTitle,
  sanitizeText,
} from '../../../../../src/import-export/import/text/plain-text.ts'

test('postTitle falls back to the first words of the body', () => {
  const notes: Note[] = []
  const text = `https://a.example/b We went to Porto by train, ${'and back again '.repeat(9)}`
  const title = 'We went to Porto by train, and back again and back again…'
  expect(postTitle(' ', notes, () => text)).toBe(title)
  expect(notes).toEqual([{ kind: 'posts without a title', text: `the title is now "${title}"` }])
  expect(postTitle('', [], () => 'https://a.example/b')).toBe('Untitled')
  expect(postTitle('Porto', [], () => text)).toBe('Porto')
})

test.each([
  ['Ann Bee <ann@a.example>', 'Ann Bee'],
  ['ann@a.example', 'ann'],
  ['Ann (ann@a.example), bob@b.example', 'Ann, bob'],
  ['@ann@social.example', '@ann@social.example'],
])('formatByline hides email addresses: %s becomes %s', (text, rendered) => {
  expect(formatByline(text, [])).toBe(rendered)
})

test("sanitizeText converts Word's vertical tab to a newline", () => {
  const notes: Note[] = []
  expect(sanitizeText('Hammer Street 4\vOldtown', notes)).toBe('Hammer Street 4\nOldtown')
  expect(notes).toEqual([])
})
