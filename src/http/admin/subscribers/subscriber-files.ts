/** Subscribers from files of other programs, and as a file. */

import { readSubscribers, subscriberColumns, subscriberLine } from '../../../import/open-import.ts'
import { logEntry } from '../../../import/run/import-run.ts'
import { eachBounded, retryWhileBusy, waitAtMost } from '../../../kernel/async.ts'
import { limits } from '../../../kernel/limits.ts'
import type { SubscriberRow, SubscriberState } from '../../../store/blog/blog.ts'
import { boundaryOf, partsOf } from '../../files/multipart.ts'
import { readBody } from '../../request/read-body.ts'
import type { AdminVisit } from '../common/admin-page.tsx'

/** Some 100,000 rows of Mailchimp. */
const filesBytesMax = 24 * 1_048_576
/** Proxies wait a minute for an answer; the rest is stored after it. */
const answerMsMax = 20_000

export interface SubscriberImport {
  /** Names of files without a column of addresses: then nothing is stored. */
  readonly refused: readonly string[]
  readonly unread: readonly string[]
  readonly rows: number
  /** Rows that changed something; undefined: it goes on. */
  readonly changed: number | undefined
  /** Names of the files, where nothing was written. */
  readonly tried?: string
}

export async function importSubscribers({ web, c }: AdminVisit): Promise<SubscriberImport> {
  const { blog, clock, log } = web
  const boundary = boundaryOf(c.req.raw.headers.get('content-type')) ?? ''
  const tables = partsOf(await readBody(c.req.raw, filesBytesMax), boundary).flatMap(
    ({ fileName: name, bytes }) =>
      name === undefined ? [] : [{ name, table: readSubscribers(name, bytes) }],
  )
  const refused = tables.filter(({ table }) => table === undefined).map(({ name }) => name)
  if (refused.length > 0) return { refused, unread: [], rows: 0, changed: 0 }
  const rows = tables.flatMap(({ table }) => table?.rows ?? [])
  const unread = tables.flatMap(({ table }) => table?.unread ?? [])
  // Those who have left come first: an import that ends early must not leave them subscribed.
  const rank = ({ state }: SubscriberRow): number => Number(state === 'each' || state === 'weekly')
  const files = tables.map(({ name }) => name).join(', ')
  const isDryRun = c.req.query('dry-run') !== undefined
  const entry = logEntry(blog, clock, files)
  const storing = eachBounded(
    rows.toSorted((a, b) => rank(a) - rank(b)),
    limits.storeConcurrency,
    (row) =>
      retryWhileBusy(clock, () => blog.subscribers.bring(row, { note: entry.note, isDryRun })),
  ).finally(() => entry.end())
  const failures: unknown[] = []
  const waited = await waitAtMost(clock, answerMsMax, storing, (error) => {
    failures.push(error)
    log.write('error', 'an import of subscribers ended early: import the files again', { error })
  })
  if (failures.length > 0) throw failures[0]
  const changed = waited.kind === 'done' ? waited.value.filter(Boolean).length : undefined
  return { refused, unread, rows: rows.length, changed, ...(isDryRun && { tried: files }) }
}

/** With `?all`, also those who get no mail: Ghost and Ringpost read that, others would write to them. */
export async function exportSubscribers({ web, c }: AdminVisit): Promise<Response> {
  const others = c.req.query('all') === undefined ? [] : (['left', 'dropped'] as const)
  const states: readonly SubscriberState[] = ['each', 'weekly', ...others]
  const lines = [subscriberColumns]
  for (const state of states) {
    for await (const each of web.blog.subscribers.list(state)) lines.push(subscriberLine(each))
  }
  const day = new Date(web.clock.nowMs()).toISOString().slice(0, 10)
  return c.body(lines.join(''), 200, {
    'content-type': 'text/csv; charset=utf-8',
    'content-disposition': `attachment; filename="subscribers-${day}.csv"`,
  })
}
