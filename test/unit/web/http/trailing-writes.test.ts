import { expect, test } from 'vitest'

import { fakeClock } from '../../../support/fake-clock.ts'
import { barrier, interceptRiak } from '../../../support/intercept-riak.ts'
import { blogOn, memoryRiak } from '../../../support/open-blog.ts'
import { startBlogServer } from '../../../support/server-jobs.ts'

test('derived writes that outlast a save evict the home page, and the next request caches it again', async () => {
  const clock = fakeClock()
  const release = barrier(2)
  const riak = interceptRiak(memoryRiak(clock), {
    beforePut: ({ type }) => (type === 'threads' ? release() : undefined),
  })
  const blog = await blogOn(riak, { clock })
  const server = await startBlogServer(clock, blog)
  const readHomeAndCountMisses = async (): Promise<number> => {
    expect(await server.read('/')).toContain('Boats')
    const metrics = await server.app.parts.metrics.show()
    return Number(/^ringpost_page_cache_total\{result="miss"\} (\d+)$/m.exec(metrics)?.[1])
  }
  await clock.drive(blog.posts.create({ title: 'Boats', status: 'published' }, { by: 'ann' }))
  expect([await readHomeAndCountMisses(), await readHomeAndCountMisses()]).toEqual([1, 1])
  await release()
  await clock.drive(blog.settle())
  expect([await readHomeAndCountMisses(), await readHomeAndCountMisses()]).toEqual([2, 2])
})
