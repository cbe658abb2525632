/**
 * Two servers host three sites on five nodes. During a partition, both sides edit a syndicated post and one withdraws
 * another. Afterwards, all pages, feeds and graphs must match.
 *
 * The default run covers this in-process in `test/integration/syndication-partition.test.ts`.
 */
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { FormBrowser } from '../support/form-browser.ts'
import {
  createToken,
  freeBasePort,
  run,
  runToEnd,
  serve,
  stage,
  until,
} from '../support/program.ts'
import type { RunningServer } from '../support/program.ts'
import { isFullRun } from '../support/rounds.ts'

const password = 'a few good words'
const sites = ['first', 'garden', 'kitchen'] as const
const paths = [
  ...['/', '/tags/green', '/feed.atom', '/feed.rss', '/posts/roses', '/posts/tulips'],
  '/api/graph?from=post:roses&depth=2',
]

describe.runIf(isFullRun)('syndicated posts during a network partition', () => {
  const { path, env, remember } = stage('library')

  test('converge after edits and a withdrawal on different sides', async () => {
    const base = await freeBasePort()
    const args = ['--nodes', '5', '--base-port', String(base), '--timers', 'laboratory']
    const nodes = remember(run(['riak', 'start', ...args], env()))
    await until('the nodes form a cluster', 120_000, () => /form one cluster/.test(nodes.output()))
    const open = async (name: string, port: number): Promise<RunningServer> =>
      remember(
        await serve({
          RIAK_NODES: `127.0.0.1:${port}`,
          RINGPOST_DATA: join(path(), name),
          RINGPOST_URL: 'http://first.test',
          SESSION_SECRET: 'a secret of thirty-two characters!!',
          TRUST_PROXY: '1',
        }),
      )
    const [north, south] = [await open('north', base + 17), await open('south', base + 57)]
    const runCommand = async (commandArgs: readonly string[], input = ''): Promise<string> => {
      const { code, output } = await runToEnd(commandArgs, north.env, { input })
      expect(code, output).toBe(0)
      return output
    }
    for (const name of ['garden', 'kitchen']) {
      await runCommand(['site', 'add', name, '--url', `http://${name}.test`])
    }
    for (const name of ['blog', 'garden', 'kitchen']) {
      await runCommand(['author', 'add', 'ada', '--role', 'admin', '--site', name], `${password}\n`)
    }
    const read = async (server: RunningServer, site: string, at: string): Promise<string> => {
      const response = await fetch(server.url + at, {
        headers: { 'x-forwarded-host': `${site}.test` },
      })
      return `${response.status} ${await response.text()}`
    }
    for (const server of [north, south]) {
      await until('all sites are served', 30_000, async () =>
        (await read(server, 'kitchen', '/')).startsWith('200'),
      )
    }
    const token = await createToken(north.env)
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
    const api = async (server: RunningServer, method: string, id: string, body: object) => {
      const response = await fetch(`${server.url}/api/posts${id}`, {
        method,
        headers: { ...headers, 'if-match': '*', 'x-forwarded-host': 'first.test' },
        body: JSON.stringify(body),
      })
      expect(response.ok, await response.clone().text()).toBe(true)
      return (await response.json()) as { readonly id: string; readonly revision: string }
    }
    const write = (title: string) =>
      api(north, 'POST', '', { title, body: 'One.\n\nTwo.', tags: ['green'], status: 'published' })
    const [roses, tulips] = [await write('Roses'), await write('Tulips')]
    // Make the south server cache the token, because all three of its replicas may end up on the other side.
    await api(south, 'PATCH', `/${roses.id}`, { title: 'Roses' })
    for (const site of ['garden', 'kitchen']) {
      const browser = new FormBrowser(north.url, new Map(), { 'x-forwarded-host': `${site}.test` })
      expect((await browser.post('/admin/login', { name: 'ada', password })).status).toBe(303)
      for (const { id } of [roses, tulips]) {
        const syndicated = await browser.post('/admin/library', { site: 'blog', post: id })
        expect(syndicated.status, await syndicated.text()).toBe(303)
      }
    }
    const editor = new FormBrowser(north.url, new Map(), { 'x-forwarded-host': 'first.test' })
    expect((await editor.post('/admin/login', { name: 'ada', password })).status).toBe(303)
    // Signing in does not cache the session, whose replicas may also end up on the other side.
    expect((await editor.get('/admin')).status).toBe(200)

    const riak = (...commandArgs: string[]) => runToEnd(['riak', ...commandArgs], env())
    expect((await riak('partition', '1,2', '--', '3,4,5')).code).toBe(0)
    await api(north, 'PATCH', `/${roses.id}`, { body: 'One, north.\n\nTwo.' })
    await api(south, 'PATCH', `/${roses.id}`, { body: 'One.\n\nTwo, south.' })
    await api(south, 'PATCH', `/${tulips.id}`, { body: 'Corrected.' })
    const form = { title: 'Tulips', body: 'One.\n\nTwo.', tags: 'green', slug: 'tulips' }
    const withdrawn = await editor.post(`/admin/posts/${tulips.id}`, {
      ...form,
      kind: 'post',
      was: tulips.revision,
      copy: '',
      do: 'withdraw',
    })
    expect(withdrawn.status, await withdrawn.text()).toBe(303)
    expect((await riak('heal')).code).toBe(0)

    const readAllPages = (server: RunningServer): Promise<readonly string[]> =>
      Promise.all(sites.flatMap((site) => paths.map((at) => read(server, site, at))))
    const convergedPages = await until('both servers show all edits', 300_000, async () => {
      const [one, other] = [await readAllPages(north), await readAllPages(south)]
      const isConverged = one.every((page, at) => page === other[at])
      // Both servers can agree on a page that lacks an edit while that awaits handoff.
      const hasAllEdits = sites.every((_, at) => {
        const [edited = '', gone = ''] = one.slice(at * paths.length + 4)
        return /One, north\..*Two, south\./s.test(edited) && gone.startsWith('410')
      })
      return isConverged && hasAllEdits && one
    })
    for (const [at] of sites.entries()) {
      const pages = convergedPages.slice(at * paths.length, (at + 1) * paths.length)
      expect(pages[4]).toContain('One, north.')
      expect(pages[4]).toContain('Two, south.')
      expect(pages[5]).toMatch(/^410/)
      for (const page of pages.toSpliced(5, 1)) expect(page).not.toContain('Tulips')
      expect(pages[6]).toContain('/posts/roses')
    }
    for (const name of ['blog', 'garden', 'kitchen']) {
      await until('index verify finds no differences', 120_000, async () => {
        return (await runToEnd(['index', 'verify', '--site', name], north.env)).code === 0
      })
    }
  }, 900_000)
})
