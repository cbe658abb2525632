/**
 * `/admin/library`: finds posts on the server's other sites and crossposts them.
 *
 *     GET    the newest posts; ?site=NAME filters by site, ?find=… searches by text or URL
 *     POST   creates a crosspost ─303─▶ the same page, with a notice
 */

import type { Child } from 'hono/jsx'

import { pickCopiedValues } from '../../../../../buckets/posts/crossposts.ts'
import { type Crosspost, isListed } from '../../../../../buckets/posts/fields/post-fields.ts'
import { mapConcurrent } from '../../../../common/concurrency/async.ts'
import { getHeads } from '../../../../common/blog/heads.ts'
import {
  ignoreUnsettled,
  OperationError,
  UnseenRetractionError,
} from '../../../../common/errors.ts'
import { limits } from '../../../../common/limits.ts'
import { derivedId } from '../../../../common/encoding/ids.ts'
import type { Blog, OtherSite, PostInput, PostView } from '../../../../store/blog/blog.ts'
import { useAdminMessages, formatPlural, useLocale } from '../../i18n/locale.ts'
import { postPath } from '../../urls/links.ts'
import { excerpt } from '../../../../content/markdown/html-fragments.ts'
import { WebError, requireFound } from '../../request/problem.ts'
import { fill, fillWith } from '../../i18n/messages.ts'
import { crosspostPath, postLibraryPath, withQuery } from '../common/paths.ts'
import { adminPage, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import { Options, ButtonForm, formatValidationError } from '../common/field.tsx'
import { linkTo, Notice, Pagination, SavedAt } from '../common/components.tsx'
import type { IntendedSave } from '../publishing/consequences.ts'
import { saveOrPublish } from '../publishing/publish.ts'
import {
  readDisplayedVersion,
  reversesUnseenStatus,
  toPostsVersion,
} from '../common/displayed-version.ts'
import {
  allowedSites,
  findByUrl,
  searchSites,
  listNewestPosts,
  type RemotePost,
  openIfAllowed,
  otherSites,
} from './other-sites.ts'

/** The maximum number of sites whose posts are listed when no site is selected. */
const listedSitesMax = 50

/** Derived from the original post, so that both sides of a partition create the same crosspost. */
function crosspostId(here: Pick<Blog, 'site'>, original: Pick<Crosspost, 'site' | 'post'>): string {
  return derivedId(here.site, 'carries', original.site, original.post)
}

/**
 * @returns the crosspost's id, or the publish step.
 * @throws WebError BLOG_NOT_FOUND if the original is not published, or the user has no role on its site.
 */
async function createCrosspost(
  context: AdminFormContext,
  original: Pick<Crosspost, 'site' | 'post'>,
): Promise<string | Response> {
  const { web } = context
  const post = await (await openIfAllowed(context, original.site))?.posts.read(original.post)
  const isOffered = post !== undefined && post.carries === undefined && post.kind === 'post'
  if (!isOffered || !isListed(post, web.clock.nowMs())) throw new WebError('BLOG_NOT_FOUND')
  const { posts } = web.blog
  const id = crosspostId(web.blog, original)
  const publish = async (save: Pick<IntendedSave, 'post' | 'input' | 'options'>) => {
    const result = await saveOrPublish(context, [{ ...save, id, wasPublished: true }])
    return result instanceof Response ? result : id
  }
  // If unreachable nodes already hold this crosspost, the two are merged later.
  const before = await posts.read(id).catch(ignoreUnsettled)
  if (before === undefined) {
    try {
      const input = inputFor(original.site, post)
      return await publish({ post: undefined, input, options: { isSlugImplicit: true } })
    } catch (error) {
      const exists = error instanceof OperationError && error.code === 'BLOG_KEY_REUSED'
      if (!exists) throw error
    }
  }
  const existing = before ?? requireFound(await posts.read(id))
  if (await reversesUnseenStatus(posts, existing, 'published', readDisplayedVersion(context.form)))
    throw new UnseenRetractionError(['post'])
  const ifMatch = getHeads(existing)
  return publish({ post: existing, input: { status: 'published' }, options: { ifMatch } })
}

/** Deterministic, so that crossposts created on both sides of a partition merge without a conflict. */
function inputFor(site: string, original: PostView): PostInput {
  const { id, title, slug, tags, tagNames = [], author, publishedAt } = original
  const carries = { site, post: id, ...pickCopiedValues(original), revision: original.revision }
  const status = 'published'
  return { title, slug, tags, tagNames, author, publishedAt, status, carries }
}

interface ListedPost extends RemotePost {
  /** The id of the local crosspost, if there is one. */
  readonly crosspostId: string | undefined
  readonly displayedVersion: string
}

const getHost = ({ url }: OtherSite): string => new URL(url).host

/** @param props.site - the name of the selected site. */
function SearchForm(props: {
  sites: readonly OtherSite[]
  site: string | undefined
  find: string | undefined
}): Child {
  const { sites, site, find } = props
  const locale = useLocale()
  const messages = useAdminMessages().library
  return (
    <>
      <form class="find" role="search" action={postLibraryPath}>
        <label for="words" class="unseen">
          {messages.searchLabel}
        </label>
        <input
          id="words"
          name="find"
          type="search"
          value={find}
          placeholder={messages.searchLabel}
        />
        {sites.length < 2 ? null : (
          <>
            <label for="site" class="unseen">
              {messages.site}
            </label>
            <select id="site" name="site">
              <option value="">{messages.allSites}</option>
              <Options of={sites.map((each) => [each.name, getHost(each)])} chosen={site} />
            </select>
          </>
        )}
        <button type="submit">{messages.search}</button>
      </form>
      {site !== undefined || find !== undefined || sites.length <= listedSitesMax ? null : (
        <p class="hint">{formatPlural(locale, messages.firstSites, listedSitesMax)}</p>
      )}
    </>
  )
}

function PostList({
  offers: candidates,
  only: siteFilter,
}: {
  offers: readonly ListedPost[]
  only: string | undefined
}): Child {
  const messages = useAdminMessages().library
  return (
    <ul class="sessions">
      {candidates.map(({ site, post, crosspostId, displayedVersion }) => (
        <li>
          <p>
            <strong dir="auto">
              <a href={site.url + postPath(post)}>{post.title}</a>
            </strong>{' '}
            <small>
              {getHost(site)} · <SavedAt at={post.publishedAt} />
            </small>
            {post.summary === '' ? null : <small dir="auto">{excerpt(post.summary, 160)}</small>}
          </p>
          {crosspostId === undefined ? (
            <ButtonForm
              action={postLibraryPath}
              fields={{
                site: site.name,
                post: post.id,
                only: siteFilter ?? '',
                seen: displayedVersion,
              }}
              aria-label={fill(messages.crosspostAriaLabel, { post: post.title })}
              label={messages.crosspost}
            />
          ) : (
            <a
              href={crosspostPath(crosspostId)}
              aria-label={fill(messages.editCrosspostAriaLabel, { post: post.title })}
            >
              {messages.editCrosspost}
            </a>
          )}
        </li>
      ))}
    </ul>
  )
}

/** @returns the results, or an error message. */
async function search(
  context: AdminContext,
  sites: readonly OtherSite[],
  query: string,
): Promise<readonly RemotePost[] | string> {
  if (!/^[^\s/]*\/\S*$/.test(query)) return searchSites(context, sites, query)
  const found = await findByUrl(context, query)
  return typeof found === 'string' ? found : [found]
}

export async function show(context: AdminContext, formError?: string): Promise<Response> {
  const { c, locale } = context
  const param = (name: string): string | undefined => c.req.query(name)?.trim() || undefined
  const siteFilter = param('site')
  const before = param('before')
  const find = param('find') ?? param('address')
  const allowed = await allowedSites(context)
  const sites = allowed.filter(({ name }) => siteFilter === undefined || name === siteFilter)
  const found = await (find === undefined
    ? listNewestPosts(context, sites.slice(0, listedSitesMax), before)
    : search(context, sites, find))
  const candidates = typeof found === 'string' ? [] : found
  const isMore = find === undefined && candidates.length === limits.libraryPosts
  const older = isMore ? candidates.at(-1)?.post.publishedAt : undefined
  const createdId = param('taken')
  const messages = locale.admin.library
  const noSites =
    otherSites(context).length === 0
      ? messages.noSites
      : fill(messages.noAccounts, { name: context.signedIn.name })
  return adminPage(context, {
    title: locale.admin.menu.library.label,
    status: typeof found === 'string' ? 404 : formError === undefined ? 200 : 422,
    children: (
      <>
        <Notice>
          {createdId && fillWith(messages.crossposted, { edit: linkTo(crosspostPath(createdId)) })}
        </Notice>
        <Notice isBad>{typeof found === 'string' ? found : formError}</Notice>
        {allowed.length === 0 ? (
          <p class="empty">{noSites}</p>
        ) : (
          <>
            <p>{messages.intro}</p>
            <SearchForm sites={allowed} site={siteFilter} find={find} />
            {candidates.length === 0 ? (
              <p class="empty">{messages.none}</p>
            ) : (
              <PostList offers={await withCrossposts(context, candidates)} only={siteFilter} />
            )}
            <Pagination
              next={
                older && [
                  withQuery(postLibraryPath, { site: siteFilter, before: older }),
                  messages.older,
                ]
              }
            />
          </>
        )}
      </>
    ),
  })
}

/** Adds the id of the existing crosspost to each result. */
function withCrossposts(
  { web }: AdminContext,
  candidates: readonly RemotePost[],
): Promise<readonly ListedPost[]> {
  return mapConcurrent(candidates, limits.storeConcurrency, async (candidate) => {
    const id = crosspostId(web.blog, { site: candidate.site.name, post: candidate.post.id })
    // A failed read is harmless, because crossposting is idempotent.
    const crosspost = await web.blog.posts.read(id).catch(() => undefined)
    const displayedVersion = toPostsVersion(crosspost ? [crosspost] : [])
    return {
      ...candidate,
      displayedVersion,
      crosspostId: crosspost?.status === 'published' ? id : undefined,
    }
  })
}

export async function submit(context: AdminFormContext): Promise<Response> {
  const { c, field } = context
  if (field('step') === 'back') return c.redirect(postLibraryPath, 303)
  try {
    const createdId = await createCrosspost(context, { site: field('site'), post: field('post') })
    if (createdId instanceof Response) return createdId
    return c.redirect(
      withQuery(postLibraryPath, { site: field('only') || undefined, taken: createdId }),
      303,
    )
  } catch (error) {
    return show(context, formatValidationError(error, context.locale))
  }
}
