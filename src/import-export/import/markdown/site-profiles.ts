/**
 * The authors and tags that a site describes outside its posts.
 *
 *     _data/authors.yml, data/authors.toml, blog/authors.yml     a table or a list of authors
 *     data/authors/ann.json                                      one author
 *     content/authors/ann/_index.md, content/tags/tea/_index.md  Hugo's pages of terms
 *
 * Source: jekyll-seo-tag, Minimal Mistakes, gohugo.io/content-management/taxonomies, sites that people have published.
 */

import { tagKey } from '../../../../buckets/names.ts'
import type { Redirect } from '../../../../buckets/sites/redirects.ts'
import {
  createMetadata,
  flattenFields,
  getString,
  getTable,
  tagKeys,
  withDefaults,
} from '../front-matter/accessors.ts'
import { readFrontMatter } from '../front-matter/front-matter.ts'
import {
  isTable,
  parseData,
  type MetadataTable,
  type MetadataValue,
} from '../front-matter/parse-metadata.ts'
import { resolveStatus } from '../front-matter/publication.ts'
import { watchTable } from '../front-matter/watched-table.ts'
import type { Site, SiteFolder } from '../sites/site.ts'
import type { ResolvedImage, SourceListener, SourceProfile } from '../source/import-source.ts'
import {
  importAuthorKey,
  importTagKey,
  redirectAuthor,
  toProfileLinks,
} from '../source/profiles.ts'
import { SourceFields } from '../text/source-fields.ts'

export interface ProfileEntry {
  /** `authors`, or a taxonomy of tags. */
  readonly group: string
  /** How posts refer to it. */
  readonly key: string
  readonly table: MetadataTable
  readonly path: string
  /** It applies to the files whose path starts with this. */
  readonly root: string
}

const dataFile = /^((?:[^/]+\/)*?)(?:_?data|blog)\/authors(?:\/([^/]+))?\.(ya?ml|json|toml)$/
const linkField =
  /^(?:ur[il]|web(?:site)?|homepage|links?|socials?|twitter|x|github|linkedin|mastodon|bluesky|facebook|instagram)(?:\.|$)/
const linksMax = 12

const pick = (table: MetadataTable, ...names: string[]): string =>
  names
    .values()
    .map((name) => getString(table, name))
    .find(Boolean) ?? ''

export async function readProfileEntries(
  files: SiteFolder,
  site: Site | undefined,
  { listener, nowMs }: { readonly listener: SourceListener; readonly nowMs: number },
): Promise<readonly ProfileEntry[]> {
  const entries: ProfileEntry[] = []
  const addAuthors = (authors: MetadataValue | undefined, path: string, root: string): void => {
    for (const [key, table] of typeof authors === 'object' ? authors.entries() : []) {
      if (!isTable(table)) continue
      const id =
        typeof key === 'string' ? key : pick(table, 'id', 'key', 'slug', 'username', 'name')
      entries.push({ group: 'authors', key: id, table, path, root })
    }
  }
  for (const path of files.paths) {
    const [, root = '', key, extension] = dataFile.exec(path) ?? []
    if (extension !== undefined) {
      const data = parseData((await files.readData(path)) ?? '', extension)
      if (data === undefined)
        listener.noted(path, { kind: 'skipped: profiles', text: 'the file is empty or unreadable' })
      else
        addAuthors(
          key ? new Map([[key, data]]) : (isTable(data) && data.get('authors')) || data,
          path,
          root,
        )
    } else if (/(?:^|\/)(?:authors?|tags?|categor\w+|topics?)\/[^/]+\/_index\.md$/.test(path)) {
      const read = readFrontMatter((await files.readData(path))?.replaceAll('\r\n', '\n') ?? '')
      if (read.kind !== 'metadata') continue
      // The rules that would hide a page in this folder hide the term too.
      const page = site?.classify({ ...read, path: path.replace(/_index(?=\.md$)/, 'page') })
      if (typeof page !== 'object' || page.language !== undefined) continue
      const [folder = '', term = '', , deeper] = page.path.split('/')
      const group = folder.replace(/^author$/, 'authors')
      if (deeper !== undefined || (group !== 'authors' && !tagKeys.includes(group))) continue
      if (resolveStatus(page.metadata, path, nowMs, []) !== 'published') continue
      const table = withDefaults(read.metadata, createMetadata({ text: read.body.trim() }))
      entries.push({ group, key: term, table, path, root: '' })
    }
  }
  const origin = site?.detection.origin ?? ''
  addAuthors(site?.values?.get('authors'), origin, '')
  addAuthors([site?.author ?? []].flat(), origin, '')
  return entries
}

const readName = ({ key, table, path }: ProfileEntry): string =>
  // In a data file, `title` is a job title.
  pick(table, 'name', 'display_name', ...(path.endsWith('.md') ? ['title'] : [])) || key

/** @returns a function that gives the name of the author whom a key in a file refers to. */
export function indexAuthors(entries: readonly ProfileEntry[]): FindAuthor {
  const byKey = Map.groupBy(
    entries.filter(({ group }) => group === 'authors'),
    ({ key }) => tagKey(key),
  )
  return (key, path) => {
    const entry = byKey.get(tagKey(key))?.find(({ root }) => path.startsWith(root))
    return entry && readName({ ...entry, key })
  }
}

export type FindAuthor = (key: string, path: string) => string | undefined

/** @param shown - the names that the posts have. The run reports the profiles that no published post shows. */
export function planProfiles(
  entries: readonly ProfileEntry[],
  shown: ReadonlySet<string>,
  resolve: (target: string, path: string) => Promise<ResolvedImage>,
  listener: SourceListener,
): { readonly profiles: readonly SourceProfile[]; readonly redirects: readonly Redirect[] } {
  const redirects: Redirect[] = []
  const profiles = entries.map((entry): SourceProfile => {
    const { group, key, path } = entry
    const isAuthor = group === 'authors'
    const whole = new Map([[group, entry.table]])
    const used = new SourceFields(flattenFields(whole), /\.(?:id|key|slug|layout|date|draft)$/)
    const table = getTable(watchTable(whole, used), group) ?? entry.table
    const title = readName({ ...entry, table })
    const tags = [`tag/${importTagKey(key)}`, `tag/${importTagKey(title)}`] as const
    const name = isAuthor
      ? (`author/${importAuthorKey(title)}` as const)
      : (tags.find((tag) => shown.has(tag)) ?? tags[0])
    if (isAuthor && shown.has(name) && !shown.has(`author/${importAuthorKey(key)}`))
      redirects.push(...redirectAuthor(key, title))
    const text = used.useIf(
      (value) => !/\{[{%]/.test(value),
      () => pick(table, 'bio', 'description', 'summary', 'about', 'text'),
    )
    const links = flattenFields(table)
      .flatMap(([field, value]) => {
        const isHandle = /^(?:twitter|x|github)$/.test(field) && /^@?[\w-]+$/.test(value)
        const url = isHandle ? `https://${field}.com/${value.replace('@', '')}` : value
        return linkField.test(field) ? toProfileLinks(url).map((link) => ({ link, value })) : []
      })
      .slice(0, linksMax)
    const image = pick(table, 'avatar', 'picture', 'photo', 'image', 'image_url')
    const identities = isAuthor ? [key, pick(table, 'email')] : []
    used.keep(...links.map(({ value }) => value))
    for (const note of used.listNotes()) listener.noted(path, note)
    const fields = {
      description: /\{[{%]/.test(text) ? '' : text,
      links: links.map(({ link }) => link),
    }
    return { name, fields, identities, resolveImage: () => resolve(image, path) }
  })
  return { profiles, redirects }
}
