/**
 * Relations: what a post says of another post, a tag, a person, a file or a page elsewhere.
 *
 *     { type: 'part-of', to: 'post:riak-from-scratch', properties: { place: 3 } }
 *
 * A post is named by its address, as in a link: so a relation can be written before that post is, and its former
 * addresses work, too. An address made of a post's id works always: `post:01hz…`.
 *
 * They are stored in the post that says it. Links in its text are relations of the type `mentions`; they are not
 * stored, but found in the text (`linksOf`). The other direction is derived (`relations.ts` of the store). Pure.
 */

import { compareText, decodeUri, oneLine, parseUrl } from '../src/kernel/text.ts'
import { isSameJson } from './canonical-json.ts'
import { isSlug, slugKey, tagKey } from './names.ts'

/** Posts that one text links to and that say so in "Mentioned in"; further links are links alone. */
const linkedPostsMax = 200

export type RelationProperties = Readonly<Record<string, string | number>>

export interface Relation {
  /** Small letters, with `-` for spaces: `cites`, `part-of`, `translation-of`, `answers`, or an own one. */
  readonly type: string
  /** `post:ADDRESS`, `tag:KEY`, `person:NAME`, `media:NAME`, `site:NAME`, `kind:NAME`, or an address on the web. */
  readonly to: string
  /** `place` of a part, `language` of a translation, `note`, or own ones; absent: none. */
  readonly properties?: RelationProperties
}

export const mentions = 'mentions'
export const partOf = 'part-of'
export const translationOf = 'translation-of'
/** These two follow from other fields of a post. */
export const tagged = 'tagged'
export const writtenBy = 'written-by'

const kinds = ['post', 'tag', 'person', 'media', 'site', 'kind'] as const

/** What a target is: one of `kinds`, or `web`. */
export type TargetKind = (typeof kinds)[number] | 'web'

export function kindOfTarget(to: string): TargetKind {
  return kinds.find((kind) => to.startsWith(`${kind}:`)) ?? 'web'
}

/** The address in a target such as `post:hello`; undefined: it is no post. */
export function slugOfTarget(to: string): string | undefined {
  return to.startsWith('post:') ? to.slice('post:'.length) : undefined
}

/** What somebody typed (an address, a path or a name of this blog) as it is stored. `""`: it names nothing. */
export function targetKey(typed: string): string {
  const line = oneLine(typed)
  if (/^https?:\/\//i.test(line)) return parseUrl(line)?.href ?? ''
  const path = /^\/(post|page|tag|media)s?\/([^/?#]+)/.exec(line)
  if (path !== null) return named(path[1] === 'page' ? 'post' : path[1], decodeUri(path[2] ?? ''))
  const colon = line.indexOf(':')
  const kind = kinds.find((each) => each === line.slice(0, Math.max(colon, 0)).toLowerCase())
  return kind === undefined ? named('post', line) : named(kind, line.slice(colon + 1))
}

function named(kind: string | undefined, name: string): string {
  const key = kind === 'post' ? slugKey(name) : kind === 'media' ? spaceless(name) : tagKey(name)
  return key === '' ? '' : `${kind ?? 'post'}:${key}`
}

const spaceless = (text: string): string => oneLine(text).replaceAll(' ', '-')

/** Relations as they are stored: each (type, target) once, sorted. The first of two that are equal is kept. */
export function relationSet(relations: readonly Relation[]): readonly Relation[] {
  const byKey = new Map<string, Relation>()
  for (const relation of relations) {
    const one = normaliseRelation(relation)
    if (one.type !== '' && one.to !== '' && !byKey.has(keyOf(one))) byKey.set(keyOf(one), one)
  }
  return sorted(byKey)
}

function normaliseRelation({ type, to, properties = {} }: Relation): Relation {
  const stored = Object.entries(properties)
    .map(([name, value]) => [propertyName(name), propertyValue(value)] as const)
    .filter(([name, value]) => name !== '' && value !== '')
    .sort(([a], [b]) => compareText(a, b))
  const said = { type: typeKey(type), to: targetKey(to) }
  return stored.length === 0 ? said : { ...said, properties: Object.fromEntries(stored) }
}

/** As it is stored, e.g. `part-of` for `Part of`. */
export function typeKey(type: string): string {
  return tagKey(type.replace(/[:/]/g, ' '))
}

/** Without the signs that stand between properties where people type them. */
function propertyName(name: string): string {
  return tagKey(name.replace(/[=;()]/g, ' '))
}

function propertyValue(value: string | number): string | number {
  const text = oneLine(String(value).replaceAll(';', ','))
  return /^(?:0|-?[1-9]\d{0,14})$/.test(text) ? Number(text) : text
}

const keyOf = ({ type, to }: Relation): string => `${type} ${to}`

const keyed = (relations: readonly Relation[]): ReadonlyMap<string, Relation> =>
  new Map(relations.map((relation) => [keyOf(relation), relation]))

const sorted = (relations: ReadonlyMap<string, Relation>): readonly Relation[] =>
  [...relations].sort(([a], [b]) => compareText(a, b)).map(([, relation]) => relation)

/** Adding and changing win over removing. Where both changed the same relation, the later side is taken. */
export function mergeRelations(
  base: readonly Relation[],
  earlier: readonly Relation[],
  later: readonly Relation[],
): readonly Relation[] {
  const before = keyed(base)
  const ours = keyed(earlier)
  const theirs = keyed(later)
  const merged = new Map<string, Relation>()
  for (const key of new Set([...ours.keys(), ...theirs.keys()])) {
    const old = before.get(key)
    const mine = ours.get(key)
    const yours = theirs.get(key)
    const chosen = isSameJson(yours, old) ? mine : isSameJson(mine, old) ? yours : (yours ?? mine)
    if (chosen !== undefined) merged.set(key, chosen)
  }
  return sorted(merged)
}

/** A link in a text to `/posts/…` or `/pages/…`. */
export interface PostLink {
  /** The address of the post. */
  readonly slug: string
  /** The host of a whole address (`blog.example:8080`); absent: a path, so it leads to this blog. */
  readonly host?: string
}

const linkPattern =
  /(?:https?:\/\/([^\s/<>()[\]"'`]+)|(?<=[(<"']|\]:[ \t]{0,3}))\/(?:posts|pages)\/([^\s/?#<>()[\]"'`]+)/gi

/** Links to posts in a Markdown text, each once, but for those in code. */
export function linksOf(body: string): readonly PostLink[] {
  if (!/\/(?:posts|pages)\//i.test(body)) return []
  const found = new Map<string, PostLink>()
  for (const [, host, written = ''] of withoutCode(body).matchAll(linkPattern)) {
    // A full stop behind an address belongs to the sentence.
    const slug = decodeUri(written.replace(/[.,:;!*]+$/, ''))
      .normalize('NFC')
      .toLowerCase()
    if (!isSlug(slug)) continue
    const link = host === undefined ? { slug } : { slug, host: host.toLowerCase() }
    found.set(`${link.host ?? ''}/${slug}`, link)
    if (found.size === linkedPostsMax) break
  }
  return [...found.values()]
}

function withoutCode(body: string): string {
  let fence = ''
  const lines = body.split('\n').filter((line) => {
    const mark = /^ {0,3}(`{3,}|~{3,})/.exec(line)?.[1] ?? ''
    if (fence === '') {
      fence = mark
      return mark === ''
    }
    if (mark.startsWith(fence)) fence = ''
    return false
  })
  return lines.join('\n').replace(/`[^`\n]*`/g, '')
}

/**
 * All relations of a post: those that its author gave it, and its links to other posts of the blog.
 *
 * @param isOwn - whether a host is that of the blog, for links with a whole address.
 */
export function relationsOf(
  post: { readonly slug: string; readonly body: string; readonly relations?: readonly Relation[] },
  isOwn: (host: string, slug: string) => boolean,
): readonly Relation[] {
  const given = (post.relations ?? []).map((relation) => ({
    ...relation,
    to: ownTarget(relation.to, isOwn),
  }))
  const linked = linksOf(post.body)
    .filter(({ host, slug }) => host === undefined || isOwn(host, slug))
    .map(({ slug }) => ({ type: mentions, to: `post:${slug}` }))
  return relationSet([...given, ...linked]).filter(({ to }) => to !== `post:${post.slug}`)
}

/** `relationsOf`, and those to its tags and its author. */
export function allRelationsOf(
  post: Parameters<typeof relationsOf>[0] & {
    readonly tags: readonly string[]
    readonly author: string
  },
  isOwn: Parameters<typeof relationsOf>[1],
): readonly Relation[] {
  const author = targetKey(`person:${post.author}`)
  return [
    ...relationsOf(post, isOwn),
    ...post.tags.map((tag) => ({ type: tagged, to: `tag:${tag}` })),
    ...(author === '' ? [] : [{ type: writtenBy, to: author }]),
  ]
}

/** `https://blog.example/posts/hello` → `post:hello`, on that blog. */
function ownTarget(to: string, isOwn: (host: string, slug: string) => boolean): string {
  if (kindOfTarget(to) !== 'web') return to
  const [link] = linksOf(to)
  return link?.host !== undefined && isOwn(link.host, link.slug) ? `post:${link.slug}` : to
}

/**
 * Relations as people type them, one on a line:
 *
 *     part of: riak-from-scratch (3)
 *     translation of: hallo-welt (de)
 *     cites: https://example.org/paper (chapter 2; by = Ana)
 *
 * In brackets stands what else there is to say: the place of a part, the language of a translation, else a note; others
 * with their names. Pure.
 */

/** The property that needs no name. */
function mainProperty(type: string): string {
  const key = typeKey(type)
  return key === partOf ? 'place' : key === translationOf ? 'language' : 'note'
}

/** `part-of` → `part of`. */
export function typeInWords(type: string): string {
  return type.replaceAll('-', ' ')
}

export function relationLine({ type, to, properties = {} }: Relation): string {
  const main = mainProperty(type)
  const said = Object.entries(properties)
    .sort(([a], [b]) => Number(b === main) - Number(a === main))
    .map(([name, value]) =>
      name === main && !String(value).includes('=') ? String(value) : `${name} = ${value}`,
    )
  const target = slugOfTarget(to) ?? to
  // In a text that is still written a type may be missing.
  const start = type === '' ? target : `${typeInWords(type)}: ${target}`
  return `${start}${said.length === 0 ? '' : ` (${said.join('; ')})`}`
}

/** As `relationLine`; a line that says no type gets an empty one, which the store refuses with a sentence. */
export function readRelation(line: string): Relation {
  const [, type = '', rest = line] = /^\s*([^:/]+):(?!\/\/)\s*(.*)$/s.exec(line) ?? []
  const [, to = rest, said = ''] = /^(.*?)\s+\((.*)\)\s*$/s.exec(rest) ?? []
  const properties = readProperties(said, mainProperty(type))
  const relation = { type: type.trim(), to: to.trim() }
  return Object.keys(properties).length === 0 ? relation : { ...relation, properties }
}

function readProperties(said: string, main: string): RelationProperties {
  const parts = said.split(';').flatMap((part) => {
    const at = part.indexOf('=')
    const [name, value] = at < 0 ? [main, part] : [part.slice(0, at), part.slice(at + 1)]
    return value.trim() === '' ? [] : [[name.trim(), value.trim()] as const]
  })
  return Object.fromEntries(parts)
}
