/**
 * Finds published comments with notifications due, and stores readers' notification preferences. Recipients are chosen
 * in `src/mail`.
 */

import { tellField, comments as commentBucket } from '../../../buckets/comments/bucket.ts'
import type { CommentValue } from '../../../buckets/comments/schema.ts'
import { nextClock } from '../../../buckets/lattice.ts'
import { isPublic } from '../../../buckets/post-fields.ts'
import { writeRetractable } from '../../../buckets/retractable.ts'
import {
  byErasure,
  readerObject,
  readerOf,
  readers,
  type ReaderValue,
} from '../../../buckets/subscribers/reader.ts'
import { limits } from '../../kernel/limits.ts'
import { Listeners } from '../../kernel/async.ts'
import type { Answers, MailedComment, ReaderChoices, SharedWork } from '../blog/comment-verbs.ts'
import type { StoreCore } from '../objects/core.ts'
import { postOfKey } from '../objects/keys.ts'
import type { PostAbsence, PostSource } from '../posts/post-source.ts'
import { showComment, type CommentSource } from './comment-source.ts'

/** Maximum number of comments processed per minute. */
const answerMailsMax = 30

export interface AnswersOptions extends StoreCore {
  readonly posts: PostSource
  readonly source: CommentSource
  readonly absence: PostAbsence
  readonly work: SharedWork
}

export interface OwnAnswers extends Answers {
  /** Call after publishing a comment that may require notifications. */
  announce(): void
}

export function openAnswers(options: AnswersOptions): OwnAnswers {
  const listeners = new Listeners()
  const { riak, site, clock, random, cluster, objects, posts, source, absence } = options

  const change = async (
    reader: string,
    make: (known: ReaderValue, clock: number) => ReaderValue,
  ): Promise<ReaderChoices> => {
    const key = readerObject(reader)
    const known: ReaderValue = (await objects.read(readers, key, 'edit'))?.value ?? { schema: 1 }
    const { wants, news, posts = [] } = known
    const clocks = [wants?.clock ?? 0, news?.clock ?? 0, ...posts.map((each) => each.clock)]
    const delta = make(known, nextClock(clock.nowMs(), clocks))
    return showChoices((await objects.mergeInto(readers, key, delta)).value)
  }

  /** @throws StoreError if the comment was not found but may exist. */
  const readComment = async (key: string): Promise<CommentValue | undefined> => {
    const value = await source.read(key, 'edit')
    if (value === undefined) await cluster.assertAbsent(`comment ${key}`)
    return value
  }

  return {
    work: options.work,

    async due() {
      const nowMs = clock.nowMs()
      const { entries } = await riak.queryIndex({
        type: commentBucket.type,
        bucket: site,
        field: tellField,
        // Skip older comments, which were published while the blog was not sending email.
        from: String(Math.max(0, nowMs - limits.letterMsMax)),
        to: String(nowMs),
        maxResults: answerMailsMax,
      })
      return [...new Set(entries.map(({ key }) => key))]
    },

    async read(key) {
      const value = await readComment(key)
      if (value === undefined || showComment(value).status !== 'approved') return undefined
      const postId = postOfKey(key)
      const merged = (await posts.read(postId, 'page'))?.merged
      if (merged === undefined) await absence.assertAbsent(postId)
      const post = merged && merged.post
      if (post === undefined || !isPublic(post, clock.nowMs())) return undefined
      const { parent, moderation } = value
      const answered = parent === null ? undefined : await readComment(`${postId}/${parent}`)
      return {
        comment: showMailed(value),
        publishedMs: moderation.clock,
        answered: answered && showMailed(answered),
        postTitle: post.title,
        mailed: value.mailed,
      }
    },

    async told(key, later) {
      const { atMs = null, mailed } = typeof later === 'number' ? { atMs: later } : (later ?? {})
      await source.update(key, (value) => ({
        ...value,
        tellAtMs: atMs,
        ...(mailed === undefined ? {} : { mailed }),
      }))
    },

    async newsOf(email) {
      const found = await objects.readSource(readers, readerObject(readerOf(email)), 'edit')
      return found?.value?.news?.value ?? { toldMs: 0 }
    },

    async noteNews(email, progress) {
      await change(readerOf(email), (_known, now) => ({
        schema: 1,
        news: { value: progress, clock: now, by: '' },
      }))
    },

    async choicesOf(reader) {
      const found = await objects.readSource(readers, readerObject(reader), 'edit')
      // Missing an opt-out would send the reader another confirmation request.
      if (found === undefined) await cluster.assertAbsent('the preference record of a reader')
      return showChoices(found?.value ?? { schema: 1 })
    },

    async asked(reader) {
      await change(reader, () => ({ schema: 1, askedMs: clock.nowMs() }))
    },

    choose: (reader, choice, postId) =>
      change(reader, (known, now) => {
        const nonce = random.uint32().toString(36)
        const ofPost = known.posts?.find(({ id }) => id === postId)
        const wants = choice === 'mail'
        const isOfPost = choice !== 'none' && postId !== undefined
        return {
          schema: 1,
          ...(choice === 'post'
            ? {}
            : {
                wants: writeRetractable(known.wants, { value: wants, clock: now, by: '' }, nonce),
              }),
          ...(isOfPost
            ? { posts: [writeRetractable(ofPost, { id: postId, wants, clock: now }, nonce)] }
            : {}),
        }
      }),

    onDue: listeners.add,
    announce: listeners.tell,
  }
}

function showMailed(value: CommentValue): MailedComment {
  const { wantsAnswers = false, text } = value
  const reader = text.email === '' ? '' : readerOf(text.email)
  return { ...showComment(value), wantsAnswers, reader, seenOptOut: value.seenOptOut }
}

function showChoices({ wants, askedMs = 0, posts = [] }: ReaderValue): ReaderChoices {
  const stopped = posts.filter((post) => !post.wants)
  return {
    wants: wants?.by === byErasure ? undefined : wants?.value,
    askedMs,
    stopped: new Map(stopped.map(({ id, clock }) => [id, clock])),
  }
}
