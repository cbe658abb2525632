/**
 * Reads a Serendipity database. The installed plugins determine the markup language of the posts.
 *
 * Source: github.com/s9y/Serendipity (sql/db.sql, plugins/serendipity_event_s9ymarkup, …_entryproperties).
 */

import { escapeText } from '../html/escape-html.ts'
import {
  fromUnixTime,
  escapeBrackets,
  type OldComment,
  type OldPost,
  type OldRecord,
} from '../old-blog/old-post.ts'
import { Tables, toTerms, type CmsAdapter } from './cms-adapter.ts'
import type { Row } from '../text/csv.ts'

const schema = {
  entries: 'id title timestamp last_modified body extended author authorid isdraft',
  entryproperties: 'entryid property value',
  authors: 'authorid realname',
  category: 'categoryid category_name',
  entrycat: 'entryid categoryid',
  entrytags: 'entryid tag',
  comments: 'id entry_id parent_id timestamp author email url body type status',
  permalinks: 'permalink entry_id type',
  plugins: 'name',
} as const

export const serendipity: CmsAdapter = {
  name: 'Serendipity',
  signature: ['entries', 'isdraft'],
  schema,
  isNeeded: (table, row) => table !== 'permalinks' || row.get('type') === 'entry',
  records: (rows) => readRecords(new Tables(schema, rows)),
}

function* readRecords(tables: Tables<typeof schema>): Iterable<OldRecord> {
  const hasPlugin = (plugin: string): boolean =>
    tables.rows('plugins').some((row) => row.name.startsWith(`serendipity_event_${plugin}:`))
  const applyMarkup = hasPlugin('s9ymarkup') ? withMarkup : (text: string): string => text
  const isMarkdown = hasPlugin('markdown')
  const authors = tables.indexBy('authors', 'authorid')
  const names = tables.indexBy('category', 'categoryid')
  const categories = tables.groupBy('entrycat', 'entryid')
  const tags = tables.groupBy('entrytags', 'entryid')
  const properties = tables.groupBy('entryproperties', 'entryid')
  const comments = tables.groupBy('comments', 'entry_id')
  const permalinks = tables.indexBy('permalinks', 'entry_id')
  for (const entry of tables.rows('entries')) {
    const id = entry.id
    const property = (name: string): string =>
      properties(id).find((row) => row.property === name)?.value ?? ''
    const parts = [entry.body, entry.extended].filter((part) => part.trim() !== '')
    const text = parts.join('\n\n<!--more-->\n\n')
    const isPublic = /^(?:public)?$/.test(property('ep_access'))
    const isDraft = entry.isdraft === 'true'
    const post: OldPost = {
      guid: `serendipity-${id}-${entry.timestamp}`,
      feedId: buildFeedId(id, permalinks(id).permalink),
      link: `/${permalinks(id).permalink}`,
      status: isDraft ? 'draft' : isPublic ? 'published' : 'private',
      hasPassword: property('ep_entrypassword') !== '',
      title: escapeText(entry.title),
      text: isMarkdown ? text : escapeBrackets(applyMarkup(text)),
      isMarkdown,
      author: authors(entry.authorid).realname || entry.author,
      published: fromUnixTime(entry.timestamp, 'UTC'),
      changed: fromUnixTime(entry.last_modified, 'UTC'),
      terms: toTerms([
        ...categories(id).map((row) => names(row.categoryid).category_name),
        ...tags(id).map((row) => row.tag),
      ]),
      comments: comments(id).map(toOldComment),
    }
    yield { kind: 'post', post }
  }
}

/** If the permalink contains the entry id, feeds use it with `guid` in place of the title. */
const buildFeedId = (id: string, url: string): string =>
  url.startsWith(`archives/${id}-`) ? `{site}/archives/${id}-guid.html` : ''

const withMarkup = (text: string): string =>
  text
    .replace(/\B\*([^*\n]+)\*\B/g, '<strong>$1</strong>')
    .replace(/\^([\p{L}\p{N}]+)\^/gu, '<sup>$1</sup>')
    .replace(/@([\p{L}\p{N}]+)@/gu, '<sub>$1</sub>')

const toOldComment = (row: Row<typeof schema.comments>): OldComment => ({
  id: row.id,
  parent: row.parent_id,
  author: escapeText(row.author),
  email: row.email,
  website: row.url,
  date: fromUnixTime(row.timestamp, 'UTC'),
  text: escapeText(row.body),
  status: row.status === 'approved' ? 'approved' : 'pending',
  type: row.type.toLowerCase().replace('normal', ''),
})
