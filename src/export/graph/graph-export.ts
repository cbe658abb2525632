/** The relations of a blog as texts for graph databases and tools, piece by piece. */

import { graphItems, type GraphSource, type NodeItem, type RelationItem } from './graph-items.ts'
import { upperFirst } from '../../kernel/text.ts'

export type { GraphSource } from './graph-items.ts'

export type GraphFormat = 'cypher' | 'graphml' | 'csv'

export async function* graphText(
  source: GraphSource,
  format: 'cypher' | 'graphml',
): AsyncGenerator<string> {
  const isCypher = format === 'cypher'
  const [node, relation] = isCypher ? [cypherNode, cypherRelation] : [graphmlNode, graphmlRelation]
  yield isCypher ? cypherBegin : graphmlBegin
  for await (const item of graphItems(source)) {
    yield 'node' in item ? node(item.node) : relation(item.relation)
  }
  if (!isCypher) yield '</graph>\n</graphml>\n'
}

export type GraphTable = 'nodes' | 'relations'

/** Gives the lines of two tables: all nodes come first. */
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
  return row([id, title, url, publishedAt, `Node;${upperFirst(kind)}`])
}

function csvRelation({ from, to, type, properties }: RelationItem): string {
  const { place, language, note, properties: others } = columnsOf(properties)
  return row([from, to, neo4jType(type), place, language, note, others])
}

function row(cells: readonly (string | number | undefined)[]): string {
  return `${cells.map(cell).join(',')}\n`
}

/** A spreadsheet would take a text that begins with one of these for a formula. */
function cell(value: string | number | undefined): string {
  if (typeof value !== 'string') return value === undefined ? '' : String(value)
  const text = /^[=+\-@\t\r]/.test(value) ? `'${value}` : value
  return `"${text.replaceAll('"', '""')}"`
}

/*
 * Statements for Neo4j, one a line. They can be run again: nodes and relations are merged.
 *
 * Users' text stays text: it stands in quotes, and names of types keep only letters, digits and `_`.
 */

const cypherBegin =
  'CREATE CONSTRAINT ringpost_node IF NOT EXISTS FOR (n:Node) REQUIRE n.id IS UNIQUE;\n'

export function cypherNode({ id, kind, title, publishedAt, url }: NodeItem): string {
  const properties = [
    `title: ${quoted(title)}`,
    ...(url === undefined ? [] : [`url: ${quoted(url)}`]),
    ...(publishedAt === undefined ? [] : [`publishedAt: datetime(${quoted(publishedAt)})`]),
  ]
  return `MERGE (n:Node {id: ${quoted(id)}}) SET n:${upperFirst(kind)}, n += {${properties.join(', ')}};\n`
}

export function cypherRelation({ from, to, type, properties = {} }: RelationItem): string {
  const pairs = Object.entries(properties).map(([name, value]) => {
    return `${identifier(name)}: ${typeof value === 'number' ? String(value) : quoted(value)}`
  })
  const set = pairs.length === 0 ? '' : ` SET r += {${pairs.join(', ')}}`
  return (
    `MATCH (a:Node {id: ${quoted(from)}}) MATCH (b:Node {id: ${quoted(to)}}) ` +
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

function quoted(text: string): string {
  const escaped = text
    .replaceAll('\\', '\\\\')
    .replaceAll("'", "\\'")
    .replaceAll('\n', '\\n')
    .replaceAll('\r', '\\r')
    // Some versions of Neo4j read `\u0027` as a quotation mark before they read anything else.
    .replaceAll('\\\\u', "\\\\' + 'u")
  return `'${escaped}'`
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

const graphmlBegin: string =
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
  return `<node id="${escaped(id)}">${data({ kind, title, url, publishedAt })}</node>\n`
}

function graphmlRelation({ from, to, type, properties }: RelationItem): string {
  const ends = `source="${escaped(from)}" target="${escaped(to)}"`
  return `<edge ${ends}>${data({ type, ...columnsOf(properties) })}</edge>\n`
}

interface Columns {
  readonly place?: number
  readonly language?: string
  readonly note?: string
  /** All others, as JSON. */
  readonly properties?: string
}

function columnsOf(properties: RelationItem['properties'] = {}): Columns {
  const { place, language, note, ...others } = properties
  const rest = typeof place === 'string' ? { ...others, place } : others
  return {
    ...(typeof place === 'number' ? { place } : {}),
    ...(language === undefined ? {} : { language: String(language) }),
    ...(note === undefined ? {} : { note: String(note) }),
    ...(Object.keys(rest).length === 0 ? {} : { properties: JSON.stringify(rest) }),
  }
}

function data(values: Readonly<Record<string, string | number | undefined>>): string {
  return Object.entries(values)
    .map(([key, value]) =>
      value === undefined ? '' : `<data key="${key}">${escaped(String(value))}</data>`,
    )
    .join('')
}

const signs: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
}

function escaped(text: string): string {
  return text
    .replace(/[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu, '\ufffd')
    .replace(/[&<>"]/g, (sign) => signs[sign] ?? sign)
}
