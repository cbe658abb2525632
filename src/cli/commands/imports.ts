/** `ringpost imports list` and `ringpost imports undo`; the last line on stdout has the counts. */

import { undoImport, type UndoOutcome } from '../../import-export/import/run/import-run.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import { showProgress } from '../../common/terminal/progress.ts'
import type { ImportUpdate } from '../../assembly/server/imports.ts'
import type { BlogCommand } from '../../assembly/store/open-store.ts'
import { failOnDataLoss } from './report-data-loss.ts'

/** How many deleted or restored posts are listed. Retained posts are always listed. */
const examplesMax = 10
/** How many retained posts `/admin/import` lists. */
const retainedListedMax = 500

const outcomeLabels: Readonly<Record<UndoOutcome, string>> = {
  deleted: 'deleted',
  restored: 'restored',
  changed: 'kept, edited since the import',
  commented: 'kept, has new comments',
}

export async function listImports({ blog, terminal }: BlogCommand): Promise<void> {
  const imports = await blog.importLog.list()
  if (imports.length === 0) terminal.printStderr('there are no imports to undo')
  for (const { id, sinceMs, name } of imports) {
    terminal.print([id, new Date(sinceMs).toISOString(), name].join('\t'))
  }
}

/**
 * Only previews the result unless `yes` is set.
 * @param id - defaults to the last import.
 */
export async function undo(
  { blog, terminal, machine }: BlogCommand,
  id: string | undefined,
  { yes: isConfirmed = false }: { readonly yes?: boolean },
): Promise<void> {
  const { clock } = machine
  const imports = await blog.importLog.list()
  const logged = imports.find((entry) => id === undefined || entry.id === id.toUpperCase())
  if (logged === undefined) {
    const subject = id === undefined ? 'no import' : `no import ${id}`
    throw new CommandError(`there is ${subject} to undo: see "ringpost imports list`)
  }
  terminal.printStderr(`the import of ${logged.name} at ${new Date(logged.sinceMs).toISOString()}:`)
  const counts = { deleted: 0, restored: 0, changed: 0, commented: 0 }
  const progress = showProgress(terminal, clock, 'posts')
  const staying: { id: string; title: string }[] = []
  let hasStarted = false
  const { comments, ...others } = await undoImport(logged, {
    blog,
    clock,
    isDryRun: !isConfirmed,
    onPost(outcome, post) {
      const isReverted = outcome === 'deleted' || outcome === 'restored'
      if (!isReverted && staying.length < retainedListedMax) staying.push(post)
      if (++counts[outcome] > examplesMax && isReverted) return
      progress.printLine(`${outcomeLabels[outcome]}: "${post.title}" (${post.id})`)
    },
    onProgress(done, total) {
      if (!hasStarted) progress.begin(total)
      hasStarted = true
      progress.reached(done)
    },
  }).finally(progress.end)
  const { deleted, restored, changed, commented } = counts
  const { settings, subscribers, profiles, rules } = others
  const kept = changed + commented
  if (comments.deleted + comments.restored + comments.kept > 0) {
    terminal.printStderr(
      `comments: deleted ${comments.deleted}, restored ${comments.restored}, kept ${comments.kept}`,
    )
  }
  if (settings > 0) terminal.printStderr(`settings restored: ${settings}`)
  if (subscribers > 0) terminal.printStderr(`subscribers removed: ${subscribers}`)
  if (profiles + rules > 0)
    terminal.printStderr(`removed: profiles ${profiles}, redirect rules ${rules}`)
  terminal.printStderr(
    'images are not removed; deleted posts keep their comments and can be restored',
  )
  // The admin shows this report beside a button that confirms.
  if (!isConfirmed && terminal.send === undefined)
    terminal.printStderr('nothing was written: add --yes to undo the import')
  terminal.print(`deleted ${deleted}, restored ${restored}, kept ${kept}`)
  terminal.send?.({
    undone: { deleted, restored, kept, staying, comments: comments.deleted, ...others },
  } satisfies ImportUpdate)
  await failOnDataLoss(blog, 'some imported content may have been missed')
}
