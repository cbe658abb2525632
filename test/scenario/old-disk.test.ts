/**
 * A node restored from an old backup has the current ring but serves stale data. The blog must report it and lose no
 * acknowledged write.
 */

import { afterEach, describe, expect, test, vi } from 'vitest'

import { blogTenant } from '../../src/assembly/store/tenant.ts'
import { ensureBucketTypes } from '../../src/embedded/ring/bucket-types.ts'
import { startPbListener, type PbListener } from '../../src/embedded/listen/pb/pb-listener.ts'
import type { Clock } from '../../src/common/ports.ts'
import { connectRiak } from '../../src/riak/client/connect-riak.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import { systemClock } from '../../src/common/adapters/system-clock.ts'
import { tcpNetwork } from '../../src/common/adapters/tcp-network.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import { LabCluster, waitOptions } from '../support/lab-cluster.ts'
import { LabDisk } from '../support/lab-disk.ts'
import { blogOn, recordingLog } from '../support/open-blog.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'

const by = { by: 'ann' }
const host = '127.0.0.1'
const roundMs = 600_000
const closers: (() => Promise<unknown>)[] = []
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close()
})

/** A blog on a cluster, with a shared clock that the test advances. */
class Fixture {
  readonly cluster: LabCluster
  readonly log = recordingLog()
  blog!: Blog
  riak!: RiakKv
  #aheadMs = 0
  #skewMs = 0
  readonly #listeners: PbListener[] = []
  readonly #clock: Clock

  private constructor(cluster: LabCluster) {
    this.cluster = cluster
    const system = systemClock()
    this.#clock = {
      ...system,
      nowMs: () => system.nowMs() + this.#aheadMs + this.#skewMs,
      monotonicMs: () => system.monotonicMs() + this.#aheadMs,
    }
  }

  /** @param members - how many nodes join. The rest run standalone. */
  static async open(nodes: number, members = nodes): Promise<Fixture> {
    // Anti-entropy would repair the disk before the problem is detected.
    const timers = { exchangeTickMs: 3_600_000 }
    const cluster = await LabCluster.alone({ nodes, timers })
    closers.push(() => cluster.close())
    await cluster.join(0, ...Array.from({ length: members - 1 }, (_, n) => n + 1))
    await vi.waitFor(
      () => ensureBucketTypes(cluster.at(0).node.bucketTypes, blogTenant.bucketTypes),
      waitOptions,
    )
    const fixture = new Fixture(cluster)
    for (let n = 0; n < members; n++) await fixture.#listen(n, 0)
    const riak = await connectRiak({
      nodes: fixture.#listeners.map(({ port }) => `${host}:${port}`),
      clock: systemClock(),
      random: seededRandom(1),
      log: fixture.log,
    })
    closers.push(() => riak.stop())
    fixture.riak = riak
    fixture.blog = await blogOn(riak, {
      clock: fixture.#clock,
      log: fixture.log,
      isSingleNode: false,
    })
    return fixture
  }

  /** Creates the post that each ten-minute round writes. */
  async #write(): Promise<void> {
    await this.blog.posts.create({ title: 'Once more', status: 'published' }, by)
  }

  async #listen(n: number, port: number): Promise<void> {
    const { node } = this.cluster.at(n)
    const options = { network: tcpNetwork(), clock: systemClock(), log: this.log, host, port }
    const listener = await startPbListener({ node, ...options })
    this.#listeners[n] = listener
    closers.push(() => listener.close())
  }

  /** Runs the blog's periodic cluster check and returns the incomplete nodes. */
  async poll(): Promise<readonly string[]> {
    this.blog.ring.stop()
    await this.blog.ring.start()
    return this.blog.ring.state().incompleteNodes ?? []
  }

  /** Skews all wall clocks. Monotonic time is unaffected. */
  setClocks(skewMs: number): void {
    this.#skewMs = skewMs
    for (const name of this.cluster.names) {
      this.cluster.clockSkewMs.set(name, this.#aheadMs + skewMs)
    }
  }

  /** Advances ten minutes per round. @returns the nodes reported as incomplete. */
  async pass(rounds: number): Promise<readonly string[]> {
    const reported: string[] = []
    for (let round = 0; round < rounds; round++) {
      this.#aheadMs += roundMs
      this.setClocks(this.#skewMs)
      await this.#write()
      reported.push(...(await this.poll()))
    }
    return reported
  }

  /**
   * Converges the replicas by read repair. After a ring change, one can hold a concurrent value, which would win by its
   * timestamp once the clocks are set back.
   */
  async repairCanaries(): Promise<void> {
    const isDrained = () => this.cluster.running().every(({ node }) => node.healing.isDrained())
    await vi.waitUntil(isDrained, waitOptions)
    for (let n = 0; n < 48; n++)
      await this.riak.get({ type: 'default', bucket: '~disk-marks', key: `blog/${n}` }, { r: 3 })
  }

  /** Restarts the nodes with anti-entropy enabled. */
  async heal(): Promise<void> {
    const ports = this.#listeners.map(({ port }) => port)
    for (const listener of this.#listeners) await listener.close()
    await this.cluster.restart({ exchangeTickMs: 10 })
    for (const [n, port] of ports.entries()) await this.#listen(n, port)
  }

  async stop(n: number): Promise<void> {
    await this.#listeners[n]!.close()
    await this.cluster.stop(n)
  }

  async restart(n: number, disk?: LabDisk, meanwhile = async (): Promise<unknown> => undefined) {
    const listener = this.#listeners[n]!
    await this.stop(n)
    await meanwhile()
    await this.cluster.start(n, disk)
    await this.#listen(n, listener.port)
  }
}

async function cloneDisk(disk: LabDisk): Promise<LabDisk> {
  const copy = new LabDisk()
  for await (const [key, value] of disk.scan({ gte: Buffer.alloc(0), lt: Buffer.alloc(9, 0xff) })) {
    await copy.kept.write([{ kind: 'put', key, value }])
  }
  return copy
}

describe('stale disk detection', () => {
  test('reports a restored node until it is repaired, and no write is rejected or lost', async () => {
    const fixture = await Fixture.open(3)
    const { blog, cluster } = fixture
    const texts = new Map<string, string>()
    const write = async (count: number): Promise<void> => {
      for (let n = 0; n < count; n++) {
        const { post } = await blog.posts.create({ title: `Post ${n}`, status: 'published' }, by)
        texts.set(post.id, '')
      }
      for (const id of texts.keys()) {
        const body = `text ${texts.size}`
        await blog.posts.save(id, { body }, { ...by, ifMatch: '*', mode: 'change' })
        texts.set(id, body)
      }
    }
    await fixture.pass(2)
    await write(10)
    let backup = new LabDisk()
    await fixture.restart(1, undefined, async () => {
      backup = await cloneDisk(cluster.at(1).disk)
    })
    await write(10)
    expect(await fixture.pass(10)).toEqual([])

    await fixture.restart(1, backup)
    expect(await fixture.pass(1)).toEqual(['b@lab'])
    expect(fixture.log.lines).toContainEqual({
      level: 'warn',
      event: 'Riak nodes have lost data',
      fields: { nodes: ['b@lab'] },
    })
    await write(10)
    for (const [id, body] of texts) expect((await blog.posts.read(id))?.body).toBe(body)
    expect(await fixture.pass(3)).toEqual(['b@lab', 'b@lab', 'b@lab'])

    await fixture.heal()
    await vi.waitFor(async () => {
      expect(await fixture.pass(1)).toEqual([])
    }, waitOptions)
    expect(fixture.log.lines.at(-1)?.event).toBe('all Riak nodes have recovered their data')
  })

  test('ignores an older watermark that wins because the clocks were set back', async () => {
    const fixture = await Fixture.open(3)
    expect(await fixture.pass(10)).toEqual([])
    const at = { type: 'default', bucket: '~disk-marks', key: 'blog/0' }
    await fixture.riak.put(at, { value: Buffer.from('1'), contentType: 'text/plain' }, { w: 3 })
    fixture.setClocks(-24 * 3_600_000)
    expect(await fixture.pass(2)).toEqual([])
  })

  test('has no false positives after a kill, long downtime, join, leave or clock jump', async () => {
    const fixture = await Fixture.open(4, 3)
    const { cluster } = fixture
    expect(await fixture.pass(10)).toEqual([])
    await cluster.kill(2)
    expect(await fixture.pass(10)).toEqual([])
    await cluster.start(2)
    expect(await fixture.pass(1)).toEqual([])

    await cluster.join(0, 3)
    expect(await fixture.pass(10)).toEqual([])
    const change = { op: 'stage', node: cluster.names[2]!, change: { kind: 'leave' } } as const
    await cluster.at(0).node.membership.callClaimant(change)
    await cluster.commit(0)
    await vi.waitFor(() => expect(cluster.removed).toEqual([cluster.names[2]]), waitOptions)
    // A node's process exits after it leaves.
    await fixture.stop(2)
    expect(await fixture.pass(10)).toEqual([])
    await fixture.repairCanaries()

    fixture.setClocks(-400 * 24 * 3_600_000)
    expect(await fixture.pass(10)).toEqual([])
    fixture.setClocks(400 * 24 * 3_600_000)
    expect(await fixture.pass(10)).toEqual([])
    expect(fixture.log.lines.map(({ event }) => event)).not.toContain('Riak nodes have lost data')
  })
})
