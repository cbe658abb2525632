import { beforeEach, describe, expect, test } from 'vitest'

import { hashEmail } from '../../../../buckets/subscribers/reader.ts'
import { subscriptionLink } from '../../../../src/web/http/comments/mail-link.ts'
import { subscriberCountTtlMs } from '../../../../src/web/http/admin/common/subscriber-count.ts'
import { OperationError } from '../../../../src/common/errors.ts'
import { fakeClock } from '../../../support/fake-clock.ts'
import { blogOn, memoryRiak } from '../../../support/open-blog.ts'
import { publishAndSettle } from '../../../support/save-post.ts'
import { sentForm } from '../../../support/sent-form.ts'
import { runServerJobs, startBlogServer } from '../../../support/server-jobs.ts'
import { findHtmlErrors } from '../../../support/validate-html.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  testSecret,
  type TestApp,
} from '../../../support/test-app.ts'

const ana = 'ana@example.org'
const link = subscriptionLink(hashEmail(ana), testSecret)
const path = '/admin/subscribers'

let app: TestApp
let admin: Record<string, string>

const open = async (address: string, headers = {}): Promise<string> =>
  (await app.get(address, headers)).text()
const stateOfAna = async () => (await app.blog.subscribers.read(hashEmail(ana)))?.state
const subscribe = (email: string, from = '192.0.2.1', more = {}): Promise<Response> =>
  app.form('/subscribe', { email, ...more }, { 'x-forwarded-for': from })
async function upload(files: Record<string, string>, query = ''): Promise<Response> {
  const body = new FormData()
  for (const [name, text] of Object.entries(files)) body.append('file', new Blob([text]), name)
  return app.fetch(
    new Request(`https://blog.example${path}/csv${query}`, {
      method: 'POST',
      headers: admin,
      body,
    }),
  )
}

beforeEach(async () => {
  app = openTestApp({ sendsMail: true, trustProxy: 1 })
  await addAccount(app.blog, 'ada', 'admin')
  admin = { ...(await startSession(app.blog, 'ada')), 'sec-fetch-site': 'same-origin' }
  await app.form(path, { do: 'on' }, admin)
})

describe('the subscribe form', () => {
  test('is available only if email is configured and the newsletter is on', async () => {
    expect(await open('/subscribe')).toContain('name="email"')
    await app.form(path, { do: 'off' }, admin)
    await app.blog.changeSettings({ tagline: 'Invalidates the pages' }, 'ada')
    expect(await open('/subscribe')).not.toContain('name="email"')
    expect((await subscribe(ana)).status).toBe(303)
    expect(await stateOfAna()).toBeUndefined()
    app = openTestApp()
    await app.blog.newsletter.setEnabled(true, 'ada')
    expect(await open('/subscribe')).not.toContain('name="email"')
  })

  test('neither reveals nor changes an existing subscription', async () => {
    await upload({ 'a.csv': ana })
    const known = await subscribe(ana, '192.0.2.1', { frequency: 'weekly' })
    expect(await known.text()).toBe(await (await subscribe('ben@example.org')).text())
    expect(known.headers.get('cache-control')).toBe('private, no-store')
    expect(await stateOfAna()).toBe('each')
  })

  test.each(['ana', 'x,ana@example.org', 'x<ana@example.org>', 'ana%x.org@example.org', 'a@b'])(
    'rejects the invalid address %s',
    async (typed) => {
      expect((await subscribe(typed)).status).toBe(422)
    },
  )

  test('is rate-limited per client and mailbox, and ignores bots', async () => {
    const statuses = []
    for (const at of '123456') statuses.push((await subscribe(`r${at}@example.org`)).status)
    expect(statuses).toEqual([200, 200, 200, 200, 200, 429])
    for (const at of '234567') await subscribe(`ana+${at}@example.org`, `192.0.2.${at}`)
    await subscribe('ben@example.org', '192.0.2.9', { contact_me_by_fax: '1' })
    expect(await app.blog.subscribers.count('unconfirmed')).toBe(5 + 3)
  })
})

describe('the subscription link', () => {
  beforeEach(() => subscribe(ana, '192.0.2.1', { frequency: 'weekly' }))

  test('confirms only on POST', async () => {
    const page = await open(link)
    expect(page).toMatch(/value="weekly"[^>]*>Confirm/)
    expect(await findHtmlErrors(page)).toEqual([])
    expect(await stateOfAna()).toBe('unconfirmed')
    await app.form(link, { choice: 'weekly' })
    await open(link)
    expect(await stateOfAna()).toBe('weekly')
  })

  test('supports one-click unsubscribe from any origin (RFC 8058)', async () => {
    await app.form(link, { choice: 'each' })
    const oneClick = { 'List-Unsubscribe': 'One-Click' }
    expect((await app.form(link, oneClick, { origin: 'https://mail.example' })).status).toBe(200)
    expect(await stateOfAna()).toBe('left')
  })

  test('reverses an unsubscribe only from a page that displayed it', async () => {
    const loadForm = async () =>
      sentForm(await open(link), '/subscription?', { button: ['choice', 'weekly'] })
    const stale = await loadForm()
    await app.form(link, { choice: 'left' })
    const rejected = await app.form(link, stale)
    expect([rejected.status, await stateOfAna()]).toEqual([409, 'left'])
    expect(await rejected.text()).toContain('You are not subscribed')
    await app.form(link, await loadForm())
    expect(await stateOfAna()).toBe('weekly')
  })

  test('rejects another blog’s key and does not restore an erased address', async () => {
    const foreign = subscriptionLink(hashEmail(ana), 'another secret')
    expect((await app.form(foreign, { choice: 'each' })).status).toBe(404)
    await app.blog.erasures.erase({ kind: 'person', id: ana }, 'ada')
    expect((await app.form(link, { choice: 'each' })).status).toBe(200)
    expect(await stateOfAna()).toBeUndefined()
  })
})

describe('subscriber CSV files', () => {
  test('never resubscribe someone who has unsubscribed', async () => {
    await upload({ 'a.csv': `${ana}\nben@example.org` })
    await app.form(link, {})
    await upload({ 'b.csv': 'Email Address,UNSUB_TIME\nben@example.org,2021-04-14' })
    const again = await (await upload({ 'a.csv': `${ana}\nben@example.org\nnobody` })).text()
    expect(again).toContain('Email addresses read: 2. Added or updated: 0.')
    expect(again).toContain('Will get email: 0. Will not get email: 2.')
    expect(again).toContain('<code>nobody</code>')
    expect(await findHtmlErrors(again)).toEqual([])
    expect(await app.blog.subscribers.count('left')).toBe(2)
  })

  test('report their result while the list of posts is unavailable', async () => {
    app.blog.riak.faults.fail(
      { type: 'indexes', key: 'all' },
      new OperationError('BLOG_UNSETTLED', 'nodes are down'),
    )
    expect(await (await upload({ 'a.csv': ana })).text()).toContain('Added or updated: 1.')
  })

  test('support a dry run, and an undo that keeps existing subscribers', async () => {
    await app.blog.subscribers.importOne({ email: ana, state: 'each', createdMs: 1 })
    const files = { 'a.csv': `${ana}\nben@example.org` }
    expect(await (await upload(files, '?dry-run')).text()).toContain('Added or updated: 1.')
    expect(await app.blog.subscribers.count('each')).toBe(1)
    await upload(files)
    const [logged] = await app.blog.importLog.list()
    const steps = await app.blog.importLog.steps(logged!)
    expect(await app.blog.backups.undoRestore(steps, false)).toMatchObject({ subscribers: 1 })
    expect([await app.blog.subscribers.count('each'), await stateOfAna()]).toEqual([1, 'each'])
  })

  test('round-trip with spreadsheet formulas escaped', async () => {
    const file = `email,subscribed_to_emails,created_at,status\r
'=1+1@example.org,true,2021-04-14T10:00:00.000Z,weekly\r
${ana},false,2021-04-14T10:00:00.000Z,dropped\r
`
    await upload({ 'a.csv': file })
    expect(await open(`${path}/csv?all`, admin)).toBe(file)
    expect(await open(`${path}/csv`, admin)).not.toContain(ana)
    expect((await app.get(`${path}/csv`)).status).toBe(303)
  })

  test.each(['', '?dry-run'])(
    'count each person once, by the strictest row (%s)',
    async (query) => {
      const files = {
        'all.csv': `email,joined,Town\n${ana},someday,Oslo\nANA@example.org,,\nben@example.org,,`,
        'opt-outs.csv': 'ben@example.org',
      }
      const page = await (await upload(files, query)).text()
      expect(page).toContain('Will get email: 1. Will not get email: 1.')
      expect(page).toContain('1 row has an unreadable or ambiguous date')
      expect(page).toContain('Ignored columns: Town.')
      expect(page).toContain('Nobody in this file gets email')
    },
  )

  test('warn that a listmonk export does not show who unsubscribed', async () => {
    const file = `uuid,email,attributes,status\n7,${ana},{},enabled`
    expect(await (await upload({ 'a.csv': file })).text()).toContain('listmonk')
    expect(await stateOfAna()).toBe('each')
  })

  test('are all rejected if one is not a subscriber list', async () => {
    expect((await upload({ 'a.csv': ana, 'posts.csv': 'title,body\nA,B' })).status).toBe(422)
    expect(await stateOfAna()).toBeUndefined()
  })
})

describe('newsletter delivery', () => {
  const pause = { reply: '550 <quota>', attemptMs: 1, probes: 0, isExpired: false }

  test.each([
    [{ sending: { pause } }, 'five minutes. Mail server: 550 &lt;quota&gt;'],
    [{ sending: { pause: { ...pause, isExpired: true } } }, 'stopped after five days'],
    [{ nodeWait: { untilMs: 1, isStalled: true } }, 'a Riak node is down'],
  ])('shows the pause %j on the dashboard and the subscribers page', async (status, text) => {
    await app.blog.newsletter.saveStatus(status)
    for (const page of ['/admin', path]) expect(await open(page, admin)).toContain(text)
    await app.form(path, { do: 'off' }, admin)
    expect(await open('/admin', admin)).not.toContain(text)
  })

  test.each(['all', hashEmail(ana)])('restores dropped subscribers: %s', async (restore) => {
    await upload({ 'a.csv': ana })
    await app.blog.subscribers.recordProgress(hashEmail(ana), { isDropped: true })
    const page = await open(`${path}?state=dropped`, admin)
    expect(page).toContain(`name="restore" value="${restore}"`)
    expect(await findHtmlErrors(page)).toEqual([])
    expect(await (await app.form(path, { restore }, admin)).text()).toContain(
      '1 subscriber restored',
    )
    expect(await stateOfAna()).toBe('each')
  })

  test('does not resend a post that was never emailed', async () => {
    const response = await app.form(path, { resend: 'unknown' }, admin)
    expect(await response.text()).toContain('Only a published post')
  })
})

describe('searching the subscribers', () => {
  const listEmails = (html: string) => html.match(/(?<=<bdi id="of-\w+">)[^<]+/g) ?? []
  const find = async (text: string) =>
    listEmails(await open(`${path}?find=${encodeURIComponent(text)}`, admin))
  const add = (email: string, state: 'each' | 'weekly' | 'left' = 'each') =>
    app.blog.subscribers.importOne({ email, state, createdMs: 0 })

  test('finds any part of an address, in every state', async () => {
    await add(ana, 'weekly')
    await add('dana@example.org', 'left')
    await add('ben@other.example')
    expect(await find(' OTHER.ex ')).toEqual(['ben@other.example'])
    expect(await find('ana')).toHaveLength(2)
    expect(await find(ana)).toEqual([ana, 'dana@example.org'])
    expect(await open(`${path}?find=%3Cb%3E`, admin)).toContain('No results for “&lt;b&gt;”.')
  })

  test('offers to continue a search that has not read every record', async () => {
    const emails = Array.from({ length: 205 }, (_, number) => `reader${number}@example.org`)
    for (const email of emails) await add(email)
    await add(ana, 'weekly')
    expect(await find('ana@')).toEqual([ana])
    const first = await open(`${path}?find=reader`, admin)
    const [, next = ''] = /href="([^"]+)">Continue searching/.exec(first) ?? []
    const second = await open(next.replaceAll('&amp;', '&'), admin)
    expect([...listEmails(first), ...listEmails(second)].sort()).toEqual(emails.sort())
    expect(second).not.toContain('Continue searching')
  })
})

test('the admin menu shows a cached count of active subscribers', async () => {
  const menuCount = async () =>
    /Subscribers <span class="number">(\d+)/.exec(await open('/admin/posts', admin))?.[1]
  await subscribe('unconfirmed@example.org')
  await upload({ 'a.csv': ana })
  await app.blog.subscribers.importOne({ email: 'ben@example.org', state: 'weekly', createdMs: 0 })
  expect(await menuCount()).toBe('1')
  app.clock.advance(subscriberCountTtlMs)
  await expect.poll(menuCount, { timeout: 30_000 }).toBe('2')
})

test.each(['on', 'off'])('a notice confirms that the newsletter was turned %s', async (state) => {
  const { headers } = await app.form(path, { do: state }, admin)
  expect(await open(headers.get('location') ?? '', admin)).toContain(`Newsletter turned ${state}.`)
})

test('the home page and posts show a signup form while another server has the newsletter on', async () => {
  const clock = fakeClock()
  const riak = memoryRiak(clock)
  const openBlog = () => blogOn(riak, { clock, isSingleNode: false })
  const writer = await openBlog()
  await writer.changeSettings({ title: 'Harbour' }, 'ada')
  await publishAndSettle(clock, writer, { title: 'Boats' })
  const server = await startBlogServer(clock, await openBlog(), {
    config: {
      publicUrl: 'https://blog.example',
      trustProxy: 0,
      secret: testSecret,
      sendsMail: true,
    },
  })
  for (const isOn of [false, true, false]) {
    await clock.drive(writer.newsletter.setEnabled(isOn, 'ada'))
    await runServerJobs(clock, server.blog, 30_000)
    for (const page of ['/', '/posts/boats']) {
      const html = await server.read(page)
      expect(html.includes('action="/subscribe"')).toBe(isOn)
      if (isOn) expect(await findHtmlErrors(html)).toEqual([])
    }
  }
})
