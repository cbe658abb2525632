/**
 * Saves posts, comments and files in the store, each once however often the import runs.
 *
 * A post that has changed in the source is saved with the last imported revision as its parent, so that edits made in
 * the blog since are merged and not overwritten. An unchanged post is not written, unless a killed run may have left it
 * out of the listings.
 */

import { flagsOf, type PostFields } from '../../../buckets/post-fields.ts'
import { StoreError, ignoreStoreError } from '../../kernel/errors.ts'
import { ownNames } from '../../kernel/own-names.ts'
import type { Clock } from '../../kernel/ports.ts'
import type { Blog, PostView } from '../../store/blog/blog.ts'
import { atATime, retryWhileBusy } from '../../kernel/async.ts'
import type { SourcePost } from '../source/import-source.ts'
import {
  isSame,
  keepGuesses,
  demandImported,
  logEntry,
  outcomeOver,
  type LogEntry,
  type SaveOutcome,
  type ImportTarget,
} from './import-target.ts'

type Retried = <T>(ask: () => Promise<T>) => Promise<T>

/** @param isOver - once true, failed requests are not repeated. */
export function storeTarget(
  blog: Blog,
  clock: Clock,
  name: string,
  isOver: () => boolean,
): ImportTarget {
  const retried: Retried = (ask) => retryWhileBusy(clock, ask, isOver)
  const stored = new Set<string>()
  /** Files that are found at their former paths: many texts may show the same one. */
  const redirected = new Set<string>()
  const inTurn = atATime(1)
  const entry = logEntry(blog, clock, name)
  const runs = openRun(blog, entry, retried)
  return {
    async timeZone(timeZone) {
      const by = ownNames.importer
      await retried(() => blog.changeSettings({ timeZone }, by, { isGuess: true }))
    },

    tags: (addresses) => retried(() => blog.leadToTags(addresses)),

    /** One file at a time, as each may be large. */
    files: (files) =>
      inTurn(async () => {
        const before = stored.size
        for (const file of files) {
          const { hash, name, contentType, formerly = [] } = file
          if (!stored.has(hash)) {
            const bytes = await file.bytes()
            await retried(() => blog.media.put({ bytes, name, contentType, by: ownNames.importer }))
            stored.add(hash)
          }
          const fresh = formerly.filter((path) => !redirected.has(`${hash} ${path}`))
          if (fresh.length === 0) continue
          await retried(() => blog.media.lead(hash, fresh))
          for (const path of fresh) redirected.add(`${hash} ${path}`)
        }
        return stored.size - before
      }),

    async post(post, wanted) {
      const known = await create(blog, retried, runs, post, wanted)
      if (known === 'created') return { outcome: 'created', isConflict: false }
      const there = known === 'differs' ? await retried(() => blog.posts.read(post.id)) : known
      const done = await update(blog, retried, runs, post, wanted, there)
      if (done.outcome === 'unchanged' && (await runs.isAfterDeath())) {
        await retried(() => blog.posts.complete(post.id))
      }
      return done
    },

    comments: (postId, comments) => blog.comments.bring(postId, comments, entry.note),

    list: () => retried(() => blog.posts.listMany()),

    storedBody: async (id) => (await retried(() => blog.walk.look([id]))).get(id)?.post.body,

    end: () => runs.end(),
  }
}

/** Marks in the store that a run has begun, before its first write, and that it has ended. */
interface Run {
  readonly sinceMs: number
  /** An earlier run was killed. Reads the store once. */
  isAfterDeath(): Promise<boolean>
  begin(): Promise<void>
  end(): Promise<void>
}

function openRun({ importRuns }: Blog, entry: LogEntry, retried: Retried): Run {
  let isOpen: Promise<boolean> | undefined
  let begun: Promise<void> | undefined
  const isAfterDeath = (): Promise<boolean> => (isOpen ??= retried(() => importRuns.isOneOpen()))
  const begin = async (): Promise<void> => {
    await isAfterDeath()
    await retried(() => importRuns.begin())
    await entry.begin()
  }
  return {
    sinceMs: entry.sinceMs,
    isAfterDeath,
    begin: () => (begun ??= begin()),
    async end() {
      // All posts are stored: the sweeper or the next run lists the rest.
      await retried(() => importRuns.end()).then(() => entry.end(), ignoreStoreError)
    },
  }
}

/** Creates first: for a known id the store answers with the post, and no new id needs an expensive read. */
async function create(
  blog: Blog,
  retried: Retried,
  run: Run,
  post: SourcePost,
  wanted: PostFields,
): Promise<PostView | 'created' | 'differs'> {
  try {
    return await retried(async () => {
      const beforeNew = (): Promise<void> => run.begin()
      const options = { id: post.id, by: ownNames.importer, isOneOfMany: true, beforeNew }
      const { changed, post: there } = await blog.posts.create(wanted, options)
      // An answer may be lost, and an older post may be found at the second try only.
      const isOfRun = Date.parse(there.savedAt) >= run.sinceMs
      return isOfRun && (changed || isSame(wanted, there)) ? 'created' : there
    })
  } catch (error) {
    if (error instanceof StoreError && error.code === 'BLOG_KEY_REUSED') return 'differs'
    throw error
  }
}

async function update(
  blog: Blog,
  retried: Retried,
  run: Run,
  post: SourcePost,
  wanted: PostFields,
  known: PostView | undefined,
): Promise<SaveOutcome> {
  const unchanged: SaveOutcome = { outcome: 'unchanged', isConflict: false }
  // The usual case of a repeated import needs no further read.
  if (known?.isPending === false && isSame(keepGuesses(post, wanted, known), known))
    return unchanged
  const last = await retried(() => demandImported(blog.posts, post.id))
  const input = keepGuesses(post, wanted, last.fields)
  if (isSame(input, last.fields)) return unchanged
  // Feeds call it as before: it may have been imported when that id was not kept.
  const { feedId: _kept, revisedAt: _guessed, ...changes } = input
  const isAsImported = known?.revision === last.revisionId
  const { revisedAt } = post
  await run.begin()
  // The store would keep what is absent: the old spelling of the tags, a pin.
  const fields = {
    tagNames: [],
    ...flagsOf({}),
    ...changes,
    ...(isAsImported && revisedAt !== undefined && { revisedAt }),
  }
  const how = { ifMatch: [last.revisionId], mode: 'replace', by: ownNames.importer } as const
  const saved = await retried(() => blog.posts.save(post.id, fields, how))
  return {
    outcome: saved?.changed === true ? outcomeOver(last) : 'unchanged',
    isConflict: saved?.merge === 'conflict',
  }
}
