/**
 * Distinguishes sender problems from recipient problems by the pattern of failures, not by their wording.
 *
 *     a few failures, then an accepted email ─▶ isolated: they are about their recipients
 *     a run of failures ──────────────────────▶ paused: one probe every five minutes, until one is accepted
 *
 * A failure halves the number of connections; accepted emails raise it slowly. An instance serves one round.
 */

import { limits } from '../../../common/limits.ts'
import type { Clock } from '../../../common/ports.ts'
import type { SendingState } from '../../../store/blog/blog.ts'
import { connectionsMax } from '../concurrent-send.ts'
import { areSimilar } from '../smtp-replies.ts'
import { failuresInRowMax, type Failure } from './deliver.ts'

const acceptedPerConnection = 100
/** This many consecutive "mailbox does not exist" replies are not trusted unless a later email is accepted. */
const suspiciousRun = 3

export interface Attempt {
  /** When the newest post in the email was announced; 0 for a retry. */
  readonly announcedMs: number
  /** The last email to this recipient failed in isolation. */
  readonly hasFailedAlone: boolean
  /** @param isConclusive - whether a reply that the mailbox does not exist can be trusted. */
  readonly onIsolated: (failure: Failure, isConclusive: boolean) => Promise<void>
}

type FailedAttempt = Attempt & { readonly failure: Failure }
type BreakerState = Omit<SendingState, 'recent'>

/** How strongly a failure indicates a sender problem. Old lists often contain consecutive invalid addresses. */
function weigh({ failure, hasFailedAlone }: FailedAttempt): number {
  if (hasFailedAlone && (failure.isAboutMailbox || failure.kind === 'rejected')) return 0
  return failure.isAboutMailbox ? 0.5 : 1
}

/** @param newestDueMs - a new post is tried immediately, because the provider may have rejected only the last one. */
export function maySend({ pause }: BreakerState, newestDueMs: number, nowMs: number): boolean {
  if (pause === undefined || newestDueMs > pause.attemptMs) return true
  // The server that paused may have a clock that is ahead.
  return Math.abs(nowMs - pause.attemptMs) >= limits.mailRetryMs
}

export class CircuitBreaker {
  readonly #clock: Clock
  readonly #initial: BreakerState
  #pause: BreakerState['pause']
  #stalledMs: number
  #connections: number
  /** The failures since the last accepted email, oldest first. */
  #run: FailedAttempt[] = []
  #isOpen = false
  #inFlight = 0
  #accepted = 0
  #hasFailed = false

  constructor(state: BreakerState, clock: Clock) {
    this.#clock = clock
    this.#initial = state
    this.#pause = state.pause
    this.#stalledMs = state.stalledMs ?? 0
    this.#connections = state.connections ?? connectionsMax
  }

  /** Whether this round must stop. */
  get isOpen(): boolean {
    return this.#isOpen
  }

  get connections(): number {
    return this.#connections
  }

  get state(): BreakerState {
    const pause = this.#pause
    return { stalledMs: this.#stalledMs, connections: this.#connections, ...(pause && { pause }) }
  }

  /** @param record - stores the outcome. It runs first, so that no other write can lose an accepted email. */
  async attempt(
    attempt: Attempt,
    send: () => Promise<Failure | undefined>,
    record: (failure: Failure | undefined) => Promise<void>,
  ): Promise<void> {
    // The success of an email that was already in flight does not show that a failure was isolated.
    const lastFailure = this.#run.at(-1)
    this.#inFlight += 1
    const failure = await send()
    let isolated: readonly FailedAttempt[] = []
    if (failure === undefined) isolated = this.#onAccepted(lastFailure)
    else this.#onFailed({ ...attempt, failure })
    this.#inFlight -= 1
    await record(failure)
    for (const each of isolated) await each.onIsolated(each.failure, true)
  }

  /**
   * Classifies the failures that remain at the end of the round, when no accepted email can show that they were
   * isolated.
   */
  async finish(): Promise<void> {
    if (this.#isOpen) return
    if (this.#accepted > 0 && !this.#hasFailed) this.#addConnection()
    const isShort = this.#run.length < suspiciousRun
    // A short subscriber list never reaches the threshold for consecutive failures.
    const aboutSender = this.#run.filter(
      (each) => this.#accepted === 0 && each.announcedMs > 0 && weigh(each) > (isShort ? 0.5 : 0),
    )
    if (aboutSender[0] !== undefined) this.#open(aboutSender[0].failure)
    for (const each of this.#run.filter((each) => !aboutSender.includes(each))) {
      await each.onIsolated(each.failure, isShort && each.announcedMs > 0)
    }
  }

  #onAccepted(lastFailure: FailedAttempt | undefined): readonly FailedAttempt[] {
    if (this.#isOpen) return []
    this.#pause = undefined
    this.#accepted += 1
    if (this.#accepted % acceptedPerConnection === 0) this.#addConnection()
    return lastFailure === undefined ? [] : this.#run.splice(0, this.#run.indexOf(lastFailure) + 1)
  }

  #onFailed(failed: FailedAttempt): void {
    if (this.#isOpen) return
    const { failure } = failed
    this.#hasFailed = true
    this.#run.push(failed)
    const mayBeSender = weigh(failed) === 1
    if (mayBeSender && this.#inFlight > 1) {
      this.#connections = Math.min(this.#connections, Math.floor(this.#inFlight / 2))
    }
    const before = this.#initial.pause?.reply
    const isSameLimit =
      mayBeSender &&
      failure.kind === 'deferred' &&
      before !== undefined &&
      areSimilar(before, failure.reply)
    const weight = this.#run.reduce((sum, each) => sum + weigh(each), 0)
    if (this.#pause !== undefined || isSameLimit || weight >= failuresInRowMax) this.#open(failure)
  }

  #addConnection(): void {
    this.#connections = Math.min(this.#connections + 1, connectionsMax)
  }

  #open({ reply }: Failure): void {
    const probes = this.#pause === undefined ? 0 : this.#pause.probes + 1
    this.#isOpen = true
    this.#connections = 1
    this.#pause = { reply, attemptMs: this.#clock.nowMs(), probes, isExpired: false }
    for (const { announcedMs } of this.#run)
      this.#stalledMs = Math.max(this.#stalledMs, announcedMs)
  }
}
