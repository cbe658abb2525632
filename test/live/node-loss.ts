/**
 * Stops and restarts one node under continuous traffic. Acknowledged writes must be readable or return 503. They must
 * never return 404 or be lost.
 */

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { Traffic, findMissingWrites } from '../support/blog-traffic.ts'
import { createToken, freshFolder, serve, until, type RunningServer } from '../support/program.ts'
import { serverEnv } from './blog.ts'
import type { LiveCluster } from './cluster.ts'
import { createNodeControl } from './node-control.ts'

const healthyMs = 15_000
const downMs = 20_000
/** A node may stop or start instantly, so each phase lasts long enough for one write. */
const phaseMsMin = 2_000
const nodeTimeoutMs = 180_000
/** Long enough for hinted handoff to finish and the store to consider the cluster settled. */
const settledMsMax = 420_000
const readers = 8

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms))

export function describeNodeOutage(live: LiveCluster): void {
  const isPossible = typeof live.power !== 'string' && live.members.length > 1
  describe.skipIf(!isPossible || live.nodes.length < 2)('outage of one node', () => {
    const folder = freshFolder('live-loss')
    let server: RunningServer
    let traffic: Traffic

    beforeAll(async () => {
      const env = serverEnv(live, `${live.names}loss`, folder.path)
      const token = await createToken(env)
      server = await serve(env)
      traffic = new Traffic({ url: server.url, token, readers, writePauseMs: 50 })
      await traffic.prepare()
    })
    afterAll(async () => {
      await traffic.stop()
      await server.kill('SIGTERM')
      folder.remove()
    })

    test('keeps accepting writes, and never loses or returns 404 for an acknowledged post or comment', async () => {
      const control = createNodeControl(live)
      const last = live.nodes.length - 1
      const phases: string[] = []
      const phase = (name: string): void => {
        phases.push(name)
        traffic.phase(name)
        console.log(`live  ${new Date().toISOString()} ${name}`)
      }
      traffic.start()
      phase('healthy')
      await sleep(healthyMs)
      phase('stopping')
      await Promise.all([control.stop(last), sleep(phaseMsMin)])
      phase('down')
      await sleep(downMs)
      phase('starting')
      await Promise.all([control.start(last), sleep(phaseMsMin)])
      await control.isUp(last, nodeTimeoutMs)
      phase('back')
      await sleep(live.returnSeconds * 1_000)
      await traffic.stop()

      for (const line of traffic.report().split('\n')) console.log(`live  ${line}`)
      expect(traffic.broken).toEqual([])
      for (const phaseName of phases)
        expect(traffic.writesOf(phaseName).taken, phaseName).toBeGreaterThan(0)
      expect(server.child.exitCode).toBe(null)

      const began = performance.now()
      await until('every acknowledged write exists exactly once', settledMsMax, async () => {
        const missing = await findMissingWrites(server.url, traffic.acknowledged)
        if (missing.length > 0) throw new Error(missing.slice(0, 20).join('\n'))
        return true
      })
      const comments = traffic.acknowledged.flatMap((post) => post.comments).length
      console.log(
        `live  ${traffic.acknowledged.length} posts and ${comments} comments acknowledged, ` +
          `all there ${Math.round(performance.now() - began)} ms after the end`,
      )
      const healthy = traffic.pageP99Ms('healthy')
      for (const phaseName of ['down', 'back']) {
        const p99 = traffic.pageP99Ms(phaseName)
        const ratio = (p99 / healthy).toFixed(2)
        console.log(`live  p99 of page reads ${phaseName}: ${p99} ms, ${ratio} of healthy`)
        if (live.isTimed) expect(p99, phaseName).toBeLessThanOrEqual(2 * healthy)
      }
    })
  })
}
