/** Components for undoing an import: the list of earlier imports, the preview and the result. */

import type { Child } from 'hono/jsx'

import type { LoggedImport } from '../../../../store/blog/blog.ts'
import type { ImportState } from '../../context/app-context.ts'
import { formatPlural, useAdminMessages, useLocale } from '../../i18n/locale.ts'
import { fillWith } from '../../i18n/messages.ts'
import { Form } from '../../pages/form.tsx'
import { editorPath, importPath } from '../common/paths.ts'
import { Button } from '../common/field.tsx'
import { SavedAt } from '../common/components.tsx'

/** Accepts `undo` with an import id to preview undoing it, or `confirm` with the id of a dry run to execute it. */
export const nextStepPath: string = `${importPath}/next`

export function EarlierImports({ imports }: { imports: readonly LoggedImport[] }): Child {
  if (imports.length === 0) return null
  const messages = useAdminMessages().importing
  return (
    <Form action={nextStepPath}>
      <h2>{messages.previousImports}</h2>
      {imports.map(({ id, name, sinceMs }) => (
        <p>
          <span id={`import-${id}`}>
            <bdi>{name}</bdi> · <SavedAt at={new Date(sinceMs).toISOString()} />
          </span>{' '}
          <Button
            name="undo"
            value={id}
            label={`${messages.undo} …`}
            aria-describedby={`import-${id}`}
          />
        </p>
      ))}
    </Form>
  )
}

/** The button that executes a dry run. */
export function Confirm({ last, label }: { last: ImportState; label: string }): Child {
  return (
    <Form action={nextStepPath}>
      <Button name="confirm" value={last.dryRun} class="strong" label={label} />
    </Form>
  )
}

export function UndoResult({ last }: { last: ImportState }): Child {
  const locale = useLocale()
  const messages = useAdminMessages().importing
  const file = <strong>{last.file}</strong>
  if (last.undone === undefined) return <p>{fillWith(messages.undoFailed, { file })}</p>
  const { deleted, restored, kept, staying, comments, settings, subscribers } = last.undone
  const others = [
    [messages.unchanged, restored],
    [messages.commentsDeleted, comments],
    [messages.settingsRestored, settings],
    [messages.subscribersRemoved, subscribers],
    [messages.profilesRemoved, last.undone.profiles],
    [messages.redirectsRemoved, last.undone.rules],
  ] as const
  const parts = [
    formatPlural(locale, messages.deleted, deleted),
    ...others.flatMap(([forms, count]) => (count > 0 ? [formatPlural(locale, forms, count)] : [])),
  ]
  return (
    <>
      <p>
        {fillWith(last.dryRun === undefined ? messages.undone : messages.undoPreview, { file })}{' '}
        {parts.join(locale.comma) + locale.stop} {messages.undoHint}
      </p>
      {kept === 0 ? null : (
        <>
          <p>{formatPlural(locale, messages.kept, kept)}</p>
          <ul>
            {staying.map(({ id, title }) => (
              <li>
                <a href={editorPath(id)} dir="auto">
                  {title}
                </a>
              </li>
            ))}
          </ul>
        </>
      )}
      {last.dryRun === undefined ? null : <Confirm last={last} label={messages.undo} />}
    </>
  )
}
