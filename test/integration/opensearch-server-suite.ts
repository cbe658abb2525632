/** The built server and its commands on OpenSearch. */

import { mkdirSync } from 'node:fs'
import { join } from 'node:path'

import { describe, expect, onTestFinished, test } from 'vitest'

import { readEnvironment } from '../../src/assembly/startup/environment.ts'
import { checkSearch } from '../../src/cli/commands/checks/search.ts'
import { createAuthority } from '../support/certificates.ts'
import type { OpenSearchNode } from '../support/opensearch-node.ts'
import { startOpenSearchProxy } from '../support/opensearch-proxy.ts'
import { createPost, createToken, runToEnd, serve, stage, until } from '../support/program.ts'
import { realClock } from '../support/real-clock.ts'
import { isFullRun } from '../support/rounds.ts'

const waitMs = 180_000

async function search(
  url: string,
  query: string,
): Promise<{ titles: readonly string[]; total: number }> {
  const response = await fetch(`${url}/api/search?limit=100&q=${query}`)
  const { posts, total, isWhole } = (await response.json()) as {
    posts: { title: string }[]
    total: number
    isWhole: boolean
  }
  expect([response.status, isWhole]).toEqual([200, true])
  return { titles: posts.map(({ title }) => title), total }
}

const waitForTotal = (url: string, query: string, total: number) =>
  until(`"${query}" has ${total} matches`, waitMs, async () => {
    const found = await search(url, query)
    return found.total === total && found
  })

async function runDoctor(
  env: Readonly<Record<string, string>>,
): Promise<{ findings: readonly string[]; output: string }> {
  const { stdout, output } = await runToEnd(['doctor', '--json'], env)
  const { findings } = JSON.parse(stdout) as {
    findings: { check: string; state: string; what: string; advice?: string }[]
  }
  return {
    output,
    findings: findings
      .filter(({ check }) => check === 'search')
      .map(({ state, what, advice = '' }) => `${state}: ${what}; ${advice}`),
  }
}

export function describeServerOnOpenSearch(getNode: () => OpenSearchNode): void {
  describe('the built server', () => {
    const fixture = stage('opensearch')

    test('uses TLS and a password that it never prints, accepts changes while OpenSearch is down, and then equals a rebuild', async () => {
      const folder = join(fixture.path(), 'certificates')
      mkdirSync(folder)
      const certificate = createAuthority(folder).issue('localhost')
      const proxy = await startOpenSearchProxy(getNode().url, {
        ...certificate,
        login: 'blog:k1ng@fisher',
      })
      onTestFinished(() => proxy.close())
      // CI drops connections instead of killing the node, whose restart takes longer than the rest of the test.
      const node = isFullRun
        ? getNode()
        : {
            kill: async () => void (proxy.intercept = () => 'down'),
            restart: async () => void (proxy.intercept = () => undefined),
          }
      const urlWith = (password: string) => ({
        RINGPOST_SEARCH_URL: `https://blog:${password}@localhost:${proxy.port}`,
      })
      const env = {
        ...fixture.env(),
        ...urlWith('k1ng%40fisher'),
        NODE_EXTRA_CA_CERTS: join(folder, 'ca.pem'),
      }
      const debug = { ...env, LOG_LEVEL: 'debug' }
      const token = await createToken(env)
      const { url, output } = fixture.remember(await serve(debug))
      const posts = []
      for (let n = 0; n < 6; n++)
        posts.push(
          await createPost(url, token, { title: `Post ${n}`, body: 'otter '.repeat(n + 1) }),
        )
      const [edited = '', unpublished = '', erased = ''] = posts.map(({ id }) => id)
      await waitForTotal(url, 'otter', 6)
      const patch = async (id: string, fields: object): Promise<void> => {
        const headers = {
          authorization: `Bearer ${token}`,
          'content-type': 'application/json',
          'if-match': '*',
        }
        const response = await fetch(`${url}/api/posts/${id}`, {
          method: 'PATCH',
          headers,
          body: JSON.stringify(fields),
        })
        expect(response.status).toBe(200)
      }

      await patch(edited, { body: 'badger' })
      await node.kill()
      await patch(edited, { body: 'heron' })
      await patch(unpublished, { status: 'draft' })
      const erasure = await runToEnd(['erase', 'post', erased, '--yes'], env)
      expect(erasure.stdout).toContain('Erasure pending')
      expect(erasure.output).toContain('OpenSearch accepts no writes')
      const page = await fetch(`${url}/search?q=otter`)
      expect([page.status, page.headers.has('retry-after')]).toEqual([503, true])
      expect(await page.text()).toContain('Search is temporarily unavailable')
      expect((await fetch(url)).status).toBe(200)
      expect((await runDoctor(env)).findings).toEqual([
        expect.stringMatching(/^wrong: search is unavailable: cannot reach OpenSearch/),
      ])
      await until('the outage is logged', waitMs, () => output().includes('search indexing failed'))

      await node.restart()
      const caughtUp = [await waitForTotal(url, 'otter', 3), await waitForTotal(url, 'heron', 1)]
      await until('the erasure is complete', waitMs, async () => {
        await runToEnd(['erase', 'again'], env)
        return !(await runToEnd(['erase', 'list'], env)).stdout.includes('pending')
      })
      const rebuild = await runToEnd(['index', 'rebuild'], env)
      expect(rebuild.output).toContain('4 posts in the new search index')
      expect([await waitForTotal(url, 'otter', 3), await waitForTotal(url, 'heron', 1)]).toEqual(
        caughtUp,
      )
      expect((await runDoctor(env)).findings).toEqual([
        expect.stringMatching(/^ok: .* has 4 posts/),
      ])

      // This process does not trust the certificate.
      const badCertificate = JSON.stringify(
        await checkSearch(readEnvironment(env), { clock: realClock() }),
      )
      expect(badCertificate).toContain('NODE_EXTRA_CA_CERTS')
      const badPassword = await runDoctor({ ...debug, ...urlWith('k1ngs') })
      expect(badPassword.findings).toEqual([
        expect.stringContaining('check the username and password'),
      ])
      expect(output() + erasure.output + badCertificate + badPassword.output).not.toMatch(
        /k1ng|YmxvZzp/,
      )
    })
  })
}
