import { beforeEach, describe, expect, test, vi } from 'vitest'

import { limits } from '../../../src/kernel/limits.ts'
import type { EmailMessage } from '../../../src/mail/email-message.ts'
import { createCommentMail, moderatorEmailIntervalMs } from '../../../src/mail/comment-mail.ts'
import { EmailDeferred, EmailRejected } from '../../../src/mail/mailer.ts'
import type { JobGroup } from '../../../src/kernel/job-runner.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak, recordingLog } from '../../support/open-blog.ts'
import { uncheckedRecord } from '../../support/spam-checks.ts'
import { createVirtualClock, type VirtualClock } from '../../support/virtual-clock.ts'

interface Sent extends EmailMessage {
  readonly to: string
}

const password = 'a good long password'

let clock: VirtualClock
let riak: MemoryRiakKv
let blog: Blog
let mail: JobGroup
let sent: Sent[]
let isDown: boolean
/** The SMTP error to return for each recipient. */
const failures = new Map<string, Error>()
let postId: string

const createWorker = (target: Blog): JobGroup =>
  createCommentMail({
    blog: target,
    mailer: {
      send(message, to) {
        const failure = failures.get(to)
        if (failure !== undefined) return Promise.reject(failure)
        if (isDown) return Promise.reject(new Error('421 try later'))
        sent.push({ ...message, to })
        return Promise.resolve()
      },
      verify: () => Promise.resolve(),
    },
    url: 'https://blog.example',
    clock,
    log: recordingLog(),
  })

async function comment(body: string, verdict: 'pending' | 'approved' = 'pending'): Promise<string> {
  const input = { author: 'Mara', body }
  const check = uncheckedRecord(clock.nowMs())
  const added = await blog.comments.add(postId, input, { verdict, check })
  return added!.comment.id
}

async function pollAfter(ms: number, by: JobGroup = mail): Promise<void> {
  clock.advance(ms)
  await by.once()
}

beforeEach(async () => {
  clock = createVirtualClock()
  riak = memoryRiak(clock)
  blog = await blogOn(riak, { clock })
  sent = []
  isDown = false
  failures.clear()
  mail = createWorker(blog)
  const { authors } = blog
  await authors.add({ name: 'ann', role: 'admin', email: 'ann@blog.example', password }, 'tests')
  await authors.add({ name: 'ben', role: 'editor', password }, 'tests')
  await authors.add({ name: 'invited', role: 'editor', email: 'invited@blog.example' }, 'tests')
  await authors.add({ name: 'cho', role: 'author', email: 'cho@blog.example', password }, 'tests')
  const bread = { title: 'Bread', status: 'published' } as const
  postId = (await blog.posts.create(bread, { by: 'ann' })).post.id
  await comment('Older than the first look.')
  await pollAfter(limits.mailPollMs)
})

describe('the moderator notification', () => {
  test('sends the comment text to moderators with an email address within two minutes', async () => {
    await comment('More salt!\nReally.')
    await pollAfter(limits.mailPollMs)
    expect(sent).toHaveLength(1)
    expect(sent[0]).toMatchObject({
      to: 'ann@blog.example',
      subject: '1 comment awaiting moderation: Ringpost',
    })
    expect(sent[0]?.text).toMatch(
      /^Mara on “Bread”:\n> More salt!\n> Really\.\n\(awaiting moderation\)\n/,
    )
    expect(sent[0]?.text).not.toContain('Older')
  })

  test('includes each comment once and respects the minimum interval', async () => {
    await comment('One.')
    await pollAfter(limits.mailPollMs)
    await comment('Two.')
    await pollAfter(limits.mailPollMs)
    expect(sent).toHaveLength(1)
    await pollAfter(moderatorEmailIntervalMs)
    expect(sent).toHaveLength(2)
    expect(sent[1]?.text).toContain('> Two.')
    expect(sent[1]?.text).not.toContain('> One.')
    await pollAfter(moderatorEmailIntervalMs)
    expect(sent).toHaveLength(2)
  })

  test('costs two queries and one read per idle poll', async () => {
    for (let count = 0; count < 30; count++) await comment(`Word ${count}.`, 'approved')
    await pollAfter(limits.mailPollMs)
    clock.advance(moderatorEmailIntervalMs)
    const before = riak.counts()
    await mail.once()
    const after = riak.counts()
    expect(after['queryIndex']! - before['queryIndex']!).toBe(2)
    expect(after['get']! - before['get']!).toBe(1)
  })

  test('is retried until the mail server accepts it', async () => {
    isDown = true
    await comment('One.')
    await pollAfter(limits.mailPollMs)
    isDown = false
    await pollAfter(limits.mailRetryMs)
    expect(sent.map(({ text }) => text.includes('> One.'))).toEqual([true])
  })

  test('is retried with the same id for a deferred moderator only', async () => {
    await blog.authors.add(
      { name: 'dee', role: 'admin', email: 'dee@blog.example', password },
      'tests',
    )
    await comment('One.')
    failures.set('dee@blog.example', new EmailDeferred('451 greylisted'))
    await pollAfter(limits.mailPollMs)
    await comment('Two.')
    // The watermarks are shared between servers.
    const other = createWorker(await blogOn(riak, { clock }))
    await pollAfter(limits.mailRetryMs, other)
    failures.clear()
    await pollAfter(2 * limits.mailRetryMs, other)
    const sentTo = (to: string) => sent.filter((message) => message.to === `${to}@blog.example`)
    expect(sentTo('ann').map(({ text }) => /> (One|Two)/.exec(text)?.[1])).toEqual(['One', 'Two'])
    expect(sentTo('dee').map(({ id }) => id)).toEqual([sentTo('ann')[0]?.id])
  })

  test('is not retried for a rejected address', async () => {
    await comment('One.')
    failures.set('ann@blog.example', new EmailRejected('550 no such user'))
    await pollAfter(limits.mailPollMs)
    failures.clear()
    await pollAfter(moderatorEmailIntervalMs)
    expect(sent).toEqual([])
    await comment('Two.')
    await pollAfter(moderatorEmailIntervalMs)
    expect(sent[0]?.text).not.toContain('One.')
  })

  test('is not lost when an outage hides the watermark', async () => {
    await comment('One.')
    const { moderationEmailJob } = blog
    const withoutNodes = createWorker({
      ...blog,
      moderationEmailJob: {
        ...moderationEmailJob,
        doneMs: () => Promise.resolve(0),
        done: (ms) => moderationEmailJob.done(ms),
      },
      health: () => Promise.resolve({ answers: true, isSettled: false }),
    })
    await pollAfter(limits.mailPollMs, withoutNodes)
    await pollAfter(limits.mailPollMs)
    expect(sent).toHaveLength(1)
  })

  test('is sent by only one of several servers', async () => {
    const other = createWorker(await blogOn(riak, { clock }))
    await comment('One.')
    await pollAfter(limits.mailPollMs)
    await pollAfter(limits.mailPollMs, other)
    expect(sent).toHaveLength(1)
  })

  test('links to automatically approved comments and omits moderated ones', async () => {
    const id = await comment('Fine.', 'approved')
    const seen = await comment('Seen.')
    await blog.comments.moderate(seen, 'approved', 'ann')
    await pollAfter(limits.mailPollMs)
    expect(sent[0]?.subject).toBe('1 new comment: Ringpost')
    expect(sent[0]?.text).toContain(`https://blog.example/posts/${postId}/comments/${id}`)
    expect(sent[0]?.text).not.toContain('Seen.')
  })
})

test.each([
  [false, 0],
  [true, 1],
])('with a lagging data centre (unreachable: %s), %i emails are sent', async (isSilent, count) => {
  const otherCentres = [{ name: 'south', ageMs: 120_000, isSilent }]
  vi.spyOn(blog.ring, 'state').mockReturnValue({ isSettled: true, otherCentres })
  await comment('One.')
  await pollAfter(limits.mailPollMs)
  expect(sent).toHaveLength(count)
  await pollAfter(120_000)
  expect(sent).toHaveLength(1)
})
