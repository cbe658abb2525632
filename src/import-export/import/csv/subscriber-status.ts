/**
 * Detects the subscription status columns of a subscriber file from their names and values.
 *
 * Invariant: a cell that may mean "no email" never subscribes anybody.
 */

import type { Subscription } from '../../../store/blog/blog.ts'

export type RowStatus = Subscription | 'unclear'
/** @param value - normalised with `normalizeLabel`. */
export type StatusReader = (value: string) => RowStatus

/** `emailDisabled` and `EMAIL_DISABLED` become `email disabled`. */
export const normalizeLabel = (cell: string): string =>
  cell
    .replace(/(?<=[a-z])(?=[A-Z])/g, ' ')
    .toLowerCase()
    .replace(/[\s_-]+/g, ' ')
    .trim()

/** Spreadsheets translate booleans. */
const yes =
  /^(?:true|t|yes|y|1|1\.0|x|on|wahr|vrai|verdadero|verdadeiro|vero|waar|ja|oui|s[iíì]|sim)$/
const no = /^(?:false|f|no|n|0|0\.0|off|falsch|faux|falso|onwaar|nein|non|nee|nej|não)$/
const blank = /^(?:|null|none|nan|#?n\/?a|\\n|0000 00 00.*)$/
const date = /\d{4}|\d[ ./]\d+[ ./]\d/

const subscribed =
  /^(?:subscribed|active|confirmed|enabled|each|opt(?:ed)? ?in|aktiv|angemeldet|actif|abonnée?|activ[oa]|suscrit[oa])$/
/** Accepted in a status column, but too common elsewhere to identify one. */
const plan = /^(?:free|paid|comped|regular|premium|gift(?:ed)?|trialed)$/
const notSubscribed =
  /^(?:(?:un|non ?|not |never )(?:subscribed?|confirmed|activated|verified)|pending|transactional|cancell?ed|ina[ck]ti[vf][eoa]?|archived|left|removed|deleted|disabled|blocked|bl[ao]cklisted|suppressed|complain(?:ed|t)|junk|spam(?:my)?|opt(?:ed)? ?out|abgemeldet|désabonnée?|désinscrite?|baja)$/
const undeliverable = /^(?:cleaned|(?:hard )?bounced?|dropped|undeliverable|unreachable|invalid)$/

/** In a file name, a column name or free text. */
const mentionsOptOut =
  /\b(?:unsub|(?:non|not|never) ?subscribed|unconfirmed|opt(?:ed)? ?out|suppress|complain|bl[ao]ck ?list|do ?n[o'’]?t (?:e ?mail|mail|contact|send)|abgemeldet|abmeld|d[ée]sabonn|d[ée]sinscri)/
const mentionsBounce = /\b(?:bounce|undeliverable|unreachable)/
const removalName =
  /\b(?:disabled|deleted|removed|blocked|cancell?ed|inactive|archived|left|spam|junk|pending|bajas?)\b/
const negatedName =
  /\b(?:no|not|never|stop\w*|paused?|muted?|exclude\w*|declin\w+|revoked|withdr\w+)\b./
export const emailTopic: RegExp = /mail|newsletter|marketing|contact|consent/i
const consentName =
  /^(?:(?:is|has|to|e ?mails?|mails?|mailing|list|status|at|on|date|gdpr|given|double|accepts?|wants?|receives?|sends?|allow(?:s|ed)?|can|ok|subscribed?|subscription|consent(?:ed)?|permission|opt(?:ed)? ?in|marketing|newsletters?|updates|active|confirmed|verified|enabled)(?:\??$| ))+$/
const statusName = /^status$|\b(?:e ?mail|list|global|subscri\w+|marketing) (?:status|state)$/
/** Columns that only look like a status. `active subscription` is Substack's paid plan. */
const unrelatedName =
  /^(?:active subscription|complimentary plan|gmtoff|dstoff|gender|sex)$|(?:\b(?:id|ip|url|link|token|sent|opens|clicks|rating|country|cc|language|locale)|name)$|\b(?:sms|stripe)\b/

function readStatus(value: string): RowStatus {
  if (value === 'weekly') return 'weekly'
  if (subscribed.test(value) || plan.test(value)) return 'each'
  if (notSubscribed.test(value)) return 'left'
  return undeliverable.test(value) ? 'dropped' : 'unclear'
}

function readConsent(value: string): RowStatus {
  if (no.test(value)) return 'left'
  const isDate = /^0?[1-9]/.test(value) && date.test(value) && !mayOptOut(value)
  return yes.test(value) || isDate ? 'each' : readStatus(value)
}

function readOptOut(value: string, state: Subscription): RowStatus {
  if (blank.test(value) || no.test(value) || subscribed.test(value)) return 'each'
  return yes.test(value) || date.test(value) || notSubscribed.test(value) ? state : 'unclear'
}

const mayOptOut = (text: string): boolean => mentionsOptOut.test(text) || mentionsBounce.test(text)

type ValueKind = 'subscribed' | 'plan' | 'excluded' | 'boolean' | 'date' | 'remark' | 'other'

/** The kinds of value that occur in one column. */
export class ColumnProfile {
  readonly #name: string
  readonly #kinds = new Set<ValueKind>()

  /** @param name - normalised with `normalizeLabel`. */
  constructor(name: string) {
    this.#name = name
  }

  /** @param value - normalised with `normalizeLabel`. */
  add(value: string): void {
    if (blank.test(value)) return
    if (yes.test(value) || no.test(value)) this.#kinds.add('boolean')
    else if (subscribed.test(value)) this.#kinds.add('subscribed')
    else if (plan.test(value)) this.#kinds.add('plan')
    else if (notSubscribed.test(value) || undeliverable.test(value)) this.#kinds.add('excluded')
    else if (mayOptOut(value)) this.#kinds.add('remark')
    else this.#kinds.add(date.test(value) ? 'date' : 'other')
  }

  /** Whether the column is boolean, but its name does not indicate which value means subscribed. */
  isAmbiguous(): boolean {
    const isBoolean = this.#kinds.size === 1 && this.#kinds.has('boolean')
    return isBoolean && !unrelatedName.test(this.#name) && this.statusReader() === undefined
  }

  /** @returns undefined if the column does not indicate a subscription status. */
  statusReader(): StatusReader | undefined {
    const name = this.#name
    const kinds = this.#kinds
    if (unrelatedName.test(name)) return undefined
    if (mentionsBounce.test(name)) return (value) => readOptOut(value, 'dropped')
    const isNegated = negatedName.test(name) && emailTopic.test(name)
    if (mentionsOptOut.test(name) || removalName.test(name) || isNegated) {
      return (value) => readOptOut(value, 'left')
    }
    if (kinds.size === 0) return undefined
    // Ghost's default for an empty cell.
    if (name === 'subscribed to emails') return (value) => readConsent(value || 'true')
    if (statusName.test(name)) return readConsent
    const isConsentDate = kinds.has('date') && /confirmed|verified|consent/.test(name)
    if (consentName.test(name) && (kinds.has('boolean') || isConsentDate)) return readConsent
    if (kinds.has('subscribed') || (kinds.has('excluded') && kinds.has('plan'))) return readStatus
    if (!kinds.has('excluded') && !kinds.has('remark')) return undefined
    // In free-text columns such as notes and tags, only cells that suggest an opt-out count.
    return (value) => {
      const status = readStatus(value)
      return status !== 'unclear' || mayOptOut(value) ? status : 'each'
    }
  }
}

/**
 * Many providers export one file for each status.
 *
 * @param titles - the file's name, any title rows and the name of its email column, all normalised.
 * @param columns - Mailchimp's files differ by one column.
 */
export function readFileStatus(
  titles: readonly string[],
  columns: readonly string[],
  hasStatusColumn: boolean,
): Subscription {
  if (columns.includes('unsub time')) return 'left'
  if (columns.includes('clean time')) return 'dropped'
  for (const title of titles) {
    // "all including unsubscribed.csv" has a column that tells them apart.
    if (hasStatusColumn && /\b(?:and|with|incl\w*)\b/.test(title)) continue
    if (mentionsBounce.test(title) || /^cleaned\b/.test(title)) return 'dropped'
    if (mentionsOptOut.test(title) || /^transactional\b/.test(title)) return 'left'
    if (!hasStatusColumn && removalName.test(title)) return 'left'
  }
  return 'each'
}

const strictestFirst: readonly RowStatus[] = ['dropped', 'left', 'unclear', 'weekly']

export const strictestStatus = (statuses: readonly RowStatus[]): RowStatus =>
  strictestFirst.find((status) => statuses.includes(status)) ?? 'each'
