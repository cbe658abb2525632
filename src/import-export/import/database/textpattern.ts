/**
 * Reads a Textpattern database, using the rendered HTML that it stores for each article.
 *
 * Source: github.com/textpattern/textpattern (vendors/Textpattern/DB/Tables, lib/txplib_misc.php: `permlinkurl`).
 */

import { isZone } from '../../../common/time/time-zone.ts'
import {
  asWordPressHtml,
  fromLocalTime,
  withWordPressBreaks,
  type OldComment,
  type OldPost,
  type OldRecord,
  type OldStatus,
} from '../old-blog/old-post.ts'
import { Tables, toTerms, type CmsAdapter, type Lookup } from './cms-adapter.ts'
import type { Row } from '../text/csv.ts'
import { trimmedParts } from '../../../common/encoding/text.ts'

const schema = {
  textpattern:
    'ID Posted Expires AuthorID Title Body_html Excerpt_html Category1 Category2 Status Section Keywords url_title uid feed_time LastMod Image',
  txp_category: 'name type title',
  txp_users: 'name RealName',
  txp_discuss: 'discussid parentid name email web posted message visible',
  txp_prefs: 'name val',
  txp_image: 'id ext alt',
} as const
type Article = Row<typeof schema.textpattern>

export const textpattern: CmsAdapter = {
  name: 'Textpattern',
  signature: ['textpattern', 'Body_html'],
  schema,
  records: (rows, nowMs) => readRecords(new Tables(schema, rows), nowMs),
}

const statuses: Readonly<Record<string, OldStatus>> = {
  '1': 'draft',
  '2': 'private',
  '3': 'pending',
  '4': 'published',
  '5': 'published',
}

function* readRecords(tables: Tables<typeof schema>, nowMs: number): Iterable<OldRecord> {
  const preferences = tables.groupBy('txp_prefs', 'name')
  const preference = (name: string): string => preferences(name)[0]?.val ?? ''
  yield { kind: 'site', link: `http://${preference('siteurl')}` }
  const permalinkMode = preference('permlink_mode')
  const zoneName = preference('timezone_key')
  const zone = isZone(zoneName) ? zoneName : undefined
  const authors = tables.indexBy('txp_users', 'name')
  const images = tables.indexBy('txp_image', 'id')
  const categories = tables.indexBy('txp_category', 'name', (row) => row.type === 'article')
  const comments = tables.groupBy('txp_discuss', 'parentid')
  for (const article of tables.rows('textpattern')) {
    const id = article.ID
    const expires = article.Expires
    const isExpired = expires !== '' && Date.parse(`${expires.replace(' ', 'T')}Z`) <= nowMs
    const names = [article.Category1, article.Category2]
    const author = article.AuthorID
    const post: OldPost = {
      guid: `textpattern-${article.uid || id}`,
      feedId: buildFeedId(article, preference('siteurl'), preference('blog_uid')),
      link: `/${articlePath(article, permalinkMode)}`,
      slug: article.url_title,
      status: isExpired ? 'expired' : (statuses[article.Status] ?? 'pending'),
      title: article.Title,
      text: renderLeadImage(article, images) + plainHtml(article.Body_html),
      excerpt: plainHtml(article.Excerpt_html),
      author: authors(author).RealName || author,
      published: fromLocalTime(article.Posted, zone),
      changed: fromLocalTime(article.LastMod, zone),
      terms: toTerms([
        ...names.map((name) => [categories(name).title || name, name] as const),
        ...trimmedParts(article.Keywords, ','),
      ]),
      comments: comments(id).map((row) => toOldComment(row, zone)),
    }
    yield { kind: 'post', post }
  }
}

function buildFeedId(article: Article, site: string, blog: string): string {
  const uid = article.uid
  return uid === '' || blog === '' ? '' : `tag:${site},${article.feed_time}:${blog}/${uid}`
}

/** Removes Textpattern's template tags. */
const plainHtml = (html: string): string => asWordPressHtml(html.replace(/<\/?txp:[^<>]*>/g, ''))

/** The `Image` column holds an image id or a URL. */
function renderLeadImage(article: Article, images: Lookup<typeof schema.txp_image>): string {
  const [first = ''] = article.Image.split(',')
  const image = images(first.trim())
  const url = image.id === '' ? first : `/images/${image.id}${image.ext}`
  const alt = image.alt.replace(/"/g, '&quot;')
  return /^(?:https?:|\/)[^\s"<>]+$/.test(url) ? `<p><img src="${url}" alt="${alt}"></p>\n\n` : ''
}

function articlePath(article: Article, mode: string): string {
  const { ID: id, Section: section, url_title: title } = article
  const day = article.Posted.slice(0, 10).replace(/-/g, '/')
  const pathsByMode: Readonly<Record<string, string>> = {
    id_title: `${id}/${title}`,
    section_id_title: `${section}/${id}/${title}`,
    section_title: `${section}/${title}`,
    title_only: title,
    year_month_day_title: `${day}/${title}`,
  }
  return pathsByMode[mode] ?? `${section}/${title}`
}

const commentStatuses: Readonly<Record<string, OldComment['status']>> = {
  '1': 'approved',
  '-1': 'spam',
}

const toOldComment = (row: Row<typeof schema.txp_discuss>, zone?: string): OldComment => ({
  id: row.discussid,
  author: row.name,
  email: row.email,
  website: row.web,
  date: fromLocalTime(row.posted, zone),
  text: withWordPressBreaks(row.message),
  status: commentStatuses[row.visible] ?? 'pending',
})
