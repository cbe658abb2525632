/** `ringpost import` for Ringpost's own exports. */

import { ArchiveError } from '../../import-export/export/archive.ts'
import {
  openExportArchive,
  type ExportArchive,
} from '../../import-export/import/restore/export-archive.ts'
import {
  restoreExport,
  RestoreStoppedError,
  type RestoreCounts,
  type RestoreListener,
  type RestoreReport,
} from '../../import-export/import/restore/restore-run.ts'
import { formatNote, formatNotes } from '../../import-export/import/import-report.ts'
import { limits } from '../../common/limits.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import { exportOmissions } from './export-omissions.ts'
import { openCommandStore, type StoreRequest } from '../../assembly/store/open-store.ts'
import { formatImportCounts, showProgress } from '../../common/terminal/progress.ts'
import type { Terminal } from '../../common/terminal/terminal.ts'
import type { ImportUpdate } from '../../assembly/server/imports.ts'
import { errorMessage, systemCode } from '../../common/errors.ts'

export interface ImportRun {
  /** The name shown in the list of imports. */
  readonly name: string
  readonly isDryRun: boolean
  readonly isVerbose: boolean
}

export function createStoreFailure(cause: Error, left: string = ''): CommandError {
  const message = `the store failed (${cause.message}): ${left}run the import again when it is available`
  return new CommandError(message, 1, { cause })
}

/** @throws CommandError (2) if the path is not a readable export, (1) if the store fails. */
export async function importRingpostExport(
  request: StoreRequest,
  path: string,
  run: ImportRun,
): Promise<void> {
  const { terminal } = request
  const archive = await openPath(path)
  try {
    const { manifest } = archive
    terminal.printStderr(
      `export of ${manifest.site}, created at ${manifest.begunAt} by ringpost ${manifest.program}`,
    )
    if (!manifest.complete) {
      terminal.printStderr('note: the export is incomplete; missing objects:')
      for (const gap of manifest.gaps) terminal.printStderr(`note: ${gap}`)
    }

    const { report, stopped, where } = await restoreArchive(archive, request, run)
    terminal.printStderr(exportOmissions)
    const { noted } = report
    for (const line of formatNotes({ noted, incomplete: 0 }, run.isVerbose, terminal.send && noted))
      terminal.printStderr(line)
    printReport(report, terminal)
    const isDamaged = reportDamage(path, report, terminal)
    if (run.isDryRun) terminal.printStderr('nothing was written: this was a dry run')
    else if (terminal.send === undefined) terminal.printStderr(`in ${where}:`)
    terminal.print(formatImportCounts(report.of.posts))
    terminal.send?.({
      results: [
        {
          ...report.of.posts,
          ...(noted.length > 0 && { hasDifferences: true }),
          brings: 'blog',
          isStopped: stopped !== undefined,
        },
      ],
    } satisfies ImportUpdate)
    if (stopped !== undefined) throw createStoreFailure(stopped)
    if (isDamaged) throw new CommandError('', 1)
  } finally {
    await archive.close()
  }
}

async function openPath(path: string): Promise<ExportArchive> {
  try {
    const archive = await openExportArchive(path)
    if (archive !== undefined) return archive
    throw new ArchiveError('no export manifest.json found; the archive may be incomplete')
  } catch (error) {
    const message = errorMessage(error)
    const reason = systemCode(error) === 'ENOENT' ? 'there is no such file or folder' : message
    throw new CommandError(`cannot import ${path}: ${reason}`, 2, { cause: error })
  }
}

async function restoreArchive(archive: ExportArchive, request: StoreRequest, run: ImportRun) {
  const { terminal, machine } = request
  const { clock } = machine
  const store = await openCommandStore(request)
  const { blog, where } = store
  const progress = showProgress(terminal, clock, 'posts')
  let failureCount = 0
  const failed = (label: string, reason: string): void => {
    failureCount += 1
    if (failureCount <= limits.corruptItemsListedMax)
      progress.printLine(`failed: ${label}: ${reason}`)
    if (failureCount === limits.corruptItemsListedMax)
      progress.printLine('failed: further failures are counted but not listed')
  }
  const listener: RestoreListener = {
    found: progress.begin,
    done: progress.reached,
    failed,
    noted(origin, note) {
      if (run.isVerbose) progress.printLine(formatNote(origin, note))
    },
  }
  try {
    return { where, report: await restoreExport(archive, { blog, clock, listener, ...run }) }
  } catch (error) {
    if (!(error instanceof RestoreStoppedError)) throw error
    return { where, report: error.report, stopped: error }
  } finally {
    progress.end()
    await store.close()
  }
}

function printReport({ of, edited, broken, damage }: RestoreReport, terminal: Terminal): void {
  const printCounts = (name: string, counts: RestoreCounts): void => {
    const { created, updated, unchanged, failed } = counts
    if (created + updated + unchanged + failed > 0)
      terminal.printStderr(`${name}: ${formatImportCounts(counts)}`)
  }
  printCounts('older revisions', of.revisions)
  printCounts('comments', of.comments)
  printCounts('media', of.media)
  printCounts('autosaves', of.drafts)
  printCounts('settings', of.sites)
  printCounts('subscribers', of.subscribers)
  printCounts('closed accounts', of.authors)
  printCounts('unreadable objects', of.quarantine)
  printCounts('posts edited in Markdown files', edited)
  if (broken > 0) terminal.printStderr(`invalid records: ${broken}`)
  for (const label of damage) terminal.printStderr(`damaged: ${label}`)
}

/** Prints a summary if the export is damaged. The individual failures have already been printed. */
function reportDamage(path: string, report: RestoreReport, terminal: Terminal): boolean {
  const { of, edited, broken, damage } = report
  const counted = [...Object.values(of), edited]
  const failed = counted.reduce((sum, counts) => sum + counts.failed, broken)
  if (failed === 0 && damage.length === 0) return false
  terminal.printStderr(
    `${path} is damaged or modified; the readable parts were imported (see above), ` +
      'and an undamaged copy can be imported over it',
  )
  return true
}
