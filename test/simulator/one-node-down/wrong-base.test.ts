import { expect, onTestFinished, test } from 'vitest'

import { startCluster } from '../../support/start-cluster.ts'
import { settlingMs, shortenSettling } from '../settling.ts'

const minuteMs = 60_000

test('with one of five nodes down, a wrong base hides no correction and a wrong id publishes nothing', async () => {
  shortenSettling()
  const cluster = await startCluster({ nodes: 5, servers: 2 })
  onTestFinished(() => cluster.stop())
  const [writer, reader] = cluster.servers
  const { posts, newsletter, subscribers } = writer.blog
  const post = await writer.createPost({ title: 'News', body: 'Wrong.' })
  const other = await writer.createPost({ title: 'Other', body: 'Text.' })
  await subscribers.importOne({ email: 'r@example.org', state: 'each', createdMs: undefined })
  await cluster.advance(minuteMs)
  await newsletter.setEnabled(true, 'ada')
  await cluster.kill('n4')
  await cluster.advance(settlingMs + minuteMs)

  const wrongBase = { by: 'ada', ifMatch: [other.revision], mode: 'change' } as const
  const mistypedId = '01HZ0000000000000000000000'
  await posts.save(post.id, { summary: 'Deferred.' }, wrongBase)
  await posts.save(mistypedId, { title: 'Mistyped', status: 'published' }, wrongBase)
  await posts.save(post.id, { title: 'Corrected' }, { ...wrongBase, ifMatch: '*' })
  await cluster.advance(minuteMs)
  const readPages = (paths: string[]) =>
    Promise.all(paths.map(async (path) => (await reader.fetch(path)).text()))
  for (const page of await readPages([
    '/posts/news',
    '/',
    '/feed.atom',
    '/api/search?q=corrected',
  ])) {
    expect(page).toContain('Corrected')
    expect(page).not.toContain('Deferred.')
  }

  await cluster.restart('n4')
  await cluster.advance(settlingMs + 3 * minuteMs)
  for (const page of await readPages(['/api/posts', '/api/search?q=corrected'])) {
    expect(page).toContain('Corrected')
    expect(page).not.toMatch(/Deferred|Mistyped/)
  }
  expect(await posts.conflicts(post.id)).toMatchObject([{ hidden: { text: 'Deferred.' } }])
  expect(await posts.read(mistypedId)).toMatchObject({ title: 'Mistyped', status: 'draft' })
  expect(cluster.emails).toEqual([])
})
