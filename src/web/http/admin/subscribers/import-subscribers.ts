/** Imports uploaded subscriber files: validates all of them, counts their rows, then stores them. */

import { hashEmail } from '../../../../../buckets/subscribers/reader.ts'
import { isFrequency } from '../../../../../buckets/subscribers/subscriber.ts'
import {
  openSubscriberFile,
  type SubscriberFile,
} from '../../../../import-export/import/csv/subscriber-csv.ts'
import { createLogEntry } from '../../../../import-export/import/run/import-run.ts'
import { SourceError } from '../../../../import-export/import/source/import-source.ts'
import { prefetch, retryWhileBusy } from '../../../../common/concurrency/async.ts'
import { ignoreUnsettled } from '../../../../common/errors.ts'
import { limits } from '../../../../common/limits.ts'
import type { SubscriberRow } from '../../../../store/blog/blog.ts'
import { parseBoundary, parseMultipart } from '../../files/multipart.ts'
import { readBody } from '../../request/read-body.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import { awaitOrDetach } from './background.ts'
import { RecipientTally } from './recipient-tally.ts'

/** About 100,000 rows of a Mailchimp export. */
const filesBytesMax = 24 * 1_048_576
const examplesMax = 20
const exampleCharsMax = 200

export interface ProblemRows {
  count: number
  readonly examples: string[]
}

interface RowCounts {
  readonly rows: number
  readonly recipients: RecipientTally
  readonly skipped: ProblemRows
  readonly undated: ProblemRows
}

export type SubscriberImport =
  | { readonly kind: 'rejected'; readonly file: string; readonly reason: string }
  | (RowCounts & {
      readonly kind: 'preview' | 'import'
      readonly files: readonly SubscriberFile[]
      /** The number of rows that changed a subscriber. Undefined if the comparison with the store timed out. */
      readonly changed: number | undefined
    })

async function countRows(files: readonly SubscriberFile[]): Promise<RowCounts> {
  const recipients = new RecipientTally(files.reduce((sum, { rowCount }) => sum + rowCount, 0))
  const skipped: ProblemRows = { count: 0, examples: [] }
  const undated: ProblemRows = { count: 0, examples: [] }
  const report = (problem: ProblemRows, cells: readonly string[]): void => {
    problem.count += 1
    if (problem.count > examplesMax) return
    problem.examples.push(cells.join(', ').slice(0, exampleCharsMax))
  }
  let rows = 0
  for (const file of files) {
    for await (const { cells, subscriber, hasUnreadableDate } of file.rows()) {
      if (hasUnreadableDate) report(undated, cells)
      if (subscriber === undefined) report(skipped, cells)
      else {
        rows += 1
        recipients.add(subscriber.email, isFrequency(subscriber.state))
      }
    }
  }
  return { rows, recipients, skipped, undated }
}

async function* selectRows(files: readonly SubscriberFile[], getsEmail: boolean) {
  for (const file of files) {
    for await (const { subscriber } of file.rows()) {
      if (subscriber !== undefined && isFrequency(subscriber.state) === getsEmail) yield subscriber
    }
  }
}

export async function importSubscribers({ web, c }: AdminContext): Promise<SubscriberImport> {
  const { blog, clock } = web
  const boundary = parseBoundary(c.req.raw.headers.get('content-type')) ?? ''
  const files: SubscriberFile[] = []
  const body = await readBody(c.req.raw, filesBytesMax)
  for (const { fileName, bytes } of await parseMultipart(body, boundary)) {
    if (fileName === undefined) continue
    try {
      files.push(await openSubscriberFile(fileName, bytes, clock))
    } catch (error) {
      if (!(error instanceof SourceError)) throw error
      return { kind: 'rejected', file: fileName, reason: error.message }
    }
  }
  const counts = await countRows(files)
  const isDryRun = c.req.query('dry-run') !== undefined
  const entry = createLogEntry(blog, clock, files.map(({ name }) => name).join(', '))
  let hasResponded = false

  const store = (row: SubscriberRow): Promise<boolean> =>
    retryWhileBusy(clock, async () => {
      const isChanged = await blog.subscribers.importOne(row, {
        note: entry.note,
        isDryRun,
      })
      if (!isChanged && !hasResponded && isFrequency(row.state)) {
        const stored = await blog.subscribers.read(hashEmail(row.email)).catch(ignoreUnsettled)
        counts.recipients.add(row.email, isFrequency(stored?.state))
      }
      return isChanged
    })

  const storeAll = async (): Promise<number> => {
    let changed = 0
    // Unsubscribes come first, so that an interrupted import leaves none of them subscribed.
    for (const getsEmail of counts.recipients.excluded > 0 ? [false, true] : [true]) {
      const rows = selectRows(files, getsEmail)
      for await (const isChanged of prefetch(rows, limits.storeConcurrency, store)) {
        if (isDryRun && hasResponded) return changed
        changed += Number(isChanged)
      }
    }
    return changed
  }

  const changed = await awaitOrDetach(
    web,
    storeAll().finally(() => entry.end()),
    'an import of subscribers ended early: import the files again',
  )
  hasResponded = true
  return { kind: isDryRun ? 'preview' : 'import', files, changed, ...counts }
}
