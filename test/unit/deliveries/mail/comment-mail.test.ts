import { beforeEach, describe, expect, test, vi } from 'vitest'

import { newComment } from '../../../../buckets/comments/bucket.ts'
import { hashEmail, readerObjectKey, readers } from '../../../../buckets/subscribers/reader.ts'
import { derivedId } from '../../../../src/common/encoding/ids.ts'
import { systemActors } from '../../../../src/common/blog/reserved-names.ts'
import { limits } from '../../../../src/common/limits.ts'
import type { EmailMessage } from '../../../../src/deliveries/mail/email-message.ts'
import {
  createCommentMail,
  moderatorEmailIntervalMs,
} from '../../../../src/deliveries/mail/comment-mail.ts'
import { EmailDeferred, EmailRejected } from '../../../../src/deliveries/mail/mailer.ts'
import type { JobGroup } from '../../../../src/common/jobs/job-runner.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { ClusterState } from '../../../../src/store/objects/cluster-state.ts'
import { changeProfile } from '../../../support/change-account.ts'
import { corruptObject } from '../../../support/corrupt-object.ts'
import type { MemoryRiakKv } from '../../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../support/open-blog.ts'
import { uncheckedRecord } from '../../../support/spam-checks.ts'
import { fakeClock, type FakeClock } from '../../../support/fake-clock.ts'

interface Sent extends EmailMessage {
  readonly to: string
}

const hourMs = 3_600_000
const password = 'a good long password'

let clock: FakeClock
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

/** Stores a comment that arrives now with an earlier time, as after a partition or from a slow clock. */
async function commentAt(atMs: number, body: string): Promise<void> {
  const other = await blogOn(riak, { clock: { ...clock, nowMs: () => atMs } })
  const options = { verdict: 'pending', postIsKnown: true } as const
  await other.comments.add(postId, { author: 'Mara', body }, options)
}

const listQuotes = (): readonly string[] =>
  sent.flatMap(({ text }) => text.match(/(?<=^> ).*/gm) ?? [])

async function pollAfter(ms: number, by: JobGroup = mail): Promise<void> {
  clock.advance(ms)
  await by.once()
}

beforeEach(async () => {
  clock = fakeClock()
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

  test('costs one query each for comments and submissions, and reads no comments per idle poll', async () => {
    for (let count = 0; count < 30; count++) await comment(`Word ${count}.`, 'approved')
    await pollAfter(limits.mailPollMs)
    await pollAfter(moderatorEmailIntervalMs)
    const get = vi.spyOn(riak, 'get')
    const before = riak.counts()
    await mail.once()
    const after = riak.counts()
    expect(after['queryIndex']! - before['queryIndex']!).toBe(2)
    expect(new Set(get.mock.calls.map(([{ key }]) => key))).toEqual(
      new Set(['mail/lease', 'mail/comments']),
    )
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
    // Each moderator's progress is shared between servers.
    const other = createWorker(await blogOn(riak, { clock }))
    await pollAfter(limits.mailRetryMs, other)
    failures.clear()
    await pollAfter(2 * limits.mailRetryMs, other)
    const sentTo = (to: string) => sent.filter((message) => message.to === `${to}@blog.example`)
    expect(sentTo('ann').map(({ text }) => /> (One|Two)/.exec(text)?.[1])).toEqual(['One', 'Two'])
    expect(sentTo('dee').map(({ id }) => id)).toEqual([sentTo('ann')[0]?.id])
  })

  test('reaches the other moderators while an account is corrupt, and reaches its owner after the repair', async () => {
    await changeProfile(blog, 'ben', { email: 'ben@blog.example' })
    const repair = await corruptObject(riak, 'authors', 'ann')
    await comment('One.')
    await pollAfter(limits.mailPollMs)
    expect(blog.jobRunner.failedItems('email-moderators').list()).toMatchObject([{ key: 'ann' }])
    await repair()
    await pollAfter(moderatorEmailIntervalMs)
    expect(sent.map(({ to }) => to)).toEqual(['ben@blog.example', 'ann@blog.example'])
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

  test('is not lost when an outage hides the time of the first poll', async () => {
    await comment('One.')
    const other = await blogOn(riak, { clock })
    vi.spyOn(other.jobRunner.lease('email-moderators'), 'doneMs').mockResolvedValue(0)
    const done = vi.spyOn(other.jobRunner.lease('email-moderators'), 'done')
    const phase = vi.spyOn(ClusterState.prototype, 'phase').mockReturnValue('degraded')
    await pollAfter(limits.mailPollMs, createWorker(other))
    phase.mockRestore()
    expect(done).not.toHaveBeenCalled()
    await pollAfter(limits.mailPollMs)
    expect(sent).toHaveLength(1)
  })

  test('is sent by another server after the mail server was down for hours', async () => {
    isDown = true
    for (const body of ['One.', 'Two.', 'Three.']) {
      await comment(body)
      await pollAfter(2 * hourMs)
    }
    isDown = false
    await pollAfter(0, createWorker(await blogOn(riak, { clock })))
    expect(listQuotes()).toEqual(['Three.', 'Two.', 'One.'])
  })

  test('includes a comment whose time is before that of the last email, and of the first poll', async () => {
    await comment('One.')
    await pollAfter(limits.mailPollMs)
    await commentAt(clock.nowMs() - hourMs / 2, 'Late.')
    await pollAfter(moderatorEmailIntervalMs)
    await pollAfter(moderatorEmailIntervalMs, createWorker(await blogOn(riak, { clock })))
    expect(listQuotes()).toEqual(['One.', 'Late.'])
  })

  test('includes a late comment that a server of an earlier release has skipped', async () => {
    clock.advance(hourMs)
    await blog.jobRunner.lease('email-moderators').done()
    await blog.replyNotifications.saveProgress('ann@blog.example', 'news', {
      toldMs: clock.nowMs(),
    })
    await commentAt(clock.nowMs() - hourMs / 2, 'Late.')
    await pollAfter(limits.mailPollMs)
    expect(listQuotes()).toEqual(['Late.'])
  })

  test('omits the comments that an earlier release emailed before an upgrade', async () => {
    await riak.delete({ type: 'indexes', bucket: blog.site, key: 'mail/comments' })
    const old = await comment('Last week.')
    clock.advance(7 * 24 * hourMs)
    await comment('Today.')
    await blog.jobRunner.lease('email-moderators').done()
    clock.advance(1_000)
    await comment('New.')
    await blog.comments.edit(old, { body: 'Edited.' })
    await pollAfter(limits.mailPollMs, createWorker(await blogOn(riak, { clock })))
    await pollAfter(limits.mailPollMs, createWorker(await blogOn(riak, { clock })))
    expect(listQuotes()).toEqual(['New.'])
  })

  test('omits imported and restored comments, but not one written just before them', async () => {
    const id = await comment('Live.')
    const [importedId, restoredId] = [derivedId('imported'), derivedId('restored')]
    const createdAt = new Date(clock.nowMs()).toISOString().replace(/\.\d+/, '')
    const imported = await blog.comments.importMany(postId, [
      {
        id: importedId,
        parent: null,
        email: '',
        url: '',
        author: 'Ivo',
        body: 'Imported.',
        status: 'pending',
        createdAt,
      },
    ])
    expect(imported.created).toBe(1)
    const text = { author: 'Rae', email: '', url: '', body: 'Restored.', clock: clock.nowMs() + 1 }
    const value = newComment(
      { id: restoredId, postId, parent: id, createdAtMs: clock.nowMs() },
      text,
      { status: 'pending', by: systemActors.server },
    )
    const key = `${postId}/${restoredId}`
    await blog.backups.restore({ type: 'comments', key, json: JSON.stringify(value) })
    await blog.backups.noteRestored()
    await pollAfter(limits.mailPollMs)
    expect(listQuotes()).toEqual(['Live.'])
  })

  test('quotes 40 comments and counts the others', async () => {
    for (let count = 0; count < 43; count++) await comment(`Word ${count}.`)
    await pollAfter(limits.mailPollMs)
    await pollAfter(moderatorEmailIntervalMs)
    expect(sent.map(({ subject }) => subject)).toEqual([
      '43 comments awaiting moderation: Ringpost',
    ])
    expect(listQuotes()).toHaveLength(40)
    expect(sent[0]?.text).toContain('and 3 more comments.')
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

test('a moderator with an unreadable record does not block emails to the others', async () => {
  await blog.authors.add(
    { name: 'zoe', role: 'editor', email: 'zoe@blog.example', password },
    'tests',
  )
  await blog.replyNotifications.saveProgress('ann@blog.example', 'news', { toldMs: 0 })
  const repair = await corruptObject(
    riak,
    readers.type,
    readerObjectKey(hashEmail('ann@blog.example')),
  )
  await comment('More salt!')
  await pollAfter(limits.mailPollMs)
  await repair()
  await pollAfter(limits.mailRetryMs)
  expect(sent.map(({ to }) => to)).toEqual(['zoe@blog.example', 'ann@blog.example'])
})
