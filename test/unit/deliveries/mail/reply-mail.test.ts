import { beforeEach, describe, expect, test, vi } from 'vitest'

import { hashEmail } from '../../../../buckets/subscribers/reader.ts'
import { createReplyEmails } from '../../../../src/web/http/comments/reply-emails.ts'
import { decryptMailKey } from '../../../../src/web/http/comments/mail-link.ts'
import { limits } from '../../../../src/common/limits.ts'
import {
  createReplyMail,
  replyEmailsPerHour,
  replyRateWindowMs,
} from '../../../../src/deliveries/mail/reply-mail.ts'
import type { EmailMessage } from '../../../../src/deliveries/mail/email-message.ts'
import {
  EmailDeferred,
  EmailRejected,
  smtpReplyTimeoutMs,
} from '../../../../src/deliveries/mail/mailer.ts'
import { stopGraceMs, type JobGroup } from '../../../../src/common/jobs/job-runner.ts'
import type { Blog, ReaderChoice } from '../../../../src/store/blog/blog.ts'
import { unsettled } from '../../../../src/store/objects/cluster-state.ts'
import { corruptObject } from '../../../support/corrupt-object.ts'
import type { MemoryRiakKv } from '../../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../support/open-blog.ts'
import { uncheckedRecord } from '../../../support/spam-checks.ts'
import { fakeClock, type FakeClock } from '../../../support/fake-clock.ts'

const secret = 'a secret of tests'
const ana = 'ana@example.org'
const ben = 'ben@example.org'

interface Sent extends EmailMessage {
  readonly to: string
}

let clock: FakeClock
let riak: MemoryRiakKv
let blog: Blog
let mail: JobGroup
let sent: Sent[]
let isDown: boolean
let isHanging: boolean
/** How long the mail server takes per email. */
let slownessMs: number
/** The SMTP error to return for each recipient. */
const failures = new Map<string, Error>()
let tries: number
let postId: string

const createWorker = (target: Blog): JobGroup =>
  createReplyMail({
    notifications: target.replyNotifications,
    templates: createReplyEmails({ blog: target, url: 'https://blog.example', secret }),
    mailer: {
      send(message, to, signal) {
        tries += 1
        clock.advance(slownessMs)
        if (isHanging) {
          return new Promise((_, reject) => {
            const onAbort = (): void => {
              reject(new EmailDeferred('aborted'))
            }
            signal?.addEventListener('abort', onAbort)
          })
        }
        const failure = isDown ? new Error('connect ECONNREFUSED') : failures.get(to)
        if (failure !== undefined) return Promise.reject(failure)
        sent.push({ ...message, to })
        return Promise.resolve()
      },
      verify: () => Promise.resolve(),
    },
    clock,
    jobRunner: target.jobRunner,
    log: recordingLog(),
  })

interface CommentOptions {
  readonly email?: string
  readonly parent?: string
  readonly wantsAnswers?: boolean
  readonly verdict?: 'approved' | 'pending' | 'spam'
}

let commentCount = 0

async function comment(options: CommentOptions = {}): Promise<string> {
  const { email = '', parent = null, wantsAnswers = false, verdict = 'approved' } = options
  const input = {
    author: email.split('@')[0] || 'Somebody',
    email,
    body: `Word ${++commentCount}`,
    parent,
  }
  const check = uncheckedRecord(clock.nowMs())
  const added = await blog.comments.add(postId, input, { verdict, check, wantsAnswers })
  return added!.comment.id
}

/** Advances one poll interval and returns the emails sent. */
async function nextMails(by: JobGroup = mail): Promise<readonly Sent[]> {
  sent = []
  clock.advance(limits.mailPollMs)
  await by.once()
  return sent
}

/** Follows the link in an email and submits a choice. */
async function choose(message: EmailMessage | undefined, choice: ReaderChoice): Promise<void> {
  const key = new URL(message!.leave!).searchParams.get('key')!
  const { reader, commentId } = decryptMailKey(key, secret)!
  clock.advance(1_000)
  await blog.replyNotifications.choose(
    reader,
    choice,
    (await blog.comments.read(commentId))?.postId,
  )
}

/** Adds a comment by Ana and confirms her address. */
async function addConfirmedComment(): Promise<string> {
  const id = await comment({ email: ana, wantsAnswers: true })
  await choose((await nextMails())[0], 'mail')
  return id
}

const subjects = (messages: readonly Sent[]): readonly string[] =>
  messages.map(({ to, subject }) => `${to}: ${subject}`)

const notification = `${ana}: ben replied to your comment on “Bread”`
const confirmation = `${ana}: Confirm email notifications for replies to your comments`

beforeEach(async () => {
  clock = fakeClock()
  riak = memoryRiak(clock)
  blog = await blogOn(riak, { clock })
  isDown = false
  isHanging = false
  slownessMs = 0
  failures.clear()
  tries = 0
  mail = createWorker(blog)
  const bread = { title: 'Bread', status: 'published' } as const
  postId = (await blog.posts.create(bread, { by: 'ann' })).post.id
})

describe('an unconfirmed commenter', () => {
  test('gets one confirmation email without the comment text, and no notifications', async () => {
    const parent = await comment({ email: ana, wantsAnswers: true })
    const messages = await nextMails()
    expect(subjects(messages)).toEqual([confirmation])
    expect(messages[0]?.text).not.toContain('Word')
    expect(messages[0]?.text).toContain(`https://blog.example/posts/${postId}/comments/${parent}`)
    await comment({ email: ben, parent })
    expect(await nextMails()).toEqual([])
  })

  test.each<[ReaderChoice, string[]]>([
    ['mail', [notification]],
    ['none', []],
  ])('chooses “%s” hours after a reply, and is then sent %j', async (choice, expected) => {
    const parent = await comment({ email: ana, wantsAnswers: true })
    const [request] = await nextMails()
    await comment({ email: ben, parent })
    for (let minute = 0; minute < 200; minute++) expect(await nextMails()).toEqual([])
    await choose(request, choice)
    expect(subjects(await nextMails())).toEqual(expected)
    clock.advance(limits.replyConfirmationIntervalMs)
    expect(await nextMails()).toEqual([])
    expect(await blog.replyNotifications.due()).toEqual([])
  })

  test('gets at most one confirmation email a day', async () => {
    for (let count = 0; count < 5; count++) await comment({ email: ana, wantsAnswers: true })
    expect(await nextMails()).toHaveLength(1)
    await comment({ email: 'Ana@Example.org', wantsAnswers: true })
    expect(await nextMails()).toEqual([])
    clock.advance(limits.replyConfirmationIntervalMs)
    await comment({ email: ana, wantsAnswers: true })
    expect(await nextMails()).toHaveLength(1)
  })

  test('gets no email until the comment is approved', async () => {
    await comment({ email: ana, wantsAnswers: true, verdict: 'spam' })
    const id = await comment({ email: ana, wantsAnswers: true, verdict: 'pending' })
    expect(await nextMails()).toEqual([])
    await blog.comments.moderate(id, 'approved', 'ann')
    expect(subjects(await nextMails())).toEqual([confirmation])
  })

  test('gets no further confirmation emails after declining', async () => {
    await comment({ email: ana, wantsAnswers: true })
    await choose((await nextMails())[0], 'none')
    clock.advance(limits.replyConfirmationIntervalMs)
    await comment({ email: ana, wantsAnswers: true })
    expect(await nextMails()).toEqual([])
  })
})

describe('a reply notification', () => {
  test('is sent once to a confirmed address, with the reply and a link', async () => {
    const parent = await addConfirmedComment()
    const id = await comment({ email: ben, parent })
    const messages = await nextMails()
    expect(subjects(messages)).toEqual([notification])
    expect(messages[0]?.text).toContain(
      `> Word ${commentCount}\n\nhttps://blog.example/posts/${postId}`,
    )
    expect(messages[0]?.id).toBe(`answer.${id}`)
    expect(messages[0]?.text).not.toContain(ben)
    expect(await nextMails()).toEqual([])
  })

  test('uses the blog’s language', async () => {
    const parent = await addConfirmedComment()
    await blog.changeSettings({ language: 'de' }, 'ann')
    await comment({ email: ben, parent })
    expect(subjects(await nextMails())).toEqual([
      `${ana}: ben hat auf deinen Kommentar zu „Bread“ geantwortet`,
    ])
  })

  test('is sent only when a pending reply is first approved', async () => {
    const parent = await addConfirmedComment()
    const id = await comment({ email: ben, parent, verdict: 'pending' })
    expect(await nextMails()).toEqual([])
    await blog.comments.moderate(id, 'approved', 'ann')
    expect(subjects(await nextMails())).toEqual([notification])
    // Restoring a deleted reply does not notify again.
    await blog.comments.moderate(id, 'deleted', 'ann')
    await blog.comments.moderate(id, 'approved', 'ann')
    expect(await nextMails()).toEqual([])
  })

  test('is not sent for spam, self-replies, deleted parents or without opt-in', async () => {
    const parent = await addConfirmedComment()
    const quiet = await comment({ email: ana })
    await comment({ email: ben, parent, verdict: 'spam' })
    await comment({ email: 'ANA@example.org', parent })
    await comment({ email: ben, parent: quiet })
    expect(await nextMails()).toEqual([])
    await blog.comments.moderate(parent, 'deleted', 'ann')
    await comment({ email: ben, parent })
    expect(await nextMails()).toEqual([])
  })

  test('needs no second confirmation under another post', async () => {
    await addConfirmedComment()
    const cake = { title: 'Cake', status: 'published' } as const
    postId = (await blog.posts.create(cake, { by: 'ann' })).post.id
    const parent = await comment({ email: ana, wantsAnswers: true })
    await comment({ email: ben, parent })
    expect(subjects(await nextMails())).toEqual([`${ana}: ben replied to your comment on “Cake”`])
  })

  test('is not sent after opting out of a post, until the reader opts in again', async () => {
    const parent = await addConfirmedComment()
    await comment({ email: ben, parent })
    await choose((await nextMails())[0], 'post')
    await comment({ email: ben, parent })
    expect(await nextMails()).toEqual([])
    const again = await comment({ email: ana, wantsAnswers: true })
    await comment({ email: ben, parent: again })
    expect(await nextMails()).toHaveLength(1)
  })

  test('respects a per-post opt-out, even one stored by a server with a slow clock', async () => {
    const parent = await addConfirmedComment()
    const { reader } = (await blog.replyNotifications.read(await keyOfLatest()))!.comment
    clock.advance(60_000)
    const second = await comment({ email: ana, parent, wantsAnswers: true })
    const slow = await blogOn(riak, { clock: { ...clock, nowMs: () => clock.nowMs() - 3_600_000 } })
    await slow.replyNotifications.choose(reader, 'post', postId)
    await comment({ email: ben, parent: second })
    expect(await nextMails()).toEqual([])
  })

  test('is not sent after opting out of all email', async () => {
    const parent = await addConfirmedComment()
    await comment({ email: ben, parent })
    await choose((await nextMails())[0], 'none')
    const later = await comment({ email: ana, wantsAnswers: true })
    await comment({ email: ben, parent })
    await comment({ email: ben, parent: later })
    expect(await nextMails()).toEqual([])
  })

  test('is delayed beyond ten emails per recipient and hour', async () => {
    const parent = await addConfirmedComment()
    const count = replyEmailsPerHour + 3
    for (let at = 0; at < count; at++) await comment({ email: ben, parent })
    expect(await nextMails()).toHaveLength(replyEmailsPerHour)
    expect(await nextMails()).toEqual([])
    clock.advance(replyRateWindowMs)
    expect(await nextMails()).toHaveLength(3)
  })

  test('does not count towards that limit while the mail server defers it', async () => {
    const parent = await addConfirmedComment()
    for (let at = 0; at < replyEmailsPerHour; at++) await comment({ email: ben, parent })
    failures.set(ana, new EmailDeferred('451 greylisted'))
    expect(await nextMails()).toEqual([])
    failures.clear()
    clock.advance(limits.mailRetryMs)
    expect(await nextMails()).toHaveLength(replyEmailsPerHour)
  })
})

describe('reply email delivery', () => {
  test('sends exactly once after a mail server outage', async () => {
    const parent = await addConfirmedComment()
    await comment({ email: ben, parent })
    isDown = true
    expect(await nextMails()).toEqual([])
    isDown = false
    clock.advance(limits.mailRetryMs)
    expect(subjects(await nextMails())).toEqual([notification])
    expect(await nextMails()).toEqual([])
  })

  test('aborts a hanging send at shutdown, and the next server retries it', async () => {
    await comment({ email: ana, wantsAnswers: true })
    isHanging = true
    const sending = nextMails()
    await vi.waitFor(() => expect(tries).toBe(1))
    const stopping = mail.stop()
    clock.advance(stopGraceMs)
    await Promise.all([sending, stopping])
    isHanging = false
    clock.advance(limits.mailRetryMs)
    expect(subjects(await nextMails(createWorker(blog)))).toEqual([confirmation])
  })

  test('retries a deferred email (451) without repeating the comment’s other email', async () => {
    const parent = await addConfirmedComment()
    await comment({ email: ben, parent, wantsAnswers: true })
    failures.set(ben, new EmailDeferred('451 greylisted'))
    expect(subjects(await nextMails())).toEqual([notification])
    expect(await nextMails()).toEqual([])
    failures.clear()
    clock.advance(limits.mailRetryMs)
    expect(subjects(await nextMails())).toEqual([confirmation.replace(ana, ben)])
    clock.advance(limits.mailRetryMs)
    expect(await nextMails()).toEqual([])
  })

  test('backs off on repeated deferrals and gives up after five days', async () => {
    await comment({ email: ana, wantsAnswers: true })
    failures.set(ana, new EmailDeferred('the connection ended'))
    for (let minute = 0; minute < 6 * 60; minute++) await nextMails()
    expect(tries).toBeLessThan(8)
    clock.advance(limits.emailRetryPeriodMs)
    failures.clear()
    expect(await nextMails()).toEqual([])
  })

  test('does not retry immediately after a ten-minute attempt fails', async () => {
    await comment({ email: ana, wantsAnswers: true })
    failures.set(ana, new EmailDeferred('the connection ended'))
    slownessMs = smtpReplyTimeoutMs
    await nextMails()
    for (let minute = 0; minute < 9; minute++) await nextMails()
    expect(tries).toBe(1)
  })

  test('retries an email rejected because of the sender’s quota', async () => {
    await comment({ email: ana, wantsAnswers: true })
    failures.set(ana, new EmailRejected('550 5.4.5 Quota used up'))
    await nextMails()
    failures.clear()
    clock.advance(limits.mailRetryMs)
    expect(await nextMails()).toHaveLength(1)
  })

  test('does not retry an email to an unknown mailbox (550)', async () => {
    const parent = await addConfirmedComment()
    await comment({ email: ben, parent, wantsAnswers: true })
    for (const each of [ana, ben]) failures.set(each, new EmailRejected('550 no such user'))
    tries = 0
    await nextMails()
    failures.clear()
    for (let day = 0; day < 6; day++) {
      clock.advance(limits.emailRetryPeriodMs / 5)
      expect(await nextMails()).toEqual([])
    }
    expect(tries).toBe(2)
  })
})

test('comments older than the retry period trigger no email', async () => {
  const parent = await comment({ email: ana, wantsAnswers: true })
  await comment({ email: ben, parent })
  clock.advance(2 * limits.emailRetryPeriodMs)
  expect(await nextMails()).toEqual([])
})

test('a reply is emailed to a commenter whose confirmation arrives after a partition', async () => {
  const parent = await comment({ email: ana, wantsAnswers: true })
  const [request] = await nextMails()
  const mayBeStale = vi.spyOn(blog.replyNotifications, 'mayBeStale').mockReturnValue(true)
  await comment({ email: ben, parent })
  expect(await nextMails()).toEqual([])
  await choose(request, 'mail')
  mayBeStale.mockRestore()
  clock.advance(limits.mailRetryMs)
  expect(subjects(await nextMails())).toEqual([notification])
})

test('a reply is emailed although a stale read showed it as unpublished', async () => {
  await comment({ email: ben, parent: await addConfirmedComment() })
  vi.spyOn(blog.replyNotifications, 'mayBeStale').mockReturnValue(true)
  vi.spyOn(blog.replyNotifications, 'read').mockResolvedValueOnce(undefined)
  expect(await nextMails()).toEqual([])
  clock.advance(limits.mailRetryMs)
  expect(subjects(await nextMails())).toEqual([notification])
})

test('unreachable preferences delay only the emails to that commenter', async () => {
  const parent = await addConfirmedComment()
  const readChoices = blog.replyNotifications.readChoices.bind(blog.replyNotifications)
  const unreachable = vi
    .spyOn(blog.replyNotifications, 'readChoices')
    .mockImplementation((reader) =>
      reader === hashEmail(ben) ? Promise.reject(unsettled('a record')) : readChoices(reader),
    )
  const id = await comment({ email: ben, parent, wantsAnswers: true })
  clock.advance(1_000)
  await comment({ email: ben, parent })
  expect(subjects(await nextMails())).toEqual([notification, notification])
  expect(await nextMails()).toEqual([])
  const failed = blog.jobRunner.failedItems('email-replies')
  expect(failed.list()).toMatchObject([{ key: `${postId}/${id}` }])
  unreachable.mockRestore()
  clock.advance(limits.mailRetryMs)
  expect(await nextMails()).toMatchObject([{ to: ben }])
  expect(failed.list()).toEqual([])
})

test('a full batch of unreadable comments does not block later reply emails', async () => {
  const parent = await addConfirmedComment()
  for (let count = 0; count < 30; count++)
    await corruptObject(riak, 'comments', `${postId}/${await comment({ parent })}`)
  clock.advance(1_000)
  await comment({ email: ben, parent })
  await nextMails()
  expect(subjects(await nextMails())).toEqual([notification])
})

test('only one of several servers sends a reply notification', async () => {
  const parent = await addConfirmedComment()
  const other = createWorker(await blogOn(riak, { clock }))
  await comment({ email: ben, parent })
  expect(await nextMails(other)).toHaveLength(1)
  expect(await nextMails()).toEqual([])
})

test('erasing a person removes their email preferences', async () => {
  await addConfirmedComment()
  const { reader } = (await blog.replyNotifications.read(await keyOfLatest()))!.comment
  expect((await blog.replyNotifications.readChoices(reader)).wants).toBe(true)
  await blog.erasures.erase({ kind: 'person', id: ana }, 'ann')
  expect((await blog.replyNotifications.readChoices(reader)).wants).toBeUndefined()
})

test('markSent with a timestamp schedules a retry for that time', async () => {
  await comment({ email: ana, wantsAnswers: true })
  const key = await keyOfLatest()
  await blog.replyNotifications.markSent(key, clock.nowMs() + 1_000)
  expect(await blog.replyNotifications.due()).toEqual([])
  clock.advance(1_000)
  expect(await blog.replyNotifications.due()).toEqual([key])
})

async function keyOfLatest(): Promise<string> {
  const { comments } = await blog.comments.queue({ status: 'approved', limit: 1 })
  return `${postId}/${comments[0]?.id}`
}
