/** Checks based on the ring monitor (`src/store/ring`). */

import { explainUnsettled } from './unsettled.ts'
import type { CheckContext } from './check.ts'
import type { RingState } from '../../../store/blog/blog.ts'
import { formatRefillCommand } from '../../../store/blog/actions/data-loss.ts'
import {
  note,
  ok,
  withOutageRole,
  wrong,
  formatNames,
  formatAge,
  type Findings,
} from './finding.ts'

export async function checkSettled({ blog, riak }: CheckContext): Promise<Findings> {
  const { isResponding } = await blog.health()
  const { denial } = blog.ring.state()
  return assessSettled({ isResponding, denial, reason: explainUnsettled(blog, riak.testSettleMs) })
}

export function checkDisks({ blog, isEmbedded }: CheckContext): Findings {
  return isEmbedded ? [] : assessIncompleteNodes(blog.ring.state().incompleteNodes ?? [])
}

interface SettledFacts {
  readonly isResponding: boolean
  readonly denial?: string | undefined
  /** Why the cluster is unsettled, if it is. */
  readonly reason?: string | undefined
}

/** Whether a node is down, or was in the last minutes. */
export function assessSettled(facts: SettledFacts): Findings {
  if (!facts.isResponding) return [wrong('the store is unreachable', 'see the node findings')]
  if (facts.denial !== undefined) {
    const advice = 'run: npx ringpost riak bucket-types | cluster/grants.sh USER --apply'
    return [wrong(`Riak denies the ring probes: ${facts.denial}`, advice)]
  }
  if (facts.reason === undefined)
    return [ok('the store is reachable, and no node has been down recently')]
  const advice =
    'until it has settled, missing pages may return 503 instead of 404; that takes longer while RIAK_TRANSFERS_COMMAND shows pending handoff'
  return [withOutageRole('effect', note(facts.reason, advice))]
}

/** @param nodes - nodes that lost data because their disk was restored or replaced. */
export function assessIncompleteNodes(nodes: readonly string[]): Findings {
  if (nodes.length === 0) return [ok('no node has lost data')]
  const [lacks, disks] =
    nodes.length === 1 ? ['lacks', 'its disk was'] : ['lack', 'their disks were']
  return [
    wrong(
      `${formatNames(nodes)} ${lacks} previously stored data: ${disks} restored from an old backup, or replaced; pages are read from the other replicas`,
      `run \`${formatRefillCommand(nodes)}\` now (for a restored disk, follow "A node with an old disk" in cluster/README.md instead); do not stop or replace another node until that is complete`,
    ),
  ]
}

/** Checks that writes from other data centres replicate to this one. */
export function assessCentres({
  centre,
  otherCentres = [],
}: Pick<RingState, 'centre' | 'otherCentres'>): Findings {
  if (centre === undefined) {
    if (otherCentres.length === 0) return []
    const names = formatNames(otherCentres.map(({ name }) => name))
    return [
      wrong(
        `this cluster replicates with the data centre ${names}, but this server has no data centre name`,
        'set RINGPOST_CENTRE on every server to a name that is unique to this data centre',
      ),
    ]
  }
  if (otherCentres.length === 0) {
    const message = `nothing has replicated to ${centre} from another data centre yet`
    return [note(message, 'see docs/data-centres.md to set up replication')]
  }
  return otherCentres.map(({ name, ageMs, isSilent }) =>
    isSilent
      ? wrong(
          `no replication from the data centre ${name}: the last update was ${formatAge(ageMs)}`,
          'run cluster/health.sh in both data centres to find the fault; no writes are lost, and they merge when replication resumes',
        )
      : ok(`replication from the data centre ${name} is working`),
  )
}
