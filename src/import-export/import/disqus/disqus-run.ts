/**
 * Imports the comments of a Disqus export into existing posts.
 *
 *     file ──first pass──▶ threads with comments ──by URL──▶ posts of this blog
 *          ──second pass─▶ comments, grouped by post ──in batches──▶ store
 *
 * Ids are derived from Disqus ids, so a run is idempotent and safe to interrupt. Existing comments are not changed.
 * Those imported from WordPress are recognised by their text (`createDuplicateFinder`).
 *
 * Invariant: memory holds only the threads, at a few hundred bytes each, and one batch of comments.
 */

import { StoreError } from '../../../common/errors.ts'
import { limits } from '../../../common/limits.ts'
import type { Blog, CommentView, Posts } from '../../../store/blog/blog.ts'
import { mapConcurrent, retryWhileBusy, toBatches } from '../../../common/concurrency/async.ts'
import { compareText } from '../../../common/encoding/text.ts'
import type { SourceComment } from '../source/import-source.ts'
import { ReportBuilder, type ImportOptions, type ImportReport } from '../run/import-run.ts'
import { isItemError } from '../run/item-errors.ts'
import { createLogEntry, type LogEntry } from '../run/log-entry.ts'
import type { XmlFile } from '../source/xml-files.ts'
import {
  readComment,
  readDisqusRecords,
  commentName,
  scanExport,
  type ExportScan,
  type ScannedThread,
} from './disqus-reader.ts'
import { oldPath, findThreadPost, type FoundPost } from './thread-posts.ts'

/** Comments are buffered and grouped by post, so that each thread is written less often. */
const bufferedCommentsMax = 5_000
const bufferedCharsMax = 16_777_216

/**
 * The report counts comments, not posts.
 * @throws ImportStoppedError, or SourceError if the file is not a Disqus export.
 */
export function importDisqus(
  path: string,
  files: readonly XmlFile[],
  options: ImportOptions,
): Promise<ImportReport> {
  return new DisqusRun(files, options).run(path)
}

/** A post's comment thread is written once per batch. */
const commentBatchSize = 500

type BufferedComment = { readonly postId: string; readonly comment: SourceComment }

class DisqusRun {
  readonly #files: readonly XmlFile[]
  readonly #options: ImportOptions
  readonly #entry: LogEntry
  readonly #tally: ReportBuilder
  /** Derived ids of comments → ids of their duplicates in the blog. */
  readonly #duplicateIds = new Map<string, string>()

  constructor(files: readonly XmlFile[], options: ImportOptions) {
    this.#tally = new ReportBuilder(options.listener)
    this.#files = files
    this.#options = options
    this.#entry = createLogEntry(options.blog, options.clock, options.name)
  }

  async run(path: string): Promise<ImportReport> {
    const scan = await scanExport(path, this.#files, this.#tally)
    const total = scan.comments + this.#tally.counts.failed
    this.#options.listener.found(total)
    try {
      await this.#importComments(scan, await this.#findPosts(scan))
    } catch (error) {
      if (!(error instanceof StoreError)) throw error
      throw this.#tally.stopped(total, error)
    }
    await this.#entry.end()
    return this.#tally.report()
  }

  #withRetry<T>(operation: () => Promise<T>): Promise<T> {
    return retryWhileBusy(this.#options.clock, operation)
  }

  /** @returns post ids by thread. Threads without a post are reported as failed. */
  async #findPosts({ threads }: ExportScan): Promise<ReadonlyMap<ScannedThread, string>> {
    const { posts } = this.#options.blog
    const retryingPosts: Pick<Posts, 'findOwnerId' | 'read'> = {
      findOwnerId: (url) => this.#withRetry(() => posts.findOwnerId(url)),
      read: (id) => this.#withRetry(() => posts.read(id)),
    }
    const wanted = [...new Set(threads.values())].filter(({ comments }) => comments > 0)
    const found = new Map<ScannedThread, string>()
    const results = await mapConcurrent(
      wanted,
      limits.storeConcurrency,
      async (thread) => [thread, await findThreadPost(retryingPosts, thread)] as const,
    )
    for (const [thread, post] of results) {
      if (post.kind === 'post') found.set(thread, post.id)
      else
        this.#tally.failed(threadName(thread), describeSkip(post, thread), {
          count: thread.comments,
        })
    }
    return found
  }

  async #importComments(
    { threads, names }: ExportScan,
    posts: ReadonlyMap<ScannedThread, string>,
  ): Promise<void> {
    const buffer: BufferedComment[] = []
    let chars = 0
    for await (const part of readDisqusRecords(this.#files)) {
      if (part.kind !== 'comment' || part.isInTrash === true) continue
      const thread = threads.get(part.thread)
      const postId = thread && posts.get(thread)
      if (thread === undefined || postId === undefined) continue
      const origin = commentName(part)
      const comment = readComment(part, { postId, threadDate: thread.date }, names, (note) => {
        this.#tally.noted(origin, note)
      })
      if (comment === undefined) {
        this.#tally.noted(origin, {
          kind: 'skipped: empty comments',
          text: 'not imported',
        })
        continue
      }
      buffer.push({ postId, comment })
      chars += comment.body.length
      if (buffer.length < bufferedCommentsMax && chars < bufferedCharsMax) continue
      await this.#flush(buffer.splice(0))
      chars = 0
    }
    await this.#flush(buffer)
  }

  async #flush(buffer: readonly BufferedComment[]): Promise<void> {
    const byPost = [...Map.groupBy(buffer, ({ postId }) => postId)]
    await mapConcurrent(byPost, limits.storeConcurrency, async ([postId, entries]) => {
      const comments = entries.map(({ comment }) => comment)
      try {
        await this.#importToPost(postId, comments)
      } catch (error) {
        if (!isItemError(error)) throw error
        this.#tally.failed(`comments of post ${postId}`, error.message, { count: comments.length })
      }
    })
  }

  async #importToPost(postId: string, comments: SourceComment[]): Promise<void> {
    const { blog, listener, isDryRun = false } = this.#options
    comments.sort((a, b) => compareText(a.createdAt, b.createdAt))
    const findDuplicate = await this.#withRetry(() =>
      createDuplicateFinder(blog.comments, postId, comments),
    )
    const fresh: SourceComment[] = []
    const existing: SourceComment[] = []
    for (const comment of comments) {
      const duplicate = findDuplicate(comment)
      if (duplicate === undefined) fresh.push(comment)
      else if (duplicate.id === comment.id) existing.push(comment)
      else {
        this.#duplicateIds.set(comment.id, duplicate.id)
        // The two exports format the same comment differently, so only its status is compared.
        const { id, author, url, body } = duplicate
        existing.push({ ...comment, id, author, url, body })
      }
    }
    await this.#noteDifferences(postId, isDryRun ? [...existing, ...fresh] : existing)
    this.#tally.counts.unchanged += existing.length
    for (const part of toBatches(fresh, commentBatchSize)) {
      // The parent comment may already be stored under a different id.
      const batch = part.map((item) => ({
        ...item,
        parent: this.#duplicateIds.get(item.parent ?? '') ?? item.parent,
      }))
      if (isDryRun) this.#tally.counts.created += batch.length
      else await this.#store(postId, batch)
      listener.done(this.#tally.counts)
    }
  }

  async #noteDifferences(postId: string, comments: readonly SourceComment[]): Promise<void> {
    const { blog } = this.#options
    for (const difference of await this.#withRetry(() =>
      blog.comments.diffImported(postId, comments),
    ))
      this.#tally.differs(`post ${postId}`, difference)
  }

  async #store(postId: string, comments: readonly SourceComment[]): Promise<void> {
    const { blog } = this.#options
    const { created, unchanged, refused } = await this.#withRetry(() =>
      blog.comments.importMany(postId, comments, this.#entry.note),
    )
    // Deleted comments are not in the thread, so they looked new.
    if (unchanged > 0) await this.#noteDifferences(postId, comments)
    this.#tally.counts.created += created
    this.#tally.counts.unchanged += unchanged
    for (const { id, reason } of refused)
      this.#tally.failed(`comment ${id} of post ${postId}`, reason)
  }
}

function threadName({ title, link, identifier }: ScannedThread): string {
  const url = link || identifier
  return title === '' ? url : `"${title}" (${url})`
}

/** Explains why a thread's comments were skipped, and how to fix it. */
function describeSkip(found: FoundPost, thread: ScannedThread): string {
  const count = `${thread.comments} ${thread.comments === 1 ? 'comment' : 'comments'} skipped`
  const path = oldPath(thread)
  if (found.kind === 'deleted') return `${count}: the post has been deleted`
  if (found.kind === 'several') {
    return `${count}: several posts match this slug; add "/${path}" to the aliases of the right one, and run the import again`
  }
  if (path === '') return `${count}: the thread has no post URL`
  return `${count}: no post matches this URL; import the post or add "/${path}" to its aliases, and run the import again`
}

const pageSize = 1_000
const lowestId = '0'.repeat(26)
/**
 * Shorter comments must also have the same author to count as duplicates, because some old systems stored only the day.
 */
const distinctiveCharsMin = 20

/**
 * Detects comments that are stored under other ids. A Disqus site that was synchronised with WordPress exports the same
 * comments.
 *
 * @param comments - at least one comment of a single post, oldest first.
 * @returns a function that finds the stored comment with the same id, or else one with the same timestamp (to the
 *   second) and text. Each duplicate is matched only once.
 */
async function createDuplicateFinder(
  { ofPost, cursorAt }: Pick<Blog['comments'], 'ofPost' | 'cursorAt'>,
  postId: string,
  comments: readonly SourceComment[],
): Promise<(comment: SourceComment) => CommentView | undefined> {
  const first = comments.at(0)
  const last = comments.at(-1)
  const stored: CommentView[] = []
  const from = `${first?.createdAt.slice(0, 19) ?? ''}Z`
  let cursor: string | null = cursorAt({ id: lowestId, createdAt: from })
  while (cursor !== null) {
    const page: Awaited<ReturnType<typeof ofPost>> = await ofPost(postId, {
      limit: pageSize,
      all: true,
      cursor,
    })
    stored.push(...page.comments)
    const reached = page.comments.at(-1)?.createdAt ?? ''
    cursor = reached.slice(0, 19) > (last?.createdAt.slice(0, 19) ?? '') ? null : page.next
  }
  const byId = new Map(stored.map((comment) => [comment.id, comment]))
  const byFingerprint = Map.groupBy(stored, fingerprint)
  return (comment) => {
    if (byId.has(comment.id)) return byId.get(comment.id)
    const same = byFingerprint.get(fingerprint(comment)) ?? []
    const isLong = stripPunctuation(comment.body).length >= distinctiveCharsMin
    const at = same.findIndex(({ author }) => isLong || author === comment.author)
    return at < 0 ? undefined : same.splice(at, 1)[0]
  }
}

function fingerprint({ createdAt, body }: Pick<CommentView, 'createdAt' | 'body'>): string {
  return `${createdAt.slice(0, 19)} ${stripPunctuation(body)}`
}

/** Removes punctuation and markup, which differ between both exports. */
function stripPunctuation(body: string): string {
  return body.replace(/[^\p{L}\p{N}]+/gu, '')
}
