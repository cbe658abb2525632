/** One round of sending posts, by the server that holds the lease. */

import { isDeepStrictEqual } from 'node:util'

import { retryWhileBusy, sleep } from '../../../common/concurrency/async.ts'
import { ignoreStoreError } from '../../../common/errors.ts'
import { PromiseCache } from '../../../common/concurrency/promise-cache.ts'
import { limits } from '../../../common/limits.ts'
import type {
  DeliveryCounts,
  DeliveryProgress,
  MissedPost,
  SendingState,
  Subscriber,
} from '../../../store/blog/blog.ts'
import type { EmailMessage } from '../email-message.ts'
import { type JobRun } from '../../../common/jobs/job-runner.ts'
import { backoffMs } from '../../../common/concurrency/backoff.ts'
import { CircuitBreaker } from './circuit-breaker.ts'
import { deliverAll, type Deliver, type Failure, type SubscriberMailOptions } from './deliver.ts'
import { planEmail, type EmailPlan } from './email-plan.ts'
import { countEmail, rateWaitMs } from './rate-limit.ts'
import {
  lookUpPost,
  newestDueMs,
  readSchedule,
  waitingReaders,
  type DuePost,
  type PostLookup,
  type Schedule,
} from './schedule.ts'

/** The interval for rereading the posts and the lease, and thus the longest time until a withdrawal stops delivery. */
const refreshMs = 1_000
/** The round ends if the rate limit requires a longer wait than this. */
const rateSleepMsMax = 2_000
const backoffMsMax = 6 * 3_600_000
/** A mailbox that is reported missing this often, over more than a day, is dropped without further evidence. */
const missingReportsMax = 11
/** A delivery that is still making progress after this gets another five days. */
const renewAfterMs = 86_400_000

interface RoundSchedule extends Schedule {
  /** The lease and the newsletter were each confirmed by their primaries. */
  readonly isConfirmed: boolean
}

export class PostRound {
  readonly #options: SubscriberMailOptions
  readonly #round: JobRun
  readonly #mustWait: (schedule: Schedule) => boolean
  readonly #breaker: CircuitBreaker
  readonly #schedules: PromiseCache<RoundSchedule>
  readonly #posts: PromiseCache<PostLookup>
  readonly #templates: PromiseCache<(reader: string) => EmailMessage>
  /**
   * Progress stored in this round, which reads may miss while nodes are down. Keyed by reader, and by `reader/post`.
   */
  readonly #watermarks = new Map<string, number>()
  readonly #missed = new Map<string, MissedPost>()
  /** Counts that have not been added to the delivery records yet, by post. */
  readonly #counts = new Map<string, DeliveryCounts>()
  #saved: SendingState
  #recent: NonNullable<SendingState['recent']>
  #hasLease = true
  #isStopped = false
  #isStalled = false

  /** @param mustWait - whether emails with unconfirmed reads have to wait for nodes that are down. */
  constructor(
    options: SubscriberMailOptions,
    round: JobRun,
    state: SendingState,
    mustWait: (schedule: Schedule) => boolean,
  ) {
    const { clock } = options
    this.#options = options
    this.#round = round
    this.#mustWait = mustWait
    this.#breaker = new CircuitBreaker(state, clock)
    this.#schedules = new PromiseCache(clock, { max: 1, ms: refreshMs })
    this.#posts = new PromiseCache(clock, { max: 1_000, ms: refreshMs })
    this.#templates = new PromiseCache(clock, { max: 8, ms: limits.mailPollMs })
    this.#saved = state
    this.#recent = state.recent ?? []
  }

  /** @returns `isStalled` if some emails are waiting for nodes. */
  async run(): Promise<{ readonly isStalled: boolean }> {
    try {
      await deliverAll(
        this.#options,
        { ...this.#round, isOver: () => this.#isOver() },
        {
          job: 'email-newsletter',
          due: () => this.#due(),
          send: (...args) => this.#sendTo(...args),
          connections: () => this.#breaker.connections,
        },
      )
      // Emails aborted by a shutdown do not indicate a provider problem.
      if (!this.#round.isOver()) await this.#breaker.finish()
      return { isStalled: this.#isStalled }
    } finally {
      await this.#saveState()
      await this.#saveCounts()
    }
  }

  #isOver(): boolean {
    return this.#round.isOver() || this.#isStopped || !this.#hasLease || this.#breaker.isOpen
  }

  async #saveState(): Promise<void> {
    const { blog, log } = this.#options
    const state = { ...this.#breaker.state, recent: this.#recent }
    if (!this.#hasLease || isDeepStrictEqual(state, this.#saved)) return
    await blog.newsletter.saveStatus({ sending: state })
    if (state.pause?.probes === 0) {
      log.write('warn', 'newsletter delivery is paused', { reply: state.pause.reply })
    }
    this.#saved = state
  }

  #count(posts: readonly MissedPost[], { isRetry }: EmailPlan, isSent: boolean): void {
    if (isRetry && !isSent) return
    for (const { id } of posts) {
      const { attempted = 0, sent = 0 } = this.#counts.get(id) ?? {}
      this.#counts.set(id, { attempted: attempted + Number(!isRetry), sent: sent + Number(isSent) })
    }
  }

  /** A failed write may have been applied, so it is not repeated, and it must not hold up the emails. */
  async #saveCounts(): Promise<void> {
    const { blog } = this.#options
    const unsaved = [...this.#counts]
    this.#counts.clear()
    for (const [id, counts] of unsaved) {
      await blog.deliveries.add(id, counts).catch(ignoreStoreError)
    }
  }

  #schedule(): Promise<RoundSchedule> {
    const { newsletter } = this.#options.blog
    return this.#schedules.getOrLoad('', async () => {
      // This detects a second holder, as after a partition.
      this.#hasLease &&= await newsletter.postLease.acquire()
      await this.#saveState()
      await this.#saveCounts()
      const { isOn, posts, isConfirmed } = await newsletter.lookUp()
      this.#isStopped ||= !isOn
      const schedule = await readSchedule(this.#options, posts)
      return { ...schedule, isConfirmed: isConfirmed && (await newsletter.postLease.confirm()) }
    })
  }

  async *#due(): AsyncGenerator<string> {
    const { blog, clock } = this.#options
    await blog.newsletter.announce(this.#round.pace)
    this.#schedules.clear()
    const schedule = await this.#schedule()
    const { pause } = this.#breaker.state
    // Probes alternate between retries and first attempts, because bad mailboxes fail every retry, and greylisting
    // fails every first attempt.
    if (pause !== undefined && pause.probes % 2 === 1 && newestDueMs(schedule) <= pause.attemptMs) {
      yield* blog.subscribers.due('retry', clock.nowMs())
    }
    yield* waitingReaders(blog.subscribers, schedule, clock.nowMs())
  }

  #saveProgress(reader: string, progress: DeliveryProgress): Promise<void> {
    const { blog, clock } = this.#options
    if (progress.toldMs !== undefined) this.#watermarks.set(reader, progress.toldMs)
    for (const post of progress.missed ?? []) this.#missed.set(`${reader}/${post.id}`, post)
    return retryWhileBusy(
      clock,
      () => blog.subscribers.recordProgress(reader, progress),
      this.#round.isOver,
    )
  }

  #plan(stored: Subscriber, due: readonly DuePost[]): EmailPlan {
    const { reader, toldMs, missed = [] } = stored
    const subscriber = {
      ...stored,
      toldMs: Math.max(toldMs, this.#watermarks.get(reader) ?? 0),
      missed: missed.map((post) => this.#missed.get(`${reader}/${post.id}`) ?? post),
    }
    return planEmail(
      subscriber,
      due,
      this.#breaker.state.stalledMs ?? 0,
      this.#options.clock.nowMs(),
    )
  }

  /**
   * Records whether an email has to wait.
   * @param isConfirmed - its subscriber and posts were confirmed by their primaries.
   */
  #stallUnless(isConfirmed: boolean, schedule: RoundSchedule): boolean {
    if ((isConfirmed && schedule.isConfirmed) || !this.#mustWait(schedule)) return false
    this.#isStalled = true
    this.#isStopped ||= !schedule.isConfirmed
    return true
  }

  /** Moves unreadable posts to the subscriber's retries, so that they do not hold up later ones. */
  async #postpone(reader: string, plan: EmailPlan, posts: readonly MissedPost[]): Promise<void> {
    const nowMs = this.#options.clock.nowMs()
    const missed = posts.map((post) => {
      const delayMs = Math.max(limits.mailRetryMs, nowMs - post.sinceMs)
      return { ...post, retryMs: nowMs + Math.min(delayMs, limits.mailBackoffMsMax) }
    })
    await this.#saveProgress(reader, { missed })
    this.#count(posts, plan, false)
  }

  /** @returns whether more may be due. */
  async #sendTo(
    subscriber: Subscriber,
    deliver: Deliver,
    isSubscriberConfirmed: boolean,
  ): Promise<boolean> {
    const { blog, clock, templates, rate } = this.#options
    const { reader, email, state, delivery } = subscriber
    const schedule = await this.#schedule()
    if ((state !== 'each' && state !== 'weekly') || (delivery.againMs ?? 0) > clock.nowMs()) {
      // The write removes the index entries of siblings.
      await this.#saveProgress(reader, {})
      return false
    }
    const plan = this.#plan(subscriber, schedule[state])
    const found = await Promise.all(
      plan.posts.map(({ id }) => this.#posts.getOrLoad(id, () => lookUpPost(blog, id))),
    )
    const isConfirmed =
      isSubscriberConfirmed &&
      found.every((lookup) => lookup?.isConfirmed === true) &&
      !schedule.unconfirmed.some(({ atMs }) => atMs > subscriber.toldMs && atMs <= plan.toldMs)
    if (this.#stallUnless(isConfirmed, schedule)) return false
    const unreadable = plan.posts.filter((_post, at) => found[at] === undefined)
    if (unreadable.length > 0) return this.#postpone(reader, plan, unreadable).then(() => false)
    const posts = found.flatMap((lookup) => lookup?.post ?? [])
    if (posts.length === 0) {
      const withdrawn = plan.posts.map((post) => ({ ...post, retryMs: null }))
      await this.#saveProgress(reader, {
        toldMs: plan.toldMs,
        missed: [...plan.skipped, ...withdrawn],
        ...(delivery.againMs !== null && { delivery: { ...delivery, againMs: null } }),
      })
      this.#count(plan.skipped, plan, false)
      return false
    }
    const version = posts.map(({ id, revision }) => `${id}/${revision}`).join(' ')
    const template = await this.#templates.getOrLoad(version, () => templates.posts(posts))

    const waitMs = rateWaitMs(this.#recent, rate, clock.nowMs())
    this.#isStopped ||= waitMs > rateSleepMsMax
    if (this.#isOver() || this.#stallUnless(isConfirmed, schedule)) return false
    // The subscriber is read again later, and may have unsubscribed by then.
    if (waitMs > 0) return sleep(clock, waitMs).then(() => true)
    this.#recent = countEmail(this.#recent, rate, clock.nowMs())

    const hasFailedAlone =
      delivery.reply !== '' &&
      (subscriber.missed ?? []).some((post) => !post.isSent && post.failures > 0)
    const mayBeRequeued =
      blog.newsletter.isUnsettled() ||
      schedule[state].some(
        ({ id, requeuedMs }) => requeuedMs !== undefined && posts.some((post) => post.id === id),
      )
    await this.#breaker.attempt(
      {
        announcedMs: plan.isRetry ? 0 : plan.toldMs,
        hasFailedAlone,
        onIsolated: (...verdict) => this.#backOffOrDrop(reader, plan, ...verdict),
      },
      () => deliver(template(reader), email),
      async (failure) => {
        await this.#recordOutcome(reader, plan, failure, mayBeRequeued)
        const included = plan.posts.filter((_post, at) => found[at]?.post !== undefined)
        this.#count(included, plan, failure === undefined)
        this.#count(plan.skipped, plan, false)
        if (failure === undefined) await this.#renew(plan, schedule[state])
      },
    )
    return true
  }

  /** @param mayBeRequeued - the watermark alone would not prevent a duplicate. */
  #recordOutcome(
    reader: string,
    plan: EmailPlan,
    failure: Failure | undefined,
    mayBeRequeued: boolean,
  ): Promise<void> {
    const isSent = failure === undefined
    const retryMs = isSent ? null : this.#options.clock.nowMs() + limits.mailRetryMs
    const recorded = isSent && !plan.isRetry && !mayBeRequeued ? [] : plan.posts
    return this.#saveProgress(reader, {
      toldMs: plan.toldMs,
      missed: [...plan.skipped, ...recorded.map((post) => ({ ...post, isSent, retryMs }))],
      delivery: { againMs: null, reply: failure?.reply ?? '' },
    })
  }

  async #backOffOrDrop(
    reader: string,
    plan: EmailPlan,
    failure: Failure,
    isConclusive: boolean,
  ): Promise<void> {
    // In a long round, a retry may have succeeded since.
    if (plan.posts.some(({ id }) => this.#missed.get(`${reader}/${id}`)?.isSent === true)) return
    const failures = Math.max(...plan.posts.map((post) => post.failures)) + 1
    const isDropped = failure.isMailboxMissing && (isConclusive || failures >= missingReportsMax)
    const longestMs = failure.kind === 'unavailable' ? limits.mailBackoffMsMax : backoffMsMax
    const delayMs = backoffMs({ firstMs: limits.mailRetryMs, maxMs: longestMs }, failures)
    const retryMs = isDropped ? null : this.#options.clock.nowMs() + delayMs
    const missed = plan.posts.map((post) => ({ ...post, failures, retryMs }))
    await this.#saveProgress(reader, { missed, isDropped })
  }

  async #renew(sent: EmailPlan, due: readonly DuePost[]): Promise<void> {
    const { blog, clock } = this.#options
    for (const { id, dueMs, renewedMs = 0 } of due) {
      const isOld = clock.nowMs() - Math.max(dueMs, renewedMs) > renewAfterMs
      if (!isOld || !sent.posts.some((post) => post.id === id)) continue
      await blog.newsletter.renew(id)
      this.#schedules.clear()
    }
  }
}
