/** Following the ring, with stub nodes on real sockets. Each host name leads to a stub's port. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { examineStore } from '../../../src/cli/commands/checks/examine-store.ts'
import type { NamedFinding } from '../../../src/cli/commands/checks/finding.ts'
import { systemClock } from '../../../src/common/adapters/system-clock.ts'
import type { ConnectOptions, FindEndpoint } from '../../../src/riak/client/connect-riak.ts'
import type { RiakKv } from '../../../src/riak/riak-kv.ts'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import { createAuthority } from '../../support/certificates.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import { fakeRing } from '../../support/fake-ring.ts'
import { blogOn } from '../../support/open-blog.ts'
import { memoryFile } from '../../support/open-search.ts'
import { advanceUntil, connect, stub, timed, type LogLine } from '../../support/riak-client.ts'
import { openSecuredRiak } from '../../support/secured-riak.ts'
import { openRiakLike } from '../../support/stub-riak-versions.ts'
import type { StubRiak } from '../../support/stub-riak.ts'

const home = { bucket: 'blog', types: ['posts', 'slugs'] }
const at = { type: 'posts', bucket: 'blog', key: 'k' }
const content = { value: Buffer.from('{}'), contentType: 'application/json' }
const toName = (host: string): string => (host.includes('@') ? host : `riak@${host}`)
const toAddresses = (hosts: string): string[] => hosts.split(' ').map((host) => `${host}:8087`)

/** @param members - separated by spaces. */
function setRing(node: StubRiak, self: string, members: string, size = 16): void {
  const ring = fakeRing(size, members.split(' ').map(toName))
  node.on('RpbGetServerInfoReq', (request) => {
    const info = { node: Buffer.from(toName(self)), server_version: Buffer.from('3.4.2') }
    request.reply('RpbGetServerInfoResp', info)
  })
  node.on('RpbGetBucketKeyPreflistReq', (request) => {
    const { key = [] } = request.message as { readonly key?: Uint8Array }
    const preflist = ring
      .preflist(Buffer.from(key).toString())
      .map(({ partition, node: name }) => ({ partition, node: Buffer.from(name), primary: true }))
    request.reply('RpbGetBucketKeyPreflistResp', { preflist })
  })
}

function setPosts(node: StubRiak, keys: readonly string[]): void {
  const page = { keys: keys.map((key) => Buffer.from(key)), done: true }
  node.on('RpbIndexReq', (request) => request.reply('RpbIndexResp', page))
}

async function openStub(): Promise<StubRiak> {
  const node = await stub()
  node.on('RpbGetBucketTypeReq', (request) => request.reply('RpbGetBucketResp', { props: {} }))
  setPosts(node, [])
  return node
}

/** Hosts that form one ring, and a data folder. Nothing listens on any other host. */
async function openHosts(members: string, openNode = openStub) {
  const nodes = new Map<string, StubRiak>()
  /** The IP addresses of names that do not stand for themselves. */
  const dns = new Map<string, readonly string[]>()
  const dialled = new Set<string>()
  const file = memoryFile()
  const findEndpoint: FindEndpoint = async ({ host }) => {
    dialled.add(host)
    const node = nodes.get(host)
    if (node === undefined) throw new Error(`connect ECONNREFUSED ${host}`)
    return { host: '127.0.0.1', port: node.port }
  }
  const hosts = {
    dns,
    dialled,
    file,
    findEndpoint,
    node: (host: string) => nodes.get(host)!,
    async start(host: string, ring: string, self = host) {
      nodes.set(host, await openNode())
      setRing(hosts.node(host), self, ring)
    },
    async stop(host: string) {
      const node = hosts.node(host)
      nodes.delete(host)
      await node.close()
    },
    /** Makes every running node report this ring. */
    setRing(ring: string, size?: number) {
      for (const [host, node] of nodes) setRing(node, host, ring, size)
    },
    options: (isServer = true): Partial<ConnectOptions> => ({
      home,
      findEndpoint,
      follow: { resolve: async (host) => dns.get(host) ?? [host], file, isServer },
    }),
    /** Starts a client on virtual time. A server has read the ring when this resolves. */
    async connect(seeds: string, { isServer = true, mayStartDown = true } = {}) {
      const clock = fakeClock()
      const lines: LogLine[] = []
      const options = { ...hosts.options(isServer), clock, lines, mayStartDown }
      const run = async <T>(work: () => Promise<T>) => (await timed(clock, work)).value
      const riak = await run(() => connect(toAddresses(seeds), options))
      const followRing = () => run(async () => riak.followRing?.())
      if (isServer) await followRing()
      return {
        riak,
        followRing,
        until: (holds: () => boolean) => advanceUntil(clock, 30_000, holds),
        warnings: () => lines.filter(({ level }) => level === 'warn'),
        /** @returns the hosts that received a write. */
        async write(): Promise<string> {
          const count = (node: StubRiak): number => node.received('RpbPutReq')
          const before = new Map([...nodes.values()].map((node) => [node, count(node)]))
          for (let n = 0; n < 12; n++)
            await run(() => riak.put(at, content, { isRepeatable: true }))
          return [...nodes]
            .flatMap(([host, node]) => (count(node) > before.get(node)! ? host : []))
            .join(' ')
        },
      }
    },
  }
  for (const host of members.split(' ')) await hosts.start(host, members)
  return hosts
}

/** Such as `a b(down)`. */
function listNodes(riak: RiakKv): string {
  const { nodes = [] } = riak.health()
  const names = nodes.map(({ address, isDown }) => address.replace(/:\d+$/, isDown ? '(down)' : ''))
  return names.toSorted().join(' ')
}

describe('a server that follows the ring', () => {
  test('uses a node that joins and drops a seed that leaves, without unsettling the cluster', async () => {
    const hosts = await openHosts('a b c')
    const { riak, until, write, warnings } = await hosts.connect('a')
    const { changedAtMs } = riak.health()
    expect(await write()).toBe('a b c')

    await hosts.start('d', 'a b c d')
    hosts.setRing('b c d')
    await until(() => listNodes(riak) === 'b c d')
    expect(await write()).toBe('b c d')
    await hosts.stop('a')
    await until(() => riak.health().unusedSeeds?.[0]?.isDown === true)
    expect(riak.health()).toMatchObject({ up: 3, of: 3, changedAtMs })
    expect(warnings()).toEqual([])
  })

  test('closes its connections to a member that has left', async () => {
    const hosts = await openHosts('a b c')
    const { riak, followRing, until } = await hosts.connect('a')
    hosts.setRing('a b')
    await followRing()
    expect(listNodes(riak)).toBe('a b')
    await until(() => hosts.node('c').openConnections() === 0)
  })

  test('finds a single partition of a large ring with one read, and later reads half as many keys', async () => {
    const hosts = await openHosts('a b')
    hosts.setRing('a b', 256)
    const { riak, followRing } = await hosts.connect('a')
    const ring = `${'a b '.repeat(127)}a c`
    await hosts.start('c', ring)
    hosts.setRing(ring, 256)
    const before = hosts.node('a').received('RpbGetBucketKeyPreflistReq')
    await followRing()
    expect(riak.health().nodes?.map(({ address }) => address)).toEqual(toAddresses('a b c'))
    expect(hosts.node('a').received('RpbGetBucketKeyPreflistReq') - before).toBeLessThan(200)
  })

  test('uses a seed again when it has rejoined', async () => {
    const hosts = await openHosts('a b c')
    const { riak, followRing, until, write } = await hosts.connect('a')
    hosts.setRing('b c')
    await followRing()
    await hosts.stop('a')
    await hosts.start('a', 'a b c')
    hosts.setRing('a b c')
    await until(() => listNodes(riak) === 'a b c')
    expect(await write()).toContain('a')
  })

  test('reports a member that it cannot reach yet, and later uses it without unsettling the cluster', async () => {
    const hosts = await openHosts('a b c')
    await hosts.stop('c')
    const { riak, until } = await hosts.connect('a')
    const { changedAtMs } = riak.health()
    expect(listNodes(riak)).toBe('a b c(down)')
    await hosts.start('c', 'a b c')
    await until(() => listNodes(riak) === 'a b c')
    expect(riak.health().changedAtMs).toBe(changedAtMs)

    await hosts.stop('c')
    await until(() => listNodes(riak) === 'a b c(down)')
    expect(riak.health().changedAtMs).toBeGreaterThan(changedAtMs)
  })

  test('prefers the address in RIAK_NODES to the one in a node’s name', async () => {
    const hosts = await openHosts('a b')
    const { riak, until } = await hosts.connect('a short')
    expect(listNodes(riak)).toBe('a b')
    await hosts.start('short', 'a b', 'b')
    await until(() => listNodes(riak) === 'a short')
  })

  test('repeats the writes of its only seed when that leaves between two reads of the ring', async () => {
    const hosts = await openHosts('a b c')
    const { riak, write } = await hosts.connect('a')
    hosts.setRing('b c')
    setRing(hosts.node('a'), 'a', 'a')
    await write()
    expect(hosts.node('b').received('RpbPutReq') + hosts.node('c').received('RpbPutReq')).toBe(12)
    expect(listNodes(riak)).toBe('a(down) b c')
  })

  test('ignores the ring of a node that leaves while it is being read', async () => {
    const hosts = await openHosts('a b c')
    const { riak, followRing } = await hosts.connect('a')
    setRing(hosts.node('a'), 'a', 'a')
    await followRing()
    expect(listNodes(riak)).toMatch(/ b c$/)
  })

  test('keeps using the last member of a cluster that shrinks', async () => {
    const hosts = await openHosts('a b')
    const { riak, until, write } = await hosts.connect('a')
    hosts.setRing('b')
    await until(() => listNodes(riak) === 'b')
    await hosts.stop('a')
    expect(await write()).toBe('b')
    await riak.stop()
    expect(await (await hosts.connect('a')).write()).toBe('b')
  })

  test('does not let the members of a wrong seed outvote the other seeds', async () => {
    const hosts = await openHosts('x y z')
    const { riak, until, write } = await hosts.connect('a b x')
    for (const host of ['a', 'b']) await hosts.start(host, 'a b')
    for (const host of ['a', 'b']) setPosts(hosts.node(host), ['post'])
    await until(() => listNodes(riak) === 'a b x(down)')
    expect(await write()).toBe('a b')
  })
})

describe('an address that is not verified', () => {
  test.for([
    ['another node of the ring', 'a', 'a b c', 'it is riak@a, not riak@c'],
    ['a wiped node', 'c', 'c', 'it is a single-node cluster'],
    ['a node that has moved to another cluster', 'c', 'c x y', 'it belongs to another cluster'],
  ] as const)('gets no write if it leads to %s', async ([, self, ring, reason]) => {
    const hosts = await openHosts('a b c')
    setRing(hosts.node('c'), self, ring)
    const { riak, write, until } = await hosts.connect('a')
    expect(await write()).toBe('a b')
    await Promise.all([hosts.stop('a'), hosts.stop('b')])
    const probeCount = hosts.node('c').received('RpbGetServerInfoReq')
    await until(() => hosts.node('c').received('RpbGetServerInfoReq') > probeCount + 1)
    expect(listNodes(riak)).toBe('a(down) b(down) c(down)')
    expect(riak.health().nodes?.[2]?.reason).toContain(reason)
  })

  test.for(['RpbGetServerInfoReq', 'RpbGetBucketKeyPreflistReq'] as const)(
    'gets no write if it rejects %s',
    async (message) => {
      const hosts = await openHosts('a b c')
      hosts.node('c').on(message, (request) => request.error('no'))
      expect(await (await hosts.connect('a')).write()).toBe('a b')
    },
  )

  test('gets no password unless its certificate names the member’s host', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'ringpost-certificates-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const authority = createAuthority(folder)
    const open = async (self: string, certified: string) => {
      const node = await openStub()
      setRing(node, self, 'localhost b')
      return openSecuredRiak(node, { certificate: authority.issue(certified), password: 'pw' })
    }
    const [seed, member] = [await open('localhost', 'localhost'), await open('b', 'stranger')]
    const riak = await connect([seed.address], {
      home,
      login: { user: 'blog', password: 'pw', ca: authority.ca, mayBePlain: false },
      follow: { resolve: async (host) => [host], file: memoryFile(), isServer: true },
      findEndpoint: async (address) =>
        address.host === 'b'
          ? { host: 'localhost', port: Number(member.address.split(':')[1]) }
          : address,
    })
    await riak.followRing?.()
    expect(riak.health().nodes?.[1]?.reason).toContain("certificate's altnames")
    expect(member.signIns).toEqual([])
  })
})

describe('a proxy as the seed', () => {
  test.for([
    ['a load balancer or tunnel', ['balancer'], ['a']],
    ['a name with several nodes’ addresses', ['a', 'b'], ['a']],
    ['a tunnel to a name that does not resolve', ['balancer'], []],
  ] as const)('leads to no member and is never excluded: %s', async ([, seedIps, nodeIps]) => {
    const hosts = await openHosts('a b c')
    await hosts.start('front', 'a b c', 'a')
    hosts.dns.set('front', seedIps).set('a', nodeIps)
    const { riak, followRing, until, write, warnings } = await hosts.connect('front')
    setRing(hosts.node('front'), 'a', 'a')
    await until(() => hosts.node('front').received('RpbGetServerInfoReq') > 2)
    await followRing()
    expect(await write()).toBe('front')
    expect([...hosts.dialled]).toEqual(['front'])
    expect([listNodes(riak), warnings(), hosts.file.bytes]).toEqual(['front', [], undefined])
  })

  test('is recognised when it later responds as another node, and the members are dropped', async () => {
    const hosts = await openHosts('a b c')
    const { riak, until } = await hosts.connect('a')
    setRing(hosts.node('a'), 'b', 'a b c')
    await until(() => riak.health().nodes?.[1]?.member === 'riak@c')
    await until(() => listNodes(riak) === 'a')
  })

  test('is not assumed merely because its name has an IPv6 address too', async () => {
    const hosts = await openHosts('a b')
    hosts.dns.set('a', ['10.0.0.1']).set('front', ['fd00::1', '10.0.0.1'])
    await hosts.start('front', 'a b', 'a')
    expect(listNodes((await hosts.connect('front')).riak)).toBe('b front')
  })
})

describe('nodes that share a host', () => {
  const ring = 'dev1@a dev2@a'

  test('are not dialled or remembered, so a server stays on its side of a partition', async () => {
    const hosts = await openHosts('a')
    setRing(hosts.node('a'), 'dev1@a', ring)
    const { riak } = await hosts.connect('a')
    expect([listNodes(riak), hosts.file.bytes]).toEqual(['a', undefined])
  })

  test('make a further seed unused only if each has a seed of its own', async () => {
    const hosts = await openHosts('a')
    setRing(hosts.node('a'), 'dev1@a', ring)
    const { riak, until } = await hosts.connect('a second left')
    expect(listNodes(riak)).toBe('a left(down) second(down)')
    await hosts.start('second', ring, 'dev2@a')
    await until(() => listNodes(riak) === 'a second')
  })
})

describe('a process with the file of an earlier server', () => {
  async function openAfterServer() {
    const hosts = await openHosts('a b c')
    await (await hosts.connect('a')).riak.stop()
    hosts.dialled.clear()
    return hosts
  }
  const asCommand = { isServer: false, mayStartDown: false }

  test('starts although its seed is gone, and warns of no seed that is known to have left', async () => {
    const hosts = await openHosts('riak2 riak3')
    hosts.file.bytes = readFileSync(new URL('../../golden/riak-members.json', import.meta.url))
    const { riak, write, warnings } = await hosts.connect('old riak1', asCommand)
    expect([listNodes(riak), await write(), warnings()]).toEqual(['riak2 riak3', 'riak2 riak3', []])
  })

  test('connects only to its seed and writes no file, if it is a short command', async () => {
    const hosts = await openAfterServer()
    const { followRing, write } = await hosts.connect('a', asCommand)
    expect([await write(), ...hosts.dialled]).toEqual(['a', 'a'])
    hosts.setRing('a b')
    await followRing()
    expect(hosts.file.replacements).toBe(1)
  })

  test('ignores the file if it has other seeds or is damaged', async () => {
    const hosts = await openAfterServer()
    await expect(hosts.connect('other', asCommand)).rejects.toThrow('no Riak node is reachable')
    await hosts.stop('a')
    hosts.file.bytes = hosts.file.bytes?.subarray(0, 20)
    await expect(hosts.connect('a', asCommand)).rejects.toThrow('no Riak node is reachable')
    expect([...hosts.dialled]).toEqual(['other', 'a'])
  })

  test('does not use a seed that has left and restarted, even while all members are down', async () => {
    const hosts = await openAfterServer()
    setRing(hosts.node('a'), 'a', 'a')
    await Promise.all([hosts.stop('b'), hosts.stop('c')])
    const { riak, until, write } = await hosts.connect('a')
    expect(riak.health().up).toBe(0)
    await hosts.start('b', 'b c')
    await until(() => listNodes(riak) === 'b c(down)')
    expect(await write()).toBe('b')
  })

  test('does not use a seed that has left and now belongs to a larger cluster with posts', async () => {
    const hosts = await openHosts('a b c')
    const first = await hosts.connect('a')
    hosts.setRing('b c')
    await first.followRing()
    await hosts.stop('a')
    await hosts.start('a', 'a x y z')
    setPosts(hosts.node('a'), ['post'])
    await first.until(() => hosts.node('a').received('RpbIndexReq') > 1)
    expect([listNodes(first.riak), await first.write()]).toEqual(['b c', 'b c'])
    await first.riak.stop()
    expect(await (await hosts.connect('a')).write()).toBe('b c')
  })

  test('prefers the members to a seed that was restored from before it joined', async () => {
    const hosts = await openAfterServer()
    setRing(hosts.node('a'), 'a', 'a')
    setPosts(hosts.node('a'), ['post'])
    for (const host of ['b', 'c'])
      hosts.node(host).on('RpbIndexReq', (each) => each.error('timeout'))
    expect(await (await hosts.connect('a', asCommand)).write()).toBe('b c')
  })

  test('uses the last member of a cluster that has shrunk meanwhile, because it has the posts', async () => {
    const hosts = await openAfterServer()
    await Promise.all([hosts.stop('a'), hosts.stop('b')])
    hosts.setRing('c')
    setPosts(hosts.node('c'), ['post'])
    expect(await (await hosts.connect('a', asCommand)).write()).toBe('c')
  })
})

describe('the cluster checks', () => {
  const openNode = async () => (await openRiakLike(() => false, { hasModule: true })).node

  async function examine(hosts: Awaited<ReturnType<typeof openHosts>>, seeds: string) {
    const clock = systemClock()
    const addresses = toAddresses(seeds)
    const riak = await connect(addresses, { ...hosts.options(false), clock })
    const blog = await blogOn(riak, { clock, isSingleNode: false })
    onTestFinished(() => blog.stop())
    const ports = { clock, random: seededRandom(9), findEndpoint: hosts.findEndpoint }
    const store = {
      ...ports,
      site: 'blog',
      addresses,
      riak,
      blog,
      isEmbedded: false,
      riakAdmin: undefined,
    }
    const findings: NamedFinding[] = []
    await examineStore(store, 'quick', (finding) => findings.push(finding))
    const list = (...checks: string[]): string[] =>
      findings.flatMap(({ check, state, what }) =>
        checks.includes(check) ? `${state} ${what}` : [],
      )
    return { store, list }
  }

  test('cover every member, and note a seed that has left', async () => {
    const hosts = await openHosts('a b c', openNode)
    const { store, list } = await examine(hosts, 'left a')
    expect(list('nodes', 'cluster', 'clocks')).toEqual([
      ...['a', 'b', 'c'].map((host) => expect.stringContaining(`ok node ${host}:8087`) as string),
      expect.stringContaining('note left:8087 in RIAK_NODES leads to no member'),
      'ok one cluster of 3: riak@a, riak@b and riak@c; all are up',
      expect.stringContaining('ok clocks: riak@a, riak@b and riak@c'),
    ])
    const metered = store.blog.monitoring.status().nodes.map(({ address }) => address)
    expect(metered).toEqual(toAddresses('a b c'))
  })

  test('report the members that cannot be used, and write nothing to them', async () => {
    const hosts = await openHosts('a b c', openNode)
    await hosts.stop('b')
    setRing(hosts.node('c'), 'c', 'c')
    const { list } = await examine(hosts, 'a')
    expect(list('nodes').slice(1)).toEqual([
      expect.stringContaining('wrong node riak@b (b:8087) is unreachable: connect ECONNREFUSED'),
      expect.stringContaining(
        'wrong node riak@c (c:8087) is excluded: it is a single-node cluster',
      ),
    ])
    expect(hosts.node('c').received('RpbPutReq')).toBe(0)
  })

  test('report a seed of another cluster as a problem', async () => {
    const hosts = await openHosts('a b c', openNode)
    await hosts.start('x', 'x y z')
    const { list } = await examine(hosts, 'a b x')
    expect(list('cluster')).toEqual([
      expect.stringContaining('wrong riak@x (x:8087) belongs to another cluster'),
    ])
  })
})
