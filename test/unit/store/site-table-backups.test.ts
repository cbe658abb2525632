import { expect, test } from 'vitest'

import type { Blog, ExportRecord } from '../../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { addAccount } from '../../support/test-app.ts'
import { openFixture } from '../import-export/migrate/fixture.ts'

const by = 'ed'
const filled = { description: 'Sails', rules: 1 }

async function fill(blog: Blog): Promise<void> {
  await addAccount(blog, 'zoe', 'author')
  await blog.profiles.change([['author/zo', { description: 'Sails', account: 'zoe' }]], { by })
  await blog.profiles.move('author/zo', 'author/zoe', by)
  await blog.redirects.moveAuthor('zo', 'zoe', by)
}

async function read({ profiles, redirects }: Blog): Promise<typeof filled> {
  await profiles.load(true)
  const { description } = profiles.get('author/zoe')
  return { description, rules: (await redirects.list()).length }
}

async function exportWithoutAddresses(blog: Blog): Promise<readonly ExportRecord[]> {
  const steps = await Array.fromAsync(blog.backups.walk({ addresses: false }))
  return steps.flatMap((step) => (step.kind === 'copy' ? [step.copy] : []))
}

test('an export carries both tables, and an older one does not undo an erasure', async () => {
  const [blog, copy] = [await blogOn(memoryRiak()), await blogOn(memoryRiak())]
  await fill(blog)
  const older = await exportWithoutAddresses(blog)
  for (const record of older) await copy.backups.restore(record)
  expect(await read(copy)).toEqual(filled)

  await blog.erasures.erase({ kind: 'person', id: 'zoe' }, by)
  for (const record of older) await blog.backups.restore(record)
  for (const record of await exportWithoutAddresses(blog)) await copy.backups.restore(record)
  for (const each of [blog, copy]) expect(await read(each)).toEqual({ description: '', rules: 0 })
})

test('a migration carries both tables', async () => {
  const { blog, target, pass } = await openFixture()
  await fill(blog)
  await pass()
  expect(await read(await blogOn(target))).toEqual(filled)
})
