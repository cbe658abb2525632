/**
 * Runs the queries of templates as anonymous requests for `GET /api/posts`, and finds when each result changes by
 * itself: when a scheduled post is due, or `now` or `today` passes a value.
 */

import { LRUCache } from 'lru-cache'

import { createLruCache, PromiseCache } from '../../../common/concurrency/promise-cache.ts'
import { shortHash } from '../../../common/encoding/ids.ts'
import { limits } from '../../../common/limits.ts'
import { localTimeToMs, toLocalTime } from '../../../common/time/time-zone.ts'
import { parseTime } from '../../../common/validation/input-issues.ts'
import type { PostQuery, StoreChange } from '../../../store/blog/blog.ts'
import type { AppContext } from '../context/app-context.ts'
import { sortTags } from '../pages/entry.tsx'
import {
  toTemplateByline,
  toTemplatePost,
  type PostContent,
  type Site,
} from '../pages/template-values.ts'
import { isStoreOutage, WebError } from '../request/problem.ts'
import type { QueryResult, QuerySource } from '../themes/page-queries.ts'
import type { Templates } from '../themes/templates.ts'
import { checkNameQuery, runNameQuery } from './name-queries.ts'
import { listPosts } from './post-list.ts'
import { postListQuery, toStoreQuery, type PostListQuery } from './post-query.ts'
import { renderedFieldNames } from './post-json.ts'
import type { PostEntryJson, PostJson } from './post-schemas.ts'
import { hasBody } from './post-selection.ts'
import { createQueryParser } from './query-string.ts'

/** Pages share a result for this long, unless the store changes. */
const sharedMs = limits.missingPageFreshMs
const sharedCharsMax = 8_000_000

const parseQueryString = createQueryParser(postListQuery)

/** `price[gte]`, or the `price][gte` of `data[price][gte]`. */
const boundSuffix = /\]?\[[gl]te?\]?$/

/** Also rejects what the store would reject whatever the settings, so that it stops startup. */
function findProblem({ status, r, pr, cursor, page, ...query }: PostListQuery): string | undefined {
  const { slug, kind, type, tag, author = query.by, data = {} } = query
  // defence: template-query-public
  if (status !== undefined) return 'status needs a token. Templates see only public posts.'
  if ((r ?? pr ?? cursor) !== undefined) return 'Templates cannot use r, pr or cursor.'
  const isFiltered =
    query.excludeTag ??
    (query.pinned === false || [tag, author, query.pinned].filter(Boolean).length > 1)
  const isUnpaged = slug ?? (type === undefined && (kind === 'page' || isFiltered))
  if (page !== undefined && isUnpaged)
    return 'page needs all posts, one tag, one author or one type.'
  const invalid = Object.keys(data).find((key) => /[[\]<>!]/.test(key.replace(boundSuffix, '')))
  return invalid && `data.${invalid} is invalid. The operators are [gt], [gte], [lt] and [lte].`
}

/** @throws WebError that names the invalid parameter. */
function parseQuery(text: string, times: Readonly<Record<'now' | 'today', string>>): PostListQuery {
  const parameters = new URLSearchParams(text)
  const lists = ['tag', 'excludeTag'].flatMap((name) => {
    const tags = parameters.getAll(`${name}[]`)
    parameters.delete(`${name}[]`)
    return tags.length > 0 ? [[name, tags] as const] : []
  })
  const sent = Array.from(parameters, ([name, value]): [string, string] => {
    const isBound = name === 'from' || name === 'before' || boundSuffix.test(name)
    return [name, isBound && (value === 'now' || value === 'today') ? times[value] : value]
  })
  const parsed = parseQueryString(`?${new URLSearchParams(sent).toString()}`).query
  const query = { ...parsed, ...Object.fromEntries(lists) }
  const problem = findProblem(query)
  if (problem !== undefined) throw new WebError('BLOG_BAD_PARAMETER', problem)
  return query
}

/** Valid values for the parameters that do not accept any text. */
const sampleValues = new URLSearchParams(
  'limit=1&page=1&from=now&before=now&order=newest&kind=post&view=whole&fields=id&include=id&total=true&pinned=true&urls=absolute&featuredImage=inline',
)

/** Validates a query at startup. `computed` names the parameters whose values are not known yet. */
export function checkTemplateQuery(text: string, computed: readonly string[]): void {
  const query = new URLSearchParams(text)
  if (computed.includes('list')) return
  if (query.has('list')) {
    for (const name of computed) query.set(name, name === 'order' ? 'name' : '1')
    return checkNameQuery(query.toString())
  }
  for (const name of computed) query.set(name, sampleValues.get(name) ?? 'text')
  parseQuery(query.toString(), { now: '2000-01-01T00:00:00Z', today: '2000-01-01' })
}

/** When `now` next passes the value of a field that it bounds, in any post that matches the other filters. */
async function findCrossingMs(
  { blog }: AppContext,
  query: PostListQuery,
  now: string,
  zone: string,
): Promise<number> {
  const { bounds = [], others = [] } = Object.groupBy(Object.entries(query.data ?? {}), (filter) =>
    filter[1] === now ? 'bounds' : 'others',
  )
  const times = bounds.map(async ([key]) => {
    const field = key.replace(boundSuffix, '')
    const data = { ...Object.fromEntries(others), [`${field}[gte]`]: now }
    const upcoming = { data, order: `data.${field}`, limit: 1, page: undefined } as const
    const { posts } = await blog.listings.query({
      ...toStoreQuery(query),
      ...upcoming,
      isAnonymous: true,
      isCacheable: true,
    })
    const ms = parseTime(String(posts.find(hasBody)?.data?.[field]), zone) ?? Infinity
    return Math.max(ms, Date.parse(now) + 1)
  })
  return Math.min(...(await Promise.all(times)))
}

/** Gives the selected fields the values that they have in a list, without calling their getters. */
function prepareSelection(
  site: Site,
  query: PostListQuery,
  content: PostContent,
  selected: Partial<PostJson> = {},
): object {
  const { previous, next, related, commentCount } = selected
  const prepareLink = (link: PostEntryJson) => ({
    ...link,
    ...sortTags(site.layout.locale, link),
    ...toTemplateByline(site, link),
  })
  const post = {
    ...selected,
    ...(previous && { previous: prepareLink(previous) }),
    ...(next && { next: prepareLink(next) }),
    ...(related && { related: related.map(prepareLink) }),
  }
  const listed = toTemplatePost(site, { ...content, commentCount }, query)
  for (const [name, property] of Object.entries(Object.getOwnPropertyDescriptors(listed)))
    if ((name === 'htmlWithoutImage' || name === 'minutes' ? 'html' : name) in selected)
      Object.defineProperty(post, name, property)
  return post
}

/** The keys that invalidate a result immediately. */
function listDependencies(posts: readonly Partial<PostJson>[]): readonly string[] {
  return posts.flatMap(({ id, commentCount, previous, next, related = [] }) => [
    ...[{ id }, previous, next, ...related].flatMap((post) => (post ? `post:${post.id}` : [])),
    ...(commentCount === undefined ? [] : [`thread:${id}`]),
  ])
}

interface Shared {
  readonly loading: Promise<QueryResult>
  /** Undefined while it is loading. */
  readonly result?: QueryResult
  /** Monotonic. */
  readonly untilMs: number
}

export class TemplateQueries implements QuerySource {
  readonly #getWeb: () => AppContext
  readonly #shared = new LRUCache<string, Shared>({ maxSize: sharedCharsMax })
  readonly #scheduled: PromiseCache<number>
  /** The rejections that have been logged. */
  readonly #rejections = createLruCache<true>(100)
  /** Until then, listings may lack the last change. Epoch ms. */
  #lagEndMs = -Infinity

  constructor(clock: AppContext['clock'], getWeb: () => AppContext) {
    this.#getWeb = getWeb
    this.#scheduled = new PromiseCache(clock, { max: 1, ms: sharedMs })
  }

  peek(text: string): QueryResult | undefined {
    return this.#find(text)?.result
  }

  load(text: string): Promise<QueryResult> {
    const found = this.#find(text)
    if (found !== undefined) return found.loading
    const loading = this.#run(text)
      .catch((error: unknown) => this.#handleFailure(text, error))
      .then(({ size, ...result }) => {
        const untilMs = this.#getWeb().clock.monotonicMs() + sharedMs
        if (this.#shared.peek(text)?.loading === loading)
          this.#shared.set(text, { loading, result, untilMs }, { size: size + text.length + 500 })
        return result
      })
    this.#shared.set(text, { loading, untilMs: Infinity }, { size: 1 })
    return loading
  }

  /** Discards all results, including those that are loading. Without a change, anything may have changed. */
  drop(change?: StoreChange): void {
    if (change === undefined || (change.kind === 'post' && !change.isIsolated))
      this.#lagEndMs = this.#getWeb().clock.nowMs() + limits.listingLagMs
    // defence: template-query-retraction
    this.#shared.clear()
    this.#scheduled.clear()
  }

  #find(text: string): Shared | undefined {
    const { clock } = this.#getWeb()
    const entry = this.#shared.get(text)
    if (entry === undefined || clock.monotonicMs() >= entry.untilMs) return undefined
    return clock.nowMs() < (entry.result?.expiresAtMs ?? Infinity) ? entry : undefined
  }

  async #run(text: string): Promise<QueryResult & { readonly size: number }> {
    const web = this.#getWeb()
    const layout = await web.layoutCache.load()
    const site = { web, layout, templates: web.templates as Templates }
    if (new URLSearchParams(text).has('list')) return runNameQuery(site, text)
    const { timeZone } = layout.settings
    const nowMs = web.clock.nowMs()
    const now = new Date(nowMs).toISOString()
    const today = toLocalTime(timeZone, now).slice(0, 10)
    const query = parseQuery(text, { now, today })
    // Only a listing knows of its scheduled posts.
    const isListing = (query.slug ?? query.type) === undefined && query.kind !== 'page'
    const retrySoon = (): number => nowMs + limits.missingPageFreshMs
    const scheduledMs = isListing ? Infinity : await this.#findScheduledMs().catch(retrySoon)
    // `type` makes the API read each post, so a listing that lags cannot show an unpublished one.
    const include = query.include === undefined ? 'type' : `${query.include},type`
    const { value, validity, sources } = await listPosts(
      web,
      { ...query, include },
      new Headers(),
      undefined,
    )
    const { posts, total, unread } = value
    const isRendered = renderedFieldNames.some((name) => name in (posts[0] ?? {}))
    const contents = await Promise.all(
      sources.map(async (post) => ({
        post,
        rendered: isRendered && hasBody(post) ? await web.rendered.render(post) : undefined,
      })),
    )
    const prepared = contents.map((each, at) => prepareSelection(site, query, each, posts[at]))
    // Prepared values also depend on fields that are not selected, such as the language.
    const versions = contents.map(
      ({ post, rendered }) => rendered && [post.revision, rendered.html],
    )
    const json = JSON.stringify([posts, total, versions])
    return {
      value: { posts: prepared, total },
      tag: shortHash(json),
      dependsOn: listDependencies(posts),
      expiresAtMs: Math.min(
        isListing ? (validity?.expiresAtMs ?? retrySoon()) : scheduledMs,
        await findCrossingMs(web, query, now, timeZone).catch(retrySoon),
        /=today(?:&|$)/.test(text) ? localTimeToMs(timeZone, `${today}T24:00`) : Infinity,
        this.#lagEndMs > nowMs ? this.#lagEndMs : Infinity,
      ),
      isComplete: unread === undefined,
      size: json.length,
    }
  }

  #findScheduledMs(): Promise<number> {
    return this.#scheduled.getOrLoad('', async () => {
      const soonest: PostQuery = { status: 'scheduled', order: 'oldest', limit: 1 }
      const [post] = (await this.#getWeb().blog.listings.query(soonest)).posts
      return post?.publishedAt ? Date.parse(post.publishedAt) : Infinity
    })
  }

  async #handleFailure(
    query: string,
    error: unknown,
  ): Promise<QueryResult & { readonly size: number }> {
    const { blog, log } = this.#getWeb()
    const omitted = { value: undefined, tag: '', dependsOn: [], expiresAtMs: Infinity, size: 0 }
    // It stays rejected until the settings change, which invalidates every page.
    if (error instanceof WebError) {
      if (!this.#rejections.has(error.message))
        log.write('warn', 'a template query was rejected; omitting its block', {
          query,
          error: error.message,
        })
      this.#rejections.set(error.message, true)
      return { ...omitted, isComplete: true }
    }
    if (!isStoreOutage(error)) log.write('error', 'a template query failed', { query, error })
    const health = await blog.health().catch(() => undefined)
    return { ...omitted, isComplete: false, isOutage: health?.isResponding !== true }
  }
}
