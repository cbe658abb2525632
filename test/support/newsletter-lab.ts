/** Two servers that share a mailing list and take turns at sending, on a virtual clock. */

import { limits } from '../../src/common/limits.ts'
import type { BulkMailer, MailRate } from '../../src/deliveries/mail/mailer.ts'
import { createPostMail } from '../../src/deliveries/mail/subscribers/post-mail.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import type { MemoryRiakKv } from './memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak, recordingLog } from './open-blog.ts'
import { patientClock } from './patient-clock.ts'
import { fakeClock, type FakeClock } from './fake-clock.ts'

export interface NewsletterLab {
  readonly clock: FakeClock
  readonly riak: MemoryRiakKv
  readonly blog: Blog
  readonly other: Blog
  /** In the order in which they get the first post. */
  readonly emails: readonly string[]
  /** The title becomes the subject. @returns the post's id. */
  publish(title: string, body?: string): Promise<string>
  /** Runs rounds, each on a newly started sender and `everyMs` after the last. */
  run(rounds?: number, everyMs?: number): Promise<void>
  /** The reason for a pause, as the second server reads it. */
  pause(): Promise<string | undefined>
}

export async function openNewsletterLab(
  subscribers: number,
  openMailer: () => BulkMailer,
  rate?: MailRate,
): Promise<NewsletterLab> {
  const clock = fakeClock()
  const storeClock = { ...patientClock(), nowMs: clock.nowMs, monotonicMs: clock.monotonicMs }
  const riak = memoryRiak(storeClock)
  const blog = await blogOn(riak, { clock: storeClock })
  const other = await blogOn(riak, { clock: storeClock })
  await blog.newsletter.setEnabled(true, 'ada')
  const emails = Array.from({ length: subscribers }, (_, at) => `r${100 + at}@example.org`)
  for (const email of emails) {
    clock.advance(1)
    await blog.subscribers.importOne({ email, state: 'each', createdMs: undefined })
  }
  let turn = 0
  const nextSender = () =>
    createPostMail({
      blog: turn++ % 2 === 0 ? blog : other,
      clock,
      openMailer,
      rate,
      log: recordingLog(),
      templates: {
        confirmation: () => Promise.reject(new Error('only posts are sent')),
        posts(posts) {
          const subject = posts.map(({ title }) => title).join('+')
          return Promise.resolve((id) => ({ id, blog: 'Blog', subject, text: 'Text' }))
        },
      },
    })
  return {
    clock,
    riak,
    blog,
    other,
    emails,
    async publish(title, body = 'Text') {
      clock.advance(1_001)
      return (await blog.posts.create({ title, body, status: 'published' }, { by: 'ada' })).post.id
    },
    async run(rounds = 1, everyMs = limits.mailRetryMs) {
      for (let round = 0; round < rounds; round++) {
        clock.advance(everyMs)
        await nextSender().once()
      }
    },
    pause: async () => (await other.newsletter.read()).sending?.pause?.reply,
  }
}
