/** Readers comment, edit and delete; moderators reject, approve and erase. */

import { z } from 'zod'

import { derivedId } from '../../../common/encoding/ids.ts'
import type { Actor, Guaranteed } from '../clients/actor.ts'
import {
  commentSchema,
  commentsSchema,
  createPost,
  eraseRequest,
  type Comment,
} from '../clients/api.ts'
import type { HeaderMap } from '../clients/client.ts'
import { describePresence, type Observer } from '../clients/observer.ts'
import { History, type Write } from '../model/history.ts'
import { defineWorkload, type Workload } from './workload.ts'

const weights = {
  addByForm: 5,
  addByApi: 3,
  import: 1,
  edit: 5,
  deleteOwn: 1,
  reject: 4,
  approve: 2,
  erase: 1,
  repeatText: 2,
  approveStale: 3,
}

const bodiesSchema = z.object({ body: z.string(), otherBodies: z.array(z.string()).default([]) })

type Aspect = 'comment is public' | 'comment exists'

interface CommentModel {
  /** Every comment has a different author name, by which the checks find it. */
  readonly name: string
  readonly history: History<Aspect>
  readonly creation: Write<Aspect>
  /** By body. */
  readonly edits: Map<string, Write<Aspect>>
}

/** A comment whose id a client has learned. */
interface KnownComment extends CommentModel {
  readonly id: string
  /** The commenter's cookies, if the comment was submitted through the form. */
  readonly cookies?: HeaderMap
}

/** Without an idempotency key, a retry is recognised for ten minutes by the servers' clocks. A later one is a new comment. */
const isRetriedLate = ({ requests, wallClocksMs }: Write): boolean =>
  requests.length > 1 && Math.max(...wallClocksMs) - Math.min(...wallClocksMs) >= 600_000

export const comments: Workload = defineWorkload(weights, async (context) => {
  const { world, client, token, settings } = context
  const post = await createPost(client, token, 'discussed')
  const pagePath = `/posts/${post.slug}`
  const apiPath = `/api/posts/${post.id}/comments`
  const ticket = /name="ticket" value="([^"]*)"/.exec((await client.get(pagePath)).text)?.[1] ?? ''
  const stamp = (await client.get(`${pagePath}/comments/stamp?ticket=${ticket}`)).assertSuccess()
    .text
  const models: CommentModel[] = []
  const known: KnownComment[] = []
  /** Comments with the same name and text, by the parent or email address that distinguishes them. */
  const repeated = new Map<string, Write>()
  /** By comment id: an ETag from when it was approved. */
  const etags = new Map<string, string>()

  function begin({ word, label }: Actor): CommentModel {
    const history = new History<Aspect>()
    const model = { name: word, history, creation: history.add(label), edits: new Map() }
    models.push(model)
    return model
  }

  /** A retry is rejected if the comment was deleted in between. */
  const guarantee = ({ history }: CommentModel): Guaranteed => ({
    what: 'a comment',
    mayReject: ({ status }) =>
      status === 403
        ? settings.mayBeRetracted('site accepts comments')
        : status < 500 &&
          (history.mayBeRetracted('comment is public') || history.mayBeRetracted('comment exists')),
  })

  /**
   * All readers send the same key. Without one, a retry is recognised by its time. After skipped time, the servers may
   * disagree on that.
   */
  const keyHeader = (isWanted = false): HeaderMap =>
    isWanted || world.hasSkippedTime ? { 'idempotency-key': 'shared' } : {}

  const onComment =
    (operate: (actor: Actor, comment: KnownComment) => Promise<unknown>) =>
    async (actor: Actor): Promise<void> => {
      if (known.length === 0) return
      const comment = actor.choose.recent(known)
      actor.trace(`comment ${comment.name}`)
      await operate(actor, comment)
    }

  const moderate = (actor: Actor, { id, history }: KnownComment, status: string) =>
    actor.send(history.set(actor.label, 'comment is public', status === 'approved'), {
      to: `PATCH /api/comments/${id}?postId=${post.id}`,
      headers: token,
      json: { status },
    })

  const sendEditForm = (
    actor: Actor,
    { id, cookies = {} }: KnownComment,
    write: Write,
    form: Record<string, string>,
  ): Promise<unknown> =>
    actor.send(write, { to: `POST ${pagePath}/comments/${id}/edit`, headers: cookies, form })

  return {
    operations: {
      async addByForm(actor) {
        const model = begin(actor)
        const parent = known.length > 0 && actor.choose.oneIn(4) ? actor.choose.one(known).id : ''
        const form = { ticket, stamp, parent, author: model.name, body: model.name }
        const response = await actor.send(
          model.creation,
          { to: `POST ${pagePath}/comments`, form },
          guarantee(model),
        )
        const id = /[0-9A-Z]{26}/.exec(response?.cookies['cookie'] ?? '')?.[0]
        if (response && id !== undefined) known.push({ ...model, id, cookies: response.cookies })
      },
      async addByApi(actor) {
        const model = begin(actor)
        const headers = {
          ...(actor.choose.oneIn(2) && token),
          ...keyHeader(actor.choose.oneIn(2)),
        }
        const json = { author: model.name, body: model.name }
        const response = await actor.send(
          model.creation,
          { to: `POST ${apiPath}`, headers, json },
          guarantee(model),
        )
        if (response) known.push({ ...model, id: response.parse(commentSchema).id })
      },
      async import(actor) {
        const model = begin(actor)
        const id = derivedId('imported', model.name)
        const text = { author: model.name, body: model.name, email: '', url: '' }
        const comment = {
          ...text,
          id,
          parent: null,
          status: 'approved',
          createdAt: '2020-01-01T00:00:00.000Z',
        } as const
        await actor.execute(model.creation, (blog) => blog.comments.importMany(post.id, [comment]))
        known.push({ ...model, id })
      },
      edit: onComment(async (actor, comment) => {
        if (comment.cookies === undefined) return
        const write = comment.history.add(actor.label)
        comment.edits.set(actor.word, write)
        await sendEditForm(actor, comment, write, { stamp, body: actor.word })
      }),
      deleteOwn: onComment(async (actor, comment) => {
        if (comment.cookies === undefined) return
        const write = comment.history.retract(actor.label, 'comment is public')
        await sendEditForm(actor, comment, write, { delete: '1' })
      }),
      reject: onComment((actor, comment) =>
        moderate(actor, comment, actor.choose.one(['deleted', 'spam', 'pending'])),
      ),
      approve: onComment((actor, comment) => moderate(actor, comment, 'approved')),
      approveStale: onComment(async (actor, { id, history }) => {
        const path = `/api/comments/${id}?postId=${post.id}`
        const etag = etags.get(id)
        if (etag === undefined) {
          const response = await actor.get(path, token)
          if (response.parse(commentSchema).status === 'approved')
            etags.set(id, response.headers.get('etag') ?? '')
          return
        }
        // That version displayed no retraction, so this request can reverse none.
        await actor.send(history.add(actor.label), {
          to: `PATCH ${path}`,
          headers: { ...token, 'if-match': etag },
          json: { status: 'approved' },
        })
      }),
      async repeatText(actor) {
        const [field, value] = actor.choose.one([
          ['parent', derivedId(actor.word)],
          ['email', `${actor.word}@example.org`],
        ] as const)
        const json = { author: 'Anna', body: 'Thank you!', [field]: value }
        await actor.send(
          actor.track(repeated, value),
          { to: `POST ${apiPath}`, headers: { ...token, ...keyHeader() }, json },
          { what: 'a comment' },
        )
      },
      erase: onComment((actor, { history, id }) =>
        actor.send(
          history.retract(actor.label, 'comment exists'),
          eraseRequest(token, 'comment', id),
        ),
      ),
    },
    async check(observer) {
      const thread = await observer.get(`${apiPath}?limit=1000`)
      observer.requireSameEverywhere('thread', post.slug, thread.text)
      const visible = [...thread.parse(commentsSchema)]
      for (const status of ['pending', 'spam', 'deleted']) {
        const queue = await observer.get(`/api/comments?status=${status}&limit=100`, token)
        visible.push(...queue.parse(commentsSchema))
      }
      const page = await readCommentPages(observer, pagePath)
      for (const model of models.filter(({ creation }) => !isRetriedLate(creation))) {
        checkComment(
          observer,
          model,
          visible.filter(({ author }) => author === model.name),
          page,
        )
      }
      for (const comment of known) await checkEdits(observer, comment, token)
      await checkRepeated(observer, repeated, token)
    },
    async finish(observer) {
      const rejected = known.find(
        ({ history }) =>
          history.bindingRetraction('comment is public') &&
          !history.mayBeRetracted('comment exists'),
      )
      if (rejected === undefined) return
      const approval = {
        to: `PATCH /api/comments/${rejected.id}`,
        headers: token,
        json: { status: 'approved' },
      }
      const { status } = (await observer.request(approval)).parse(commentSchema)
      observer.report.require(
        status === 'approved',
        'retraction',
        'a moderator can reverse a rejection',
        `The rejected comment ${rejected.name} could not be approved again.`,
      )
    },
  }
})

/** Follows the links to more comments. */
async function readCommentPages(observer: Observer, path: string): Promise<string> {
  const { text } = (await observer.get(path)).assertSuccess()
  const next = /class="more"><a href="([^"#]*\?comments=[^"#]*)/.exec(text)?.[1]
  return next === undefined ? text : text + (await readCommentPages(observer, next))
}

/** @param found - in the thread and in the moderation queue. */
function checkComment(
  observer: Observer,
  model: CommentModel,
  found: readonly Comment[],
  page: string,
): void {
  const { report } = observer
  const { name, history, creation, edits } = model
  const [comment] = found
  report.require(
    found.length <= 1,
    'uniqueness',
    'a comment appears once',
    `The comment ${name} appears more than once.`,
  )
  if (creation.isAcknowledged || comment)
    report.requireAspect(model, 'comment exists', comment !== undefined)
  const isPublic = comment?.status === 'approved'
  // A comment that waits for a moderator is not lost.
  const isRejected = comment !== undefined && !isPublic && comment.status !== 'pending'
  if (isPublic || isRejected) report.requireAspect(model, 'comment is public', isPublic)
  observer.requireEqual(
    'a page shows exactly the approved comments',
    name,
    describePresence(page.includes(name)),
    describePresence(isPublic),
  )
  if (comment === undefined || history.mayBeRetracted('comment is public')) return
  const isEdited = [...edits.values()].some((write) => write.isAcknowledged)
  report.require(
    !isEdited || edits.has(comment.body),
    'durability',
    'an edited comment does not revert',
    `The comment ${name} has lost its acknowledged edits.`,
  )
}

async function checkEdits(
  observer: Observer,
  { id, name, edits, history }: KnownComment,
  token: HeaderMap,
): Promise<void> {
  if (edits.size < 2 || history.mayBeRetracted('comment exists')) return
  const { body, otherBodies } = (await observer.get(`/api/comments/${id}`, token)).parse(
    bodiesSchema,
  )
  for (const [text, write] of edits) {
    const mayBeReplaced = [...edits.values()].some(
      (other) => other !== write && other.mayHaveSeen(write),
    )
    observer.report.require(
      !write.isAcknowledged || mayBeReplaced || [body, ...otherBodies].includes(text),
      'durability',
      'moderators see concurrent edits of a comment',
      `The edit "${text}" that ${write.label} saved is missing from the comment ${name}.`,
    )
  }
}

async function checkRepeated(
  observer: Observer,
  repeated: ReadonlyMap<string, Write>,
  token: HeaderMap,
): Promise<void> {
  if (repeated.size === 0) return
  const { report } = observer
  // A thread has no email addresses.
  const path = '/api/comments?status=approved&find=Anna&limit=100'
  const { text } = (await observer.get(path, token)).assertSuccess()
  for (const [value, write] of repeated) {
    const { label, isAcknowledged } = write
    const count = text.split(`"${value}"`).length - 1
    report.require(
      count <= 1 || isRetriedLate(write),
      'uniqueness',
      'a comment appears once',
      `The comment that ${label} added appears more than once.`,
    )
    report.require(
      count > 0 || !isAcknowledged,
      'durability',
      'a comment with repeated text is stored',
      `The comment that ${label} added is missing.`,
    )
  }
}
