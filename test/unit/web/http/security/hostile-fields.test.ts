/**
 * XSS tests for the admin interface, personalised pages, search results and machine-readable output. Public pages are
 * covered by `hostile-words.test.ts`.
 */

import * as fc from 'fast-check'
import { afterEach, beforeAll, describe, expect, test } from 'vitest'

import { newComment, queueField, textHash } from '../../../../../buckets/comments/bucket.ts'
import { newestFirstTerm } from '../../../../../buckets/bucket.ts'
import type { CommentText, CommentValue } from '../../../../../buckets/comments/schema.ts'
import { limits } from '../../../../../src/common/limits.ts'
import type { CommentStatus } from '../../../../../src/store/blog/blog.ts'
import {
  addHostilePost,
  fillHostileBlog,
  hostileApp,
  hostileSlug,
  setHostileSettings,
} from '../../../../support/hostile-blog.ts'
import { changeProfile } from '../../../../support/change-account.ts'
import { findUnsafeHtml } from '../../../../support/unsafe-html.ts'
import { searchOn, withSearch } from '../../../../support/open-search.ts'
import { payloads, textPayloadIndexes, textPayloads } from '../../../../support/payloads.ts'
import { until } from '../../../../support/program.ts'
import { rounds } from '../../../../support/rounds.ts'
import { uncheckedRecord } from '../../../../support/spam-checks.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  writeToken,
  type TestApp,
} from '../../../../support/test-app.ts'
import { parseXml } from '../../../../support/xml.ts'
import { metricsHeaders } from '../../../../support/metrics-token.ts'

const sameOrigin = { 'sec-fetch-site': 'same-origin' }
const cases = textPayloadIndexes.map((n) => [payloads[n]!.slice(0, 40), n] as const)
const statuses: readonly CommentStatus[] = ['pending', 'spam', 'approved', 'deleted']

/** Asserts that the response is HTML without executable content. @returns the HTML. */
async function expectSafeHtml(input: Response | Promise<Response>, what: string): Promise<string> {
  const response = await input
  expect([500, 501, 502], what).not.toContain(response.status)
  expect(response.headers.get('content-type'), what).toContain('text/html')
  expect(response.headers.get('content-security-policy'), what).not.toMatch(/unsafe|\*/)
  const html = await response.text()
  expect(findUnsafeHtml(html, { isFragment: false }), what).toEqual([])
  return html
}

/**
 * Restores a comment from a backup, which accepts values that the comment form rejects.
 *
 * @param detail - the value of all moderation details that the queue displays.
 */
async function restoreComment(
  { blog, clock }: TestApp,
  postId: string,
  fields: Omit<CommentText, 'clock'>,
  status: CommentStatus,
  detail: string,
): Promise<void> {
  const [id, atMs] = [blog.posts.freshId(), clock.nowMs()]
  const identity = { id, postId, parent: null, createdAtMs: atMs }
  const value: CommentValue = {
    ...newComment(identity, { ...fields, clock: atMs }, { status, by: detail }),
    check: {
      ...uncheckedRecord(atMs),
      reason: detail,
      traps: { honeypot: true, stamp: 'forged' },
      visitor: { address: detail, userAgent: detail, referrer: detail },
      of: textHash(fields),
      clock: atMs,
    },
  }
  await blog.backups.restore({
    type: 'comments',
    key: `${postId}/${id}`,
    json: JSON.stringify(value),
  })
}

/** The queue lists such a comment by its id. */
async function addUnreadableComment({ blog }: TestApp, postId: string, id: string): Promise<void> {
  const indexes = [{ field: queueField, value: newestFirstTerm('pending', 1, 'unreadable') }]
  await blog.riak.put(
    { type: 'comments', bucket: 'blog', key: `${postId}/${id}` },
    { value: Buffer.from('{'), contentType: 'application/json', indexes },
  )
}

/** Creates a comment of each status and an admin account, with the payload in every field. */
async function hostileAdmin(text: string): Promise<{ app: TestApp; cookie: string }> {
  const app = openTestApp()
  const { blog } = app
  const { post } = await blog.posts.create(
    { title: text, slug: 'here', body: 'x', status: 'published' },
    { by: text },
  )
  for (const status of statuses) {
    const fields = { author: text, email: text, url: text, body: `${text} ${status}` }
    await restoreComment(app, post.id, fields, status, text)
  }
  await addUnreadableComment(app, post.id, text.replaceAll('/', ''))
  await addAccount(blog, 'eve', 'admin')
  // Remove the characters that validation would reject.
  const bare = text.replaceAll(/[\s@\p{Cc}]/gu, '')
  const profile = { displayName: text, email: `${bare}@x`, url: `https://x.example/${bare}` }
  const account = await changeProfile(blog, 'eve', profile)
  await blog.sessions.start(account!, { agent: text })
  return { app, cookie: (await startSession(blog, 'eve')).cookie }
}

test('XSS payloads are inert in the Markdown of the moderation queue', async () => {
  const app = openTestApp()
  const { post } = await app.blog.posts.create({ title: 'T', status: 'published' }, { by: 'eve' })
  for (const body of payloads)
    await restoreComment(app, post.id, { author: 'A', email: '', url: '', body }, 'pending', 'eve')
  await addAccount(app.blog, 'eve', 'editor')
  const session = await startSession(app.blog, 'eve')
  const html = await expectSafeHtml(app.get('/admin/comments', session), 'the queue')
  expect(html.match(/class="queued"/g)).toHaveLength(payloads.length)
})

describe.each(cases)('the XSS payload %s in the admin interface', (_, n) => {
  const text = payloads[n] ?? ''
  const encoded = encodeURIComponent(text)
  let app: TestApp
  let cookie: string
  beforeAll(async () => {
    ;({ app, cookie } = await hostileAdmin(text))
  })

  test('is inert in the moderation queue and its search', async () => {
    for (const status of statuses) {
      const html = await expectSafeHtml(
        app.get(`/admin/comments?status=${status}`, { cookie }),
        status,
      )
      expect(html).toContain('class="queued"')
      if (status === 'pending') expect(html).toContain('could not be loaded')
      await expectSafeHtml(
        app.get(`/admin/comments?status=${status}&find=${encoded}`, { cookie }),
        status,
      )
    }
    for (const query of [
      `status=${encoded}`,
      `done=${encoded}`,
      `nothing=${encoded}`,
      `cursor=${encoded}`,
    ])
      await expectSafeHtml(app.get(`/admin/comments?${query}`, { cookie }), query)
    const form = { one: text, all: text, shown: text, 'pick[]': text, find: text, status: text }
    await expectSafeHtml(app.form('/admin/comments', form, { ...sameOrigin, cookie }), 'a decision')
  })

  test('is inert on the tags page', async () => {
    for (const query of [
      `page=${encoded}`,
      `find=${encoded}`,
      `tag=${encoded}&name=${encoded}&done=${encoded}`,
    ])
      await expectSafeHtml(app.get(`/admin/tags?${query}`, { cookie }), query)
  })

  test('is inert in authors, profiles and redirects', async () => {
    const profile = { description: text, image: text, links: text, account: text }
    for (const [path, fields] of [
      ['authors', { author: text, rename: text.repeat(200) }],
      ['authors/profile', { author: 'a', description: text }],
      ['authors/profile', { author: text, ...profile }],
      ['tags/profile', { tag: text, ...profile }],
      ['redirects', { from: `/${encoded}`, to: `/to/${text}` }],
      ['redirects', { from: text, to: text, wasTo: text, seen: text }],
      ['redirects', { rules: `${text} /new` }],
    ] as const) {
      const response = await app.form(`/admin/${path}`, fields, { ...sameOrigin, cookie })
      const next = response.headers.get('location')
      await expectSafeHtml(next === null ? response : app.get(next, { cookie }), path)
    }
    for (const path of ['authors?find=', 'authors?author=', 'redirects?find=', 'redirects?from=/'])
      await expectSafeHtml(app.get(`/admin/${path}${encoded}`, { cookie }), path)
  })

  test('is inert in accounts, sessions and settings', async () => {
    await setHostileSettings(app.blog, n)
    for (const path of ['/admin', '/admin/account', '/admin/settings', '/', '/posts/here'])
      await expectSafeHtml(app.get(path, { cookie }), path)
    const fields = Object.fromEntries(
      ['title', 'tagline', 'about', 'colophon', 'stuff', 'language', 'spamSince', 'spamBefore']
        .concat(['displayName', 'email', 'url', 'end', 'aboutPicture', 'shown'])
        .map((name) => [name, text]),
    )
    const secrets = { old: text, password: text, again: text }
    for (const path of [
      'settings',
      'account',
      'account/password',
      'account/notifications',
      'comments',
    ]) {
      const to = `/admin/${path}`
      const response = await app.form(to, { ...fields, ...secrets }, { ...sameOrigin, cookie })
      if (response.status !== 303) await expectSafeHtml(response, to)
      // After a session expires, every submitted field is echoed, including its name.
      const odd = { ...fields, [text]: text }
      await expectSafeHtml(app.form(to, odd, sameOrigin), `${to} signed out`)
    }
  })
})

describe('XSS payloads in a visitor’s own comment', () => {
  test.each(cases)('are inert in the pending notice and the edit form: %s', async (_, n) => {
    const text = payloads[n] ?? ''
    const app = openTestApp()
    await addHostilePost(app.blog, 0)
    const path = `/posts/${hostileSlug(0)}`
    const fields = { author: text.replaceAll(/\s/g, ' ').slice(0, 80), body: `${text} mine` }
    const sent = await app.form(`${path}/comments`, fields, sameOrigin)
    expect(sent.status).toBe(303)
    const [cookie = ''] = sent.headers.getSetCookie().map((line) => line.split(';')[0] ?? '')
    const html = await expectSafeHtml(app.get(`${path}?comment=held`, { cookie }), 'held')
    const edit = /href="([^"]*\/comments\/[^"]*\/edit)"/.exec(html)?.[1] ?? ''
    expect(edit).not.toBe('')
    await expectSafeHtml(app.get(edit, { cookie }), 'edit')
    for (const more of [{ preview: '1' }, { body: '' }] as const) {
      const response = await app.form(edit, { body: text, ...more }, { ...sameOrigin, cookie })
      if (response.status !== 303) await expectSafeHtml(response, JSON.stringify(more))
    }
  })
})

describe('XSS payloads in search results', () => {
  const stops: (() => Promise<void>)[] = []
  afterEach(async () => {
    for (const stop of stops.splice(0)) await stop()
  })

  test('are inert in titles, tags, snippets and the API', async () => {
    const opened: { search?: ReturnType<typeof searchOn> } = {}
    const app = openTestApp({
      search: ({ blog, clock, log }) => (opened.search = searchOn(blog, { clock, log })),
    })
    stops.push(async () => opened.search?.stop())
    await fillHostileBlog(app.blog)
    opened.search?.start()
    await until('the archive is read', 10_000, () => opened.search?.state().isComplete === true)
    expect(await (await app.get('/search?q=pwned')).text()).toContain('<mark>pwned</mark>')
    const words = ['pwned', 'script', 'onerror', 'img src', 'javascript', 'shared', 'T1 B1', 'a']
    for (const input of [...words, ...textPayloads]) {
      const encoded = encodeURIComponent(input)
      for (let page = 1; page <= 3; page++) {
        const response = await app.get(`/search?q=${encoded}&page=${page}`)
        await expectSafeHtml(response, input)
      }
      const text = await (await app.get(`/api/search?q=${encoded}`)).text()
      for (const [, html = ''] of text.matchAll(/"(?:html|snippet)":("(?:[^"\\]|\\.)*")/g)) {
        expect(findUnsafeHtml(JSON.parse(html) as string, { isFragment: true }), input).toEqual([])
      }
    }
  }, 60_000)
})

describe('XSS payloads in machine-readable output', () => {
  test('are escaped in the OpenSearch description', async () => {
    const app = openTestApp(withSearch)
    for (const n of textPayloadIndexes) {
      await setHostileSettings(app.blog, n)
      const text = await (await app.get('/opensearch.xml')).text()
      const names = parseXml(text).children.map(({ name }) => name)
      expect(names).toEqual(['ShortName', 'Description', 'InputEncoding', 'Url'])
    }
  })

  test('are served with a non-HTML content type and nosniff', async () => {
    const { app } = await hostileApp()
    for (const payload of textPayloads) {
      const encoded = encodeURIComponent(payload)
      for (const path of [
        `/api/tags/${encoded}`,
        '/api/tags',
        `/api/comments?find=${encoded}&status=approved`,
        `/api/posts?cursor=${encoded}`,
        `/api/posts?limit=${encoded}`,
        `/api/${encoded}`,
        '/feed.json',
        '/healthz',
        '/readyz',
      ]) {
        const response = await app.get(path, { authorization: `Bearer ${writeToken}` })
        const type = response.headers.get('content-type') ?? ''
        expect(type, path).toMatch(/^(?:application\/(?:problem\+|feed\+)?json|text\/plain)/)
        expect(response.headers.get('x-content-type-options')).toBe('nosniff')
        expect(response.headers.get('content-security-policy')).toContain("default-src 'none'")
      }
    }
  })

  test('do not reach the metrics', async () => {
    const { app } = await hostileApp()
    for (const payload of textPayloads) await app.get(`/${encodeURIComponent(payload)}`)
    expect(await (await app.get('/metrics', metricsHeaders)).text()).not.toMatch(/pwned/i)
  })
})

describe('random combinations of XSS payloads', () => {
  const words = fc
    .array(fc.constantFrom(...payloads, '\n\n', '`', '<', '"', "'", '>', '&', '[', '](', '\\'), {
      minLength: 1,
      maxLength: 4,
    })
    .map((parts) => parts.join(''))
    // Blank titles and comments are invalid.
    .filter((text) => text.trim() !== '')

  test('are inert in pages, feeds and the moderation queue', async () => {
    await fc.assert(
      fc.property(
        fc.record({ title: words, body: words, summary: words, tag: words, author: words }),
        async ({ title, body, summary, tag, author }) => {
          const app = openTestApp()
          const { blog } = app
          const fields = {
            title: title.slice(0, limits.titleCharsMax),
            body,
            summary: summary.slice(0, limits.summaryCharsMax),
            tags: [tag.slice(0, limits.tagCharsMax)],
            author: author.slice(0, limits.authorCharsMax),
            slug: 'x',
          }
          const { post } = await blog.posts.create(
            { ...fields, status: 'published', publishedAt: '2020-01-01T00:00:00.000Z' },
            { by: author },
          )
          for (const [text, verdict] of [
            [body, 'approved'],
            [title, 'pending'],
          ] as const) {
            const comment = { author, url: summary, email: tag, body: text }
            await restoreComment(app, post.id, comment, verdict, author)
          }
          await addAccount(blog, 'eve', 'editor')
          const { cookie } = await startSession(blog, 'eve')
          for (const path of ['/', '/posts/x', '/tags', '/archive/2020/01'])
            await expectSafeHtml(app.get(path), path)
          await expectSafeHtml(app.get('/admin/comments', { cookie }), 'the queue')
          for (const path of ['/feed.atom', '/feed.rss', '/posts/x/comments.atom'])
            parseXml(await (await app.get(path)).text())
        },
      ),
      { numRuns: rounds(5, 40) },
    )
  }, 60_000)
})
