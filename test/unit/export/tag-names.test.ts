import { expect, test } from 'vitest'

import { defaultFields } from '../../../buckets/post-fields.ts'
import { changedFields, parsePostFile, formatPostFile } from '../../../src/export/post-file.ts'
import type { ExportedPost } from '../../../src/export/post-file.ts'

const post = {
  ...defaultFields,
  title: 'Phones',
  tags: ['ci/cd', 'ios'],
  tagNames: ['CI/CD', 'iOS'],
  id: '01HZ0000000000000000000000',
  revision: 'a'.repeat(64),
}

/** What a save of the file changes. */
const changedIn = (text: string, of: ExportedPost = post) => {
  const read = parsePostFile(text)
  if (typeof read === 'string') throw new Error(read)
  return changedFields(read, of)
}

test('a file of an export has the fields of a kind, and a number that is changed there stays one', () => {
  const recipe = { ...post, type: 'recipe', data: { cookTime: 20, recipeIngredient: ['a leek'] } }
  const file = formatPostFile(recipe)
  expect(file).toContain('type: recipe\ndata:\n  cookTime: 20\n')
  expect(changedIn(file, recipe)).toEqual({})
  expect(changedIn(file.replace('cookTime: 20', 'cookTime: 25'), recipe)).toEqual({
    data: { cookTime: 25, recipeIngredient: ['a leek'] },
  })
})

test('a post whose kind is taken out of its file has none afterwards', () => {
  const recipe = { ...post, type: 'recipe', data: { cookTime: 20 } }
  const file = formatPostFile(recipe).replace('type: recipe\ndata:\n  cookTime: 20\n', '')
  expect(changedIn(file, recipe)).toEqual({ type: '', data: {} })
})

test('a file of an export names tags as they were written, and takes another spelling for a change', () => {
  const file = formatPostFile(post)
  expect(file).toContain('tags:\n  - CI/CD\n  - iOS\n')
  expect(changedIn(file)).toEqual({})
  const tags = ['CI/CD', 'ios']
  expect(changedIn(file.replace('- iOS', '- ios'))).toEqual({ tags, tagNames: tags })
})
