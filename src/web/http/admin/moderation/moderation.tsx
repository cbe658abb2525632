/**
 * `/admin/comments`: the moderation queue.
 *
 *     GET   the comments of one status, newest first, with search and pagination
 *     POST  applies a decision ─303─▶ the same view, with the outcome and an Undo button
 *
 * Invariant: each request includes the displayed content version and status. If either has changed, the comment is
 * skipped and the page reports it. Everything works without JavaScript.
 */

import type { CommentStatus, BoundedCount, QueuePage } from '../../../../store/blog/blog.ts'
import { ignoreStoreError } from '../../../../common/errors.ts'
import { trimmedParts } from '../../../../common/encoding/text.ts'
import { postPath, replyPath } from '../../urls/links.ts'
import { showActionResult } from '../common/action-result.tsx'
import { adminPage, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import { explainUnsettled } from '../common/cluster-notice.ts'
import { loadDisplayNames, type DisplayNames } from '../common/display-names.ts'
import {
  queuePath,
  readDecision,
  readView,
  viewPath,
  type QueueView,
  openOutcome,
  buildOutcome,
  sealOutcome,
  type ModerationOutcome,
  statuses,
  encodeSelection,
  actions,
  type QueueSelection,
} from './moderation-form.ts'
import { isRepliable, QueueEntry } from './queued-comment.tsx'
import { ReplyForm, ViewFields } from './reply.tsx'
import type { Child } from 'hono/jsx'
import {
  countAll,
  formatCount,
  shortListMax,
  selectVisibleLists,
  Pagination,
  Tabs,
  InEnglish,
  Notice,
  UnreadableNotice,
} from '../common/components.tsx'
import { Button } from '../common/field.tsx'
import { useAdminMessages, formatPlural, useLocale } from '../../i18n/locale.ts'
import { fill, fillWith } from '../../i18n/messages.ts'
import { Form } from '../../pages/form.tsx'

/** The page size. The outcome of a bulk action on a full page must fit into a URL. */
export const queuePageComments = 50

/** Returns the reply URL if exactly one comment was approved. */
async function getReplyUrl(
  { web }: AdminContext,
  outcome: ModerationOutcome | undefined,
): Promise<string | undefined> {
  if (outcome?.to !== 'approved' || outcome.isUndo) return undefined
  const [only, another] = outcome.done
  if (only === undefined || another !== undefined) return undefined
  const comment = await web.blog.comments.read(only.id, only.postId).catch(ignoreStoreError)
  const post = comment && (await web.blog.posts.read(comment.postId).catch(ignoreStoreError))
  return post?.status === 'published' ? replyPath(postPath(post), only.id) : undefined
}

export async function show(context: AdminContext): Promise<Response> {
  const { web, c, locale } = context
  const view = readView((name) => c.req.query(name))
  const sealed = c.req.query('done')
  const outcome = sealed === undefined ? undefined : openOutcome(sealed, web.config.secret)
  return showQueue(context, view, outcome).catch((error: unknown) =>
    showActionResult(context, error, {
      title: locale.admin.menu.comments.label,
      result: <Outcome {...{ context, view, outcome }} reply={undefined} />,
    }),
  )
}

async function showQueue(
  context: AdminContext,
  view: QueueView,
  outcome: ModerationOutcome | undefined,
): Promise<Response> {
  const { web, locale } = context
  const [page, counts] = await Promise.all([
    web.blog.comments.queue({ ...view, limit: queuePageComments }),
    countAll(statuses, (status) => web.blog.comments.queueCount(status)),
  ])
  const isSteady = web.blog.ring.isSteady()
  const decisions = page.comments.map(({ decision }) => decision)
  return adminPage(context, {
    title: locale.admin.menu.comments.label,
    script: context.c.req.query('reply') ? context.web.assets.unsavedTextScript.path : undefined,
    children: (
      <ModerationPage
        {...{ context, view, page, counts, isSteady, outcome }}
        names={await loadDisplayNames(context, decisions)}
        reply={await getReplyUrl(context, outcome)}
      />
    ),
  })
}

export async function submit(context: AdminFormContext): Promise<Response> {
  const { web, c, form } = context
  const view = readView((name) => form.get(name))
  const undone = openOutcome(form.get('undo') ?? '', web.config.secret)
  if (undone !== undefined) {
    const picks = undone.done.map((pick) => ({
      ...pick,
      was: undone.to,
      ifMatch: [pick.seen],
    }))
    const [only, another] = picks
    const next = another === undefined ? only?.id : undefined
    return moderate(context, view, picks, { from: undone.to, to: undone.from, isUndo: true, next })
  }
  const { to, picks } = readDecision(form, view)
  if (picks.length === 0) return c.redirect(`${viewPath(view, { nothing: '' })}#${noticeId}`, 303)
  const next = form.has('one') ? idAfter(form.get('shown') ?? '', picks) : undefined
  return moderate(context, view, picks, { from: view.status, to, isUndo: false, next })
}

/**
 * The id of the comment after the moderated one.
 * @param shown - all comments on the page.
 */
function idAfter(shown: string, [decided]: readonly QueueSelection[]): string | undefined {
  const ids = trimmedParts(shown, /\s/).map((pick) => pick.replace(/\..*/, ''))
  return ids[ids.indexOf(decided?.id ?? '') + 1]
}

async function moderate(
  { web, c, signedIn }: AdminFormContext,
  view: QueueView,
  picks: readonly QueueSelection[],
  /** `next` is the comment above which the outcome is shown; by default it is at the top. */
  transition: Pick<ModerationOutcome, 'from' | 'to' | 'isUndo'> & {
    readonly next: string | undefined
  },
): Promise<Response> {
  const decided = await web.blog.comments.moderateMany(picks, transition.to, signedIn.name, {
    isUndoable: true,
  })
  const done = sealOutcome(buildOutcome(decided, picks, transition), web.config.secret)
  const next = transition.next === undefined ? {} : { next: transition.next }
  return c.redirect(`${viewPath(view, { done, ...next })}#${noticeId}`, 303)
}

/** Id of the notice about the last decision. */
const noticeId = 'outcome'

interface ModerationPageProps {
  readonly context: AdminContext
  readonly view: QueueView
  readonly page: QueuePage
  /** The display names of the moderators. */
  readonly names: DisplayNames
  /** Comment counts by status. Failed counts are omitted. */
  readonly counts: ReadonlyMap<CommentStatus, BoundedCount>
  /** False while nodes are down or recovering, when indexes may be incomplete. */
  readonly isSteady: boolean

  readonly outcome: ModerationOutcome | undefined
  /** The URL for replying to the comment that was just approved. */
  readonly reply: string | undefined
}

function ModerationPage(props: ModerationPageProps): Child {
  const { context, view, page, names, counts, outcome, isSteady } = props
  const accountError = context.web.spam.rejectionReason()
  const failed = new Set(outcome?.failed)
  const isComplete = view.find === '' && view.cursor === undefined && page.next === null
  const isShort = isComplete && page.comments.length <= shortListMax
  // Show the outcome above the next comment, so that the moderator keeps their position.
  const next = context.c.req.query('next')
  const replying = page.comments.find(
    (comment) => comment.id === context.c.req.query('reply') && isRepliable(comment, view.status),
  )
  // A single comment needs no checkbox, unless its update should be retried. A bulk action would discard an open reply.
  const hasBulkActions = (page.comments.length > 1 || failed.size > 0) && replying === undefined
  const isInline = page.comments.some(({ id }) => id === next)
  const { moderation: messages, lists } = useAdminMessages()
  const findPath = (find: string): string => viewPath({ ...view, find, cursor: undefined })
  return (
    <>
      {isInline ? null : <Outcome {...props} />}
      {accountError === undefined ? null : <SpamCheckError reason={accountError} />}
      {isSteady ? null : (
        <Notice isNeutral>{explainUnsettled(context, messages.clusterDegraded)}</Notice>
      )}
      <Tabs
        label={messages.statusFilter}
        tabs={selectVisibleLists(statuses, view.status, { counts, isSteady }).map((status) => {
          const found = counts.get(status)
          return {
            path: viewPath({ status, find: view.find, cursor: undefined }),
            label: messages.statuses[status],
            isCurrent: status === view.status,
            count: found && formatCount(found),
          }
        })}
      />
      {isShort ? null : <SearchForm view={view} />}
      <QueueNotes {...props} />
      {page.comments.length === 0 ? null : (
        <Form action={queuePath} class="queue">
          <ViewFields view={view} />
          <input type="hidden" name="shown" value={page.comments.map(encodeSelection).join(' ')} />
          {hasBulkActions ? <BulkActionBar {...props} position="above" /> : null}
          <ol>
            {page.comments.map((comment) => (
              <>
                {comment.id === next ? (
                  <li>
                    <Outcome {...props} isWithin />
                  </li>
                ) : null}
                <QueueEntry
                  context={context}
                  comment={comment}
                  names={names}
                  checkbox={!hasBulkActions ? 'none' : failed.has(comment.id) ? 'set' : 'open'}
                  findPath={findPath}
                  view={view}
                  replyingTo={replying?.id}
                />
              </>
            ))}
          </ol>
          {hasBulkActions ? <BulkActionBar {...props} position="below" /> : null}
        </Form>
      )}
      {replying === undefined ? null : <ReplyForm parent={encodeSelection(replying)} view={view} />}
      <Pagination
        first={view.cursor && [viewPath({ ...view, cursor: undefined }), lists.newest]}
        next={
          page.next && [
            viewPath({ ...view, cursor: page.next }),
            view.find === '' ? lists.older : messages.searchOlder,
          ]
        }
      />
    </>
  )
}

/** One sentence for each kind of result. */
function describeOutcome(outcome: ModerationOutcome): readonly string[] {
  const locale = useLocale()
  const messages = useAdminMessages().moderation
  const { to, done, isUndo } = outcome
  const summary = formatPlural(locale, messages.done[to], done.length)
  const others = (['changed', 'gone', 'failed'] as const).filter((kind) => outcome[kind].length > 0)
  return [
    ...(done.length > 0 ? [isUndo ? fill(messages.undone, { done: summary }) : summary] : []),
    ...others.map((kind) => formatPlural(locale, messages[kind], outcome[kind].length)),
  ]
}

/** @param isWithin - whether the notice is rendered inside the list's form. */
function Outcome(
  props: Pick<ModerationPageProps, 'context' | 'view' | 'outcome' | 'reply'> & {
    readonly isWithin?: boolean
  },
): Child {
  const { context, view, outcome, reply, isWithin: isInline = false } = props
  const sealed = context.c.req.query('done')
  const messages = useAdminMessages().moderation
  if (sealed === 'replied') {
    const isHeld = context.c.req.query('as') === 'pending'
    return (
      <div class="notice" role="status" id={noticeId} tabindex={-1}>
        <p>{isHeld ? formatPlural(context.locale, messages.done.pending, 1) : messages.replied}</p>
      </div>
    )
  }
  if (outcome === undefined) {
    if (context.c.req.query('nothing') === undefined) return null
    return (
      <div class="notice bad" role="alert" id={noticeId} tabindex={-1}>
        <p>{messages.nothingSelected}</p>
      </div>
    )
  }
  const buttons = (
    <>
      <Button
        name={isInline ? 'undo' : undefined}
        value={isInline ? sealed : undefined}
        label={messages.undo}
      />
      {reply === undefined ? null : <a href={reply}>{messages.reply}</a>}
    </>
  )
  const isComplete = outcome.changed.length + outcome.gone.length + outcome.failed.length === 0
  return (
    <div
      class={isComplete ? 'notice' : 'notice bad'}
      role={isComplete ? 'status' : 'alert'}
      id={noticeId}
      tabindex={-1}
    >
      {describeOutcome(outcome).map((sentence) => (
        <p>{sentence}</p>
      ))}
      {outcome.isUndo || outcome.done.length === 0 ? null : isInline ? (
        <p class="acts">{buttons}</p>
      ) : (
        <Form action={queuePath} class="acts">
          <ViewFields view={view} />
          <input type="hidden" name="undo" value={sealed} />
          {buttons}
        </Form>
      )}
    </div>
  )
}

function SearchForm({ view }: { view: QueueView }): Child {
  const { moderation: messages, lists } = useAdminMessages()
  return (
    <form class="find" role="search" action={queuePath}>
      <input type="hidden" name="status" value={view.status} />
      <label for="find">{messages.searchIn[view.status]}</label>
      <input
        id="find"
        type="search"
        name="find"
        value={view.find}
        placeholder={messages.searchHint}
      />
      <button type="submit">{lists.search}</button>
      {view.find === '' ? null : (
        <a href={viewPath({ ...view, find: '', cursor: undefined })}>{lists.showAll}</a>
      )}
    </form>
  )
}

function SpamCheckError({ reason }: { reason: string }): Child {
  return (
    <div class="notice bad" role="status">
      <p>
        {fillWith(useAdminMessages().moderation.akismetRejected, {
          why: <InEnglish>{reason}</InEnglish>,
          page: <code>akismet.com/account</code>,
          command: <code>ringpost doctor</code>,
        })}
      </p>
    </div>
  )
}

/** Notes about the search, about comments that could not be read, and about an empty list. */
function QueueNotes({ view, page, isSteady }: ModerationPageProps): Child {
  const { comments: found, next, searched, unread } = page
  const locale = useLocale()
  const { moderation: messages } = useAdminMessages()
  return (
    <>
      <UnreadableNotice ids={unread} message={messages.loadFailed} placeholder="ids" />
      {view.find !== '' && next !== null ? (
        <p>
          {formatPlural(locale, messages.found, searched, { found: locale.number(found.length) })}
        </p>
      ) : null}
      {found.length === 0 && next === null ? (
        <p class="empty">{emptyListMessage(view, isSteady)}</p>
      ) : null}
    </>
  )
}

function emptyListMessage({ status, find, cursor }: QueueView, isSteady: boolean): string {
  const { moderation: messages, lists } = useAdminMessages()
  if (find !== '') {
    return fill(cursor === undefined ? messages.notFound : messages.noMoreResults, {
      words: find,
    })
  }
  if (cursor !== undefined) return lists.noOlder
  return isSteady ? messages.empty[status] : messages.nothingToShow
}

function BulkActionBar({
  view,
  page,
  position,
}: ModerationPageProps & { position: 'above' | 'below' }): Child {
  const every = `every-${position}`
  const locale = useLocale()
  const messages = useAdminMessages().moderation
  return (
    <fieldset class="bar">
      <legend class="unseen">{messages.bulkActions}</legend>
      <input type="checkbox" id={every} name={every} value="yes" />
      <label for={every}>{formatPlural(locale, messages.selectAll, page.comments.length)}</label>
      <span class="acts">
        {actions[view.status].map(({ to, act }) => (
          <Button
            name="all"
            value={to}
            aria-label={fill(messages.applyToSelected, { action: messages.actions[act] })}
            label={messages.actions[act]}
          />
        ))}
      </span>
    </fieldset>
  )
}
