import { describe, expect, test } from 'vitest'
import type { NodeFacts } from '../../../../../src/cli/commands/checks/probe-nodes.ts'
import {
  assessClocks,
  assessWriteTimes,
  type ClockFacts,
} from '../../../../../src/cli/commands/checks/clocks.ts'
import {
  assessCluster,
  type ClusterFacts,
  type KeyProbe,
} from '../../../../../src/cli/commands/checks/cluster.ts'
import { assessNodes, assessVersions } from '../../../../../src/cli/commands/checks/nodes.ts'
import { OperationError } from '../../../../../src/common/errors.ts'

const context = { isEmbedded: false, admin: 'riak admin' }
const unreachableNode = (
  reason: string,
  code: 'BLOG_UNAVAILABLE' | 'BLOG_SECURITY_ON',
): NodeFacts => ({
  kind: 'silent',
  address: 'riak3:8087',
  error: new OperationError(code, `no Riak node answers: riak3:8087 (${reason})`),
})

describe('assessNodes', () => {
  test('reports the name, version and latency of a reachable node', () => {
    const node = {
      address: 'riak1:8087',
      node: 'riak@10.0.0.1',
      version: '3.2.3',
      roundTripMs: 0.4,
    }
    expect(assessNodes([{ kind: 'answers', ...node }], context)).toEqual([
      {
        state: 'ok',
        what: 'node riak1:8087: riak@10.0.0.1, Riak 3.2.3, responds in 0.4 ms',
      },
    ])
  })

  test.each([
    [
      'connect ECONNREFUSED 10.0.0.3:8087',
      /nothing is listening.*systemctl start riak.*unless its disk is empty/,
    ],
    ['getaddrinfo ENOTFOUND riak3', /correct RIAK_NODES or DNS/],
    ['connect EHOSTUNREACH 10.0.0.3:8087', /is it up, and is there a route/],
    ['CERT_HAS_EXPIRED: certificate has expired', /a new certificate.*ssl.certfile/],
    ['CERT_NOT_YET_VALID: certificate is not yet valid', /the clock of this machine/],
    [
      "ERR_TLS_CERT_ALTNAME_INVALID: Hostname/IP does not match certificate's altnames",
      /must name riak3/,
    ],
    [
      'ECONNRESET: Client network socket disconnected before secure TLS connection was established',
      /rejects the certificate in RIAK_TLS_CERT.*ssl.cacertfile/,
    ],
    ['ERR_SSL_TLSV1_ALERT_UNKNOWN_CA: tlsv1 alert unknown ca', /signed by an authority/],
    ['no answer to a ping', /the node hangs, or packets are being dropped/],
  ])('gives specific advice for the connection error: %s', (reason, advice) => {
    const [finding] = assessNodes([unreachableNode(reason, 'BLOG_UNAVAILABLE')], context)
    expect(finding).toMatchObject({
      state: 'wrong',
      what: `node riak3:8087 is unreachable: ${reason}`,
    })
    expect(finding?.advice).toMatch(advice)
  })

  test.each([
    ['wrong-protocol', /listener.protobuf.internal/],
    ['authentication-failed', /compare RIAK_USER with/],
    ['security-off', /RIAK_TLS=optional/],
  ] as const)('gives specific advice for %s, whatever the message', (subcode, advice) => {
    const error = new OperationError('BLOG_UNAVAILABLE', 'user "blog_cert"', 'definite', {
      subcode,
    })
    const [finding] = assessNodes([{ kind: 'silent', address: 'riak3:8087', error }], context)
    expect(finding?.advice).toMatch(advice)
  })

  test.each(['connect ECONNREFUSED', 'no answer to a ping'])(
    'advises the Lab commands for a Lab node: %s',
    (reason) => {
      const peer = {
        address: 'lab:10017',
        node: 'dev1@127.0.0.1',
        version: '3.2.3',
        roundTripMs: 1,
      }
      const failed = unreachableNode(reason, 'BLOG_UNAVAILABLE')
      const [finding] = assessNodes([failed, { kind: 'answers', ...peer }], context)
      expect(finding?.advice).toMatch(/ringpost riak start NODE.*ringpost riak resume NODE/)
      expect(finding?.advice).not.toMatch(/riak ping|riak\.conf/)
    },
  )

  test('reports that Riak security is enabled, with the command to disable it', () => {
    const why = 'Security is enabled, please STARTTLS first'
    const [finding] = assessNodes([unreachableNode(why, 'BLOG_SECURITY_ON')], context)
    expect(finding).toMatchObject({ check: 'security', state: 'wrong' })
    expect(finding?.advice).toContain('riak admin security disable')
  })
})

const healthyKey = (...names: string[]): KeyProbe => ({ owners: names, isMet: true })
const degradedKey = (...names: string[]): KeyProbe => ({ owners: names, isMet: false })
const seenBy = (node: string, ...probes: KeyProbe[]): ClusterFacts => ({
  address: `${node}:8087`,
  node,
  probes,
})
const cluster = (
  facts: readonly ClusterFacts[],
  more: { unreachable?: readonly string[]; isOne?: boolean } = {},
) =>
  assessCluster({
    facts,
    unreachable: more.unreachable ?? [],
    isOne: () => more.isOne ?? false,
    admin: 'riak admin',
  })

describe('assessCluster', () => {
  const healthy = [healthyKey('a', 'b', 'c')]

  test('accepts a healthy three-node cluster', () => {
    const facts = ['a', 'b', 'c'].map((node) => seenBy(node, ...healthy))
    expect(cluster(facts)).toEqual([
      { state: 'ok', what: 'one cluster of 3: a, b and c; all are up' },
    ])
  })

  test('notes a member that is missing from RIAK_NODES', () => {
    const [only, ...more] = cluster([seenBy('a', ...healthy), seenBy('b', ...healthy)])
    expect(more).toEqual([])
    expect(only).toMatchObject({
      state: 'note',
      what: expect.stringMatching(/not name: c$/) as string,
    })
  })

  test('distinguishes a listed node that is down from an unlisted member', () => {
    const facts = [seenBy('a', degradedKey('a', 'b', 'c'), healthyKey('a', 'd', 'e'))]
    const findings = cluster(facts, { unreachable: ['b:8087', 'c:8087'] })
    expect(findings.map(({ what }) => what)).toEqual([
      'RIAK_NODES names 3 of the 5 members of the cluster',
      'b and c are down; fallback nodes accept writes and hand them off later',
    ])
  })

  test('detects from failed pr=all reads that an unlisted member is down', () => {
    const probes = [
      degradedKey('a', 'b', 'd'),
      healthyKey('a', 'b', 'c'),
      degradedKey('b', 'c', 'd'),
    ]
    const findings = cluster(['a', 'b', 'c'].map((node) => seenBy(node, ...probes)))
    expect(findings.at(-1)).toMatchObject({
      state: 'wrong',
      what: 'd is down, although every address in RIAK_NODES responds; fallback nodes are in use',
    })
    expect(findings.at(-1)?.advice).toContain('riak admin cluster status')
  })

  test('blames the unreachable node when every pr=all read fails', () => {
    const facts = ['a', 'b'].map((node) => seenBy(node, degradedKey('a', 'b', 'c')))
    const findings = cluster(facts, { unreachable: ['c:8087'] })
    expect(findings).toMatchObject([
      { state: 'note', what: 'c is down; fallback nodes accept writes and hand them off later' },
    ])
  })

  test('reports a reachable node that a peer considers down', () => {
    const findings = cluster([
      seenBy('a', healthyKey('a', 'c'), degradedKey('a', 'b', 'c')),
      seenBy('b', degradedKey('a', 'c'), degradedKey('a', 'b', 'c')),
      seenBy('c', healthyKey('a', 'c'), healthyKey('a', 'b', 'c')),
    ])
    expect(findings[0]).toMatchObject({
      state: 'wrong',
      what: expect.stringContaining(
        'a considers b down, although it is reachable from here',
      ) as string,
    })
    expect(findings[0]?.advice).toContain('4369')
  })

  test('reports a wiped node once, without suggesting cluster plan or commit', () => {
    const seen = degradedKey('a', 'b', 'c')
    const findings = cluster([seenBy('a', seen), seenBy('b', healthyKey('b')), seenBy('c', seen)])
    expect(findings).toMatchObject([
      {
        state: 'wrong',
        what: expect.stringMatching(
          /^b \(b:8087\) is a cluster of its own, though a, b and c count it as a member/,
        ) as string,
        advice: expect.stringMatching(
          /comes back empty.* on b: riak admin cluster join a;/,
        ) as string,
      },
    ])
    expect(JSON.stringify(findings)).not.toMatch(/cluster (?:plan|commit)|no partition/)
  })

  test('advises a wiped node to join a member that is neither down nor wiped', () => {
    const seen = [degradedKey('a', 'b', 'c'), degradedKey('c', 'd', 'e')]
    const wiped = ['b', 'c'].map((node) => seenBy(node, healthyKey(node)))
    const facts = [...wiped, seenBy('d', ...seen), seenBy('e', ...seen)]
    const [first, second] = cluster(facts, { unreachable: ['a:8087'] })
    expect(first?.advice).toContain('on b: riak admin cluster join d;')
    expect(second?.advice).toContain('on c: riak admin cluster join d;')
  })

  test('reports a foreign node, and a node that lost its bucket types', () => {
    const ours = [seenBy('a', healthyKey('a', 'b', 'c')), seenBy('b', healthyKey('a', 'b', 'c'))]
    expect(cluster([...ours, seenBy('x', healthyKey('x', 'y', 'z'))])[0]).toMatchObject({
      state: 'wrong',
      what: expect.stringContaining('x (x:8087) belongs to another cluster (x, y and z)') as string,
      advice: expect.stringContaining('RIAK_NODES') as string,
    })
    const lost = { ...seenBy('c', healthyKey('a', 'b', 'c')), lacks: ['posts', 'slugs'] }
    expect(cluster([...ours, lost])[0]).toMatchObject({
      state: 'wrong',
      what: expect.stringContaining('has lost its bucket types (posts and slugs)') as string,
    })
  })

  test('fails unjoined nodes and notes a joined node without partitions', () => {
    const two = cluster([seenBy('a', healthyKey('a')), seenBy('x', healthyKey('x'))])
    expect(two[0]).toMatchObject({
      state: 'wrong',
      what: expect.stringContaining('x (x:8087) and a belong to different clusters') as string,
    })
    expect(two[0]?.advice).toContain('riak admin cluster join a')
    const joined = cluster([
      seenBy('a', healthyKey('a', 'b', 'c')),
      seenBy('d', healthyKey('a', 'b', 'c')),
    ])
    expect(joined[0]).toMatchObject({
      state: 'note',
      what: 'd (d:8087) owns no partition',
      advice: expect.stringContaining('A leaving node stops automatically') as string,
    })
  })

  test('notes a node listed twice and fails two nodes with the same name', () => {
    const twice = [seenBy('a', ...healthy), { ...seenBy('a', ...healthy), address: 'other:8087' }]
    expect(cluster(twice, { isOne: true })[0]).toMatchObject({
      state: 'note',
      what: 'a:8087 and other:8087 are one node, a',
    })
    expect(cluster(twice, { isOne: false })[0]).toMatchObject({
      state: 'wrong',
      advice: expect.stringContaining('nodename') as string,
    })
  })

  test('notes a single-node cluster, and a cluster without preflist support', () => {
    expect(cluster([seenBy('a', healthyKey('a'))])).toMatchObject([
      { state: 'note', what: expect.stringContaining('one node has all three replicas') as string },
    ])
    expect(cluster([{ address: 'a:8087', node: 'a', probes: undefined }])).toMatchObject([
      { state: 'note', what: expect.stringContaining('before 2.1') as string },
    ])
  })

  test('does not mistake a preflist timeout for an old Riak version', () => {
    const failure = 'preflist: no answer within 4 s'
    const [finding] = cluster([{ address: 'a:8087', node: 'a', probes: undefined, failure }])
    expect(finding).toMatchObject({
      state: 'note',
      what: `no node reported the cluster membership in time; a: ${failure}`,
    })
  })
})

describe('assessVersions', () => {
  const nodes = (...versions: string[]) =>
    versions.map((version, at) => ({ node: `n${at}`, version }))

  test.each(['2.2.3', '3.2.4', '3.4.0', '3.2.4+build.7'])('accepts Riak %s', (version) => {
    const what = `Riak ${version} on all nodes`
    expect(assessVersions(nodes(version, version))).toMatchObject([{ state: 'ok', what }])
  })

  test('notes mixed or unknown versions and fails unsupported ones', () => {
    expect(assessVersions(nodes('3.2.4', '3.4.0'))).toMatchObject([
      {
        state: 'note',
        what: 'the nodes run different versions: 3.2.4 on n0; 3.4.0 on n1',
        advice: expect.stringContaining('one node at a time') as string,
      },
    ])
    expect(assessVersions(nodes('2.0.9'))).toMatchObject([{ state: 'wrong' }])
    expect(assessVersions(nodes('1.4.12'))).toMatchObject([{ state: 'wrong' }])
    expect(assessVersions(nodes('4.0.0'))).toMatchObject([{ state: 'note' }])
    expect(assessVersions(nodes('git-abc'))).toMatchObject([{ state: 'note' }])
  })
})

describe('doctor clock checks', () => {
  const at = (node: string, offsetMs: number, errorMs = 2): ClockFacts => ({
    node,
    address: `${node}:8087`,
    offsetMs,
    errorMs,
    tookMs: 2 * errorMs,
  })

  test('report a node only if its writes are much slower than the others', () => {
    expect(assessWriteTimes([at('a', 0), at('b', 0, 300), at('c', 0, 5)])).toMatchObject([
      { what: 'a write through b (b:8087) takes 600 ms, through another node 4.0 ms' },
    ])
    expect(assessWriteTimes([at('a', 0, 200), at('b', 0, 300)])).toEqual([])
    expect(assessWriteTimes([at('a', 0, 1), at('b', 0, 40)])).toEqual([])
  })

  test('accept skew below one second', () => {
    expect(assessClocks([at('a', 3), at('b', -900), at('c', 0)])).toMatchObject([{ state: 'ok' }])
  })

  test('ignore skew that the round-trip time can explain', () => {
    expect(assessClocks([at('a', 1_500, 700), at('b', 0)])).toMatchObject([{ state: 'ok' }])
  })

  test.each([
    [[-900_000, -900_000, -900_000], true],
    [[-900_000, -900_000, 0], true],
    [[-900_000, 0, 0], false],
    [[-900_000, 900_000, 0], false],
    [[-300_000, -300_000, -300_000], false],
  ])(
    'node clocks that are off by %j ms are reported as pausing email: %s',
    (offsetsMs, isPaused) => {
      const findings = assessClocks(offsetsMs.map((ms, index) => at(`n${index}`, ms)))
      expect(JSON.stringify(findings).includes('sends no email')).toBe(isPaused)
    },
  )

  test('note two seconds of skew and fail ten minutes', () => {
    const [note] = assessClocks([at('a', 0), at('b', 2_000), at('c', 5)])
    expect(note).toMatchObject({
      state: 'note',
      what: 'the clock of b (b:8087) is 2.0 s ahead of this machine’s',
    })
    const [wrong] = assessClocks([at('a', 0), at('b', 2), at('c', -600_000)])
    expect(wrong).toMatchObject({
      state: 'wrong',
      what: 'the clock of c (c:8087) is 10 min behind this machine’s',
    })
    expect(wrong?.advice).toContain('timedatectl')
  })

  test('blame the local clock when all nodes have the same offset', () => {
    const findings = assessClocks([at('a', -600_000), at('b', -600_010), at('c', -599_990)])
    expect(findings).toMatchObject([
      {
        state: 'wrong',
        what: 'this machine’s own clock is 10 min ahead of those of all nodes, which agree',
      },
    ])
  })

  test('blame neither clock when there is only one node', () => {
    expect(assessClocks([at('a', 600_000)])).toMatchObject([
      { state: 'wrong', what: expect.stringContaining('one of the two is wrong') as string },
    ])
  })
})
