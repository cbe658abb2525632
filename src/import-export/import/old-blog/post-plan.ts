/** Collects the data that posts share during the first pass: ids, slugs, authors and images. */

import { limits } from '../../../common/limits.ts'
import { parseUrl } from '../../../common/encoding/text.ts'
import { derivedId } from '../../../common/encoding/ids.ts'
import { pickLanguage, Translations } from '../text/translations.ts'
import { TagRedirects, truncate } from '../text/plain-text.ts'
import {
  normalizeHost,
  extractIdQuery,
  extractPath,
  slugFromTitle,
  uniqueSlugs,
  postPath,
} from '../text/slugs.ts'
import type { MovedUrls } from '../source/moved-links.ts'
import {
  isAliasPath,
  parseOldSiteUrl,
  toAlias,
  toLinkPrefix,
  withoutBasePath,
  type OldSiteUrl,
} from '../text/old-site.ts'
import { slugify } from '../../../../buckets/names.ts'
import { htmlToLine } from '../html/html-tree.ts'
import type { OldImage, OldFile, OldPost, OldRecord } from './old-post.ts'
import { tableKey, findTableKeys } from './shortcodes.ts'
import type { SourcePost } from '../source/import-source.ts'
import { slugFromPath } from '../source/file-names.ts'

/** Captions of all attachments are kept in memory. */
const captionCharsMax = 400

/** Receives records in the order of the file, so that every run gives the same ids and slugs. */
export class PostPlan implements MovedUrls {
  /** The old site's URL; empty if the export names none. */
  link = ''
  site: OldSiteUrl = parseOldSiteUrl([])
  readonly tagRedirects: TagRedirects = new TagRedirects()
  readonly tags: ReadonlyMap<string, string> = this.tagRedirects.bySlug
  /** Keyed by old URL. */
  readonly #posts = new Map<string, PlannedPost>()
  /** The old URLs that redirect rules add, keyed by slug. */
  readonly ruleAliases: Map<string, string[]> = new Map()
  /** Attachment pages → their file. */
  readonly #files = new Map<string, string>()
  readonly #hosts = new Set<string>()
  readonly #givenLink: string
  /** The first site URL in the export. Later ones may be those of feeds, so their paths do not count. */
  #exportedLink = ''
  /** Display names, keyed by login. */
  readonly authors: Map<string, string> = new Map()
  /** Display names of authors without an account, keyed by term slug. */
  readonly guests: Map<string, string> = new Map()
  /** The names of categories and tags, keyed by id. */
  readonly terms: Map<string, string> = new Map()
  title = ''
  tagline = ''
  /** Keyed by attachment id. */
  readonly images: Map<string, OldImage> = new Map()
  /** Ids of attachments, by the post that they belong to. */
  readonly imagesByPost: Map<string, string[]> = new Map()
  /** Reusable blocks keyed by id, and tables keyed by `tableKey`. */
  readonly shared: Map<string, string> = new Map()
  /** Ids and slugs that differ from `deriveIdAndSlug`, keyed by the post's position in the source. */
  readonly renamed: Map<number, IdAndSlug> = new Map()
  readonly translations: Translations = new Translations()
  readonly #claimSlug = uniqueSlugs()
  readonly #ids = new Set<string>()
  #sharedChars = 0
  readonly #usedTables = new Set<string>()

  /** @param givenLink - the value of `--old-site`. */
  constructor(givenLink = '') {
    this.#givenLink = givenLink
    this.addSite(givenLink)
    this.#exportedLink = ''
  }

  readonly findPost = (alias: string): PlannedPost | undefined => this.#posts.get(alias)

  readonly find = (alias: string): string | undefined => {
    const post = this.#posts.get(alias)
    return post ? postPath(post.kind, post.slug) : this.#files.get(alias)
  }

  readonly addAlias = (alias: string, post: PlannedPost): string | undefined => {
    const owner = this.#posts.get(alias)
    if (owner !== undefined) return owner === post ? undefined : 'another post had that path'
    if (!isAliasPath(alias)) return 'it is not a valid path'
    if (++post.aliasCount > limits.aliasesMax)
      return `a post can have ${limits.aliasesMax} old URLs`
    this.ruleAliases.getOrInsert(post.slug, []).push(alias)
    this.#posts.set(alias, post)
    return undefined
  }

  addSite(link: string, isExact = false): void {
    const url = parseUrl(link)
    if (url === undefined || !/^https?:/i.test(link)) return
    this.#hosts.add(normalizeHost(url.host))
    if (this.link === '' || isExact) this.link = link
    this.#exportedLink ||= link
    const urls = [this.link, this.#givenLink, this.#exportedLink]
    this.site = { ...parseOldSiteUrl(urls), hosts: this.#hosts }
  }

  /** A database gives its posts' URLs from the root of the site, which may be under a path. */
  toOldUrl(link: string): string {
    const { basePath } = this.site
    const isComplete =
      !/^\/(?!\/)/.test(link) || withoutBasePath(extractPath(link), basePath) !== undefined
    return isComplete ? link : toLinkPrefix(basePath) + link
  }

  addAuthor({ login, name, isGuest }: Extract<OldRecord, { readonly kind: 'author' }>): void {
    if (isGuest === true) this.guests.set(login, htmlToLine(name))
    else if (name !== '') this.authors.set(login, name)
  }

  addFile({ number, url, alt, caption, post, link }: OldFile): void {
    if (url === '') return
    const [altText, captionText] = [alt, caption].map((html) =>
      truncate(htmlToLine(html), captionCharsMax),
    )
    this.images.set(number, { url, alt: altText ?? '', caption: captionText ?? '' })
    this.imagesByPost.getOrInsert(post, []).push(number)
    if (toAlias(link) !== '') this.#files.set(toAlias(link), url)
  }

  /** Registers a reusable block or a table. */
  addShared(key: string, html: string): void {
    this.#sharedChars += html.length
    if (this.#sharedChars <= limits.wxrSharedCharsMax) this.shared.set(key, html)
  }

  /** Returns the tables that no post uses. */
  unusedTables(): readonly string[] {
    const tables = [...this.shared.keys()].filter((key) => key.startsWith(tableKey('')))
    return tables.filter((key) => !this.#usedTables.has(key))
  }

  /** @param importedSlug - looks up the slug that the last import assigned. */
  async addPost(
    position: number,
    post: OldPost,
    status: SourcePost['status'],
    importedSlug: (id: string) => Promise<string | undefined>,
  ): Promise<void> {
    const derived = deriveIdAndSlug(post)
    for (const key of findTableKeys(post.text)) this.#usedTables.add(key)
    // Plugins that duplicate posts copy the guid.
    const id = this.#ids.has(derived.id)
      ? derivedId(
          'import',
          'wxr',
          getSourceKey(post),
          ...getFallbackKey(post),
          String(this.#ids.size),
        )
      : derived.id
    this.#ids.add(id)
    const preferredSlug =
      explicitSlug(post) || (await slugFromTitle(htmlToLine(post.title), id, importedSlug))
    const slug = this.#claimSlug(preferredSlug || id.toLowerCase())
    if (id !== derived.id || slug !== derived.slug) this.renamed.set(position, { id, slug })
    if (post.translationKey !== undefined && post.status === 'published')
      this.translations.add({ slug, ...pickLanguage(post.language) }, [post.translationKey])
    const aliases = listAliases({ ...post, link: this.toOldUrl(post.link ?? '') })
    const planned: PlannedPost = {
      kind: post.type === 'page' ? 'page' : 'post',
      slug,
      status,
      aliasCount: aliases.length,
    }
    for (const alias of aliases)
      this.#posts.getOrInsert(alias.replace(/\/index\.html$/, ''), planned)
  }
}

type PlannedPost = Pick<SourcePost, 'kind' | 'slug' | 'status'> & { aliasCount: number }

export type IdAndSlug = Pick<SourcePost, 'id' | 'slug'>

/** Derives a post's id and slug without checking for collisions. */
export function deriveIdAndSlug(post: OldPost): IdAndSlug {
  const url = getSourceKey(post)
  const id = derivedId('import', 'wxr', ...(url === '' ? getFallbackKey(post) : [url]))
  return { id, slug: explicitSlug(post) || slugify(htmlToLine(post.title)) || id.toLowerCase() }
}

const getSourceKey = ({ guid, link: url }: OldPost): string => guid || url || ''
const getFallbackKey = ({ number = '', title, published }: OldPost): readonly string[] => [
  number,
  title,
  published?.local ?? '',
]

/** Squarespace exports a slug as `2023/4/5/name` or `name.html`. */
const explicitSlug = ({ slug = '' }: OldPost): string => slugFromPath(extractPath(slug))

/** Lists a post's old URLs: its permalink, former slugs and `?p=` forms. */
export function listAliases(post: OldPost): readonly string[] {
  const { number = '', type, formerSlugs = [] } = post
  const aliases = new Set<string>()
  if (/^\d{1,12}$/.test(number)) {
    aliases.add(`?p=${number}`)
    if (type === 'page') aliases.add(`?page_id=${number}`)
  }
  for (const url of [post.link, post.alternateUrl, post.guid]) {
    if (url === undefined) continue
    const query = extractIdQuery(url)
    if (query !== undefined) aliases.add(query)
    // Squarespace writes `/blog/name`. A URL with a fragment is not an alias.
    const isPath = /^(?:https?:\/\/|\/)[^#]*$/i.test(url) && query === undefined
    const path = isPath ? extractPath(url) : ''
    if (!isAliasPath(path)) continue
    aliases.add(path)
    for (const old of formerSlugs) {
      const slug = extractPath(old)
      if (slug !== '' && !slug.includes('/')) aliases.add(path.replace(/[^/]+$/, slug))
    }
  }
  return [...aliases]
    .filter((alias) => !/\p{Cc}/u.test(alias))
    .sort()
    .slice(0, limits.aliasesMax)
}
