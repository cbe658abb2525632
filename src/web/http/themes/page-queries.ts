/**
 * The queries of one page's templates. Templates render synchronously, so a query never waits:
 *
 *     render ─▶ result known? ─ yes ─▶ show its block
 *                    └ no ─▶ omit its block ─▶ load all such queries together ─▶ render again
 *
 * Invariant: the block of a query without a result is omitted, so a failure never looks like an empty list.
 */

import { limits } from '../../../common/limits.ts'
import type { Page, QueryBlock, ShownQueries } from '../cache/cached-page.ts'

export interface QueryResult {
  /** What the block gets. Undefined if the query failed or was rejected. */
  readonly value: object | undefined
  /** A fingerprint of `value`. */
  readonly tag: string
  /** Covers the posts that it shows. A post that starts to match only outdates the page. */
  readonly dependsOn: readonly string[]
  readonly expiresAtMs: number
  /** False if the query failed, or could not read a post. */
  readonly isComplete: boolean
  /** The query failed because no node responds. */
  readonly isOutage?: boolean
}

/** Runs query strings of `GET /api/posts`, and shares their results between pages. */
export interface QuerySource {
  peek(query: string): QueryResult | undefined
  /** Never throws. */
  load(query: string): Promise<QueryResult>
}

/** One rendering of a `query` tag. */
export interface RenderedBlock {
  readonly result: QueryResult
  /** Comments around its output, which `PageQueries.attachTo` removes. */
  readonly markers: readonly [start: string, end: string]
  /** Set if the template may show the result outside the markers too. */
  hasLeaked: boolean
}

/** This bounds the reads of a page, and how often it is rendered. */
const queriesMax = 20

const marker = /<!--\/?query (\d+)-->/g

export class PageQueries {
  /** Those of the current rendering. */
  readonly blocks: RenderedBlock[] = []
  readonly #source: QuerySource | undefined
  /** Undefined while a query is waiting. */
  readonly #results = new Map<string, QueryResult | undefined>()

  /** @param source - without one, every block is omitted. */
  constructor(source: QuerySource | undefined) {
    this.#source = source
  }

  /**
   * @returns undefined if the block must be omitted.
   * @throws if the page has too many queries.
   */
  open(query: string): RenderedBlock | undefined {
    if (this.#source !== undefined && !this.#results.has(query)) {
      if (this.#results.size === queriesMax)
        throw new Error(`a page may have at most ${queriesMax} different queries`)
      this.#results.set(query, this.#source.peek(query))
    }
    const result = this.#results.get(query)
    if (result?.value === undefined) return undefined
    const id = this.blocks.length
    const markers = [`<!--query ${id}-->`, `<!--/query ${id}-->`] as const
    const block = { result, markers, hasLeaked: false }
    this.blocks.push(block)
    return block
  }

  get isWaiting(): boolean {
    return this.#results.values().some((result) => result === undefined)
  }

  /** Loads the missing results for the next rendering. */
  async load(): Promise<void> {
    this.blocks.length = 0
    const load = async ([query, result]: [string, QueryResult | undefined]) =>
      this.#results.set(query, result ?? (await this.#source?.load(query)))
    await Promise.all(Array.from(this.#results, load))
  }

  /** Removes the markers from the last rendering, and tells the page cache what it shows. */
  attachTo(page: Page): Page {
    const { body: html, dependsOn } = page
    const results = [...this.#results].flatMap(([query, result]) =>
      result ? { ...result, query } : [],
    )
    if (this.#source === undefined || results.length === 0 || typeof html !== 'string') return page
    const offsets = this.blocks.map((): number[] => [])
    let removed = 0
    const body = html.replace(marker, (text: string, id: string, at: number) => {
      offsets[Number(id)]?.push(at - removed)
      removed += text.length
      return ''
    })
    // A block that cannot be cut out makes the whole page depend on its posts.
    const ofPage = new Set(dependsOn)
    for (const [id, { result, hasLeaked }] of this.blocks.entries())
      if (hasLeaked || offsets[id]?.length !== 2)
        for (const key of result.dependsOn) ofPage.add(key)
    const blocks = this.blocks.map(({ result }, id): QueryBlock => {
      const [start = 0, end = 0] = offsets[id] ?? []
      return { start, end, dependsOn: result.dependsOn.filter((key) => !ofPage.has(key)) }
    })
    const tags = results.map(({ query, tag }) => [query, tag] as const)
    return {
      ...page,
      ...(results.some((each) => !each.isComplete) && { freshMs: limits.missingPageFreshMs }),
      body,
      dependsOn: [...new Set([...dependsOn, ...results.flatMap((each) => each.dependsOn)])],
      queries: {
        blocks,
        expiresAtMs: Math.min(...results.map((each) => each.expiresAtMs)),
        isOutage: results.some((each) => each.isOutage === true),
        recheck: createRecheck(this.#source, tags),
      },
    }
  }
}

/** The page cache keeps this function, so it holds only fingerprints. */
function createRecheck(
  source: QuerySource,
  tags: readonly (readonly [query: string, tag: string])[],
): ShownQueries['recheck'] {
  return async () => {
    const results = await Promise.all(tags.map(([query]) => source.load(query)))
    const isSame = results.every(({ isComplete, tag }, at) => isComplete && tag === tags[at]?.[1])
    return isSame ? Math.min(...results.map((each) => each.expiresAtMs)) : undefined
  }
}
