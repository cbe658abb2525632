/** The result of a subscriber import or its preview. */

import type { Child } from 'hono/jsx'

import type { SubscriberFile } from '../../../../import-export/import/csv/subscriber-csv.ts'
import { formatPlural, useLocale } from '../../i18n/locale.ts'
import { fill } from '../../i18n/messages.ts'
import { InEnglish, Notice } from '../common/components.tsx'
import type { ProblemRows, SubscriberImport } from './import-subscribers.ts'

export function ImportSummary({ result }: { result: SubscriberImport }): Child {
  const locale = useLocale()
  const messages = locale.admin.subscribers
  if (result.kind === 'rejected') {
    return (
      <Notice isBad>
        {fill(messages.fileRejected, { file: result.file })} <InEnglish>{result.reason}</InEnglish>
      </Notice>
    )
  }
  const { kind, files, rows, changed, recipients, skipped, undated } = result
  return (
    <>
      <div class="notice" role="status">
        {kind === 'preview' ? <p>{messages.preview}</p> : null}
        <p>
          <strong>
            {fill(messages.recipients, {
              included: locale.number(recipients.included),
              excluded: locale.number(recipients.excluded),
            })}
          </strong>{' '}
          {changed === undefined
            ? `${messages.countsFromFiles} ${kind === 'import' ? messages.importContinues : ''}`
            : fill(messages.imported, {
                rows: locale.number(rows),
                changed: locale.number(changed),
              })}
        </p>
        {files.map((file) => (
          <FileColumns file={file} />
        ))}
      </div>
      {files.some((file) => file.mayHideUnsubscribes) ? (
        <Notice isNeutral>{messages.listmonk}</Notice>
      ) : null}
      <Problems {...skipped} title={formatPlural(locale, messages.rowsSkipped, skipped.count)} />
      <Problems {...undated} title={formatPlural(locale, messages.undated, undated.count)} />
    </>
  )
}

function FileColumns({ file }: { file: SubscriberFile }): Child {
  const locale = useLocale()
  const messages = locale.admin.subscribers
  const listColumns = (message: string, columns: readonly string[]): string =>
    columns.length === 0 ? '' : fill(message, { columns: columns.join(locale.comma) })
  return (
    <p>
      <code>{file.name}</code>{' '}
      {file.status === 'each'
        ? listColumns(messages.statusColumns, file.statusColumns) || messages.noStatusColumn
        : messages.suppressionFile}{' '}
      {listColumns(messages.ignoredColumns, file.ignoredColumns)}
    </p>
  )
}

function Problems({ title, count, examples }: ProblemRows & { title: string }): Child {
  if (count === 0) return null
  return (
    <div class="notice bad" role="alert">
      <p>{title}</p>
      {examples.map((row) => (
        <p>
          <code>{row}</code>
        </p>
      ))}
    </div>
  )
}
