/** Finishes erasures after a crash or an outage, and removes erased data that has come back. */

import { accountId } from '../../../buckets/authors/bucket.ts'
import {
  erasureStages,
  isApplied,
  isVerified,
  type ErasureValue,
} from '../../../buckets/erasures/bucket.ts'
import { unpaced, type Pace } from '../../common/jobs/background-pace.ts'
import { logStoreError } from '../../common/errors.ts'
import type { Job } from '../../common/jobs/job-runner.ts'
import { postOfKey } from '../objects/keys.ts'
import { closeAccount, deleteAccounts, eraseTokens } from './account-eraser.ts'
import {
  ErasureAttempt,
  erasesPosts,
  isFullyReachable,
  type EraserOptions,
} from './apply-erasure.ts'
import { listRecords, listUnverified, mapErasedFiles, updateRecord } from './erasure-log.ts'
import { findLeftoverComments } from './find-person.ts'
import { removeResurrectedFiles } from './orphaned-files.ts'
import { writeTombstones } from './person-tombstones.ts'
import { eraseComments, purgeErasedData } from './post-eraser.ts'

/** An attempt can read every comment, so it is repeated less often while an outage lasts. */
const outageRetryMs = 600_000

/**
 * Attempts every unverified erasure at startup and once a minute. The second attempt on a healthy cluster verifies it: by then, writes
 * that were in flight have arrived, and a partition that had just begun has been detected.
 *
 * @param isRunning - whether a request on this server is still working on the erasure.
 * @param onPolled - receives the erasures that are still unverified.
 */
export function scheduleErasures(
  options: EraserOptions,
  isRunning: (id: string) => boolean,
  onPolled: (unverified: readonly ErasureValue[]) => void,
): Job {
  const { clock, cluster, storeFiles } = options
  /** Monotonic ms of the last attempt, by erasure id. */
  const attemptedAtMs = new Map<string, number>()
  let isFirstPoll = true

  /** Releases up to 0.6.0 left erased values in the store's files. */
  async function purgeEarlierErasures(): Promise<void> {
    if ((await storeFiles?.countPurges()) === 0 && (await listRecords(options)).length > 0)
      await storeFiles?.purge()
    isFirstPoll = false
  }

  async function poll(pace: Pace): Promise<void> {
    if (isFirstPoll) await purgeEarlierErasures()
    const records = (await pace(() => listUnverified(options))).filter((each) => !isVerified(each))
    for (const id of attemptedAtMs.keys()) {
      if (!records.some((record) => record.id === id)) attemptedAtMs.delete(id)
    }
    onPolled(records)
    const isAllUp = cluster.hasFullCoverage() || cluster.policy().scans === 'recheck'
    const isOutage = options.isReplicationBehind() || !isAllUp
    const { eraseFromSearch } = options
    const isSearchDown =
      eraseFromSearch !== undefined && records.some(erasesPosts) && !(await eraseFromSearch([]))
    const due = records.filter((record) => {
      const pauseMs = isOutage || (isSearchDown && erasesPosts(record)) ? outageRetryMs : 0
      return (
        !isRunning(record.id) &&
        (attemptedAtMs.get(record.id) ?? -Infinity) <= clock.monotonicMs() - pauseMs
      )
    })
    if (due.length === 0) return
    const repeated = new Set(attemptedAtMs.keys())
    for (const { id } of due) attemptedAtMs.set(id, clock.monotonicMs())
    await resume(options, due, pace, ({ id }) =>
      repeated.has(id) ? erasureStages.verified : erasureStages.applied,
    )
  }

  return options.jobRunner.define('resume-erasures', { run: ({ pace }) => poll(pace) })
}

/**
 * @param nextStage - for an erasure whose attempt reaches all nodes.
 * @returns how many objects were written.
 */
async function resume(
  options: EraserOptions,
  records: readonly ErasureValue[],
  pace: Pace,
  nextStage: (record: ErasureValue) => number,
): Promise<number> {
  const complete: ErasureValue[] = []
  let written = 0
  for (const record of records) {
    const attempt = new ErasureAttempt(options, record, { pace })
    try {
      if (await pace(() => attempt.run())) complete.push(attempt.record)
    } catch (error) {
      logStoreError(options.log, 'warn', 'an erasure is incomplete and will be retried', error, {
        id: record.id,
      })
    }
    written += attempt.written
  }
  // A tombstone does not record which slugs and listings its post had, so all of them are checked.
  written += await purgeErasedData(options, pace)
  const finished = complete.length > 0 && (await isFullyReachable(options)) ? complete : []
  if (finished.length > 0)
    written += await removeResurrectedFiles(options, mapErasedFiles(finished), pace)
  // defence: resumed-erasure-purge
  if (written > 0 || !finished.every(isApplied)) await options.storeFiles?.purge()
  for (const record of finished) await updateRecord(options, record, { stage: nextStage(record) })
  return written
}

/**
 * Reapplies all erasures, for data that an old disk or a backup has restored.
 * @param nightlyPace - undefined if a user requested this.
 * @returns how many objects were written.
 */
export async function reapplyErasures(options: EraserOptions, nightlyPace?: Pace): Promise<number> {
  const pace = nightlyPace ?? unpaced
  const records = await listRecords(options)
  const verified = records.filter(isVerified)
  const unverified = records.filter((record) => !isVerified(record))
  let written = await resume(options, unverified, pace, () => erasureStages.applied)
  for (const record of verified) written += await pace(() => writeTombstones(options, record))
  written += await removeErasedAccounts(options, verified)
  // This reads every comment. A restored blog has tombstones but no records, so a user's request always does it.
  const mayHaveLeftovers =
    nightlyPace === undefined || records.some(({ counts }) => (counts['accounts'] ?? 0) > 0)
  // defence: erase-leftover-comments
  if (mayHaveLeftovers) written += await eraseLeftoverComments(options, pace)
  // Not counted, because expiry is routine.
  await options.pruneDeletionLogs(pace)
  written += await removeResurrectedFiles(options, mapErasedFiles(verified), pace)
  if (written > 0 || (nightlyPace === undefined && records.length > 0))
    await options.storeFiles?.purge()
  return written
}

/** @returns how many objects were written. */
async function eraseLeftoverComments(options: EraserOptions, pace: Pace): Promise<number> {
  let written = 0
  for (const [postId, keys] of Map.groupBy(await findLeftoverComments(options, pace), postOfKey)) {
    written += await pace(() =>
      eraseComments(options, keys).finally(() => options.events.emit({ kind: 'erased', postId })),
    )
  }
  return written
}

async function removeErasedAccounts(
  options: EraserOptions,
  records: readonly ErasureValue[],
): Promise<number> {
  const ids = new Set(records.flatMap(({ accounts }) => accounts))
  if (ids.size === 0) return 0
  const names: string[] = []
  for await (const accounts of options.accountSource.all()) {
    names.push(...accounts.filter((each) => ids.has(accountId(each))).map(({ name }) => name))
  }
  for (const name of names) await closeAccount(options, name, '')
  if (names.length > 0) await deleteAccounts(options, names, (name) => names.includes(name))
  return names.length + (await eraseTokens(options, ({ account = '' }) => ids.has(account)))
}
