import { beforeEach, expect, test, vi } from 'vitest'

import { ProvisionalAbsenceError } from '../../../../../src/common/errors.ts'
import { dayMs } from '../../../../../src/common/time/time-zone.ts'
import type { PostInput } from '../../../../../src/store/blog/blog.ts'
import { previewLink, previewLinkDays } from '../../../../../src/web/http/pages/preview-link.ts'
import { recordingLog } from '../../../../support/open-blog.ts'
import {
  addAccount,
  openTestApp,
  testSecret,
  writeToken,
  type TestApp,
} from '../../../../support/test-app.ts'

let app: TestApp
let log: ReturnType<typeof recordingLog>
let id: string
let key: string

const save = (input: PostInput) =>
  app.blog.posts.save(id, input, { ifMatch: '*', mode: 'change', by: 'ed' })
const get = (query = '', headers = {}) =>
  app.get(`/api/posts/${id}/preview?key=${key}${query}`, headers)
const read = async (query?: string): Promise<unknown> => (await get(query)).json()

function declare(...names: readonly string[]) {
  const properties = Object.fromEntries(names.map((name) => [name, { type: 'string' } as const]))
  const schema = { type: 'object', title: 'Event', properties } as const
  return app.blog.changeSettings({ kinds: [{ name: 'event', schema }] }, 'ed')
}

beforeEach(async () => {
  log = recordingLog()
  app = openTestApp({ log })
  await addAccount(app.blog, 'ed', 'editor')
  const { post } = await app.blog.posts.create({ title: 'Draft', body: '*Soon*' }, { by: 'ed' })
  const issuer = (await app.blog.authors.read('ed'))!
  id = post.id
  key = previewLink(post, issuer, app.clock.nowMs(), testSecret).path.split('key=')[1]!
})

test('a preview key reads the draft from any origin, and the response is never cached', async () => {
  const response = await get()
  expect(await response.json()).toMatchObject({
    post: { id, title: 'Draft', html: expect.stringContaining('<em>Soon</em>') as string },
    isPublic: false,
  })
  expect(response.headers.get('cache-control')).toBe('private, no-store')
  expect(response.headers.get('access-control-allow-origin')).toBe('*')
})

test('a preview has the autosaved changes', async () => {
  await save({ summary: 'Removed' })
  const { revision } = (await app.blog.posts.read(id))!
  const changes = {
    title: 'Typed',
    body: '![Pier](/media/a.png)\n\nNew',
    summary: '',
    tags: 'CI/CD',
  }
  await app.blog.workingCopies.merge(id, 'ed', { changes, basedOn: [revision] })
  expect(await read('&featuredImage=separate')).toMatchObject({
    post: {
      ...{ title: 'Typed', summary: '', tags: ['ci/cd'], tagNames: ['CI/CD'] },
      html: expect.stringMatching(/^\s*<p>New<\/p>\s*$/) as string,
      featuredImage: { alt: 'Pier' },
    },
  })
})

test.each([{}, { authorization: `Bearer ${writeToken}` }])(
  'a preview has no hidden text, undeclared field or slug (headers %j)',
  async (headers) => {
    await declare('place', 'phone')
    const body = 'Shown <!-- secret --> [link](?a)\n\n![](?b)\n\n[^unused]: secret'
    const data = { place: 'Park', phone: 'secret' }
    await save({ body, slug: 'secret', unlisted: true, type: 'event', data })
    await declare('place')
    const text = await (await get('&urls=absolute', headers)).text()
    expect(JSON.parse(text)).toMatchObject({ post: { data: { place: 'Park' } } })
    expect(text).not.toContain('secret')
  },
)

test('once the post is public, a preview has only what the link’s redirect reveals', async () => {
  await save({ status: 'published', unlisted: true })
  expect(await read()).toEqual({
    post: { id, slug: 'draft', kind: 'post' },
    isPublic: true,
    expiresAt: expect.any(String) as string,
  })
})

test.each<[string, number, () => unknown]>([
  ['scheduling', 200, () => save({ status: 'published', publishedAt: '2999-01-01T00:00:00Z' })],
  ['a changed key', 404, () => (key = `1${key}`)],
  [
    'expiry',
    404,
    () => {
      app.clock.advance((previewLinkDays + 1) * dayMs)
    },
  ],
  ['a reset', 404, () => app.blog.posts.resetPreviewLinks(id)],
  [
    'a reset of an unlisted post',
    404,
    () =>
      save({ status: 'published', unlisted: true }).then(() =>
        app.blog.posts.resetPreviewLinks(id),
      ),
  ],
  [
    'the loss of its issuer',
    404,
    () => vi.spyOn(app.blog.authors, 'read').mockResolvedValue(undefined),
  ],
  ['deletion', 410, () => save({ status: 'deleted' })],
  [
    'an outage',
    503,
    () => {
      app.blog.riak.setHealth(0, 1)
    },
  ],
  [
    'the loss of the post’s replicas',
    503,
    () =>
      vi.spyOn(app.blog.posts, 'read').mockRejectedValue(new ProvisionalAbsenceError('post', id)),
  ],
])(
  'after %s, a preview key gets %i like its link, and is not logged',
  async (_, status, change) => {
    await change()
    const responses = [await get(), await app.get(`/preview/${id}?key=${key}`)]
    expect(responses.map((response) => response.status)).toEqual([status, status])
    expect(responses[0]!.headers.get('cache-control')).toContain('no-store')
    expect(JSON.stringify(log.lines)).toContain(`/api/posts/${id}/preview`)
    expect(JSON.stringify(log.lines) + (await responses[0]!.text())).not.toContain(key.slice(-27))
  },
)

test('a preview needs a key, even with a token, and accepts no selection of fields', async () => {
  const withoutKey = await app.send('GET', `/api/posts/${id}/preview`)
  expect([withoutKey.status, (await get('&fields=body')).status]).toEqual([400, 400])
})
