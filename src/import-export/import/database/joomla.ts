/**
 * Reads the articles of a Joomla database. An article's URL depends on the menus; this uses the default, its category
 * path.
 *
 * Source: github.com/joomla/joomla-cms (installation/sql/mysql, components/com_content).
 */

import { tryParseJson } from '../../../common/encoding/json.ts'
import { escapeText, imageHtml } from '../html/escape-html.ts'
import { captionedImage } from '../html/html-tree.ts'
import { asObject, asString } from '../text/json-values.ts'
import {
  asWordPressHtml,
  type OldPost,
  type OldRecord,
  type OldStatus,
} from '../old-blog/old-post.ts'
import { Tables, toTerms, type CmsAdapter } from './cms-adapter.ts'
import type { Row } from '../text/csv.ts'

const schema = {
  content:
    'id title alias introtext fulltext state catid created modified created_by created_by_alias publish_up publish_down images metadesc access',
  categories: 'id path title access published',
  users: 'id name',
  tags: 'id title',
  contentitem_tag_map: 'type_alias content_item_id tag_id',
} as const
type Article = Row<typeof schema.content>

export const joomla: CmsAdapter = {
  name: 'Joomla',
  signature: ['content', 'introtext'],
  schema,
  records: (rows, nowMs) => readRecords(new Tables(schema, rows), nowMs),
}

const states: Readonly<Record<string, OldStatus>> = {
  '0': 'draft',
  '-2': 'trashed',
  '2': 'other',
}

function* readRecords(tables: Tables<typeof schema>, nowMs: number): Iterable<OldRecord> {
  const categories = tables.indexBy('categories', 'id')
  const users = tables.indexBy('users', 'id')
  const tags = tables.indexBy('tags', 'id')
  const tagged = tables.groupBy(
    'contentitem_tag_map',
    'content_item_id',
    (row) => row.type_alias === 'com_content.article',
  )
  for (const article of tables.rows('content')) {
    const category = categories(article.catid)
    const name = category.title
    const names = tagged(article.id).map((row) => tags(row.tag_id).title)
    const date = [article.publish_up, article.created].find((item) => item > '0001')
    const post: OldPost = {
      guid: `joomla-${article.id}`,
      link: `/${category.path}/${article.alias}`,
      slug: article.alias,
      status: resolveStatus(article, category, nowMs),
      title: escapeText(article.title),
      text: buildBody(article),
      excerpt: article.metadesc,
      byline: article.created_by_alias,
      author: users(article.created_by).name,
      published: { utc: date ?? '' },
      changed: { utc: article.modified },
      terms: toTerms([/^uncategori[sz]ed$/i.test(name) ? '' : name, ...names]),
    }
    yield { kind: 'post', post }
  }
}

/** Only the access levels "Public" and "Guest" are public. A hidden category hides its articles. */
function resolveStatus(
  article: Article,
  category: Row<typeof schema.categories>,
  nowMs: number,
): OldStatus {
  const isExpired = Date.parse(`${article.publish_down.replace(' ', 'T')}Z`) <= nowMs
  const isPublic = [article, category].every((row) => /^[15]?$/.test(row.access))
  const isCategoryPublished = /^1?$/.test(category.published)
  const publicStatus = isExpired && article.publish_down > '0001' ? 'expired' : 'published'
  return states[article.state] ?? (isPublic && isCategoryPublished ? publicStatus : 'private')
}

/** Joins the lead image, the intro text and the full text. */
function buildBody(article: Article): string {
  const images = asObject(tryParseJson(article.images))
  const source = asString(images['image_fulltext']) || asString(images['image_intro'])
  const alt = asString(images['image_fulltext_alt']) || asString(images['image_intro_alt'])
  // Joomla 4 and later append the image's size and folder after a `#`.
  const url = source.replace(/#.*$/, '').replace(/^\/?(?=.)/, '/')
  const caption = asString(
    images[images['image_fulltext'] ? 'image_fulltext_caption' : 'image_intro_caption'],
  )
  const image = url && `${captionedImage(imageHtml(url, alt), escapeText(caption))}\n\n`
  // The editor writes root-relative URLs without the leading slash.
  const parts = [article.introtext, article.fulltext].map((part) =>
    asWordPressHtml(part).replace(/(\s(?:src|href)=")(?=images\/)/g, '$1/'),
  )
  return image + parts.filter((part) => part.trim() !== '').join('\n<!--more-->\n')
}
