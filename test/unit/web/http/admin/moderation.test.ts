import { beforeEach, describe, expect, test } from 'vitest'

import { queueSelectionMax } from '../../../../../src/web/http/admin/moderation/moderation-form.ts'
import { queuePageComments } from '../../../../../src/web/http/admin/moderation/moderation.tsx'
import { queueCountMax } from '../../../../../src/store/objects/index-pagination.ts'
import { OperationError } from '../../../../../src/common/errors.ts'
import type { CommentStatus, PostView } from '../../../../../src/store/blog/blog.ts'
import { corruptObject } from '../../../../support/corrupt-object.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import { sentForm } from '../../../../support/sent-form.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  type TestApp,
} from '../../../../support/test-app.ts'

const sameOrigin = { 'sec-fetch-site': 'same-origin' }
const path = '/admin/comments'

let app: TestApp
let cookie: string
let post: PostView

beforeEach(async () => {
  app = openTestApp()
  await addAccount(app.blog, 'eve', 'editor')
  await addAccount(app.blog, 'walt', 'author')
  cookie = (await startSession(app.blog, 'eve')).cookie
  const created = await app.blog.posts.create(
    { title: 'A talk', status: 'published' },
    { by: 'eve' },
  )
  post = created.post
})

async function add(
  body: string,
  verdict: 'approved' | 'pending' | 'spam' = 'pending',
): Promise<string> {
  app.clock.advance(1)
  const created = await app.blog.comments.add(post.id, { author: `by ${body}`, body }, { verdict })
  return created!.comment.id
}

/** Loads the queue and checks that it is valid HTML. */
async function show(query = ''): Promise<string> {
  const response = await app.get(path + query, { cookie })
  expect(response.status).toBe(200)
  const html = await response.text()
  expect(await findHtmlErrors(html)).toEqual([])
  return html
}

function send(fields: URLSearchParams | Record<string, string>, headers = {}): Promise<Response> {
  return app.form(path, fields, { cookie, ...sameOrigin, ...headers })
}

/** Submits the queue form. @returns the page after the redirect. */
async function press(
  html: string,
  button: readonly [string, string],
  tick: readonly string[] = [],
): Promise<string> {
  const response = await send(sentForm(html, 'class="queue"', { button, tick }))
  expect(response.status).toBe(303)
  const location = response.headers.get('location')!
  expect(location).toMatch(/^\/admin\/comments\?.*#outcome$/)
  return (await app.get(location.split('#')[0]!, { cookie })).text()
}

/** The form values of the page's comments, keyed by comment id. */
function readSelections(html: string): ReadonlyMap<string, string> {
  const shown = /name="shown" value="([^"]*)"/.exec(html)?.[1] ?? ''
  const picks = shown.match(/\S+/g) ?? []
  return new Map(picks.map((pick) => [pick.split('.')[0]!, pick]))
}

function readStatus(id: string): Promise<CommentStatus | undefined> {
  return app.blog.comments.read(id).then((comment) => comment?.status)
}

function findNotice(html: string): string {
  return /<div class="notice.*?<\/div>/s.exec(html)?.[0] ?? ''
}

describe('the moderation queue', () => {
  test('does not mention a spam check if none is configured', async () => {
    await add('Hello')
    expect(await show()).not.toMatch(/checked for spam|Akismet/)
  })

  test('lists comments by status, newest first, with counts and without empty tabs', async () => {
    const first = await add('one')
    const second = await add('two')
    await add('pills', 'spam')
    await add('fine', 'approved')
    const html = await show()
    expect([...readSelections(html).keys()]).toEqual([second, first])
    expect(html.replaceAll(/<[^>]*>/g, ' ').replaceAll(/\s+/g, ' ')).toMatch(
      /Pending 2 Spam 1 Approved 1 (?!Deleted)/,
    )
    expect(html).toMatch(/href="\/admin\/comments" aria-current="page"/)
    expect([...readSelections(await show('?status=spam')).keys()]).toHaveLength(1)
    expect(await show('?status=deleted')).toContain('No deleted comments.')
  })

  test('omits counts that cannot be read', async () => {
    await add('one')
    app.blog.riak.hooks.queryIndex = (next, { maxResults }) => {
      const isCount = maxResults === queueCountMax + 1
      return isCount ? Promise.reject(new OperationError('BLOG_TIMEOUT', 'late')) : next()
    }
    const html = await show()
    expect(readSelections(html).size).toBe(1)
    expect(html).not.toContain('class="number"')
  })

  test('lists the ids of unreadable comments', async () => {
    const id = await add('one')
    await corruptObject(app.blog.riak, 'comments', `${post.id}/${id}`)
    const html = await show()
    expect(findNotice(html)).toContain(id)
    expect(readSelections(html).size).toBe(0)
  })

  test('supports pagination and search', async () => {
    const ids: string[] = []
    for (let n = 0; n < queuePageComments + 2; n++) ids.unshift(await add(`text ${n}.`))
    const html = await show()
    expect([...readSelections(html).keys()]).toEqual(ids.slice(0, queuePageComments))
    const older = /href="([^"]*)" rel="next"/.exec(html)?.[1]?.replaceAll('&amp;', '&')
    const rest = await show(older!.slice(path.length))
    expect([...readSelections(rest).keys()]).toEqual(ids.slice(queuePageComments))
    const found = await (await app.get(`${path}?find=text`, { cookie })).text()
    expect(/href="([^"]*)" rel="next"/.exec(found)?.[1]).toMatch(/^(?=.*find=text).*cursor=/)
    expect([...readSelections(await show('?find=TEXT+23.')).keys()]).toHaveLength(1)
    expect(await show('?find=nowhere')).toContain('No results for “nowhere”.')
  })

  test('returns 503 with Retry-After when the store is unavailable', async () => {
    app.blog.riak.faults.fail({ type: 'comments' }, new OperationError('BLOG_UNAVAILABLE', 'away'))
    const response = await app.get(path, { cookie })
    expect([response.status, response.headers.get('retry-after')]).toEqual([503, '5'])
  })

  test.each(['?status=other', '?status=__proto__'])('returns 400 for %s', async (query) => {
    expect((await app.get(path + query, { cookie })).status).toBe(400)
  })
})

describe('moderating comments', () => {
  test('a comment’s own button ignores the selection', async () => {
    const [one, two] = [await add('one'), await add('two')]
    const html = await show()
    const picks = readSelections(html)
    const after = await press(html, ['one', `approved ${picks.get(one)!}`], [picks.get(two)!])
    expect([await readStatus(one), await readStatus(two)]).toEqual(['approved', 'pending'])
    expect(findNotice(after)).toContain('1 comment approved.')
    expect(await show('?status=approved')).toContain('Approved by Eve on')
  })

  test('an approved comment appears on its post immediately', async () => {
    const id = await add('worth reading')
    const before = await (await app.get(`/posts/${post.slug}`)).text()
    expect(before).not.toContain('worth reading')
    const html = await show()
    await press(html, ['one', `approved ${readSelections(html).get(id)!}`])
    expect(await (await app.get(`/posts/${post.slug}`)).text()).toContain('worth reading')
  })

  test('bulk actions apply to the selection or the whole page', async () => {
    const ids = [await add('one'), await add('two'), await add('three')]
    let html = await show()
    const picks = readSelections(html)
    html = await press(html, ['all', 'spam'], [picks.get(ids[0]!)!, picks.get(ids[2]!)!])
    expect(findNotice(html)).toContain('2 comments marked as spam')
    expect(await Promise.all(ids.map(readStatus))).toEqual(['spam', 'pending', 'spam'])
    await add('four')
    await press(await show(), ['all', 'deleted'], ['yes'])
    expect([...readSelections(await show('?status=deleted')).keys()]).toHaveLength(2)
    expect(readSelections(await show()).size).toBe(0)
  })

  test('a bulk action without a selection shows an error and changes nothing', async () => {
    const id = await add('one')
    await add('two')
    const html = await press(await show(), ['all', 'deleted'])
    expect(findNotice(html)).toContain('Select at least one comment')
    expect(await readStatus(id)).toBe('pending')
  })

  test('“Not spam” approves a comment', async () => {
    const id = await add('honest', 'spam')
    const html = await show('?status=spam')
    expect(html).toContain('>Not spam</button>')
    const next = await press(html, ['one', `approved ${readSelections(html).get(id)!}`])
    expect(await readStatus(id)).toBe('approved')
    expect(findNotice(next), 'the notice links to the reply form').toContain(
      `?reply=${id}#body">Reply</a>`,
    )
  })

  test('the outcome and Undo button appear at the comment’s position', async () => {
    const [, middle, newest] = [await add('oldest'), await add('middle'), await add('newest')]
    const decided = await press(await show(), [
      'one',
      `approved ${readSelections(await show()).get(newest)!}`,
    ])
    const end = decided.indexOf(`id="comment-${middle}"`)
    expect(decided.slice(decided.indexOf('class="queue"'), end)).toContain('1 comment approved')
    expect(await findHtmlErrors(decided)).toEqual([])
    const undo = /name="undo" value="([^"]+)"/.exec(decided)![1]!
    const undone = await press(decided, ['undo', undo])
    expect(undone.indexOf('Undone')).toBeLessThan(undone.indexOf(`id="comment-${newest}"`))
    expect(await readStatus(newest)).toBe('pending')
  })

  test('Undo works once and skips comments that were moderated since', async () => {
    const ids = [await add('one'), await add('two')]
    const done = await press(await show(), ['all', 'spam'], ['yes'])
    // Another moderator approves the second comment in the meantime.
    await app.blog.comments.moderate(ids[1]!, 'approved', 'adam')
    const response = await send(sentForm(findNotice(done), 'method="post"'))
    const undone = await app.get(response.headers.get('location')!.split('#')[0]!, { cookie })
    const html = await undone.text()
    expect(findNotice(html)).toContain('Undone: 1 comment marked as pending')
    expect(findNotice(html)).toContain(
      '1 comment was skipped because someone edited or moderated it',
    )
    expect(findNotice(html)).not.toContain('>Undo<')
    expect(await Promise.all(ids.map(readStatus))).toEqual(['pending', 'approved'])
  })

  test('failed comments of a bulk action are reported and stay selected for a retry', async () => {
    const ids = [await add('one'), await add('two'), await add('three')]
    const unavailable = new OperationError('BLOG_TIMEOUT', 'late')
    app.blog.riak.faults.fail({ call: 'put', key: `${post.id}/${ids[1]!}` }, unavailable)
    const html = await press(await show(), ['all', 'approved'], ['yes'])
    expect(findNotice(html)).toContain('2 comments approved')
    expect(findNotice(html)).toContain('1 comment could not be updated.')
    app.blog.riak.faults.clear()
    const again = sentForm(html, 'class="queue"')
    expect(again.getAll('pick[]')).toEqual([readSelections(html).get(ids[1]!)])
    again.append('all', 'approved')
    await send(again)
    expect(await Promise.all(ids.map(readStatus))).toEqual(['approved', 'approved', 'approved'])
  })

  test('a comment edited after the page was rendered is not approved', async () => {
    const id = await add('harmless')
    const html = await show()
    await app.blog.comments.edit(id, { body: 'buy pills' })
    const after = await press(html, ['one', `approved ${readSelections(html).get(id)!}`])
    expect(await readStatus(id)).toBe('pending')
    expect(findNotice(after)).toContain('skipped because someone edited or moderated')
    expect(after).toContain('buy pills')
  })

  test('the redirect preserves the search and cursor', async () => {
    for (const text of ['text 1', 'text 2']) await add(text)
    const cursor = (await app.blog.comments.queue({ status: 'pending', limit: 1 })).next!
    const html = await show(`?${new URLSearchParams({ find: 'text', cursor }).toString()}`)
    const [pick] = readSelections(html).values()
    const form = sentForm(html, 'class="queue"', { button: ['one', `spam ${pick!}`] })
    const location = new URL((await send(form)).headers.get('location')!, 'https://blog.example')
      .searchParams
    expect(location.get('cursor')).toBe(cursor)
    expect(location.get('find')).toBe('text')
  })
})

describe('moderation request checks', () => {
  test.each(['cross-site', 'same-site'])('a %s form is rejected', async (site) => {
    const id = await add('one')
    const html = await show()
    const form = sentForm(html, 'class="queue"', {
      button: ['one', `approved ${readSelections(html).get(id)!}`],
    })
    const response = await app.form(path, form, { cookie, 'sec-fetch-site': site })
    expect(response.status).toBe(403)
    expect(await readStatus(id)).toBe('pending')
  })

  test('a request without a session changes nothing', async () => {
    const id = await add('one')
    const form = sentForm(await show(), 'class="queue"', { tick: ['yes'] })
    form.append('all', 'approved')
    expect((await app.get(path)).status).toBe(303)
    expect((await app.form(path, form, sameOrigin)).status).toBe(401)
    expect(await readStatus(id)).toBe('pending')
  })

  test('the response to a full-page bulk action fits nginx’s 4 KB header limit', async () => {
    for (let n = 0; n < queuePageComments; n++) {
      const input = { title: `Talk ${n}`, status: 'published' } as const
      post = (await app.blog.posts.create(input, { by: 'eve' })).post
      await add(`comment ${n}`)
    }
    const html = await (await app.get(path, { cookie })).text()
    const form = sentForm(html, 'class="queue"', { tick: ['yes'], button: ['all', 'approved'] })
    const response = await send(form)
    const lines = [...response.headers].map(([name, value]) => `${name}: ${value}\r\n`)
    // Leave room for the connection headers.
    expect(lines.join('').length).toBeLessThan(3_900)
    const next = await app.get(response.headers.get('location')!.split('#')[0]!, { cookie })
    expect(findNotice(await next.text())).toContain(`${queuePageComments} comments`)
  })

  test('an author can neither view nor moderate the queue', async () => {
    const id = await add('one')
    const form = sentForm(await show(), 'class="queue"', { tick: ['yes'] })
    form.append('all', 'approved')
    const walt = (await startSession(app.blog, 'walt')).cookie
    const page = await app.get(path, { cookie: walt })
    expect(page.status).toBe(403)
    expect(await page.text()).not.toContain('by one')
    expect((await app.form(path, form, { ...sameOrigin, cookie: walt })).status).toBe(403)
    expect(await readStatus(id)).toBe('pending')
  })

  test('a GET changes nothing, and a forged outcome is ignored', async () => {
    const id = await add('one')
    const [pick] = readSelections(await show()).values()
    await show(`?one=approved+${pick!}&all=approved&every-above=yes&shown=${pick!}`)
    expect(await readStatus(id)).toBe('pending')
    const forged = Buffer.from(
      JSON.stringify({ from: 'spam', to: 'pending', done: [{ id }], changed: [], gone: [] }),
    ).toString('base64url')
    for (const done of [forged, `${forged}.`, `${forged}.AAAAAAAAAAAAAAAAAAAAAAAAAAA`]) {
      expect(findNotice(await show(`?done=${done}`))).toBe('')
      await send({ undo: done, status: 'pending', all: 'approved' })
      expect(await readStatus(id)).toBe('pending')
    }
  })

  test.each([
    [{ one: 'approved' }],
    [{ one: 'approved nothing' }],
    [{ one: 'published X.Y' }],
    [{ all: 'constructor', 'pick[]': 'X.Y' }],
    [{ all: 'approved', 'every-below': 'yes', shown: 'X.Y '.repeat(3).concat('Z') }],
    [{}],
  ] as readonly [Record<string, string>][])('the malformed form %j is rejected', async (fields) => {
    expect((await send(fields)).status).toBeGreaterThanOrEqual(400)
  })

  test('a selection above the limit is rejected', async () => {
    const picks = Array.from({ length: queueSelectionMax + 1 }, (_, n) => `ID${n}.X`)
    const response = await send({ all: 'spam', 'every-below': 'yes', shown: picks.join(' ') })
    expect(response.status).toBe(400)
  })
})

describe('untrusted content in the moderation queue', () => {
  test('is escaped in the name, email, URL, body and post title', async () => {
    const bad = '"><script>alert(1)</script><img src=x onerror=alert(2)>\''
    const evil = await app.blog.posts.create({ title: bad, status: 'published' }, { by: 'eve' })
    const input = {
      author: bad,
      email: `${bad.replaceAll(/\s/g, '')}@x.y`,
      url: `https://x.y/${bad}`,
      body: bad,
    }
    await app.blog.comments.add(evil.post.id, input, { verdict: 'pending' })
    const response = await app.get(`${path}?find=${encodeURIComponent(bad)}`, { cookie })
    const html = await response.text()
    expect(readSelections(html).size).toBe(1)
    expect(html).not.toMatch(/<script|<img|onerror=(?!alert\(2\)(?:&gt;|%3E))/)
    expect(response.headers.get('content-security-policy')).toContain("script-src 'none'")
    expect(html).not.toMatch(/href="https?:/)
  })

  test('is collapsed to an expandable excerpt when long', async () => {
    const body = `It begins. ${'word '.repeat(1_000)}It ends.`
    await app.blog.comments.add(post.id, { author: 'long', body }, { verdict: 'pending' })
    const html = await show()
    expect(html).toMatch(/<p class="beginning" dir="auto">It begins\. .{200,400} …<\/p>/)
    expect(html).toContain('It ends.</p>')
  })
})

describe('replying from the queue', () => {
  function reply(html: string, body: string): Promise<Response> {
    const fields = sentForm(html, 'id="reply-form"')
    fields.set('body', body)
    return app.form(`${path}/reply`, fields, { cookie, ...sameOrigin })
  }
  const readReplies = async () =>
    (await app.blog.comments.queue({ status: 'approved', limit: 10 })).comments.filter(
      ({ parent }) => parent !== null,
    )

  test('approves a pending comment and stores one reply, even if it is sent twice', async () => {
    const id = await add('question')
    const html = await show(`?reply=${id}`)
    await reply(html, 'Yes.')
    const response = await reply(html, 'Yes.')
    expect(await show(response.headers.get('location')!.slice(path.length))).toContain(
      'Reply posted.',
    )
    expect(await readStatus(id)).toBe('approved')
    expect(await readReplies()).toMatchObject([{ parent: id, body: 'Yes.' }])
  })

  test('offers no Approve button that would discard the reply', async () => {
    const id = await add('question')
    expect(await show('')).toContain(`value="approved ${id}`)
    expect(await show(`?reply=${id}`)).not.toContain(`value="approved ${id}`)
  })

  test('offers no bulk action, and none for other comments, while a reply is open', async () => {
    const [id, other] = [await add('one'), await add('two')]
    const [closed, open] = [await show(''), await show(`?reply=${id}`)]
    for (const control of ['name="all"', `value="approved ${other}`, `reply=${other}`]) {
      expect(closed).toContain(control)
      expect(open).not.toContain(control)
    }
  })

  test('stores the same text as a reply to each of two comments', async () => {
    const ids = [await add('one', 'approved'), await add('two', 'approved')]
    for (const id of ids) await reply(await show(`?status=approved&reply=${id}`), 'Thanks!')
    expect(await readReplies()).toHaveLength(2)
  })

  test.each([
    ['was deleted', 'deleted', (id: string) => app.blog.comments.moderate(id, 'deleted', 'ann')],
    ['was edited', 'pending', (id: string) => app.blog.comments.edit(id, { body: 'Other text' })],
    [
      'is on a closed post',
      'pending',
      () => app.blog.changeSettings({ comments: 'closed' }, 'ann'),
    ],
  ])('keeps the text and approves nothing if the comment %s', async (_, status, change) => {
    const id = await add('question')
    const html = await show(`?reply=${id}`)
    await change(id)
    expect(await (await reply(html, 'My reply')).text()).toContain('My reply</textarea>')
    expect(await readStatus(id)).toBe(status)
    expect(await readReplies()).toEqual([])
  })

  test('keeps the text during an outage, in a form that can be sent again', async () => {
    const id = await add('question')
    const html = await show(`?reply=${id}`)
    app.blog.riak.faults.fail(
      { call: 'put', type: 'comments' },
      new OperationError('BLOG_TIMEOUT', 'no answer'),
    )
    const failed = await reply(html, 'My reply')
    const page = await failed.text()
    expect([failed.status, await findHtmlErrors(page)]).toEqual([503, []])
    app.blog.riak.faults.clear()
    await app.form(`${path}/reply`, sentForm(page, 'id="reply-form"'), { cookie, ...sameOrigin })
    expect(await readReplies()).toMatchObject([{ body: 'My reply' }])
  })
})
