/** Collects the local links of imported posts, and resolves them once all posts are known. */

import { followRedirects, toRulePath, type Redirect } from '../../../../buckets/sites/redirects.ts'
import { authorKeys } from '../../../../buckets/names.ts'
import { resolveLegacyPath } from '../../../../buckets/sites/listing-paths.ts'
import { isBlogPath } from '../../../common/blog/base-path.ts'
import { findLinkTargets } from '../text/links.ts'
import { parseOldSiteUrl, stripOrigin, withoutBasePath, type OldSiteUrl } from '../text/old-site.ts'
import { parseMediaId } from '../../../../buckets/media/urls.ts'
import { ignoreStoreError } from '../../../common/errors.ts'
import { toLocalPath } from '../../../content/syntax/render-result.ts'
import { decodeUri, unique } from '../../../common/encoding/text.ts'
import type { Blog, PostLocator } from '../../../store/blog/blog.ts'
import { missingFiles, type SourcePost } from '../source/import-source.ts'
import { findings, type Note } from '../text/notes.ts'
import { extractPath, postPath } from '../text/slugs.ts'
import type { CheckedPost } from './content-check.ts'

/**
 * Whether the blog serves a decoded path.
 * @param isImported - finds the posts of this run.
 * @throws StoreError
 */
export type IsServed = (
  path: string,
  isImported: (locator: PostLocator) => boolean,
) => Promise<boolean>

const toKey = (locator: PostLocator): string =>
  'slug' in locator ? locator.slug : `/${locator.alias}`

/** Stands for any path that no longer leads where it did, and that the proxy does not send to this blog. */
const unreachable = ''

/**
 * @param blog - where this blog is served.
 * @returns the decoded path, or undefined if another site answers the link as it did before.
 */
function toCheckedPath(
  href: string,
  page: string,
  blog: OldSiteUrl | undefined,
  oldSite: OldSiteUrl,
): string | undefined {
  const local = (blog && stripOrigin(href, { ...blog, basePath: '' })) ?? href
  const isFullUrl = local !== href
  const path = toLocalPath(local, page)
  if (path === undefined || blog === undefined || (!isFullUrl && isBlogPath(path))) return path
  const isInside = ({ basePath }: OldSiteUrl): boolean =>
    withoutBasePath(extractPath(local), basePath) !== undefined
  if (isInside(blog)) return path
  const isSameHost = [...blog.hosts].some((host) => oldSite.hosts.has(host))
  const hasMoved = isFullUrl
    ? isSameHost && isInside(oldSite)
    : isInside(oldSite) || (!isSameHost && oldSite.hosts.size > 0)
  return hasMoved ? unreachable : undefined
}

export class LinkCheck {
  readonly #imported = new Set<string>()
  readonly #drafts = new Set<string>()
  readonly #rules = new Map<string, Redirect>()
  /** What to report if a path is not served. */
  readonly #pending = new Map<string, [origin: string, note: Note][]>()
  /** The tags and authors that have a page: `tags/tea`. */
  readonly #listings = new Set<string>()
  /** Where this blog is served, unless that is not configured yet. */
  readonly #blog: OldSiteUrl | undefined

  constructor(publicUrl = 'http://localhost') {
    const isLocal = /^http:\/\/(?:localhost|127\.0\.0\.1)(?::\d+)?\/?$/.test(publicUrl)
    this.#blog = isLocal ? undefined : parseOldSiteUrl([publicUrl])
  }

  /** @param tags - of published posts. */
  #addTags(tags: readonly string[]): void {
    for (const tag of tags) this.#listings.add(structuredClone(`tags/${tag}`))
  }

  /** @param alias - the path of an old feed that redirects. */
  addFeed(alias: string): void {
    this.#imported.add(toKey({ alias }))
  }

  addRedirects(rules: readonly Redirect[]): void {
    for (const rule of rules) this.#rules.set(toRulePath(rule.from), rule)
  }

  /** @param post - includes the notes from its conversion, which may have reported a link already. */
  add(
    post: SourcePost,
    { links, media }: CheckedPost['content'],
    oldSite: OldSiteUrl = parseOldSiteUrl([]),
  ): void {
    const { origin, slug, aliases, notes, body } = post
    if (post.status === 'published') {
      this.#addTags(post.tags)
      for (const key of authorKeys(post.author))
        this.#listings.add(structuredClone(`authors/${key}`))
    }
    // `structuredClone` copies a substring, which would otherwise keep its whole post in memory.
    const keys = post.status === 'published' ? this.#imported : this.#drafts
    for (const key of [toKey({ slug }), ...aliases.map((alias) => toKey({ alias }))])
      keys.add(structuredClone(key))
    const reported = new Set(
      notes.map(({ text }) => decodeUri(text.replace(/ (?:is|matches) .*|: .*/, ''))),
    )
    const files = new Set(media)
    // By default, a blog that was under a path is assumed to stay there.
    const blog = this.#blog ?? (oldSite.basePath === '' ? undefined : oldSite)
    // The content check does not render lines that have only full URLs.
    const fullUrls = [...(blog?.hosts ?? [])].some((host) => body.includes(host))
      ? [...findLinkTargets(body)].filter((url) => /^https?:/.test(url))
      : []
    for (const href of unique([...media, ...links, ...fullUrls])) {
      const path = toCheckedPath(href, postPath(post.kind, slug), blog, oldSite)
      if (path === undefined || parseMediaId(path) !== undefined) continue
      // Without a site, the files may be only some of the blog's, so a listing may get its posts later.
      if (oldSite.hosts.size === 0 && /^\/(?:tags|authors)\//.test(path)) continue
      const url = decodeUri(href)
      if (reported.has(url)) continue
      const note = files.has(href)
        ? { kind: missingFiles.absent, text: `${url.slice(0, 200)} was not found in the import` }
        : { kind: findings.links, text: url.slice(0, 200) }
      const uses = this.#pending.get(path) ?? []
      if (uses.push(structuredClone([origin, note])) === 1)
        this.#pending.set(structuredClone(path), uses)
    }
  }

  /** Reports the broken links. One that cannot be resolved because the store fails is not reported. */
  async resolve(
    { listings }: Blog,
    isServed: IsServed,
    report: (origin: string, note: Note) => void,
  ): Promise<void> {
    const isImported = (locator: PostLocator): boolean => this.#imported.has(toKey(locator))
    const isDraft = (locator: PostLocator): boolean => this.#drafts.has(toKey(locator))
    const tags = await listings.tags().catch(ignoreStoreError)
    this.#addTags(tags?.map(({ tag }) => tag) ?? [])
    const explain = async (path: string): Promise<string | undefined> => {
      if (path === unreachable) return " is outside this blog's path"
      const inner =
        (this.#blog && withoutBasePath(path.slice(1), this.#blog.basePath)) ?? path.slice(1)
      const known = resolveLegacyPath(inner.replace(/\/$/, '')) ?? inner
      if ([inner, known].some((each) => followRedirects((id) => this.#rules.get(id), each)?.length))
        return undefined
      const [, listing] = /^\/((?:tags|authors)\/[^/?]+)/.exec(known) ?? []
      if (listing !== undefined)
        return tags === undefined || this.#listings.has(decodeUri(listing))
          ? undefined
          : ' lists no posts'
      for (const each of unique([path, `/${inner}`]))
        if ((await isServed(each, isImported).catch(ignoreStoreError)) !== false) return undefined
      return (await isServed(path, isDraft).catch(ignoreStoreError)) ? ' is a draft' : ''
    }
    for (const [path, uses] of this.#pending) {
      const cause = await explain(path)
      if (cause === undefined) continue
      for (const [origin, note] of uses) report(origin, { ...note, text: note.text + cause })
    }
  }
}
