/** The rows for subscribers, reply notification preferences and the newsletter. */

import assert from 'node:assert/strict'

import { hashEmail } from '../../../buckets/subscribers/reader.ts'
import { isFrequency } from '../../../buckets/subscribers/subscriber.ts'
import { createMailKey, subscriptionLink } from '../../../src/web/http/comments/mail-link.ts'
import { unpaced } from '../../../src/common/jobs/background-pace.ts'
import type { Blog, EmailTaskPrefix } from '../../../src/store/blog/blog.ts'
import type { StoredSubscribers } from '../../../src/store/subscribers/subscribers.ts'
import { defineSubject, type Facts, type Operation } from '../harness/subject.ts'
import type { User } from '../harness/user.ts'
import { secret } from '../harness/world.ts'
import { createFileForm } from './file-form.ts'
import { createPost, future, postId } from './post-fixture.ts'

const email = 'ana@example.org'
const reader = hashEmail(email)
const link = subscriptionLink(reader, secret)
const adminPath = '/admin/subscribers'
const oneClick = { 'List-Unsubscribe': 'One-Click' }

const toMailLink = (commentId: string): string =>
  `/mail?key=${createMailKey({ reader, commentId }, secret)}`

async function signUp(blog: Blog): Promise<void> {
  await blog.newsletter.setEnabled(true, 'first')
  await blog.subscribers.requestConfirmation(email, 'each')
  await blog.subscribers.recordProgress(reader, { question: { frequency: 'each', dueMs: null } })
}

async function subscribe(blog: Blog): Promise<void> {
  await signUp(blog)
  await blog.subscribers.choose(reader, 'each', 'first')
}

async function isQueued(blog: Blog, queue: EmailTaskPrefix): Promise<boolean> {
  for await (const id of blog.subscribers.due(queue, Date.parse(future)))
    if (id === reader) return true
  return false
}

async function readSubscriber({ server: { blog } }: User): Promise<Facts> {
  const subscriber = await blog.subscribers.read(reader)
  const state = subscriber?.state
  if (isFrequency(state)) {
    assert.equal(subscriber?.email, email)
    // A choice that was stored on an empty replica is indexed by this step of the nightly maintenance.
    await (blog.subscribers as StoredSubscribers).reconcile(unpaced)
    assert.ok(await isQueued(blog, state), 'the sender does not find the subscriber')
  }
  return { emails: isFrequency(state) ? state : 'none' }
}

const choose = (user: User, path: string, choice: string) =>
  user.withCookie().fill(path, 'name="choice"', { button: ['choice', choice] })

const press = (page: string, name: string, value: string) => (user: User) =>
  user.fill(page, `name="${name}" value="${value}"`, { button: [name, value] })

/** Actions on a whole list retry with backoff, and respond after 20 seconds at the latest. */
const durationMs = 21_000

const importCsv = (fileName: string) => ({
  durationMs,
  async prepare(user: User) {
    await user.load(adminPath)
    return user.post(`${adminPath}/csv`, createFileForm(fileName, `email\n${email}`))
  },
})

const viaApi = (method: string, path: string, json?: unknown) => async (user: User) => {
  await user.load(user.api('GET', '/api/subscribers'))
  return user.api(method, `/api/subscribers${path}`, json)
}

const unsubscribes = { effect: { emails: 'none' }, isRetraction: true } as const

const unsubscribeWithApi: Operation = {
  name: 'unsubscribe with the API',
  prepare: viaApi('DELETE', `/${email}`),
  ...unsubscribes,
}

const unsubscribeInOneClick: Operation = {
  name: 'unsubscribe in one click',
  prepare: (user) => user.withCookie().post(link, oneClick),
  ...unsubscribes,
}

const newEmailAddress = defineSubject({
  name: 'a new email address',
  async setUp({ server: { blog } }) {
    await blog.newsletter.setEnabled(false, 'first')
    await blog.newsletter.setEnabled(true, 'first')
  },
  read: async (user) => ({
    ...(await readSubscriber(user)),
    isConfirmationQueued: await isQueued(user.server.blog, 'question'),
  }),
  operations: [
    {
      name: 'sign up',
      prepare: (user) =>
        user.withCookie().fill('/subscribe', 'name="frequency"', { set: { email } }),
      isAcknowledged: ({ status }) => status === 200,
      effect: { isConfirmationQueued: true },
    },
    {
      name: 'sign up with the API',
      prepare: viaApi('POST', '', { email }),
      effect: { isConfirmationQueued: true },
    },
    {
      name: 'sign up through a relay',
      prepare: async (user) =>
        user.api('POST', '/api/subscriptions', { email, visitor: { ip: '192.0.2.1' } }),
      effect: { isConfirmationQueued: true },
    },
    {
      name: 'add as confirmed with the API',
      prepare: viaApi('POST', '', { email, confirmed: true }),
      effect: { emails: 'each' },
    },
    { name: 'import', ...importCsv('members.csv'), effect: { emails: 'each' } },
    // Only the subscriber can reverse an unsubscribe, so it is final among these operations.
    {
      name: 'import as unsubscribed',
      ...importCsv('unsubscribed.csv'),
      ...unsubscribes,
      isFinal: true,
    },
    { ...unsubscribeWithApi, isFinal: true },
  ],
})

const unconfirmedSubscriber = defineSubject({
  name: 'an unconfirmed subscriber',
  setUp: ({ server }) => signUp(server.blog),
  read: readSubscriber,
  operations: [
    { name: 'confirm', prepare: (user) => choose(user, link, 'each'), effect: { emails: 'each' } },
    unsubscribeInOneClick,
  ],
})

const activeSubscriber = defineSubject({
  name: 'an active subscriber',
  setUp: ({ server }) => subscribe(server.blog),
  read: readSubscriber,
  operations: [
    {
      name: 'switch to the weekly digest',
      prepare: (user) => choose(user, link, 'weekly'),
      effect: { emails: 'weekly' },
    },
    { name: 'unsubscribe', prepare: (user) => choose(user, link, 'left'), ...unsubscribes },
    {
      name: 'unsubscribe in the admin',
      prepare: press(`${adminPath}?find=${email}`, 'leave', reader),
      ...unsubscribes,
    },
    {
      name: 'stop all email from a reply notification',
      prepare: (user) => choose(user, toMailLink('0'.repeat(26)), 'none'),
      ...unsubscribes,
    },
    { name: 'import again', ...importCsv('members.csv'), effect: {} },
  ],
})

const formerSubscriber = defineSubject({
  name: 'a former subscriber',
  async setUp({ server: { blog } }) {
    await subscribe(blog)
    await blog.subscribers.choose(reader, 'left', 'first')
  },
  read: readSubscriber,
  operations: [
    {
      name: 'subscribe again',
      regressions: /(subscribers|newsletter).*(stale|no) value/,
      prepare: (user) => choose(user, link, 'each'),
      effect: { emails: 'each' },
    },
    { name: 'import again', ...importCsv('members.csv'), effect: {} },
    unsubscribeInOneClick,
  ],
})

const undeliverableSubscriber = defineSubject({
  name: 'an undeliverable subscriber',
  async setUp({ server: { blog } }) {
    await subscribe(blog)
    await blog.subscribers.recordProgress(reader, { isDropped: true })
  },
  read: readSubscriber,
  operations: [
    ...Object.entries({ restore: reader, 'restore all': 'all' }).map(([name, value]) => ({
      name,
      prepare: press(`${adminPath}?state=dropped`, 'restore', value),
      durationMs,
      regressions: /(subscribers|newsletter).*(stale|no) value/,
      effect: { emails: 'each' },
    })),
    { ...unsubscribeWithApi, isFinal: true },
  ],
})

const replyPreferences = defineSubject({
  name: 'reply notification preferences',
  async setUp({ server }) {
    const { blog } = server
    await createPost(server, { status: 'published' })
    const added = await blog.comments.add(
      postId,
      { author: 'Ana', email, body: 'How far?' },
      { verdict: 'approved' },
    )
    assert.ok(added)
    await blog.replyNotifications.asked(reader)
    return toMailLink(added.comment.id)
  },
  async read({ server: { blog } }) {
    const { wants, stopped } = await blog.replyNotifications.readChoices(reader)
    return { forThisPost: wants === true && !stopped.has(postId), forOtherPosts: wants === true }
  },
  operations: [
    {
      name: 'opt in',
      prepare: (user, path) => choose(user, path, 'mail'),
      effect: { forThisPost: true, forOtherPosts: true },
    },
    {
      name: 'opt out for the post',
      follows: 'opt in',
      prepare: (user, path) => choose(user, path, 'post'),
      effect: { forThisPost: false },
      isRetraction: true,
    },
    {
      name: 'opt out',
      prepare: (user, path) => choose(user, path, 'none'),
      effect: { forThisPost: false, forOtherPosts: false },
      isRetraction: true,
    },
  ],
})

const turnOn: Operation = {
  name: 'turn on',
  prepare: press(adminPath, 'do', 'on'),
  regressions: /(subscribers|newsletter).*(stale|no) value/,
  effect: { isOn: true },
}

const turnOff: Operation = {
  name: 'turn off',
  prepare: press(adminPath, 'do', 'off'),
  effect: { isOn: false },
  isRetraction: true,
}

const readNewsletter = async ({ server: { blog } }: User): Promise<Facts> => ({
  isOn: (await blog.newsletter.read()).isOn,
  isResendQueued: await isQueued(blog, 'retry'),
})

const enabledNewsletter = defineSubject({
  name: 'a newsletter with a missed email',
  async setUp({ server }) {
    const { blog, clock } = server
    await subscribe(blog)
    await createPost(server, { status: 'published' })
    await blog.sweeper.sweepOnce(0)
    await blog.newsletter.announce()
    const nowMs = clock.nowMs()
    await blog.subscribers.recordProgress(reader, {
      toldMs: nowMs + 1,
      missed: [{ id: postId, sinceMs: nowMs, failures: 1, retryMs: null, isSent: false }],
    })
  },
  read: readNewsletter,
  operations: [
    {
      name: 'resend',
      prepare: (user) => user.fill(adminPath, 'name="resend"'),
      isAcknowledged: ({ text }) => text.includes('The post is queued for 1 subscriber.'),
      durationMs,
      regressions: /(subscribers|newsletter).*(stale|no) value/,
      effect: { isResendQueued: true },
    },
    turnOff,
    { ...turnOn, follows: turnOff.name },
  ],
})

const disabledNewsletter = defineSubject({
  name: 'a newsletter that was turned off',
  async setUp({ server: { blog } }) {
    await blog.newsletter.setEnabled(true, 'first')
    await blog.newsletter.setEnabled(false, 'first')
  },
  read: readNewsletter,
  operations: [turnOn, { ...turnOff, follows: turnOn.name }],
})

export const subscriberSubjects = [
  newEmailAddress,
  unconfirmedSubscriber,
  activeSubscriber,
  formerSubscriber,
  undeliverableSubscriber,
  replyPreferences,
  enabledNewsletter,
  disabledNewsletter,
]
