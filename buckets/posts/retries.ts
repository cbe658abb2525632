/**
 * Makes the attempts of one request count as one edit. Pure.
 *
 * Servers that cannot see each other's attempt each store a revision. The ids differ if the servers added different
 * things, such as a publication date or the retractions of a pending post. A merge therefore gives the attempts R1 and R2
 * a virtual parent V, which has the changes that they share and is never stored.
 *
 *     P ◀── V ◀── R1            D removes text that the request added. Against P, R1 would add it again.
 *             ◀── R2 ◀── D      Against V, R1 has no edit.
 *
 * Invariant: a retraction that only some attempts have is not in V, so the merge keeps it.
 */

import { sha256 } from '../../src/common/encoding/ids.ts'
import { isJsonObject } from '../../src/common/encoding/json.ts'
import { sortedEntries } from '../../src/common/encoding/text.ts'
import { isSameJson } from '../canonical-json.ts'
import { byClock, sortedUnique, type Lineage } from '../lattice.ts'
import { joinFields, splitFields } from './field-parts.ts'
import { collectAncestors, type Graph } from './graph.ts'
import { createRequestInference } from './legacy-retries.ts'
import type { Side } from './merge-fields.ts'
import { withCommonTags } from './retractions.ts'
import type { Revision } from './schema.ts'

/** A post stores one identity per ancestor, and they need to be unique only within it. */
const identityChars = 16

/** Computes `Revision.request`. Unlike `hashId`, it accepts input that is not validated, such as NaN. */
export function hashRequest(request: object): string {
  const sortKeys = (_name: string, value: unknown): unknown =>
    isJsonObject(value) ? Object.fromEntries(sortedEntries(Object.entries(value))) : value
  return sha256(JSON.stringify(request, sortKeys)).slice(0, identityChars)
}

/**
 * Finds the requests that have several attempts in the history of `heads`. A deferred save is represented by its replay.
 *
 * @param read - returns a revision if it is loaded.
 * @returns the attempts by the id of their virtual parent, oldest first.
 */
export function groupAttempts(
  graph: Graph,
  heads: readonly string[],
  read: (id: string) => Revision | undefined,
): ReadonlyMap<string, readonly Lineage[]> {
  const saves = [...collectAncestors(graph, heads)]
    .flatMap((id) => graph.known.get(id) ?? [])
    .filter(({ parents }) => parents.length > 0)
    .sort(byClock)
  const inferRequest = createRequestInference(graph, heads, saves, read)
  const groups = Map.groupBy(
    saves,
    (save) => `request ${save.request ?? inferRequest(save) ?? save.id}`,
  )
  return new Map([...groups].filter(([, attempts]) => attempts.length > 1))
}

/** The content of the virtual parent: the values on which the attempts agree, and otherwise those of their base. */
export function intersectAttempts(base: Side, attempts: readonly Revision[]): Side {
  const all = attempts.map(({ fields }) => fields)
  const parts = all.map(splitFields)
  const common = new Map(splitFields(base.fields))
  for (const name of sortedUnique([common, ...parts].flatMap((each) => [...each.keys()]))) {
    const [first, ...others] = parts.map((each) => each.get(name))
    if (others.every((value) => isSameJson(value, first))) common.set(name, first)
  }
  const dates = attempts.flatMap(({ fields: { publishedAt }, savedAtMs }) =>
    publishedAt !== null && Date.parse(publishedAt) === savedAtMs ? [publishedAt] : [],
  )
  const attemptDates = dates.length === attempts.length ? sortedUnique(dates) : []
  if (attemptDates.length > 0) common.set('publishedAt', attemptDates.at(-1))
  const commonConflicts = attempts
    .map(({ conflicts }) => conflicts)
    .reduce((a, b) => a.filter(({ id }) => b.some((other) => other.id === id)))
  return {
    fields: withCommonTags(joinFields(common), base.fields, all),
    conflicts: [...base.conflicts, ...commonConflicts],
    revisions: [...base.revisions, ...attempts.slice(0, 1)],
    origins: new Map(),
    attemptDates,
  }
}

/** Sets the base's date so that a date that a user chose wins over that of an attempt, and otherwise the earliest does. */
export function alignBaseDate(base: Side, sides: readonly Side[]): Side {
  const publishedAt = base.attemptDates?.findLast((date) =>
    sides.some(({ fields }) => fields.publishedAt === date),
  )
  return publishedAt === undefined ? base : { ...base, fields: { ...base.fields, publishedAt } }
}
