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

import { contentTypeFromName } from '../../buckets/media/file-types.ts'
import type { FileToImport, Imports, ImportState } from '../http/app.tsx'
import { limitConcurrency } from '../kernel/async.ts'
import { ignoreMissing, OperationError } from '../kernel/errors.ts'
import { reason } from '../kernel/faults.ts'
import { forServerVariable } from '../terminal/terminal.ts'
import type { Environment } from '../bootstrap/environment.ts'

/** Only the last lines that an import prints are shown. */
const importLinesMax = 500
const importLineCharsMax = 1_000
const importNameCharsMax = 80

export interface RunningImports extends Imports {
  /** Stops the running import. */
  stop(): Promise<void>
}

/** The IPC message that a command sends with `terminal.send`. */
export type ImportNews = Pick<ImportState, 'progress' | 'results' | 'encodings' | 'undone'>

type Mutable = { -readonly [Name in keyof ImportState]: ImportState[Name] } & { lines: string[] }

export function startImports(
  environment: Pick<Environment, 'dataFolder' | 'site'>,
  /** A subfolder of the data folder that is unique to this site. */
  folderName: string,
): RunningImports {
  const folder = join(environment.dataFolder, folderName)
  let last: Mutable | undefined
  const running = new Set<ChildProcess>()
  /** Concurrent export requests run one at a time. */
  const inTurn = limitConcurrency(1)

  /** @param signal - terminates the process. @returns its exit code. */
  const command = async (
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
    child.on('message', (news: ImportNews) => listener.news?.(news))
    const [code] = (await once(child, 'close').finally(() => running.delete(child))) as [
      number | null,
    ]
    return code
  }

  const run = async (
    import_: Mutable,
    names: readonly string[],
    { isFetching, oldSite, encoding }: Omit<FileToImport, 'name' | 'bytes'>,
  ): Promise<void> => {
    const options = isFetching ? ['--fetch-media'] : []
    if (import_.dryRun !== undefined) options.push('--dry-run')
    if (oldSite !== undefined) options.push(`--old-site=${oldSite}`)
    if (encoding !== undefined) options.push(`--encoding=${encoding}`)
    // Documents uploaded together may share links and images, so import them as one folder.
    const areTexts = names.length > 1 && !names.some((name) => ofExport.test(name))
    // Images uploaded with documents belong to them. With an export they are passed to the importer, which explains
    // where to put them.
    const readable = names.filter((name) => contentTypeFromName(name) === undefined)
    const sources = readable.some((name) => !ofExport.test(name)) ? readable : names
    let isWhole = true
    for (const name of areTexts ? [''] : sources) {
      if (sources.length > 1 && name !== '') import_.lines.push(`${name}:`)
      const path = join(folder, name)
      const before = import_.results?.length ?? 0
      const listener = listenerFor(import_, path, name || import_.file)
      await command(['import', path, ...options], listener)
      // Individual failed posts do not fail the import. Only a fatal error does.
      if (import_.results?.[before]?.isStopped !== false) isWhole = false
    }
    import_.state = isWhole ? 'done' : 'failed'
  }

  const clean = (): Promise<void> => rm(folder, { recursive: true, force: true })

  const demandIdle = (): void => {
    if (last?.state !== 'arriving' && last?.state !== 'running') return
    throw new OperationError('BLOG_OVERLOADED', reason('importing', { file: last.file }))
  }

  /** The last dry run's task, which runs again on confirmation. */
  let tried: ((import_: Mutable) => Promise<void>) | undefined
  const start = (import_: Mutable, work: (import_: Mutable) => Promise<void>): void => {
    last = import_
    tried = work
    import_.state = 'running'
    void work(import_).catch((error: unknown) => {
      import_.lines.push(`the import could not be started: ${String(error)}`)
      import_.state = 'failed'
    })
  }

  return {
    last: () => last,
    undo({ id, name: file }) {
      demandIdle()
      start(
        { file, state: 'running', lines: [], isUndo: true, dryRun: randomUUID() },
        async (undo) => {
          await clean()
          const args = ['imports', 'undo', id, ...(undo.dryRun === undefined ? ['--yes'] : [])]
          const code = await command(args, listenerFor(undo, folder, file))
          undo.state = code === 0 ? 'done' : 'failed'
        },
      )
    },
    confirm(dryRun) {
      if (last?.state !== 'done' || last.dryRun !== dryRun || tried === undefined) return
      const { file, isUndo } = last
      start({ file, state: 'running', lines: [], ...(isUndo && { isUndo }) }, tried)
    },
    async begin({ name, bytes, others, isDryRun, ...how }: FileToImport) {
      demandIdle()
      const before = last
      const import_: Mutable = { file: fileName(name), state: 'arriving', lines: [] }
      last = import_
      const names: string[] = []
      const keep = async (sent: string, content: AsyncIterable<Uint8Array>): Promise<void> => {
        const plain = fileName(sent)
        const own = names.includes(plain) ? `${names.length + 1}-${plain}` : plain
        names.push(own)
        import_.file = names.join(', ').slice(0, importLineCharsMax)
        await pipeline(content, createWriteStream(join(folder, own), { mode: 0o600 }))
      }
      try {
        await clean()
        await mkdir(folder, { recursive: true, mode: 0o700 })
        await keep(name, bytes)
        for await (const other of others ?? []) await keep(other.name, other.bytes)
      } catch (error) {
        // The files of a dry run are gone.
        last = before?.dryRun === undefined ? before : undefined
        await clean().catch(() => undefined)
        throw error
      }
      if (isDryRun) import_.dryRun = randomUUID()
      start(import_, (each) =>
        run(each, names, how).finally(async () => {
          if (each.dryRun === undefined || each.state !== 'done')
            await clean().catch(() => undefined)
        }),
      )
    },
    pack: (signal) =>
      inTurn(async () => {
        const demandAsker = (): void => {
          if (signal.aborted)
            throw new OperationError('BLOG_OVERLOADED', 'The export was cancelled.')
        }
        // Skip requests that were abandoned while queued, e.g. after repeated clicks.
        demandAsker()
        const path = `${folder}.zip`
        let lastLine = ''
        await rm(path, { force: true })
        const keep = (line: string): void => {
          lastLine = line.replaceAll(path, 'the file')
        }
        await command(['export', path, '--format', 'markdown'], { line: keep }, signal)
        // An incomplete export is still returned. Its manifest lists what is missing.
        const file = await open(path).catch(ignoreMissing)
        if (file === undefined) throw new OperationError('BLOG_OVERLOADED', lastLine)
        await rm(path)
        // A disconnected client would never read the stream, leaking the file handle.
        if (signal.aborted) await file.close()
        demandAsker()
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
  readonly news?: (news: ImportNews) => void
}

/** @param name - replaces `path` in the output, to hide server paths. */
function listenerFor(import_: Mutable, path: string, name: string): Listener {
  return {
    line(printed) {
      import_.lines.push(printed.replaceAll(path, name).slice(0, importLineCharsMax))
      // The summary comes last.
      if (import_.lines.length > importLinesMax) import_.lines.shift()
    },
    news({ progress, undone, results = [], encodings = [] }) {
      if (progress !== undefined) import_.progress = progress
      if (undone !== undefined) import_.undone = undone
      import_.results = [...(import_.results ?? []), ...results]
      import_.encodings = [...new Set([...(import_.encodings ?? []), ...encodings])]
    },
  }
}

/** These files each contain a whole blog, so they are imported one at a time. */
const ofExport = /\.(?:xml|atom|rss|gz|zip|json|sql|csv|tsv)$/i

/**
 * Preserves as much of the name as is safe: importers detect formats by extension, and documents reference images by
 * name.
 */
function fileName(sent: string): string {
  const [name = ''] = /[^/\\]*$/.exec(sent) ?? []
  const plain = name.replace(/\p{Cc}+/gu, '-').replace(/^[ .-]+/, '')
  return plain.slice(-importNameCharsMax) || 'file'
}
