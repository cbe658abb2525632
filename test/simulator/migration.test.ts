/** Seeded migrations between two simulated clusters, with concurrent writes, competing runs and crashes. */
import { expect, test } from 'vitest'

import { StoreError } from '../../src/common/errors.ts'
import { MigrationError } from '../../src/import-export/migrate/errors.ts'
import { migrate } from '../../src/import-export/migrate/migrate.ts'
import { connectRiak } from '../../src/riak/client/connect-riak.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import { Host, type Process } from '../../src/testing/simulator/world/host.ts'
import { Network } from '../../src/testing/simulator/world/network.ts'
import { collectBucketTypes } from '../../src/testing/simulator/world/bucket-types.ts'
import { RiakCluster } from '../../src/testing/simulator/world/riak-cluster.ts'
import { riakConnections } from '../../src/testing/simulator/world/riak-connection.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { World } from '../../src/testing/simulator/world/world.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import { dumpStore } from '../support/dump-store.ts'
import { interceptRiak } from '../support/intercept-riak.ts'
import { rounds } from '../support/rounds.ts'
import { findObjectsContaining } from '../support/stored-bytes.ts'

const log = { write: () => undefined }
const by = 'ana'

function createScenario(seed: number) {
  const random = seededRandom(seed)
  const source = new World({ seed, nodes: 1, servers: 1, ringSize: 8 }, () => log)
  const { scheduler } = source
  const createHost = (name: string) =>
    new Host({ name, scheduler, seed: random.uint32(), log, causalClock: [0] })
  const network = new Network(scheduler, seededRandom(random.uint32()))
  const target = {
    network,
    cluster: new RiakCluster({ scheduler, network, ringSize: 8, createHost }),
  }
  const connect = (owner: Process, to: typeof target): Promise<RiakKv> =>
    connectRiak({
      ...owner,
      nodes: to.cluster.names,
      makeConnection: riakConnections(to.network.attach(owner)),
    })

  /** Runs a pass in its own process, which may be killed or paused after any put. */
  function runPass(onPut: (host: Host, count: number) => void = () => undefined): Promise<string> {
    const host = createHost('cli')
    const owner = host.spawn()
    let count = 0
    const run = async () => {
      const { differences } = await migrate({
        ...owner,
        source: await connect(owner, source),
        target: interceptRiak(await connect(owner, target), {
          afterPut: () => onPut(host, ++count),
        }),
        sites: ['blog'],
        isSourceSettled: () => true,
        openTargetBlog: () => Promise.reject(new Error('the target was mistaken for a live one')),
        listener: {
          onPhase: () => undefined,
          onObject: () => undefined,
          onNotice: () => undefined,
        },
      })
      return differences === 0 ? 'verified' : 'changing'
    }
    const killed = new Promise<string>((resolve) => owner.onCrash.add(() => resolve('killed')))
    const finished = run().catch((error: unknown) => {
      if (error instanceof MigrationError && error.problem === 'locked') return 'locked'
      if (error instanceof StoreError) return 'failed'
      throw error
    })
    return Promise.race([killed, finished]).finally(() => host.crash())
  }

  async function start(): Promise<Blog> {
    await Promise.all([source.start(), target.cluster.form(3, collectBucketTypes({ servers: 1 }))])
    return source.servers[0]!.blog
  }

  async function stopServer(): Promise<readonly [RiakKv, RiakKv]> {
    source.servers[0]!.host.crash()
    await scheduler.sleep(5_000)
    const observer = createHost('observer').spawn()
    return [await connect(observer, source), await connect(observer, target)]
  }

  return {
    scheduler,
    target,
    runPass,
    start,
    stopServer,
    below: (max: number) => random.uint32() % max,
  }
}

async function publish(blog: Blog, word: string): Promise<string> {
  const { post } = await blog.posts.create(
    { title: word, body: word, tags: [word], status: 'published' },
    { by },
  )
  for (const verdict of ['approved', 'spam'] as const)
    await blog.comments.add(
      post.id,
      { author: word, email: `${word}@example.org`, body: verdict },
      { verdict },
    )
  return post.id
}

const faults = ['kill', 'kill', 'second run', 'none', 'node crash', 'kill'] as const
const seeds = Array.from(
  { length: Number(process.env['MIGRATION_SEEDS'] ?? rounds(1, 3)) },
  (_, index) => index + 1,
)

test.each(seeds)(
  'interrupted migration passes under concurrent writes end in an exact copy (seed %i)',
  async (seed) => {
    const { scheduler, target, runPass, start, stopServer, below } = createScenario(seed)
    await scheduler.run(async () => {
      const blog = await start()
      const edited = await publish(blog, 'edited')
      let doomed = await publish(blog, 'doomed')
      const outcomes: string[] = []
      for (const [round, fault] of faults.entries()) {
        const write = async (): Promise<void> => {
          await scheduler.sleep(below(1_000))
          const status = below(2) === 0 ? 'draft' : 'published'
          await blog.posts.save(
            edited,
            { body: `Round ${round}`, status },
            { ifMatch: '*', mode: 'change', by },
          )
          await blog.erasures.erase({ kind: 'post', id: doomed }, by)
          doomed = await publish(blog, round < faults.length - 1 ? `doomed${round}` : 'last')
        }
        const node = target.cluster.members[below(3)]!
        const faultAt = 2 + below(round === 0 ? 20 : 50)
        let writing: Promise<void> | undefined
        const onPut = (host: Host, count: number): void => {
          writing ??= write()
          if (count !== faultAt) return
          if (fault === 'kill') host.crash()
          if (fault === 'node crash') node.host.crash()
        }
        outcomes.push(
          ...(await Promise.all(
            fault === 'second run' ? [runPass(onPut), runPass(onPut)] : [runPass(onPut)],
          )),
        )
        await writing
        await target.cluster.start(node)
        if (fault === 'node crash') await scheduler.sleep(20_000)
      }
      expect(outcomes).toEqual(expect.arrayContaining(['killed', 'locked']))

      const [from, to] = await stopServer()
      const before = await dumpStore(from, 'exact')
      expect(await runPass()).toBe('verified')
      expect(await dumpStore(to)).toEqual(await dumpStore(from))
      expect(await dumpStore(from, 'exact')).toEqual(before)
      // Riak reaps tombstones, and with them their keys, after 3 s.
      await scheduler.sleep(10_000)
      expect(await findObjectsContaining(to, 'doomed')).toEqual([])
    })
  },
)

test('a suspended migration stops once another run has taken over its lock', async () => {
  const { scheduler, runPass, start, stopServer } = createScenario(1)
  await scheduler.run(async () => {
    await publish(await start(), 'trout')
    const [from, to] = await stopServer()
    let takeover: Promise<string> | undefined
    const outcome = await runPass((host, count) => {
      if (count !== 5) return
      host.pause()
      takeover = runPass().finally(() => host.resume())
    })
    expect([outcome, await takeover]).toEqual(['locked', 'verified'])
    expect(await dumpStore(to)).toEqual(await dumpStore(from))
  })
})
