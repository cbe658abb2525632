import { beforeEach, expect, test } from 'vitest'

import { createFakeReceiver, type FakeReceiver } from '../../../../support/fake-receiver.ts'
import { sentForm } from '../../../../support/sent-form.ts'
import {
  addAccount,
  adminToken,
  openTestApp,
  startSession,
  type TestApp,
} from '../../../../support/test-app.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'

const path = '/admin/webhooks'
const url = 'https://receiver.example/hook'
let app: TestApp
let receiver: FakeReceiver

beforeEach(async () => {
  receiver = createFakeReceiver()
  app = openTestApp({ webhookClient: receiver })
  await addAccount(app.blog, 'ann', 'admin')
  await addAccount(app.blog, 'ed', 'editor')
})

const create = (body: object, headers = {}) =>
  app.send('POST', '/api/webhooks', body, { token: adminToken, headers })

test('the admin page creates a webhook once, shows a failed test, and deletes it', async () => {
  const headers = { ...(await startSession(app.blog, 'ann')), 'sec-fetch-site': 'same-origin' }
  const form = sentForm(await (await app.get(path, headers)).text(), path)
  form.set('url', url)
  await app.form(path, form, headers)
  const created = await (await app.form(path, form, headers)).text()
  expect(created).toContain('whsec_')
  expect(await findHtmlErrors(created)).toEqual([])
  const [webhook, ...others] = await app.blog.webhooks.list()
  expect([webhook!.events.length, others]).toEqual([6, []])
  const { id } = webhook!

  receiver.respond = () => 301
  const tested = await (await app.form(path, { do: 'test', id }, headers)).text()
  expect(tested).toContain('redirects are not followed')
  expect(await findHtmlErrors(tested)).toEqual([])
  const list = await (await app.get(path, headers)).text()
  expect(list).toContain('The last delivery failed.')
  expect(list + tested).not.toContain('whsec_')

  await app.form(path, { do: 'delete', id }, headers)
  expect((await app.get(`${path}?id=${id}`, headers)).status).toBe(404)
})

test('only administrators can access webhooks', async () => {
  expect((await app.get(path, await startSession(app.blog, 'ed'))).status).toBe(403)
  for (const request of [
    'GET ',
    'POST ',
    'GET /1',
    'DELETE /1',
    'GET /1/deliveries',
    'POST /1/test',
  ]) {
    const [method, suffix] = request.split(' ')
    expect((await app.send(method!, `/api/webhooks${suffix}`)).status).toBe(403)
  }
})

test.each([
  [{ url: 'http://builder.internal/' }, 'RINGPOST_WEBHOOK_HOSTS'],
  [{ url: 'builder.internal:80' }, 'must be a URL'],
  [{ url: 'https://ann:pass@receiver.example/' }, 'password'],
  [{ url: url + 'a'.repeat(5_000) }, 'at most'],
  [{ url, events: [] }, 'at least one event'],
  [{ url, events: ['post.published'] }, 'post.created'],
])('the API rejects invalid webhook %# and explains why', async (body, message) => {
  const response = await create(body)
  expect([response.status, await response.text()]).toEqual([422, expect.stringContaining(message)])
})

test('a repeated request returns the same webhook, but never revives a deleted one', async () => {
  const key = { 'idempotency-key': 'one' }
  const first = (await (await create({ url }, key)).json()) as { id: string }
  expect(await (await create({ url }, key)).json()).toEqual(first)
  expect((await create({ url: `${url}2` }, key)).status).toBe(422)
  const list = await (
    await app.send('GET', '/api/webhooks', undefined, { token: adminToken })
  ).text()
  expect([list.includes(first.id), list.includes('whsec_')]).toEqual([true, false])
  await app.blog.webhooks.delete(first.id)
  expect((await create({ url }, key)).status).toBe(422)
})

test('a site can have at most 20 webhooks', async () => {
  const responses = await Promise.all(Array.from({ length: 21 }, () => create({ url })))
  expect(responses.filter(({ status }) => status === 201)).toHaveLength(20)
})

test('"Rebuild a site" subscribes only to site.changed, and a 410 response is explained', async () => {
  const headers = { ...(await startSession(app.blog, 'ann')), 'sec-fetch-site': 'same-origin' }
  const form = sentForm(await (await app.get(path, headers)).text(), path)
  form.set('url', url)
  form.set('rebuild', 'on')
  await app.form(path, form, headers)
  const [webhook] = await app.blog.webhooks.list()
  expect(webhook!.events).toEqual(['site.changed'])
  receiver.respond = () => 410
  await app.form(path, { do: 'test', id: webhook!.id }, headers)
  expect(await (await app.get(path, headers)).text()).toContain('410 Gone')
})

test('the admin preselects skipping repeats, and a form without that field keeps them', async () => {
  const headers = { ...(await startSession(app.blog, 'ann')), 'sec-fetch-site': 'same-origin' }
  const form = sentForm(await (await app.get(path, headers)).text(), path)
  form.set('url', url)
  expect(await (await app.form(path, form, headers)).text()).toContain('Skips repeated events')

  form.delete('skipRepeats')
  const rejected = await (await app.form(path, form, headers)).text()
  expect(rejected).toContain('already submitted')
  expect(rejected).not.toMatch(/name="skipRepeats"[^>]*checked/)
  form.set('formId', 'another')
  await app.form(path, form, headers)
  const webhooks = await app.blog.webhooks.list()
  expect(new Set(webhooks.map(({ repeats }) => repeats))).toEqual(new Set([false, true]))
})

test('the API keeps repeats by default, and an idempotency key covers the choice', async () => {
  const key = { 'idempotency-key': 'one' }
  expect(await (await create({ url }, key)).json()).toMatchObject({ repeats: true })
  expect((await create({ url, repeats: true }, key)).status).toBe(201)
  expect((await create({ url, repeats: false }, key)).status).toBe(422)
  expect((await create({ url, repeats: 'false' })).status).toBe(422)
  expect(await (await create({ url, repeats: false })).json()).toMatchObject({ repeats: false })
})
