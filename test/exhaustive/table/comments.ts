/** The rows for comments and their moderation. */

import assert from 'node:assert/strict'

import type { Blog, CommentView, QueuedComment } from '../../../src/store/blog/blog.ts'
import { defineSubject, type Operation } from '../harness/subject.ts'
import type { HttpRequest, User } from '../harness/user.ts'
import { apiPath, createPost, postId, reportsSuccess } from './post-fixture.ts'

const pagePath = '/posts/walk'

/** The comments that moderators can find. Readers must see exactly the approved ones. */
async function listComments({ comments }: Blog): Promise<readonly QueuedComment[]> {
  const all: QueuedComment[] = []
  for (const status of ['approved', 'pending', 'spam', 'deleted'] as const)
    all.push(...(await comments.queue({ status, limit: 20 })).comments)
  const bodiesOf = (list: readonly CommentView[]): string[] => list.map(({ body }) => body).sort()
  const approved = all.filter(({ status }) => status === 'approved')
  const thread = await comments.ofPost(postId, { limit: 20 })
  assert.deepEqual(bodiesOf(thread.comments), bodiesOf(approved), 'the thread is wrong')
  assert.equal(
    (await comments.counts([postId])).get(postId) ?? 0,
    approved.length,
    'the count is wrong',
  )
  return all
}

const fillCommentForm = (user: User, body: string, more = {}): Promise<HttpRequest> =>
  user.fill(pagePath, 'name="ticket"', {
    set: (form) => ({ author: form.get('author') || 'Reader', body, ...more }),
  })

const moderateViaApi = async (user: User, id: string, status: string): Promise<HttpRequest> => {
  const path = `/api/comments/${id}`
  const etag = (await user.load(user.api('GET', path))).headers.get('etag') ?? ''
  return user.api('PATCH', path, { status }, { 'if-match': etag })
}

const additions: readonly Operation<string>[] = [
  {
    name: 'comment as a reader',
    prepare: (user) => fillCommentForm(user.withCookie(), 'reader'),
    effect: { reader: 1 },
  },
  {
    name: 'comment with JavaScript',
    prepare: (user) => fillCommentForm(user.withCookie(), 'script', { key: 'a'.repeat(32) }),
    effect: { script: 1 },
  },
  {
    name: 'comment when signed in',
    regressions: /get tokens.*cold server/,
    prepare: (user) => fillCommentForm(user, 'author'),
    effect: { author: 1 },
  },
  {
    name: 'comment with an idempotency key',
    prepare: (user) =>
      user.api(
        'POST',
        `${apiPath}/comments`,
        { author: 'Reader', body: 'api' },
        { 'idempotency-key': 'a key' },
      ),
    effect: { api: 1 },
  },
  {
    name: 'reply in the moderation queue',
    prepare: (user, id) =>
      user.fill(`/admin/comments?status=approved&reply=${id}`, 'name="parent"', {
        set: { body: 'reply' },
      }),
    effect: { reply: 1 },
  },
]

function deletionOf({ name, effect }: Operation<string>): Operation<string> {
  const [body = ''] = Object.keys(effect)
  return {
    name: 'delete that comment',
    follows: name,
    mustRead: 'comments',
    async prepare(user) {
      const { comments } = await user.server.blog.comments.ofPost(postId, {
        limit: 20,
        all: 'found',
      })
      return moderateViaApi(user, comments.find((each) => each.body === body)?.id ?? '', 'deleted')
    },
    effect: { [body]: 0 },
  }
}

const thread = defineSubject({
  name: 'a thread',
  isAlwaysWritable: true,
  async setUp({ server }) {
    await createPost(server, { status: 'published' })
    const add = (author: string) =>
      server.blog.comments.add(postId, { author, body: 'earlier' }, { verdict: 'approved' })
    await add('One')
    return (await add('Two'))?.comment.id ?? ''
  },
  async read({ server }) {
    const kept = (await listComments(server.blog)).filter(
      ({ status }) => status === 'approved' || status === 'pending',
    )
    const bodies = ['earlier', 'reader', 'script', 'author', 'api', 'reply']
    return Object.fromEntries(
      bodies.map((text) => [text, kept.filter(({ body }) => body === text).length]),
    )
  },
  operations: [...additions, ...additions.map(deletionOf)],
})

interface OwnComment {
  readonly id: string
  /** Lets the commenter edit it. */
  readonly cookie: string
}

const moderateInQueue =
  (status: string) =>
  async (user: User, { id }: OwnComment) => {
    const current = await user.server.blog.comments.read(id, postId)
    return user.fill(`/admin/comments?status=${current?.status ?? 'pending'}`, 'name="shown"', {
      set: (form) => ({ one: `${status} ${form.get('shown') ?? ''}` }),
    })
  }

const editOwn =
  (set: Readonly<Record<string, string>>) =>
  (user: User, { id, cookie }: OwnComment) =>
    user.withCookie(cookie).fill(`${pagePath}/comments/${id}/edit`, 'name="body"', { set })

const skipsChanged = 'a decision skips a comment that has changed since the moderator saw it'
const edit: Operation<OwnComment> = {
  name: 'edit as the commenter',
  prepare: editOwn({ body: 'edited' }),
  effect: { body: 'edited', isPublic: true, isRemoved: false },
  // It is held if its post may have been unpublished or closed.
  effectUnderFault: { isPublic: [true, false] },
}

async function createHeldComment(user: User): Promise<OwnComment> {
  await createPost(user.server, { status: 'published' })
  const { headers } = await user.load(await fillCommentForm(user.withCookie(), 'mistyped'))
  const [comment] = (await user.server.blog.comments.queue({ status: 'pending', limit: 1 }))
    .comments
  const own = {
    id: comment?.id ?? '',
    cookie: headers
      .getSetCookie()
      .map((each) => each.split(';')[0])
      .join('; '),
  }
  await user.load(await editOwn({ body: 'private words' })(user, own))
  return own
}

const heldComment = defineSubject<OwnComment>({
  name: 'a held comment',
  setUp: createHeldComment,
  async read({ server }, { id }, store) {
    await server.blog.erasures.reapply()
    const comment = (await listComments(server.blog)).find((each) => each.id === id)
    if (comment === undefined || comment.body === '') return { isErased: !store.contains('Reader') }
    const { body, status } = comment
    return {
      body,
      isPublic: status === 'approved',
      isRemoved: status === 'spam' || status === 'deleted',
    }
  },
  // The spam check approves an edit, but an approval of the earlier text may send it back to moderation.
  whenConcurrent: (one, other) =>
    one === edit && !other.isRetraction ? { isPublic: [true, false] } : undefined,
  whenOrdered(first, second) {
    if (second !== edit || first.isFinal) return undefined
    // Editing a removed comment returns it to moderation at most.
    return first.isRetraction
      ? { isPublic: [false], isRemoved: [true, false] }
      : { isPublic: [true, false] }
  },
  operations: [
    {
      name: 'approve in the queue',
      prepare: moderateInQueue('approved'),
      isAcknowledged: reportsSuccess,
      effect: { isPublic: true, isRemoved: false },
      mayBeRejected: skipsChanged,
    },
    {
      name: 'approve with PATCH',
      prepare: (user, { id }) => moderateViaApi(user, id, 'approved'),
      isAcknowledged: ({ text }) => text.includes('"status":"approved"'),
      effect: { isPublic: true, isRemoved: false },
      mayBeRejected: skipsChanged,
    },
    {
      name: 'mark as spam in the queue',
      prepare: moderateInQueue('spam'),
      isAcknowledged: reportsSuccess,
      effect: { isPublic: false, isRemoved: true },
      isRetraction: true,
      mayBeRejected: skipsChanged,
    },
    {
      name: 'delete with PATCH',
      prepare: (user, { id }) => moderateViaApi(user, id, 'deleted'),
      effect: { isPublic: false, isRemoved: true },
      isRetraction: true,
    },
    edit,
    {
      name: 'delete as the commenter',
      prepare: editOwn({ delete: '1' }),
      effect: { isPublic: false, isRemoved: true },
      isRetraction: true,
    },
    {
      name: 'erase',
      prepare: (user, { id }) =>
        user.fill(`/admin/erasing?comment=${id}`, 'name="sure"', {
          set: { sure: 'erase' },
          button: ['do', 'erase'],
        }),
      isAcknowledged: ({ status }) => status === 303,
      effect: { isErased: true },
      isRetraction: true,
      isFinal: true,
    },
  ],
})

const tabs = ['tab A', 'tab B', 'tab C']

/** No edit has seen another, so moderators must find every body. */
const disputedComment = defineSubject({
  name: 'a comment that is open in three tabs',
  async setUp(user) {
    const own = await createHeldComment(user)
    return Promise.all(tabs.map((body) => editOwn({ body })(user, own)))
  },
  async read({ server }) {
    const comments = await listComments(server.blog)
    const bodies = comments.flatMap(({ body, otherBodies = [] }) => [body, ...otherBodies])
    return Object.fromEntries(tabs.map((tab) => [tab, bodies.includes(tab)]))
  },
  operations: tabs.map((tab, index) => ({
    name: `edit in ${tab}`,
    prepare: (_user: User, forms: HttpRequest[]) => forms[index]!,
    effect: { [tab]: true },
  })),
})

const findOperations = (...names: string[]) =>
  heldComment.operations.filter(({ name }) => names.includes(name))

const approvedComment = defineSubject<OwnComment>({
  name: 'an approved comment',
  pages: { paths: [pagePath, `${apiPath}/comments`], texts: ['private words'] },
  async setUp(user) {
    const own = await createHeldComment(user)
    await user.server.blog.comments.moderate(own.id, 'approved', 'first')
    return own
  },
  read: (...context) => heldComment.read(...context),
  operations: findOperations('mark as spam in the queue', 'erase'),
})

const unapprovedComment = defineSubject<OwnComment>({
  name: 'a comment that a moderator has unapproved',
  async setUp(user) {
    const own = await createHeldComment(user)
    for (const status of ['approved', 'pending'] as const)
      await user.server.blog.comments.moderate(own.id, status, 'first')
    return own
  },
  read: (...context) => heldComment.read(...context),
  operations: [
    { name: edit.name, prepare: editOwn({ body: 'edited' }), effect: { body: 'edited' } },
  ],
})

/** The approvals have seen only the earlier text. */
const changedComment = defineSubject({
  name: 'a held comment that was edited after moderators loaded it',
  async setUp(user) {
    const own = await createHeldComment(user)
    const approvals = [
      await moderateInQueue('approved')(user, own),
      await moderateViaApi(user, own.id, 'approved'),
    ]
    await user.server.blog.comments.edit(own.id, { body: 'unreviewed' })
    return { ...own, approvals }
  },
  read: (...context) => heldComment.read(...context),
  operations: ['in the queue', 'with PATCH'].map((route, index) => ({
    name: `approve ${route}`,
    prepare: (_user: User, { approvals }: { approvals: HttpRequest[] }) => approvals[index]!,
    isAcknowledged: () => true,
    effect: {},
  })),
})

export const commentSubjects = [
  thread,
  heldComment,
  disputedComment,
  approvedComment,
  unapprovedComment,
  changedComment,
]
