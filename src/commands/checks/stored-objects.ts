/** Judges what `walk.ts` saw: siblings, unreadable values, tombstones, quarantine. */

import { counted, listed } from '../../kernel/counted.ts'
import { limits } from '../../kernel/limits.ts'
import type { Subject } from './check.ts'
import { unchanging, walkStore, type TypeFacts } from './walk.ts'
import {
  inOneLine,
  list,
  named,
  note,
  ok,
  wrong,
  type Finding,
  type Findings,
  firstFew,
} from './finding.ts'

/** An object with so many siblings is reported as wrong: Riak refuses it at 100. */
const siblingsNearMax = 80

export async function checkStored(subject: Subject): Promise<Findings> {
  // Where clusters replicate, Riak keeps every deletion (`delete_mode`, docs/data-centres.md).
  const areDeletionsKept = subject.blog.ring.state().centre !== undefined
  return judgeStored(await walkStore(subject), subject.site, areDeletionsKept)
}

/** Types whose siblings `index rebuild` merges. */
const rebuilt = new Set(['posts', 'comments', 'slugs', 'threads', 'indexes'])

export function judgeStored(
  facts: readonly TypeFacts[],
  site: string,
  areDeletionsKept = false,
): Findings {
  const tombstones = areDeletionsKept ? [] : judgeTombstones(facts, site)
  return [
    ...judgeSiblings(facts, site),
    ...named('values', [...judgeValues(facts, site), ...tombstones]),
    ...named('quarantine', judgeQuarantine(facts)),
    ...judgeFailures(facts),
  ]
}

function judgeSiblings(facts: readonly TypeFacts[], site: string): Findings {
  const withSiblings = facts
    .flatMap(({ type, siblings }) => siblings.map((each) => ({ type, ...each })))
    .filter((each) => each.count > limits.siblingsNote)
    .sort((a, b) => b.count - a.count)
  const looked = facts.reduce((sum, each) => sum + each.looked, 0)
  const scope = `${counted(looked, 'object')} of ${total(facts)} looked at${isAll(facts) ? '' : ' (--all looks at all)'}`
  if (withSiblings.length === 0) {
    if (total(facts) === '0') return [ok('siblings: nothing is stored yet')]
    if (looked === 0) return [note(`siblings: ${scope}`)]
    const most = Math.max(1, ...facts.flatMap(({ siblings }) => siblings.map((each) => each.count)))
    const what = most === 1 ? 'no siblings' : `at most ${most} siblings`
    return [ok(`siblings: ${what} (${scope})`)]
  }
  const findings = firstFew(
    withSiblings.map((each) => judgeObject(each, site)),
    (rest) => `${counted(rest, 'more object')} with more than ${limits.siblingsNote} siblings`,
  )
  return [...findings, note(`siblings: ${scope}`)]
}

function judgeObject(
  { type, key, count: siblings }: { type: string; key: string; count: number },
  site: string,
): Finding {
  const what = `${type}/${site}/${key} has ${siblings} siblings`
  if (unchanging.has(type)) {
    return note(`${what}, all equal`, 'nothing is to be done: they cost a little time')
  }
  const near =
    siblings >= siblingsNearMax
      ? `: Riak refuses a further one at ${limits.siblingsMax}, until a write covers those that are there`
      : ''
  const advice =
    (rebuilt.has(type)
      ? 'ringpost index rebuild makes them one'
      : 'the next save of it makes them one') +
    '. Writes while nodes are away leave some; if they come back while all are up, another program writes without a context, or dvv_enabled is off'
  return siblings >= limits.siblingsMany ? wrong(what + near, advice) : note(what, advice)
}

function judgeValues(facts: readonly TypeFacts[], site: string): Findings {
  const all = facts.flatMap(({ type, unreadable }) => unreadable.map((each) => ({ type, ...each })))
  const findings = all.map(({ type, key, reason }) => {
    const isNewer = reason.includes('newer program')
    const advice = isNewer
      ? 'a newer Ringpost wrote it: run that version on every server (nothing is lost, and nothing is written over it)'
      : rebuilt.has(type) && type !== 'posts' && type !== 'comments'
        ? 'ringpost index rebuild makes it again; its bytes are kept in quarantine'
        : 'its bytes are copied to quarantine before anything is written over it: restore it from a backup, or save it again'
    return wrong(`${type}/${site}/${key} cannot be read: ${reason}`, advice)
  })
  return firstFew(findings, (rest) => `${rest} more cannot be read`)
}

function judgeTombstones(facts: readonly TypeFacts[], site: string): Findings {
  const places = facts.flatMap(({ type, tombstones }) =>
    tombstones.map((key) => `${type}/${site}/${key}`),
  )
  if (places.length === 0) return []
  return [
    note(
      `${counted(places.length, 'tombstone')}: ${list(places, limits.checkNamedMax)}`,
      'Ringpost deletes in Riak only what was erased, and Riak removes these within seconds. Else somebody deleted them by hand: a post stays deleted until it is saved again; what is derived: ringpost index rebuild',
    ),
  ]
}

function judgeQuarantine(facts: readonly TypeFacts[]): Findings {
  const kept = facts.find(({ type }) => type === 'quarantine')
  if (kept === undefined || kept.keys === 0) return []
  const more = kept.isWhole ? '' : 'more than '
  return [
    note(
      `quarantine keeps ${more}${counted(kept.keys, 'value')} that could not be read`,
      'each was copied there before something was written beside it; the log of that moment names it ("a stored value cannot be read")',
    ),
  ]
}

function judgeFailures(facts: readonly TypeFacts[]): Findings {
  const failed = facts.filter(({ failure }) => failure !== undefined)
  const [first] = failed
  if (first?.failure === undefined) return []
  const types = listed(failed.map(({ type }) => type))
  return [wrong(`not all of ${types} could be looked at: ${inOneLine(first.failure)}`, 'see above')]
}

function total(facts: readonly TypeFacts[]): string {
  const keys = facts.reduce((sum, each) => sum + each.keys, 0)
  return facts.every(({ isWhole }) => isWhole) ? `${keys}` : `more than ${keys}`
}

function isAll(facts: readonly TypeFacts[]): boolean {
  return facts.every(({ isWhole, looked, keys }) => isWhole && looked >= keys)
}
