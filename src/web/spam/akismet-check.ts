/**
 * The Akismet spam check. Any failure produces the verdict `unknown`.
 *
 * Invariants: it never throws, and comments do not wait during an outage. An outage, a recovery and a rejected key are
 * each logged once. Comments are never logged.
 */

import { limits } from '../../common/limits.ts'
import type { Clock, Log } from '../../common/ports.ts'
import type { AkismetResponse, AkismetCalls, AkismetText } from './akismet-calls.ts'
import type { KeyVerification, SpamCheck, Verdict } from './spam-check.ts'

/** The circuit breaker opens after this many consecutive failures. */
export const akismetFailuresMax = 3
/** The bounds of the exponential backoff between probes. */
export const akismetPauseMsMin = 2_000
export const akismetPauseMsMax = 60_000
/** The retry delay after a rejected key. */
export const akismetRefusedMs = 300_000

type ClassifiedResponse =
  | AkismetText
  /** `failed` means no response, `error` an error header, and `refused` an account problem. */
  | { readonly kind: 'failed' | 'error' | 'refused'; readonly reason: string }

function classifyResponse(response: AkismetResponse): ClassifiedResponse {
  if (response.kind === 'failed') return response
  const problem = findAccountProblem(response)
  if (problem !== undefined) return { kind: 'refused', reason: problem }
  return response.error === ''
    ? response
    : { kind: 'error', reason: `Akismet reports an error (${response.error})` }
}

export function createAkismetCheck(options: {
  readonly calls: AkismetCalls
  readonly clock: Clock
  readonly log: Log
}): SpamCheck {
  const { calls, clock, log } = options
  const breaker = new Breaker()
  let running = 0
  let alert = ''
  /** Why Akismet rejected the last call, or an empty string. */
  let accountProblem = ''

  const onFailure = (problem: string): void => {
    if (!breaker.failed(clock.monotonicMs())) return
    log.write('warn', 'Akismet is unavailable: comments are held until it recovers', {
      why: problem,
    })
  }

  const onRejection = (problem: string): void => {
    const isFirst = breaker.recordRejection(clock.monotonicMs())
    if (!isFirst && problem === accountProblem) return
    accountProblem = problem
    log.write('error', `${problem}: every comment is held until somebody approves it`, {
      see: 'AKISMET_KEY, akismet.com/account',
    })
  }

  const onSuccess = (): void => {
    accountProblem = ''
    if (breaker.succeeded()) log.write('info', 'Akismet has recovered')
  }

  /**
   * Updates the circuit breaker.
   * @param valid - matches the valid responses to this call.
   */
  const recordHealth = (response: AkismetResponse, valid: RegExp): ClassifiedResponse => {
    const classified = classifyResponse(response)
    if (classified.kind === 'refused') onRejection(classified.reason)
    else if (classified.kind !== 'answered') onFailure(classified.reason)
    else if (valid.test(classified.text) || missingField.test(classified.text)) onSuccess()
    else onFailure('its answer makes no sense')
    if (response.kind === 'failed' || response.alert === alert) return classified
    alert = response.alert
    if (alert !== '' && classified.kind !== 'refused') {
      log.write('warn', `${describeAlert(alert)}: see akismet.com/account`, { alert })
    }
    return classified
  }

  const callWithBreaker = async (
    call: () => Promise<AkismetResponse>,
    valid: RegExp,
  ): Promise<ClassifiedResponse> => {
    if (running >= limits.akismetCallsMax)
      return { kind: 'failed', reason: 'too many comments at once' }
    const state = breaker.enter(clock.monotonicMs())
    if (state === 'away') return { kind: 'failed', reason: 'Akismet is away' }
    if (state === 'refused') return { kind: 'refused', reason: accountProblem }
    running++
    return recordHealth(await call().finally(() => running--), valid)
  }

  return {
    check: async (submission) =>
      toVerdict(await callWithBreaker(() => calls.checkSpam(submission), /^(?:true|false)$/)),

    async report(kind, submission) {
      const response = await callWithBreaker(() => calls.submit(kind, submission), /^Thanks/)
      if (response.kind === 'refused') return 'refused'
      return response.kind === 'answered' && response.text.startsWith('Thanks')
        ? 'accepted'
        : 'later'
    },

    async verifyKey(): Promise<KeyVerification> {
      const response = recordHealth(await calls.verifyKey(), /^valid$/)
      if (response.kind === 'failed') return { kind: 'unknown', reason: response.reason }
      if (response.kind === 'refused') {
        return response.reason === wrongKey
          ? { kind: 'invalid' }
          : { kind: 'refused', reason: response.reason }
      }
      const isValid = response.kind === 'answered' && response.text === 'valid'
      return isValid ? { kind: 'valid' } : { kind: 'unknown', reason: 'its answer makes no sense' }
    },

    state: () => breaker.state(clock.monotonicMs()),

    rejectionReason: () => (accountProblem === '' ? undefined : accountProblem),

    stop: () => calls.stop(),
  }
}

/** A problem with one comment, not with the service or the key. */
const missingField = /^(?:Missing|Invalid) required field\b/

/** An error or a recheck request produces `unknown`. */
function toVerdict(response: ClassifiedResponse): Verdict {
  const unknown = (reason: string): Verdict => ({ kind: 'unknown', reason })
  if (response.kind !== 'answered') return unknown(response.reason)
  if (response.text === 'true') return { kind: response.isDiscard ? 'discard' : 'spam' }
  if (response.text === 'false')
    return response.isUnfinished ? unknown('Akismet is not sure yet') : { kind: 'ham' }
  if (missingField.test(response.text))
    return unknown('Akismet misses something that came with the comment')
  return unknown('Akismet’s answer makes no sense')
}

/** Alert code → what is wrong, to follow "Akismet says that …". */
const alerts: Readonly<Record<string, string>> = {
  10001: 'the key came with a Yahoo! Small Business plan that has ended',
  10003: 'the Personal plan has to be changed for a larger one',
  10005: 'the key seems to be used by somebody else',
  10006: 'the subscription is suspended for improper use',
  10009: 'the subscription is suspended for overuse',
  10010: 'the subscription does not fit what the site uses it for',
  10011: 'the subscription is too small for what the site uses',
  10402: 'the key is suspended because it was not paid for',
  10403: 'the owner of the key has taken it from this site',
  10404: 'the key is not for this site',
  10501: 'the limit of the plan was passed this month',
  10502: 'the limit of the plan was passed for a second month',
  10504: 'the limit of the plan will soon be passed for a third month',
  10508: 'the limit of the plan was passed for three months',
  10516: 'the limit of the plan was passed for more than three months',
  30001: 'the Personal plan is too small for what the site uses',
}

/** @param code - the alert code, as text. */
function describeAlert(code: string): string {
  return `Akismet says that ${alerts[code] ?? `something is wrong with the account (alert ${code})`}`
}

const wrongKey = 'Akismet does not take the key'

/**
 * Detects account problems, which have status 200 and look like verdicts.
 *
 * A suspended key returns `false`, like ham, with an `X-akismet-error` header. `invalid` can mean a wrong key, an
 * exceeded limit or a site removed from the key, and only `X-akismet-alert-code` tells them apart.
 *
 * Source: akismet.com/developers/errors; Akismet's plugin for WordPress and its SDKs for PHP and JavaScript.
 *
 * @returns the reason, or undefined if there is no account problem.
 */
function findAccountProblem({ text, alert, error }: AkismetText): string | undefined {
  const isSuspended = text === 'Invalid key' || error === 'suspended'
  const isRefused = isSuspended || text === 'invalid' || (error !== '' && alert !== '')
  if (!isRefused) return undefined
  if (alert !== '') return describeAlert(alert)
  return isSuspended ? 'Akismet has suspended the key' : wrongKey
}

type BreakerState = 'well' | 'away' | 'refused'

/**
 * A circuit breaker. It opens after consecutive failures, then allows one probe at a time with exponential backoff.
 *
 *     well ──failures──▶ away ──pause over──▶ one call ──▶ well, or away for twice as long
 *       └──not accepted──▶ refused ──pause over──▶ one call
 *
 * Invariant: `away` and `refused` expire even if no call is made.
 */
class Breaker {
  #failures = 0
  #blockedUntilMs = 0
  #isRejected = false
  #isProbing = false

  /**
   * @returns `well` if a call may be made. After the call, `succeeded`, `failed` or `recordRejection` must be called.
   */
  enter(nowMs: number): BreakerState {
    const state = this.state(nowMs)
    if (state !== 'well') return state
    if (this.#isProbing) return this.#isRejected ? 'refused' : 'away'
    this.#isProbing = this.#isRejected || this.#failures >= akismetFailuresMax
    return 'well'
  }

  state(nowMs: number): BreakerState {
    if (nowMs >= this.#blockedUntilMs) return 'well'
    return this.#isRejected ? 'refused' : 'away'
  }

  /** @returns whether this success closed the breaker. */
  succeeded(): boolean {
    const wasOpen = this.#isRejected || this.#failures >= akismetFailuresMax
    this.#failures = 0
    this.#blockedUntilMs = 0
    this.#isRejected = false
    this.#isProbing = false
    return wasOpen
  }

  /** @returns whether this failure opened the breaker. */
  failed(nowMs: number): boolean {
    const wasOpen = this.#failures >= akismetFailuresMax
    this.#failures++
    this.#isProbing = false
    this.#isRejected = false
    const excess = this.#failures - akismetFailuresMax
    if (excess < 0) return false
    const pauseMs = akismetPauseMsMin * 2 ** Math.min(excess, 20)
    this.#blockedUntilMs = nowMs + Math.min(pauseMs, akismetPauseMsMax)
    return !wasOpen
  }

  /** @returns whether this is the first rejection in a row. */
  recordRejection(nowMs: number): boolean {
    const isFirst = !this.#isRejected
    this.#isRejected = true
    this.#isProbing = false
    this.#failures = 0
    this.#blockedUntilMs = nowMs + akismetRefusedMs
    return isFirst
  }
}
