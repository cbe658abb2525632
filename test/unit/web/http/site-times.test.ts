/** Every interface reads a time as `parseTime` does, in the site's time zone. */

import { describe, expect, test } from 'vitest'

import { OperationError } from '../../../../src/common/errors.ts'
import { toUtcTime } from '../../../../src/common/validation/input-issues.ts'
import { fakeClock } from '../../../support/fake-clock.ts'
import { sentForm } from '../../../support/sent-form.ts'
import {
  addAccount,
  adminToken,
  openTestApp,
  openTestBlog,
  startSession,
  type TestApp,
} from '../../../support/test-app.ts'

const zone = 'America/New_York'
const forms = {
  '2040-05-01': '2040-05-01T04:00:00.000Z',
  '2040-05-01 09:00': '2040-05-01T13:00:00.000Z',
  '2040-05-01t09:00:05.123456789012z': '2040-05-01T09:00:05.123Z',
  '2040-05-01T09:00+0200': '2040-05-01T07:00:00.000Z',
  '2040-05-01 09:00:00 +02:00': '2040-05-01T07:00:00.000Z',
  '2040-05-01Z': '2040-05-01T00:00:00.000Z',
  '2040-05-01T24:00': '2040-05-02T04:00:00.000Z',
  // The clocks skip the first time, and repeat the second.
  '2040-03-11T02:30': '2040-03-11T07:30:00.000Z',
  '2040-11-04T01:30': '2040-11-04T05:30:00.000Z',
}
const [local, instant] = ['2040-05-01T09:00', '2040-05-01T13:00:00.000Z']

const site = openTestBlog(fakeClock())
const properties = { starts: { type: 'string', format: 'date-time', title: 'Starts' } } as const
const kinds = [{ name: 'event', schema: { type: 'object', title: 'Event', properties } }] as const
await site.changeSettings({ timeZone: zone, kinds }, 'ann')
await addAccount(site, 'ann', 'admin')
const { id } = (await site.posts.create({ title: 'Draft', type: 'event' }, { by: 'ann' })).post
const session = { 'sec-fetch-site': 'same-origin', ...(await startSession(site, 'ann')) }
await site.settle()

const startServer = () => openTestApp({ copyOf: site })
const editor = await startServer().get(`/admin/posts/${id}`, session)
const form = Object.fromEntries(sentForm(await editor.text(), 'id="writing"'))
const hideSettings = ({ blog }: TestApp) => {
  blog.riak.faults.fail({ call: 'get', type: 'sites' }, new OperationError('BLOG_TIMEOUT', 'late'))
}

interface Json {
  readonly id: string
  readonly publishedAt: string
  readonly expiresAt: string
  readonly data: { readonly starts: string }
  readonly fields: Json
  readonly versions: readonly Json[]
  readonly posts: readonly Json[]
}

async function send(app: TestApp, method: string, path: string, body?: object): Promise<Json> {
  const response = await app.send(method, path, body, { token: adminToken })
  const text = await response.text()
  expect(response.status, text).toBeLessThan(300)
  return JSON.parse(text || '{}') as Json
}

const create = (app: TestApp, fields: object) =>
  send(app, 'POST', '/api/posts', { title: 'Fair', ...fields })

/** Each sends a time, and returns what was stored. */
const writers: Record<string, (app: TestApp, time: string) => Promise<string | undefined>> = {
  'a post': async (app, publishedAt) => (await create(app, { publishedAt })).publishedAt,
  'a custom field': async (app, starts) =>
    (await create(app, { type: 'event', data: { starts } })).data.starts,
  'an autosave': async (app, publishedAt) => {
    const path = `/api/posts/${id}/draft`
    return (await send(app, 'PUT', path, { fields: { publishedAt } })).versions[0]?.fields
      .publishedAt
  },
  'a token': async (app, expiresAt) =>
    (await send(app, 'POST', '/api/tokens', { name: 'bot', scope: 'read', expiresAt })).expiresAt,
  Micropub: async (app, time) => {
    const properties = {
      content: ['Text'],
      published: [time],
      'post-status': ['draft'],
      'mp-slug': ['note'],
    }
    await send(app, 'POST', '/micropub', { type: ['h-entry'], properties })
    return (await send(app, 'GET', '/api/posts?status=draft&slug=note')).posts[0]?.publishedAt
  },
  'the editor': async (app, time) => {
    const fields = { ...form, 'data.event.starts': time, at: time }
    const response = await app.form(`/admin/posts/${id}`, fields, session)
    expect(response.status).toBe(303)
    const post = await app.blog.posts.read(id)
    expect(post?.data?.['starts']).toBe(post?.publishedAt)
    return post?.publishedAt ?? undefined
  },
}

describe.each(Object.entries(writers))('%s', (_name, write) => {
  test('reads a day or a time in the first request of a server', async () => {
    for (const text of ['2040-05-01', '2040-05-01 09:00:00 +02:00'] as const)
      expect(await write(startServer(), text), text).toBe(forms[text])
  })

  test('uses the settings as soon as they are readable', async () => {
    const app = startServer()
    hideSettings(app)
    await app.get('/')
    app.blog.riak.faults.clear()
    expect(await write(app, local)).toBe(instant)
  })
})

describe.each(['a post', 'an autosave', 'a token', 'Micropub'])('%s', (name) => {
  test('uses a time zone that changed after the last page view', async () => {
    const app = startServer()
    await app.get('/')
    await app.blog.changeSettings({ timeZone: 'Asia/Tokyo' }, 'ann')
    expect(await writers[name]?.(app, local)).toBe('2040-05-01T00:00:00.000Z')
  })

  test('falls back to the last known time zone, or else to UTC', async () => {
    const [known, fresh] = [startServer(), startServer()]
    await known.blog.settings()
    for (const app of [known, fresh]) hideSettings(app)
    expect(await writers[name]?.(known, local)).toBe(instant)
    expect(await writers[name]?.(fresh, local)).toBe(`${local}:00.000Z`)
  })
})

test('`from` and `before` accept local times, and bounds outside the years of a post', async () => {
  const app = startServer()
  await create(app, { status: 'published', publishedAt: '2020-05-01T13:00Z' })
  const count = async (query: string) =>
    (await send(app, 'GET', `/api/posts?${query}`)).posts.length
  expect(await count('from=2020-05-01T09:00&before=2020-05-01T09:01')).toBe(1)
  expect(await count('from=2020-05-01T09:01')).toBe(0)
  expect(await count('from=0000-01-01&before=9999-12-31T23:59:59-05:00')).toBe(1)
  expect(await count('before=0000-01-01')).toBe(0)
  expect(await count('from=9999-12-31T23:59:59-05:00')).toBe(0)
})

test.each(Object.entries(forms))('%s in New York is %s', (text, time) => {
  expect(toUtcTime(text, zone)).toBe(time)
})

test.each(['2040-02-30', '2040-05', '2040-05-01T25:00', '2040-05-01T09:00 02:00', 'May 1 2040'])(
  '%s is not a time',
  (text) => expect(toUtcTime(text, zone)).toBeUndefined(),
)
