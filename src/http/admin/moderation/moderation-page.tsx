/** The page of the moderation queue. */

import type { Child } from 'hono/jsx'

import type { BoundedCount, CommentStatus, QueuePage } from '../../../store/blog/blog.ts'
import {
  pickText,
  queuePath,
  viewPath,
  type QueueView,
  type ModerationOutcome,
} from './moderation-form.ts'
import { actions, statuses } from './moderation-words.ts'
import { QueueEntry } from './queued-comment.tsx'
import { atLeast, glance, listsWithin } from '../common/waiting.ts'
import type { AdminVisit } from '../common/admin-route.ts'
import { Pages, Tabs, InEnglish, Notice } from '../common/parts.tsx'
import { Button } from '../common/field.tsx'
import type { Names } from '../common/names.ts'
import { useAdminWords, counted, useSpeech } from '../../words/speech.ts'
import { fill, fillWith } from '../../words/words.ts'

/** Id of the notice about the last decision. */
export const noticeId = 'outcome'

export interface ModerationPageProps {
  readonly visit: AdminVisit
  readonly view: QueueView
  readonly page: QueuePage
  /** Names of the accounts that decided. */
  readonly names: Names
  /** Without lists that could not be counted. */
  readonly counts: ReadonlyMap<CommentStatus, BoundedCount>
  /** False: nodes are away or have just returned, and an index may not name all that is stored. */
  readonly isSettled: boolean
  /** The signed outcome, for the "Undo" button. */
  readonly sealed: string | undefined
  readonly outcome: ModerationOutcome | undefined
  /** Address where the comment that was just approved is answered. */
  readonly reply: string | undefined
  /** The comment below the one that was just decided: what came of it is said there, where the moderator goes on. */
  readonly next: string | undefined
}

export function ModerationPage(props: ModerationPageProps): Child {
  const { visit, view, page, names, counts, outcome, isSettled } = props
  const refusal = visit.web.spam.refusal()
  const failed = new Set(outcome?.failed)
  // A single comment needs no tick, unless it failed and is to be sent again.
  const isAlone = page.comments.length === 1 && failed.size === 0
  const isWhole = view.find === '' && view.cursor === undefined && page.next === null
  const isShort = isWhole && page.comments.length <= glance
  const isWithin = page.comments.some(({ id }) => id === props.next)
  const { moderation: words, lists } = useAdminWords()
  const findPath = (find: string): string => viewPath({ ...view, find, cursor: undefined })
  return (
    <>
      {isWithin ? null : <Outcome {...props} />}
      {refusal === undefined ? null : <Refused why={refusal} />}
      {isSettled ? null : <Unsettled />}
      <Tabs
        label={words.lists}
        tabs={listsWithin(statuses, view.status, { counts, isSettled }).map((status) => {
          const found = counts.get(status)
          return {
            path: viewPath({ status, find: view.find, cursor: undefined }),
            words: words.list[status],
            isHere: status === view.status,
            count: found && atLeast(found),
          }
        })}
      />
      {isShort ? null : <SearchForm view={view} />}
      <QueueNotes view={view} page={page} isSettled={isSettled} />
      {page.comments.length === 0 ? null : (
        <form method="post" action={queuePath} class="queue">
          <ViewFields view={view} />
          <input type="hidden" name="shown" value={page.comments.map(pickText).join(' ')} />
          {isAlone ? null : <Bar view={view} count={page.comments.length} place="above" />}
          <ol>
            {page.comments.map((comment) => (
              <>
                {comment.id === props.next ? (
                  <li>
                    <Outcome {...props} isWithin />
                  </li>
                ) : null}
                <QueueEntry
                  visit={visit}
                  comment={comment}
                  names={names}
                  status={view.status}
                  tick={isAlone ? 'none' : failed.has(comment.id) ? 'set' : 'open'}
                  findPath={findPath}
                />
              </>
            ))}
          </ol>
          {isAlone ? null : <Bar view={view} count={page.comments.length} place="below" />}
        </form>
      )}
      <Pages
        first={view.cursor && [viewPath({ ...view, cursor: undefined }), lists.newest]}
        next={
          page.next && [
            viewPath({ ...view, cursor: page.next }),
            view.find === '' ? lists.older : words.searchOlder,
          ]
        }
      />
    </>
  )
}

/** Hidden fields that lead back to the same part of the queue. */
function ViewFields({ view }: { view: QueueView }): Child {
  return (
    <>
      <input type="hidden" name="status" value={view.status} />
      {view.find === '' ? null : <input type="hidden" name="find" value={view.find} />}
      {view.cursor === undefined ? null : <input type="hidden" name="cursor" value={view.cursor} />}
    </>
  )
}

/** One sentence for each kind of result. */
function outcomeWords(outcome: ModerationOutcome): readonly string[] {
  const speech = useSpeech()
  const words = useAdminWords().moderation
  const { to, done, isUndo } = outcome
  const told = counted(speech, words.done[to], done.length)
  const others = (['changed', 'gone', 'failed'] as const).filter((kind) => outcome[kind].length > 0)
  return [
    ...(done.length > 0 ? [isUndo ? fill(words.undone, { done: told }) : told] : []),
    ...others.map((kind) => counted(speech, words[kind], outcome[kind].length)),
  ]
}

/** @param isWithin - it stands in the form of the list. */
function Outcome(props: ModerationPageProps & { readonly isWithin?: boolean }): Child {
  const { visit, view, sealed, outcome, reply, isWithin = false } = props
  const words = useAdminWords().moderation
  if (outcome === undefined) {
    if (visit.c.req.query('nothing') === undefined) return null
    return (
      <div class="notice bad" role="alert" id={noticeId} tabindex={-1}>
        <p>{words.nothingTicked}</p>
      </div>
    )
  }
  const acts = (
    <>
      <Button
        name={isWithin ? 'undo' : undefined}
        value={isWithin ? sealed : undefined}
        label={words.undo}
      />
      {reply === undefined ? null : <a href={reply}>{words.reply}</a>}
    </>
  )
  const isWhole = outcome.changed.length + outcome.gone.length + outcome.failed.length === 0
  return (
    <div
      class={isWhole ? 'notice' : 'notice bad'}
      role={isWhole ? 'status' : 'alert'}
      id={noticeId}
      tabindex={-1}
    >
      {outcomeWords(outcome).map((sentence) => (
        <p>{sentence}</p>
      ))}
      {outcome.isUndo || outcome.done.length === 0 ? null : isWithin ? (
        <p class="acts">{acts}</p>
      ) : (
        <form method="post" action={queuePath} class="acts">
          <ViewFields view={view} />
          <input type="hidden" name="undo" value={sealed} />
          {acts}
        </form>
      )}
    </div>
  )
}

function SearchForm({ view }: { view: QueueView }): Child {
  const { moderation: words, lists } = useAdminWords()
  return (
    <form class="find" role="search" action={queuePath}>
      <input type="hidden" name="status" value={view.status} />
      <label for="find">{words.findIn[view.status]}</label>
      <input id="find" type="search" name="find" value={view.find} placeholder={words.findWhat} />
      <button type="submit">{lists.find}</button>
      {view.find === '' ? null : (
        <a href={viewPath({ ...view, find: '', cursor: undefined })}>{lists.showAll}</a>
      )}
    </form>
  )
}

function Refused({ why }: { why: string }): Child {
  return (
    <div class="notice bad" role="status">
      <p>
        {fillWith(useAdminWords().moderation.refused, {
          why: <InEnglish>{why}</InEnglish>,
          page: <code>akismet.com/account</code>,
          command: <code>ringpost doctor</code>,
        })}
      </p>
    </div>
  )
}

function Unsettled(): Child {
  return <Notice isNeutral>{useAdminWords().moderation.unsettled}</Notice>
}

/** Notes about the search, about comments that could not be read, and about an empty list. */
function QueueNotes({
  view,
  page,
  isSettled,
}: Pick<ModerationPageProps, 'view' | 'page' | 'isSettled'>): Child {
  const { comments: found, next, searched, unread } = page
  const speech = useSpeech()
  const { moderation: words } = useAdminWords()
  return (
    <>
      {unread.length === 0 ? null : (
        <Notice isBad>
          {fillWith(speech.form(words.unread, unread.length), {
            count: speech.number(unread.length),
            ids: unread.slice(0, 5).join(', '),
            command: <code>ringpost doctor</code>,
          })}
        </Notice>
      )}
      {view.find !== '' && next !== null ? (
        <p>{counted(speech, words.found, searched, { found: speech.number(found.length) })}</p>
      ) : null}
      {found.length === 0 && next === null ? (
        <p class="empty">{nothingWords(view, isSettled)}</p>
      ) : null}
    </>
  )
}

function nothingWords({ status, find, cursor }: QueueView, isSettled: boolean): string {
  const { moderation: words, lists } = useAdminWords()
  if (find !== '') {
    return fill(cursor === undefined ? words.notFound : words.notFoundFromHere, { words: find })
  }
  if (cursor !== undefined) return lists.noOlder
  return isSettled ? words.empty[status] : words.nothingNow
}

/** Buttons for the ticked comments, or for all of the page. */
function Bar(props: {
  readonly view: QueueView
  readonly count: number
  readonly place: 'above' | 'below'
}): Child {
  const { view, count, place } = props
  const every = `every-${place}`
  const speech = useSpeech()
  const words = useAdminWords().moderation
  return (
    <fieldset class="bar">
      <legend class="unseen">{words.several}</legend>
      <input type="checkbox" id={every} name={every} value="yes" />
      <label for={every}>{counted(speech, words.all, count)}</label>
      <span class="acts">
        {actions[view.status].map(({ to, act }) => (
          <button
            type="submit"
            name="all"
            value={to}
            aria-label={fill(words.toTicked, { action: words.actions[act] })}
          >
            {words.actions[act]}
          </button>
        ))}
      </span>
    </fieldset>
  )
}
