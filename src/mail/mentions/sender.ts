/**
 * Sends webmentions. Every server polls, and the lease holder sends.
 *
 *     each minute ─▶ changed or due posts ─▶ current and former links ─▶ stored as pending ─▶ sent
 *
 * Invariant: pending targets are stored before the first request, so another server can resume after a crash. A target
 * may then be notified twice, which Webmention allows.
 */

import { toBatches, mapConcurrent } from '../../kernel/async.ts'
import { limits } from '../../kernel/limits.ts'
import { systemActors } from '../../kernel/reserved-names.ts'
import type { FetchFailure, PublicWeb } from '../../kernel/ports.ts'
import { sha256 } from '../../kernel/ids.ts'
import { unique } from '../../kernel/text.ts'
import { warnOnError, type JobGroup, type JobRun } from '../../kernel/job-runner.ts'
import type { Clock, Log } from '../../kernel/ports.ts'
import type { Blog, MentionProgress, PostView } from '../../store/blog/blog.ts'

/** The maximum number of targets per post. As many removed links may also be pending. */
const linksMax = 100
/** Retry delays: five minutes, an hour, six hours. */
const retryDelaysMs = [300_000, 3_600_000, 21_600_000]
/** Scans overlap by this much to allow for clock skew and slow writes. */
const overlapMs = 120_000
/** The first scan goes back only this far, because older posts may come from a backup. */
const initialLookbackMs = 600_000

export interface MentionOptions {
  readonly clock: Clock
  readonly log: Log
  readonly blog: Pick<Blog, 'mentions' | 'postScan' | 'health' | 'jobRunner' | 'ring'>
  readonly web: PublicWeb
  /** Whether readers can open the post at this time. */
  readonly isPublic: (post: PostView, nowMs: number) => boolean
  /** Returns a post's URL and its external links. */
  readonly findLinks: (post: PostView) => Promise<{ source: string; links: readonly string[] }>
}

const nothingSent: MentionProgress = { source: '', version: '', links: [], waiting: [], tries: 0 }

const isTransient = ({ isUnreachable, status = 0 }: FetchFailure): boolean =>
  isUnreachable || status === 408 || status === 429 || status >= 500

function withDue(progress: MentionProgress, dueMs: number | undefined): MentionProgress {
  const { source, version, links, waiting, tries } = progress
  return { source, version, links, waiting, tries, ...(dueMs === undefined ? {} : { dueMs }) }
}

export function createMentionSender(options: MentionOptions): JobGroup {
  const { blog, web, isPublic, findLinks, clock, log } = options
  const { mentions } = blog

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
    const version = isShown ? sha256(JSON.stringify([post.title, post.body])) : ''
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
    if (post.startedBy === systemActors.importer || post.carries !== undefined) return
    const stored = await mentions.read(post.id)
    const isNew = post.status === 'published' && Date.parse(post.publishedAt ?? '') >= sinceMs
    if (stored === undefined && !isNew) return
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

  const findPostsToProcess = async (sinceMs: number): Promise<readonly string[]> => {
    let doneMs = await mentions.work.doneMs()
    if (doneMs === 0) {
      doneMs = clock.nowMs() - initialLookbackMs
      await mentions.work.done(doneMs)
    }
    const fromMs = Math.min(doneMs - overlapMs, blog.ring.state().lateSinceMs ?? Infinity)
    const ids = [...(await mentions.due())]
    for await (const changes of blog.postScan.changedSince(Math.max(sinceMs, fromMs))) {
      ids.push(...changes.map(({ id }) => id))
    }
    return unique(ids)
  }

  const pass = async (round: JobRun): Promise<void> => {
    const sinceMs = await mentions.sinceMs()
    if (sinceMs === undefined) return
    // Changes from another data centre arrive late, with their original times.
    const lagsMs = (blog.ring.state().otherCentres ?? []).map(({ ageMs }) => Math.ceil(ageMs))
    const completeMs = clock.nowMs() - Math.min(Math.max(0, ...lagsMs), limits.emailRetryPeriodMs)
    const ids = await findPostsToProcess(sinceMs)
    if (ids.length === 0) return
    // An index query may miss changes during an outage, so the watermark must not advance then.
    const { isSettled } = await blog.health()
    for (const batch of toBatches(ids, limits.storeConcurrency)) {
      for (const { post, isErased } of (await blog.postScan.readMany(batch)).values()) {
        if (round.isOver()) return
        if (isErased !== true) await processPost(post, sinceMs, round)
      }
    }
    if (isSettled) await mentions.work.done(completeMs)
  }

  return blog.jobRunner.define('send-webmentions', {
    async isDue() {
      const sinceMs = await mentions.sinceMs()
      return sinceMs !== undefined && (await findPostsToProcess(sinceMs)).length > 0
    },
    run: pass,
    onError: warnOnError(log, 'sending webmentions failed and will be retried'),
  })
}
