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

import { StoreError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type { Blog, CommentView, Posts } from '../../store/blog/blog.ts'
import { eachBounded, retryWhileBusy, batchesOf } from '../../kernel/async.ts'
import { compareText } from '../../kernel/text.ts'
import type { SourceComment } from '../source/import-source.ts'
import { Tally, type ImportOptions, type ImportReport } from '../run/import-run.ts'
import { isAboutOnePost, logEntry, type LogEntry } from '../run/import-target.ts'
import type { XmlFile } from '../source/xml-files.ts'
import { readComment, recordsOf, commentName, survey } from './disqus-reader.ts'
import type { Survey, SurveyedThread } from './disqus-reader.ts'
import { oldPath, postOfThread, type FoundPost } from './thread-posts.ts'
import { groupBy } from '../../kernel/group-by.ts'

/** Comments are buffered and grouped by post, so that each thread is written less often. */
const disqusHeldCommentsMax = 5_000
const disqusHeldCharsMax = 16_777_216

/**
 * The report counts comments, not posts. @throws ImportStoppedError, or SourceError if the file is not a Disqus export.
 */
export function importDisqus(
  path: string,
  files: readonly XmlFile[],
  options: ImportOptions,
): Promise<ImportReport> {
  return new DisqusRun(files, options).toEnd(path)
}

/** A post's comment thread is written once per batch. */
const commentsAtOnce = 500

type HeldComment = { readonly postId: string; readonly comment: SourceComment }

class DisqusRun {
  readonly #files: readonly XmlFile[]
  readonly #options: ImportOptions
  readonly #entry: LogEntry
  readonly #tally: Tally
  /** Derived ids of comments → ids of their duplicates in the blog. */
  readonly #twins = new Map<string, string>()

  constructor(files: readonly XmlFile[], options: ImportOptions) {
    this.#tally = new Tally(options.listener)
    this.#files = files
    this.#options = options
    this.#entry = logEntry(options.blog, options.clock, options.name)
  }

  async toEnd(path: string): Promise<ImportReport> {
    const surveyed = await survey(path, this.#files, this.#tally)
    const total = surveyed.comments + this.#tally.counts.failed
    this.#options.listener.found(total)
    try {
      await this.#importComments(surveyed, await this.#findPosts(surveyed))
    } catch (error) {
      if (!(error instanceof StoreError)) throw error
      throw this.#tally.stopped(total, error)
    }
    await this.#entry.end()
    return this.#tally.report()
  }

  #ask<T>(ask: () => Promise<T>): Promise<T> {
    return retryWhileBusy(this.#options.clock, ask)
  }

  /** @returns post ids by thread. Threads without a post are reported as failed. */
  async #findPosts({ threads }: Survey): Promise<ReadonlyMap<SurveyedThread, string>> {
    const { posts } = this.#options.blog
    const asked: Pick<Posts, 'holder' | 'read'> = {
      holder: (address) => this.#ask(() => posts.holder(address)),
      read: (id) => this.#ask(() => posts.read(id)),
    }
    const wanted = [...new Set(threads.values())].filter(({ comments }) => comments > 0)
    const found = new Map<SurveyedThread, string>()
    const results = await eachBounded(
      wanted,
      limits.storeConcurrency,
      async (thread) => [thread, await postOfThread(asked, thread)] as const,
    )
    for (const [thread, post] of results) {
      if (post.kind === 'post') found.set(thread, post.id)
      else
        this.#tally.failed(threadName(thread), reasonOf(post, thread), { count: thread.comments })
    }
    return found
  }

  async #importComments(
    { threads, names }: Survey,
    posts: ReadonlyMap<SurveyedThread, string>,
  ): Promise<void> {
    const held: HeldComment[] = []
    let chars = 0
    for await (const part of recordsOf(this.#files)) {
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
      held.push({ postId, comment })
      chars += comment.body.length
      if (held.length < disqusHeldCommentsMax && chars < disqusHeldCharsMax) continue
      await this.#flush(held.splice(0))
      chars = 0
    }
    await this.#flush(held)
  }

  async #flush(held: readonly HeldComment[]): Promise<void> {
    const byPost = [...groupBy(held, ({ postId }) => postId)]
    await eachBounded(byPost, limits.storeConcurrency, async ([postId, own]) => {
      const comments = own.map(({ comment }) => comment)
      try {
        await this.#importToPost(postId, comments)
      } catch (error) {
        if (!isAboutOnePost(error)) throw error
        this.#tally.failed(`comments of post ${postId}`, error.message, { count: comments.length })
      }
    })
  }

  async #importToPost(postId: string, comments: SourceComment[]): Promise<void> {
    const { blog, listener, isDryRun = false } = this.#options
    comments.sort((a, b) => compareText(a.createdAt, b.createdAt))
    const twinOf = await this.#ask(() => twinFinder(blog.comments, postId, comments))
    const fresh: SourceComment[] = []
    for (const comment of comments) {
      const twin = twinOf(comment)
      if (twin === undefined) fresh.push(comment)
      else if (twin !== comment.id) this.#twins.set(comment.id, twin)
    }
    this.#tally.counts.unchanged += comments.length - fresh.length
    for (const part of batchesOf(fresh, commentsAtOnce)) {
      // The parent comment may already be stored under a different id.
      const batch = part.map((each) => ({
        ...each,
        parent: this.#twins.get(each.parent ?? '') ?? each.parent,
      }))
      if (isDryRun) this.#tally.counts.created += batch.length
      else await this.#store(postId, batch)
      listener.done(this.#tally.counts)
    }
  }

  async #store(postId: string, comments: readonly SourceComment[]): Promise<void> {
    const { blog } = this.#options
    const { created, unchanged, refused } = await this.#ask(() =>
      blog.comments.bring(postId, comments, this.#entry.note),
    )
    this.#tally.counts.created += created
    this.#tally.counts.unchanged += unchanged
    for (const { id, reason } of refused)
      this.#tally.failed(`comment ${id} of post ${postId}`, reason)
  }
}

function threadName({ title, link, identifier }: SurveyedThread): string {
  const address = link || identifier
  return title === '' ? address : `"${title}" (${address})`
}

/** Explains why a thread's comments were skipped, and how to fix it. */
function reasonOf(found: FoundPost, thread: SurveyedThread): string {
  const count = `${thread.comments} ${thread.comments === 1 ? 'comment' : 'comments'} skipped`
  const path = oldPath(thread)
  if (found.kind === 'deleted') return `${count}: the post has been deleted`
  if (found.kind === 'several') {
    return `${count}: several posts match this slug; add "/${path}" to the aliases of the right one, and run the import again`
  }
  if (path === '') return `${count}: the thread has no post URL`
  return `${count}: no post matches this URL; import the post or add "/${path}" to its aliases, and run the import again`
}

const atOnce = 1_000
const lowestId = '0'.repeat(26)
/**
 * Shorter comments must also have the same author to count as duplicates, because some old systems stored only the day.
 */
const ownWordsCharsMin = 20

/**
 * Detects comments that are stored under other ids. A Disqus site that was synchronised with WordPress exports the same
 * comments.
 *
 * @param comments - at least one comment of a single post, oldest first.
 * @returns a function that finds a comment's stored id: its own, or that of a comment with the same timestamp (to the
 *   second) and text. Each duplicate is matched only once.
 */
async function twinFinder(
  { ofPost, cursorAt }: Pick<Blog['comments'], 'ofPost' | 'cursorAt'>,
  postId: string,
  comments: readonly SourceComment[],
): Promise<(comment: SourceComment) => string | undefined> {
  const first = comments.at(0)
  const last = comments.at(-1)
  const stored: CommentView[] = []
  const from = `${first?.createdAt.slice(0, 19) ?? ''}Z`
  let cursor: string | null = cursorAt({ id: lowestId, createdAt: from })
  while (cursor !== null) {
    const page: Awaited<ReturnType<typeof ofPost>> = await ofPost(postId, {
      limit: atOnce,
      all: true,
      cursor,
    })
    stored.push(...page.comments)
    const reached = page.comments.at(-1)?.createdAt ?? ''
    cursor = reached.slice(0, 19) > (last?.createdAt.slice(0, 19) ?? '') ? null : page.next
  }
  const ids = new Set(stored.map(({ id }) => id))
  const bySaying = groupBy(stored, sayingOf)
  return (comment) => {
    if (ids.has(comment.id)) return comment.id
    const same = bySaying.get(sayingOf(comment)) ?? []
    const isLong = lettersOf(comment.body).length >= ownWordsCharsMin
    const at = same.findIndex(({ author }) => isLong || author === comment.author)
    return at < 0 ? undefined : same.splice(at, 1)[0]?.id
  }
}

function sayingOf({ createdAt, body }: Pick<CommentView, 'createdAt' | 'body'>): string {
  return `${createdAt.slice(0, 19)} ${lettersOf(body)}`
}

/** Removes punctuation and markup, which differ between both exports. */
function lettersOf(body: string): string {
  return body.replace(/[^\p{L}\p{N}]+/gu, '')
}
