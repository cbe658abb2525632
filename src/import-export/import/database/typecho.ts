/**
 * Reads a Typecho database. A body is Markdown if it starts with `<!--markdown-->`, and HTML otherwise.
 *
 * Source: github.com/typecho/typecho (install/Mysql.sql, var/Widget/Contents).
 */

import { tryParseJson } from '../../../common/encoding/json.ts'
import { escapeText } from '../html/escape-html.ts'
import { asObject, asString } from '../text/json-values.ts'
import {
  fromUnixTime,
  type OldComment,
  type OldPost,
  type OldRecord,
  type OldStatus,
} from '../old-blog/old-post.ts'
import { Tables, toTerms, type CmsAdapter } from './cms-adapter.ts'
import type { Row } from '../text/csv.ts'

const schema = {
  contents: 'cid title slug created modified text authorId type status password parent',
  comments: 'coid cid created author mail url text type status parent',
  metas: 'mid name type slug',
  relationships: 'cid mid',
  users: 'uid name screenName',
  options: 'name value',
} as const

export const typecho: CmsAdapter = {
  name: 'Typecho',
  signature: ['contents', 'cid'],
  schema,
  isNeeded: (table, row) =>
    table !== 'contents' || !/revision|attachment/.test(row.get('type') ?? ''),
  records: (rows) => readRecords(new Tables(schema, rows)),
}

const markdownMarker = '<!--markdown-->'

const statuses: Readonly<Record<string, OldStatus>> = {
  publish: 'published',
  private: 'private',
}

function* readRecords(tables: Tables<typeof schema>): Iterable<OldRecord> {
  const options = tables.groupBy('options', 'name')
  const option = (name: string): string => options(name)[0]?.value ?? ''
  yield { kind: 'site', link: option('siteUrl') }
  const hours = Number(option('timezone')) / 3_600
  const zone = Number.isInteger(hours) ? `Etc/GMT${hours > 0 ? '-' : '+'}${Math.abs(hours)}` : 'UTC'
  const routes = asObject(tryParseJson(option('routingTable')))
  const users = tables.indexBy('users', 'uid')
  const metas = tables.indexBy('metas', 'mid')
  const relationships = tables.groupBy('relationships', 'cid')
  const comments = tables.groupBy('comments', 'cid')
  for (const content of tables.rows('contents')) {
    // This row holds unpublished edits to a published post.
    if (content.type.endsWith('_draft') && Number(content.parent) > 0) continue
    const id = content.cid
    const type = content.type.replace(/_draft$/, '')
    const body = content.text
    const isMarkdown = body.startsWith(markdownMarker)
    const terms = relationships(id).map((row) => metas(row.mid))
    const published = fromUnixTime(content.created, zone)
    const author = users(content.authorId)
    const category = terms.find((term) => term.type === 'category')?.slug ?? ''
    const route = asString(asObject(routes[type])['url'])
    const url = buildOldUrl(route, content, published.local ?? '', category)
    const isDraft = content.type.endsWith('_draft')
    const post: OldPost = {
      guid: `typecho-${id}`,
      feedId: `{site}${option('rewrite') === '1' ? '' : '/index.php'}${url}`,
      link: url,
      slug: content.slug,
      type,
      status: isDraft ? 'draft' : (statuses[content.status] ?? 'other'),
      hasPassword: content.password !== '',
      title: escapeText(content.title),
      text: isMarkdown ? body.slice(markdownMarker.length) : body,
      isMarkdown,
      author: author.screenName || author.name,
      published,
      changed: fromUnixTime(content.modified, zone),
      terms: toTerms(terms.map(({ name, slug }) => [slug === 'default' ? '' : name, slug])),
      comments: comments(id).map((row) => toOldComment(row, zone)),
    }
    yield { kind: 'post', post }
  }
}

/** @param route - the pattern from the site's settings, such as `/archives/[cid:digital]/`. */
function buildOldUrl(
  route: string,
  { cid, slug }: Row<'cid slug'>,
  date: string,
  category: string,
): string {
  const [year, month, day] = date.split(/\D/)
  const values = new Map(
    Object.entries({ year, month, day, category, directory: category, cid, slug }),
  )
  return route.replace(/\[(\w+)[^\]]*\]/g, (_match, name: string) => values.get(name) ?? '')
}

const toOldComment = (row: Row<typeof schema.comments>, zone: string): OldComment => ({
  id: row.coid,
  parent: row.parent,
  author: row.author,
  email: row.mail,
  website: row.url,
  date: fromUnixTime(row.created, zone),
  text: row.text,
  status: row.status === 'approved' || row.status === 'spam' ? row.status : 'pending',
  type: row.type,
})
