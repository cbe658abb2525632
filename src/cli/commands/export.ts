/** `ringpost export PATH`: shows the progress; the last line on stdout has the counts. */

import { pluralise } from '../../common/encoding/text.ts'
import {
  DataLossError,
  exportTo,
  lacksOnlyDownNode,
  outageGap,
} from '../../import-export/export/export-to.ts'
import type { Layout, Manifest } from '../../import-export/export/format.ts'
import { DestinationInUseError, type KeptExport } from '../../import-export/export/workspace.ts'
import { diskFull, StoreError, systemCode } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import { publicUrl } from '../../assembly/startup/environment.ts'
import { isAlive } from '../../common/terminal/processes.ts'
import { exportOmissions } from './export-omissions.ts'
import {
  openCommandStore,
  type CommandStore,
  type StoreRequest,
} from '../../assembly/store/open-store.ts'
import type { Terminal } from '../../common/terminal/terminal.ts'
import { showProgress } from '../../common/terminal/progress.ts'
import { describeDataLoss } from '../../store/blog/actions/data-loss.ts'

export interface ExportFlags {
  readonly format: Layout
  readonly withoutAddresses?: boolean
  readonly replace?: boolean
  readonly allowNodeDown?: boolean
  /** The Ringpost version. */
  readonly version: string
}

/**
 * @param destination - a folder, or a file that ends in `.zip`.
 * @throws CommandError (2) if there is no blog or the destination is unusable, (1) if the store fails or the export is incomplete.
 */
export async function runExport(
  request: StoreRequest,
  destination: string,
  flags: ExportFlags,
): Promise<void> {
  const store = await openCommandStore({ ...request, purpose: 'export' })
  const result = await writeExport(request, store, destination, flags).finally(() => store.close())
  printSummary(destination, result, flags, request.terminal)
}

interface ExportResult {
  readonly manifest: Manifest
  /** The number of posts written, including drafts that have no revision. */
  readonly posts: number
}

async function writeExport(
  { environment, machine, terminal }: StoreRequest,
  { blog, isShared }: CommandStore,
  destination: string,
  {
    format,
    withoutAddresses = false,
    replace = false,
    allowNodeDown = false,
    version,
  }: ExportFlags,
): Promise<ExportResult> {
  const progress = showProgress(terminal, machine.clock, 'posts')
  let posts = 0
  const done = (count: number): void => {
    posts = count
    progress.reached(count)
  }
  let missingCount = 0
  const missing = (label: string): void => {
    missingCount += 1
    if (missingCount <= limits.exportMissingListedMax) progress.printLine(`missing: ${label}`)
  }
  const kept = ({ path, reason }: KeptExport): void => {
    progress.end()
    terminal.printStderr(
      `the previous export was kept as ${path}, because the new one ${reason}: check the blog before you delete it`,
    )
  }
  const manifest = await exportTo(destination, {
    layout: format,
    replace,
    allowNodeDown,
    addresses: !withoutAddresses,
    program: version,
    blog,
    clock: machine.clock,
    isAlive,
    isPaced: isShared,
    url: publicUrl(environment),
    listener: { found: progress.begin, done, missing, kept },
  })
    .catch((error: unknown) => {
      throw toCommandError(destination, error)
    })
    .finally(progress.end)
  if (!manifest.complete) return { manifest, posts }
  // Recording the export is optional: an export matters most when the store's disk rejects writes.
  await blog.backups.noteExport(Date.parse(manifest.begunAt)).catch((error: unknown) => {
    if (!(error instanceof StoreError)) throw error
    terminal.printStderr(
      `the export is complete, but could not be recorded for ringpost doctor: ${error.message}`,
    )
  })
  return { manifest, posts }
}

function toCommandError(destination: string, error: unknown): unknown {
  if (!(error instanceof Error)) return error
  const explain = (message: string, exitCode: 1 | 2 = 1) =>
    new CommandError(message, exitCode, { cause: error })
  if (error instanceof DestinationInUseError)
    return explain(`cannot export to ${destination}: ${error.message}`, 2)
  if (error instanceof DataLossError)
    return explain(`the complete export in ${destination} was not replaced: ${error.message}`)
  if (error instanceof StoreError)
    return explain(`the store failed (${error.message}): nothing was exported`)
  if (systemCode(error) === undefined) return error
  const reason = diskFull.test(error.message)
    ? 'the disk is full. Nothing was changed there; free up space or choose another destination'
    : error.message
  return explain(`cannot write ${destination}: ${reason}`)
}

function printSummary(
  destination: string,
  { manifest, posts }: ExportResult,
  { allowNodeDown = false }: ExportFlags,
  terminal: Terminal,
): void {
  const { revisions, comments, media } = manifest.counts
  terminal.printStderr(exportOmissions)
  terminal.print(
    `exported ${pluralise(posts, 'post')}, ${pluralise(revisions, 'older revision')}, ` +
      `${pluralise(comments, 'comment')}, ${pluralise(media, 'file')} of media`,
  )
  if (manifest.complete) return
  if (manifest.incompleteNodes !== undefined) {
    throw new CommandError(
      `the export in ${destination} is incomplete: ${describeDataLoss(manifest.incompleteNodes)}. Keep your last complete export`,
    )
  }
  if (lacksOnlyDownNode(manifest)) {
    terminal.printStderr(
      `the export in ${destination} can be imported, but is marked as incomplete because ${manifest.downNode} is down. ` +
        'Keep your last complete export too',
    )
    return
  }
  if (manifest.gaps.every((gap) => gap === outageGap)) {
    const flagAdvice = allowNodeDown
      ? '--allow-node-down applies only if a running server has seen one node down for five minutes, and no other node has failed, lost data or transferred partitions. '
      : 'If one node stays down, use --allow-node-down. '
    throw new CommandError(
      `the export in ${destination} can be imported, but may be incomplete because a Riak node is down, recovering or rebalancing. ` +
        'Keep your previous export too, and export again once all nodes have been up for five minutes. ' +
        flagAdvice +
        'To check the nodes, run `ringpost doctor`',
    )
  }
  throw new CommandError(
    `the export in ${destination} is incomplete: missing objects are listed above and in its manifest. ` +
      'Run `ringpost doctor`, then export again',
  )
}
