/**
 * One of three nodes fails and recovers in several ways while `ringpost serve` is under load. No write may be rejected
 * while a node can store it, no acknowledged write may be lost, and a false "not found" must never become a 404.
 *
 * The nodes are mocks (`support/riak-trio.ts`). `npm run test:live` covers real clusters.
 */
import { describe, expect, test } from 'vitest'
import { Traffic, findMissingWrites } from '../support/blog-traffic.ts'
import { stage, until } from '../support/program.ts'
import { isFullRun } from '../support/rounds.ts'
import { openTrioBlog, publish } from '../support/trio-blog.ts'

const sleep = (ms: number): Promise<void> => new Promise((isDone) => setTimeout(isDone, ms))

describe('failure of one of three nodes', () => {
  const sandbox = stage('failover')

  // `integration/riak/nodes.test.ts`, `simulator/slow-cluster.test.ts` and the simulator cover each of these faults.
  test.runIf(isFullRun)(
    'a stopped, killed, hung or slow node causes no 404s and no rejected or lost writes',
    async () => {
      const { trio, server, token } = await openTrioBlog(sandbox, { seed: 4, returnMs: 3_000 })
      const traffic = new Traffic({ url: server.url, token, readers: 4, writePauseMs: 60 })
      await traffic.prepare()
      traffic.start()
      const [one, two, three] = trio.nodes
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
      await three.stop()
      await runPhase('one stopped', 3_000)
      await three.recover()
      await runPhase('back from a stop', 4_000)
      await two.kill()
      await runPhase('one killed', 3_000)
      await two.recover()
      await runPhase('back from a kill', 3_500)
      one.freeze()
      await runPhase('one hung', 5_000)
      await one.recover()
      await runPhase('back from a hang', 2_000)
      two.slow(150)
      await runPhase('one slow (150 ms each way)', 3_000)
      two.slow(0)
      await runPhase('healthy again', 1_500)
      await traffic.stop()
      console.log(traffic.report())
      console.log(`misbehaved: ${JSON.stringify(trio.faultCounts)}`)

      expect(traffic.broken).toEqual([])
      expect(server.child.exitCode).toBe(null)
      for (const phase of phases) {
        expect(traffic.writesOf(phase).taken, phase).toBeGreaterThan(0)
        expect(traffic.writesOf(phase).refused, `${phase}: rejected writes`).toBe(0)
      }
      expect(trio.faultCounts.notFound).toBeGreaterThan(0)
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
      await trio.close()
    },
  )

  test('false not-found responses cause no empty pages or 404s when a node outside RIAK_NODES stops', async () => {
    const { trio, server, token } = await openTrioBlog(sandbox, {
      seed: 2,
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
    const [, , three] = trio.nodes
    const badResponses: string[] = []
    let responsesInOutage = 0
    let isDone = false
    const read = async (path: string): Promise<void> => {
      while (!isDone) {
        const response = await fetch(server.url + path, { headers: { cookie: 'ringpost_x=1' } })
        const text = await response.text()
        if (trio.faultCounts.notFound > 0) responsesInOutage++
        if (response.status === 503) continue
        if (response.status !== 200 || !text.includes(path === '/archive' ? '1 post' : title))
          badResponses.push(`${path}: ${response.status}`)
      }
    }
    const readers = paths.map(read)
    // Refresh the server's view of the ring just before it becomes outdated.
    expect((await fetch(`${server.url}/posts/nothing`)).status).toBe(404)
    await three.stop()
    await until('pages are read after false not-found responses', 20_000, () =>
      Promise.resolve(responsesInOutage > 100),
    )
    isDone = true
    await Promise.all(readers)
    expect(badResponses).toEqual([])
    await server.kill('SIGTERM')
    await trio.close()
  })
})
