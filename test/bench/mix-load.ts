/**
 * Worker that generates a weighted mix of requests: the home page, posts and tags by popularity, feeds, searches,
 * comments, crawlers, unknown URLs and API reads.
 */

import { Arrivals } from './arrivals.ts'
import { seeded, makeText, type RandomInt } from './blog-data.ts'
import { type TimedResponse, HttpClient, requestBytes } from './http-client.ts'
import { type Round, percentile, summariseRound } from './statistics.ts'
import { type TailKind, tailKinds } from './request-kinds.ts'
import { exposeToParent } from './worker.ts'

/** The percentage of requests of each type. */
export type Weights = Readonly<Partial<Record<TailKind, number>>>

/** The site's content, most popular first. */
export interface Site {
  readonly url: string
  readonly posts: readonly {
    readonly path: string
    /** The comment form: its action and its hidden fields. */
    readonly form: { readonly action: string; readonly hidden: Readonly<Record<string, string>> }
  }[]
  /** The paths of less popular posts, which get no comments. */
  readonly olderPosts?: readonly string[]
  readonly tags: readonly string[]
  readonly words: readonly string[]
  /** Overrides for another CMS's paths and field names. */
  readonly other?: {
    readonly feeds: readonly string[]
    /** The URL prefix to which the query is appended. */
    readonly search: string
    /** Name of the field for a comment's text. */
    readonly text: string
  }
  /** Sent with each request for a page. */
  readonly cookie?: string
}

export interface MixOptions {
  readonly weights: Weights
  readonly connections: number
  readonly seconds: number
  readonly seed: number
  /** The open-loop arrival rate. If absent, each connection sends requests back to back. */
  readonly perSecond?: number
  /** Ends a closed loop after this many requests. */
  readonly requests?: number
}

export interface LatencyStats {
  readonly count: number
  /** Latency in ms. */
  readonly p50: number
  readonly p99: number
}

export interface MixRound {
  readonly all: Round
  readonly kinds: Partial<Readonly<Record<TailKind, LatencyStats>>>
  /** Response counts by request type and status, e.g. `post 200`. */
  readonly statuses: Readonly<Record<string, number>>
  /** The number of requests still queued at the end. */
  readonly left: number
}

export type MixLoad = {
  setSite: (site: Site) => void
  round: (of: MixOptions) => Promise<MixRound>
}

const browserHeaders = {
  'accept-encoding': 'gzip, deflate, br, zstd',
  accept: 'text/html,*/*;q=0.8',
}
const feedReader = { 'accept-encoding': 'gzip', accept: 'application/atom+xml,*/*;q=0.5' }
const ringpostNames: NonNullable<Site['other']> = {
  feeds: ['/feed.atom', '/feed.rss', '/feed.json'],
  search: '/search?q=',
  text: 'body',
}

const unknownFolders = ['/', '/posts/', '/wp-content/uploads/']

/** Samples 0-based ranks from a Zipf distribution, the usual model of page popularity. */
function zipf(count: number, randomInt: RandomInt): () => number {
  const sums: number[] = []
  for (let n = 1; n <= count; n++) sums.push((sums.at(-1) ?? 0) + 1 / n)
  const total = sums.at(-1) ?? 0
  return () => {
    const drawn = (randomInt(2 ** 30) / 2 ** 30) * total
    let low = 0
    for (let high = count - 1; low < high;) {
      const middle = (low + high) >> 1
      if ((sums[middle] ?? 0) > drawn) high = middle
      else low = middle + 1
    }
    return low
  }
}

function at<T>(from: readonly T[], index: number): T {
  const found = from[index]
  if (found === undefined) throw new RangeError('no content to request')
  return found
}

/** Generates an endless stream of requests. */
class RequestGenerator {
  readonly #url: URL
  readonly #site: Site
  readonly #names: typeof ringpostNames
  readonly #headers: Readonly<Record<string, string>>
  readonly #randomInt: RandomInt
  readonly #paths: readonly string[]
  readonly #post: () => number
  readonly #commentedPost: () => number
  readonly #tag: () => number
  readonly #texts: readonly string[]
  readonly #gets = new Map<string, Buffer>()
  /** The last ETag of each feed. */
  readonly #etags = new Map<string, string>()
  #comments = 0

  constructor(site: Site, seed: number) {
    this.#site = site
    this.#names = { ...ringpostNames, ...site.other }
    this.#headers =
      site.cookie === undefined ? browserHeaders : { ...browserHeaders, cookie: site.cookie }
    this.#url = new URL(site.url)
    this.#randomInt = seeded(seed)
    this.#paths = [...site.posts.map(({ path }) => path), ...(site.olderPosts ?? [])]
    this.#post = zipf(this.#paths.length, this.#randomInt)
    this.#commentedPost = zipf(site.posts.length, this.#randomInt)
    this.#tag = zipf(site.tags.length, this.#randomInt)
    this.#texts = Array.from({ length: 50 }, () => makeText(300, this.#randomInt))
  }

  draw(weights: Weights): TailKind {
    let left = this.#randomInt(10_000) / 100
    for (const kind of tailKinds) {
      left -= weights[kind] ?? 0
      if (left < 0) return kind
    }
    return 'home'
  }

  request(kind: TailKind): { readonly path: string; readonly bytes: Buffer } {
    switch (kind) {
      case 'home':
        return this.#get('/')
      case 'post':
        return this.#get(at(this.#paths, this.#post()))
      case 'tag':
        return this.#get(at(this.#site.tags, this.#tag()))
      case 'feed':
        return this.#feed(at(this.#names.feeds, this.#randomInt(this.#names.feeds.length)))
      case 'search':
        return this.#search()
      case 'comment':
        return this.#comment()
      case 'crawl':
        return this.#get(at(this.#paths, this.#randomInt(this.#paths.length)))
      case 'unknown':
        return this.#get(`${at(unknownFolders, this.#randomInt(3))}x${this.#randomInt(2 ** 30)}`)
      case 'api':
        return this.#get(this.#apiPath())
    }
  }

  /** Stores a feed's ETag, as a feed reader does. */
  took(path: string, { head }: TimedResponse): void {
    if (!this.#names.feeds.includes(path)) return
    const etag = /\r\netag: *(\S+)/i.exec(head)?.[1]
    if (etag !== undefined) this.#etags.set(path, etag)
  }

  #get(path: string): { readonly path: string; readonly bytes: Buffer } {
    const cached = this.#gets.get(path)
    if (cached !== undefined) return { path, bytes: cached }
    const bytes = requestBytes(this.#url, 'GET', path, this.#headers)
    this.#gets.set(path, bytes)
    return { path, bytes }
  }

  /** Half of the reads are for one post, and the others for a list. */
  #apiPath(): string {
    const name = (path: string): string => path.slice(path.lastIndexOf('/') + 1)
    const choice = this.#randomInt(4)
    if (choice === 0) return '/api/posts?limit=10'
    if (choice === 1) {
      return `/api/posts?tag=${name(at(this.#site.tags, this.#tag()))}&fields=title,slug`
    }
    return `/api/posts?slug=${name(at(this.#paths, this.#post()))}`
  }

  /** Half of the feed requests are conditional. */
  #feed(path: string): { readonly path: string; readonly bytes: Buffer } {
    const etag = this.#randomInt(2) === 0 ? undefined : this.#etags.get(path)
    const headers = etag === undefined ? feedReader : { ...feedReader, 'if-none-match': etag }
    return { path, bytes: requestBytes(this.#url, 'GET', path, headers) }
  }

  #search(): { readonly path: string; readonly bytes: Buffer } {
    const { words } = this.#site
    const count = 1 + this.#randomInt(2)
    const terms = Array.from({ length: count }, () => at(words, this.#randomInt(words.length)))
    const query = encodeURIComponent(terms.join(' ')).replaceAll('%20', '+')
    const path = `${this.#names.search}${query}`
    return { path, bytes: requestBytes(this.#url, 'GET', path, this.#headers) }
  }

  #comment(): { readonly path: string; readonly bytes: Buffer } {
    const { form } = at(this.#site.posts, this.#commentedPost())
    const number = this.#comments++
    const fields = {
      ...form.hidden,
      author: `Reader ${this.#randomInt(100_000)}`,
      // WordPress treats all commenters without an email address as one person.
      email: this.#site.other === undefined ? '' : `r${this.#randomInt(2 ** 30)}@example.org`,
      url: '',
      [this.#names.text]:
        `${at(this.#texts, this.#randomInt(this.#texts.length))}\n\nNumber ${number}.`,
    }
    const randomInt = this.#randomInt
    const headers = {
      ...browserHeaders,
      origin: this.#site.url,
      'sec-fetch-site': 'same-origin',
      'x-forwarded-for': `10.${randomInt(256)}.${randomInt(256)}.${randomInt(256)}`,
    }
    const body = new URLSearchParams(fields).toString()
    return { path: form.action, bytes: requestBytes(this.#url, 'POST', form.action, headers, body) }
  }
}

/** Collects the statuses and latencies of one round. */
class Tally {
  readonly #latencies = new Map<TailKind, number[]>()
  readonly #statuses: Record<string, number> = {}

  took(kind: TailKind, status: number, ms: number): void {
    const name = `${kind} ${status}`
    this.#statuses[name] = (this.#statuses[name] ?? 0) + 1
    const latencies = this.#latencies.get(kind)
    if (latencies === undefined) this.#latencies.set(kind, [ms])
    else latencies.push(ms)
  }

  /** @param left - the waiting times of unserved requests in ms, which count towards the percentiles. */
  round(seconds: number, left: readonly number[]): MixRound {
    const served = [...this.#latencies.values()].flat()
    const { p50, p99 } = summariseRound(Float64Array.from([...served, ...left]), seconds)
    const all = { operations: served.length, seconds, p50, p99 }
    const entries = [...this.#latencies].map(([kind, latencies]) => {
      const sorted = Float64Array.from(latencies).toSorted()
      const p50 = percentile(sorted, 0.5)
      return [kind, { count: sorted.length, p50, p99: percentile(sorted, 0.99) }]
    })
    const byKind = Object.fromEntries(entries) as MixRound['kinds']
    return { all, kinds: byKind, statuses: this.#statuses, left: left.length }
  }
}

const arrivalPollMs = 1

/** Wakes clients as requests arrive. @param endMs - a `performance.now()` time. @returns a function that stops it. */
function dispatchArrivals(
  arrivals: Arrivals,
  clients: readonly HttpClient[],
  endMs: number,
): () => void {
  let first = 0
  const poller = setInterval(() => {
    const now = performance.now()
    if (now >= endMs) for (const client of clients) client.finish()
    else if (arrivals.enqueueDue(now) > 0) {
      // Rotate the order so that no connection is closed for being idle.
      first = (first + 1) % clients.length
      for (const client of clients.slice(first)) client.wake()
      for (const client of clients.slice(0, first)) client.wake()
    }
  }, arrivalPollMs)
  return () => clearInterval(poller)
}

let site: Site | undefined

exposeToParent({
  setSite(given) {
    site = given
  },

  async round({ weights, connections, seconds, seed, perSecond, requests = Infinity }) {
    if (site === undefined) throw new Error('setSite() has not been called')
    const generator = new RequestGenerator(site, seed)
    const tally = new Tally()
    const url = new URL(site.url)
    const beganMs = performance.now()
    const endMs = beganMs + seconds * 1_000
    const arrivals =
      perSecond === undefined ? undefined : new Arrivals(perSecond, seeded(seed + 1), beganMs)
    let sent = 0
    const clients = Array.from({ length: connections }, () => {
      let kind: TailKind = 'home'
      let path = '/'
      let dueMs = 0
      const client = new HttpClient(url, endMs, {
        next() {
          if (sent++ >= requests) {
            queueMicrotask(() => client.finish())
            return undefined
          }
          const due = arrivals === undefined ? performance.now() : arrivals.take()
          if (due === undefined) return undefined
          dueMs = due
          kind = generator.draw(weights)
          const request = generator.request(kind)
          path = request.path
          return request.bytes
        },
        onResponse(response) {
          tally.took(kind, response.status, performance.now() - dueMs)
          generator.took(path, response)
        },
      })
      return client
    })
    const stop =
      arrivals === undefined ? () => undefined : dispatchArrivals(arrivals, clients, endMs)
    try {
      await Promise.all(clients.map((client) => client.run()))
    } finally {
      stop()
      for (const client of clients) client.close()
    }
    const left = arrivals?.waiting(endMs) ?? []
    return tally.round((performance.now() - beganMs) / 1_000, left)
  },
} satisfies MixLoad)
