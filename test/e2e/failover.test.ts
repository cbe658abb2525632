/**
 * One of three nodes fails and recovers in several ways while `ringpost serve` is under load. No write may be rejected
 * while a node can store it, no acknowledged write may be lost, and a false "not found" must never become a 404.
 *
 * The nodes are embedded. `npm run test:live` covers real clusters.
 */
import { describe, expect, test } from 'vitest'
import { Traffic, findMissingWrites } from '../support/blog-traffic.ts'
import { stage, until } from '../support/program.ts'
import { isFullRun } from '../support/rounds.ts'
import { openClusterBlog, publish } from '../support/cluster-blog.ts'

const sleep = (ms: number): Promise<void> => new Promise((isDone) => setTimeout(isDone, ms))

describe('failure of one of three nodes', () => {
  const sandbox = stage('failover')

  // `integration/riak/nodes.test.ts`, `simulator/slow-cluster.test.ts` and the simulator cover each of these faults.
  test.runIf(isFullRun)(
    'a stopped, killed, hung or slow node causes no 404s and no rejected or lost writes',
    async () => {
      const { cluster, server, token } = await openClusterBlog(sandbox, {
        falseShare: 0.1,
        recoveryMs: 3_000,
      })
      const traffic = new Traffic({ url: server.url, token, readers: 4, writePauseMs: 60 })
      await traffic.prepare()
      traffic.start()
      const phases: string[] = []
      const runPhase = async (phase: string, ms: number): Promise<void> => {
        phases.push(phase)
        traffic.phase(phase)
        await sleep(ms)
        // A write delayed by a hung node may still be in flight.
        await until(`${phase}: a write succeeds`, 20_000, () =>
          Promise.resolve(traffic.writesOf(phase).taken > 0),
        )
      }
      await runPhase('healthy', 3_000)
      await cluster.stop(2)
      await runPhase('one stopped', 3_000)
      await cluster.start(2)
      await runPhase('back from a stop', 4_000)
      await cluster.kill(1)
      await runPhase('one killed', 3_000)
      await cluster.start(1)
      await runPhase('back from a kill', 3_500)
      cluster.freeze(0)
      await runPhase('one hung', 5_000)
      await cluster.thaw(0)
      await runPhase('back from a hang', 2_000)
      cluster.delay(1, 150)
      await runPhase('one slow (150 ms each way)', 3_000)
      cluster.delay(1, 0)
      await runPhase('healthy again', 1_500)
      await traffic.stop()
      console.log(traffic.report())
      console.log(`false not-found responses: ${cluster.falseNotFounds}`)

      expect(traffic.broken).toEqual([])
      expect(server.child.exitCode).toBe(null)
      for (const phase of phases) {
        expect(traffic.writesOf(phase).taken, phase).toBeGreaterThan(0)
        expect(traffic.writesOf(phase).refused, `${phase}: rejected writes`).toBe(0)
      }
      expect(cluster.falseNotFounds).toBeGreaterThan(0)
      const startedAt = performance.now()
      await until('every acknowledged write is readable and listed once', 120_000, async () => {
        const missing = await findMissingWrites(server.url, traffic.acknowledged)
        if (missing.length > 0) throw new Error(missing.slice(0, 20).join('\n'))
        return true
      })
      const comments = traffic.acknowledged.flatMap((post) => post.comments).length
      console.log(
        `${traffic.acknowledged.length} posts and ${comments} comments acknowledged, all found ` +
          `${Math.round(performance.now() - startedAt)} ms after the end`,
      )
      await server.kill('SIGTERM')
    },
  )

  test('false not-found responses cause no empty pages or 404s when a node outside RIAK_NODES stops', async () => {
    const { cluster, server, token } = await openClusterBlog(sandbox, {
      falseShare: 1,
      known: 2,
    })
    const title = 'Here before the loss'
    const paths = [
      '/',
      '/archive',
      '/tags/story',
      '/feed.atom',
      `/posts/${await publish(server.url, token, title)}`,
    ]
    const badResponses: string[] = []
    let responsesInOutage = 0
    let isDone = false
    const read = async (path: string): Promise<void> => {
      while (!isDone) {
        const response = await fetch(server.url + path, { headers: { cookie: 'ringpost_x=1' } })
        const text = await response.text()
        if (cluster.falseNotFounds > 0) responsesInOutage++
        if (response.status === 503) continue
        if (response.status !== 200 || !text.includes(path === '/archive' ? '1 post' : title))
          badResponses.push(`${path}: ${response.status}`)
      }
    }
    const readers = paths.map(read)
    // Refresh the server's view of the ring just before it becomes outdated.
    expect((await fetch(`${server.url}/posts/nothing`)).status).toBe(404)
    await cluster.stop(2)
    await until('pages are read after false not-found responses', 20_000, () =>
      Promise.resolve(responsesInOutage > 100),
    )
    isDone = true
    await Promise.all(readers)
    expect(badResponses).toEqual([])
    await server.kill('SIGTERM')
  })
})
