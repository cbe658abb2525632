/** `/admin/posts`: the post list, with search, filters and bulk actions. */

import type { Child } from 'hono/jsx'

import { hasRole } from '../../../../common/blog/roles.ts'
import { tagName, unquoteByline } from '../../../../../buckets/names.ts'
import { ignoreStoreError } from '../../../../common/errors.ts'
import { limits } from '../../../../common/limits.ts'
import { systemActors } from '../../../../common/blog/reserved-names.ts'
import { isId } from '../../../../common/encoding/ids.ts'
import type {
  BoundedCount,
  AdminPostEntry,
  AdminPostPage,
  DraftView,
  WorkingCopyView,
} from '../../../../store/blog/blog.ts'
import { useDates, useAdminMessages, formatPlural, useLocale } from '../../i18n/locale.ts'
import { postPath } from '../../urls/links.ts'
import { fill, fillWith } from '../../i18n/messages.ts'
import { Form } from '../../pages/form.tsx'
import {
  changesPath,
  historyPath,
  editorPath,
  newPostPath,
  adminPreviewPath,
  postsPath,
} from '../common/paths.ts'
import { showActionResult } from '../common/action-result.tsx'
import { adminPage, contentLanguage, type AdminContext } from '../common/admin-page.tsx'
import { explainUnsettled } from '../common/cluster-notice.ts'
import { draftName } from '../common/post-name.ts'
import { Field, Hidden, Select } from '../common/field.tsx'
import {
  Pagination,
  Tabs,
  Notice,
  SavedAt,
  formatCount,
  countAll,
  shortListMax,
  selectVisibleLists,
  linkTo,
  NoticeLine,
  UnreadableNotice,
  UnreadableRecords,
} from '../common/components.tsx'
import { type DisplayNames, loadDisplayNames } from '../common/display-names.ts'
import { toPostsVersion } from '../common/displayed-version.ts'
import {
  findPosts,
  getOwnerFilter,
  hasFilters,
  listPath,
  type ListView,
  readListView,
  statusFilters,
} from './find-posts.ts'
import { EmailStatus, readEmailStatuses, type EmailStatuses } from './email-status.tsx'
import { KnownTags } from './editor-page.tsx'
import { BaseRevisions } from './bulk-access.tsx'
import { BulkActionNotice, readSkippedTitles } from './bulk-actions.tsx'
import { BulkActionBar, RenameTag } from './bulk-controls.tsx'
import { mapCheckboxes, getDisplayStatus } from './post-form.ts'
import { readChangedCopies, withDraftChanges } from './listed-copies.tsx'
import { SortLinks } from './sort-links.tsx'
import { describeUnpublished } from './working-copy-notices.tsx'

/** The number of autosaves listed above the posts. */
const autosavesListed = 20

type StatusFilter = (typeof statusFilters)[number]

interface PostListProps {
  readonly skippedTitles: readonly string[]
  readonly context: AdminContext
  readonly view: ListView
  readonly page: AdminPostPage
  /** Post counts by status. Failed counts are omitted. */
  readonly counts: ReadonlyMap<StatusFilter, BoundedCount>
  readonly unsaved: { readonly drafts: readonly DraftView[]; readonly next: string | null }
  readonly unreadAutosaves: readonly string[]
  /** False while nodes are down or recovering, when indexes may be incomplete. */
  readonly isSteady: boolean
  readonly copies: ReadonlyMap<string, WorkingCopyView>
  readonly displayNameOf: DisplayNames
  readonly emails: EmailStatuses
  /** The months that have published posts. */
  readonly months: readonly string[]
}

/** The user's private drafts, such as those of the drafts API. */
function AutosaveList({ context, view, unsaved: { drafts, next } }: PostListProps): Child {
  const { admin } = context.locale
  const messages = admin.posts
  return (
    <div id="unsaved" data-writer={context.signedIn.name}>
      {drafts.length === 0 || view.find !== '' ? null : (
        <section class="unsaved" aria-labelledby="unsaved-title">
          <h2 id="unsaved-title">{messages.autosaves}</h2>
          <ul class="posts">
            {drafts.map(({ postId, versions: [newest] }) =>
              newest === undefined ? null : (
                <li>
                  <h3>
                    <a href={editorPath(postId)} dir="auto" lang={contentLanguage(context)}>
                      {draftName(newest.fields, admin)}
                    </a>
                  </h3>
                  <p class="about">
                    {fillWith(
                      newest.basedOn.length === 0 ? messages.newAutosave : messages.changes,
                      {
                        time: <SavedAt at={newest.savedAt} />,
                      },
                    )}
                  </p>
                </li>
              ),
            )}
          </ul>
          {next === null ? null : (
            <p>
              <a href={`${postsPath}?unsaved=${encodeURIComponent(next)}`}>
                {messages.olderAutosaves} {context.locale.isRightToLeft ? '←' : '→'}
              </a>
            </p>
          )}
        </section>
      )}
    </div>
  )
}

/** Confirms that a never-saved post was discarded, with an Undo link. */
function DiscardedNotice({ context }: PostListProps): Child {
  const discardedId = context.c.req.query('thrown')
  if (discardedId === undefined || !isId(discardedId)) return null
  const back = linkTo(historyPath(discardedId))
  return <NoticeLine>{fillWith(context.locale.admin.posts.discarded, { back })}</NoticeLine>
}

function Filter({ context, view, months }: PostListProps): Child {
  const { posts: messages, editor } = context.locale.admin
  const dates = useDates()
  const kinds = [
    ['', messages.postsAndPages],
    ['post', messages.onlyPosts],
    ['page', messages.onlyPages],
  ] as const
  const known = [...new Set([...months, view.month ?? []].flat())]
  const monthChoices = known.map((month) => [month, dates.month(month)] as const)
  return (
    <form role="search" action={postsPath}>
      <Hidden shelf={view.statusFilter} sort={view.sort} />
      <div class="find">
        <label for="find" class="unseen">
          {messages.searchLabel}
        </label>
        <input
          id="find"
          name="find"
          type="search"
          value={view.find}
          placeholder={messages.search}
        />
        <button type="submit">{messages.apply}</button>
      </div>
      <details class="filters" open={hasFilters(view)}>
        <summary class="button">{messages.filter}</summary>
        <div>
          <Field name="tag" label={messages.tag} value={view.tag ?? ''} list="known-tags" />
          <Field name="author" label={editor.byline} value={view.author ?? ''} />
          {view.owner === undefined ? null : (
            <Field name="owner" label={messages.owner} value={view.owner} />
          )}
          <Select
            name="month"
            label={messages.month}
            of={[['', ''], ...monthChoices]}
            chosen={view.month ?? ''}
          />
          <Select name="kind" label={messages.type} of={kinds} chosen={view.kind ?? ''} />
        </div>
        {hasRole(context.signedIn.role, 'editor') ? (
          <label class="tick">
            <input type="checkbox" name="own" value="1" checked={view.isOwn} /> {messages.mine}
          </label>
        ) : null}
      </details>
    </form>
  )
}

type EntryProps = PostListProps & { readonly post: AdminPostEntry }

/** Shows the date relevant to the post's status, and who saved it last if that was another user. */
function PostDate({ post, ...props }: EntryProps): Child {
  const status = getDisplayStatus(post, props.context.web.clock.nowMs())
  const messages = useAdminMessages().posts
  if (status === 'scheduled' && post.publishedAt !== null) {
    return <>{fillWith(messages.scheduledFor, { time: <SavedAt at={post.publishedAt} /> })}</>
  }
  const dates = useDates()
  const time = dates.exactDate(post.publishedAt ?? '')
  const saved = dates.exactDate(post.savedAt)
  const showsEditor = ![
    '',
    systemActors.merge,
    systemActors.slugs,
    systemActors.server,
    props.context.signedIn.name,
  ].includes(post.savedBy)
  return (
    <>
      {status === 'published'
        ? fill(time === saved ? messages.publishedUnchanged : messages.publishedAt, { time, saved })
        : fillWith(messages.savedAt, { time: <SavedAt at={post.savedAt} /> })}
      {showsEditor ? ` ${fill(messages.by, { name: props.displayNameOf(post.savedBy) })}` : null}
    </>
  )
}

function Entry(props: EntryProps): Child {
  const { post, view } = props
  const status = getDisplayStatus(post, props.context.web.clock.nowMs())
  const isPublished = status === 'published'
  const copy = post.status === 'published' ? props.copies.get(post.id) : undefined
  // Not the sum, because an overlap can represent a saved conflict.
  const conflicts = Math.max(post.conflicts, props.copies.get(post.id)?.overlaps.length ?? 0)
  const locale = useLocale()
  const { posts: messages, editorBar, diff } = useAdminMessages()
  return (
    <li>
      {post.carries === undefined ? (
        <input
          type="checkbox"
          name="post[]"
          value={post.id}
          aria-label={fill(messages.select, { title: post.title })}
        />
      ) : null}
      <h3>
        <a href={editorPath(post.id)} dir="auto" lang={contentLanguage(props.context)}>
          {post.title}
        </a>{' '}
        {isPublished || status === view.statusFilter ? null : (
          <span class={`status-badge ${status}`}>{editorBar.statuses[status]}</span>
        )}{' '}
        {status === 'draft' && post.inReview === true ? (
          <span class="status-badge scheduled">{messages.review}</span>
        ) : null}{' '}
        {post.kind === 'page' ? <span class="status-badge">{messages.page}</span> : null}{' '}
        {Object.values(
          mapCheckboxes((name) =>
            post[name] === true ? (
              <>
                <span class="status-badge">{diff.titles[name]}</span>{' '}
              </>
            ) : null,
          ),
        )}
        {conflicts === 0 ? null : (
          <a class="status-badge conflicted" href={`${editorPath(post.id)}/conflicts`}>
            {formatPlural(locale, messages.conflicts, conflicts)}
          </a>
        )}
      </h3>
      <p class="about">
        <PostDate {...props} />
        {copy === undefined ? null : (
          <>
            {' · '}
            <a href={changesPath(post.id)}>
              {describeUnpublished(locale, copy.writers.map(props.displayNameOf))}
            </a>
          </>
        )}
        {post.tags.map((tag, at) => (
          <>
            {at === 0 ? ' · ' : ', '}
            <a href={listPath({ ...view, tag, cursor: undefined })}>{tagName(post, tag)}</a>
          </>
        ))}
      </p>
      <p class="credits">
        <bdi>{unquoteByline(post.author)}</bdi> <EmailStatus post={post} statuses={props.emails} />
      </p>
      {post.status === 'deleted' ? null : (
        <a
          class="see button compact"
          href={isPublished ? postPath(post) : adminPreviewPath(post.id)}
          aria-label={fill(isPublished ? messages.viewAriaLabel : messages.previewAriaLabel, {
            title: post.title,
          })}
        >
          {isPublished ? messages.view : messages.preview}
        </a>
      )}
    </li>
  )
}

/** Notices about unreadable posts and an incomplete search. */
function Notes({ context, page, isSteady, unreadAutosaves }: PostListProps): Child {
  const { posts, next, searched, unread } = page
  const locale = useLocale()
  const messages = useAdminMessages().posts
  return (
    <>
      {isSteady ? null : (
        <Notice isNeutral>{explainUnsettled(context, messages.clusterDegraded)}</Notice>
      )}
      <UnreadableNotice ids={unread} message={messages.loadFailed} placeholder="texts" />
      <UnreadableRecords ids={unreadAutosaves} />
      {next !== null && posts.length < limits.adminPagePosts ? (
        <p>
          {formatPlural(locale, messages.searched, searched, {
            found: locale.number(posts.length),
          })}
        </p>
      ) : null}
    </>
  )
}

/** Whether this is the first page, without search terms or filters. */
const isUnfiltered = (view: ListView): boolean =>
  view.find === '' && !hasFilters(view) && view.cursor === undefined

function Empty({ view }: Pick<PostListProps, 'view'>): Child {
  const messages = useAdminMessages().posts
  const notFound =
    view.statusFilter === 'all'
      ? messages.noneFound
      : fill(messages.notFound, { status: messages[view.statusFilter] })
  return <p class="empty">{isUnfiltered(view) ? messages.empty[view.statusFilter] : notFound}</p>
}

function PostList(props: PostListProps): Child {
  const { context, view, page, counts, isSteady } = props
  const { cursor, find, tag } = view
  const [first] = page.posts
  const ids = page.posts.flatMap(({ id, carries }) => (carries === undefined ? [id] : []))
  const lists = [
    'all',
    ...selectVisibleLists(statusFilters, view.statusFilter as StatusFilter, { counts, isSteady }),
  ] as const
  const isShort = page.posts.length <= shortListMax && page.next === null
  const messages = useAdminMessages().posts
  return (
    <>
      <p class="begin">
        <a class="button strong" href={newPostPath}>
          {messages.newPost}
        </a>
      </p>
      <DiscardedNotice {...props} />
      <BulkActionNotice {...props} undoPath={listPath(view)} />

      <AutosaveList {...props} />
      <Tabs
        label={messages.statusFilter}
        tabs={lists.map((statusFilter) => {
          const found = statusFilter === 'all' ? undefined : counts.get(statusFilter)
          // The date order omits pages and unlisted posts, so only a long list opens in it.
          const isByDate = statusFilter === 'published' && (found?.count ?? 0) > shortListMax
          const sort =
            statusFilter === view.statusFilter ? view.sort : isByDate ? 'date' : undefined
          return {
            path: listPath({ ...view, statusFilter, sort, cursor: undefined }),
            label: messages[statusFilter],
            isCurrent: statusFilter === view.statusFilter,
            count: found === undefined || found.count === 0 ? undefined : formatCount(found),
          }
        })}
      />
      {isShort && isUnfiltered(view) ? null : <Filter {...props} />}
      {tag === undefined ||
      first === undefined ||
      !hasRole(context.signedIn.role, 'editor') ? null : (
        <RenameTag context={context} view={view} name={tagName(first, tag)} />
      )}
      {isShort && isUnfiltered(view) && view.sort === undefined ? null : <SortLinks view={view} />}
      <Notes {...props} />
      <h2 class="unseen">{messages[view.statusFilter]}</h2>
      {page.posts.length === 0 && page.next === null ? <Empty view={view} /> : null}
      {first === undefined ? null : (
        <Form action={listPath(view)} class="many">
          <input type="hidden" name="seen" value={toPostsVersion(page.posts)} />
          <BaseRevisions context={context} posts={page.posts} />
          <BulkActionBar
            mayPublish={hasRole(context.signedIn.role, 'author')}
            view={view}
            ids={ids}
          />
          <ul class="posts">
            {page.posts.map((post) => (
              <Entry {...props} post={withDraftChanges(context, post, props.copies.get(post.id))} />
            ))}
          </ul>
        </Form>
      )}
      <KnownTags tags={context.web.layoutCache.cached().tags} />
      <Pagination
        first={cursor && [listPath({ ...view, cursor: undefined }), messages.first]}
        next={
          page.next && [
            listPath({ ...view, cursor: page.next }),
            find === '' ? messages.more : messages.searchOlder,
          ]
        }
      />
    </>
  )
}

export async function show(context: AdminContext): Promise<Response> {
  const view = readListView((name) => context.c.req.query(name))
  const { title } = context.locale.admin.posts
  return showList(context, view).catch((error: unknown) =>
    showActionResult(context, error, {
      title,
      result: <BulkActionNotice context={context} undoPath={listPath(view)} />,
    }),
  )
}

async function showList(context: AdminContext, view: ListView): Promise<Response> {
  const { web, c, signedIn, locale } = context
  const cursor = c.req.query('unsaved')
  const unreadAutosaves: string[] = []
  const [page, counts, unsaved, months = []] = await Promise.all([
    web.layoutCache.load().then(() => findPosts(context, view)),
    countAll(statusFilters, (statusFilter) =>
      web.blog.adminPosts.count(statusFilter, getOwnerFilter(context, view), signedIn.name),
    ),
    web.blog.drafts.listByAuthor(
      signedIn.name,
      { limit: autosavesListed, cursor },
      unreadAutosaves,
    ),
    web.layoutCache.months().catch(ignoreStoreError),
  ])
  const copies = await readChangedCopies(context, page.posts)
  const saves = page.posts.map(({ id, savedBy }) => ({
    by: savedBy,
    with: copies.get(id)?.writers ?? [],
  }))
  const [displayNameOf, emails] = await Promise.all([
    loadDisplayNames(context, saves),
    readEmailStatuses(context, page.posts),
  ])
  return adminPage(context, {
    title: locale.admin.posts.title,
    script: web.assets.listingScript.path,
    children: (
      <PostList
        skippedTitles={await readSkippedTitles(context)}
        {...{
          context,
          view,
          page,
          counts,
          months,
          unsaved,
          unreadAutosaves,
          copies,
          isSteady: web.blog.ring.isSteady(),
          displayNameOf,
          emails,
        }}
      />
    ),
  })
}
