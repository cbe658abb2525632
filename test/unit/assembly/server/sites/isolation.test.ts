import { describe, expect, test } from 'vitest'

import { siteSecret } from '../../../../../src/assembly/startup/session-secret.ts'
import { createApp, inviteFirstAdmin, type BlogApp } from '../../../../../src/web/http/app.tsx'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { openBlog } from '../../../../../src/store/open-blog.ts'
import { cheapPasswords } from '../../../../../src/testing/simulator/world/cheap-passwords.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../../support/open-blog.ts'
import { patientClock } from '../../../../support/patient-clock.ts'
import { seededRandom } from '../../../../../src/testing/simulator/world/seeded-random.ts'
import { metricsHeaders, metricsToken } from '../../../../support/metrics-token.ts'

const secret = 'the secret of this server'
const password = 'a good long password'

/** Two sites of one process, with the same slugs, names and passwords. */
async function twoSites() {
  const riak = memoryRiak()
  const [clock, log] = [patientClock(), recordingLog()]
  const first = await blogOn(riak, { clock })
  const garden = await openBlog({
    riak,
    clock,
    log,
    firstBlog: first,
    site: 'garden',
    isSingleNode: true,
    random: seededRandom(7),
    passwords: cheapPasswords(),
  })
  const createConfig = (name: string, signingSecret: string) => ({
    publicUrl: `https://${name}.example`,
    trustProxy: 1,
    secret: signingSecret,
    metricsToken,
  })
  const firstApp = createApp({ blog: first, clock, log, config: createConfig('blog', secret) })
  const config = createConfig('garden', siteSecret(secret, 'garden'))
  const gardenApp = createApp({ blog: garden, clock, log, config, firstApp })
  return { first, garden, firstApp, gardenApp }
}

async function fill(blog: Blog, text: string): Promise<string> {
  const post = { title: 'Hello', slug: 'hello', body: text, status: 'published' as const }
  await blog.posts.create(post, { by: 'ada' })
  await blog.authors.add({ name: 'ada', role: 'admin', password }, 'root')
  const { token } = await blog.tokens.create({ name: 'ada', scope: 'admin', expiresAt: null })
  return token
}

const read = async (app: BlogApp, path: string, headers: Record<string, string> = {}) => {
  const response = await app.request(path, { headers })
  return { status: response.status, text: await response.text() }
}

/** @returns the cookies of ada. */
async function signIn(app: BlogApp): Promise<string> {
  const signedIn = await app.request('/admin/login', {
    method: 'POST',
    headers: { 'sec-fetch-site': 'same-origin' },
    body: new URLSearchParams({ name: 'ada', password }),
  })
  const cookies = signedIn.headers.getSetCookie().map((each) => each.split(';')[0])
  return cookies.join('; ')
}

describe('site isolation', () => {
  test('sites with identical slugs serve their own content, including from the cache', async () => {
    const { first, garden, firstApp, gardenApp } = await twoSites()
    await fill(first, 'Words of the first.')
    await fill(garden, 'Words of the garden.')
    for (const path of ['/posts/hello', '/', '/feed.atom', '/posts/hello', '/sitemap.xml']) {
      const [one, other] = [await read(firstApp, path), await read(gardenApp, path)]
      expect([one.status, other.status]).toEqual([200, 200])
      expect(one.text).not.toContain('garden')
      expect(other.text).not.toContain('of the first')
      expect(other.text).not.toContain('https://blog.example')
    }
  })

  test('one site’s session and token are invalid on another', async () => {
    const { first, garden, firstApp, gardenApp } = await twoSites()
    const [token] = [await fill(first, 'One.'), await fill(garden, 'Other.')]
    const cookie = await signIn(firstApp)
    expect((await read(firstApp, '/admin', { cookie })).status).toBe(200)
    expect((await read(gardenApp, '/admin', { cookie })).status).toBe(303)
    const authorization = `Bearer ${token}`
    expect((await read(firstApp, '/api/erasures', { authorization })).status).toBe(200)
    expect((await read(gardenApp, '/api/erasures', { authorization })).status).toBe(401)
  })

  test('a form from another site is rejected, even behind a proxy', async () => {
    const { firstApp, gardenApp } = await twoSites()
    const send = async (app: BlogApp, host: string): Promise<number> => {
      const headers = { origin: 'https://garden.example', host, 'x-forwarded-host': host }
      const body = new URLSearchParams({ name: 'ada', password })
      return (await app.request('/admin/login', { method: 'POST', headers, body })).status
    }
    expect(await send(firstApp, 'blog.example')).toBe(403)
    expect(await send(gardenApp, 'garden.example')).toBe(401)
  })

  test('commands shown on an additional site include --site', async () => {
    const { first, garden, firstApp, gardenApp } = await twoSites()
    await Promise.all([fill(first, 'One.'), fill(garden, 'Other.')])
    expect((await read(gardenApp, '/admin/login')).text).toContain('password NAME --site SITE')
    expect((await read(firstApp, '/admin/login')).text).toContain('password NAME</code>')
    const [one, other] = [await signIn(firstApp), await signIn(gardenApp)]
    const backup = async (app: BlogApp, cookie: string): Promise<string | undefined> =>
      /export FILE.*?(?=<)/.exec((await read(app, '/admin/cluster', { cookie })).text)?.[0]
    expect(await backup(firstApp, one)).toBe('export FILE.zip')
    expect(await backup(gardenApp, other)).toBe('export FILE.zip --site garden')
  })

  test('each site has a different signing secret', () => {
    const all = [secret, siteSecret(secret, 'garden'), siteSecret(secret, 'kitchen')]
    expect(new Set(all).size).toBe(3)
  })

  test('a first-account invitation works only on its site and can be reissued until used', async () => {
    const { garden, gardenApp, firstApp } = await twoSites()
    const link = (await inviteFirstAdmin(gardenApp, 'ada', 'root')) ?? ''
    expect(link).toMatch(/^https:\/\/garden\.example\/admin\/join\?key=/)
    const path = link.slice('https://garden.example'.length)
    expect((await read(gardenApp, path)).text).toContain('Welcome, ada')
    expect((await read(firstApp, path)).status).toBe(410)
    const again = (await inviteFirstAdmin(gardenApp, 'bob', 'root')) ?? ''
    expect((await read(gardenApp, again.slice('https://garden.example'.length))).text).toContain(
      'Welcome, ada',
    )
    await garden.authors.setPassword('ada', password, 'ada')
    expect(await inviteFirstAdmin(gardenApp, 'bob', 'root')).toBeUndefined()
  })

  test('only the primary site serves /admin/sites and /metrics, which counts both sites', async () => {
    const { garden, firstApp, gardenApp } = await twoSites()
    await fill(garden, 'Other.')
    await read(gardenApp, '/posts/hello')
    expect((await read(gardenApp, '/metrics', metricsHeaders)).status).toBe(404)
    expect((await read(gardenApp, '/admin/sites')).status).toBe(404)
    const misses = async (): Promise<string | undefined> =>
      /^ringpost_page_cache_total\{result="miss"\} (\d+)$/m.exec(
        (await read(firstApp, '/metrics', metricsHeaders)).text,
      )?.[1]
    const before = await misses()
    expect(Number(before)).toBeGreaterThan(0)
    await gardenApp.close()
    expect(await misses()).toBe(before)
  })
})
