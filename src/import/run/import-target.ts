/** Where a run saves posts: the store (`store-target.ts`), or nowhere in a dry run. */

import { digitsOf, markOf, nameInAddress } from '../../../buckets/media/addresses.ts'
import { postFieldNames, type PostFields } from '../../../buckets/post-fields.ts'
import { retryWhileBusy } from '../../kernel/async.ts'
import { ignoreStoreError, InvalidInputError, StoreError } from '../../kernel/errors.ts'
import { ownNames } from '../../kernel/own-names.ts'
import type { Clock } from '../../kernel/ports.ts'
import type { Blog, BroughtComments, CommentToBring } from '../../store/blog/blog.ts'
import type { NoteSteps, Posts, RevisionSummary } from '../../store/blog/blog.ts'
import type { ImportedFile, SourcePost } from '../source/import-source.ts'
import { destinationsOf, withDestinations } from '../text/links.ts'

export interface SaveOutcome {
  readonly outcome: 'created' | 'updated' | 'unchanged'
  /** The save left a conflict with an edit made in the blog. */
  readonly isConflict: boolean
}

/** Every method may throw a StoreError, and may be repeated. */
export interface ImportTarget {
  /** Sets the blog's time zone, unless somebody has chosen one. */
  timeZone(zone: string): Promise<void>
  /** Makes old addresses of tags lead to them. */
  tags(addresses: ReadonlyMap<string, string>): Promise<void>
  /** @returns the number of files that this run had not stored before. */
  files(files: readonly ImportedFile[]): Promise<number>
  /** @param wanted - the post's fields, as the store keeps them. */
  post(post: SourcePost, wanted: PostFields): Promise<SaveOutcome>
  comments(postId: string, comments: readonly CommentToBring[]): Promise<BroughtComments>
  /** Adds the posts saved so far to the listings. */
  list(): Promise<void>
  /** The body of a post in the blog; undefined where there is none. */
  storedBody(postId: string): Promise<string | undefined>
  /** The run has reached its end. */
  end(): Promise<void>
}

/** The entry of one run in the list of imports. It is made before the first write, so a run without one has none. */
export interface LogEntry {
  readonly sinceMs: number
  readonly begin: () => Promise<unknown>
  readonly note: NoteSteps
  /** Where the store refuses, the next import ends it. */
  end(): Promise<void>
}

export function logEntry({ importLog }: Blog, clock: Clock, name = ''): LogEntry {
  const sinceMs = clock.nowMs()
  let begun: Promise<() => Promise<void>> | undefined
  const begin = (): Promise<unknown> =>
    (begun ??= retryWhileBusy(clock, () => importLog.begin(name, sinceMs)))
  return {
    sinceMs,
    begin,
    async note(steps) {
      if (steps.length === 0) return
      await begin()
      await importLog.note(steps)
    },
    end: async () => begun?.then((end) => retryWhileBusy(clock, end)).catch(ignoreStoreError),
  }
}

export function isSame(a: PostFields, b: PostFields): boolean {
  const names = [...postFieldNames, 'tagNames'] as const
  return names.every((name) => JSON.stringify(a[name]) === JSON.stringify(b[name]))
}

/**
 * Keeps of a stored post what the import can only guess: a date taken from the file's time (a copy of the folder has
 * another), an author that only the site's configuration names, the number behind a slug that two posts wanted, and
 * links to files that were stored once and are missing this time.
 */
export function keepGuesses(post: SourcePost, wanted: PostFields, there: PostFields): PostFields {
  const base = (slug: string): string => slug.replace(/-\d+$/, '')
  const keepsSlug = !post.isSlugStated && base(wanted.slug) === base(there.slug)
  return {
    ...wanted,
    body: withFilesOf(there.body, wanted.body),
    ...(post.isAuthorOfSite === true && there.author === '' ? { author: '' } : {}),
    ...(post.dateSource === 'mtime' ? { publishedAt: there.publishedAt } : {}),
    ...(keepsSlug ? { slug: there.slug } : {}),
  }
}

/**
 * Makes links of `wanted` lead to the stored files of `there` that are the same, by the address that is used there, or
 * have the same names.
 */
function withFilesOf(there: string, wanted: string): string {
  if (there === wanted || !there.includes('/media/')) return wanted
  const byDigits = new Map<string, string>()
  const byName = new Map<string, string>()
  for (const { target } of destinationsOf(there)) {
    const mark = markOf(target)
    if (mark === undefined) continue
    byDigits.set(digitsOf(mark), target)
    const name = nameInAddress(target)
    if (name === undefined) continue
    // Two files of one name cannot be told apart.
    const known = byName.get(name) ?? target
    byName.set(name, known === target ? target : '')
  }
  return withDestinations(wanted, (target) => {
    const mark = markOf(target)
    const isElsewhere = mark === undefined && /^(?:https?:\/)?\/(?!media\/)/.test(target)
    const name = isElsewhere ? nameInAddress(target) : undefined
    const file = mark === undefined ? byName.get(name ?? '') : byDigits.get(digitsOf(mark))
    return file || undefined
  })
}

export interface Imported {
  readonly revisionId: string
  readonly fields: PostFields
}

/** A post whose import was taken back comes anew. */
export function outcomeOver({ fields }: Imported): 'created' | 'updated' {
  return fields.status === 'deleted' ? 'created' : 'updated'
}

/** Revisions per read. */
const revisionsAtOnce = 100

/** Finds the newest revision by an import. @throws InvalidInputError where there is none: the post must stay as it is. */
export async function demandImported(posts: Posts, id: string): Promise<Imported> {
  const last = await lastImported(posts, id)
  if (last !== undefined) return last
  const message = 'a post with this id was not made by an import'
  throw new InvalidInputError([{ field: 'id', message }])
}

/** Finds the newest revision by an import, past authors' later saves. @returns undefined where there is none. */
export async function lastImported(posts: Posts, id: string): Promise<Imported | undefined> {
  for await (const { id: revisionId, by } of revisionsOf(posts, id)) {
    if (by !== ownNames.importer) continue
    const fields = await posts.revision(id, revisionId)
    return fields === undefined ? undefined : { revisionId, fields }
  }
  return undefined
}

/** Newest first. */
export async function* revisionsOf(posts: Posts, id: string): AsyncGenerator<RevisionSummary> {
  let cursor: string | null = ''
  while (cursor !== null) {
    const page: Awaited<ReturnType<Posts['revisions']>> = await posts.revisions(id, {
      limit: revisionsAtOnce,
      cursor: cursor || undefined,
    })
    yield* page?.revisions ?? []
    cursor = page?.next ?? null
  }
}

const codes: ReadonlySet<string> = new Set([
  'BLOG_INVALID_INPUT',
  'BLOG_TOO_LARGE',
  'BLOG_UNREADABLE_VALUE',
  'BLOG_BAD_REQUEST',
])

/** Whether only this post or record fails, and the run goes on. */
export function isAboutOnePost(error: unknown): error is StoreError {
  return error instanceof StoreError && codes.has(error.code)
}

/** Comments are not looked up: those of a new post count as new, all others as unchanged. */
export function dryTarget(blog: Blog): ImportTarget {
  const seen = new Set<string>()
  const known = new Set<string>()
  return {
    timeZone: () => Promise.resolve(),
    tags: () => Promise.resolve(),

    files(files) {
      const before = seen.size
      for (const { hash } of files) seen.add(hash)
      return Promise.resolve(seen.size - before)
    },

    async post(post, wanted) {
      const there = (await blog.walk.look([post.id])).get(post.id)?.post
      if (there === undefined) return { outcome: 'created', isConflict: false }
      known.add(post.id)
      const unchanged = { outcome: 'unchanged', isConflict: false } as const
      if (isSame(keepGuesses(post, wanted, there), there)) return unchanged
      const last = await demandImported(blog.posts, post.id)
      const isKept = isSame(keepGuesses(post, wanted, last.fields), last.fields)
      return isKept ? unchanged : { outcome: outcomeOver(last), isConflict: false }
    },

    comments(postId, { length }) {
      const isKnown = known.has(postId)
      return Promise.resolve({
        created: isKnown ? 0 : length,
        unchanged: isKnown ? length : 0,
        refused: [],
      })
    },

    list: () => Promise.resolve(),

    storedBody: async (id) => (await blog.walk.look([id])).get(id)?.post.body,

    end: () => Promise.resolve(),
  }
}
