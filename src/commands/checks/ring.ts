/** Judges what the looks at the ring have seen (`src/store/ring`). */

import { limits } from '../../kernel/limits.ts'
import type { Subject } from './check.ts'
import type { RingState } from '../../store/blog/blog.ts'
import { note, ok, wrong, list, ago, type Findings } from './finding.ts'

export async function checkSettled({ blog }: Subject): Promise<Findings> {
  return judgeSettled({ ...(await blog.health()), troubleAgeMs: blog.ring.state().troubleAgeMs })
}

export function checkDisks({ blog, isEmbedded }: Subject): Findings {
  return isEmbedded ? [] : judgeIncompleteNodes(blog.ring.state().incompleteNodes ?? [])
}

interface SettledFacts {
  readonly answers: boolean
  readonly isSettled: boolean
  /** Time since any server saw a node go away or come back; undefined if none did. */
  readonly troubleAgeMs?: number | undefined
}

/** Whether "not found" is reliable: not while a node is away, nor for some minutes afterwards. */
export function judgeSettled(facts: SettledFacts): Findings {
  if (!facts.answers) return [wrong('the store does not answer', 'see what is said of the nodes')]
  if (facts.isSettled) return [ok('the store answers, and "not found" is reliable')]
  const { troubleAgeMs: ageMs } = facts
  const seen = ageMs === undefined ? '' : ` (last seen ${Math.round(ageMs / 1_000)} s ago)`
  const minutes = limits.unsettledMs / 60_000
  return [
    note(
      `the store answers, but a node is away or came back lately${seen}: "not found" is not reliable yet`,
      `${minutes} minutes after its return this ends by itself`,
    ),
  ]
}

/** @param nodes - they lack what they had stored: put back from an old backup, or on a new disk. */
export function judgeIncompleteNodes(nodes: readonly string[]): Findings {
  if (nodes.length === 0) return [ok('every node has what it had stored')]
  const [lacks, its] = nodes.length === 1 ? ['lacks', 'its disk was'] : ['lack', 'their disks were']
  return [
    wrong(
      `${list(nodes)} ${lacks} what was stored there: ${its} put back from an old backup, or replaced; the others have it, and pages are read from them`,
      'follow "A node with an old disk" in cluster/README.md now; until that has ended, stop and replace no other node',
    ),
  ]
}

/** Whether what other data centres write arrives here. */
export function judgeCentres({
  centre,
  otherCentres = [],
}: Pick<RingState, 'centre' | 'otherCentres'>): Findings {
  if (centre === undefined) {
    if (otherCentres.length === 0) return []
    const names = list(otherCentres.map(({ name }) => name))
    return [
      wrong(
        `this cluster replicates with the data centre ${names}, but this server does not know its own`,
        'set RINGPOST_CENTRE to the name of the data centre here, another one than theirs, on every server',
      ),
    ]
  }
  if (otherCentres.length === 0) {
    const what = `nothing has arrived in ${centre} from another data centre yet`
    return [note(what, 'docs/data-centres.md says how clusters replicate')]
  }
  return otherCentres.map(({ name, ageMs, isSilent }) =>
    isSilent
      ? wrong(
          `nothing arrives from the data centre ${name}: the last was ${ago(ageMs)}`,
          'cluster/health.sh, here and there, says where it stops; nothing is lost meanwhile, and it is merged later',
        )
      : ok(`what is written in the data centre ${name} arrives`),
  )
}
