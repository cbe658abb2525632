/**
 * The Akismet spam check. Any failure produces the verdict `unknown`.
 *
 * Invariants: it never throws, and comments do not wait during an outage. An outage, a recovery and a rejected key are
 * each logged once. Comments are never logged.
 */

import { limits } from '../kernel/limits.ts'
import type { Clock, Log } from '../kernel/ports.ts'
import type { AkismetAnswer, AkismetCalls, AkismetText } from './akismet-calls.ts'
import type { KeyAnswer, SpamCheck, Verdict } from './spam-check.ts'

/** The circuit breaker opens after this many consecutive failures. */
export const akismetFailuresMax = 3
/** The bounds of the exponential backoff between probes. */
export const akismetPauseMsMin = 2_000
export const akismetPauseMsMax = 60_000
/** The retry delay after a rejected key. */
export const akismetRefusedMs = 300_000

type Meaning =
  | AkismetText
  /** `failed` means no response, `error` an error header, and `refused` an account problem. */
  | { readonly kind: 'failed' | 'error' | 'refused'; readonly why: string }

function meaningOf(answer: AkismetAnswer): Meaning {
  if (answer.kind === 'failed') return answer
  const why = refusalOf(answer)
  if (why !== undefined) return { kind: 'refused', why }
  return answer.error === ''
    ? answer
    : { kind: 'error', why: `Akismet reports an error (${answer.error})` }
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
  let refusal = ''

  const failed = (why: string): void => {
    if (!breaker.failed(clock.monotonicMs())) return
    log.write('warn', 'Akismet is unavailable: comments are held until it recovers', { why })
  }

  const refused = (why: string): void => {
    const isNews = breaker.refused(clock.monotonicMs())
    if (!isNews && why === refusal) return
    refusal = why
    log.write('error', `${why}: every comment is held until somebody approves it`, {
      see: 'AKISMET_KEY, akismet.com/account',
    })
  }

  const succeeded = (): void => {
    refusal = ''
    if (breaker.succeeded()) log.write('info', 'Akismet has recovered')
  }

  /** Updates the circuit breaker. @param valid - matches the valid responses to this call. */
  const noteHealth = (answer: AkismetAnswer, valid: RegExp): Meaning => {
    const meaning = meaningOf(answer)
    if (meaning.kind === 'refused') refused(meaning.why)
    else if (meaning.kind !== 'answered') failed(meaning.why)
    else if (valid.test(meaning.text) || missingField.test(meaning.text)) succeeded()
    else failed('its answer makes no sense')
    if (answer.kind === 'failed' || answer.alert === alert) return meaning
    alert = answer.alert
    if (alert !== '' && meaning.kind !== 'refused') {
      log.write('warn', `${alertWords(alert)}: see akismet.com/account`, { alert })
    }
    return meaning
  }

  const ask = async (call: () => Promise<AkismetAnswer>, valid: RegExp): Promise<Meaning> => {
    if (running >= limits.akismetCallsMax)
      return { kind: 'failed', why: 'too many comments at once' }
    const state = breaker.enter(clock.monotonicMs())
    if (state === 'away') return { kind: 'failed', why: 'Akismet is away' }
    if (state === 'refused') return { kind: 'refused', why: refusal }
    running++
    return noteHealth(await call().finally(() => running--), valid)
  }

  return {
    check: async (submission) =>
      verdictOf(await ask(() => calls.checkSpam(submission), /^(?:true|false)$/)),

    async report(kind, submission) {
      const answer = await ask(() => calls.submit(kind, submission), /^Thanks/)
      if (answer.kind === 'refused') return 'refused'
      return answer.kind === 'answered' && answer.text.startsWith('Thanks') ? 'accepted' : 'later'
    },

    async verifyKey(): Promise<KeyAnswer> {
      const answer = noteHealth(await calls.verifyKey(), /^valid$/)
      if (answer.kind === 'failed') return { kind: 'unknown', reason: answer.why }
      if (answer.kind === 'refused') {
        return answer.why === wrongKey
          ? { kind: 'invalid' }
          : { kind: 'refused', reason: answer.why }
      }
      const isValid = answer.kind === 'answered' && answer.text === 'valid'
      return isValid ? { kind: 'valid' } : { kind: 'unknown', reason: 'its answer makes no sense' }
    },

    state: () => breaker.state(clock.monotonicMs()),

    refusal: () => (refusal === '' ? undefined : refusal),

    stop: () => calls.stop(),
  }
}

/** A problem with one comment, not with the service or the key. */
const missingField = /^(?:Missing|Invalid) required field\b/

/** An error or a recheck request produces `unknown`. */
function verdictOf(answer: Meaning): Verdict {
  const unknown = (reason: string): Verdict => ({ kind: 'unknown', reason })
  if (answer.kind !== 'answered') return unknown(answer.why)
  if (answer.text === 'true') return { kind: answer.isDiscard ? 'discard' : 'spam' }
  if (answer.text === 'false')
    return answer.isUnfinished ? unknown('Akismet is not sure yet') : { kind: 'ham' }
  if (missingField.test(answer.text))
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
function alertWords(code: string): string {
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
function refusalOf({ text, alert, error }: AkismetText): string | undefined {
  const isSuspended = text === 'Invalid key' || error === 'suspended'
  const isRefused = isSuspended || text === 'invalid' || (error !== '' && alert !== '')
  if (!isRefused) return undefined
  if (alert !== '') return alertWords(alert)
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
  #isRefused = false
  #isTrying = false

  /** @returns `well` if a call may be made. After the call, `succeeded`, `failed` or `refused` must be called. */
  enter(nowMs: number): BreakerState {
    const state = this.state(nowMs)
    if (state !== 'well') return state
    if (this.#isTrying) return this.#isRefused ? 'refused' : 'away'
    this.#isTrying = this.#isRefused || this.#failures >= akismetFailuresMax
    return 'well'
  }

  state(nowMs: number): BreakerState {
    if (nowMs >= this.#blockedUntilMs) return 'well'
    return this.#isRefused ? 'refused' : 'away'
  }

  /** @returns whether this success closed the breaker. */
  succeeded(): boolean {
    const wasAway = this.#isRefused || this.#failures >= akismetFailuresMax
    this.#failures = 0
    this.#blockedUntilMs = 0
    this.#isRefused = false
    this.#isTrying = false
    return wasAway
  }

  /** @returns whether this failure opened the breaker. */
  failed(nowMs: number): boolean {
    const wasAway = this.#failures >= akismetFailuresMax
    this.#failures++
    this.#isTrying = false
    this.#isRefused = false
    const over = this.#failures - akismetFailuresMax
    if (over < 0) return false
    const pauseMs = akismetPauseMsMin * 2 ** Math.min(over, 20)
    this.#blockedUntilMs = nowMs + Math.min(pauseMs, akismetPauseMsMax)
    return !wasAway
  }

  /** @returns whether this is the first rejection in a row. */
  refused(nowMs: number): boolean {
    const isNews = !this.#isRefused
    this.#isRefused = true
    this.#isTrying = false
    this.#failures = 0
    this.#blockedUntilMs = nowMs + akismetRefusedMs
    return isNews
  }
}
