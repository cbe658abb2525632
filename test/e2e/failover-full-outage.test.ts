/** A server process survives outages of its only node. `simulator/full-outage.test.ts` checks its responses. */
import { readdirSync, readlinkSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import {
  createPost,
  createToken,
  freeBasePort,
  residentMb,
  run,
  serve,
  stage,
  until,
} from '../support/program.ts'
import { isFullRun } from '../support/rounds.ts'

/** The recovery target. The measured time is logged. */
const recoveryTargetMs = 5_000

/** Set `FAILOVER_ROUNDS=1000` for a longer run. */
const rounds = Number(process.env['FAILOVER_ROUNDS'] ?? 100)
const warmUp = Math.floor(rounds / 5)
/** Leaking one connection or its buffers per round would exceed these limits over 80 rounds. */
const leakedSocketsMax = 20
const leakMbMax = 64

describe('outage of all nodes', () => {
  const sandbox = stage('all-gone')

  async function startBlog() {
    const base = await freeBasePort()
    const address = `127.0.0.1:${base + 17}`
    const startNode = async () => {
      const args = ['riak', 'start', '--riak-open', '--base-port', String(base)]
      const started = sandbox.remember(run(args, sandbox.env()))
      await until('the node is up', 60_000, () => started.stdout().includes(address))
      return started
    }
    let node = await startNode()
    const env = {
      RIAK_NODES: address,
      RINGPOST_DATA: join(sandbox.path(), 'blog'),
      SESSION_SECRET: 'a secret of thirty-two characters!!',
    }
    const server = sandbox.remember(await serve(env))
    const token = await createToken(env)
    const { slug } = await createPost(server.url, token, { title: 'Before' })
    return {
      server,
      slug,
      write: (title: string, key: string) =>
        fetch(`${server.url}/api/posts`, {
          method: 'POST',
          headers: {
            authorization: `Bearer ${token}`,
            'content-type': 'application/json',
            'idempotency-key': key,
          },
          body: JSON.stringify({ title, body: 'Text.', status: 'published' }),
        }),
      killNode: () => node.kill(),
      restartNode: async () => void (node = await startNode()),
    }
  }

  test('the server process stays alive and accepts writes again', async () => {
    const blog = await startBlog()
    const { url, child } = blog.server
    await blog.killNode()
    await until(
      '/readyz returns 503',
      10_000,
      async () => (await fetch(`${url}/readyz`)).status === 503,
    )
    expect((await blog.write('During', 'key')).status).toBe(503)
    await blog.restartNode()
    await until('a write succeeds', 30_000, async () => (await blog.write('During', 'key')).ok)
    expect(child.exitCode).toBe(null)
    await blog.server.kill('SIGTERM')
  })

  // `integration/riak/repeated-outages.test.ts` checks the client alone for the same leaks.
  test.runIf(isFullRun)(
    `leaks no sockets or memory over ${rounds} outages, measured after the first ${warmUp}`,
    async () => {
      const blog = await startBlog()
      const { url, child } = blog.server
      const pid = child.pid ?? 0
      const { slug } = blog
      await (await fetch(`${url}/posts/${slug}`)).text()
      const recoveryTimes: number[] = []
      const samples: { readonly sockets: number; readonly mb: number }[] = []
      for (let n = 1; n <= rounds; n++) {
        await blog.killNode()
        const [stalePage, rejected] = await Promise.all([
          fetch(`${url}/posts/${slug}`, { headers: { cookie: 'ringpost_x=1' } }),
          blog.write(`Round ${n}`, `round-${n}`),
        ])
        expect([n, stalePage.status, stalePage.headers.get('ringpost-stale')]).toEqual([
          n,
          200,
          '1',
        ])
        expect([n, rejected.status, rejected.headers.has('retry-after')]).toEqual([n, 503, true])
        await Promise.all([stalePage.arrayBuffer(), rejected.arrayBuffer()])
        await blog.restartNode()
        const startedAt = performance.now()
        await until(`round ${n}: a write succeeds`, 30_000, async () => {
          const response = await blog.write(`Round ${n}`, `round-${n}`)
          await response.arrayBuffer()
          return response.status === 201
        })
        recoveryTimes.push(performance.now() - startedAt)
        if (n === warmUp || n === rounds) samples.push(await measureIdleUsage(pid))
      }
      const sorted = recoveryTimes.toSorted((a, b) => a - b)
      console.log(
        `${rounds} rounds: back to writing in p50 ${Math.round(sorted[rounds >> 1] ?? 0)} ms, longest ` +
          `${Math.round(sorted.at(-1) ?? 0)} ms; at rest after ${warmUp} and ${rounds}: ${JSON.stringify(samples)}`,
      )
      const [early, late] = samples
      expect(child.exitCode).toBe(null)
      expect(late?.sockets).toBeLessThan((early?.sockets ?? 0) + leakedSocketsMax)
      expect(late?.mb).toBeLessThan((early?.mb ?? 0) + leakMbMax)
      expect(Math.max(...recoveryTimes)).toBeLessThan(recoveryTargetMs)
      const listed = await until('all posts are listed', 60_000, async () => {
        const response = await fetch(`${url}/api/posts?view=summary&limit=${rounds}`)
        const { posts } = (await response.json()) as { posts: { title: string }[] }
        const titles = posts.map(({ title }) => title).filter((title) => title.startsWith('Round'))
        return titles.length >= rounds - 1 && titles
      })
      expect(new Set(listed).size).toBe(listed.length)
      await blog.server.kill('SIGTERM')
    },
  )
})

/** Measures sockets and memory once they are stable in the idle process. */
async function measureIdleUsage(
  pid: number,
): Promise<{ readonly sockets: number; readonly mb: number }> {
  const sample = (): { sockets: number; mb: number } => {
    const folder = `/proc/${pid}/fd`
    const open = readdirSync(folder).flatMap((fd) => {
      try {
        return [readlinkSync(`${folder}/${fd}`)]
      } catch {
        return []
      }
    })
    const sockets = open.filter((target) => target.startsWith('socket:')).length
    return { sockets, mb: Math.round(residentMb(pid)) }
  }
  let last = sample()
  await until('resource usage is stable', 30_000, async () => {
    await new Promise((later) => setTimeout(later, 2_000))
    const now = sample()
    const isSame = now.sockets === last.sockets && Math.abs(now.mb - last.mb) <= 2
    last = now
    return isSame
  })
  return last
}
