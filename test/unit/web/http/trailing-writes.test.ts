import { expect, test } from 'vitest'

import { barrier, interceptRiak } from '../../../support/intercept-riak.ts'
import { blogOn } from '../../../support/open-blog.ts'
import { ServerGroup } from '../../../support/server-group.ts'

test('derived writes that outlast a save evict the home page, and the next request caches it again', async () => {
  const group = new ServerGroup()
  const release = barrier(2)
  const riak = interceptRiak(group.riak, {
    beforePut: ({ type }) => (type === 'threads' ? release() : undefined),
  })
  const blog = await blogOn(riak, { clock: group.clock })
  const server = await group.start({ blog })
  const readHomeAndCountMisses = async (): Promise<number> => {
    expect(await server.read('/')).toContain('Boats')
    const metrics = await server.app.parts.metrics.show()
    return Number(/^ringpost_page_cache_total\{result="miss"\} (\d+)$/m.exec(metrics)?.[1])
  }
  await group.run(blog.posts.create({ title: 'Boats', status: 'published' }, { by: 'ann' }))
  expect([await readHomeAndCountMisses(), await readHomeAndCountMisses()]).toEqual([1, 1])
  await release()
  await group.run(blog.settle())
  expect([await readHomeAndCountMisses(), await readHomeAndCountMisses()]).toEqual([2, 2])
})
