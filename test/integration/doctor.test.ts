/** The findings of `ringpost doctor` and the startup checks for healthy and misconfigured stores. */
import { describe, expect, onTestFinished, test } from 'vitest'

import { probeNodes } from '../../src/cli/commands/checks/probe-nodes.ts'
import { startChecks } from '../../src/cli/commands/checks/startup-checks.ts'
import {
  createClusterReporter,
  clusterReportMs,
} from '../../src/cli/commands/checks/cluster-report.ts'
import { examineStore, type Depth } from '../../src/cli/commands/checks/examine-store.ts'
import type { StoreToExamine } from '../../src/cli/commands/checks/check.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import type { RiakHealth, RiakKv } from '../../src/riak/riak-kv.ts'
import { systemClock } from '../../src/common/adapters/system-clock.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import { openClusterNode, openHttpNode } from '../support/listening-node.ts'
import { blogOn, memoryRiak, recordingLog } from '../support/open-blog.ts'
import { freePort, until } from '../support/program.ts'
import { fakeRing, onRing, threeNodeOwners } from '../support/fake-ring.ts'
import { fakeClock } from '../support/fake-clock.ts'
import { connect, stub, timed } from '../support/riak-client.ts'
import {
  bitcask,
  openRiak,
  openRiak342,
  openRiakLike,
  securityOn,
  withVersion,
} from '../support/stub-riak-versions.ts'
import type { CheckName, NamedFinding } from '../../src/cli/commands/checks/finding.ts'
import { interceptRiak } from '../support/intercept-riak.ts'

interface Opened extends StoreToExamine {
  readonly riak: RiakKv
  readonly blog: Blog
}

async function open(addresses: readonly string[], clock = systemClock()): Promise<Opened> {
  const riak = await connect(addresses, { clock, mayStartDown: true })
  const blog = await blogOn(riak, { clock, isSingleNode: false })
  onTestFinished(() => blog.stop())
  return {
    site: 'blog',
    clock,
    random: seededRandom(9),
    addresses,
    riak,
    blog,
    isEmbedded: false,
    riakAdmin: undefined,
  }
}

async function runChecks(
  store: StoreToExamine,
  depth: Depth = 'usual',
): Promise<readonly NamedFinding[]> {
  const findings: NamedFinding[] = []
  await examineStore(store, depth, (finding) => findings.push(finding))
  return findings
}

/** Requests that a hung node still responds to. */
const respondsWhenHung: ReadonlySet<string> = new Set(['RpbPingReq', 'RpbGetServerInfoReq'])

const filterErrors = (findings: readonly NamedFinding[]): readonly NamedFinding[] =>
  findings.filter(({ state }) => state === 'wrong')
const filterByCheck = (
  findings: readonly NamedFinding[],
  check: CheckName,
): readonly NamedFinding[] => findings.filter((finding) => finding.check === check)

const post = (title: string) => ({
  title,
  body: 'Text.',
  status: 'published' as const,
  publishedAt: '2026-01-02T03:04:05Z',
  tags: ['release'],
})

describe('doctor', () => {
  // The next test covers embedded nodes, which also report 3.2.3.
  test.each([
    ['3.2.3', 'wrong'],
    ['3.2.3+build.7', 'wrong'],
    ['3.2.4', 'ok'],
    ['3.2.30', 'ok'],
  ])('rates a real Riak %s as %s', async (version, state) => {
    const { address } = await openRiakLike(withVersion(version))
    const findings = await runChecks(await open([address]), 'quick')
    expect(filterByCheck(findings, 'versions')).toMatchObject([{ state }])
  })

  test('passes every check on a healthy store and deletes its probe objects', async () => {
    const store = await open([await openClusterNode()])
    await store.blog.posts.create(post('One'), { by: 'ana' })
    const ana = { name: 'ana', role: 'admin' as const, password: 'a few good words' }
    await store.blog.authors.add(ana, 'operator')
    await store.blog.settle()
    const findings = await runChecks(store)
    expect(filterErrors(findings)).toEqual([])
    const checks: readonly CheckName[] = [
      'nodes',
      'versions',
      'clocks',
      'bucket-types',
      'dotted-versions',
      'secondary-indexes',
      'jobs',
      'settled',
      'accounts',
      'comments',
      'siblings',
      'listings',
    ]
    for (const check of checks)
      expect(filterByCheck(findings, check)[0], check).toMatchObject({ state: 'ok' })
    expect(filterByCheck(findings, 'listings')[0]?.what).toBe(
      'listings: 1 post, all verified, no differences',
    )
    for (const type of ['default', 'posts', 'comments', 'indexes']) {
      const left = await store.riak.listKeys({ type, bucket: '~doctor' })
      for (const key of left) {
        const found = await store.riak.get({ type, bucket: '~doctor', key })
        expect(found?.siblings.every(({ isTombstone }) => isTombstone) ?? true, key).toBe(true)
      }
    }
  })

  test('reports an unreachable node and continues with the other checks', async () => {
    const deadAddress = `127.0.0.1:${await freePort()}`
    const findings = await runChecks(await open([await openClusterNode(), deadAddress]))
    expect(filterByCheck(findings, 'nodes')).toMatchObject([
      { state: 'ok' },
      {
        state: 'wrong',
        what: expect.stringContaining(
          `node ${deadAddress} is unreachable: connect ECONNREFUSED`,
        ) as string,
        advice: expect.stringContaining('systemctl start riak') as string,
      },
    ])
    expect(filterByCheck(findings, 'bucket-types')).toMatchObject([{ state: 'ok' }])
  })

  test('reports each node and stops when none is reachable', async () => {
    const [a, b] = [await freePort(), await freePort()]
    const findings = await runChecks(await open([`127.0.0.1:${a}`, `127.0.0.1:${b}`]))
    expect(findings.map(({ check, state }) => [check, state])).toEqual([
      ['nodes', 'wrong'],
      ['nodes', 'wrong'],
    ])
  })

  test('finishes within 30 s when a node responds only to pings', async () => {
    const clock = fakeClock()
    const mockNode = await openRiakLike((request) => !respondsWhenHung.has(request.name))
    const store = await open([mockNode.address], clock)
    const { value: findings, ms } = await timed(clock, () => runChecks(store))
    expect(ms).toBeLessThan(30_000)
    expect(filterByCheck(findings, 'nodes')).toMatchObject([{ state: 'ok' }])
    expect(filterByCheck(findings, 'cluster')).toMatchObject([
      {
        state: 'note',
        what: expect.stringContaining('no node reported the cluster membership in time') as string,
      },
    ])
    expect(filterByCheck(findings, 'bucket-types')).toMatchObject([{ state: 'wrong' }])
    for (const check of ['clocks', 'jobs', 'listings'] as const) {
      for (const { state } of filterByCheck(findings, check)) expect(state, check).not.toBe('ok')
    }
  })

  test('does not report a node as unreachable after one dropped connection', async () => {
    const node = await stub()
    let opened = 0
    node.onConnection((socket) => {
      if (++opened === 1) socket.destroy()
    })
    const [probe] = await probeNodes([node.address], memoryRiak(), {
      clock: systemClock(),
      random: seededRandom(9),
    })
    if (probe?.kind === 'answers') await probe.riak.stop()
    expect(probe).toMatchObject({ kind: 'answers', node: 'stub@127.0.0.1' })
  })

  test('reports a missing bucket type once, with the command to create it', async () => {
    const findings = await runChecks(await open([await openClusterNode({ without: ['slugs'] })]))
    expect(filterErrors(findings)).toMatchObject([
      {
        check: 'bucket-types',
        what: 'bucket type slugs does not exist, or is not active',
        advice: expect.stringContaining('cluster/bucket-types.sh') as string,
      },
    ])
  })

  test('reports a single finding when all bucket types are missing', async () => {
    const mockNode = await openRiakLike(() => false)
    mockNode.addPersona((request) => {
      const named = (request.message as { readonly type?: Uint8Array }).type
      if (named === undefined || Buffer.from(named).toString() === 'default') return false
      request.error('no_type')
      return true
    })
    expect(filterErrors(await runChecks(await open([mockNode.address])))).toMatchObject([
      { check: 'bucket-types', what: 'none of the bucket types exists or is active' },
    ])
  })

  test('reports each wrong bucket type property and detects dvv_enabled by probing', async () => {
    const props = {
      posts: { dvv_enabled: false },
      comments: { allow_mult: false },
      threads: { n_val: 2 },
    }
    const findings = await runChecks(await open([await openClusterNode({ props })]))
    const reported = filterErrors(findings).map(({ what, advice }) => `${what} > ${advice ?? ''}`)
    expect(reported).toContain(
      `bucket type comments: allow_mult is false, must be true > riak admin bucket-type update comments '{"props":{"allow_mult":true}}'`,
    )
    expect(reported).toContainEqual(
      expect.stringMatching(/threads: n_val is 2, must be 3 > n_val cannot be changed/),
    )
    expect(reported).toContainEqual(
      expect.stringMatching(
        /posts: dvv_enabled is off.*update posts '\{"props":\{"dvv_enabled":true/,
      ),
    )
    expect(filterByCheck(findings, 'dotted-versions')).toHaveLength(1)
  })

  test("detects a property overridden on the blog's bucket", async () => {
    const store = await open([await openClusterNode()])
    await store.riak.setBucketProps({ type: 'posts', bucket: 'blog' }, { allow_mult: false })
    expect(filterByCheck(await runChecks(store), 'bucket-types')).toMatchObject([
      {
        state: 'wrong',
        what: expect.stringContaining('bucket blog of type posts') as string,
        advice: expect.stringContaining('/types/posts/buckets/blog/props') as string,
      },
    ])
  })

  test('notes pw and node_confirms on a type or bucket, with the commands that remove them', async () => {
    const props = { posts: { pw: 1 }, comments: { pw: 1 }, media: { node_confirms: 2 } }
    const store = await open([await openClusterNode({ props })])
    await store.riak.setBucketProps({ type: 'slugs', bucket: 'blog' }, { pw: 'quorum' })
    const reported = filterByCheck(await runChecks(store), 'write-quorums').map(
      ({ state, what, advice }) => `${state} ${what} > ${advice ?? ''}`,
    )
    expect(reported.sort()).toEqual([
      expect.stringMatching(
        /^note node_confirms is 2 for media:.*update media .*"node_confirms":0/,
      ),
      expect.stringMatching(
        /^note pw is 1 for posts and comments:.*update posts .*"pw":0.*\n.*update comments/,
      ),
      expect.stringMatching(/^note pw is quorum for slugs:.*DELETE .*slugs\/buckets\/blog\/props/),
    ])
  })

  test('notes a poor ring without reporting an error', async () => {
    const store = await open([await openClusterNode()])
    const riak = onRing(store.riak, fakeRing(64, threeNodeOwners.v2))
    expect(filterByCheck(await runChecks({ ...store, riak }), 'ring')).toMatchObject([
      {
        state: 'note',
        what: expect.stringContaining('32 of 64 preflists') as string,
        advice: expect.stringMatching(/choose_claim_v4.*moves most partitions/s) as string,
      },
    ])
  })

  test('does not advise joining a node through RIAK_ADMIN, which reaches another node', async () => {
    const store = await open([await openClusterNode(), await openClusterNode({ name: 'riak@new' })])
    const findings = await runChecks({ ...store, riakAdmin: 'ssh riak1 riak admin' }, 'quick')
    const [finding] = filterByCheck(findings, 'cluster')
    expect(finding?.advice).toContain('riak admin cluster join riak@10.0.0.1')
    expect(finding?.advice).not.toContain('ssh')
  })

  test('reports a backend without secondary indexes once and skips dependent checks', async () => {
    const mockNode = await openRiakLike(bitcask, { hasModule: true })
    const findings = await runChecks(await open([mockNode.address]))
    expect(filterErrors(findings)).toMatchObject([
      {
        check: 'secondary-indexes',
        what: expect.stringContaining('no secondary indexes') as string,
        advice: expect.stringContaining('storage_backend = leveled') as string,
      },
    ])
    expect(filterByCheck(findings, 'listings')).toMatchObject([{ state: 'note' }])
  })

  test('reports enabled security, with the command to disable it', async () => {
    const mockNode = await openRiakLike(securityOn)
    expect(await runChecks(await open([mockNode.address]))).toMatchObject([
      {
        check: 'security',
        state: 'wrong',
        advice: expect.stringContaining('riak admin security disable') as string,
      },
    ])
  })

  test('reports a missing Erlang module as a note, or as an error if only some nodes lack it', async () => {
    const lacks = await openRiakLike(openRiak)
    expect(filterByCheck(await runChecks(await open([lacks.address])), 'jobs')).toMatchObject([
      { state: 'note', advice: expect.stringContaining('cluster/install-module.sh') as string },
    ])
    const has = await openClusterNode({ name: 'riak@10.0.0.2' })
    expect(
      filterByCheck(await runChecks(await open([has, lacks.address]), 'quick'), 'jobs'),
    ).toMatchObject([
      {
        state: 'wrong',
        what: expect.stringMatching(/runs on riak@10.0.0.2, but not on riak@127.0.0.1/) as string,
      },
    ])
  })

  test('names the MapReduce block of Riak 3.4.2, and the checks that it prevents', async () => {
    const findings = await runChecks(await open([(await openRiakLike(openRiak342)).address]))
    for (const [check, text] of [
      ['jobs', 'api_block_list'],
      ['synced-writes', 'without MapReduce'],
      ['secondary-indexes', 'without MapReduce'],
    ] as const) {
      expect(filterByCheck(findings, check)).toMatchObject([
        { state: 'note', what: expect.stringContaining(text) as string },
      ])
    }
    expect(JSON.stringify(findings)).not.toContain('install-module.sh')
  })

  test("reports a node's clock skew, or local clock skew if all nodes agree", async () => {
    const ahead = await openClusterNode({ name: 'late@10.0.0.3', aheadMs: 600_000 })
    const right = await openClusterNode({ name: 'riak@10.0.0.1' })
    expect(filterByCheck(await runChecks(await open([right, ahead])), 'clocks')).toMatchObject([
      {
        state: 'wrong',
        what: `the clock of late@10.0.0.3 (${ahead}) is 10 min ahead of this machine’s`,
        advice: expect.stringContaining('timedatectl') as string,
      },
    ])
    const other = await openClusterNode({ name: 'also@10.0.0.4', aheadMs: 600_100 })
    expect(filterByCheck(await runChecks(await open([ahead, other])), 'clocks')).toMatchObject([
      {
        state: 'wrong',
        what: 'this machine’s own clock is 10 min behind those of all nodes, which agree',
      },
    ])
  })

  test('detects nodes of different clusters, even with the same name', async () => {
    const one = await openClusterNode({ name: 'riak@10.0.0.1' })
    const two = await openClusterNode({ name: 'riak@10.0.0.2' })
    const namesake = await openClusterNode({ name: 'riak@10.0.0.1' })
    const reported = async (...addresses: string[]): Promise<readonly string[]> =>
      filterByCheck(await runChecks(await open(addresses)), 'cluster').map(({ what }) => what)
    expect((await reported(one, two))[0]).toContain('belong to different clusters')
    expect((await reported(one, namesake))[0]).toContain('separate nodes with the same name')
    const again = one.replace('127.0.0.1', 'localhost')
    expect((await reported(one, again))[0]).toContain('are one node, riak@10.0.0.1')
  })

  test('reports a post missing from a listing, which the suggested rebuild fixes', async () => {
    const store = await open([await openClusterNode()])
    const { blog, riak } = store
    await blog.posts.create(post('One'), { by: 'ana' })
    await blog.settle()
    const at = { type: 'indexes', bucket: 'blog', key: 'tag/release' }
    const before = await riak.get(at)
    const second = await blog.posts.create(post('Two'), { by: 'ana' })
    await blog.settle()
    const now = await riak.get(at)
    await riak.put(
      at,
      { value: before!.siblings[0]!.value, contentType: 'application/json' },
      { context: now!.context },
    )
    const [finding] = filterErrors(await runChecks(store))
    expect(finding).toMatchObject({
      check: 'listings',
      what: expect.stringContaining(
        `indexes/blog/tag/release is missing for ${second.post.id}`,
      ) as string,
      advice: expect.stringContaining('ringpost index rebuild') as string,
    })
    await blog.jobs.rebuild()
    expect(filterErrors(await runChecks(store))).toEqual([])
  })

  test('reports 50 identical siblings of a post, slug or listing, which a rebuild resolves', async () => {
    const store = await open([await openClusterNode()])
    const { blog, riak } = store
    const { post: made } = await blog.posts.create(post('Crowded'), { by: 'ana' })
    await blog.settle()
    const crowded = [
      ['posts', made.id],
      ['slugs', made.slug],
      ['indexes', 'all'],
    ] as const
    for (const [type, key] of crowded) {
      const at = { type, bucket: 'blog', key }
      const found = await riak.get(at)
      const { value, contentType, indexes } = found!.siblings[0]!
      for (let more = 1; more < 50; more++) await riak.put(at, { value, contentType, indexes })
    }
    const reported = filterErrors(await runChecks(store))
    expect(reported.map(({ what }) => what).sort()).toEqual(
      crowded.map(([type, key]) => `${type}/blog/${key} has 50 siblings`).sort(),
    )
    for (const { advice } of reported)
      expect(advice).toContain('ringpost index rebuild merges them')
    await blog.jobs.rebuild()
    expect(filterErrors(await runChecks(store))).toEqual([])
  })

  test('reports corrupt values, newer schema versions and quarantined values', async () => {
    const store = await open([await openClusterNode()])
    const { riak, blog } = store
    const json = (text: string) => ({
      value: Buffer.from(text),
      contentType: 'application/json',
    })
    const key = '01ARZ3NDEKTSV4RRFFQ69G5FAV'
    await riak.put({ type: 'drafts', bucket: 'blog', key: 'a/b' }, json('{"schema":9}'))
    await riak.put({ type: 'posts', bucket: 'blog', key }, json('not JSON'))
    await riak.put({ type: 'quarantine', bucket: 'blog', key: 'q' }, json('{}\n'))
    const findings = await runChecks(store)
    expect(filterByCheck(findings, 'values')).toMatchObject(
      expect.arrayContaining([
        expect.objectContaining({
          what: expect.stringContaining(`posts/blog/${key} cannot be read`) as string,
        }),
        expect.objectContaining({ advice: expect.stringContaining('run that version') as string }),
      ]),
    )
    expect(filterByCheck(findings, 'quarantine')).toMatchObject([
      { state: 'note', what: 'quarantine holds 1 value that could not be read' },
    ])
    await blog.settle()
  })
})

describe('startup checks', () => {
  test('run when nodes become reachable and after an outage, without repeating findings', async () => {
    const store = await open([await openClusterNode({ without: ['slugs'] })])
    let up = 0
    let healthPolls = 0
    const health = (): RiakHealth => {
      healthPolls++
      return { up, of: 1, changedAtMs: 0 }
    }
    const riak = interceptRiak(store.riak, { health })
    const reported: string[] = []
    const log = recordingLog()
    const report = (text: string) => reported.push(text)
    onTestFinished(startChecks({ ...store, riak }, log, report))
    expect(reported).toEqual([
      'the store is not reachable yet (its node is down): uncached pages show an error until it is',
    ])
    up = 1
    await until('the missing bucket type is reported', 60_000, () =>
      reported.some((text) => text.includes('slugs')),
    )
    const count = reported.length
    up = 0
    await store.riak.setBucketProps({ type: 'posts', bucket: 'blog' }, { allow_mult: false })
    const before = healthPolls
    await until('health is polled during the outage', 60_000, () => healthPolls > before + 1)
    expect(reported).toHaveLength(count)
    up = 1
    await until('the new problem is reported', 60_000, () =>
      reported.some((text) => /allow_mult/.test(text)),
    )
    expect(reported.filter((text) => text.includes('type slugs'))).toHaveLength(1)
    expect(reported.length).toBe(count + 1)
    expect(
      log.lines.filter(({ event }) => event === 'cluster check finding').length,
    ).toBeGreaterThan(0)
  })
})

describe('cluster report', () => {
  test('includes node reachability and partition owners, and omits statistics without HTTP access', async () => {
    const deadAddress = `127.0.0.1:${await freePort()}`
    const store = await open([await openClusterNode(), deadAddress])
    const at = { type: 'posts', bucket: 'blog', key: 'one' }
    await store.riak.put(at, { value: Buffer.from('{}'), contentType: 'application/json' })
    for (let n = 0; n < 20; n++) await store.riak.get(at)
    let laterMs = 0
    const clock = { ...store.clock, monotonicMs: () => store.clock.monotonicMs() + laterMs }
    const getReport = createClusterReporter({ ...store, clock })
    const pendingReport = getReport()
    // A slow report must still be cached once it completes.
    laterMs = 2 * clusterReportMs
    const report = await pendingReport
    const [node, unreachable] = report.nodes
    expect(node).toMatchObject({ name: expect.stringContaining('@') as string, numbers: undefined })
    expect(node?.reads?.median).toBeGreaterThan(0)
    expect(unreachable).toMatchObject({ address: deadAddress, name: undefined })
    expect(new Set(report.owners)).toEqual(new Set([node?.name]))
    expect(report.owners).toHaveLength(64)
    expect(report.findings[0]).toMatchObject({ isWrong: true })
    expect(await getReport()).toBe(report)
  })

  test('includes doctor findings about the server itself', async () => {
    const store = await open([await openClusterNode()])
    const full = { state: 'wrong', what: 'the disk has 0 MB left', advice: 'make room' } as const
    const report = await createClusterReporter(store, {
      serverFindings: () => Promise.resolve([full]),
    })()
    const { what, advice } = full
    expect(report.findings[0]).toEqual({ isWrong: true, what, advice })
  })

  test('includes the statistics of a node whose HTTP port is reachable', async () => {
    const node = await openHttpNode()
    onTestFinished(() => node.close())
    const store = await open([`127.0.0.1:${node.pbPort}`])
    const report = await createClusterReporter(store, { httpPorts: [node.httpPort] })()
    expect(report.members).toEqual([
      { name: report.nodes[0]?.name, partitions: 64, isConnected: true },
    ])
    const two = await open([await openClusterNode(), `127.0.0.1:${node.pbPort}`])
    const perNode = await createClusterReporter(two, { httpPorts: [node.pbPort, node.httpPort] })()
    expect(perNode.members).toEqual(report.members)
    expect(report.nodes[0]?.numbers).toMatchObject({ readRepairs: 0 })
    const other = await open([await openClusterNode()])
    const itsReport = await createClusterReporter(other, { httpPorts: [node.httpPort] })()
    expect(itsReport.nodes[0]).toMatchObject({ numbers: undefined })
  })
})
