/**
 * Tells a retry from a new request when a client uses one idempotency key for several saves without a base. Pure.
 *
 *     input       A      A        B      A
 *     request     a      retry    b      a.<hash of b>
 *
 * Each of these revisions has the key's hash in `Revision.key`. If B stores no revision, as when it changes nothing, it
 * appends `+` to that field of A instead. Of two copies, a merge keeps the longer.
 */

import { byClock, type Lineage } from '../lattice.ts'
import { hashRequest } from './retries.ts'
import type { PostValue } from './schema.ts'

export interface KeyUse {
  readonly key: string
  /** The hash of the input and the key. */
  readonly request: string
}

const markSuperseded = (key: string): string => `${key}+`

const hasInput = (save: Lineage, { request }: KeyUse): boolean =>
  save.request?.startsWith(request) === true

/** Oldest first. A stored revision may lack `key`, and is then recognised only by its input. */
function listUses({ heads, ancestors }: PostValue, use: KeyUse): readonly Lineage[] {
  return [...heads, ...ancestors]
    .filter((save) => save.key?.startsWith(use.key) === true || hasInput(save, use))
    .sort(byClock)
}

/** @returns the identity that the input had last, and a new one if the key has been used for other input since. */
export function identifyKeyUse(
  value: PostValue,
  use: KeyUse,
): { readonly last: string; readonly next?: string } {
  const uses = listUses(value, use)
  const last = uses.findLast((save) => hasInput(save, use))?.request
  const latest = uses.at(-1)
  if (last === undefined) return { last: use.request }
  if (last === latest?.request && latest.key !== markSuperseded(use.key)) return { last }
  return { last, next: `${use.request}.${hashRequest({ after: latest?.request })}` }
}

/**
 * Records a use that stores no revision.
 * @returns undefined if the post need not change.
 */
export function recordKeyUse(value: PostValue, use: KeyUse): PostValue | undefined {
  const latest = listUses(value, use).at(-1)
  if (latest?.key !== use.key || hasInput(latest, use)) return undefined
  const mark = <Save extends Lineage>(save: Save): Save =>
    save === latest ? { ...save, key: markSuperseded(use.key) } : save
  return { ...value, heads: value.heads.map(mark), ancestors: value.ancestors.map(mark) }
}
