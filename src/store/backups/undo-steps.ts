/**
 * Undoes an import's comments, settings, profiles, rules and subscribers, preserving later changes. Idempotent. Posts
 * are reverted by ordinary saves (`src/import-export/import/run/undo-import.ts`).
 */

import { commentClock, moderate, textHash } from '../../../buckets/comments/bucket.ts'
import type { CommentValue } from '../../../buckets/comments/schema.ts'
import { effectiveClock, nextClock } from '../../../buckets/lattice.ts'
import type { CommentStep, ImportStep } from '../../../buckets/imports/bucket.ts'
import {
  subscribers,
  subscribersPrefix,
  subscriptionHash,
} from '../../../buckets/subscribers/subscriber.ts'
import { mapConcurrent, retryWhileBusy } from '../../common/concurrency/async.ts'
import { limits } from '../../common/limits.ts'
import { systemActors } from '../../common/blog/reserved-names.ts'
import type { ImportUndoCounts } from '../blog/backup-operations.ts'
import type { CommentDeriver } from '../comments/comment-deriver.ts'
import type { CommentSource } from '../comments/comment-source.ts'
import type { StoreCore } from '../objects/core.ts'
import { keysUnder, removeObjects } from '../objects/remove.ts'
import type { Profiles } from '../site/profiles.ts'
import type { Redirects } from '../site/redirects.ts'
import type { StoredSite } from '../site/sites.ts'

export interface UndoOptions extends StoreCore {
  readonly commentSource: CommentSource
  readonly commentDeriver: CommentDeriver
  readonly settings: StoredSite
  readonly profiles: Profiles
  readonly redirects: Redirects
}

/** High enough to batch the thread writes. */
const commentConcurrency = 256

export async function undoImportSteps(
  options: UndoOptions,
  steps: readonly ImportStep[],
  isDryRun: boolean,
): Promise<ImportUndoCounts> {
  const outcomes = await mapConcurrent(
    steps.filter((step) => step.kind === 'comment'),
    commentConcurrency,
    (step) => retryWhileBusy(options.clock, () => undoComment(options, step, isDryRun)),
  )
  const count = (expected: string): number =>
    outcomes.filter((outcome) => outcome === expected).length
  let settings = 0
  for (const step of steps.toReversed()) {
    if (step.kind === 'settings') settings += await options.settings.undo(step, isDryRun)
  }
  const hashes = new Set(steps.flatMap((step) => (step.kind === 'subscriber' ? [step.hash] : [])))
  const tables = steps.filter((step) => step.kind === 'table')
  return {
    profiles: await options.profiles.undo(tables, isDryRun),
    rules: await options.redirects.undo(tables, isDryRun),
    comments: { deleted: count('deleted'), restored: count('restored'), kept: count('kept') },
    settings,
    subscribers: hashes.size === 0 ? 0 : await removeSubscribers(options, hashes, isDryRun),
  }
}

async function undoComment(
  { commentSource, commentDeriver }: UndoOptions,
  { key, before, after }: CommentStep,
  isDryRun: boolean,
): Promise<keyof ImportUndoCounts['comments'] | undefined> {
  const status = before?.status ?? 'deleted'
  const found = await commentSource.read(key, 'edit')
  if (found === undefined) return undefined
  if (found.moderation.status === status) {
    // An interrupted undo may have left the comment in its thread.
    if (!isDryRun) await commentDeriver.derive(found)
    return undefined
  }
  const isUntouched = ({ text, moderation }: CommentValue): boolean =>
    Math.max(text.clock, effectiveClock(moderation)) === after
  if (!isUntouched(found)) return 'kept'
  if (!isDryRun) {
    const decision = { status, by: systemActors.importer, returnsTo: before?.clock ?? 0 }
    const written = await commentSource.update(key, (value, nowMs) => {
      const judged = textHash(value.text)
      const clock = nextClock(nowMs, [commentClock(value)])
      return isUntouched(value) ? moderate(value, { ...decision, judged, clock }) : value
    })
    if (written !== undefined) await commentDeriver.derive(written.value)
  }
  return before === null ? 'deleted' : 'restored'
}

/** Deletes imported subscribers outright, because they never gave their addresses to this blog. */
async function removeSubscribers(
  core: StoreCore,
  hashes: ReadonlySet<string>,
  isDryRun: boolean,
): Promise<number> {
  const keys = await keysUnder(core, subscribers.type, subscribersPrefix)
  const removed = await mapConcurrent(keys, limits.storeConcurrency, async (key) => {
    const value = (await core.objects.read(subscribers, key, 'edit'))?.value
    if (value === undefined || !hashes.has(subscriptionHash(value))) return false
    if (!isDryRun) await removeObjects(core, subscribers.type, [key])
    return true
  })
  return removed.filter(Boolean).length
}
