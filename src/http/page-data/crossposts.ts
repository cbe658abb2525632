/**
 * Shows posts that are at home in another site: title, text and summary come from there, unless this site has its own.
 *
 *     home published         ─▶ shown
 *     home deleted, erased   ─▶ gone (410); listings leave it out
 *     home a draft again or unlisted, or its site is gone   ─▶ not found (404); listings leave it out
 *     home cannot be read    ─▶ the error (503, or the cached page); listings leave it out, unless nothing would be left
 *
 * `withCrossposts` makes a `Blog` whose readers' methods do this, so that no page can forget it. Editors read the post as this
 * site has it (`posts.read`).
 */

import { isListed, type Crosspost } from '../../../buckets/post-fields.ts'
import { mapConcurrent, Listeners } from '../../kernel/async.ts'
import { StoreError } from '../../kernel/errors.ts'
import { PromiseCache, createLruCache } from '../../kernel/promise-cache.ts'
import { limits } from '../../kernel/limits.ts'
import type { Clock } from '../../kernel/ports.ts'
import type {
  Blog,
  ListingPage,
  PostEntry,
  PostView,
  SiteSettings,
  SlugResolution,
  StoreChange,
  OtherSite,
} from '../../store/blog/blog.ts'
import { postPath } from '../urls/links.ts'

/**
 * What the sites of one server read of each other. Run by `src/server/sites`.
 *
 * A post has one home. Another site crossposts it by a post of its own, without a text, that names it (`carries`).
 */
export interface Library {
  /** All sites of the server, the first one too. @throws StoreError while the list was never read. */
  sites(): readonly OtherSite[]
  /** A site's posts, listings and accounts, to read. */
  open(site: string): Promise<Blog>
  /** Sites where an account of this name has a role, or had one some seconds ago. */
  sitesOf(account: string): Promise<readonly OtherSite[]>
  /** What a site answers its readers. @param path - with its query. */
  ask(site: OtherSite, path: string): Promise<Response>
  /** A post at its home, read once in a few seconds for all sites that carry it. @throws what the store throws. */
  post(of: Pick<Crosspost, 'site' | 'post'>): Promise<PostView | undefined>
  /** A site of this server has written a post. */
  tell(site: string, postId: string): void
  /** @returns a function that unsubscribes. */
  onTold(listener: (site: string, postId: string) => void): () => void
}

/** Whether the server is known to have several sites. */
export function hasOtherSites(library: Library | undefined): boolean {
  try {
    return (library?.sites().length ?? 0) > 1
  } catch {
    return false
  }
}

/** Posts of other sites whose homes are read at the same time for a listing. */
const crosspostsAtOnce = 8
/** Posts of other sites that a site remembers it has shown, to show them anew when they change. */
const crosspostsRemembered = 1_000

export interface Crossposts {
  /** A post as readers see it: with the status `deleted` or `draft` where its home has it no more. @throws StoreError */
  post(post: PostView): Promise<PostView>
  /** Without those that readers cannot see. */
  entries(entries: readonly PostEntry[]): Promise<readonly PostEntry[]>
  /** Reports what changes on this site when a post of another site changes that was shown here lately. */
  onChange(listener: (change: StoreChange) => void): void
  /** Whether a post of another site has been shown here. */
  isInUse(): boolean
  /** No listener is called any more. */
  close(): void
}

interface Deps {
  readonly clock: Clock
  /** Absent: the server has one site, and shows such posts without their text. */
  readonly library?: Library
}

type ListedPost = Pick<PostEntry, 'id' | 'slug' | 'tags' | 'publishedAt'>

export function openCrossposts({ clock, library }: Deps): Crossposts {
  /** What was shown here of each post, keyed by its home. */
  const shown = createLruCache<ListedPost>(crosspostsRemembered)

  /** The post at its home, or what it is here while readers cannot see it there. */
  const homeOf = async (
    { id, slug, tags, publishedAt }: PostEntry | PostView,
    carries: Crosspost,
    at: Library,
  ): Promise<PostView | 'deleted' | 'draft'> => {
    const seen = { id, slug, tags, publishedAt: publishedAt ?? '' }
    shown.set(homeKey(carries.site, carries.post), seen)
    if (!at.sites().some(({ name }) => name === carries.site)) return 'draft'
    const home = await at.post(carries)
    // A site may not show a post that its home shows from a third one.
    if (home === undefined || home.status === 'deleted' || home.carries !== undefined) {
      return 'deleted'
    }
    return isListed(home, clock.nowMs()) ? home : 'draft'
  }

  const settings = new PromiseCache<SiteSettings>(clock, {
    max: limits.sitesReadMax,
    ms: limits.crosspostFreshMs,
  })
  /** Read once for all posts of a page. */
  const settingsOf = (site: string, at: Library): Promise<SiteSettings> =>
    settings.getOrLoad(site, async () => (await at.open(site)).settings())

  const show = async (own: PostView): Promise<PostView> => {
    const { carries } = own
    if (carries === undefined || library === undefined) return own
    const home = await homeOf(own, carries, library)
    if (typeof home === 'string') return { ...own, status: home }
    const site = library.sites().find(({ name }) => name === carries.site)?.url ?? ''
    const { type, data = {} } = home
    const { kinds } = type === undefined ? {} : await settingsOf(carries.site, library)
    const kind = kinds?.find(({ name }) => name === type)
    return {
      ...own,
      ...wordsOf(own, home),
      body: home.body,
      ...(type === undefined ? {} : { type, data }),
      ...(home.feedId === undefined ? {} : { feedId: home.feedId }),
      isPending: own.isPending || home.isPending,
      home: {
        url: site + postPath(home),
        site,
        id: home.id,
        revision: home.revision,
        ...(kind === undefined ? {} : { kind }),
      },
    }
  }

  const entryOf = async (entry: PostEntry): Promise<PostEntry | undefined> => {
    const { carries } = entry
    if (carries === undefined || library === undefined) return entry
    const home = await homeOf(entry, carries, library)
    return typeof home === 'string' ? undefined : { ...entry, ...wordsOf(entry, home) }
  }

  const listeners = new Listeners<[StoreChange]>()
  const stopHearing = library?.onTold((site, postId) => {
    const own = shown.get(homeKey(site, postId))
    if (own === undefined) return
    const month = own.publishedAt.slice(0, 7)
    const tags = own.tags.map((tag) => ({ kind: 'tag', tag }) as const)
    const listings = [{ kind: 'all' } as const, ...tags, { kind: 'month', month } as const]
    listeners.emit({ kind: 'post', id: own.id, slugs: [own.slug], listings })
  })

  return {
    post: show,

    async entries(entries) {
      if (!entries.some(({ carries }) => carries !== undefined)) return entries
      let failure: StoreError | undefined
      const found = await mapConcurrent(entries, crosspostsAtOnce, async (entry) => {
        try {
          return await entryOf(entry)
        } catch (error) {
          if (!(error instanceof StoreError)) throw error
          failure = error
          return undefined
        }
      })
      const left = found.filter((entry) => entry !== undefined)
      // A listing without posts would be a page that is not found.
      if (left.length === 0 && failure !== undefined) throw failure
      return left
    },

    onChange: listeners.add,
    isInUse: () => shown.size > 0,
    close: () => stopHearing?.(),
  }
}

const homeKey = (site: string, postId: string): string => `${site}/${postId}`

/** This site's own title and summary win over those at home. */
function wordsOf(
  own: Pick<PostEntry, 'title' | 'summary' | 'updatedAt' | 'carries'>,
  home: PostView,
): Pick<PostEntry, 'title' | 'summary' | 'author' | 'updatedAt'> {
  return {
    title: own.title === own.carries?.title ? home.title : own.title,
    summary: own.summary === '' ? home.summary : own.summary,
    author: home.author,
    updatedAt: own.updatedAt > home.updatedAt ? own.updatedAt : home.updatedAt,
  }
}

/** The blog as its readers see it. */
export function withCrossposts(blog: Blog, crossposts: Crossposts): Blog {
  const answer = async (found: SlugResolution): Promise<SlugResolution> => {
    if (found.kind !== 'post') return found
    const post = await crossposts.post(found.post)
    if (post.status === 'published') return { kind: 'post', post }
    return { kind: post.status === 'deleted' ? 'gone' : 'hidden' }
  }
  return {
    ...blog,
    posts: {
      ...blog.posts,
      bySlug: async (slug, tuning) => answer(await blog.posts.bySlug(slug, tuning)),
      byAlias: async (path) => answer(await blog.posts.byAlias(path)),
    },
    listings: {
      ...blog.listings,
      async page(name, at, tuning): Promise<ListingPage> {
        const page = await blog.listings.page(name, at, tuning)
        return { ...page, entries: await crossposts.entries(page.entries) }
      },
    },
  }
}
