/**
 * Reads subscribers from the CSV files of newsletter services and spreadsheets, and writes Ghost's CSV format.
 *
 *     Ghost       email, subscribed_to_emails, created_at, deleted_at
 *     Substack    email, email_disabled, created_at
 *     Mailchimp   Email Address, OPTIN_TIME; separate files for unsubscribed (UNSUB_TIME) and cleaned (CLEAN_TIME)
 *                 contacts
 *
 * A file is parsed again for each pass, because its rows can take many times its size in memory.
 *
 * Source: Ghost's exporter of members, and its importers for the other two (TryGhost/Ghost, TryGhost/migrate).
 */

import { legacyHookDecode } from '@exodus/bytes/encoding.js'
import type { Clock } from '../../../common/ports.ts'
import type { Subscriber, SubscriberRow, Subscription } from '../../../store/blog/blog.ts'
import { SourceError } from '../source/import-source.ts'
import { readDate } from '../text/dates.ts'
import { streamCsv } from './csv-stream.ts'
import { detectLayout, formula, parseEmail } from './subscriber-layout.ts'
import {
  ColumnProfile,
  emailTopic,
  normalizeLabel,
  readFileStatus,
  strictestStatus,
} from './subscriber-status.ts'

export interface ParsedRow {
  readonly cells: readonly string[]
  /** Undefined if the email address or the status is unclear. */
  readonly subscriber: SubscriberRow | undefined
  readonly hasUnreadableDate: boolean
}

export interface SubscriberFile {
  readonly name: string
  readonly rowCount: number
  /** The subscription status that the file's name or title implies for all its rows. */
  readonly status: Subscription
  readonly statusColumns: readonly string[]
  readonly ignoredColumns: readonly string[]
  /** listmonk's `enabled` describes the account, not its subscription to a list. */
  readonly mayHideUnsubscribes: boolean
  rows(): AsyncIterable<ParsedRow>
}

const dateColumnName =
  /^(?:date )?(?:created|creation|opt ?in|confirm|start|subscribed|subscription|sign(?:ed)? ?up|joined|added|date)(?: (?:at|on|time|date))?$/
const dateCharsMax = 64
/** Substack's placeholder for somebody who had their data deleted. */
const deletedAtSubstack = /@deletion-request\.substack\.com$/i

/** @returns undefined if the date is ambiguous, like 01/02/2024. */
function detectDayFirst(cell: string): boolean | undefined {
  const [, first, second] = /^(\d\d?)[-/](\d\d?)[-/]\d{4}/.exec(cell) ?? []
  return Number(first) > 12 ? true : Number(second) > 12 ? false : undefined
}

/**
 * A date without a time zone is UTC.
 * @returns undefined if it is unreadable or ambiguous.
 */
function parseDate(cell: string, isDayFirst: boolean | undefined): number | undefined {
  if (cell.length > dateCharsMax) return undefined
  // Go writes both the offset and the zone: `+0000 UTC`.
  const date = readDate(cell.replace(/(?<=[+-]\d{4}) [A-Z]+$/, ''), isDayFirst)
  const ms = date === undefined || date.readAs === 'month/day/year' ? -1 : Date.parse(date.iso)
  return ms >= 0 ? ms : undefined
}

/**
 * Reads the file once, to learn what its columns hold.
 * @throws SourceError
 */
export async function openSubscriberFile(
  name: string,
  bytes: Uint8Array,
  clock: Pick<Clock, 'afterTurn'>,
): Promise<SubscriberFile> {
  // Names may be in any code page. An email address that loses a character this way is reported.
  const utf8 = Buffer.from(legacyHookDecode(bytes))
  const { delimiter, titles, header, skip, emailColumn } = await detectLayout(utf8, clock)
  const names = header.map(normalizeLabel)

  async function* dataRows(): AsyncGenerator<readonly string[]> {
    let count = 0
    for await (const cells of streamCsv(utf8, delimiter, clock)) if (++count > skip) yield cells
  }

  const columns = names
    .map((name, at) => ({
      at,
      label: header[at] || `#${at + 1}`,
      isDate: dateColumnName.test(name),
      profile: new ColumnProfile(name),
    }))
    .filter(({ at }) => at !== emailColumn)
  let rowCount = 0
  let isDayFirst: boolean | undefined
  for await (const cells of dataRows()) {
    rowCount += 1
    for (const { at, isDate, profile } of columns) {
      const cell = cells[at]
      if (cell === undefined) break
      profile.add(normalizeLabel(cell))
      if (isDate) isDayFirst ??= detectDayFirst(cell)
    }
  }

  const statusColumns = columns.flatMap((column) => {
    const read = column.profile.statusReader()
    return read === undefined ? [] : [{ ...column, read }]
  })
  const others = columns.filter(({ profile }) => profile.statusReader() === undefined)
  const hasStatusColumn = statusColumns.length > 0
  const ambiguous = others.find(
    ({ profile, label }) => profile.isAmbiguous() && (!hasStatusColumn || emailTopic.test(label)),
  )
  if (ambiguous !== undefined) {
    throw new SourceError(
      `The yes/no column “${ambiguous.label}” may say who wants email. Name it “subscribed” or “unsubscribed”, or delete it.`,
    )
  }
  const dateColumns = others.filter(({ isDate }) => isDate)
  const fileTitles = [name, ...titles, header[emailColumn] ?? ''].map(normalizeLabel)
  const status = readFileStatus(fileTitles, names, hasStatusColumn)

  const parseRow = (cells: readonly string[]): ParsedRow => {
    const email = parseEmail(cells[emailColumn])
    const statuses = statusColumns.map(({ at, read }) => {
      // Spreadsheets omit empty cells at the end of a row, which is normal only for a timestamp.
      const cell = cells[at] ?? (names[at]?.endsWith(' at') === true ? '' : undefined)
      return cell === undefined ? 'unclear' : read(normalizeLabel(cell))
    })
    const state = strictestStatus([status, ...statuses])
    const isShifted = cells.slice(header.length).some((cell) => cell !== '')
    if (email === undefined || state === 'unclear' || isShifted) {
      return { cells, subscriber: undefined, hasUnreadableDate: false }
    }
    const dates = dateColumns.map(({ at }) => cells[at] ?? '').filter((cell) => cell !== '')
    let createdMs: number | undefined
    for (const date of dates) createdMs ??= parseDate(date, isDayFirst)
    const hasUnreadableDate = dates.length > 0 && createdMs === undefined
    return { cells, subscriber: { email, state, createdMs }, hasUnreadableDate }
  }

  return {
    name,
    rowCount,
    status,
    statusColumns: statusColumns.map(({ label }) => label),
    ignoredColumns: others.filter(({ isDate }) => !isDate).map(({ label }) => label),
    mayHideUnsubscribes: ['uuid', 'attributes', 'status'].every((name) => names.includes(name)),
    async *rows() {
      for await (const cells of dataRows()) {
        if (!deletedAtSubstack.test(cells[emailColumn] ?? '')) yield parseRow(cells)
      }
    },
  }
}

export const subscriberColumns = 'email,subscribed_to_emails,created_at,status\r\n'

/** No quoting is needed: a valid email address contains no commas or quotes. */
export function subscriberLine({ email, state, createdMs }: Subscriber): string {
  const cells = [
    formula.test(email) ? `'${email}` : email,
    state === 'each' || state === 'weekly',
    new Date(createdMs).toISOString(),
    state,
  ]
  return `${cells.join(',')}\r\n`
}
