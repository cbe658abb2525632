/** The first pass over a Disqus export: threads with their number of comments, and names of users. */

import { limits } from '../../kernel/limits.ts'
import { SourceError, type SourceListener } from '../source/import-source.ts'
import { readDate } from '../text/dates.ts'
import { plainLine } from '../html/html-tree.ts'
import { cut } from '../text/plain-text.ts'
import type { XmlFile } from '../source/xml-files.ts'
import { fileFaults } from '../source/xml-records.ts'
import { recordsOf, type DisqusThread, type DisqusComment } from './disqus-reader.ts'
import type { ThreadPage } from './thread-posts.ts'

/** Commenters whose names are remembered for mentions. */
const disqusNamesMax = 100_000

export interface SurveyedThread extends ThreadPage {
  readonly title: string
  /** ISO 8601 UTC. */
  readonly date: string
  /** The thread was deleted at Disqus. */
  readonly isGone: boolean
  /** Number of comments to import. */
  comments: number
}

export interface Survey {
  /** Keyed by each id under which comments refer to them. */
  readonly threads: ReadonlyMap<string, SurveyedThread>
  /** User names in mentions → names that readers see. */
  readonly names: ReadonlyMap<string, string>
  readonly comments: number
}

/** @throws SourceError where the file contains nothing of a Disqus export. */
export async function survey(
  path: string,
  files: readonly XmlFile[],
  listener: SourceListener,
): Promise<Survey> {
  const threads = new Map<string, SurveyedThread>()
  const names = new Map<string, string>()
  let records = 0
  let comments = 0
  for await (const part of recordsOf(files, listener)) {
    if (part.kind === 'fault') {
      listener.noted(path, fileFaults[part.fault])
      continue
    }
    records += 1
    if (part.kind === 'broken') {
      listener.failed(part.name === '' ? 'a comment' : `comment ${part.name}`, part.reason)
    } else if (part.kind === 'thread') {
      const thread = threadOf(part)
      // Other programs that write this format refer to a thread by the site's own id.
      const ids = part.identifier === '' ? [part.number] : [part.number, `own:${part.identifier}`]
      for (const name of ids) if (!threads.has(name)) threads.set(name, thread)
    } else if (part.isInTrash === true) {
      listener.noted(commentName(part), deleted)
    } else {
      const thread = threads.get(part.thread)
      if (thread === undefined)
        listener.failed(commentName(part), 'the export does not say on which page it stands')
      else if (thread.isGone) listener.noted(commentName(part), inDeletedThread)
      else {
        thread.comments += 1
        comments += 1
        if (part.username === '' || names.size >= disqusNamesMax) continue
        names.set(kept(part.username), kept(plainLine(part.author) || part.username))
      }
    }
  }
  if (records === 0)
    throw new SourceError(`${path} is no export of Disqus: nothing of one is in it`)
  return { threads, names, comments }
}

const deleted = { kind: 'left out: comments that were deleted at Disqus', text: 'it was left out' }

const inDeletedThread = {
  kind: 'left out: comments of threads that were deleted at Disqus',
  text: 'it was left out',
}

export const commentName = ({ id = '' }: DisqusComment): string => `comment ${id}`

function threadOf(record: DisqusThread): SurveyedThread {
  return {
    title: cut(plainLine(record.title), 100),
    link: kept(record.link),
    identifier: kept(record.identifier),
    date: readDate(record.createdAt)?.iso ?? new Date(0).toISOString(),
    isGone: record.isDeleted,
    comments: 0,
  }
}

/** Copies the text: in V8 a substring keeps the whole text in memory. */
function kept(text: string): string {
  return Buffer.from(text.slice(0, limits.urlCharsMax)).toString()
}
