/** Collects the data that posts share during the first pass: ids, slugs, authors and images. */

import { limits } from '../../kernel/limits.ts'
import { parseUrl } from '../../kernel/text.ts'
import { derivedId } from '../../kernel/ids.ts'
import { cut } from '../text/plain-text.ts'
import { plainHost, queryOf, pathOf, slugOfTitle, uniqueSlugs, postPath } from '../text/slugs.ts'
import { slugify, slugOfName } from '../../../buckets/names.ts'
import { plainLine } from '../html/html-tree.ts'
import type { Picture, OldFile, OldPost, OldRecord } from './old-post.ts'
import { tableKey, tablesIn } from './shortcodes.ts'
import type { SourcePost } from '../source/import-source.ts'

/** Captions of all attachments are kept in memory. */
const captionCharsMax = 400

/** Receives records in the order of the file, so that every run gives the same ids and slugs. */
export class PostPlan {
  /** The old site's address; empty where the export names none. */
  site = ''
  /** Hosts of the old site, without `www.`. */
  readonly hosts: Set<string> = new Set()
  /** Old addresses of posts → new paths. */
  readonly paths: Map<string, string> = new Map()
  /** Attachment pages → their file. */
  readonly files: Map<string, string> = new Map()
  /** Display names, keyed by login. */
  readonly authors: Map<string, string> = new Map()
  /** Display names of authors without an account, keyed by term slug. */
  readonly guests: Map<string, string> = new Map()
  /** Keyed by attachment id. */
  readonly pictures: Map<string, Picture> = new Map()
  /** Ids of attachments, by the post that they belong to. */
  readonly picturesOf: Map<string, string[]> = new Map()
  /** Reusable blocks keyed by id, and tables keyed by `tableKey`. */
  readonly shared: Map<string, string> = new Map()
  /** Ids and slugs that differ from `deriveIdAndSlug`, keyed by the post's position in the source. */
  readonly renamed: Map<number, IdAndSlug> = new Map()
  readonly #ownSlug = uniqueSlugs()
  readonly #ids = new Set<string>()
  #sharedChars = 0
  readonly #tablesShown = new Set<string>()

  addSite(address: string, isExact = false): void {
    const url = parseUrl(address)
    if (url === undefined || !/^https?:/i.test(address)) return
    this.hosts.add(plainHost(url.host))
    if (this.site === '' || isExact) this.site = address
  }

  addAuthor({ login, name, isGuest }: Extract<OldRecord, { readonly kind: 'author' }>): void {
    if (isGuest === true) this.guests.set(login, plainLine(name))
    else if (name !== '') this.authors.set(login, name)
  }

  addFile({ number, url, alt, caption, post, address }: OldFile): void {
    if (url === '') return
    const [words, below] = [alt, caption].map((html) => cut(plainLine(html), captionCharsMax))
    this.pictures.set(number, { url, alt: words ?? '', caption: below ?? '' })
    const siblings = this.picturesOf.get(post)
    if (siblings === undefined) this.picturesOf.set(post, [number])
    else siblings.push(number)
    const place = queryOf(address) ?? pathOf(address)
    if (place !== '') this.files.set(place, url)
  }

  /** Registers a reusable block or a table. */
  addShared(key: string, html: string): void {
    this.#sharedChars += html.length
    if (this.#sharedChars <= limits.wxrSharedCharsMax) this.shared.set(key, html)
  }

  /** Returns the tables that no post uses. */
  unshownTables(): readonly string[] {
    const tables = [...this.shared.keys()].filter((key) => key.startsWith(tableKey('')))
    return tables.filter((key) => !this.#tablesShown.has(key))
  }

  /** @param importedSlug - looks up the slug that the last import assigned. */
  async addPost(
    place: number,
    post: OldPost,
    importedSlug: (id: string) => Promise<string | undefined>,
  ): Promise<void> {
    const stated = idAndSlugOf(post)
    for (const key of tablesIn(post.text)) this.#tablesShown.add(key)
    // Plugins that duplicate posts copy the guid.
    const id = this.#ids.has(stated.id)
      ? derivedId('import', 'wxr', addressOf(post), ...factsOf(post), String(this.#ids.size))
      : stated.id
    this.#ids.add(id)
    const wanted = statedSlug(post) || (await slugOfTitle(plainLine(post.title), id, importedSlug))
    const slug = this.#ownSlug(wanted || id.toLowerCase())
    if (id !== stated.id || slug !== stated.slug) this.renamed.set(place, { id, slug })
    const path = postPath(post.type === 'page' ? 'page' : 'post', slug)
    for (const alias of aliasesOf(post)) {
      if (!this.paths.has(alias)) this.paths.set(alias, path)
    }
  }
}

export type IdAndSlug = Pick<SourcePost, 'id' | 'slug'>

/** Id and slug without regard to other posts. */
export function idAndSlugOf(post: OldPost): IdAndSlug {
  const address = addressOf(post)
  const id = derivedId('import', 'wxr', ...(address === '' ? factsOf(post) : [address]))
  return { id, slug: statedSlug(post) || slugify(plainLine(post.title)) || id.toLowerCase() }
}

const addressOf = ({ guid, address }: OldPost): string => guid || address || ''
const factsOf = ({ number = '', title, published }: OldPost): readonly string[] => [
  number,
  title,
  published?.local ?? '',
]

/** Squarespace exports a slug as `2023/4/5/name` or `name.html`. */
const statedSlug = ({ slug = '' }: OldPost): string =>
  slugOfName(pathOf(slug).replace(/^.*\/|\.html?$/g, ''))

/** Lists a post's old URLs: its permalink, former slugs and `?p=` forms. */
export function aliasesOf(post: OldPost): readonly string[] {
  const { number = '', type, formerSlugs = [] } = post
  const aliases = new Set<string>()
  if (/^\d{1,12}$/.test(number)) {
    aliases.add(`?p=${number}`)
    if (type === 'page') aliases.add(`?page_id=${number}`)
  }
  for (const address of [post.address, post.otherAddress, post.guid]) {
    if (address === undefined) continue
    const query = queryOf(address)
    if (query !== undefined) aliases.add(query)
    // Squarespace writes `/blog/name`. A URL with a fragment is not an alias.
    const isPlace = /^(?:https?:\/\/|\/)[^#]*$/i.test(address) && query === undefined
    const path = isPlace ? pathOf(address) : ''
    if (path === '' || path.length > limits.aliasCharsMax || /(?:^|\/)\.{1,2}(?:\/|$)/.test(path))
      continue
    aliases.add(path)
    for (const old of formerSlugs) {
      const slug = pathOf(old)
      if (slug !== '' && !slug.includes('/')) aliases.add(path.replace(/[^/]+$/, slug))
    }
  }
  return [...aliases]
    .filter((alias) => !/\p{Cc}/u.test(alias))
    .sort()
    .slice(0, limits.aliasesMax)
}
