/** Hosting several sites on one server. */
import { request } from 'node:http'
import { describe, expect, test } from 'vitest'

import { activeSitesMax } from '../../src/assembly/server/sites/active-sites.ts'
import { FormBrowser } from '../support/form-browser.ts'
import { blogOn } from '../support/open-blog.ts'
import { connect } from '../support/riak-client.ts'
import {
  createToken,
  openNode,
  serve,
  stage,
  until,
  type RunningServer,
} from '../support/program.ts'
import { runInProcess } from '../support/run-in-process.ts'
import { writeTemplates } from '../support/template-folder.ts'
import { metricsHeaders, metricsToken } from '../support/metrics-token.ts'

const password = 'a few good words'

/** Sends a GET request with the given `Host` header. */
function getWithHost(
  server: RunningServer,
  host: string,
  path = '/',
): Promise<{ status: number; text: string }> {
  return new Promise((resolve, reject) => {
    const outgoing = request(`${server.url}${path}`, { headers: { host } }, (response) => {
      let text = ''
      response.setEncoding('utf8').on('data', (chunk: string) => (text += chunk))
      response.on('end', () => resolve({ status: response.statusCode ?? 0, text }))
    })
    outgoing.on('error', reject).end()
  })
}

describe('several sites on one server', () => {
  const { env, remember } = stage('sites')

  test('a site added at run time has separate content and accounts and survives eviction; unknown hosts get 421', async () => {
    const server = remember(
      await serve(
        {
          ...env(),
          RINGPOST_URL: 'http://first.test',
          RINGPOST_METRICS_TOKEN: metricsToken,
          TRUST_PROXY: '1',
          RINGPOST_TEMPLATES: writeTemplates({ 'footer.liquid': 'Acme Ltd' }),
        },
        openNode,
      ),
    )
    const runCommand = async (args: readonly string[], input = ''): Promise<string> => {
      const { code, output } = await runInProcess(args, server.env, { input })
      expect(code, output).toBe(0)
      return output
    }
    expect((await getWithHost(server, 'garden.test')).status).toBe(200)

    await runCommand(['site', 'add', 'garden', '--url', 'http://garden.test'])
    await until('an unknown host gets 421', 20_000, async () => {
      return (await getWithHost(server, 'other.test')).status === 421
    })
    expect((await getWithHost(server, 'first.test')).text).toContain('<title>Ringpost')
    for (const site of ['blog', 'garden']) {
      const commandOutput = await runCommand([
        'settings',
        'set',
        'title',
        `The ${site}`,
        '--site',
        site,
      ])
      expect(commandOutput).not.toContain('is not served yet')
      await runCommand(['author', 'add', 'ada', '--role', 'admin', '--site', site], `${password}\n`)
    }
    const mistyped = await runInProcess(['author', 'list', '--site', 'gradn'], server.env)
    expect([mistyped.code, mistyped.output]).toEqual([
      2,
      expect.stringContaining('available sites: blog, garden'),
    ])
    const token = await createToken({ ...server.env, RINGPOST_SITE: 'garden' })
    const post = (host: string): Promise<Response> =>
      fetch(`${server.url}/api/posts`, {
        method: 'POST',
        headers: {
          authorization: `Bearer ${token}`,
          'content-type': 'application/json',
          'x-forwarded-host': host,
        },
        body: JSON.stringify({ title: 'Roses', slug: 'roses', body: 'Red.', status: 'published' }),
      })
    expect((await post('first.test')).status).toBe(401)
    expect((await post('garden.test')).status).toBe(201)
    expect((await getWithHost(server, 'garden.test', '/posts/roses')).text).toContain('The garden')
    expect((await getWithHost(server, 'first.test', '/posts/roses')).status).toBe(404)
    expect((await getWithHost(server, 'first.test')).text).toContain('Acme Ltd')
    expect((await getWithHost(server, 'garden.test')).text).not.toContain('Acme Ltd')

    // Send the same cookies to both sites through a simulated proxy.
    const cookies = new Map<string, string>()
    const at = (host: string): FormBrowser =>
      new FormBrowser(server.url, cookies, { 'x-forwarded-host': host })
    expect((await at('garden.test').post('/admin/login', { name: 'ada', password })).status).toBe(
      303,
    )
    expect((await at('garden.test').get('/admin')).status).toBe(200)
    expect((await at('first.test').get('/admin')).status).toBe(303)

    // Exceed the limit on loaded sites, so that the first ones are evicted and later reloaded.
    const riak = await connect([`127.0.0.1:${server.pbPort}`])
    const { otherSites } = await blogOn(riak)
    const names = Array.from({ length: activeSitesMax + 3 }, (_, at) => `s${at}`)
    for (const name of names) await otherSites.add({ name, url: `http://${name}.test` }, 'ada')
    await until('the last site is served', 20_000, async () => {
      return (await getWithHost(server, `${names.at(-1)}.test`)).status === 200
    })
    for (const name of names) {
      expect((await getWithHost(server, `${name}.test`)).text).toContain(`<title>${name}`)
    }
    const metrics = await (await fetch(`${server.url}/metrics`, { headers: metricsHeaders })).text()
    expect(metrics).toContain(`\nringpost_sites ${names.length + 2}\n`)
    expect(metrics).toContain(`\nringpost_sites_awake ${activeSitesMax + 1}\n`)
    expect((await getWithHost(server, 'garden.test', '/posts/roses')).text).toContain('The garden')
    expect((await at('garden.test').get('/admin')).status).toBe(200)

    const removed = await runCommand(['site', 'remove', 'garden'])
    expect(removed).toContain('The data of garden is not deleted')
    await until('the removed site gets 421', 20_000, async () => {
      return (await getWithHost(server, 'garden.test')).status === 421
    })
    expect(await server.kill('SIGTERM')).toBe(0)
  }, 240_000)
})
