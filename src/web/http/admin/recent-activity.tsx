/** The dashboard's lists of recent drafts, posts in review, comments and subscribers. Each loads or fails on its own. */

import type { Child } from 'hono/jsx'
import type { JSX } from 'hono/jsx/jsx-runtime'

import { unquoteByline } from '../../../../buckets/names.ts'
import { hasRole } from '../../../common/blog/roles.ts'
import type { AdminPostEntry, QueuedComment, Subscriber } from '../../../store/blog/blog.ts'
import { commenterName } from '../comments/comment-list.tsx'
import { useAdminMessages, useMessages } from '../i18n/locale.ts'
import { fillWith } from '../i18n/messages.ts'
import { excerpt, plainText } from '../../../content/markdown/html-fragments.ts'
import { renderCommentMarkdown } from '../../../content/markdown/markdown.ts'
import { commentAnchor } from '../urls/links.ts'
import { contentLanguage, type AdminContext } from './common/admin-page.tsx'
import { attempt } from './common/best-effort.ts'
import { SavedAt, UnreadableRecords } from './common/components.tsx'
import { editorPath, postsPath, withQuery } from './common/paths.ts'
import { readChangedCopies, withDraftChanges } from './editor/listed-copies.tsx'
import { queuePath, viewPath } from './moderation/moderation-form.ts'
import { path as subscribersPath } from './subscribers/subscribers.tsx'

/** The number of rows in each list. */
const limit = 4
const commentExcerptChars = 120
/** Only the start of a comment is rendered for its excerpt. */
const commentSourceChars = 1_000

interface ActivityList {
  readonly id: string
  readonly title: string
  /** The page with the complete list. */
  readonly path: string
  readonly emptyMessage: string
  /** @returns the rows, newest first. */
  readonly read: () => Promise<readonly Child[]>
}

function PostRow({ context, post }: { context: AdminContext; post: AdminPostEntry }): Child {
  return (
    <li>
      <a href={editorPath(post.id)} dir="auto" lang={contentLanguage(context)}>
        {post.title}
      </a>
      <small>
        {post.author === '' ? null : (
          <>
            <bdi>{unquoteByline(post.author)}</bdi>
            {' · '}
          </>
        )}
        <SavedAt at={post.savedAt} />
      </small>
    </li>
  )
}

function CommentRow({ comment }: { comment: QueuedComment }): Child {
  const { id, status, body, post, createdAt } = comment
  const messages = useAdminMessages().moderation
  const text = plainText(renderCommentMarkdown(body.slice(0, commentSourceChars)))
  return (
    <li>
      <a href={`${viewPath({ status, find: '', cursor: undefined })}#${commentAnchor(id)}`}>
        <bdi>{commenterName(comment, useMessages())}</bdi>
      </a>{' '}
      {status === 'pending' ? (
        <span class="status-badge scheduled">{messages.statuses.pending}</span>
      ) : null}
      <p dir="auto">{excerpt(text, commentExcerptChars)}</p>
      <small>
        {fillWith(messages.on, {
          post: <bdi>{post?.title ?? messages.unreadablePost}</bdi>,
          time: <SavedAt at={createdAt} />,
        })}
      </small>
    </li>
  )
}

function SubscriberRow({ email, state, createdMs }: Subscriber): Child {
  return (
    <li>
      <a href={withQuery(subscribersPath, { find: email })}>
        <bdi>{email}</bdi>
      </a>
      <small>
        {useAdminMessages().subscribers.states[state]} ·{' '}
        <SavedAt at={new Date(createdMs).toISOString()} />
      </small>
    </li>
  )
}

/** Editors see everyone's posts, and other users see their own. */
async function readPosts(
  context: AdminContext,
  statusFilter: 'draft' | 'review',
): Promise<Child[]> {
  const { web, signedIn } = context
  const by = hasRole(signedIn.role, 'editor') ? undefined : signedIn.name
  // Posts in review are also drafts, but have a list of their own.
  const page = await web.blog.adminPosts.page({
    statusFilter,
    by,
    viewer: signedIn.name,
    limit: 2 * limit,
  })
  const posts = page.posts
    .filter((post) => statusFilter === 'review' || post.inReview !== true)
    .slice(0, limit)
  const copies = await readChangedCopies(context, posts)
  return posts
    .map((post) => withDraftChanges(context, post, copies.get(post.id)))
    .toSorted((a, b) => b.savedAt.localeCompare(a.savedAt))
    .map((post) => <PostRow context={context} post={post} />)
}

/** Pending comments come first. */
async function readComments({ web }: AdminContext): Promise<Child[]> {
  const pages = await Promise.all(
    (['pending', 'approved'] as const).map((status) => web.blog.comments.queue({ status, limit })),
  )
  const comments = pages.flatMap((page) => page.comments).slice(0, limit)
  return comments.map((comment) => <CommentRow comment={comment} />)
}

async function readSubscribers({ web }: AdminContext): Promise<Child[]> {
  const unread: string[] = []
  const pages = await Promise.all(
    (['each', 'weekly'] as const).map((state) =>
      web.blog.subscribers.page({ state, limit }, unread),
    ),
  )
  const rows = pages
    .flatMap((page) => page.subscribers)
    .toSorted((a, b) => b.createdMs - a.createdMs)
    .slice(0, limit)
    .map((subscriber) => <SubscriberRow {...subscriber} />)
  if (unread.length === 0) return rows
  return [
    ...rows,
    <li>
      <UnreadableRecords ids={unread} />
    </li>,
  ]
}

/** The lists that the user's role permits. */
function selectLists(context: AdminContext): readonly ActivityList[] {
  const { posts, menu, moderation, subscribers } = context.locale.admin
  const postList = (statusFilter: 'draft' | 'review'): ActivityList => ({
    id: statusFilter,
    title: posts[statusFilter],
    path: withQuery(postsPath, { shelf: statusFilter }),
    emptyMessage: posts.empty[statusFilter],
    read: () => readPosts(context, statusFilter),
  })
  const restricted: readonly ActivityList[] = [
    {
      id: 'comments',
      title: menu.comments.label,
      path: queuePath,
      emptyMessage: moderation.empty.pending,
      read: () => readComments(context),
    },
    {
      id: 'subscribers',
      title: menu.subscribers.label,
      path: subscribersPath,
      emptyMessage: subscribers.none,
      read: () => readSubscribers(context),
    },
  ]
  return [
    postList('draft'),
    postList('review'),
    ...restricted.filter((list) => context.menu.some(({ path }) => path === list.path)),
  ]
}

/** @param rows - undefined if the list could not be read. */
function Panel(props: ActivityList & { rows: readonly Child[] | undefined }): Child {
  const { id, title, path, emptyMessage, rows } = props
  const { lists } = useAdminMessages()
  return (
    <section class="panel" aria-labelledby={`recent-${id}`}>
      <header>
        <h2 id={`recent-${id}`}>{title}</h2>
        <a href={path}>
          {lists.showAll}
          <span class="unseen">: {title}</span>
        </a>
      </header>
      {rows === undefined || rows.length === 0 ? (
        <p class="hint">{rows === undefined ? lists.unavailable : emptyMessage}</p>
      ) : (
        <ul class="recent">{[...rows]}</ul>
      )}
    </section>
  )
}

export async function activitySection(context: AdminContext): Promise<JSX.Element> {
  const lists = selectLists(context)
  const results = await Promise.all(lists.map(({ read }) => attempt(context, read())))
  const isSteady = context.web.blog.ring.isSteady()
  return (
    <div class="activity">
      {lists.map((list, at) => (
        // An empty result proves nothing while nodes are down or recovering.
        <Panel {...list} rows={!isSteady && results[at]?.length === 0 ? undefined : results[at]} />
      ))}
    </div>
  )
}
