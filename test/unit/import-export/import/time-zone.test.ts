/** An import sets the blog's time zone, unless one has already been chosen. */

import { expect, test } from 'vitest'
import type { ImportSource } from '../../../../src/import-export/import/source/import-source.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { emptyForEach, importFrom } from '../../../support/import-into.ts'

let blog: Blog
emptyForEach((_root, created) => {
  blog = created
})

const siteIn = (timeZone: string | undefined): ImportSource => ({
  progressUnit: 'files',
  plan: async () => ({
    total: 0,
    ...(timeZone === undefined ? {} : { timeZone }),
    async *posts() {},
  }),
})

async function zoneAfter(timeZone: string | undefined, isDryRun = false): Promise<string> {
  await importFrom(siteIn(timeZone), blog, { isDryRun })
  return (await blog.settings()).timeZone
}

test('an import sets the time zone of a blog that has none', async () => {
  expect(await zoneAfter(undefined)).toBe('UTC')
  expect(await zoneAfter('Asia/Tokyo', true)).toBe('UTC')
  expect(await zoneAfter('Nowhere/Land')).toBe('UTC')
  expect(await zoneAfter('Asia/Tokyo')).toBe('Asia/Tokyo')
  expect(await zoneAfter('Europe/Berlin')).toBe('Asia/Tokyo')
})

test('an import keeps an explicitly chosen time zone, even UTC', async () => {
  await blog.changeSettings({ timeZone: 'UTC' }, 'ann')
  expect(await zoneAfter('Asia/Tokyo')).toBe('UTC')
})
