/**
 * Subscribers as CSV: read as Ghost, Substack, Mailchimp and spreadsheets write them, and written as Ghost reads them.
 *
 *     Ghost       email, subscribed_to_emails, created_at, deleted_at
 *     Substack    email, email_disabled, created_at
 *     Mailchimp   Email Address, OPTIN_TIME; files of their own with UNSUB_TIME, and with CLEAN_TIME
 *
 * Invariant: a row that may say "no mail" in words that are not known here is reported, never taken as a subscriber.
 *
 * Source: Ghost's exporter of members, and its importers for the other two (TryGhost/Ghost, TryGhost/migrate).
 */

import { isPlainMailAddress } from '../../kernel/text.ts'
import type { Subscriber, SubscriberRow, Subscription } from '../../store/blog/blog.ts'
import { decodeText } from '../source/decode-text.ts'
import { csvRows } from '../text/csv.ts'

export interface SubscriberTable {
  readonly rows: readonly SubscriberRow[]
  /** Rows that cannot be read, as they stand in the file. */
  readonly unread: readonly string[]
}

const addressColumn =
  /^(?:(?:subscriber |user )?e ?mail(?: ?addresse?| ?adresse)?|adresse e ?mail)$/
const dateColumns = ['created at', 'optin time', 'confirm time', 'start date', 'subscribed at']

/** Stands in the place of somebody who had their data deleted there. */
const deletedAtSubstack = /@deletion-request\.substack\.com$/i

/** Spreadsheets translate these two words. */
const yes = /^(?:true|yes|y|1|wahr|vrai|verdadero|verdadeiro|vero|waar|ja)$/
const no = /^(?:false|no|n|0|falsch|faux|falso|onwaar|nein)$/

type Meanings = readonly (readonly [cell: RegExp, state: Subscription])[]
const yesIsMail: Meanings = [
  [yes, 'each'],
  [no, 'left'],
]
const noIsMail: Meanings = [
  [no, 'each'],
  [yes, 'left'],
]
const timeOfLeaving: Meanings = [
  [/^(?:null|n\/a|-)$/, 'each'],
  [/\d/, 'left'],
]
const statuses: Meanings = [
  [/^(?:subscribed|active|confirmed|each|free|paid|comped)$/, 'each'],
  [/^weekly$/, 'weekly'],
  [/^(?:unsubscribed|non-?subscribed|transactional|cancell?ed|inactive|archived|left)$/, 'left'],
  [/^(?:cleaned|bounced|dropped)$/, 'dropped'],
]

/** What the cells of each column mean. An empty cell says nothing. */
const stateColumns: ReadonlyMap<string, Meanings> = new Map([
  ['subscribed to emails', yesIsMail],
  ['subscribed', yesIsMail],
  ['unsubscribed', noIsMail],
  ['email disabled', noIsMail],
  ['deleted at', timeOfLeaving],
  ['unsubscribed at', timeOfLeaving],
  ['status', statuses],
])
const leastMailFirst: readonly Subscription[] = ['dropped', 'left', 'weekly', 'each']

/** Mailchimp has a file for each state, and says which in its name or by a column that only this file has. */
function stateOfFile(name: string, columns: readonly string[]): Subscription {
  if (/^cleaned[_ -]/i.test(name) || columns.includes('clean time')) return 'dropped'
  const hasLeft = /^(?:unsubscribed|non-?subscribed|transactional)[_ -]/i.test(name)
  return hasLeft || columns.includes('unsub time') ? 'left' : 'each'
}

const columnName = (cell: string): string =>
  cell
    .replace(/(?<=[a-z])(?=[A-Z])/g, ' ')
    .toLowerCase()
    .replace(/[\s_-]+/g, ' ')
    .trim()

/** Spreadsheets would compute a cell that begins so; an apostrophe before it keeps it text. */
const formula = /^'*[=+\-@]/

/** Reads a mail address, also from `Ana <ana@example.org>` and `mailto:ana@example.org`. */
function addressIn(cell: string): string | undefined {
  const bare = (/<([^<>]+)>\s*$/.exec(cell)?.[1] ?? cell).trim().replace(/^mailto:/i, '')
  const address = formula.test(bare) ? bare.replace(/^'/, '') : bare
  return isPlainMailAddress(address) ? address : undefined
}

/** Reads only dates that begin with the year: 01/02/2024 may be either of two days. Without a zone they are UTC. */
function createdMsIn(cell: string): number | undefined {
  const [, day, time = '00:00', zone = 'Z'] =
    /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?) ?([+-]\d\d:?\d\d)?)?/.exec(cell) ?? []
  const ms = Date.parse(`${day}T${time}${zone}`)
  return ms >= 0 ? ms : undefined
}

/** The names of the columns, and the rows below them. A plain list of addresses needs no names. */
function tableIn(text: string): readonly (readonly string[])[] | undefined {
  const tables = [',', ';', '\t', '|'].flatMap((separator) => {
    const rows = csvRows(text, separator)
    // Some people write a title above the names.
    const at = rows.slice(0, 10).findIndex((row) => row.map(columnName).some(isAddressColumn))
    return at < 0 ? [] : [rows.slice(at)]
  })
  if (tables.length > 0) return tables[0]
  const lines = csvRows(text)
  const isList = lines.every(({ length }) => length === 1) && addressIn(lines[0]?.[0] ?? '')
  return isList ? [['email'], ...lines] : undefined
}

const isAddressColumn = (name: string): boolean => addressColumn.test(name)

/** @returns undefined where a cell may say "no mail" in other words, is missing, or has moved. */
function stateOfRow(
  columns: readonly string[],
  cells: readonly string[],
  fileState: Subscription,
): Subscription | undefined {
  if (cells.slice(columns.length).some((rest) => rest.trim() !== '')) return undefined
  const states = columns.map((column, at) => {
    const cell = cells[at]?.trim().toLowerCase()
    const meanings =
      stateColumns.get(column) ??
      (/unsub|opt(?:ed)? ?out/.test(column) ? [[no, 'each'] as const] : undefined)
    if (meanings === undefined || cell === '') return fileState
    if (cell === undefined) return column.endsWith(' at') ? fileState : undefined
    return meanings.find(([words]) => words.test(cell))?.[1]
  })
  const state = leastMailFirst.find((each) => each === fileState || states.includes(each))
  return state === 'left' || state === 'dropped' || !states.includes(undefined) ? state : undefined
}

/** @returns undefined where the file has no column of addresses. */
export function readSubscribers(name: string, bytes: Uint8Array): SubscriberTable | undefined {
  // Names may be in any code page; an address with a letter that is lost so is reported.
  const text = decodeText(bytes) ?? new TextDecoder().decode(bytes)
  const [head, ...body] = tableIn(text.replace(/^\uFEFF/, '').replace(/, +"/g, ',"')) ?? []
  if (head === undefined) return undefined
  const columns = head.map(columnName)
  const addressAt = columns.findIndex(isAddressColumn)
  const fileState = stateOfFile(name, columns)
  const rows: SubscriberRow[] = []
  const unread: string[] = []
  for (const cells of body) {
    const email = addressIn(cells[addressAt] ?? '')
    const state = stateOfRow(columns, cells, fileState)
    const dates = dateColumns.map((column) =>
      createdMsIn(cells[columns.indexOf(column)]?.trim() ?? ''),
    )
    if (email === undefined || state === undefined) unread.push(cells.join(', '))
    else if (!deletedAtSubstack.test(email))
      rows.push({ email, state, createdMs: dates.find(Boolean) })
  }
  return { rows, unread }
}

export const subscriberColumns = 'email,subscribed_to_emails,created_at,status\r\n'

/** No address has a comma or a quote (`isPlainMailAddress`). */
export function subscriberLine({ email, state, createdMs }: Subscriber): string {
  const cells = [
    formula.test(email) ? `'${email}` : email,
    state === 'each' || state === 'weekly',
    new Date(createdMs).toISOString(),
    state,
  ]
  return `${cells.join(',')}\r\n`
}
