/** Checks that each node is reachable and runs a supported Riak version. */

import { formatMs } from '../../../common/encoding/text.ts'
import type { StoreError } from '../../../common/errors.ts'
import type { RiakHealth } from '../../../riak/riak-kv.ts'
import {
  isRealRiak,
  type NodeFacts,
  type ReachableNode,
  type UnreachableNode,
} from './probe-nodes.ts'
import type { CheckContext } from './check.ts'
import {
  ok,
  withOutageRole,
  wrong,
  type Finding,
  formatNodes,
  note,
  type Findings,
} from './finding.ts'

/** A node that starts on an empty disk forms a cluster of its own. */
export const startAdvice =
  'start Riak on that machine (systemctl start riak), unless its disk is empty or new (see "A node is down" in cluster/README.md)'

export function assessNodes(
  nodes: readonly NodeFacts[],
  context: Pick<CheckContext, 'isEmbedded' | 'admin'>,
): Findings {
  const labAdvice = adviseLabRestart(nodes.filter((node) => node.kind === 'answers'))
  return nodes.map((node) => {
    if (node.kind === 'answers') {
      const { address, node: name, version, roundTripMs } = node
      const kind = context.isEmbedded ? 'the embedded node' : 'node'
      return ok(
        `${kind} ${address}: ${name}, Riak ${version}, responds in ${formatMs(roundTripMs)}`,
      )
    }
    return reportUnreachable(node, context, labAdvice)
  })
}

/** A seed without partitions that responds is probed like any node. */
export function assessUnusedSeeds({ unusedSeeds = [] }: RiakHealth): Findings {
  return unusedSeeds
    .filter(({ isDown }) => isDown)
    .map(({ address, reason }) =>
      note(
        `${address} in RIAK_NODES leads to no member, and is not used (${reason})`,
        'this is normal for a node that has left: replace it with a member when you next edit RIAK_NODES. A new node must join first ("Grow from three nodes to five" in cluster/README.md)',
      ),
    )
}

/**
 * Embedded nodes report themselves as Riak, so only their names suggest a Lab.
 * @returns undefined for other clusters.
 */
export function adviseLabRestart(
  reachable: readonly Pick<ReachableNode, 'node'>[],
): string | undefined {
  const isLab =
    reachable.length > 0 && reachable.every(({ node }) => /^dev\d+@127\.0\.0\.1$/.test(node))
  return isLab
    ? 'for a Lab cluster, run ringpost riak status in its folder, then ringpost riak start NODE, or ringpost riak resume NODE if the node is paused'
    : undefined
}

function reportUnreachable(
  node: UnreachableNode,
  { isEmbedded, admin }: Pick<CheckContext, 'isEmbedded' | 'admin'>,
  labAdvice: string | undefined,
): Finding {
  const { address, error, member } = node
  if (error.code === 'BLOG_SECURITY_ON') {
    const message = `node ${address}: Riak security is enabled, and Ringpost is not authenticated`
    const advice =
      'set RIAK_USER and its credentials (docs/cluster.md), or disable security: ' +
      `${admin} security disable`
    return { check: 'security', ...wrong(message, advice) }
  }
  const reason = extractReason(error, address)
  const name = member === undefined ? address : `${member} (${address})`
  const [state, advice] =
    node.isForeignNode === true
      ? ['excluded', 'see "A node that comes back empty" in cluster/README.md']
      : ['unreachable', isEmbedded ? 'start it: npm start' : adviceFor(node, labAdvice)]
  const alternative =
    member === undefined
      ? ''
      : '; if this machine reaches it at another address, add that to RIAK_NODES'
  return withOutageRole(
    'unreachable',
    wrong(`node ${name} is ${state}: ${reason}`, advice + alternative),
  )
}

/** The message of the error contains the reason for each address. */
function extractReason(error: StoreError, address: string): string {
  const { message } = error
  const prefix = `${address} (`
  const from = message.indexOf(prefix)
  return from < 0 ? message : message.slice(from + prefix.length).replace(/\)$/, '')
}

function adviceFor(
  { error, address, member }: UnreachableNode,
  labAdvice: string | undefined,
): string {
  // The reason quotes the system's or the TLS library's error.
  const reason = error.subcode === undefined ? extractReason(error, address) : ''
  if (/ENOTFOUND|EAI_AGAIN/.test(reason)) {
    return `the host name does not resolve: correct ${member === undefined ? 'RIAK_NODES or ' : ''}DNS`
  }
  if (/CERT_HAS_EXPIRED|CERT_NOT_YET_VALID/.test(reason)) {
    return (
      'give it a new certificate (ssl.certfile in its riak.conf), and restart it; if the old one is still valid, ' +
      'the clock of this machine is wrong: date'
    )
  }
  // Riak drops the connection when it rejects a certificate. With TLS 1.3 it sends an alert first.
  if (/before secure TLS|_ALERT_/.test(reason)) {
    return (
      'the node rejects the certificate in RIAK_TLS_CERT: it must be valid and signed by an authority that the node ' +
      'trusts (ssl.cacertfile in its riak.conf)'
    )
  }
  if (/certificate|_CERT|SELF_SIGNED|ERR_TLS/i.test(reason)) {
    return (
      `its certificate must name ${address.replace(/:\d+$/, '')} and be signed by an ` +
      'authority in the file RIAK_TLS_CA'
    )
  }
  if (error.subcode === 'authentication-failed') {
    return 'compare RIAK_USER with riak admin security print-users, and this machine’s address with print-sources'
  }
  if (/--riak-open/.test(reason)) return 'see "Query a node directly" in docs/lab.md'
  if (error.subcode === 'security-off') {
    return 'riak admin security enable; or RIAK_TLS=optional until you have done so'
  }
  if (/ECONNREFUSED/.test(reason)) {
    const ifLeft = `if it has left the cluster, replace ${address} with a member in RIAK_NODES; `
    return (
      labAdvice ??
      `nothing is listening: ${startAdvice}; ${member === undefined ? ifLeft : ''}otherwise check listener.protobuf.internal in its riak.conf`
    )
  }
  if (error.subcode === 'wrong-protocol') {
    return 'use the port of listener.protobuf.internal in its riak.conf: usually 8087, not the HTTP port 8098'
  }
  if (/EHOSTUNREACH|ENETUNREACH/.test(reason)) {
    return 'the machine cannot be reached: is it up, and is there a route from here?'
  }
  return (
    labAdvice ??
    'the node hangs, or packets are being dropped: run riak ping on that machine; if that fails, restart the node, ' +
      `otherwise check the network between here and ${address}`
  )
}

/** @returns `[2, 2]` for `2.2.3`; undefined if it is not a version. */
function parseVersion(version: string): readonly [number, number] | undefined {
  const found = /^\D{0,8}(\d{1,4})\.(\d{1,4})/.exec(version)
  return found === null ? undefined : [Number(found[1]), Number(found[2])]
}

/** 3.2.3 introduced the bug, and 3.2.4 fixes it. */
const versionWithLeveledBug = /^\D*3\.2\.3(?!\d)/

export async function checkVersions(context: CheckContext): Promise<Findings> {
  if (context.isEmbedded) return []
  // Embedded nodes report that version too, but have no leveled.
  const nodes = context.reachable.map(async (node) => ({
    ...node,
    hasLeveledBug:
      versionWithLeveledBug.test(node.version) && (await isRealRiak(node.address, context)),
  }))
  return assessVersions(await Promise.all(nodes))
}

export function assessVersions(
  nodes: readonly (Pick<ReachableNode, 'node' | 'version'> & {
    readonly hasLeveledBug?: boolean
  })[],
): Findings {
  const findings: Finding[] = []
  const byVersion = [...Map.groupBy(nodes, ({ version }) => version)]
  for (const [version, group] of byVersion) {
    const parsed = parseVersion(version)
    if (parsed === undefined) {
      findings.push(note(`${formatNodes(group)}: an unknown version of Riak ("${version}")`))
    } else if (parsed[0] < 2 || (parsed[0] === 2 && parsed[1] < 1)) {
      findings.push(
        wrong(
          `${formatNodes(group)}: Riak ${version} lacks required features (preflists, index pagination)`,
          'upgrade it, one node at a time: OpenRiak KV 3.4.2 is recommended (2.2.3 works)',
        ),
      )
    } else if (group.some(({ hasLeveledBug }) => hasLeveledBug)) {
      findings.push(
        wrong(
          `${formatNodes(group)}: Riak ${version} has a bug in leveled that restarts vnodes under load`,
          'upgrade to 3.4.2, or at least 3.2.4 ("Upgrade, one node at a time" in cluster/README.md)',
        ),
      )
    } else if (parsed[0] > 3) {
      findings.push(
        note(`${formatNodes(group)}: Riak ${version} is newer than the tested versions`),
      )
    }
  }
  if (byVersion.length > 1) {
    const mixed = byVersion.map(([version, group]) => `${version} on ${formatNodes(group)}`)
    findings.push(
      note(
        `the nodes run different versions: ${mixed.join('; ')}`,
        'this is normal during an upgrade: finish it, one node at a time',
      ),
    )
  }
  const [only] = byVersion
  if (findings.length === 0 && only !== undefined) {
    findings.push(ok(`Riak ${only[0]} on ${nodes.length === 1 ? 'the node' : 'all nodes'}`))
  }
  return findings
}

/** Riak 2.x uses `riak-admin` and cannot report whether it syncs writes. An unknown version counts as 3.x. */
export function isRiak2(node: Pick<ReachableNode, 'version'> | undefined): boolean {
  const [major = 3] = parseVersion(node?.version ?? '') ?? []
  return major < 3
}
