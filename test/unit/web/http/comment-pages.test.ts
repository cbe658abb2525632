/** Comment threads, pagination, permalinks and feeds. */

import { beforeEach, describe, expect, test } from 'vitest'

import { feedComments } from '../../../../src/web/http/routes/post-routes.tsx'
import { commentDepthMax } from '../../../../src/web/http/comments/comment-list.tsx'
import { limits } from '../../../../src/common/limits.ts'
import { overrideLimits } from '../../../support/limits.ts'
import { fillSampleBlog } from '../../../support/sample-blog.ts'
import { openTestApp, type TestApp } from '../../../support/test-app.ts'

let app: TestApp
let postId: string

beforeEach(async () => {
  overrideLimits({ pageComments: 20 })
  app = openTestApp()
  const ids = await fillSampleBlog(app.blog)
  postId = ids.get('short') ?? ''
})

async function add(
  body: string,
  options: { parent?: string; author?: string } = {},
): Promise<string> {
  const { author = 'Ada', parent = null } = options
  app.clock.advance(1)
  const added = await app.blog.comments.add(
    postId,
    { author, body, parent },
    { verdict: 'approved' },
  )
  return added?.comment.id ?? ''
}

async function addMany(count: number): Promise<readonly string[]> {
  const ids: string[] = []
  for (let n = 0; n < count; n++) ids.push(await add(`Number ${n}`))
  return ids
}

/** Where the link to more comments leads. */
function findNextLink(html: string): string {
  const link = /<a href="([^"]+)">More comments/.exec(html)?.[1] ?? ''
  return link.replaceAll('&amp;', '&').split('#')[0] ?? ''
}

const page = async (path: string): Promise<string> => (await app.get(path)).text()

describe('a rendered comment thread', () => {
  test('is an ordered list of articles with ids and nested replies', async () => {
    const first = await add('First')
    const second = await add('Second', { parent: first })
    const html = await page('/posts/short')
    expect(html).toMatch(
      new RegExp(
        `<ol class="comments"><li><article id="comment-${first}".*</article>` +
          `<ol class="comments"><li><article id="comment-${second}"`,
        's',
      ),
    )
    expect(html).toContain(`<a class="when" href="#comment-${second}">`)
  })

  test('names the parent of replies beyond the depth limit', async () => {
    let parent = await add('Number 1', { author: 'Writer 1' })
    for (let n = 2; n <= 9; n++)
      parent = await add(`Number ${n}`, { parent, author: `Writer ${n}` })
    const html = await page('/posts/short')
    expect(html.match(/<ol class="comments">/g)).toHaveLength(commentDepthMax)
    expect(html).toMatch(/in reply to <a href="#comment-\w+" dir="auto">Writer 8<\/a>/)
  })

  test('shows only a placeholder for a pending parent', async () => {
    const held = await add('Secret words', { author: 'Mallory' })
    await add('An answer', { parent: held })
    await app.blog.comments.moderate(held, 'pending', 'x')
    const html = await page('/posts/short')
    expect(html).toContain('This comment is not available.')
    expect(html).toContain('An answer')
    expect(html).not.toMatch(/Secret words|Mallory/)
  })

  test('supports right-to-left names and bodies', async () => {
    await add('هذا تعليق', { author: 'محمد' })
    const html = await page('/posts/short')
    expect(html).toContain('<b class="who" dir="auto">محمد</b>')
    expect(html).toMatch(/<div class="prose" dir="auto"><p>هذا تعليق/)
  })
})

describe('comment pagination', () => {
  test('shows each comment once, with working navigation and reply links', async () => {
    const ids = await addMany(limits.pageComments + 3)
    const first = await page('/posts/short')
    const second = await page(findNextLink(first))
    const shownOn = (html: string): readonly string[] =>
      [...html.matchAll(/<article id="comment-(\w+)"/g)].map((match) => match[1] ?? '')
    expect([...shownOn(first), ...shownOn(second)]).toEqual(ids)
    expect(second).toContain('<a href="/posts/short#comments">First page of comments</a>')
    const reply = /href="([^"]*reply=[^"]*)"/.exec(second)?.[1]?.replaceAll('&amp;', '&') ?? ''
    expect(await page(reply.split('#')[0] ?? '')).toContain('Reply to Ada</h2>')
  })

  test('caches a later page until one of its comments is deleted', async () => {
    const ids = await addMany(limits.pageComments + 2)
    const path = findNextLink(await page('/posts/short'))
    app.clock.advance(limits.listingLagMs)
    expect((await app.get(path)).headers.get('cache-control')).toContain('public')
    const counts = app.blog.riak.counts()
    expect(await page(`${path}&utm_source=x`)).toContain(ids.at(-1))
    expect(app.blog.riak.counts()).toEqual(counts)
    await app.blog.comments.moderate(ids.at(-1) ?? '', 'deleted', 'x')
    expect(await page(path)).not.toContain(ids.at(-1))
    expect(await page('/posts/short')).toContain('Number 0')
  })

  test('links a reply to its parent on another page', async () => {
    const [first = ''] = await addMany(limits.pageComments)
    await add('Late answer', { parent: first })
    const rest = await page(findNextLink(await page('/posts/short')))
    expect(rest).toContain(`<a href="/posts/short/comments/${first}" rel="nofollow">`)
  })
})

describe('the permalink of a comment', () => {
  const leadsTo = async (id: string): Promise<readonly [number, string | null]> => {
    const response = await app.get(`/posts/short/comments/${id}`)
    return [response.status, response.headers.get('location')]
  }

  test('redirects to the page that contains the comment', async () => {
    const ids = await addMany(limits.pageComments + 3)
    const near = ids[2] ?? ''
    const far = ids[limits.pageComments + 1] ?? ''
    expect(await leadsTo(near)).toEqual([302, `/posts/short#comment-${near}`])
    const [status, location] = await leadsTo(far)
    expect(status).toBe(302)
    expect(await page((location ?? '').split('#')[0] ?? '')).toContain(
      `<article id="comment-${far}"`,
    )
  })

  test('is a 404 for a pending or unknown comment', async () => {
    const id = await add('First')
    await app.blog.comments.moderate(id, 'pending', 'x')
    expect(await leadsTo(id)).toEqual([404, null])
    expect(await leadsTo('01HZZZZZZZ0000000000000999')).toEqual([404, null])
  })

  test('redirects only the author of a pending comment to the moderation notice', async () => {
    const html = await page('/posts/short')
    const ticket = /name="ticket" value="([^"]*)"/.exec(html)?.[1] ?? ''
    const typed = { ticket, author: 'Ada', body: 'Waiting' }
    const sent = await app.form('/posts/short/comments', typed)
    const cookie = (sent.headers.get('set-cookie') ?? '').split(';')[0] ?? ''
    const id = /([0-9A-Z]{26})-/.exec(cookie)?.[1] ?? ''
    const own = await app.get(`/posts/short/comments/${id}`, { cookie })
    expect([own.status, own.headers.get('location'), own.headers.get('cache-control')]).toEqual([
      302,
      '/posts/short?comment=held#comment-notice',
      'private, no-store',
    ])
    expect(await leadsTo(id)).toEqual([404, null])
    await app.blog.comments.moderate(id, 'approved', 'x')
    const shown = await app.get(`/posts/short/comments/${id}`, { cookie })
    expect(shown.headers.get('location')).toBe(`/posts/short#comment-${id}`)
  })

  test('an invalid parent id is reported above the form', async () => {
    const typed = { author: 'Ada', body: 'Two hours of work', parent: 'nonsense' }
    const rejected = await app.form('/posts/short/comments', typed)
    expect(rejected.status).toBe(422)
    const html = await rejected.text()
    expect(html).toContain('The comment you are replying to could not be found.')
    expect(html).toContain('>Two hours of work</textarea>')
  })

  test('a GET of the form’s action URL redirects to the comments', async () => {
    const response = await app.get('/posts/short/comments')
    expect([response.status, response.headers.get('location')]).toEqual([
      301,
      '/posts/short#comments',
    ])
  })
})

describe('the feed of a post’s comments', () => {
  test('lists the newest approved comments first', async () => {
    overrideLimits({ pageComments: feedComments + 20 })
    const ids = await addMany(feedComments + 20)
    await app.blog.comments.moderate(ids.at(-1) ?? '', 'pending', 'x')
    const feed = await page('/posts/short/comments.atom')
    const shown = [...feed.matchAll(/#comment-(\w+)"/g)].map((match) => match[1])
    expect(shown).toEqual(ids.slice(-feedComments - 1, -1).reverse())
  })

  test('links each comment to its page and its parent', async () => {
    const first = await add('First', { author: 'Grace' })
    await add('Second', { parent: first })
    const feed = await page('/posts/short/comments.atom')
    expect(feed.match(/<thr:in-reply-to ref="urn:uuid:/g)).toHaveLength(2)
    expect(feed).toContain(`href="https://blog.example/posts/short#comment-${first}"`)
    await addMany(limits.pageComments)
    const long = await page('/posts/short/comments.atom?again')
    expect(long).toMatch(/href="https:\/\/blog\.example\/posts\/short\/comments\/[0-9A-Z]{26}"/)
  })
})
