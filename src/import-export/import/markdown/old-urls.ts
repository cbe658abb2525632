/**
 * Decides which post each URL of the old site redirects to.
 *
 * Invariant: an old URL is stored with at most one post of the import, and with none if published posts have equal claims
 * to it. A published post that does not get its URL is reported.
 */

import type { Redirect } from '../../../../buckets/sites/redirects.ts'
import { limits } from '../../../common/limits.ts'
import { decodeUri, unique } from '../../../common/encoding/text.ts'
import type { RedirectRule } from '../source/redirect-rule.ts'
import { lostUrls, type SourceListener, type SourcePost } from '../source/import-source.ts'
import { planRedirects } from '../source/plan-redirects.ts'
import type { Note } from '../text/notes.ts'
import {
  builtInPath,
  isAliasPath,
  toAlias,
  withBasePath,
  withoutBasePath,
  type OldSiteUrl,
} from '../text/old-site.ts'
import { postPath } from '../text/slugs.ts'

export interface PostWithUrls extends Pick<SourcePost, 'kind' | 'slug' | 'status' | 'aliases'> {
  readonly path: string
  /** See `MarkdownPost`. */
  readonly oldUrl: string | undefined
  readonly otherUrls: readonly string[]
  /** The lowest rank gets a shared slug or URL: published before draft, default language before translation. */
  readonly rank: number
}

interface Claim {
  readonly post: PostWithUrls
  /** Without the base path. */
  readonly alias: string
  /** Whether to report it if the path leads elsewhere. */
  readonly isReported: boolean
}

export class OldUrls {
  /** The rules that did not become aliases. */
  readonly redirects: readonly Redirect[]
  readonly #owners = new Map<string, PostWithUrls>()
  readonly #aliases = new Map<string, string[]>()
  /** Paths that are stored with no post, each with two posts that have equal claims to it. */
  readonly #ambiguous = new Map<string, readonly [PostWithUrls, PostWithUrls]>()
  readonly #bySlug: ReadonlyMap<string, PostWithUrls>
  readonly #site: OldSiteUrl
  readonly #listener: SourceListener

  /** @param posts - sorted by rank. */
  constructor(
    posts: readonly PostWithUrls[],
    rules: readonly RedirectRule[],
    site: OldSiteUrl,
    listener: SourceListener,
  ) {
    this.#site = site
    this.#listener = listener
    const published = posts.filter(({ status }) => status === 'published')
    this.#bySlug = new Map(published.map((post) => [post.slug, post]))
    this.#addPosts(published)
    const drafts = posts.filter(({ status }) => status !== 'published')
    this.redirects = this.#addRules(rules, drafts)
    this.#reportAmbiguous()
    if (site.basePath !== '') {
      const text =
        'if this blog has another path, redirect the old home page and listings in your reverse proxy'
      listener.noted(`/${site.basePath}/`, { kind: lostUrls.unknown, text })
    }
    this.#addPosts(drafts)
  }

  /** @param path - the post's file. */
  listAliases(path: string): readonly string[] {
    return (this.#aliases.get(path) ?? []).toSorted()
  }

  /** @returns the new path of the published post that had this path, which includes the base path. */
  findPath(alias: string): string | undefined {
    const inner = alias.startsWith('?') ? alias : withoutBasePath(alias, this.#site.basePath)
    // Aliases are also stored without the base path, but such a URL was not the post's.
    const post = inner === undefined ? undefined : this.#findOwner(alias)
    return post?.status === 'published' ? postPath(post.kind, post.slug) : undefined
  }

  #findOwner(alias: string): PostWithUrls | undefined {
    return this.#owners.get(alias) ?? this.#owners.get(`${alias}.html`)
  }

  /** A post's own URL takes precedence over another post's alias, and that over a URL that is only possible. */
  #addPosts(posts: readonly PostWithUrls[]): void {
    for (const post of posts)
      if (post.oldUrl === '')
        this.#report(post, {
          kind: lostUrls.unknown,
          text: 'its permalink cannot be evaluated: add it under “Old URLs” in the editor',
        })
    this.#addClaims(
      posts.flatMap((post) =>
        post.oldUrl ? [{ post, alias: toAlias(post.oldUrl), isReported: true }] : [],
      ),
    )
    this.#addClaims(
      posts.flatMap((post) =>
        post.aliases.map((alias) => ({
          post,
          alias,
          isReported: !toAlias(post.oldUrl ?? '').endsWith(alias),
        })),
      ),
    )
    this.#addClaims(
      posts.flatMap((post) =>
        post.otherUrls.map((url) => ({ post, alias: toAlias(url), isReported: false })),
      ),
    )
  }

  /** @param claims - of equal precedence, sorted by rank. */
  #addClaims(claims: readonly Claim[]): void {
    const { basePath } = this.#site
    this.#markAmbiguous(claims)
    for (const { post, alias, isReported } of claims) {
      if (this.#ambiguous.has(alias)) continue
      const problem = this.#claim(withBasePath(alias, basePath), post)
      // This is what the blog's routes see under the old path, and the old URL under any other.
      const inner = this.#claim(alias, post)
      const note = problem ?? (inner?.kind === lostUrls.taken ? inner : undefined)
      if (note !== undefined && isReported) this.#report(post, note)
    }
  }

  /** A generator serves whichever of the posts it wrote last, which the source does not tell. */
  #markAmbiguous(claims: readonly Claim[]): void {
    const firstPosts = new Map<string, PostWithUrls>()
    for (const { post, alias } of claims) {
      const first = firstPosts.getOrInsert(alias, post)
      if (first === post || first.rank !== post.rank || post.status !== 'published') continue
      const path = withBasePath(alias, this.#site.basePath)
      if (builtInPath.test(path) || this.#findTarget(path) !== undefined) continue
      this.#ambiguous.getOrInsert(alias, [first, post])
    }
  }

  #reportAmbiguous(): void {
    for (const [alias, [first, second]] of this.#ambiguous) {
      const path = withBasePath(alias, this.#site.basePath)
      // A redirect rule may have decided.
      if (this.#owners.has(path)) continue
      const text = `/${path.slice(0, 200)} also belongs to ${second.path}: add it to one post under “Old URLs” in the editor`
      this.#report(first, { kind: lostUrls.unknown, text })
    }
  }

  /** The post that the blog serves for a path, by its slug or else by a redirect. */
  #findTarget(alias: string): PostWithUrls | undefined {
    return this.#bySlug.get(findRoutedSlug(alias) ?? '') ?? this.#owners.get(alias)
  }

  #report({ path, status }: PostWithUrls, note: Note): void {
    if (status === 'published') this.#listener.noted(path, note)
  }

  /** @returns a note if the path will not lead to the post. */
  #claim(alias: string, post: PostWithUrls): Note | undefined {
    const url = `/${alias.slice(0, 200)}`
    if (builtInPath.test(alias)) {
      const text = `${url} is a built-in page; the text is at ${decodeUri(postPath(post.kind, post.slug))}`
      return { kind: lostUrls.taken, text }
    }
    const owner = this.#findTarget(alias) ?? post
    if (owner !== post) return { kind: lostUrls.taken, text: `${url} leads to ${owner.path}` }
    const isCurrent = alias === `${post.kind}s/${post.slug}` && !post.aliases.includes(alias)
    const aliases = unique([...(this.#aliases.get(post.path) ?? []), ...(isCurrent ? [] : [alias])])
    if (aliases.length > limits.aliasesMax)
      return {
        kind: lostUrls.unknown,
        text: `${url}: a post can have ${limits.aliasesMax} old URLs`,
      }
    if (!isAliasPath(alias)) return { kind: lostUrls.unknown, text: `${url} is not a valid path` }
    this.#owners.set(alias, post)
    this.#aliases.set(post.path, [...aliases])
    return undefined
  }

  /** A draft has claimed no URL yet, because a rule takes precedence over it. */
  #addRules(rules: readonly RedirectRule[], drafts: readonly PostWithUrls[]): readonly Redirect[] {
    const site = this.#site
    const hidden = new Map<string, PostWithUrls>()
    for (const post of drafts) {
      const urls = [post.oldUrl || post.slug, postPath(post.kind, post.slug), ...post.otherUrls]
      for (const alias of [...urls.map(toAlias), ...post.aliases])
        hidden.set(withBasePath(alias, site.basePath), post)
    }
    const findPost = (alias: string): PostWithUrls | undefined =>
      this.#findOwner(alias) ?? hidden.get(alias) ?? hidden.get(`${alias}.html`)
    const addAlias = (alias: string, post: PostWithUrls) => this.#claim(alias, post)?.text
    return planRedirects(rules, { site, findPost, addAlias }, this.#listener)
  }
}

/** The slug that the blog looks up for a path before any redirect. */
export function findRoutedSlug(alias: string): string | undefined {
  return /^(?:posts\/|pages\/|(?=about$))([^/]+)$/.exec(alias.toLowerCase())?.[1]
}
