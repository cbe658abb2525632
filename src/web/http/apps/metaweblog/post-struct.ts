/**
 * Converts between posts and MetaWeblog structs, including the Movable Type and WordPress extensions.
 *
 * Invariant: only values that differ from those served to the app count as changes. The body is not converted in either
 * direction, since Markdown may contain HTML, so a round trip is lossless.
 */

import { z } from 'zod'

import { normaliseText, type PostFields } from '../../../../../buckets/posts/fields/post-fields.ts'
import { tagDisplayNames } from '../../../../../buckets/names.ts'
import { isSameData } from '../../../../common/encoding/json.ts'
import { limits } from '../../../../common/limits.ts'
import { trimmedParts } from '../../../../common/encoding/text.ts'
import type { PostInput, PostView } from '../../../../store/blog/blog.ts'
import { postPath } from '../../urls/links.ts'
import type { AppContext } from '../../context/app-context.ts'
import { validate } from '../common/app-error.ts'
import { getPostUrl, relativizeMediaUrls } from '../common/app-posts.ts'
import { rejectPassword } from '../common/permissions.ts'
import { xmlText, type XmlStruct } from './xml-rpc.ts'

/** Rejects what is far too long before it is processed. The store checks the exact limits. */
const longText = z.string().max(2 * limits.postBodyBytesMax)
const shortText = z.string().max(limits.formBytesMax)

const postStruct = z
  .object({
    title: shortText,
    description: longText,
    mt_text_more: longText,
    mt_excerpt: shortText,
    categories: z.array(shortText),
    mt_keywords: z.union([shortText, z.array(shortText)]),
    wp_slug: shortText,
    wp_password: z.unknown(),
    post_password: z.unknown(),
    post_status: z.string(),
    mt_allow_comments: z.union([z.number(), z.string(), z.boolean()]),
    dateCreated: z.date(),
    date_created_gmt: z.date(),
  })
  .partial()

/** Apps require a date, so an undated draft reports the time of its last save. */
export function toPostStruct(web: AppContext, post: PostView): XmlStruct {
  const date = new Date(post.publishedAt ?? post.savedAt)
  return {
    postid: post.id,
    userid: post.startedBy ?? '',
    title: post.title,
    description: post.body,
    mt_excerpt: post.summary,
    categories: tagDisplayNames(post),
    wp_slug: post.slug,
    post_status: post.status === 'published' ? 'publish' : 'draft',
    mt_allow_comments: post.commentsClosed === true ? 0 : 1,
    dateCreated: date,
    date_created_gmt: date,
    link: getPostUrl(web, post),
    permaLink: web.links.absolute(postPath(post)),
  }
}

const toEpochSeconds = (time: Date | string): number => Math.floor(new Date(time).getTime() / 1_000)

/**
 * @param isToPublish - the call's publish flag. The post is a draft if either this or `post_status` says so.
 * @param givenTimes - the dates that may have been served to the app for this post.
 */
export function readStructChanges(
  web: AppContext,
  struct: unknown,
  isToPublish: boolean,
  base: PostFields,
  givenTimes: readonly string[] = [],
): PostInput {
  const sent = validate(postStruct, struct)
  rejectPassword([sent.wp_password, sent.post_password])
  const ifChanged = (text: string | undefined, before: string): string | undefined =>
    text === undefined || normaliseText(text) === xmlText(before) ? undefined : text
  const { description, mt_text_more: more = '', mt_keywords: keywords = [] } = sent
  const title = ifChanged(sent.title, base.title)?.trim()
  const body = ifChanged(more === '' ? description : `${description ?? ''}\n\n${more}`, base.body)
  const summary = ifChanged(sent.mt_excerpt, base.summary)
  const slug = ifChanged(sent.wp_slug, base.slug)
  const tagsBefore = tagDisplayNames(base)
  const keyTags = typeof keywords === 'string' ? trimmedParts(keywords, ',') : keywords
  const tags = [...(sent.categories ?? tagsBefore), ...keyTags]
  const given = new Set([...givenTimes, base.publishedAt ?? ''].map(toEpochSeconds))
  const date = [sent.date_created_gmt, sent.dateCreated].find(
    (time) => time !== undefined && !given.has(toEpochSeconds(time)),
  )
  const isPublished = isToPublish && ['', 'publish', 'future'].includes(sent.post_status ?? '')
  const comments = sent.mt_allow_comments
  return {
    status: isPublished ? 'published' : 'draft',
    ...(title !== undefined && title !== '' && { title }),
    ...(body !== undefined && { body: relativizeMediaUrls(web, body) }),
    ...(summary !== undefined && { summary }),
    ...(slug !== undefined && { slug }),
    ...(!isSameData(tags, tagsBefore) && { tags }),
    ...(date !== undefined && { publishedAt: date.toISOString() }),
    ...(comments !== undefined && { commentsClosed: /^(?:0|2|false|closed)$/.test(`${comments}`) }),
  }
}
