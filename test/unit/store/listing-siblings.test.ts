/** How a listing gains siblings while its replicas are unreachable, and how they are resolved. */

import { expect, test } from 'vitest'

import { OperationError } from '../../../src/common/errors.ts'
import { interceptRiak } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'

test('timed-out listing writes leave siblings, which the next sweep resolves', async () => {
  const stored = memoryRiak()
  let isUnreachable = false
  const timeOut = (type: string): void => {
    if (!isUnreachable || type !== 'indexes') return
    throw new OperationError('BLOG_TIMEOUT', 'its replicas are away', 'indefinite')
  }
  const blog = await blogOn(
    interceptRiak(stored, {
      beforeGet: ({ type }) => timeOut(type),
      afterPut: ({ type }) => timeOut(type),
    }),
  )
  const write = async (title: string): Promise<void> => {
    await blog.posts.create({ title, tags: ['sea'], status: 'published' }, { by: 'ann' })
    await blog.settle()
  }
  const siblings = async (): Promise<number | undefined> => {
    const at = { type: 'indexes', bucket: blog.site, key: 'tag/sea' }
    return (await stored.get(at, {}))?.siblings.length
  }
  await write('Before')
  isUnreachable = true
  for (let n = 1; n <= 10; n++) await write(`Boat ${n}`)
  expect(await siblings()).toBeGreaterThan(10)
  isUnreachable = false
  await blog.sweeper.sweepOnce(0)
  expect(await siblings()).toBe(1)
  const { total } = await blog.listings.page({ kind: 'tag', tag: 'sea' }, { limit: 1 })
  expect(total).toBe(11)
})
