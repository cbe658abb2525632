/** The comments of a post as nested lists. */

import type { Child } from 'hono/jsx'
import { raw } from 'hono/html'

import type { CommentView } from '../../../store/blog/blog.ts'
import { normaliseWebUrl } from '../../../common/encoding/text.ts'
import { isoSeconds, useDates, useLocale, useMessages } from '../i18n/locale.ts'
import { fill, fillWith, type Messages } from '../i18n/messages.ts'
import { commentAnchor, commentPath, editCommentPath, replyPath } from '../urls/links.ts'
import { renderCommentMarkdown } from '../../../content/markdown/markdown.ts'

/** Replies are nested up to this depth. */
export const commentDepthMax = 4

/** A comment, or a placeholder for a hidden comment that has replies. */
export interface ThreadNode {
  readonly id: string
  /** Undefined if the comment is deleted, pending or not yet replicated. */
  readonly comment: CommentView | undefined
  readonly replies: ThreadNode[]
  /** The parent comment, if the depth limit prevents nesting under it. */
  readonly inReplyTo: CommentView | undefined
  /** The parent's id, if the parent may be on another page. */
  readonly elsewhere: string | undefined
}

interface Placed {
  readonly node: ThreadNode
  readonly depth: number
  /** The list that contains the node. Replies at the maximum depth are appended to it. */
  readonly siblings: ThreadNode[]
}

/**
 * Builds the comment tree. Every comment appears exactly once, in the given order, under its parent.
 *
 * @param comments - oldest first. With clock skew, a reply may precede its parent.
 * @param options.isComplete - these are all the post's visible comments. A missing parent then gets a placeholder that
 *   keeps its replies together. Otherwise it may be on another page.
 */
export function arrangeThread(
  comments: readonly CommentView[],
  options: { readonly isComplete: boolean },
): readonly ThreadNode[] {
  const byId = new Map(comments.map((comment) => [comment.id, comment]))
  /** In a reply cycle, the oldest comment becomes a root. */
  const cycleRoots = new Set<string>()
  const roots: ThreadNode[] = []
  const placed = new Map<string, Placed>()

  const put = (
    id: string,
    siblings: ThreadNode[],
    depth: number,
    rest: Partial<ThreadNode>,
  ): Placed => {
    const node: ThreadNode = {
      id,
      comment: undefined,
      replies: [],
      inReplyTo: undefined,
      elsewhere: undefined,
      ...rest,
    }
    siblings.push(node)
    const placement = { node, depth, siblings }
    placed.set(id, placement)
    return placement
  }

  const place = (comment: CommentView): void => {
    const { id, parent } = comment
    if (parent === null || cycleRoots.has(id)) {
      put(id, roots, 1, { comment })
      return
    }
    if (!byId.has(parent) && !options.isComplete) {
      put(id, roots, 1, { comment, elsewhere: parent })
      return
    }
    const parentPlacement = placed.get(parent) ?? put(parent, roots, 1, {})
    if (parentPlacement.depth < commentDepthMax) {
      put(id, parentPlacement.node.replies, parentPlacement.depth + 1, { comment })
    } else {
      put(id, parentPlacement.siblings, parentPlacement.depth, {
        comment,
        inReplyTo: byId.get(parent),
      })
    }
  }

  /** Returns the comment and its unplaced ancestors, topmost first. */
  const unplaced = (comment: CommentView): readonly CommentView[] => {
    const chain = new Set<CommentView>()
    let at: CommentView | undefined = comment
    while (at !== undefined && !placed.has(at.id)) {
      if (chain.has(at)) {
        const cycle = [...chain].slice([...chain].indexOf(at))
        cycleRoots.add(comments.find((candidate) => cycle.includes(candidate))?.id ?? at.id)
        return unplaced(comment)
      }
      chain.add(at)
      at = at.parent === null || cycleRoots.has(at.id) ? undefined : byId.get(at.parent)
    }
    return [...chain].reverse()
  }

  for (const comment of comments) {
    for (const candidate of unplaced(comment)) place(candidate)
  }
  return roots
}

export function commenterName(
  { author }: Pick<CommentView, 'author'>,
  { comments }: Messages,
): string {
  return author.trim() === '' ? comments.anonymous : author
}

export function CommentBody({ comment }: { comment: CommentView }): Child {
  const url = normaliseWebUrl(comment.url)
  const messages = useMessages()
  const name = commenterName(comment, messages)
  return (
    <>
      <header class="meta">
        <b class="who" dir="auto">
          {url === undefined ? (
            name
          ) : (
            <a href={url} rel="nofollow ugc noopener">
              {name}
            </a>
          )}
        </b>{' '}
        {comment.byAccount === true ? <span class="badge">{messages.comments.author}</span> : null}{' '}
        <a class="when" href={`#${commentAnchor(comment.id)}`}>
          <time datetime={isoSeconds(comment.createdAt)}>
            {useDates().commentDate(comment.createdAt)}
          </time>
        </a>
      </header>
      <div class="prose" dir="auto">
        {raw(renderCommentMarkdown(comment.body))}
      </div>
    </>
  )
}

/** Shown only to the comment's author, during the edit window. */
export function EditLink(props: {
  readonly comment: CommentView
  readonly path: string
  readonly untilMs: number
}): Child {
  const { comment, path, untilMs } = props
  const { messages, dates } = useLocale()
  return (
    <>
      {fillWith(messages.comments.edit, {
        edit: (text) => (
          <a href={editCommentPath(path, comment.id)} rel="nofollow">
            {text}
          </a>
        ),
        time: dates.exactTime(untilMs),
      })}
    </>
  )
}

interface ListProps {
  /** Path of the post's page. */
  readonly path: string
  /** The cursor of this page of comments. Undefined for the first page. */
  readonly after: string | undefined
  /** The visitor's own comments, and until when each may be changed. */
  readonly editableUntil: ReadonlyMap<string, number>
  readonly isClosed: boolean
}

function InReplyTo({ node, path }: { node: ThreadNode; path: string }): Child {
  const messages = useMessages()
  const { inReplyTo, inReplyElsewhere } = messages.comments
  if (node.inReplyTo !== undefined) {
    return (
      <p class="meta">
        {fillWith(inReplyTo, {
          name: (
            <a href={`#${commentAnchor(node.inReplyTo.id)}`} dir="auto">
              {commenterName(node.inReplyTo, messages)}
            </a>
          ),
        })}
      </p>
    )
  }
  const { elsewhere } = node
  if (elsewhere === undefined) return null
  return (
    <p class="meta">
      {fillWith(inReplyElsewhere, {
        comment: (text) => (
          <a href={commentPath(path, elsewhere)} rel="nofollow">
            {text}
          </a>
        ),
      })}
    </p>
  )
}

function Comment(props: ListProps & { node: ThreadNode; comment: CommentView }): Child {
  const { node, comment, path, editableUntil } = props
  const untilMs = editableUntil.get(comment.id)
  const messages = useMessages()
  const { reply, replyTo } = messages.comments
  const replyLink = props.isClosed ? null : (
    <a
      href={replyPath(path, comment.id, props.after)}
      rel="nofollow"
      aria-label={fill(replyTo, { name: commenterName(comment, messages) })}
    >
      {reply}
    </a>
  )
  const edit =
    untilMs === undefined ? null : <EditLink comment={comment} path={path} untilMs={untilMs} />
  return (
    <article id={commentAnchor(comment.id)} class="comment">
      <InReplyTo node={node} path={path} />
      <CommentBody comment={comment} />
      {replyLink === null && edit === null ? null : (
        <p class="reply">
          {replyLink}
          {replyLink !== null && edit !== null ? ' · ' : null}
          {edit}
        </p>
      )}
    </article>
  )
}

function Branch({ nodes, ...rest }: ListProps & { nodes: readonly ThreadNode[] }): Child {
  const { unavailable } = useMessages().comments
  return (
    <ol class="comments">
      {nodes.map((node) => (
        <li>
          {node.comment === undefined ? (
            <p class="meta missing">{unavailable}</p>
          ) : (
            <Comment {...rest} node={node} comment={node.comment} />
          )}
          {node.replies.length === 0 ? null : <Branch {...rest} nodes={node.replies} />}
        </li>
      ))}
    </ol>
  )
}

export function CommentList(
  props: ListProps & {
    readonly comments: readonly CommentView[]
    /** Whether the whole thread fits on this page. */
    readonly isComplete: boolean
  },
): Child {
  const { comments, isComplete, ...rest } = props
  if (comments.length === 0) return null
  return <Branch {...rest} nodes={arrangeThread(comments, { isComplete })} />
}
