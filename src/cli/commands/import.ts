/** `ringpost import PATH`: shows the progress; the last line on stdout has the counts. */

import { setPriority } from 'node:os'
import { basename, resolve } from 'node:path'

import type { SyncOption } from '../../embedded/index.ts'
import { isHeavyPost, renderPost } from '../../content/markdown/markdown.ts'
import { createRenderWorker } from '../../web/http/rendering/render-worker-pool.ts'
import { isServed } from '../../web/http/urls/local-links.ts'
import { isRingpostExport } from '../../import-export/import/restore/export-archive.ts'

import {
  openImport,
  type OpenedImport,
  type SourceOptions,
} from '../../import-export/import/open-import.ts'
import {
  ImportStoppedError,
  type ImportListener,
  type ImportOptions,
  type ImportReport,
} from '../../import-export/import/run/import-run.ts'
import {
  closedPosts,
  missingFiles,
  SourceError,
  type CollisionAction,
  type ImportFormat,
} from '../../import-export/import/source/import-source.ts'
import type { Clock } from '../../common/ports.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import { openCommandStore, type StoreRequest } from '../../assembly/store/open-store.ts'
import { formatImportCounts, showProgress, type Progress } from '../../common/terminal/progress.ts'
import type { Terminal } from '../../common/terminal/terminal.ts'
import type { ImportUpdate } from '../../assembly/server/imports.ts'
import {
  CountedNotes,
  differenceKinds,
  formatNote,
  formatNotes,
  movedKind,
} from '../../import-export/import/import-report.ts'
import { importRingpostExport, type ImportRun, createStoreFailure } from './restore-export.ts'
import { limits } from '../../common/limits.ts'

interface ImportFlags extends Omit<SourceOptions, 'fetchMedia' | 'format'>, SyncOption {
  readonly format?: ImportFormat | 'json'
  readonly dryRun?: boolean
  readonly onCollision?: CollisionAction
  readonly skipCheck?: boolean
  readonly verbose?: boolean
  /** Download files from the old site. */
  readonly fetchMedia?: boolean
}

/** A shorter first pass shows no progress bar. */
const shortReadingMs = 1_000
/** If a post takes longer than this, progress is shown in comments instead. */
const longPostMs = 5_000

/** @throws CommandError (2) if there is nothing to import, (1) if a post or the store fails. */
export async function runImport(
  command: StoreRequest,
  path: string,
  flags: ImportFlags,
): Promise<void> {
  try {
    // An import can take minutes, so give the server priority.
    setPriority(10)
  } catch {
    // Continue at normal priority if that is not permitted.
  }
  const { format, dryRun: isDryRun = false } = flags
  const purpose = isDryRun ? 'preview' : 'import'
  const request: StoreRequest = { ...command, purpose, sync: flags.storageSync === 'on' }
  const run = { name: basename(resolve(path)), isDryRun, isVerbose: flags.verbose === true }
  if (format === 'json' || (await isRingpostExport(path)))
    return importRingpostExport(request, path, run)
  const downloads = isDryRun ? 'list-only' : request.machine.downloads
  const fetchMedia = flags.fetchMedia === true ? downloads : undefined
  try {
    const opened = await openImport(path, { ...flags, format, fetchMedia })
    await importSource(opened, request, run, flags).finally(() => opened.close())
  } catch (error) {
    if (!(error instanceof SourceError)) throw error
    throw new CommandError(error.message, 2, { cause: error })
  }
}

async function importSource(
  opened: OpenedImport,
  request: StoreRequest,
  run: ImportRun,
  { skipCheck = false, onCollision }: ImportFlags,
): Promise<void> {
  const { terminal, machine } = request
  const { clock } = machine
  const { isVerbose } = run
  const store = await openCommandStore(request)
  const { listener, end } = showImportProgress(opened, terminal, clock, isVerbose)
  // The admin page cannot pass `--verbose`, so it always gets every note.
  const allNotes = terminal.send && new CountedNotes(limits.importNotesMax)
  const worker = createRenderWorker(machine)
  const check: ImportOptions['check'] = {
    render: async (body, math) =>
      isHeavyPost(body)
        ? worker.render(body, math)
        : renderPost(body, { math, highlightsSyntax: false }),
    isServed: (path, isImported) => isServed(store.blog, path, isImported),
  }
  let report: ImportReport
  let stopped: ImportStoppedError | undefined
  try {
    const isUpload = terminal.send !== undefined
    report = await opened.run({
      blog: store.blog,
      publicUrl: await store.readPublicUrl(),
      clock,
      listener: {
        ...listener,
        noted: (origin, note) => {
          allNotes?.add(origin, note)
          listener.noted(origin, note)
        },
      },
      isUpload,
      onCollision,
      ...run,
      ...(!skipCheck && { check }),
    })
  } catch (error) {
    if (!(error instanceof ImportStoppedError)) throw error
    stopped = error
    report = error.report
  } finally {
    end()
    await worker.close()
    await store.close()
  }
  printReport(report, terminal, isVerbose, allNotes)
  if (run.isDryRun) terminal.printStderr('nothing was written: this was a dry run')
  if (opened.itemType === 'comments') terminal.printStderr('these are comments, not posts:')
  // The admin page must not reveal the path of the data folder.
  if (!run.isDryRun && terminal.send === undefined) terminal.printStderr(`in ${store.where}:`)
  terminal.print(formatImportCounts(report))
  terminal.send?.(toImportUpdate(report, opened, stopped !== undefined))
  if (stopped !== undefined)
    throw createStoreFailure(stopped, `${opened.itemType} left: ${stopped.left}; `)
  // Each failure has already been printed.
  if (report.failed + report.commentsRefused > 0) throw new CommandError('', 1)
}

function toImportUpdate(
  report: ImportReport,
  { itemType }: OpenedImport,
  isStopped: boolean,
): ImportUpdate {
  const { created, updated, unchanged, failed, noted } = report
  const count = (kinds: readonly string[]): number =>
    noted.reduce((sum, note) => sum + (kinds.includes(note.kind) ? note.count : 0), 0)
  const notes = {
    closed: count([closedPosts]),
    incomplete: report.incomplete,
    missingFiles: count(Object.values(missingFiles)),
    ...(count(differenceKinds) > 0 && { hasDifferences: true }),
  }
  return {
    results: [{ created, updated, unchanged, failed, ...notes, brings: itemType, isStopped }],
  }
}

/** Shows two progress bars, one after the other: files read, then posts stored. */
function showImportProgress(
  { progressUnit, itemType }: OpenedImport,
  terminal: Terminal,
  clock: Clock,
  isVerbose: boolean,
): { readonly listener: ImportListener; readonly end: () => void } {
  const startedMs = clock.monotonicMs()
  const isBytes = progressUnit === 'bytes'
  const amount = (count: number): number => (isBytes ? Math.ceil(count / 1_048_576) : count)
  let bar: Progress | undefined
  const begin = (label: string, total: number): Progress => {
    bar?.end()
    bar = showProgress(terminal, clock, label)
    bar.begin(total)
    return bar
  }
  const printLine = (line: string): void =>
    bar === undefined ? terminal.printStderr(line) : bar.printLine(line)
  let reading: Progress | undefined
  let lastProgressMs = startedMs
  const listener: ImportListener = {
    read: (done, total) => {
      if (reading === undefined && clock.monotonicMs() - startedMs < shortReadingMs) return
      reading ??= begin(isBytes ? 'MiB read' : 'files read', amount(total))
      reading.reached(amount(done))
    },
    found: (count) => begin(itemType, count),
    failed: (origin, reason) => printLine(`failed: ${origin}: ${reason}`),
    // Notes are summarised at the end, because there may be very many.
    noted: (origin, note) => {
      if (isVerbose || note.kind === movedKind) printLine(formatNote(origin, note))
    },
    done: ({ created, updated, unchanged, failed }) => {
      lastProgressMs = clock.monotonicMs()
      bar?.reached(created + updated + unchanged + failed)
    },
    commented: (comments) => {
      if (clock.monotonicMs() - lastProgressMs < longPostMs) return
      lastProgressMs = clock.monotonicMs()
      const progress = { done: comments, total: 0, what: 'comments' }
      if (terminal.send === undefined) bar?.printLine(`${comments} comments`)
      else terminal.send({ progress } satisfies ImportUpdate)
    },
  }
  return {
    listener,
    end: () => bar?.end(),
  }
}

function printReport(
  report: ImportReport,
  terminal: Terminal,
  isVerbose: boolean,
  allNotes: CountedNotes | undefined,
): void {
  const { datesFromPath, datesFromFile, files, profiles, rules } = report
  const { commentsCreated, commentsUnchanged, commentsRefused } = report
  for (const line of formatNotes(report, isVerbose, allNotes?.kinds())) terminal.printStderr(line)
  if (datesFromPath + datesFromFile > 0) {
    terminal.printStderr(
      `dates guessed: ${datesFromPath} from the path, ${datesFromFile} from the file’s modification time or first commit`,
    )
  }
  if (files > 0) terminal.printStderr(`images and other files: ${files}`)
  if (profiles + rules > 0)
    terminal.printStderr(`added: profiles ${profiles}, redirect rules ${rules}`)
  if (commentsCreated + commentsUnchanged + commentsRefused > 0) {
    terminal.printStderr(
      `comments: created ${commentsCreated}, unchanged ${commentsUnchanged}, failed ${commentsRefused}`,
    )
  }
}
