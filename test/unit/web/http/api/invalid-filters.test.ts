/** An invalid filter must not widen a list, because a script may delete everything in it. */

import { beforeAll, expect, test } from 'vitest'

import { openQueryBlog, type QueryBlog } from '../../../../support/query-blog.ts'

/** The filters of each list. */
const filters = {
  'posts?': 'slug kind from before status cursor',
  'posts?status=draft&': 'slug tag author kind type from before cursor',
  'tags/tea?': 'author kind type from before cursor',
  'comments?': 'status cursor',
  'media?': 'cursor',
  'subscribers?': 'state cursor',
  'changes?': 'since',
  'search?': 'q',
  'graph?from=tag:tea&': 'direction depth',
  'views?': 'days',
}

let site: QueryBlog
let headers: Record<string, string>
beforeAll(async () => {
  site = await openQueryBlog()
  const { token } = await site.blog.tokens.create({ name: 'cleanup', scope: 'admin' })
  headers = { authorization: `Bearer ${token}` }
  await site.publish('tea', { tags: ['tea'] })
})

const getStatus = async (target: string): Promise<number> =>
  (await site.request(`/api/${target}`, { headers })).status

const overlong = 'x'.repeat(3_000)

test.each(
  Object.entries(filters).flatMap(([list, names]) => names.split(' ').map((name) => list + name)),
)('/api/%s rejects an empty, blank or overlong value', async (target) => {
  const statuses = ['', '%20', overlong].map((value) => getStatus(`${target}=${value}`))
  expect(await Promise.all(statuses)).toEqual([400, 400, 400])
})

test.each(['tag', 'author', 'type'])(
  'the public post list rejects an overlong %s',
  async (name) => {
    expect(await getStatus(`posts?${name}=${overlong}`)).toBe(400)
  },
)
