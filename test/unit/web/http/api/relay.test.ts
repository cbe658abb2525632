/** Sign-ups through the API, and comments and sign-ups that a front end's server relays. */

import { beforeEach, describe, expect, test, vi } from 'vitest'

import { hashEmail } from '../../../../../buckets/subscribers/reader.ts'
import { OperationError } from '../../../../../src/common/errors.ts'
import { honeypotName } from '../../../../../src/web/http/comments/comment-form.tsx'
import { commentBurstMax } from '../../../../../src/web/http/request/sender.ts'
import { scriptedCheck, type ScriptedCheck } from '../../../../support/spam-checks.ts'
import { openTestApp, readToken, writeToken, type TestApp } from '../../../../support/test-app.ts'

const origin = 'https://www.example.org'
const ip = '192.0.2.7'
const email = 'ana@example.org'
const outage = new OperationError('BLOG_UNAVAILABLE', 'down')

let app: TestApp
let check: ScriptedCheck
let postId: string
let count: number

const comment = (body: object, token = writeToken, headers = {}) =>
  app.send(
    'POST',
    `/api/posts/${postId}/comments`,
    { author: 'Ana', body: `Comment ${++count}`, ...body },
    { token, headers },
  )
const signUp = (body: object, token = '', headers = {}) =>
  app.send('POST', '/api/subscriptions', { email, ...body }, { token, headers })
const readSubscriber = () => app.blog.subscribers.read(hashEmail(email))
const save = (input: object) =>
  app.blog.posts.save(postId, input, { ifMatch: '*', mode: 'change', by: 'ed' })

beforeEach(async () => {
  check = scriptedCheck()
  count = 0
  app = openTestApp({ sendsMail: true, trustProxy: 1, spam: { check, mode: 'act' } })
  await app.blog.newsletter.setEnabled(true, 'ed')
  await app.blog.changeSettings({ commentOrigins: [origin] }, 'ed')
  const input = { title: 'Talk', status: 'published' } as const
  postId = (await app.blog.posts.create(input, { by: 'ed' })).post.id
})

describe.each([
  ['comment', comment, commentBurstMax, '/posts/talk/comments', { author: 'Ana', body: 'Hi' }],
  ['sign-up', signUp, 5, '/subscribe', { email }],
])('a relayed %s', (_, send, burst, formPath, form) => {
  test('shares the rate limit of its visitor’s network with the form, not that of the relay', async () => {
    const relay = { 'x-forwarded-for': '198.51.100.1' }
    const relayFor = (address: string) => send({ visitor: { ip: address } }, writeToken, relay)
    for (let n = 1; n < burst; n++) expect((await relayFor(`2001:db8::${n}`)).ok).toBe(true)
    const submit = () => app.form(formPath, form, { 'x-forwarded-for': '2001:db8::a' })
    expect((await submit()).status).toBeLessThan(400)
    const limited = await relayFor('2001:db8::b')
    expect([limited.status, limited.headers.has('retry-after')]).toEqual([429, true])
    expect((await submit()).status).toBe(429)
    for (let n = 0; n <= burst; n++) expect((await relayFor(`192.0.2.${n}`)).ok).toBe(true)
  })

  test('needs a token, for which the read scope suffices', async () => {
    expect((await send({ visitor: { ip } }, '')).status).toBe(401)
    expect([check.asked, await readSubscriber()]).toEqual([[], undefined])
    expect((await send({ visitor: { ip } }, readToken)).ok).toBe(true)
  })

  test.each([null, {}, { ip: '' }, { ip: `${ip}:80` }, { ip: `${ip}, ${ip}` }, { ip, agent: 'x' }])(
    'is rejected with the visitor %j',
    async (visitor) => {
      expect((await send({ visitor }, writeToken)).status).toBe(422)
    },
  )
})

describe('a comment that is relayed with a write token', () => {
  const visitor = { ip: `::ffff:${ip}`, userAgent: 'Firefox', referrer: `${origin}/talk` }

  test('is checked for spam with the visitor’s details, and hides the verdict', async () => {
    expect((await comment({ visitor })).status).toBe(201)
    const { userAgent, referrer } = visitor
    expect(check.asked).toMatchObject([{ of: { address: ip, userAgent, referrer } }])
    check.verdict = { kind: 'spam' }
    const sent = (await (await comment({ visitor, email })).json()) as { id: string }
    expect(sent).toMatchObject({ status: 'pending' })
    expect(sent).not.toHaveProperty('email')
    expect(await app.blog.comments.read(sent.id, postId)).toMatchObject({ status: 'spam' })
  })

  test('is stored if its user agent is cut inside an emoji', async () => {
    const response = await comment({ visitor: { ip, userAgent: `x${'😀'.repeat(400)}` } })
    const { id } = (await response.json()) as { id: string }
    expect(await app.blog.comments.read(id, postId)).toMatchObject({ status: 'approved' })
    expect(check.asked[0]?.of.userAgent.isWellFormed()).toBe(true)
  })

  test('is rejected if comments are closed or the post is a draft', async () => {
    await save({ commentsClosed: true })
    expect(await (await comment({ visitor })).json()).toMatchObject({
      code: 'BLOG_COMMENTS_CLOSED',
    })
    await save({ status: 'draft' })
    expect((await comment({ visitor })).status).toBe(404)
  })

  test('is held for moderation while its post is unreadable', async () => {
    vi.spyOn(app.blog.posts, 'read').mockRejectedValue(outage)
    expect((await comment({ visitor })).status).toBe(202)
  })

  test('is stored once if it is retried with its key', async () => {
    const send = () => comment({ visitor, body: 'Once' }, writeToken, { 'idempotency-key': 'a' })
    expect(await (await send()).json()).toEqual(await (await send()).json())
    expect((await app.blog.comments.ofPost(postId, { limit: 9 })).comments).toHaveLength(1)
  })
})

describe('a sign-up through the API', () => {
  test('is accepted from a listed origin and the blog’s own, and from no other', async () => {
    const statuses = []
    for (const from of ['https://other.example', 'null', origin, 'https://blog.example'])
      statuses.push((await signUp({}, '', { origin: from })).status)
    expect(statuses).toEqual([403, 403, 202, 202])
    const headers = { origin, 'access-control-request-method': 'POST' }
    const preflight = await app.send('OPTIONS', '/api/subscriptions', undefined, {
      token: '',
      headers,
    })
    expect(preflight.headers.get('access-control-allow-origin')).toBe(origin)
  })

  test('gets 503 from another origin while the settings are unknown', async () => {
    app = openTestApp({ sendsMail: true })
    await app.blog.newsletter.setEnabled(true, 'ed')
    vi.spyOn(app.blog, 'settings').mockRejectedValue(outage)
    expect((await signUp({}, '', { origin })).status).toBe(503)
    expect(await readSubscriber()).toBeUndefined()
  })

  test('neither reveals nor changes an existing subscription', async () => {
    await app.blog.subscribers.importOne({ email, state: 'each', createdMs: undefined })
    const summarise = async (response: Response) => [
      response.status,
      [...response.headers],
      await response.text(),
    ]
    const known = await summarise(await signUp({ frequency: 'weekly' }))
    expect(known).toEqual(await summarise(await signUp({ email: 'bo@example.org' })))
    expect(known[0]).toBe(202)
    expect(await readSubscriber()).toMatchObject({ state: 'each' })
  })

  test('waits for confirmation, and stores nothing if the honeypot is filled', async () => {
    expect((await signUp({ [honeypotName]: 'x' })).status).toBe(202)
    expect(await readSubscriber()).toBeUndefined()
    await signUp({ [honeypotName]: '' }, writeToken)
    expect(await readSubscriber()).toMatchObject({ state: 'unconfirmed' })
  })

  test.each([
    { email: 'ana' },
    { email: `x,${email}` },
    { frequency: 'daily' },
    { confirmed: true },
  ])('is rejected with %j', async (body) => {
    expect((await signUp(body)).status).toBe(422)
  })

  test('gets 404 while the newsletter is off, and 503 while that is uncertain', async () => {
    await app.blog.newsletter.setEnabled(false, 'ed')
    expect((await signUp({})).status).toBe(404)
    vi.spyOn(app.blog.newsletter, 'isUnsettled').mockReturnValue(true)
    expect((await signUp({})).status).toBe(503)
  })
})
