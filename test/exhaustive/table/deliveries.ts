/** The jobs that send email, webhooks and webmentions, and what users can change while a message is pending. */

import { isPublic } from '../../../buckets/posts/fields/post-fields.ts'
import { hashEmail } from '../../../buckets/subscribers/reader.ts'
import { createRenderedPosts, createSubscriberEmails } from '../../../src/web/http/app.tsx'
import { createReplyEmails } from '../../../src/web/http/comments/reply-emails.ts'
import { createCommentMail } from '../../../src/deliveries/mail/comment-mail.ts'
import type { EmailMessage } from '../../../src/deliveries/mail/email-message.ts'
import { EmailDeferred, MailboxMissing } from '../../../src/deliveries/mail/mailer.ts'
import { createMentionSender } from '../../../src/deliveries/mail/mentions/sender.ts'
import { createReplyMail } from '../../../src/deliveries/mail/reply-mail.ts'
import { createConfirmationMail } from '../../../src/deliveries/mail/subscribers/confirmation-mail.ts'
import { createPostMail } from '../../../src/deliveries/mail/subscribers/post-mail.ts'
import type { Blog, PostInput } from '../../../src/store/blog/blog.ts'
import { createWebhookDispatcher } from '../../../src/deliveries/webhooks/dispatcher.ts'
import type { DeliveryJob, Receive, Reply } from '../harness/deliveries.ts'
import { passwordOf } from '../harness/subject.ts'
import { log, publicUrl as url, secret, type Server } from '../harness/world.ts'
import { createPost, postId } from './post-fixture.ts'

const toEmail = (name: string): string => `${name}@example.org`
const toReader = (name: string): string => hashEmail(toEmail(name))

const createSite = (blog: Blog) => blog.changeSettings({ title: 'Checked' }, 'first')
const publish = (blog: Blog) => createPost({ blog }, { status: 'published' })
const publishAnother = (title: string) => (blog: Blog) =>
  blog.posts.create({ title, body: 'More.', status: 'published' }, { by: 'first' })

const save = (input: PostInput) => async (blog: Blog) => {
  const ifMatch = [(await blog.posts.read(postId, { seen: [] }))?.revision ?? '']
  await blog.posts.save(postId, input, { by: 'first', mode: 'change', ifMatch })
}
const unpublish = { name: 'unpublish', apply: save({ status: 'draft' }) }

/** The topic of an email is "<label> to <name>". */
function createMailer(receive: Receive, label: (message: EmailMessage) => string) {
  return {
    async send(message: EmailMessage, to: string) {
      const reply = await receive(`${label(message)} to ${to.split('@')[0]}`, message.id)
      if (reply === 'unreachable') throw new Error('connection refused')
      if (reply === 'rejected') throw new MailboxMissing('550 5.1.1 no such user')
      if (reply !== 'accepted') throw new EmailDeferred('451 4.3.0 try again later')
    },
    verify: () => Promise.resolve(),
    close: () => undefined,
  }
}

async function findComment({ comments }: Blog, author: string): Promise<string> {
  const thread = await comments.ofPost(postId, { limit: 10, all: 'found' })
  return thread.comments.find((each) => each.author === author)?.id ?? ''
}

const comment = (author: string, repliesTo?: string) => async (blog: Blog) => {
  const parent = repliesTo === undefined ? {} : { parent: await findComment(blog, repliesTo) }
  const input = { author, email: toEmail(author), body: `Written by ${author}`, ...parent }
  await blog.comments.add(postId, input, { verdict: 'approved', wantsAnswers: true })
}

const deleteComment = (author: string) => async (blog: Blog) =>
  blog.comments.moderate(await findComment(blog, author), 'deleted', 'first')

const chooseReplies = (choice: 'mail' | 'post' | 'none') => (blog: Blog) =>
  blog.replyNotifications.choose(toReader('ana'), choice, postId)

const replyTopics = ['confirmation to ben', 'ben to ana']

const replies: DeliveryJob = {
  name: 'reply notifications',
  open: ({ blog, clock }, receive) =>
    createReplyMail({
      clock,
      log,
      jobRunner: blog.jobRunner,
      notifications: blog.replyNotifications,
      templates: createReplyEmails({ blog, url, secret }),
      mailer: createMailer(
        receive,
        ({ text }) => /Written by (\w+)/.exec(text)?.[1] ?? 'confirmation',
      ),
    }),
  setUp: [createSite, publish, comment('ana'), chooseReplies('mail'), comment('ben', 'ana')],
  topics: replyTopics,
  changes: [
    { name: 'opt out', apply: chooseReplies('none'), cancels: ['ben to ana'] },
    { name: 'opt out for the post', apply: chooseReplies('post'), cancels: ['ben to ana'] },
    { name: 'delete the parent', apply: deleteComment('ana'), cancels: ['ben to ana'] },
    { name: 'delete the reply', apply: deleteComment('ben'), cancels: replyTopics },
    { ...unpublish, cancels: replyTopics },
    { name: 'reply again', apply: comment('cy', 'ana'), adds: ['confirmation to cy', 'cy to ana'] },
  ],
}

const addModerator = (name: string) => (blog: Blog) =>
  blog.authors.add(
    { name, role: 'editor', email: toEmail(name), password: passwordOf(name) },
    'first',
  )

const holdComment = (author: string) => (blog: Blog) =>
  blog.comments.add(postId, { author, body: `Written by ${author}` }, { verdict: 'pending' })

const moderation: DeliveryJob = {
  name: 'moderator notifications',
  open: ({ blog, clock }, receive) =>
    createCommentMail({
      blog,
      clock,
      log,
      url,
      mailer: createMailer(receive, () => 'comments'),
    }),
  setUp: [createSite, publish, addModerator('ana'), addModerator('ben'), holdComment('cy')],
  topics: ['comments to ana', 'comments to ben'],
  changes: [
    {
      name: 'comment again',
      apply: holdComment('di'),
      adds: ['comments to ana', 'comments to ben'],
    },
    {
      name: 'demote a moderator',
      apply: (blog) => blog.authors.setRole('ana', 'author', 'first'),
      cancels: ['comments to ana'],
    },
  ],
}

const reviewTopics = ['review to ana', 'review to ben']
const [submit, cancelReview] = [save({ inReview: true }), save({ inReview: false })]

const reviews: DeliveryJob = {
  name: 'review notifications',
  open: ({ blog, clock }, receive) =>
    createCommentMail({ blog, clock, log, url, mailer: createMailer(receive, () => 'review') }),
  setUp: [
    createSite,
    addModerator('ana'),
    addModerator('ben'),
    (blog) => createPost({ blog }, { status: 'draft' }),
    submit,
  ],
  topics: reviewTopics,
  changes: [
    { name: 'edit', apply: save({ summary: 'Edited' }) },
    { name: 'cancel the review', apply: cancelReview, cancels: reviewTopics },
    { name: 'publish', apply: save({ status: 'published' }), cancels: reviewTopics },
    {
      name: 'turn off',
      apply: (blog) => blog.authors.setReviewEmails('ana', { isOn: false, version: '' }),
      cancels: ['review to ana'],
    },
    {
      name: 'demote an editor',
      apply: (blog) => blog.authors.setRole('ben', 'author', 'first'),
      cancels: ['review to ben'],
    },
  ],
}

function createBulkOptions({ blog, clock }: Server, mailer: ReturnType<typeof createMailer>) {
  const rendered = createRenderedPosts({ blog, clock, log })
  const templates = createSubscriberEmails({ blog, rendered, url, secret })
  return { blog, clock, log, templates, openMailer: () => mailer }
}

const setNewsletter = (isOn: boolean) => (blog: Blog) => blog.newsletter.setEnabled(isOn, 'first')
const signUp = (name: string) => (blog: Blog) =>
  blog.subscribers.requestConfirmation(toEmail(name), 'each')
const choose = (name: string, choice: 'each' | 'weekly' | 'left') => (blog: Blog) =>
  blog.subscribers.choose(toReader(name), choice, 'first')

const confirmations: DeliveryJob = {
  name: 'subscription confirmations',
  open: (server, receive) =>
    createConfirmationMail(
      createBulkOptions(
        server,
        createMailer(receive, () => 'confirmation'),
      ),
    ),
  setUp: [createSite, setNewsletter(true), signUp('ana')],
  topics: ['confirmation to ana'],
  regressions: /deferred, "unsubscribe"/,
  changes: [
    { name: 'sign up again', apply: signUp('ana') },
    { name: 'sign up another reader', apply: signUp('ben'), adds: ['confirmation to ben'] },
    { name: 'unsubscribe', apply: choose('ana', 'left'), cancels: ['confirmation to ana'] },
  ],
}

const toBoth = (title: string): string[] => [`${title} to ana`, `${title} to ben`]

const newsletter: DeliveryJob = {
  name: 'the newsletter',
  open: (server, receive) =>
    createPostMail(
      createBulkOptions(
        server,
        createMailer(receive, ({ subject }) => subject),
      ),
    ),
  setUp: [
    createSite,
    setNewsletter(true),
    ...['ana', 'ben'].flatMap((name) => [signUp(name), choose(name, 'each')]),
    publish,
  ],
  topics: toBoth('Walk'),
  changes: [
    { name: 'edit', apply: save({ summary: 'Edited' }) },
    { name: 'publish another post', apply: publishAnother('Ride'), adds: toBoth('Ride') },
    { ...unpublish, cancels: toBoth('Walk') },
    { name: 'unlist', apply: save({ unlisted: true }), cancels: toBoth('Walk') },
    { name: 'make it web only', apply: save({ webOnly: true }), cancels: toBoth('Walk') },
    {
      name: 'change the frequency and change it back',
      apply: (blog) => choose('ana', 'weekly')(blog).then(() => choose('ana', 'each')(blog)),
    },
    {
      name: 'unsubscribe',
      apply: choose('ana', 'left'),
      cancels: ['Walk to ana', 'Swim to ana'],
    },
    {
      name: 'turn off',
      apply: setNewsletter(false),
      cancels: [...toBoth('Walk'), ...toBoth('Swim')],
    },
  ],
  later: {
    name: 'restore undeliverable subscribers, and publish',
    apply: (blog) => blog.subscribers.restore().then(() => publishAnother('Swim')(blog)),
    adds: toBoth('Swim'),
  },
}

function toHttpFailure(reply: Reply) {
  if (reply === 'accepted') return undefined
  if (reply === 'unconfirmed' || reply === 'unreachable')
    return { reason: reply, isUnreachable: true }
  return { reason: reply, isUnreachable: false, status: reply === 'deferred' ? 500 : 400 }
}

const webhooks = (repeats: boolean): DeliveryJob => ({
  name: repeats ? 'webhooks' : 'webhooks without repeats',
  open: ({ blog, clock }, receive) =>
    createWebhookDispatcher({
      blog,
      clock,
      log,
      postUrl: ({ slug }) => `${url}/posts/${slug}`,
      client: {
        isBlocked: () => Promise.resolve(false),
        async post(_url, { headers, body }) {
          const { type } = JSON.parse(body) as { type: string }
          // docs/changes.md: clients treat these two alike.
          const topic = type === 'post.created' ? 'post.updated' : type
          return toHttpFailure(await receive(topic, headers['webhook-id'])) ?? 204
        },
      },
    }),
  setUp: [
    createSite,
    publish,
    (blog) =>
      blog.webhooks.create({
        url: 'https://receiver.example/',
        events: ['post.created', 'post.updated', 'post.deleted', 'comment.created', 'site.changed'],
        repeats,
      }),
    save({ title: 'Hike' }),
  ],
  topics: ['post.updated', 'site.changed'],
  // docs/webhooks.md#receiving-events: the feed repeats a change once the cluster has settled.
  repeatsAfterFault: { withNewId: ['site.changed', 'site.resync'], isSkipped: !repeats },
  changes: [
    { name: 'edit', apply: save({ title: 'Stroll' }), adds: ['post.updated', 'site.changed'] },
    { name: 'comment', apply: comment('ana'), adds: ['comment.created', 'site.changed'] },
    { ...unpublish, adds: ['post.deleted', 'site.changed'], cancels: ['post.updated'] },
    {
      name: 'save a draft',
      apply: (blog) => blog.posts.create({ title: 'Private', status: 'draft' }, { by: 'first' }),
    },
    {
      name: 'delete the webhook',
      apply: async (blog) => blog.webhooks.delete((await blog.webhooks.list())[0]?.id ?? ''),
      cancels: ['post.updated', 'site.changed'],
    },
  ],
})

const linkTo = (...names: string[]) =>
  save({ body: names.map((name) => `https://other.example/${name}`).join(' ') })
const targets = ['kept', 'added', 'removed']

const webmentions: DeliveryJob = {
  name: 'webmentions',
  open: ({ blog, clock }, receive) =>
    createMentionSender({
      blog,
      clock,
      log,
      isPublic,
      findLinks: ({ body }) =>
        Promise.resolve({ source: url, links: body.match(/https\S+/g) ?? [] }),
      web: {
        get: () => Promise.resolve(Buffer.from('<link rel="webmention" href="/endpoint">')),
        post: async (_url, form) =>
          toHttpFailure(await receive(form.get('target')?.split('/').at(-1) ?? '')),
      },
    }),
  setUp: [
    (blog) => blog.changeSettings({ webmentions: 'on' }, 'first'),
    publish,
    linkTo('kept', 'removed'),
    linkTo('kept', 'added'),
  ],
  topics: targets,
  regressions: /sites\/mentions.*no value/,
  changes: [
    { name: 'add a link', apply: linkTo('kept', 'added', 'new'), adds: ['kept', 'added', 'new'] },
    { name: 'add a tag', apply: save({ tags: ['new'] }) },
    { ...unpublish, adds: ['kept'], permits: ['added'] },
    { name: 'unlist', apply: save({ unlisted: true }), cancels: targets },
    {
      name: 'turn off',
      apply: (blog) => blog.changeSettings({ webmentions: 'off' }, 'first'),
      cancels: targets,
    },
  ],
}

export const deliveryJobs = [
  replies,
  moderation,
  reviews,
  confirmations,
  newsletter,
  webhooks(true),
  webhooks(false),
  webmentions,
]
