/**
 * Sends webmentions.
 *
 *     each minute ─▶ the change follower, and due posts ─▶ current and former links ─▶ stored as pending ─▶ sent
 *
 * Invariant: pending targets are stored before the first request, so another server can resume after a crash. A target
 * may then be notified twice, which Webmention allows.
 */

import {
  hashMentionedContent,
  isSkipped,
  nothingSent,
} from '../../../../buckets/webmentions/bucket.ts'
import { toBatches, mapConcurrent } from '../../../common/concurrency/async.ts'
import { OperationError } from '../../../common/errors.ts'
import { limits } from '../../../common/limits.ts'
import { systemActors } from '../../../common/blog/reserved-names.ts'
import { unique } from '../../../common/encoding/text.ts'
import { warnOnError, type JobGroup, type JobRun } from '../../../common/jobs/job-runner.ts'
import type { Clock, Log, FetchFailure, PublicWeb } from '../../../common/ports.ts'
import type { Blog, MentionProgress, PostView } from '../../../store/blog/blog.ts'

/** The maximum number of targets per post. As many removed links may also be pending. */
const linksMax = 100
/** Retry delays: five minutes, an hour, six hours. */
const retryDelaysMs = [300_000, 3_600_000, 21_600_000]

interface MentionOptions {
  readonly clock: Clock
  readonly log: Log
  readonly blog: Pick<Blog, 'mentions' | 'follower' | 'jobRunner'>
  readonly web: PublicWeb
  /** Whether readers can open the post at this time. */
  readonly isPublic: (post: PostView, nowMs: number) => boolean
  /** Returns a post's URL and its external links. */
  readonly findLinks: (post: PostView) => Promise<{ source: string; links: readonly string[] }>
}

interface Pass {
  /** When sending was enabled. */
  readonly sinceMs: number
  readonly round: JobRun
}

const isTransient = ({ isUnreachable, status = 0 }: FetchFailure): boolean =>
  isUnreachable || status === 408 || status === 429 || status >= 500

function withDue(progress: MentionProgress, dueMs: number | undefined): MentionProgress {
  const { source, version, links, waiting, tries } = progress
  return { source, version, links, waiting, tries, ...(dueMs === undefined ? {} : { dueMs }) }
}

export function createMentionSender(options: MentionOptions): JobGroup {
  const { blog, web, isPublic, findLinks, clock, log } = options
  const { mentions } = blog
  const failedItems = blog.jobRunner.failedItems('send-webmentions')

  /** When a scheduled post will be public. */
  const scheduledMs = (post: PostView, nowMs: number): number | undefined => {
    const isScheduled = post.status === 'published' && !isPublic(post, nowMs)
    return isScheduled ? Date.parse(post.publishedAt ?? '') : undefined
  }

  /** Computes the pending targets after the post's latest change. */
  const planMentions = async (
    post: PostView,
    before: MentionProgress,
  ): Promise<MentionProgress> => {
    // A mention would reveal the unlisted URL.
    if (post.unlisted === true && post.status === 'published') {
      return withDue({ ...before, waiting: [] }, undefined)
    }
    const nowMs = clock.nowMs()
    const isShown = isPublic(post, nowMs)
    const version = isShown ? hashMentionedContent(post) : ''
    const isSame = version === before.version
    if (isSame && before.waiting.length > 0) return before
    if (isSame) return withDue(before, scheduledMs(post, nowMs))
    const current = isShown ? await findLinks(post) : nothingSent
    const links = current.links.slice(0, linksMax)
    const former = [...before.links, ...before.waiting]
    const waiting = unique([...links, ...former]).slice(0, 2 * linksMax)
    // Keep the post's old URL: it redirects, and receivers have stored it.
    const source = former.length > 0 ? before.source : current.source
    const dueMs = waiting.length > 0 ? nowMs : scheduledMs(post, nowMs)
    return withDue({ source, version, links, waiting, tries: 0 }, dueMs)
  }

  /** @returns the targets to retry. */
  const send = async (progress: MentionProgress, round: JobRun): Promise<readonly string[]> => {
    const { sendWebmention } = await import('./send-webmention.ts')
    const { source, waiting, tries } = progress
    const remaining = await mapConcurrent(waiting, limits.mentionConcurrency, async (target) => {
      if (round.isOver()) return [target]
      const outcome = await sendWebmention(web, { source, target }, round.signal)
      if (outcome === 'told') log.write('info', 'a webmention was sent', { source, target })
      if (typeof outcome === 'string') return []
      if (isTransient(outcome) && tries < retryDelaysMs.length) return [target]
      log.write('info', 'a webmention was not sent', { source, target, reason: outcome.reason })
      return []
    })
    return remaining.flat()
  }

  const processPost = async (post: PostView, sinceMs: number, round: JobRun): Promise<void> => {
    // Confirming a post does not change its clock, so the follower would not deliver it again.
    if (post.isUnconfirmed === true)
      throw new OperationError('BLOG_UNSETTLED', `the replicas of post ${post.id} are unreachable`)
    if (post.startedBy === systemActors.importer || post.carries !== undefined) return
    const stored = await mentions.read(post.id)
    const isNew = post.status === 'published' && Date.parse(post.publishedAt ?? '') >= sinceMs
    if ((stored === undefined || isSkipped(stored)) && !isNew) return
    const before = stored ?? nothingSent
    const progress = await planMentions(post, before)
    const { version, dueMs, waiting } = progress
    if (version !== before.version || dueMs !== before.dueMs)
      await mentions.write(post.id, progress)
    if (waiting.length === 0 || (dueMs ?? 0) > clock.nowMs()) return
    const remaining = await send(progress, round)
    const nowMs = clock.nowMs()
    const isInterrupted = round.isOver()
    const retryAtMs = isInterrupted ? nowMs : nowMs + (retryDelaysMs[progress.tries] ?? 0)
    const next = {
      ...progress,
      waiting: remaining,
      tries: progress.tries + (isInterrupted ? 0 : 1),
    }
    await mentions.write(
      post.id,
      withDue(next, remaining.length > 0 ? retryAtMs : scheduledMs(post, nowMs)),
    )
  }

  /** @returns false if the run was interrupted. */
  const processPosts = async (ids: readonly string[], { sinceMs, round }: Pass) => {
    const failedKeys: string[] = []
    for (const batch of toBatches(unique(ids), limits.storeConcurrency)) {
      for (const post of await Promise.all(batch.map((id) => mentions.readPost(id)))) {
        if (round.isOver()) return false
        if (post === undefined) continue
        const work = () => processPost(post, sinceMs, round).then(() => true)
        if ((await failedItems.attempt(post.id, work)) === undefined) failedKeys.push(post.id)
      }
    }
    return { failedKeys }
  }

  let current: Pass
  let floorMs = 0
  const subscription = blog.follower.follow({
    types: ['posts'],
    checkpoint: blog.follower.storedCheckpoint('mentions/posts'),
    notBeforeMs: () => Promise.resolve(Math.max(current.sinceMs, floorMs)),
    handle: ({ changes }) =>
      processPosts(
        changes.map(({ key }) => key),
        current,
      ),
  })

  return blog.jobRunner.define('send-webmentions', {
    async isDue() {
      if ((await mentions.sinceMs()) === undefined) return false
      // `floorMs` releases the lease when it first stores its result, so it must run before the lease is taken.
      floorMs = await mentions.floorMs()
      return true
    },
    async run(round) {
      const sinceMs = await mentions.sinceMs()
      if (sinceMs === undefined) return
      current = { sinceMs, round }
      await subscription.catchUp()
      await processPosts(await mentions.due(), current)
    },
    onError: warnOnError(blog.jobRunner, log, 'sending webmentions failed and will be retried'),
  })
}
