import { expect, onTestFinished, test } from 'vitest'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { searchOn } from '../../support/open-search.ts'
import { until } from '../../support/program.ts'

test('finds a post from another server within two seconds', async () => {
  const riak = memoryRiak()
  const search = searchOn(await blogOn(riak))
  onTestFinished(() => search.stop())
  search.start()
  await until('the index is complete', 10_000, () => search.state().isComplete)
  const writer = await blogOn(riak)
  const post = { title: 'Otter', status: 'published', publishedAt: '2020-01-01T00:00:00Z' } as const
  await writer.posts.create(post, { by: 'ann' })
  const startMs = performance.now()
  await until('the post is found', 10_000, async () => {
    const { results } = await search.find('otter', { offset: 0, limit: 1 })
    return results.length === 1
  })
  expect(performance.now() - startMs).toBeLessThan(2_000)
})
