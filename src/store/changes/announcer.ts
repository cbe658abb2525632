/**
 * Moves the records of changed objects to the end of a feed.
 *
 *     put the records above the head, unconfirmed ─▶ head still below them? ─▶ raise the head ─▶ confirm the records
 *
 * Invariant: a record is confirmed only if every replica stored it, without siblings, before any cursor could pass it.
 * A record that a race, crash or partition leaves unconfirmed is announced again.
 */

import { hashId } from '../../../buckets/canonical-json.ts'
import { isPostSource, type FeedRecord } from '../../../buckets/changes/bucket.ts'
import { nextClock } from '../../../buckets/lattice.ts'
import {
  limitConcurrency,
  mapConcurrent,
  sleep,
  toBatches,
} from '../../common/concurrency/async.ts'
import { PaceStopped } from '../../common/jobs/background-pace.ts'
import { isSingleObjectError } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import type { ReadTuning, WriteTuning } from '../blog/blog.ts'
import type { ClusterPhase } from '../objects/cluster-phase.ts'
import { isRetryableError, isTimeout } from '../objects/quorums.ts'
import { keysUnder } from '../objects/remove.ts'
import { parseSource, type StoredRecord } from './feed-store.ts'
import { observe, type FeedContext, type Observation } from './observe.ts'

/** Objects per sequence number. A new change waits for at most one batch of each background scan. */
const batchSize = 100
/** Attempts while other servers announce concurrently, or a replica is slow. The next deep scan picks up the rest. */
const attemptsMax = 3
const readAndWriteAll = { r: 'all', pr: 'all', w: 'all', dw: 'all', pw: 'all' } as const
/** An index query reads a single primary, so a record must be on each reachable one before a cursor passes it. */
const allReplicas: Partial<Record<ClusterPhase, ReadTuning & WriteTuning>> = {
  healthy: readAndWriteAll,
  suspect: readAndWriteAll,
  'one-down': { r: 'all', w: 'all', dw: 'all' },
}

/** Which objects to announce in addition to those that have changed. */
export type Repeat = 'none' | 'unconfirmed' | 'visible'

interface Update {
  readonly source: string
  readonly before: StoredRecord | undefined
  readonly observed: Observation
  /** False if only the bookkeeping changes, as after an edit of a draft in the public feed. */
  readonly isAnnounced: boolean
  readonly affectsComments: boolean
}

interface Written {
  readonly record: FeedRecord
  readonly stored: StoredRecord
  readonly outcome: 'confirmable' | 'raced' | 'unreliable'
}

export class Announcer {
  readonly #context: FeedContext
  readonly #serially = limitConcurrency(1)
  /** The last known value, for when the head is unreachable. */
  #auditedMs = 0
  /** Counts the objects that were not found while reads were timing out. */
  #doubtfulMisses = 0

  constructor(context: FeedContext) {
    this.#context = context
  }

  /**
   * Compares objects with their records and announces the differences.
   * @throws StoreError, PaceStopped
   */
  async check(sources: readonly string[], repeat: Repeat = 'none'): Promise<void> {
    const comments = sources.filter((source) => !isPostSource(source))
    await this.#checkInBatches(sources.filter(isPostSource), repeat)
    if (this.#context.audience === 'public') {
      // A comment's visibility depends on the record of its post.
      const posts = comments.map((source) => `posts/${parseSource(source).postId}`)
      await this.#checkInBatches(posts, 'none')
    }
    await this.#checkInBatches(comments, repeat)
  }

  async #checkInBatches(sources: readonly string[], repeat: Repeat): Promise<void> {
    const { clock } = this.#context
    let pauseMs = 0
    for (const batch of toBatches([...new Set(sources)], batchSize)) {
      // Limit the duty cycle to 50% to keep pages fast.
      if (pauseMs >= 1) await sleep(clock, pauseMs)
      const startedMs = clock.monotonicMs()
      await this.#checkBatch(batch, repeat, 1)
      pauseMs = Math.min(clock.monotonicMs() - startedMs, limits.sweepPauseMsMax)
    }
  }

  async #checkBatch(sources: readonly string[], repeat: Repeat, attempt: number): Promise<void> {
    const written = await this.#serially(async () => {
      if (this.#context.isStopped()) throw new PaceStopped()
      const all = await this.#announce(sources, repeat)
      const complete = all.filter(({ record }) => !record.state.affectsComments)
      await mapConcurrent(complete, limits.storeConcurrency, (each) => this.#confirm(each))
      return all
    })
    for (const post of written) {
      if (!post.record.state.affectsComments || post.outcome === 'raced') continue
      const keys = await keysUnder(this.#context, 'comments', parseSource(post.record.source).id)
      const comments = keys.map((key) => `comments/${key}`)
      const missesBefore = this.#doubtfulMisses
      await this.#checkInBatches(comments, 'visible')
      if (this.#doubtfulMisses === missesBefore && (await this.#ruleOutFault()))
        await this.#confirm(post)
    }
    const raced = written.flatMap(({ record, outcome }) =>
      outcome === 'raced' ? [record.source] : [],
    )
    if (raced.length > 0 && attempt < attemptsMax) {
      await this.#checkBatch(raced, 'unconfirmed', attempt + 1)
    }
  }

  async #announce(sources: readonly string[], repeat: Repeat): Promise<readonly Written[]> {
    const { store, clock } = this.#context
    const phase = store.phase()
    const hadFault = store.hasFault()
    const planned = await mapConcurrent(sources, limits.storeConcurrency, (source) =>
      this.#plan(source, repeat).catch((error: unknown) => {
        if (!isSingleObjectError(error)) throw error
      }),
    )
    const head = await store.readHead()
    this.#auditedMs = head?.auditedMs ?? this.#auditedMs
    // During a fault, the missing record of an old object may be on an unreachable node.
    const isDoubtful = ({ before, observed }: Update): boolean =>
      phase !== 'healthy' &&
      before === undefined &&
      observed.sourceClock < this.#auditedMs - limits.sweepOverlapMs
    const checked = await mapConcurrent(planned, limits.storeConcurrency, async (each) =>
      each && (!isDoubtful(each) || (await store.isAbsent(each.source))) ? [each] : [],
    )
    const updates = checked.flat()
    if (updates.length === 0) return []

    const clocks = updates.map(({ before }) => before?.value?.state.clock ?? 0)
    const sequence = nextClock(clock.nowMs(), [head?.sequence ?? 0, ...clocks])
    const replicas = { haveAllResponded: phase in allReplicas }
    const preferAllReplicas = async <T>(
      send: (tuning?: ReadTuning & WriteTuning) => Promise<T>,
    ): Promise<T> => {
      for (let attempt = 1; replicas.haveAllResponded; attempt++) {
        try {
          return await send(allReplicas[phase])
        } catch (error) {
          if (!isRetryableError(error)) throw error
          const mayRetry = isTimeout(error) && attempt < attemptsMax && (await store.hold())
          if (!mayRetry) replicas.haveAllResponded = false
        }
      }
      return send()
    }
    const puts = await mapConcurrent(updates, limits.storeConcurrency, async (update) => {
      const record = withVisibleClock(buildRecord(store.name, update, sequence))
      const stored = await preferAllReplicas((tuning) => store.put(record, update.before, tuning))
      return { record, stored }
    })
    let isOvertaken = false
    if (updates.some(({ isAnnounced }) => isAnnounced)) {
      const latest = await preferAllReplicas((tuning) => store.readHead(tuning))
      isOvertaken = (latest?.sequence ?? 0) >= sequence
      await store.raiseHead({ sequence })
    }
    const isOnAllPrimaries = !hadFault && replicas.haveAllResponded
    const outcome = isOnAllPrimaries && (await this.#ruleOutFault()) ? 'confirmable' : 'unreliable'
    return puts.map((put) => ({
      ...put,
      outcome: isOvertaken || !put.stored.isUniform ? 'raced' : outcome,
    }))
  }

  async #ruleOutFault(): Promise<boolean> {
    const { store, isStopped } = this.#context
    let verdict = await store.verifyDeliveries()
    while (verdict === 'hold' && !isStopped()) verdict = await store.verifyDeliveries()
    return verdict === 'advance'
  }

  async #plan(source: string, repeat: Repeat): Promise<Update | undefined> {
    const { store, clock, audience, mayBeKnown } = this.#context
    // The record is read first, so that a put never replaces a later observation than its own.
    const before = await store.read(source)
    const { state: previous, sequence = 0 } = before?.value ?? {}
    const observed = await observe(this.#context, source, before?.value)
    if (observed === undefined) {
      if (!store.isReliable()) this.#doubtfulMisses++
      return undefined
    }

    const isVisible = observed.version !== null
    const isKnown = isVisible || sequence > 0 || (await mayBeKnown(source))
    if (previous === undefined) {
      return { source, before, observed, isAnnounced: isKnown, affectsComments: false }
    }
    const hasSiblings = before?.isUniform === false
    const isDue = isVisible && (previous.dueMs ?? Infinity) <= clock.nowMs()
    const isNew = observed.version !== previous.version || (isKnown && sequence === 0)
    const isRepeated =
      hasSiblings ||
      isDue ||
      (repeat === 'visible' && isVisible) ||
      (repeat === 'unconfirmed' && !previous.isConfirmed)
    const isOutdated =
      observed.sourceClock !== previous.sourceClock || observed.dueMs !== previous.dueMs
    if (!isNew && !isRepeated && !isOutdated) return undefined

    // Two servers often announce the same edit. Their siblings affect comments only if one may have hidden the post.
    const mayHaveHiddenSibling = hasSiblings && before.value?.visibleClock === undefined
    const mayHaveToggled =
      isVisible !== (previous.version !== null) ||
      observed.wasHidden === true ||
      mayHaveHiddenSibling ||
      isDue
    return {
      source,
      before,
      observed,
      isAnnounced: isKnown && (isNew || isRepeated || !previous.isConfirmed),
      affectsComments:
        audience === 'public' &&
        isPostSource(source) &&
        (mayHaveToggled || previous.affectsComments),
    }
  }

  async #confirm({ record, stored, outcome }: Written): Promise<void> {
    if (outcome !== 'confirmable') return
    const state = { ...record.state, isConfirmed: true, affectsComments: false }
    await this.#context.store.put(withVisibleClock({ ...record, state }), stored)
  }
}

function withVisibleClock(record: FeedRecord): FeedRecord {
  const { version, affectsComments, sourceClock } = record.state
  if (!isPostSource(record.source) || version === null || affectsComments) return record
  return { ...record, visibleClock: sourceClock }
}

function buildRecord(feed: string, update: Update, sequence: number): FeedRecord {
  const { source, observed, isAnnounced, affectsComments } = update
  const { state: previous, sequence: previousSequence = 0 } = update.before?.value ?? {}
  const { version, sourceClock, dueMs, becameDueMs = -Infinity } = observed
  const isRepeat = previous?.version === version
  const isCreation = isRepeat
    ? previous.createdSequence === previousSequence
    : (previous?.version ?? null) === null
  return {
    schema: 1,
    feed,
    source,
    sequence: isAnnounced ? sequence : previousSequence,
    state: {
      clock: sequence,
      sourceClock,
      version,
      dueMs,
      eventId: isRepeat ? previous.eventId : hashId([source, version, previous?.eventId ?? '']),
      // A post that becomes due changes then, although its version does not.
      changedMs: isRepeat ? Math.max(previous.changedMs, becameDueMs) : observed.changedMs,
      createdSequence: isAnnounced && isCreation ? sequence : (previous?.createdSequence ?? 0),
      affectsComments,
      isConfirmed: false,
    },
  }
}
