/** Compares the post ids of two exports. Both list their posts in the same order, so no id is held in memory. */

import { ArchiveError, type ArchiveReader } from './archive.ts'
import { openArchive } from './archive-reader.ts'
import { parseChecksumLine, readRecord, sumsName } from './format.ts'
import { decodeLines } from './lines.ts'

/** Whether `next` has every post of `previous`. False if either is too damaged to tell. */
export async function hasAllPosts(next: string, previous: string): Promise<boolean> {
  const ids = readPostIds(next)
  try {
    for await (const id of readPostIds(previous)) {
      let found = await ids.next()
      while (found.done !== true && found.value !== id) found = await ids.next()
      if (found.done === true) return false
    }
    return true
  } catch (error) {
    if (error instanceof ArchiveError) return false
    throw error
  } finally {
    await ids.return()
  }
}

async function* readPostIds(path: string): AsyncGenerator<string, void> {
  const archive = await openArchive(path)
  try {
    for await (const sum of readLines(archive, sumsName)) {
      const name = parseChecksumLine(sum)?.name
      if (name?.endsWith('.ndjson') !== true) continue
      for await (const line of readLines(archive, name)) {
        const record = readRecord(line)
        if (typeof record !== 'string' && record.type === 'posts') yield record.key
      }
    }
  } finally {
    await archive.close()
  }
}

async function* readLines(archive: ArchiveReader, name: string): AsyncGenerator<string> {
  const chunks = await archive.read(name)
  if (chunks === undefined) throw new ArchiveError(`${name} is missing`)
  for await (const { text } of decodeLines(chunks)) yield text
}
