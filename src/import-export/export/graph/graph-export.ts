/** Streams a blog's posts and relations as Cypher, GraphML or CSV. */

import { upperFirst } from '../../../common/encoding/text.ts'
import { isListed } from '../../../../buckets/posts/fields/post-fields.ts'
import {
  collectAllRelations,
  parseLinkHost,
  kindOfTarget,
  slugOfTarget,
  targetKey,
  type Relation,
  type TargetKind,
} from '../../../../buckets/posts/fields/relations.ts'
import { tagName, unquoteByline } from '../../../../buckets/names.ts'
import { toBatches } from '../../../common/concurrency/async.ts'
import type { Blog, PostView } from '../../../store/blog/blog.ts'

export type GraphFormat = 'cypher' | 'graphml' | 'csv'

export async function* graphText(
  source: GraphSource,
  format: 'cypher' | 'graphml',
): AsyncGenerator<string> {
  const isCypher = format === 'cypher'
  const [node, relation] = isCypher ? [cypherNode, cypherRelation] : [graphmlNode, graphmlRelation]
  yield isCypher ? cypherHeader : graphmlHeader
  for await (const item of graphItems(source)) {
    yield 'node' in item ? node(item.node) : relation(item.relation)
  }
  if (!isCypher) yield '</graph>\n</graphml>\n'
}

export type GraphTable = 'nodes' | 'relations'

/** Yields the rows of both tables, nodes first. */
export async function* graphTables(
  source: GraphSource,
): AsyncGenerator<{ readonly table: GraphTable; readonly line: string }> {
  yield { table: 'nodes', line: nodeHeader }
  yield { table: 'relations', line: relationHeader }
  for await (const item of graphItems(source)) {
    if ('node' in item) yield { table: 'nodes', line: csvNode(item.node) }
    else yield { table: 'relations', line: csvRelation(item.relation) }
  }
}

/* Two tables with the headers of `neo4j-admin database import`. */

const nodeHeader = 'id:ID,title,url,publishedAt:datetime,:LABEL\n'
const relationHeader = ':START_ID,:END_ID,:TYPE,place:long,language,note,properties\n'

function csvNode({ id, kind, title, url, publishedAt }: NodeItem): string {
  return formatRow([id, title, url, publishedAt, `Node;${upperFirst(kind)}`])
}

function csvRelation({ from, to, type, properties }: RelationItem): string {
  const { place, language, note, properties: others } = toColumns(properties)
  return formatRow([from, to, neo4jType(type), place, language, note, others])
}

type Cell = string | number | undefined

function formatRow(cells: readonly Cell[]): string {
  return `${cells.map(formatCell).join(',')}\n`
}

/** Prefixes text that a spreadsheet would interpret as a formula. */
function formatCell(value: Cell): string {
  if (typeof value !== 'string') return value === undefined ? '' : String(value)
  const text = /^[=+\-@\t\r]/.test(value) ? `'${value}` : value
  return `"${text.replaceAll('"', '""')}"`
}

/*
 * Cypher statements for Neo4j, one per line. They use MERGE, so they are idempotent.
 *
 * To prevent injection, user text is quoted and type names are reduced to letters, digits and `_`.
 */

const cypherHeader =
  'CREATE CONSTRAINT ringpost_node IF NOT EXISTS FOR (n:Node) REQUIRE n.id IS UNIQUE;\n'

export function cypherNode({ id, kind, title, publishedAt, url }: NodeItem): string {
  const properties = [
    `title: ${quoteCypher(title)}`,
    ...(url === undefined ? [] : [`url: ${quoteCypher(url)}`]),
    ...(publishedAt === undefined ? [] : [`publishedAt: datetime(${quoteCypher(publishedAt)})`]),
  ]
  return `MERGE (n:Node {id: ${quoteCypher(id)}}) SET n:${upperFirst(kind)}, n += {${properties.join(', ')}};\n`
}

export function cypherRelation({ from, to, type, properties = {} }: RelationItem): string {
  const pairs = Object.entries(properties).map(([name, value]) => {
    return `${identifier(name)}: ${typeof value === 'number' ? String(value) : quoteCypher(value)}`
  })
  const set = pairs.length === 0 ? '' : ` SET r += {${pairs.join(', ')}}`
  return (
    `MATCH (a:Node {id: ${quoteCypher(from)}}) MATCH (b:Node {id: ${quoteCypher(to)}}) ` +
    `MERGE (a)-[r:${identifier(neo4jType(type))}]->(b)${set};\n`
  )
}

/** `part-of` → `PART_OF`, as types are written in Neo4j. */
function neo4jType(type: string): string {
  return type.toUpperCase().replace(/[^\p{L}\p{N}]+/gu, '_')
}

function identifier(text: string): string {
  return `\`${text.replace(/[^\p{L}\p{N}_-]+/gu, '_')}\``
}

function quoteCypher(text: string): string {
  const content = text
    .replaceAll('\\', '\\\\')
    .replaceAll("'", "\\'")
    .replaceAll('\n', '\\n')
    .replaceAll('\r', '\\r')
    // Some versions of Neo4j read `\u0027` as a quotation mark before they read anything else.
    .replaceAll('\\\\u', "\\\\' + 'u")
  return `'${content}'`
}

/* GraphML, which Gephi, yEd, NetworkX and others open. Properties without a column of their own are one JSON text. */

const keys = [
  ['node', 'kind', 'string'],
  ['node', 'title', 'string'],
  ['node', 'url', 'string'],
  ['node', 'publishedAt', 'string'],
  ['edge', 'type', 'string'],
  ['edge', 'place', 'int'],
  ['edge', 'language', 'string'],
  ['edge', 'note', 'string'],
  ['edge', 'properties', 'string'],
] as const

const graphmlHeader: string =
  '<?xml version="1.0" encoding="UTF-8"?>\n' +
  '<graphml xmlns="http://graphdrawing.org/xmlns">\n' +
  keys
    .map(
      ([of, name, type]) =>
        `<key id="${name}" for="${of}" attr.name="${name}" attr.type="${type}"/>\n`,
    )
    .join('') +
  '<graph id="blog" edgedefault="directed">\n'

function graphmlNode({ id, kind, title, url, publishedAt }: NodeItem): string {
  return `<node id="${escapeXml(id)}">${formatDataElements({ kind, title, url, publishedAt })}</node>\n`
}

function graphmlRelation({ from, to, type, properties }: RelationItem): string {
  const ends = `source="${escapeXml(from)}" target="${escapeXml(to)}"`
  return `<edge ${ends}>${formatDataElements({ type, ...toColumns(properties) })}</edge>\n`
}

/** The `properties` column holds all remaining properties as JSON. */
type Columns = Record<'place' | 'language' | 'note' | 'properties', Cell>

function toColumns(properties: RelationItem['properties'] = {}): Columns {
  const { place, language, note, ...others } = properties
  const rest = typeof place === 'string' ? { ...others, place } : others
  return {
    place: typeof place === 'number' ? place : undefined,
    language: language?.toString(),
    note: note?.toString(),
    properties: Object.keys(rest).length === 0 ? undefined : JSON.stringify(rest),
  }
}

function formatDataElements(values: Readonly<Record<string, Cell>>): string {
  return Object.entries(values)
    .map(([key, value]) =>
      value === undefined ? '' : `<data key="${key}">${escapeXml(String(value))}</data>`,
    )
    .join('')
}

function escapeXml(text: string): string {
  return text
    .replace(/[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu, '\ufffd')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
}

/*
 * Collects all published posts and their relations.
 *
 *     first pass:  posts ─▶ nodes for posts, tags, people and external pages
 *     second pass: posts ─▶ relations, now that every slug can be resolved
 *
 * Only ids and slugs are held in memory, about 100 bytes per post.
 */

export interface NodeItem {
  readonly id: string
  readonly kind: TargetKind
  readonly title: string
  /** The publication time in ISO 8601 UTC. Set only for posts. */
  readonly publishedAt?: string
  /** The absolute URL of the node's page, if it has one. */
  readonly url?: string
}

export interface RelationItem extends Relation {
  readonly from: string
}

type GraphItem = { readonly node: NodeItem } | { readonly relation: RelationItem }

export interface GraphSource {
  readonly blog: Pick<Blog, 'postScan'>
  readonly nowMs: number
  /** The blog's URL, without a trailing slash. */
  readonly url: string
  /** Called with the id of a post that cannot be read now. */
  readonly missing: (id: string) => void
}

async function* graphItems(source: GraphSource): AsyncGenerator<GraphItem> {
  const ids = new Set<string>()
  const bySlug = new Map<string, string>()
  const others = new Map<string, NodeItem>()
  for await (const post of publishedPosts(source, source.missing)) {
    ids.add(post.id)
    for (const slug of post.formerSlugs ?? []) bySlug.getOrInsert(slug, post.id)
    for (const slug of [post.slug, post.id.toLowerCase()]) bySlug.set(slug, post.id)
    for (const { to } of listRelations(source, post)) {
      if (!others.has(to)) others.set(to, toTargetNode(source, to, post))
    }
    yield { node: toPostNode(source, post) }
  }
  const resolveTarget = (to: string): string => {
    const id = bySlug.get(slugOfTarget(to) ?? '')
    return id === undefined ? to : `post:${id}`
  }
  for (const node of others.values()) if (resolveTarget(node.id) === node.id) yield { node }
  for await (const post of publishedPosts(source, () => undefined)) {
    // Skip duplicates and posts published since the first pass.
    if (!ids.delete(post.id)) continue
    for (const relation of listRelations(source, post)) {
      const { type, to, properties } = relation
      // A target added since the first pass has no node.
      if (!others.has(to)) continue
      const item = { from: `post:${post.id}`, type, to: resolveTarget(to) }
      yield { relation: properties === undefined ? item : { ...item, properties } }
    }
  }
}

/** Deduplicates posts, because the scan can return a concurrently saved post twice. */
async function* publishedPosts(
  { blog, nowMs }: GraphSource,
  missing: (id: string) => void,
): AsyncGenerator<PostView> {
  const visited = new Set<string>()
  for await (const page of blog.postScan.changedSince(0)) {
    const ids = page.map(({ id }) => id).filter((id) => !visited.has(id))
    for (const id of ids) visited.add(id)
    // Read in small batches, because a full page of posts can take a gigabyte.
    for (const part of toBatches(ids, batchSize)) {
      const found = await blog.postScan.readMany(part)
      for (const id of part) {
        const update = found.get(id)
        if (update === undefined) missing(id)
        else if (update.isErased !== true && isListed(update.post, nowMs)) yield update.post
      }
    }
  }
}

const batchSize = 32

function listRelations({ url }: GraphSource, post: PostView): readonly Relation[] {
  const ownHost = parseLinkHost(url)
  return collectAllRelations(post, (host) => host === ownHost)
}

function toPostNode({ url }: GraphSource, post: PostView): NodeItem {
  const { id, kind, slug, title, publishedAt } = post
  const page = `${url}/${kind}s/${encodeURIComponent(slug)}`
  const node = { id: `post:${id}`, kind: 'post', title, url: page } as const
  return publishedAt === null ? node : { ...node, publishedAt }
}

/** @param by - a post that references the target, which supplies the display name of a tag or person. */
function toTargetNode({ url }: GraphSource, to: string, by: PostView): NodeItem {
  const kind = kindOfTarget(to)
  if (kind === 'web') return { id: to, kind, title: to, url: to }
  const name = to.slice(kind.length + 1)
  const page = `${url}/tags/${encodeURIComponent(name)}`
  if (kind === 'tag') return { id: to, kind, title: tagName(by, name), url: page }
  const isAuthor = kind === 'person' && targetKey(`person:${by.author}`) === to
  return { id: to, kind, title: isAuthor ? unquoteByline(by.author) : name.replaceAll('-', ' ') }
}
