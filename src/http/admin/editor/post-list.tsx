/** `/admin/posts`: the post list, with search, filters and bulk actions. */

import type { Child } from 'hono/jsx'

import { tagName } from '../../../../buckets/names.ts'
import { ignoreStoreError } from '../../../kernel/errors.ts'
import { limits } from '../../../kernel/limits.ts'
import { systemActors } from '../../../kernel/reserved-names.ts'
import { isId } from '../../../kernel/ids.ts'
import type {
  BoundedCount,
  AdminPostEntry,
  AdminPostPage,
  DraftView,
} from '../../../store/blog/blog.ts'
import { useDates, useAdminWords, counted, useSpeech } from '../../words/speech.ts'
import { postPath } from '../../urls/links.ts'
import { fill, fillWith } from '../../words/words.ts'
import { editorPath, newPostPath, ownPreviewPath, postsPath } from '../common/addresses.ts'
import { showActionResult } from '../common/action-result.tsx'
import { adminPage, ownLanguage, type AdminContext } from '../common/admin-page.tsx'
import { Field, Select } from '../common/field.tsx'
import {
  Pages,
  Tabs,
  Notice,
  SavedAt,
  atLeast,
  countAll,
  glance,
  listsWithin,
  linkTo,
  NoticeLine,
  Unread,
} from '../common/parts.tsx'
import { type Names, namesOf } from '../common/names.ts'
import { reaches } from '../common/signed-in.ts'
import {
  findPosts,
  ownerOf,
  isNarrowed,
  listPath,
  type ListView,
  readListView,
  shelves,
} from './find-posts.ts'
import { KnownTags } from './editor-page.tsx'
import { Done, ManyBar, RenameTag } from './many-posts.tsx'
import { eachTick, shelfOf } from './post-form.ts'
import { draftName } from './unsaved.tsx'

/** The number of autosaves listed above the posts. */
const unsavedListed = 20

type Shelf = (typeof shelves)[number]

interface PostListProps {
  readonly visit: AdminContext
  readonly view: ListView
  readonly page: AdminPostPage
  /** Post counts by status. Failed counts are omitted. */
  readonly counts: ReadonlyMap<Shelf, BoundedCount>
  readonly unsaved: { readonly drafts: readonly DraftView[]; readonly next: string | null }
  /** False while nodes are down or recovering, when indexes may be incomplete. */
  readonly isSettled: boolean
  readonly whose: Names
  /** The months that have published posts. */
  readonly months: readonly string[]
}

/** `listing.js` adds autosaves that exist only in this browser. */
function Unsaved({ visit, view, unsaved: { drafts, next } }: PostListProps): Child {
  const { admin } = visit.locale
  const words = admin.posts
  return (
    <div id="unsaved" data-writer={visit.signedIn.name}>
      {drafts.length === 0 || view.find !== '' ? null : (
        <section class="unsaved" aria-labelledby="unsaved-title">
          <h2 id="unsaved-title">{words.unsaved}</h2>
          <ul class="posts">
            {drafts.map(({ postId, versions: [newest] }) =>
              newest === undefined ? null : (
                <li>
                  <h3>
                    <a href={editorPath(postId)} dir="auto" lang={ownLanguage(visit)}>
                      {draftName(newest.fields, admin)}
                    </a>
                  </h3>
                  <p class="about">
                    {fillWith(newest.basedOn.length === 0 ? words.newText : words.changes, {
                      time: <SavedAt at={newest.savedAt} />,
                    })}
                  </p>
                </li>
              ),
            )}
          </ul>
          {next === null ? null : (
            <p>
              <a href={`${postsPath}?unsaved=${encodeURIComponent(next)}`}>
                {words.olderTexts} {visit.locale.isRightToLeft ? '←' : '→'}
              </a>
            </p>
          )}
        </section>
      )}
    </div>
  )
}

/** Confirms that a never-saved post was discarded, with an Undo link. */
function Thrown({ visit }: PostListProps): Child {
  const thrown = visit.c.req.query('thrown')
  if (thrown === undefined || !isId(thrown)) return null
  const back = linkTo(`${editorPath(thrown)}?draft=older`)
  return <NoticeLine>{fillWith(visit.locale.admin.posts.discarded, { back })}</NoticeLine>
}

function Filter({ visit, view, months }: PostListProps): Child {
  const { posts: words, editor } = visit.locale.admin
  const dates = useDates()
  const kinds = [
    ['', words.both],
    ['post', words.onlyPosts],
    ['page', words.onlyPages],
  ] as const
  const known = [...new Set([...months, view.month ?? []].flat())]
  const monthChoices = known.map((month) => [month, dates.month(month)] as const)
  return (
    <form role="search" action={postsPath}>
      <input type="hidden" name="shelf" value={view.shelf} />
      <div class="find">
        <label for="find" class="unseen">
          {words.find}
        </label>
        <input id="find" name="find" type="search" value={view.find} placeholder={words.search} />
        <button type="submit">{words.show}</button>
      </div>
      <details class="filters" open={isNarrowed(view)}>
        <summary>{words.filter}</summary>
        <div>
          <Field name="tag" label={words.tag} value={view.tag ?? ''} list="known-tags" />
          <Field name="author" label={editor.byline} value={view.author ?? ''} />
          <Select
            name="month"
            label={words.month}
            of={[['', ''], ...monthChoices]}
            chosen={view.month ?? ''}
          />
          <Select name="kind" label={words.kind} of={kinds} chosen={view.kind ?? ''} />
        </div>
        {reaches(visit.signedIn.role, 'editor') ? (
          <label class="tick">
            <input type="checkbox" name="own" value="1" checked={view.isOwn} /> {words.mine}
          </label>
        ) : null}
      </details>
    </form>
  )
}

type EntryProps = PostListProps & { readonly post: AdminPostEntry }

/** Shows the date relevant to the post's status, and who saved it last if that was another user. */
function When({ post, ...props }: EntryProps): Child {
  const shelf = shelfOf(post, props.visit.web.clock.nowMs())
  const words = useAdminWords().posts
  if (shelf === 'scheduled' && post.publishedAt !== null) {
    return <>{fillWith(words.appears, { time: <SavedAt at={post.publishedAt} /> })}</>
  }
  const dates = useDates()
  const dayOf = (at: string | null): string => dates.shortDateOfYear(at ?? '')
  const isTold = !['', systemActors.merge, props.visit.signedIn.name].includes(post.savedBy)
  return (
    <>
      {shelf === 'published'
        ? fill(words.publishedAt, { time: dayOf(post.publishedAt), saved: dayOf(post.savedAt) })
        : fillWith(words.savedAt, { time: <SavedAt at={post.savedAt} /> })}
      {isTold ? ` ${fill(words.by, { name: props.whose(post.savedBy) })}` : null}
    </>
  )
}

function Entry(props: EntryProps): Child {
  const { post, view } = props
  const shelf = shelfOf(post, props.visit.web.clock.nowMs())
  const isOut = shelf === 'published'
  const speech = useSpeech()
  const { posts: words, bar, differences } = useAdminWords()
  return (
    <li>
      {post.carries === undefined ? (
        <input
          type="checkbox"
          name="post[]"
          value={post.id}
          aria-label={fill(words.tick, { title: post.title })}
        />
      ) : null}
      <h3>
        <a href={editorPath(post.id)} dir="auto" lang={ownLanguage(props.visit)}>
          {post.title}
        </a>{' '}
        {isOut || shelf === view.shelf ? null : (
          <span class={`shelf ${shelf}`}>{bar.shelves[shelf]}</span>
        )}{' '}
        {post.kind === 'page' ? <span class="shelf">{words.page}</span> : null}{' '}
        {Object.values(
          eachTick((name) =>
            post[name] === true ? (
              <>
                <span class="shelf">{differences.titles[name]}</span>{' '}
              </>
            ) : null,
          ),
        )}
        {post.conflicts === 0 ? null : (
          <a class="shelf conflicted" href={`${editorPath(post.id)}/conflicts`}>
            {counted(speech, words.conflicts, post.conflicts)}
          </a>
        )}
      </h3>
      <p class="about">
        <When {...props} />
        {post.tags.map((tag, at) => (
          <>
            {at === 0 ? ' · ' : ', '}
            <a href={listPath({ ...view, tag, cursor: undefined })}>{tagName(post, tag)}</a>
          </>
        ))}
      </p>
      {post.status === 'deleted' ? null : (
        <a
          class="see"
          href={isOut ? postPath(post) : ownPreviewPath(post.id)}
          aria-label={fill(isOut ? words.readPost : words.previewPost, { title: post.title })}
        >
          {isOut ? words.read : words.preview}
        </a>
      )}
    </li>
  )
}

/** Notices about unreadable posts and an incomplete search. */
function Notes({ page, isSettled }: PostListProps): Child {
  const { posts, next, searched, unread } = page
  const speech = useSpeech()
  const words = useAdminWords().posts
  return (
    <>
      {isSettled ? null : <Notice isNeutral>{words.storeAway}</Notice>}
      <Unread ids={unread} phrase={words.unread} gap="texts" />
      {next !== null && posts.length < limits.adminPagePosts ? (
        <p>{counted(speech, words.searched, searched, { found: speech.number(posts.length) })}</p>
      ) : null}
    </>
  )
}

/** Whether this is the first page, without search terms or filters. */
const isWhole = (view: ListView): boolean =>
  view.find === '' && !isNarrowed(view) && view.cursor === undefined

function Empty({ view }: Pick<PostListProps, 'view'>): Child {
  const words = useAdminWords().posts
  const notFound =
    view.shelf === 'all' ? words.noneFound : fill(words.notFound, { shelf: words[view.shelf] })
  return <p class="empty">{isWhole(view) ? words.empty[view.shelf] : notFound}</p>
}

function PostList(props: PostListProps): Child {
  const { visit, view, page, counts, isSettled } = props
  const { cursor, find, tag } = view
  const [first] = page.posts
  const ids = page.posts.flatMap(({ id, carries }) => (carries === undefined ? [id] : []))
  const lists = [
    'all',
    ...listsWithin(shelves, view.shelf as Shelf, { counts, isSettled }),
  ] as const
  const isShort = page.posts.length <= glance && page.next === null
  const words = useAdminWords().posts
  return (
    <>
      <p class="begin">
        <a class="button strong" href={newPostPath}>
          {words.newPost}
        </a>
      </p>
      <Thrown {...props} />
      <Done {...props} />
      <Unsaved {...props} />
      <Tabs
        label={words.shelves}
        tabs={lists.map((shelf) => {
          const found = shelf === 'all' ? undefined : counts.get(shelf)
          return {
            path: listPath({ ...view, shelf, cursor: undefined }),
            label: words[shelf],
            isCurrent: shelf === view.shelf,
            count: found === undefined || found.count === 0 ? undefined : atLeast(found),
          }
        })}
      />
      {isShort && isWhole(view) ? null : <Filter {...props} />}
      {tag === undefined ||
      first === undefined ||
      !reaches(visit.signedIn.role, 'editor') ? null : (
        <RenameTag visit={visit} view={view} name={tagName(first, tag)} />
      )}
      <Notes {...props} />
      <h2 class="unseen">{words[view.shelf]}</h2>
      {page.posts.length === 0 && page.next === null ? <Empty view={view} /> : null}
      {first === undefined ? null : (
        <form method="post" action={listPath(view)} class="many">
          <ManyBar view={view} ids={ids} />
          <ul class="posts">
            {page.posts.map((post) => (
              <Entry {...props} post={post} />
            ))}
          </ul>
        </form>
      )}
      <KnownTags tags={visit.web.frames.known().tags} />
      <Pages
        first={cursor && [listPath({ ...view, cursor: undefined }), words.first]}
        next={
          page.next && [
            listPath({ ...view, cursor: page.next }),
            find === '' ? words.more : words.further,
          ]
        }
      />
    </>
  )
}

export async function show(visit: AdminContext): Promise<Response> {
  const view = readListView((name) => visit.c.req.query(name))
  const { title } = visit.locale.admin.posts
  return showList(visit, view).catch((error: unknown) =>
    showActionResult(visit, error, { title, result: <Done visit={visit} view={view} /> }),
  )
}

async function showList(visit: AdminContext, view: ListView): Promise<Response> {
  const { web, c, signedIn, locale: speech } = visit
  const cursor = c.req.query('unsaved')
  const [page, counts, unsaved, { isSettled }, months = []] = await Promise.all([
    web.frames.load().then(() => findPosts(visit, view)),
    countAll(shelves, (shelf) => web.blog.desk.count(shelf, ownerOf(visit, view))),
    web.blog.drafts.of(signedIn.name, { limit: unsavedListed, cursor }),
    web.blog.health(),
    web.frames.months().catch(ignoreStoreError),
  ])
  const saves = page.posts.map((post) => ({ by: post.savedBy }))
  const whose = await namesOf(visit, saves)
  return adminPage(visit, {
    title: speech.admin.posts.title,
    script: web.assets.listingScript.path,
    children: <PostList {...{ visit, view, page, counts, months, unsaved, isSettled, whose }} />,
  })
}
