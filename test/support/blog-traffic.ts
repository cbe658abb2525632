/**
 * Generates read and write traffic against a running blog and records acknowledged writes, for node failure tests.
 *
 * Readers send a cookie to bypass the page cache, so every request reaches the store. An acknowledged post must return
 * 200, 503 with `Retry-After`, or a page marked as stale. It must never return 404, 410 or a redirect to another page.
 */

import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { until } from './program.ts'

/** Listings are tracked separately from post pages, because their index may lag behind writes. */
type Kind = 'post page' | 'listing' | 'API read' | 'post' | 'comment'

interface Sample {
  readonly phase: string
  readonly kind: Kind
  readonly status: number
  readonly ms: number
  /** Time since the start of the phase. */
  readonly atMs: number
}

/** A write that was accepted, possibly after retries. */
interface AcceptedWrite {
  readonly phase: string
  /** Time since the first attempt. */
  readonly ms: number
}

export interface Acknowledged {
  readonly id: string
  readonly slug: string
  readonly title: string
  /** Bodies of the comments acknowledged with 201. */
  readonly comments: string[]
}

export interface TrafficOptions {
  readonly url: string
  readonly token: string
  readonly readers: number
  readonly seed?: number
  /** The delay between the requests of each reader. */
  readonly readPauseMs?: number
  /** The delay between writes. */
  readonly writePauseMs?: number
  /** Posts that already exist. */
  readonly posts?: readonly Acknowledged[]
}

/** A response slower than this counts as a failure. */
const requestTimeoutMs = 20_000

export class Traffic {
  readonly acknowledged: Acknowledged[]
  /** Descriptions of the guarantees that were violated. */
  readonly broken: string[] = []
  readonly seen: Sample[] = []
  readonly #options: TrafficOptions
  readonly #random
  readonly #accepted: AcceptedWrite[] = []
  readonly #work: Promise<void>[] = []
  #phase = 'healthy'
  #phaseBegan = performance.now()
  #isStopped = false
  #written = 0

  constructor(options: TrafficOptions) {
    this.#options = options
    this.#random = seededRandom(options.seed ?? 1)
    this.acknowledged = [...(options.posts ?? [])]
  }

  /** Creates the first post and waits until it is listed. After that, an empty listing is a violation. */
  async prepare(): Promise<void> {
    await this.#writePost(0)
    await until('the first post is listed', 30_000, async () => {
      const listed = await fetch(`${this.#options.url}/tags/traffic`)
      return (await listed.text()).includes('Traffic number 0.')
    })
    this.seen.length = 0
  }

  start(): void {
    this.#phaseBegan = performance.now()
    this.#work.push(this.#write())
    for (let n = 0; n < this.#options.readers; n++) this.#work.push(this.#read())
  }

  phase(name: string): void {
    this.#phase = name
    this.#phaseBegan = performance.now()
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    await Promise.all(this.#work)
  }

  writesOf(phase: string): { readonly taken: number; readonly refused: number } {
    const writes = this.seen.filter((sample) => {
      return sample.phase === phase && (sample.kind === 'post' || sample.kind === 'comment')
    })
    const taken = writes.filter(({ status }) => status < 300).length
    return { taken, refused: writes.length - taken }
  }

  /** The p99 latency of page reads, excluding the first second of the phase. */
  pageP99Ms(phase: string): number {
    const pages = this.seen.filter(
      (sample) => sample.phase === phase && sample.kind === 'post page' && sample.atMs > 1_000,
    )
    return quantile(pages, 0.99)
  }

  /** Formats one line per phase, with the statuses and latencies of reads and writes. */
  report(): string {
    const phases = [...new Set(this.seen.map(({ phase }) => phase))]
    return phases.map((phase) => this.#formatPhase(phase)).join('\n')
  }

  #formatPhase(phase: string): string {
    const samples = this.seen.filter((sample) => sample.phase === phase)
    const isWrite = ({ kind }: Sample): boolean => kind === 'post' || kind === 'comment'
    const reads = samples.filter((sample) => !isWrite(sample))
    const later = reads.filter(({ atMs }) => atMs > 1_000)
    return [
      phase.padEnd(28),
      `pages ${statuses(reads)} p50 ${quantile(reads, 0.5)} p99 ${quantile(reads, 0.99)}`,
      `(after 1 s: p50 ${quantile(later, 0.5)} p99 ${quantile(later, 0.99)} max ${quantile(later, 1)}) ms`,
      `writes ${statuses(samples.filter(isWrite))} p99 ${quantile(samples.filter(isWrite), 0.99)} ms,`,
      `taken in at most ${quantile(
        this.#accepted.filter((sample) => sample.phase === phase),
        1,
      )} ms`,
    ].join('  ')
  }

  #pick<T>(from: readonly T[]): T | undefined {
    return from[this.#random.uint32() % Math.max(1, from.length)]
  }

  async #request(
    kind: Kind,
    path: string,
    init: RequestInit = {},
  ): Promise<{ readonly status: number; readonly headers: Headers; readonly text: string }> {
    const phase = this.#phase
    const startMs = performance.now()
    const atMs = startMs - this.#phaseBegan
    const note = (status: number): void => {
      this.seen.push({ phase, kind, status, atMs, ms: performance.now() - startMs })
    }
    try {
      const response = await fetch(this.#options.url + path, {
        redirect: 'manual',
        signal: AbortSignal.timeout(requestTimeoutMs),
        ...init,
      })
      const text = await response.text()
      note(response.status)
      if (response.status === 503 && !/^\d+$/.test(response.headers.get('retry-after') ?? '')) {
        this.broken.push(`${phase}: ${path}: 503 without Retry-After`)
      }
      return { status: response.status, headers: response.headers, text }
    } catch (error) {
      note(0)
      this.broken.push(`${phase}: ${path}: no response (${String(error)})`)
      return { status: 0, headers: new Headers(), text: '' }
    }
  }

  async #read(): Promise<void> {
    const headers = { cookie: 'ringpost_x=1' }
    const { readPauseMs = 0 } = this.#options
    while (!this.#isStopped) {
      if (readPauseMs > 0) await new Promise((later) => setTimeout(later, readPauseMs))
      const post = this.#pick(this.acknowledged)
      const draw = this.#random.uint32() % 10
      if (post === undefined || draw < 2) {
        const path = this.#pick(['/', '/archive', '/tags', '/tags/traffic', '/feed.atom']) ?? '/'
        await this.#readListing(path, headers)
      } else if (draw < 4) {
        const { status } = await this.#request('API read', `/api/posts/${post.id}`)
        if (status !== 200 && status !== 503) this.#recordViolation(`/api/posts/${post.id}`, status)
      } else {
        const path = `/posts/${post.slug}`
        const first = await this.#request('post page', path, { headers })
        // A post saved while its slug could not be checked receives that slug later.
        const moved = first.status === 301 ? first.headers.get('location') : null
        const { status, text } =
          moved === null
            ? first
            : await this.#request('post page', new URL(moved, 'http://blog').pathname, { headers })
        if (status !== 200 && status !== 503) this.#recordViolation(path, status)
        if (status === 200 && !text.includes(post.title))
          this.#recordViolation(path, 'another text')
      }
    }
  }

  async #readListing(path: string, headers: Record<string, string>): Promise<void> {
    const hadPosts = this.acknowledged.length > 0
    const { status, text } = await this.#request('listing', path, { headers })
    if (status !== 200 && status !== 503) this.#recordViolation(path, status)
    const isEmpty = /Nothing here yet|<feed(?:(?!<entry>)[\s\S])*$/.test(text)
    if (status === 200 && hadPosts && path !== '/tags' && isEmpty)
      this.#recordViolation(path, 'empty')
  }

  #recordViolation(path: string, what: number | string): void {
    this.broken.push(`${this.#phase}: ${path}: ${what}`)
  }

  /** Alternates between posts and comments. Retries a 503 with the same idempotency key. */
  async #write(): Promise<void> {
    const { writePauseMs = 40 } = this.#options
    while (!this.#isStopped) {
      const n = ++this.#written
      const post = n % 2 === 0 ? this.#pick(this.acknowledged) : undefined
      if (post === undefined) await this.#writePost(n)
      else await this.#writeComment(post, n)
      await new Promise((later) => setTimeout(later, writePauseMs))
    }
  }

  #headers(n: number): Record<string, string> {
    return {
      authorization: `Bearer ${this.#options.token}`,
      'content-type': 'application/json',
      'idempotency-key': `traffic-${this.#options.seed ?? 1}-${n}`,
    }
  }

  /** @returns the parsed response, or undefined if the write failed or traffic stopped first. */
  async #send(kind: Kind, path: string, body: object, n: number): Promise<unknown> {
    const init = { method: 'POST', headers: this.#headers(n), body: JSON.stringify(body) }
    const phase = this.#phase
    const startMs = performance.now()
    while (!this.#isStopped) {
      const { status, text } = await this.#request(kind, path, init)
      if (status === 201) {
        this.#accepted.push({ phase, ms: performance.now() - startMs })
        return JSON.parse(text)
      }
      if (status !== 503) {
        this.#recordViolation(`POST ${path}`, `${status} ${text.slice(0, 200)}`)
        return undefined
      }
      await new Promise((later) => setTimeout(later, 100))
    }
    return undefined
  }

  async #writePost(n: number): Promise<void> {
    const title = `Traffic number ${n}.`
    const body = { title, body: `Text of ${n}.`, tags: ['traffic'], status: 'published' }
    const taken = (await this.#send('post', '/api/posts', body, n)) as
      | { readonly id: string; readonly slug: string }
      | undefined
    if (taken) this.acknowledged.push({ id: taken.id, slug: taken.slug, title, comments: [] })
  }

  async #writeComment(post: Acknowledged, n: number): Promise<void> {
    const body = `Remark number ${n}.`
    const path = `/api/posts/${post.id}/comments`
    if (await this.#send('comment', path, { author: 'Reader', body }, n)) post.comments.push(body)
  }
}

function statuses(seen: readonly Sample[]): string {
  const counts = new Map<number, number>()
  for (const { status } of seen) counts.set(status, (counts.get(status) ?? 0) + 1)
  return [...counts].map(([status, count]) => `${count}×${status || 'none'}`).join(' ') || 'none'
}

function quantile(seen: readonly { readonly ms: number }[], share: number): number {
  const sorted = seen.map(({ ms }) => ms).toSorted((a, b) => a - b)
  return Math.round(sorted[Math.floor(share * (sorted.length - 1))] ?? 0)
}

/** Lists acknowledged writes that are missing. Checks each post's page, the full listing and the post's comments. */
export async function findMissingWrites(
  url: string,
  acknowledged: readonly Acknowledged[],
): Promise<readonly string[]> {
  const missing: string[] = []
  const headers = { cookie: 'ringpost_x=1' }
  const listed = await listedIds(url)
  for (const post of acknowledged) {
    // A slow save returns an id-based slug, which redirects to the final one.
    const redirect = post.slug === post.id.toLowerCase() ? 'follow' : 'manual'
    const page = await fetch(`${url}/posts/${post.slug}`, { headers, redirect })
    const text = await page.text()
    if (page.status !== 200 || !text.includes(post.title)) {
      missing.push(`/posts/${post.slug}: ${page.status}`)
    }
    if (!listed.has(post.id)) missing.push(`${post.id} is not listed`)
    if (post.comments.length === 0) continue
    const response = await fetch(`${url}/api/posts/${post.id}/comments?limit=1000`)
    const shown = await response.text()
    for (const comment of post.comments) {
      const count = shown.split(`"body":"${comment}"`).length - 1
      if (count !== 1) missing.push(`${comment} of ${post.id}: ${count} times (${response.status})`)
    }
  }
  return missing
}

async function listedIds(url: string): Promise<ReadonlySet<string>> {
  const ids = new Set<string>()
  let cursor: string | null = ''
  while (cursor !== null) {
    const more: string = cursor === '' ? '' : `&cursor=${encodeURIComponent(cursor)}`
    const response = await fetch(`${url}/api/posts?view=summary&limit=100${more}`)
    if (!response.ok) return ids
    const page = (await response.json()) as { posts: { id: string }[]; next: string | null }
    for (const { id } of page.posts) ids.add(id)
    cursor = page.next
  }
  return ids
}
