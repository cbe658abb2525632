/** What users do before, during and after a rolling upgrade. See `rolling-upgrade.ts`. */

import { once } from 'node:events'
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import { expect, onTestFinished, vi } from 'vitest'

import { copyKey } from '../../buckets/collaboration/copies.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import { FormBrowser } from '../support/form-browser.ts'
import type { MailServer } from '../support/mail-server.ts'
import type { Post, Server } from './mixed-servers.ts'

interface Upgrade {
  readonly first: Server
  readonly second: Server
  /** A session that the old release started. */
  readonly admin: FormBrowser
  readonly smtp: MailServer
  readonly webhookPort: number
  readonly riak: RiakKv
  readonly site: string
}

/** Long enough for two rounds of the email worker or the sweeper. */
export const eventually = <T>(check: () => T | Promise<T>, interval = 1_000): Promise<T> =>
  vi.waitFor(check, { timeout: 150_000, interval })

async function* posts({ first, second }: Upgrade) {
  const shared = await first.publish('Shared', { body: 'One.\n\nTwo.\n\nThree.' })
  const [retracted, unlisted] = [await first.publish('Retracted'), await first.publish('Hidden')]
  yield
  const edit = (server: Server, { id, revision }: Post, fields: object) =>
    server.api(`PATCH /posts/${id}`, fields, revision)
  await edit(first, shared, { body: shared.body.replace('One', 'New'), language: 'de', math: true })
  await edit(second, shared, { body: shared.body.replace('Three', 'Old') })
  await edit(first, retracted, { status: 'draft' })
  await edit(second, retracted, { body: 'A stale edit.' })
  await edit(first, unlisted, { unlisted: true })
  await second.api(`PUT /posts/${unlisted.id}`, {
    title: 'Hidden',
    body: 'Replaced.',
    status: 'published',
  })
  yield
  expect(await second.api(`GET /posts/${shared.id}`)).toMatchObject({
    body: 'New.\n\nTwo.\n\nOld.',
    language: 'de',
    math: true,
  })
  expect(await second.api(`GET /posts/${retracted.id}`)).toMatchObject({
    status: 'draft',
    body: 'A stale edit.',
  })
  expect(await second.page('/posts/hidden')).toContain('Replaced.')
  await eventually(async () =>
    expect(await first.page('/api/posts?limit=100')).not.toMatch(/Hidden|Retracted/),
  )
}

async function* indexes({ first, second, admin }: Upgrade) {
  async function publish(title: string): Promise<void> {
    const path = `/admin/posts/${(await second.publish(title)).id}`
    const form = await second.readEditor(admin, path)
    form.set('author', 'Lena and Omar')
    expect((await admin.at(second.url).post(path, form)).status).toBe(303)
  }
  await publish('Earlier duet')
  yield
  await publish('Later duet')
  const page = await first.publish('Imprint', { kind: 'page' })
  await second.api(`PATCH /posts/${page.id}`, { body: 'Edited.' })
  yield
  await eventually(async () => expect(await first.page('/api/posts?kind=page')).toContain(page.id))
  await eventually(async () =>
    expect(await first.page('/authors/omar')).toMatch(/Later duet.*Earlier duet/s),
  )
}

/** The old release writes no index rows for field queries, and does not know canonical URLs. */
async function* typedPosts({ first, second }: Upgrade) {
  const schema = { type: 'object', title: 'Boat', properties: { price: { type: 'number' } } }
  await second.api('PATCH /settings', { kinds: [{ name: 'boat', schema }] })
  const publish = (server: Server, title: string, price: number, more = {}) =>
    server.publish(title, { type: 'boat', data: { price }, ...more })
  await publish(second, 'Barge', 30)
  yield
  const canonicalUrl = 'https://boats.example/skiff'
  const repriced = await publish(first, 'Skiff', 5, { canonicalUrl })
  const sold = await publish(first, 'Yawl', 40)
  await publish(first, 'Raft', 1)
  await publish(second, 'Ketch', 50)
  await second.api(`PATCH /posts/${repriced.id}`, { data: { price: 20 } })
  await second.api(`PATCH /posts/${sold.id}`, { status: 'draft' })
  yield
  const query = '/api/posts?type=boat&data.price[gte]=10&order=data.price&total=true'
  await eventually(async () =>
    expect(JSON.parse(await first.page(query))).toMatchObject({
      posts: [{ title: 'Skiff', canonicalUrl }, { title: 'Barge' }, { title: 'Ketch' }],
      total: 3,
    }),
  )
}

async function* comments({ first, second }: Upgrade) {
  const post = await first.publish('Discussed')
  const add = (server: Server, body: string, more = {}) =>
    server.api(`POST /posts/${post.id}/comments`, { author: 'Ada', body, ...more })
  const [parent, spam] = [await add(first, 'Question'), await add(first, 'Unwanted')]
  yield
  await add(first, 'New reply', { parent: parent.id })
  await add(second, 'Old reply', { parent: parent.id })
  await first.api(`PATCH /comments/${spam.id}`, { status: 'spam' })
  await second.api(`PATCH /comments/${(await add(first, 'Unwanted too')).id}`, { status: 'spam' })
  yield
  await eventually(async () => {
    const page = await second.page(`/posts/${post.slug}`)
    expect(page).toMatch(/Question.*New reply.*Old reply/s)
    expect(page).not.toContain('Unwanted')
  })
}

async function* subscribers({ first, second, admin, smtp }: Upgrade) {
  const findEmails = (name: string, content: string) =>
    smtp.received.filter(
      (email) => email.to.includes(`${name}@example.org`) && email.text.includes(content),
    )
  const receive = (name: string, content: string) =>
    eventually(
      () =>
        findEmails(name, content)[0] ?? expect.unreachable(`no email to ${name} with ${content}`),
    )
  await admin.at(second.url).post('/admin/subscribers', { do: 'on' })
  await new FormBrowser(second.url).post('/subscribe', { email: 'early@example.org' })
  const { headers } = await receive('early', '/subscription')
  const [link = ''] = /\/subscription[^>]+/.exec(headers.get('list-unsubscribe') ?? '') ?? []
  yield
  const choose = async (choice: string): Promise<void> => {
    expect((await new FormBrowser(first.url).post(link, { choice })).status).toBeLessThan(400)
  }
  await choose('each')
  for (const name of ['late', 'gone'])
    await first.api('POST /subscribers', { email: `${name}@example.org`, confirmed: true })
  await first.api('DELETE /subscribers/gone@example.org')
  const publishedAt = new Date(Date.now() + 10_000).toISOString()
  await first.publish('Unannounced now', { webOnly: true })
  await first.publish('Unannounced later', { webOnly: true, publishedAt })
  await first.publish('Bulletin', { publishedAt })
  for (const name of ['early', 'late']) await receive(name, 'Bulletin')
  await choose('left')
  yield
  await second.publish('Epilogue')
  await receive('late', 'Epilogue')
  expect(findEmails('late', 'Bulletin')).toHaveLength(1)
  expect([
    ...findEmails('late', 'Unannounced'),
    ...findEmails('early', 'Epilogue'),
    ...findEmails('gone', 'Bulletin'),
  ]).toEqual([])
}

async function* erasure({ first, second, admin, riak, site }: Upgrade) {
  const [byNew, byOld] = [
    await first.publish('Erased by new'),
    await first.publish('Erased by old'),
  ]
  const post = await first.publish('Commented')
  await first.api(`POST /posts/${post.id}/comments`, {
    author: 'Zelda',
    email: 'zelda@example.org',
    body: 'Private',
  })
  yield
  for (const each of [byNew, byOld]) await first.type(admin, each, 'Private ')
  await first.api('POST /erasures', { kind: 'post', id: byNew.id })
  await second.api('POST /erasures', { kind: 'post', id: byOld.id })
  await first.api('POST /erasures', { kind: 'person', id: 'zelda@example.org' })
  const check = async (): Promise<void> => {
    expect(await second.page(`/posts/${post.slug}`)).not.toContain('Zelda')
    for (const { id } of [byNew, byOld]) {
      for (const server of [first, second])
        expect(await server.status(`/api/posts/${id}`)).toBeOneOf([404, 410])
      const copy = await riak.get({ type: 'sites', bucket: site, key: copyKey(id) })
      expect(copy?.siblings.filter(({ isTombstone }) => !isTombstone) ?? []).toEqual([])
    }
  }
  await eventually(check)
  yield
  await check()
}

async function* workingCopies({ first, second, admin }: Upgrade) {
  const post = await first.publish('Edited', { body: 'Start.\n\nEnd.' })
  const path = `/admin/posts/${post.id}`
  const readForm = () => second.readEditor(admin, path)
  const staleForm = await readForm()
  yield
  await first.type(admin, post, 'Unsaved. ')
  const form = await readForm()
  // A release with working copies shows the typed text in its editor, and publishes it.
  const published = (form.get('body') ?? '').replace('End.', 'Saved.').replaceAll('\r', '')
  form.set('body', published)
  expect((await admin.at(second.url).post(path, form)).status).toBe(303)
  yield
  staleForm.set('title', 'Renamed in an old tab')
  expect((await admin.at(second.url).post(path, staleForm)).status).toBe(303)
  expect(Object.fromEntries(await readForm())).toMatchObject({
    title: 'Renamed in an old tab',
    body: 'Unsaved. Start.\r\n\r\nSaved.',
  })
  expect((await first.api(`GET /posts/${post.id}`)).body).toBe(published)
}

async function* contributors({ first, second, admin }: Upgrade) {
  const id = '01HZZZZZZZ0000000000000000'
  const submit = async (browser: FormBrowser, action: string, was = '') =>
    (
      await browser.post(`/admin/posts/${id}`, {
        title: 'Submission',
        body: 'Text.',
        kind: 'post',
        copy: '',
        do: action,
        was,
      })
    ).status
  yield
  await first.command('author', 'add', 'cleo', '--role', 'contributor')
  const cleo = (await first.signIn('cleo'))!
  expect(await submit(cleo, 'submit')).toBe(303)
  const { revision } = await second.api(`PATCH /posts/${id}`, { summary: 'Proofread' })
  // A release without contributors does not let them sign in.
  const cleoOnOld = await second.signIn('cleo')
  if (cleoOnOld) expect(await submit(cleoOnOld, 'publish', revision)).toBe(403)
  await submit(cleo.at(second.url), 'publish', revision)
  await second.command('author', 'add', 'dan', '--role', 'author')
  yield
  expect(await submit((await second.signIn('cleo'))!, 'publish', revision)).toBe(403)
  expect(await first.api(`GET /posts/${id}`)).toMatchObject({ status: 'draft' })
  await eventually(async () =>
    expect(await first.page('/admin/posts?shelf=review', admin)).toContain('Submission'),
  )
}

async function* changeFeed({ first, second, webhookPort }: Upgrade) {
  const events: string[] = []
  const receiver = createServer((request, response) => {
    void text(request).then((body) => {
      const { type, data } = JSON.parse(body) as { type: string; data: { id?: string } }
      events.push(`${type} ${data.id}`)
      response.end()
    })
  })
  await once(receiver.listen(webhookPort, '127.0.0.1'), 'listening')
  onTestFinished(() => void receiver.close())
  const visible = new Set<string>()
  let query = ''
  async function expectVisible(post: Post, isVisible: boolean): Promise<void> {
    const { changes, next } = JSON.parse(await first.page(`/api/changes${query}`)) as {
      changes: { id: string; action: string }[]
      next: string
    }
    for (const { id, action } of changes) visible[action === 'deleted' ? 'delete' : 'add'](id)
    query = `?since=${next}`
    expect(visible.has(post.id)).toBe(isVisible)
  }
  const earlier = await first.publish('Followed')
  yield
  await eventually(() => expectVisible(earlier, true))
  await first.api('POST /webhooks', { url: `http://127.0.0.1:${webhookPort}/` })
  const later = await second.publish('Written by old')
  await second.api(`PATCH /posts/${earlier.id}`, { status: 'draft' })
  yield
  await eventually(async () => {
    await expectVisible(later, true)
    await expectVisible(earlier, false)
    expect(events).toContain(`post.created ${later.id}`)
    expect(events).toContain(`post.deleted ${earlier.id}`)
  })
}

async function* media({ first, second }: Upgrade) {
  async function upload(server: Server, name: string, content: string): Promise<string> {
    const form = new FormData()
    form.set('file', new File([`%PDF-1.4\n${content}\n%%EOF\n`], name))
    return new URL((await server.api<{ url: string }>('POST /media', form)).url, server.url)
      .pathname
  }
  const deleted = await upload(first, 'deleted.pdf', 'Deleted')
  yield
  const added = await upload(first, 'added.pdf', 'Added')
  expect(await second.page(added)).toContain('Added')
  await first.api(`DELETE /media/${deleted.split('/').at(-1)}`)
  // The upload restores the file only in a release that knows deletions. An older one rewrites the manifest.
  const hasSeenDeletion = (await second.status(deleted)) === 404
  await upload(second, 'again.pdf', 'Deleted')
  yield
  expect(await second.status(deleted)).toBe(hasSeenDeletion ? 200 : 404)
  expect(await second.status(added)).toBe(200)
}

async function* settings({ first, second }: Upgrade) {
  const commentOrigins = ['https://static.example']
  await first.api('PATCH /settings', { timeZone: 'Europe/Oslo' })
  yield
  await first.api('PATCH /settings', { title: 'New title', commentOrigins })
  await second.api('PATCH /settings', { tagline: 'Old tagline' })
  yield
  expect(await second.api('GET /settings')).toMatchObject({
    timeZone: 'Europe/Oslo',
    title: 'New title',
    commentOrigins,
    tagline: 'Old tagline',
  })
}

export const scenarios: readonly ((upgrade: Upgrade) => AsyncGenerator)[] = [
  posts,
  indexes,
  typedPosts,
  comments,
  subscribers,
  erasure,
  workingCopies,
  contributors,
  changeFeed,
  media,
  settings,
]
