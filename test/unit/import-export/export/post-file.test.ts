import { expect, test } from 'vitest'

import { defaultFields } from '../../../../buckets/posts/fields/post-fields.ts'
import {
  changedFields,
  parsePostFile,
  formatPostFile,
} from '../../../../src/import-export/export/post-file.ts'
import type { ExportedPost } from '../../../../src/import-export/export/post-file.ts'

const post = {
  ...defaultFields,
  title: 'Phones',
  tags: ['ci/cd', 'ios'],
  tagNames: ['CI/CD', 'iOS'],
  id: '01HZ0000000000000000000000',
  revision: 'a'.repeat(64),
}

/** The fields that importing this file would change. */
const changedIn = (text: string, base: ExportedPost = post) => {
  const read = parsePostFile(text)
  if (typeof read === 'string') throw new Error(read)
  return changedFields(read, base)
}

test('an exported post file includes custom fields, and an edited number stays a number', () => {
  const recipe = { ...post, type: 'recipe', data: { cookTime: 20, recipeIngredient: ['a leek'] } }
  const file = formatPostFile(recipe)
  expect(file).toContain('type: recipe\ndata:\n  cookTime: 20\n')
  expect(changedIn(file, recipe)).toEqual({})
  expect(changedIn(file.replace('cookTime: 20', 'cookTime: 25'), recipe)).toEqual({
    data: { cookTime: 25, recipeIngredient: ['a leek'] },
  })
})

test('removing the type from an exported post file clears the content type', () => {
  const recipe = { ...post, type: 'recipe', data: { cookTime: 20 } }
  const file = formatPostFile(recipe).replace('type: recipe\ndata:\n  cookTime: 20\n', '')
  expect(changedIn(file, recipe)).toEqual({ type: '', data: {} })
})

test('an exported post file preserves tag spelling and detects a change of case', () => {
  const file = formatPostFile(post)
  expect(file).toContain('tags:\n  - CI/CD\n  - iOS\n')
  expect(changedIn(file)).toEqual({})
  const tags = ['CI/CD', 'ios']
  expect(changedIn(file.replace('- iOS', '- ios'))).toEqual({ tags, tagNames: tags })
})

test('an exported post file lists the names of an encoded byline, and accepts edits of them', () => {
  const shared = { ...post, author: 'Ana, Mia Roy,\\ MPH' }
  const file = formatPostFile(shared)
  expect(file).toContain('authors:\n  - Ana\n  - Mia Roy, MPH\n')
  expect(changedIn(file, shared)).toEqual({})
  expect(changedIn(file.replace('  - Ana\n', ''), shared)).toEqual({ author: '"Mia Roy, MPH"' })
  expect(formatPostFile({ ...post, author: 'Ana and Ben' })).toContain('author: Ana and Ben\n')
})

test('the social image of an exported post file links to the exported file', () => {
  const shared = { ...post, socialImage: '/media/boat-7v3m9g2qf8t4.jpg' }
  const file = formatPostFile(shared)
  expect(file).toContain('socialImage: ../../media/boat-7v3m9g2qf8t4.jpg\n')
  expect(changedIn(file)).toEqual({ socialImage: shared.socialImage })
})
