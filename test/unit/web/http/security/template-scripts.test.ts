/** The scripts of templates run for readers, and for nobody whose rights or secrets they could use. */

import { describe, expect, test, vi } from 'vitest'

import { OperationError } from '../../../../../src/common/errors.ts'
import { limits } from '../../../../../src/common/limits.ts'
import { previewLink } from '../../../../../src/web/http/pages/preview-link.ts'
import { mainLimits } from '../../../../../src/web/http/request/admission-queue.ts'
import { contentHash } from '../../../../../src/web/http/request/security.ts'
import { loadTestTemplates } from '../../../../support/template-folder.ts'
import { addAccount, openTestApp, startSession, testSecret } from '../../../../support/test-app.ts'

const origin = 'https://stats.example'
const outage = new OperationError('BLOG_UNAVAILABLE', 'no node responds')

async function openBlog(options: Parameters<typeof openTestApp>[0] = {}) {
  const templates = loadTestTemplates({
    'head.liquid': '<script>count()</script>{{ site.tagline | raw }}',
    'origins.txt': origin,
  })
  const app = openTestApp({ templates, ...options })
  const create = async (slug: string, status: 'draft' | 'published') =>
    (await app.blog.posts.create({ title: slug, slug, status }, { by: 'ann' })).post
  const [post, draft] = [await create('tea', 'published'), await create('draft', 'draft')]
  await addAccount(app.blog, 'ann', 'admin')
  app.clock.advance(limits.listingLagMs)
  const issuer = (await app.blog.authors.read('ann'))!
  const preview = previewLink(draft, issuer, app.clock.nowMs(), testSecret).path
  return { app, post, preview, session: await startSession(app.blog, 'ann') }
}

const readPolicy = ({ headers }: Response): string => headers.get('content-security-policy') ?? ''

/** Which of the template's inline, same-origin and listed scripts the response allows. */
function listAllowed(response: Response): readonly string[] {
  const sources = /script-src ([^;]*)/.exec(readPolicy(response))?.[1]?.split(' ')
  expect(sources).toBeDefined()
  return all.filter((source) => sources?.includes(source))
}
const all = [contentHash('count()'), "'self'", origin]

describe('template scripts run', () => {
  test('for a reader, also on cached, revalidated and error pages', async () => {
    const { app } = await openBlog()
    for (const path of ['/', '/', '/posts/tea', '/search?q=tea', '/nothing', '/?page=x'])
      expect(listAllowed(await app.get(path)), path).toEqual(all)
    const etag = (await app.get('/')).headers.get('etag') ?? ''
    const unchanged = await app.get('/', { 'if-none-match': etag })
    expect([unchanged.status, listAllowed(unchanged)]).toEqual([304, all])
  })

  test('for a reader who has just commented, also during an outage', async () => {
    const { app } = await openBlog()
    await app.get('/posts/tea')
    const sent = await app.form('/posts/tea/comments', { author: 'Ada', body: 'Nice.' })
    const cookie = sent.headers
      .getSetCookie()
      .map((line) => line.split(';')[0])
      .join('; ')
    expect(cookie).toContain('ringpost_')
    const location = sent.headers.get('location') ?? ''
    expect(listAllowed(await app.get(location, { cookie }))).toEqual(all)
    app.blog.riak.faults.fail({}, outage)
    expect(listAllowed(await app.get('/posts/tea', { cookie }))).toEqual(all)
  })

  test('only if they are in a template’s source', async () => {
    const { app } = await openBlog()
    await app.blog.changeSettings({ tagline: '<script>other()</script>' }, 'ann')
    const response = await app.get('/')
    expect(await response.text()).toContain('<script>other()</script>')
    expect(readPolicy(response)).not.toContain(contentHash('other()'))
    expect(readPolicy(response)).not.toMatch(/script-src [^;]*unsafe/)
  })
})

describe('template scripts do not run', () => {
  test('for a request with a session cookie, valid or not', async () => {
    const { app, session } = await openBlog({ sharedCacheSeconds: 60 })
    const others = ['a=1; ringpost_session=x', '__Host-ringpost_session=x']
    for (const path of ['/', '/posts/tea', '/about', '/nothing', '/?page=x']) {
      const etag = (await app.get(path)).headers.get('etag') ?? ''
      for (const headers of [session, ...others.map((cookie) => ({ cookie }))]) {
        const response = await app.get(path, { ...headers, 'if-none-match': etag })
        expect(listAllowed(response), path).toEqual([])
        expect(response.status).not.toBe(304)
        expect(response.headers.get('cache-control')).toBe('private, no-store')
      }
      expect(listAllowed(await app.get(path)), path).toEqual(all)
    }
  })

  test('on the outage copy for a signed-in user', async () => {
    const { app, session } = await openBlog()
    await app.get('/posts/tea')
    app.blog.riak.faults.fail({}, outage)
    const response = await app.get('/posts/tea', session)
    expect([response.headers.get('ringpost-stale'), listAllowed(response)]).toEqual(['1', []])
    expect(listAllowed(await app.get('/posts/tea'))).toEqual(all)
  })

  test('on the overload copy for a signed-in user, which is never a 304', async () => {
    const { app, post, session } = await openBlog()
    const etag = (await app.get('/posts/tea')).headers.get('etag') ?? ''
    app.clock.advance(120_000)
    const blocked = vi.fn<() => Promise<void>>(() => new Promise(() => undefined))
    app.blog.riak.hooks.beforeGet = blocked
    for (let n = 0; n < mainLimits.slots; n++) void app.get(`/api/posts/${post.id}?r=1&_=${n}`)
    await vi.waitFor(() =>
      expect(blocked.mock.calls.length).toBeGreaterThanOrEqual(mainLimits.slots),
    )
    const shed = async (headers: Record<string, string>) => {
      const response = app.get('/posts/tea', { ...headers, 'if-none-match': etag })
      await new Promise(setImmediate)
      app.clock.advance(mainLimits.deadlineMs)
      const { status, headers: received } = await response
      return [status, received.get('ringpost-stale'), listAllowed(await response)]
    }
    expect(await shed(session)).toEqual([200, '1', []])
    expect(await shed({ cookie: 'ringpost_own=x' })).toEqual([304, '1', all])
  })

  test('from a copy that a browser or proxy cached before sign-in', async () => {
    const { app } = await openBlog()
    for (const path of ['/', '/nothing'])
      expect((await app.get(path)).headers.get('vary')).toBe('accept-encoding, cookie')
  })

  test('in a preview', async () => {
    const { app, preview, session } = await openBlog()
    const response = await app.get(preview)
    expect([response.status, listAllowed(response)]).toEqual([200, []])
    expect(response.headers.get('referrer-policy')).toBe('no-referrer')
    const themed = await app.get('/admin/appearance/preview', session)
    expect([themed.status, listAllowed(themed)]).toEqual([200, []])
  })

  test('on a page with the headers of a secret URL', async () => {
    const { app } = await openBlog({ sendsMail: true })
    await app.blog.newsletter.setEnabled(true, 'ann')
    const response = await app.form('/subscribe', { email: 'ada@example.com' })
    expect(response.headers.get('referrer-policy')).toBe('strict-origin')
    expect(listAllowed(response)).toEqual([])
  })

  test.each(['', '/blog'])(
    'on the error page of a secret URL under “%s/”, which is not sent as a referrer either',
    async (basePath) => {
      const publicUrl = `https://blog.example${basePath}`
      const { app, preview } = await openBlog({ publicUrl })
      const check = async (path: string): Promise<void> => {
        const response = await app.fetch(new Request(publicUrl + path))
        expect([response.ok, listAllowed(response)], path).toEqual([false, []])
        expect(response.headers.get('referrer-policy')).toBe('strict-origin')
      }
      // The second request for a mistyped path is a cache hit.
      const mistyped = '/preview/x?key=a'
      for (const path of ['/mail?key=a', '/subscription?key=a', mistyped, mistyped])
        await check(path)
      app.blog.riak.faults.fail({}, outage)
      await check(preview)
    },
  )
})

test('a signed-in user’s page allows the comment script, and says that template scripts are off', async () => {
  const { app, session } = await openBlog()
  const response = await app.get('/posts/tea', session)
  const html = await response.text()
  const [, src = '', integrity = ''] = /<script src="(.*?)" integrity="(.*?)"/.exec(html) ?? []
  const hashes = integrity.split(' ').map((hash) => `'${hash}'`)
  expect(hashes).toContain(contentHash(await (await app.get(src)).text()))
  expect(readPolicy(response)).toContain(`script-src ${hashes.join(' ')}`)
  expect(html).toContain('Template scripts are off while you are signed in.')
})

test('templates change neither the admin’s pages nor their headers', async () => {
  const blogs = [await openBlog(), await openBlog({ templates: undefined })]
  for (const path of ['/admin', '/admin/settings', '/admin/appearance']) {
    const [custom, plain] = await Promise.all(
      blogs.map(async ({ app, session }) => {
        const response = await app.get(path, session)
        expect(await response.text()).not.toContain('count()')
        return ['content-security-policy', 'referrer-policy'].map((name) =>
          response.headers.get(name),
        )
      }),
    )
    expect(custom).toEqual(plain)
  }
})

test('styles, fonts and connections are allowed from the listed origins', async () => {
  const policy = readPolicy(await (await openBlog()).app.get('/'))
  for (const name of ['style', 'font', 'connect'])
    expect(policy).toMatch(new RegExp(`${name}-src 'self'[^;]* ${origin};`))
})
