/**
 * Runs imports and exports from the admin interface as child processes, which isolates their memory use and crashes.
 * They print their usual output and send structured updates over IPC.
 *
 *     files ─▶ DATA/import/NAME ─▶ ringpost import ─▶ output and updates ─▶ /admin/import
 *     /admin/export ─▶ ringpost export DATA/import.zip ─▶ file
 *
 * Invariant: at most one import and one export run at a time. Files are removed afterwards, or by the next run after a
 * dry run or crash.
 */

import { spawn, type ChildProcess } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { createWriteStream } from 'node:fs'
import { mkdir, open, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { pipeline } from 'node:stream/promises'

import { contentTypeFromName } from '../../../buckets/media/file-types.ts'
import type { FileToImport, Imports, ImportState } from '../../web/http/app.tsx'
import { limitConcurrency } from '../../common/concurrency/async.ts'
import { ignoreMissing, OperationError } from '../../common/errors.ts'
import { reason } from '../../common/validation/faults.ts'
import { forServerVariable } from '../../common/terminal/terminal.ts'
import type { Environment } from '../startup/environment.ts'
import { limits } from '../../common/limits.ts'

/** Only the last lines that an import prints are shown: its failures, summary and notes. */
const importLinesMax = limits.importNotesMax + 10_000
const importLineCharsMax = 1_000
const importNameCharsMax = 80

interface RunningImports extends Imports {
  /** Stops the running import. */
  stop(): Promise<void>
}

/** The IPC message that a command sends with `terminal.send`. */
export type ImportUpdate = Pick<ImportState, 'progress' | 'results' | 'undone'>

type MutableImportState = { -readonly [Name in keyof ImportState]: ImportState[Name] } & {
  lines: string[]
}

export function startImports(
  environment: Pick<Environment, 'dataFolder' | 'site'>,
  /** A subfolder of the data folder that is unique to this site. */
  folderName: string,
): RunningImports {
  const folder = join(environment.dataFolder, folderName)
  let last: MutableImportState | undefined
  const running = new Set<ChildProcess>()
  /** Concurrent export requests run one at a time. */
  const serialise = limitConcurrency(1)

  /**
   * @param signal - terminates the process.
   * @returns its exit code.
   */
  const runCommand = async (
    args: readonly string[],
    listener: Listener,
    signal?: AbortSignal,
  ): Promise<number | null> => {
    const program = process.argv[1] ?? ''
    const child = spawn(
      process.execPath,
      [...process.execArgv, program, ...args, '--site', environment.site],
      {
        env: { ...process.env, RINGPOST_DATA: environment.dataFolder, [forServerVariable]: '1' },
        stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
      },
    )
    running.add(child)
    signal?.addEventListener('abort', () => child.kill('SIGTERM'))
    for (const input of [child.stdout, child.stderr])
      if (input !== null) createInterface({ input }).on('line', listener.line)
    child.on('message', (update: ImportUpdate) => listener.update?.(update))
    const [code] = (await once(child, 'close').finally(() => running.delete(child))) as [
      number | null,
    ]
    return code
  }

  const run = async (
    job: MutableImportState,
    names: readonly string[],
    { isFetching, oldSite, encoding, onCollision }: Omit<FileToImport, 'name' | 'bytes'>,
  ): Promise<void> => {
    const options = isFetching ? ['--fetch-media'] : []
    if (job.dryRun !== undefined) options.push('--dry-run')
    if (oldSite !== undefined) options.push(`--old-site=${oldSite}`)
    if (encoding !== undefined) options.push(`--encoding=${encoding}`)
    if (onCollision !== undefined) options.push(`--on-collision=${onCollision}`)
    // Documents uploaded together may share links and images, so import them as one folder.
    const areDocuments = names.length > 1 && !names.some((name) => exportExtension.test(name))
    // Images uploaded with documents belong to them. With an export they are passed to the importer, which explains
    // where to put them.
    const readable = names.filter((name) => contentTypeFromName(name) === undefined)
    const sources = readable.some((name) => !exportExtension.test(name)) ? readable : names
    let isComplete = true
    for (const name of areDocuments ? [''] : sources) {
      if (sources.length > 1 && name !== '') job.lines.push(`${name}:`)
      const path = join(folder, name)
      const before = job.results?.length ?? 0
      const listener = listenerFor(job, path, name || job.file)
      await runCommand(['import', path, ...options], listener)
      // Individual failed posts do not fail the import. Only a fatal error does.
      if (job.results?.[before]?.isStopped !== false) isComplete = false
    }
    job.state = isComplete ? 'done' : 'failed'
  }

  const clean = (): Promise<void> => rm(folder, { recursive: true, force: true })

  const assertIdle = (): void => {
    if (last?.state !== 'arriving' && last?.state !== 'running') return
    throw new OperationError('BLOG_OVERLOADED', reason('importing', { file: last.file }))
  }

  /** The last dry run's task, which runs again on confirmation. */
  let lastTask: ((job: MutableImportState) => Promise<void>) | undefined
  const start = (
    job: MutableImportState,
    work: (job: MutableImportState) => Promise<void>,
  ): void => {
    last = job
    lastTask = work
    job.state = 'running'
    void work(job).catch((error: unknown) => {
      job.lines.push(`the import could not be started: ${String(error)}`)
      job.state = 'failed'
    })
  }

  return {
    last: () => last,
    undo({ id, name: file }) {
      assertIdle()
      start(
        { file, state: 'running', lines: [], isUndo: true, dryRun: randomUUID() },
        async (undo) => {
          await clean()
          const args = ['imports', 'undo', id, ...(undo.dryRun === undefined ? ['--yes'] : [])]
          const code = await runCommand(args, listenerFor(undo, folder, file))
          undo.state = code === 0 ? 'done' : 'failed'
        },
      )
    },
    confirm(dryRun) {
      if (last?.state !== 'done' || last.dryRun !== dryRun || lastTask === undefined) return
      const { file, isUndo } = last
      start({ file, state: 'running', lines: [], ...(isUndo && { isUndo }) }, lastTask)
    },
    async begin({ name, bytes, others, isDryRun, ...options }: FileToImport) {
      assertIdle()
      const before = last
      const job: MutableImportState = { file: sanitiseFileName(name), state: 'arriving', lines: [] }
      last = job
      const names: string[] = []
      const saveUpload = async (
        uploadedName: string,
        content: AsyncIterable<Uint8Array>,
      ): Promise<void> => {
        const plain = sanitiseFileName(uploadedName)
        const uniqueName = names.includes(plain) ? `${names.length + 1}-${plain}` : plain
        names.push(uniqueName)
        job.file = names.join(', ').slice(0, importLineCharsMax)
        await pipeline(content, createWriteStream(join(folder, uniqueName), { mode: 0o600 }))
      }
      try {
        await clean()
        await mkdir(folder, { recursive: true, mode: 0o700 })
        await saveUpload(name, bytes)
        for await (const other of others ?? []) await saveUpload(other.name, other.bytes)
      } catch (error) {
        // The files of a dry run are gone.
        last = before?.dryRun === undefined ? before : undefined
        await clean().catch(() => undefined)
        throw error
      }
      if (isDryRun) job.dryRun = randomUUID()
      start(job, (current) =>
        run(current, names, options).finally(async () => {
          if (current.dryRun === undefined || current.state !== 'done')
            await clean().catch(() => undefined)
        }),
      )
    },
    pack: (signal) =>
      serialise(async () => {
        const throwIfCancelled = (): void => {
          if (signal.aborted)
            throw new OperationError('BLOG_OVERLOADED', 'The export was cancelled.')
        }
        // Skip requests that were abandoned while queued, e.g. after repeated clicks.
        throwIfCancelled()
        const path = `${folder}.zip`
        let lastLine = ''
        await rm(path, { force: true })
        const keep = (line: string): void => {
          lastLine = line.replaceAll(path, 'the file')
        }
        await runCommand(['export', path, '--format', 'markdown'], { line: keep }, signal)
        // An incomplete export is still returned. Its manifest lists what is missing.
        const file = await open(path).catch(ignoreMissing)
        if (file === undefined) throw new OperationError('BLOG_OVERLOADED', lastLine)
        await rm(path)
        // A disconnected client would never read the stream, leaking the file handle.
        if (signal.aborted) await file.close()
        throwIfCancelled()
        const { size } = await file.stat()
        return { bytes: file.createReadStream(), byteLength: size }
      }),
    async stop() {
      for (const child of running) {
        const ended = once(child, 'close')
        child.kill('SIGTERM')
        await ended
      }
      if (last?.dryRun !== undefined) await clean().catch(() => undefined)
    },
  }
}

interface Listener {
  readonly line: (printed: string) => void
  readonly update?: (update: ImportUpdate) => void
}

/** @param name - replaces `path` in the output, to hide server paths. */
function listenerFor(job: MutableImportState, path: string, name: string): Listener {
  return {
    line(printed) {
      job.lines.push(printed.replaceAll(path, name).slice(0, importLineCharsMax))
      // The summary comes last.
      if (job.lines.length > importLinesMax) job.lines.shift()
    },
    update({ progress, undone, results = [] }) {
      if (progress !== undefined) job.progress = progress
      if (undone !== undefined) job.undone = undone
      job.results = [...(job.results ?? []), ...results]
    },
  }
}

/** These files each contain a whole blog, so they are imported one at a time. */
const exportExtension = /\.(?:xml|atom|rss|gz|zip|json|sql|csv|tsv)$/i

/**
 * Preserves as much of the name as is safe: importers detect formats by extension, and documents reference images by
 * name.
 */
function sanitiseFileName(uploadedName: string): string {
  const [name = ''] = /[^/\\]*$/.exec(uploadedName) ?? []
  const plain = name.replace(/\p{Cc}+/gu, '-').replace(/^[ .-]+/, '')
  return plain.slice(-importNameCharsMax) || 'file'
}
