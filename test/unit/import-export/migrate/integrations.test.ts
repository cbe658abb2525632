import { expect, test } from 'vitest'

import { by } from '../../../support/erasable-blog.ts'
import { blogOn } from '../../../support/open-blog.ts'
import { findObjectsContaining } from '../../../support/stored-bytes.ts'
import { openFixture } from './fixture.ts'

const request = { audience: 'public', limit: 100 } as const
const input = { title: 'Late', body: 'Late', status: 'published' } as const

test('a change feed cursor continues after a migration, and expires after a merge into a live target', async () => {
  const { blog, target, pass } = await openFixture()
  const { next: since } = await blog.changeLog.read(request)
  const { post } = await blog.posts.create(input, { by })
  await blog.stop()
  await pass()
  const live = await blogOn(target)
  const readIds = async () =>
    (await live.changeLog.read({ ...request, since })).changes.map(({ id }) => id)
  await expect.poll(readIds, { timeout: 10_000 }).toContain(post.id)

  await blog.posts.create(input, { by })
  await blog.settle()
  await pass()
  const reading = (await blogOn(target)).changeLog.read({ ...request, since })
  await expect(reading).rejects.toMatchObject({ code: 'BLOG_CURSOR_EXPIRED' })
})

test('webhooks migrate with their secrets, and one deleted on the target stays deleted', async () => {
  const { blog, target, pass } = await openFixture()
  const first = await blog.webhooks.create({ url: 'https://first.example/' })
  await pass()
  expect(await findObjectsContaining(target, first.secret)).toHaveLength(1)
  await (await blogOn(target)).webhooks.delete(first.id)
  const second = await blog.webhooks.create({ url: 'https://second.example/' })
  await pass()
  expect(await (await blogOn(target)).webhooks.list()).toMatchObject([{ id: second.id }])
  expect(await findObjectsContaining(target, first.secret)).toEqual([])
})
