/** The recipes in `cluster/`, with the system's nginx in front of real servers. */

import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { describe, expect, onTestFinished, test } from 'vitest'

import { hasNginx, startNginx } from '../support/nginx.ts'
import {
  createPost,
  createToken,
  freePort,
  run,
  openNode,
  serve,
  stage,
  until,
} from '../support/program.ts'
import { runInProcess } from '../support/run-in-process.ts'

const purgeScript = fileURLToPath(new URL('../../cluster/purge-cache.js', import.meta.url))
const password = 'a few good words'
const sessionSecret = 'the secret that both servers share'
const patiently = { timeout: 60_000, interval: 100 }
const path = '/posts/boats'

describe.runIf(hasNginx || process.env['CI'] !== undefined)(
  'the nginx recipe (requires nginx)',
  { timeout: 240_000 },
  () => {
    const fixture = stage('shared-cache')

    async function setUp(seconds: number) {
      const purgePort = String(await freePort())
      const env = {
        RINGPOST_URL: 'https://blog.example',
        RINGPOST_SHARED_CACHE_SECONDS: String(seconds),
        RINGPOST_WEBHOOK_HOSTS: `127.0.0.1:${purgePort}`,
        SESSION_SECRET: sessionSecret,
        TRUST_PROXY: '1',
      }
      const first = fixture.remember(await serve({ ...env, ...fixture.env() }, openNode))
      const token = await createToken(first.env, 'admin')
      const post = await createPost(first.url, token, { title: 'Boats', tags: ['sea'] })
      // If the second server learned of this post later, it would evict the page that it needs during the outage.
      await createPost(first.url, token, { title: 'Other' })
      const own = {
        RIAK_NODES: `127.0.0.1:${first.pbPort}`,
        RINGPOST_DATA: join(fixture.path(), 'second'),
      }
      const second = fixture.remember(await serve({ ...env, ...own }))
      const nginx = await startNginx(join(fixture.path(), 'nginx'), [first.url, second.url])
      onTestFinished(() => nginx.stop())
      const authorization = `Bearer ${token}`
      const api = async (method: string, url: string, body: object = {}) => {
        const headers = { authorization, 'content-type': 'application/json', 'if-match': '*' }
        const sent = method === 'DELETE' ? {} : { body: JSON.stringify(body) }
        const response = await nginx.send(url, headers, { method, ...sent })
        expect(response.status, response.body).toBeLessThan(300)
        return response.body
      }
      const submit = (
        url: string,
        fields: Record<string, string>,
        headers = {},
        localAddress = '127.0.0.1',
      ) =>
        nginx.send(
          url,
          {
            'content-type': 'application/x-www-form-urlencoded',
            origin: env.RINGPOST_URL,
            ...headers,
          },
          { body: new URLSearchParams(fields).toString(), localAddress },
        )
      const waitForHit = (url: string, headers = {}) =>
        until(`${url} is cached`, patiently.timeout, async () => {
          const response = await nginx.send(url, headers)
          const isShared =
            response.headers['cache-control']?.endsWith(`s-maxage=${seconds}`) === true
          return isShared && response.cache === 'HIT' && response
        })
      return { first, second, nginx, post, purgePort, authorization, api, submit, waitForHit }
    }

    test('shares public pages, never shares personal ones, and is purged by a webhook', async () => {
      const { first, nginx, post, purgePort, authorization, api, submit, waitForHit } =
        await setUp(3_600)
      await runInProcess(['author', 'add', 'ada', '--role', 'admin'], first.env, {
        input: `${password}\n`,
      })
      await runInProcess(['site', 'add', 'garden', '--url', 'https://garden.example'], first.env)
      const readCookies = ({ headers }: Awaited<ReturnType<typeof submit>>) => ({
        cookie: (headers['set-cookie'] ?? []).map((line) => line.split(';')[0]).join('; '),
      })

      // A signed-in user neither fills nor reads the cache.
      const session = readCookies(await submit('/admin/login', { name: 'ada', password }))
      const editLink = `/admin/posts/${post.id}`
      expect((await nginx.send(path, session)).body).toContain(editLink)
      const shared = await waitForHit(path)
      expect(shared.body).not.toContain(editLink)
      expect(shared.headers.vary).toBe('accept-encoding, cookie, authorization')
      expect((await nginx.send(path, session)).body).toContain(editLink)
      expect((await nginx.send(path, { authorization })).cache).toBe('BYPASS')

      // Two visitors use the form of one cached page. Each sees only their own held comment.
      const ticket = /name="ticket" value="([^"]+)"/.exec(shared.body)![1]!
      const comment = (author: string, headers = {}, from?: string) =>
        submit(`${path}/comments`, { ticket, author, body: `Written by ${author}` }, headers, from)
      const visitors = { Bea: await comment('Bea'), Cem: await comment('Cem') }
      for (const [author, response] of Object.entries(visitors)) {
        const read = async () =>
          (await nginx.send(path, readCookies(response))).body.match(/Written by \w+/g)
        await expect
          .poll(async () => new Set(await read()), patiently)
          .toEqual(new Set([`Written by ${author}`]))
      }

      const draft = JSON.parse(
        await api('POST', '/api/posts', { title: 'Draft', body: 'Text.', status: 'draft' }),
      ) as { id: string }
      const editor = await nginx.send(`/admin/posts/${draft.id}`, session)
      for (const url of [
        `${path}?comment=held`,
        /\/preview\/\w+\?key=[\w.-]+/.exec(editor.body)![0],
        '/admin/login',
        '/api/posts',
        '/readyz',
      ]) {
        expect((await nginx.send(url)).status, url).toBe(200)
        expect((await nginx.send(url)).cache, url).not.toBe('HIT')
      }

      // Unrelated cookies and languages share one copy, and encodings do not mix.
      for (let n = 0; n < 200; n++) {
        const headers = { cookie: `_ga=${n}`, 'accept-language': `de;q=0.${n}` }
        expect(await nginx.send(path, headers)).toMatchObject({ cache: 'HIT', body: shared.body })
      }
      expect(
        (await waitForHit(path, { 'accept-encoding': 'gzip' })).headers['content-encoding'],
      ).toBe('gzip')
      expect((await nginx.send(path, { 'accept-encoding': 'gzip;q=0' })).body).toBe(shared.body)
      expect((await nginx.send('/metrics')).status).toBe(404)

      // Rate limits apply to the client's IP address, whatever the client claims.
      let sent = 0
      const flood = async () =>
        (await comment(`Bot${++sent}`, { 'x-forwarded-for': `192.0.2.${sent % 250}` })).status
      await expect.poll(flood, { ...patiently, interval: 1 }).toBe(429)
      expect(sent).toBeLessThan(250)
      for (let n = 2; n < 8; n++)
        expect((await comment(`Dan${n}`, {}, `127.0.0.${n}`)).status).toBe(303)

      // Each site has its own pages.
      const garden = { host: 'garden.example' }
      await expect
        .poll(async () => (await nginx.send(`/?n=${++sent}`, garden)).body, patiently)
        .toContain('https://garden.example')
      expect((await nginx.send(path, garden)).body).not.toContain('Boats')

      const hook = { url: `http://127.0.0.1:${purgePort}/`, events: ['post.deleted'] }
      const { secret } = JSON.parse(await api('POST', '/api/webhooks', hook)) as { secret: string }
      const receiver = fixture.remember(
        run(
          [nginx.pageCache],
          { WEBHOOK_SECRETS: secret, PORT: purgePort },
          { script: purgeScript },
        ),
      )
      await expect.poll(receiver.output, patiently).toContain('Listening')
      expect((await fetch(hook.url, { method: 'POST', body: '{}' })).status).toBe(401)
      const pages = [path, '/', '/feed.atom']
      for (const url of pages) expect((await waitForHit(url)).body).toContain('Boats')
      await api('PATCH', `/api/posts/${post.id}`, { status: 'draft' })
      for (const url of pages)
        await expect
          .poll(async () => (await nginx.send(url)).body, patiently)
          .not.toContain('Boats')
    })

    test('retracted content expires without a purge, and does not return during an outage', async () => {
      const { first, second, nginx, post, authorization, api, waitForHit } = await setUp(1)
      const file = Buffer.from(`%PDF-1.4\n${'x'.repeat(2_000_000)}`)
      const upload = await nginx.send(
        '/api/media?name=a.pdf',
        { authorization, 'content-type': 'application/pdf' },
        { body: file },
      )
      expect(upload.status, upload.body).toBe(201)
      const media = new URL((JSON.parse(upload.body) as { url: string }).url, first.url).pathname
      expect((await waitForHit(media)).body).toHaveLength(file.length)
      expect(await nginx.send(media, { range: 'bytes=0-3' })).toMatchObject({
        status: 206,
        body: '%PDF',
      })
      await waitForHit(path)
      await waitForHit('/feed.atom')

      await api('DELETE', `/api${media}`)
      await api('PATCH', `/api/posts/${post.id}`, { status: 'draft' })
      for (const url of [media, path])
        await expect.poll(async () => (await nginx.send(url)).status, patiently).toBe(404)
      // The documented limit: twice the configured time, plus nginx's rounding to seconds.
      await sleep(3_000)
      for (const url of [media, path]) {
        const responses = await Promise.all(Array.from({ length: 20 }, () => nginx.send(url)))
        expect(responses.map(({ status }) => status)).not.toContain(200)
      }

      // The first server holds the store. The second serves its own cached page, which nginx must not store.
      const otherPath = '/posts/other'
      await expect
        .poll(async () => (await fetch(second.url + otherPath)).status, patiently)
        .toBe(200)
      await first.kill()
      await expect
        .poll(() => nginx.send(otherPath), patiently)
        .toMatchObject({ status: 200, headers: { 'ringpost-stale': '1' } })
      expect((await nginx.send(otherPath)).cache).not.toBe('HIT')
      await second.kill()
      expect((await nginx.send('/feed.atom')).status).toBe(502)
      // The 404 may still be cached.
      expect((await nginx.send(media)).status).toBeOneOf([404, 502])
    })
  },
)
