import type { ContentStore } from 'ringpost'
import { startCluster } from 'ringpost/testing'
import { expect, onTestFinished, test } from 'vitest'

import { seed } from './seed.mts'
import { createSite } from './site.mts'

function createClient(store: ContentStore) {
  const site = createSite(store, 'secret')
  const headers = { origin: 'http://localhost', authorization: `Basic ${btoa('editor:secret')}` }
  return {
    get: async (path: string) => (await site.request(path, { headers })).text(),
    async submit(path: string, form: Record<string, string>) {
      const body = new URLSearchParams(form)
      expect((await site.request(path, { method: 'POST', headers, body })).status).toBe(303)
    },
  }
}

const find = (page: string, pattern: RegExp) => pattern.exec(page)?.[1] ?? expect.fail(page)

test('the site accepts edits and comments on both sides of a partition', async () => {
  const cluster = await startCluster({ nodes: 3, servers: 2 })
  onTestFinished(() => cluster.stop())
  const [a, b] = cluster.servers
  const [ana, ben] = [createClient(a.store), createClient(b.store)]
  await seed(a.store)
  const { posts } = await a.store.posts.list({ slug: 'provisions' })
  const { id, revision } = posts.at(0) ?? expect.fail('the sample post is missing')

  await cluster.partition([a, 'n0'], [b, 'n1', 'n2'])
  const intro = 'For a day on the water:\n\n'
  await ana.submit(`/edit/${id}`, { revision, body: `${intro}- tea\n- oat milk` })
  await ana.submit(`/posts/${id}`, { author: 'Ana', body: 'Oat, *please*.', key: 'one' })
  await ben.submit(`/edit/${id}`, { revision, body: `${intro}- tea` })
  await ben.submit(`/posts/${id}`, { author: 'Ben', body: 'No milk.', key: 'two' })
  await cluster.heal()
  await cluster.assertInvariants()

  const editor = await ben.get(`/edit/${id}`)
  await ben.submit(`/edit/${id}/resolve`, {
    revision: find(editor, /name="revision" value="(.+?)"/),
    id: find(editor, /name="id" value="(.+?)"/),
    keep: 'hidden',
  })
  await cluster.assertInvariants()

  const post = await ana.get(`/posts/${id}`)
  expect(post).toMatch(/<li>tea<\/li>\s*<li>oat milk<\/li>/)
  expect(post).toContain('Comments (2)')
  expect(post).toContain('<em>please</em>')
  expect(await ben.get('/?q=oat')).toContain('<mark>oat</mark>')
  expect((await ben.get('/?tag=Sea')).match(/<article>/g)).toHaveLength(2)
  const home = await ben.get('/')
  expect(await ben.get(find(home, /rel="next" href="(.+?)"/))).toContain('Reading the tides')
  const newest = await ben.get(find(home, /href="(\/posts\/.+?)"/))
  expect(await ben.get(find(newest, /<img src="(.+?)"/))).toMatch(/^.PNG/)
}, 120_000)
