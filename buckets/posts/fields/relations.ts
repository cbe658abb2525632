/**
 * Relations: typed links from a post to another post, a tag, a person, a file or an external page.
 *
 *     { type: 'part-of', to: 'post:riak-from-scratch', properties: { place: 3 } }
 *
 * Posts are referenced by slug, so a relation can precede its target, and former slugs still resolve. A post id always
 * works: `post:01hz…`.
 *
 * Relations are stored in the source post. Links in the body are implicit `mentions` relations, extracted by
 * `findPostLinks`. The store derives the backlinks.
 */

import { parseBasePath } from '../../../src/common/blog/base-path.ts'
import {
  compareText,
  decodeUri,
  oneLine,
  parseUrl,
  sortedEntries,
} from '../../../src/common/encoding/text.ts'
import { removeHiddenParts } from '../../../src/content/syntax/hidden-parts.ts'
import { codeRanges, isInside, type Range } from '../../../src/content/syntax/markdown-code.ts'
import { findUrlEnd } from '../../../src/content/syntax/url-end.ts'
import { isSlug, slugKey, tagKey } from '../../names.ts'

/** The maximum number of links in one post that produce backlinks. */
const linkedPostsMax = 200

export type RelationProperties = Readonly<Record<string, string | number>>

export interface Relation {
  /** Lowercase and hyphenated: `cites`, `part-of`, `translation-of`, `answers`, or a custom type. */
  readonly type: string
  /** `post:SLUG`, `tag:KEY`, `person:NAME`, `media:NAME`, `site:NAME`, `kind:NAME`, or a URL. */
  readonly to: string
  /** `place` (position in a series), `language` (of a translation), `note`, or custom properties. */
  readonly properties?: RelationProperties
}

export const mentions = 'mentions'
export const partOf = 'part-of'
export const translationOf = 'translation-of'
/** `tagged` and `written-by` are derived from the post's tags and author. */
export const tagged = 'tagged'
export const writtenBy = 'written-by'

const kinds = ['post', 'tag', 'person', 'media', 'site', 'kind'] as const

/** What a target is: one of `kinds`, or `web`. */
export type TargetKind = (typeof kinds)[number] | 'web'

export function kindOfTarget(to: string): TargetKind {
  return kinds.find((kind) => to.startsWith(`${kind}:`)) ?? 'web'
}

/** `post:hello` → `hello`. Returns undefined if the target is not a post. */
export function slugOfTarget(to: string): string | undefined {
  return to.startsWith('post:') ? to.slice('post:'.length) : undefined
}

/** Normalises an entered URL, path or name to a stored target. Returns `""` if it is invalid. */
export function targetKey(input: string): string {
  const line = oneLine(input)
  if (/^https?:\/\//i.test(line)) return parseUrl(line)?.href ?? ''
  const path = /^\/(post|page|tag|media)s?\/([^/?#]+)/.exec(line)
  if (path !== null)
    return buildTarget(path[1] === 'page' ? 'post' : path[1], decodeUri(path[2] ?? ''))
  const colon = line.indexOf(':')
  const kind = kinds.find(
    (candidate) => candidate === line.slice(0, Math.max(colon, 0)).toLowerCase(),
  )
  return kind === undefined ? buildTarget('post', line) : buildTarget(kind, line.slice(colon + 1))
}

function buildTarget(kind: string | undefined, name: string): string {
  const key = kind === 'post' ? slugKey(name) : kind === 'media' ? hyphenate(name) : tagKey(name)
  return key === '' ? '' : `${kind ?? 'post'}:${key}`
}

const hyphenate = (text: string): string => oneLine(text).replaceAll(' ', '-')

/** Normalises, sorts and deduplicates relations by (type, target). The first duplicate wins. */
export function relationSet(relations: readonly Relation[]): readonly Relation[] {
  const byKey = new Map<string, Relation>()
  for (const relation of relations) {
    const normalised = normaliseRelation(relation)
    if (normalised.type !== '' && normalised.to !== '')
      byKey.getOrInsert(relationKey(normalised), normalised)
  }
  return sorted(byKey)
}

function normaliseRelation({ type, to, properties = {} }: Relation): Relation {
  const stored = Object.entries(properties)
    .map(([name, value]) => [propertyName(name), propertyValue(value)] as const)
    .filter(([name, value]) => name !== '' && value !== '')
    .sort(([a], [b]) => compareText(a, b))
  const relation = { type: typeKey(type), to: targetKey(to) }
  return stored.length === 0 ? relation : { ...relation, properties: Object.fromEntries(stored) }
}

/** Normalises a relation type: `Part of` → `part-of`. */
export function typeKey(type: string): string {
  return tagKey(type.replace(/[:/]/g, ' '))
}

/** Removes the characters that delimit properties in the text syntax. */
function propertyName(name: string): string {
  return tagKey(name.replace(/[=;()]/g, ' '))
}

function propertyValue(value: string | number): string | number {
  const text = oneLine(String(value).replaceAll(';', ','))
  return /^(?:0|-?[1-9]\d{0,14})$/.test(text) ? Number(text) : text
}

const relationKey = ({ type, to }: Relation): string => `${type} ${to}`

const sorted = (relations: ReadonlyMap<string, Relation>): readonly Relation[] =>
  sortedEntries(relations).map(([, relation]) => relation)

/** A link in a text to `/posts/…` or `/pages/…`. */
export interface PostLink {
  readonly slug: string
  /** The host and base path of an absolute URL (`blog.example:8080`, `example.com/blog`). Absent for a relative link. */
  readonly host?: string
}

/** The `host` of links to the blog at this URL. */
export function parseLinkHost(blogUrl: string): string | undefined {
  const url = parseUrl(blogUrl)
  return url && url.host + (parseBasePath(url) ?? '').toLowerCase()
}

const linkPattern =
  /(?:https?:\/\/([^\s/<>()[\]"'`]+(?:\/[\w.~/-]+?)??)|(?<=[(<"']|\]:[ \t]{0,3}))\/(?:posts|pages)\/([^\s/?#<>()[\]"'`]+)/gi

/** What precedes the URL of a Markdown or HTML link, whose own syntax ends it. */
const linkOpening = /(?:\]\(|\]:[ \t]*|<|=["']?)$/

/** Finds the distinct post links in Markdown, ignoring code and hidden parts. */
export function findPostLinks(markdown: string): readonly PostLink[] {
  if (!/\/(?:posts|pages)\//i.test(markdown)) return []
  // defence: hidden-links
  const body = removeHiddenParts(markdown)
  const found = new Map<string, PostLink>()
  let code: readonly Range[] | undefined
  for (const { 0: url, 1: host, 2: lastPart = '', index } of body.matchAll(linkPattern)) {
    if (isInside((code ??= codeRanges(body)), index)) continue
    const isBare =
      host !== undefined && !linkOpening.test(body.slice(Math.max(0, index - 5), index))
    const rawSlug = isBare ? url.slice(-lastPart.length, findUrlEnd(url)) : lastPart
    // Trailing punctuation belongs to the sentence, not the URL.
    const slug = decodeUri(rawSlug.replace(/(?<![.,:;!*])[.,:;!*]+$/, ''))
      .normalize('NFC')
      .toLowerCase()
    if (!isSlug(slug)) continue
    const link = host === undefined ? { slug } : { slug, host: host.toLowerCase() }
    found.set(`${link.host ?? ''}/${slug}`, link)
    if (found.size === linkedPostsMax) break
  }
  return [...found.values()]
}

/**
 * A post's explicit relations, plus its links to other posts on the same site.
 *
 * @param isLocal - whether an absolute URL points to this site.
 */
export function collectRelations(
  post: { readonly slug: string; readonly body: string; readonly relations?: readonly Relation[] },
  isLocal: (host: string, slug: string) => boolean,
): readonly Relation[] {
  const explicit = (post.relations ?? []).map((relation) => ({
    ...relation,
    to: toLocalTarget(relation.to, isLocal),
  }))
  const linked = findPostLinks(post.body)
    .filter(({ host, slug }) => host === undefined || isLocal(host, slug))
    .map(({ slug }) => ({ type: mentions, to: `post:${slug}` }))
  return relationSet([...explicit, ...linked]).filter(({ to }) => to !== `post:${post.slug}`)
}

/** Like `collectRelations`, but includes the relations to the post's tags and author. */
export function collectAllRelations(
  post: Parameters<typeof collectRelations>[0] & {
    readonly tags: readonly string[]
    readonly author: string
  },
  isLocal: Parameters<typeof collectRelations>[1],
): readonly Relation[] {
  const author = targetKey(`person:${post.author}`)
  return [
    ...collectRelations(post, isLocal),
    ...post.tags.map((tag) => ({ type: tagged, to: `tag:${tag}` })),
    ...(author === '' ? [] : [{ type: writtenBy, to: author }]),
  ]
}

/** `https://blog.example/posts/hello` → `post:hello`, if the URL points to this site. */
function toLocalTarget(to: string, isLocal: (host: string, slug: string) => boolean): string {
  if (kindOfTarget(to) !== 'web') return to
  const [link] = findPostLinks(to)
  return link?.host !== undefined && isLocal(link.host, link.slug) ? `post:${link.slug}` : to
}

/**
 * The text syntax has one relation per line:
 *
 *     part of: riak-from-scratch (3)
 *     translation of: hallo-welt (de)
 *     cites: https://example.org/paper (chapter 2; by = Ana)
 *
 * Properties go in parentheses. An unnamed one is the position in a series, the language of a translation, or otherwise
 * a note.
 */

/** The property that an unnamed value is assigned to. */
function mainProperty(type: string): string {
  const key = typeKey(type)
  return key === partOf ? 'place' : key === translationOf ? 'language' : 'note'
}

/** `part-of` → `part of`. */
export function formatRelationType(type: string): string {
  return type.replaceAll('-', ' ')
}

export function formatRelation({ type, to, properties = {} }: Relation): string {
  const main = mainProperty(type)
  const propertyTexts = Object.entries(properties)
    .sort(([a], [b]) => Number(b === main) - Number(a === main))
    .map(([name, value]) =>
      name === main && !String(value).includes('=') ? String(value) : `${name} = ${value}`,
    )
  const target = slugOfTarget(to) ?? to
  // An autosaved relation may not have a type yet.
  const start = type === '' ? target : `${formatRelationType(type)}: ${target}`
  return `${start}${propertyTexts.length === 0 ? '' : ` (${propertyTexts.join('; ')})`}`
}

/** The inverse of `formatRelation`. A missing type is returned as `""`, which the store rejects. */
export function parseRelation(line: string): Relation {
  const [, type = '', rest = line] = /^([^:/]+):(?!\/\/)\s*(.*)$/s.exec(line) ?? []
  const [, to = rest, propertyText = ''] =
    /^(?=.*\)\s*$)(.*?)(?<!\s)\s+\((.*)\)\s*$/s.exec(rest) ?? []
  const properties = parseProperties(propertyText, mainProperty(type))
  const relation = { type: type.trim(), to: to.trim() }
  return Object.keys(properties).length === 0 ? relation : { ...relation, properties }
}

function parseProperties(text: string, main: string): RelationProperties {
  const parts = text.split(';').flatMap((part) => {
    const at = part.indexOf('=')
    const [name, value] = at < 0 ? [main, part] : [part.slice(0, at), part.slice(at + 1)]
    return value.trim() === '' ? [] : [[name.trim(), value.trim()] as const]
  })
  return Object.fromEntries(parts)
}
