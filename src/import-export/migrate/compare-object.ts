/** A three-way comparison of an object in the source, in the target and at the last pass. See the table in README.md. */

import type { Location } from '../../common/cluster/location.ts'
import type { Clock } from '../../common/ports.ts'
import type { Content, Sibling } from '../../riak/riak-kv.ts'
import { assertSameHistory } from './identity.ts'
import { isPermanent, mayExpire, mergeValues } from './key-rules.ts'
import {
  hashSibling,
  hashSiblings,
  isCopy,
  markAsCopy,
  readObject,
  type RiakReader,
} from './raw-objects.ts'
import type { Receipt, Target } from './target.ts'

export interface CompareContext {
  readonly source: RiakReader
  readonly target: Target
  readonly clock: Clock
  /** Whether anything but a migration has written to the site on the target. */
  readonly isUsed: boolean
  readonly warn: (message: string) => void
}

export interface Change {
  readonly kind: 'copied' | 'merged' | 'deleted'
  /** After a failure, compare the object again instead of repeating this call. */
  readonly apply: () => Promise<void>
}

export interface Comparison {
  readonly isInSource: boolean
  /** The object was written or deleted on the target, and that change is preserved. */
  readonly isChangedInTarget: boolean
  /** Absent if the target is up to date. */
  readonly change?: Change
}

export async function compareObject(
  { source, target, clock, isUsed }: CompareContext,
  at: Location,
): Promise<Comparison> {
  const [{ siblings: current }, stored, receipt] = await Promise.all([
    readObject(source, at),
    readObject(target.reader, at),
    target.readReceipt(at),
  ])
  const copied = stored.siblings.filter(isCopy)
  const local = stored.siblings.filter((sibling) => !isCopy(sibling))
  const result = { isInSource: current.length > 0, isChangedInTarget: local.length > 0 }
  const next = createReceipt(at, current)
  const last = receipt.value
  const isSourceChanged = last?.hash !== next.hash
  const versions = { current, copied, copiedModifiedMs: last?.modifiedMs }
  if (isSourceChanged && (last !== undefined || copied.length > 0))
    await assertSameHistory({ source, clock }, at, versions)

  const write = (
    kind: Change['kind'],
    createContents: () => readonly Content[] | Promise<readonly Content[]>,
  ): Comparison => {
    const apply = async (): Promise<void> => {
      await target.replace(at, stored, await createContents())
      await receipt.write(next)
    }
    return { ...result, change: { kind, apply } }
  }

  if (current.length === 0) {
    if (copied.length === 0) return result
    const apply = async (): Promise<void> => {
      // The receipt goes first. On its own, it would mean that a user deleted the object on the target.
      await receipt.delete()
      await (local.length > 0 ? target.replace(at, stored, local) : target.delete(at, stored))
    }
    return { ...result, change: { kind: 'deleted', apply } }
  }
  if (local.length > 0)
    return isSourceChanged ? write('merged', () => mergeSiblings(at, local, current)) : result
  if (isUsed && copied.length === 0 && isDeletionFinal(at, last, next))
    return { ...result, isChangedInTarget: true }
  if (!isSourceChanged && hashSiblings(copied) === next.hash) return result
  return write('copied', () => current.map(markAsCopy))
}

function createReceipt(at: Location, siblings: readonly Sibling[]): Receipt {
  return {
    hash: hashSiblings(siblings),
    modifiedMs: Math.max(0, ...siblings.map(({ lastModifiedMs }) => lastModifiedMs)),
    mayExpire: mayExpire(at, siblings),
  }
}

/** A deletion on the target wins, except that an expiry yields to a later change in the source. */
function isDeletionFinal(at: Location, last: Receipt | undefined, next: Receipt): boolean {
  if (last === undefined || isPermanent(at)) return false
  return !last.mayExpire || last.hash === next.hash
}

/** Values that cannot be merged here become siblings, which servers merge or quarantine when they read them. */
async function mergeSiblings(
  at: Location,
  local: readonly Sibling[],
  current: readonly Sibling[],
): Promise<readonly Content[]> {
  const merged = await mergeValues(at, [...local, ...current])
  if (merged !== undefined) return [merged]
  const distinct = new Map(local.map((sibling) => [hashSibling(sibling), sibling]))
  const added = current.filter((sibling) => !distinct.has(hashSibling(sibling)))
  return [...distinct.values(), ...added.map(markAsCopy)]
}
