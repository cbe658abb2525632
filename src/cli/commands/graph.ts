/** `ringpost graph export`: posts and their relations for a graph database, on standard output or in files. */

import { once } from 'node:events'
import { createWriteStream, type WriteStream } from 'node:fs'
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { finished, pipeline } from 'node:stream/promises'

import {
  graphTables,
  graphText,
  type GraphFormat,
  type GraphSource,
  type GraphTable,
} from '../../import-export/export/graph/graph-export.ts'
import { encodeLines } from '../../import-export/export/lines.ts'
import { pluralise } from '../../common/encoding/text.ts'
import { publicUrl } from '../../assembly/startup/environment.ts'
import { withBlog, type StoreRequest } from '../../assembly/store/open-store.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import { systemCode } from '../../common/errors.ts'
import { failOnDataLoss } from './report-data-loss.ts'

/** @param destination - a new file, or a new folder for CSV. Defaults to standard output. */
export async function exportGraph(
  request: StoreRequest,
  destination: string | undefined,
  { format }: { readonly format: GraphFormat },
): Promise<void> {
  const { environment, machine, terminal } = request
  const url = publicUrl(environment).replace(/\/+$/, '')
  const missing: string[] = []
  if (format === 'csv' && destination === undefined) {
    throw new CommandError('CSV output is two files: specify a new folder for them', 2)
  }
  await withBlog({ ...request, purpose: 'export' }, async (blog) => {
    await failOnDataLoss(blog, 'cannot export the graph')
    const source: GraphSource = {
      blog,
      url,
      nowMs: machine.clock.nowMs(),
      missing: (id) => missing.push(id),
    }
    try {
      if (format === 'csv') await writeTables(source, destination ?? '')
      else await writeText(graphText(source, format), destination)
    } catch (error) {
      throw toCommandError(destination, error)
    }
    await failOnDataLoss(blog, 'the graph is incomplete')
  })
  if (missing.length > 0) {
    const examples = missing.slice(0, 10).join(', ')
    throw new CommandError(
      `${pluralise(missing.length, 'post')} could not be read and may be missing: ${examples}. ` +
        'Run `ringpost doctor`, then export again',
    )
  }
  if (destination !== undefined) terminal.printStderr(`Exported the graph to ${destination}.`)
}

/** Fails if the file already exists. */
async function writeText(
  text: AsyncIterable<string>,
  destination: string | undefined,
): Promise<void> {
  const blocks = Readable.from(encodeLines(text))
  if (destination === undefined) await pipeline(blocks, process.stdout, { end: false })
  else await pipeline(blocks, createWriteStream(destination, { flags: 'wx' }))
}

async function writeTables(source: GraphSource, folder: string): Promise<void> {
  await mkdir(folder)
  const tables = { nodes: openTable(folder, 'nodes'), relations: openTable(folder, 'relations') }
  try {
    for await (const { table, line } of graphTables(source)) {
      // Respect backpressure from the disk.
      if (!tables[table].write(line)) await once(tables[table], 'drain')
    }
  } finally {
    await Promise.all(Object.values(tables).map((table) => finished(table.end())))
  }
}

function openTable(folder: string, table: GraphTable): WriteStream {
  const file = createWriteStream(join(folder, `${table}.csv`), { flags: 'wx' })
  // The error is thrown where the stream is awaited.
  return file.on('error', () => undefined)
}

function toCommandError(destination: string | undefined, error: unknown): unknown {
  const code = systemCode(error)
  if (code === 'EEXIST') {
    return new CommandError(`${destination ?? ''} already exists: choose a new destination`, 2, {
      cause: error,
    })
  }
  const isDisk = /^E[A-Z]+$/.test(code ?? '')
  if (!isDisk || !(error instanceof Error)) return error
  return new CommandError(`cannot write ${destination ?? 'the graph'}: ${error.message}`, 1, {
    cause: error,
  })
}
