/** Converts a WordPress post row, from a WXR export or a database dump, to importer records. */

import { isLanguage } from '../../../common/validation/languages.ts'
import type { Row } from '../text/csv.ts'
import type { OldTerm, OldStatus, OldRecord, OldPost, OldComment } from '../old-blog/old-post.ts'
import { asArray, asString, asObject } from '../text/json-values.ts'
import { tryParseJson } from '../../../common/encoding/json.ts'
import { SourceFields } from '../text/source-fields.ts'
import { tableKey, cellsHtml } from '../old-blog/shortcodes.ts'

export const postColumns =
  'ID guid post_name post_type post_status post_title post_content post_excerpt post_parent post_password comment_status post_date post_date_gmt post_modified post_modified_gmt'
export const commentColumns =
  'comment_ID comment_parent comment_type comment_approved comment_author comment_author_email comment_author_url comment_content comment_date comment_date_gmt'

export type WordPressComment = Row<typeof commentColumns>

export interface WordPressPost {
  readonly row: Row<typeof postColumns>
  readonly link: string
  /** The login of its author. */
  readonly author: string
  readonly isSticky: boolean
  /** The URL of an attachment's file. */
  readonly fileUrl: string
  /** The date with its UTC offset. Only WXR exports have it. */
  readonly pubDate?: string
  readonly terms: readonly OldTerm[]
  readonly meta: readonly (readonly [key: string, value: string])[]
  readonly comments: readonly WordPressComment[]
  /** The number of comments dropped because of the size limit. */
  readonly skippedComments?: number
}

/** The access control meta keys of Jetpack, Members, Groups and Restrict Content (Pro). */
const accessMeta = [
  '_jetpack_newsletter_access',
  '_jetpack_memberships_contains_paywalled_content',
  '_members_access_role',
  'groups-read',
  'rcUserLevel',
  'rcp_subscription_level',
  '_is_paid',
]
const unrestricted = /^(?:|0|none|all|everybody|a:0:\{\})$/i

/** Rank Math's come first: it copies Yoast's values when it replaces that plugin, and leaves the old ones. */
const seoMeta = {
  canonicalUrl: ['rank_math_canonical_url', '_yoast_wpseo_canonical'],
  metaTitle: ['rank_math_title', '_yoast_wpseo_title'],
  metaDescription: ['rank_math_description', '_yoast_wpseo_metadesc'],
  socialImage: [
    'rank_math_facebook_image',
    '_yoast_wpseo_opengraph-image',
    'rank_math_twitter_image',
    '_yoast_wpseo_twitter-image',
  ],
  primaryTermId: ['rank_math_primary_category', '_yoast_wpseo_primary_category'],
} as const

/** Meta keys that the importer interprets. */
const knownMeta: ReadonlySet<string> = new Set([
  ...accessMeta,
  ...Object.values(seoMeta).flat(),
  ...['display_name', 'description', 'website', 'user_email'].map((name) => `cap-${name}`),
  '_edit_last',
  '_thumbnail_id',
  '_wp_attachment_image_alt',
  '_wp_attached_file',
  '_wp_old_slug',
  'footnotes',
  '_tablepress_export_table_id',
  '_tablepress_table_options',
])

/** A leading underscore marks a plugin's internal data, which can be whole pages. A few such keys hold content. */
const isCustomField = (key: string): boolean =>
  !knownMeta.has(key) && /^[^_]|:enclosure$|^_links_to$|^_format_/.test(key)

export const isWantedMeta = (key: string): boolean => knownMeta.has(key) || isCustomField(key)

/** Locks, caches, counters, scores, and records of what was already sent or converted. */
const bookkeeping =
  /^_?(?:edit_(?:last|lock)|encloseme|pingme|oembed_|wp_(?:old_date|trash_meta_|desired_post_slug|page_template)|wpas_|wpcom_is_markdown|publicize_|jetpack_(?:related_posts_cache|post_was_ever_published)|last_editor_used_jetpack|rest_api_|dsq_|timeline_notification|yoast_wpseo_(?:linkdex|content_score|estimated-reading-time|wordproof|\w+-image-id)|rank_math_(?:\w*score|internal_links_processed|analytic_object_id|\w+_image_id))/

const statuses: Readonly<Record<string, OldStatus>> = {
  '': 'published',
  publish: 'published',
  draft: 'draft',
  future: 'scheduled',
  private: 'private',
  pending: 'pending',
  expired: 'expired',
  trash: 'trashed',
  'auto-draft': 'auto-draft',
}

const getMeta = ({ meta }: WordPressPost, name: string): readonly string[] =>
  meta.filter(([key]) => key === name).map(([, value]) => value)

/** WordPress also stores attachments, tables, patterns and guest authors as posts. */
export function* convertWordPressPost(post: WordPressPost): Generator<OldRecord> {
  const { ID: number, post_type: type, post_title: title, ...row } = trimValues(post.row)
  const first = (name: string): string | undefined => getMeta(post, name)[0]
  if (type === 'attachment') {
    const image = {
      url: post.fileUrl,
      alt: first('_wp_attachment_image_alt') ?? '',
      caption: row.post_excerpt,
    }
    const page = { number, title, link: post.link, commentsCount: post.comments.length }
    yield { kind: 'file', file: { ...image, ...page, post: row.post_parent } }
  } else if (type === 'tablepress_table') {
    // TablePress stores rows as JSON: `[["Day","Hours"],["Monday","9 to 12"]]`.
    const cells = asArray(tryParseJson(row.post_content)).map((item) => asArray(item).map(asString))
    const { table_head: head } = asObject(tryParseJson(first('_tablepress_table_options') ?? ''))
    const key = tableKey(first('_tablepress_export_table_id') ?? number)
    yield { kind: 'shared', key, html: cellsHtml(cells, head !== false && head !== 0) }
  } else if (type === 'wp_block') {
    yield { kind: 'shared', key: number, html: post.row.post_content }
  } else {
    const name = first('cap-display_name') ?? title
    const [description = '', website = '', email = ''] = [
      'description',
      'website',
      'user_email',
    ].map((key) => first(`cap-${key}`))
    const profile = { name, description, website, email, imageId: first('_thumbnail_id') ?? '' }
    if (type === 'guest-author')
      yield { kind: 'author', login: row.post_name, isGuest: true, ...profile }
    yield { kind: 'post', post: toOldPost(post) }
  }
}

function toOldPost(post: WordPressPost): OldPost {
  const row = trimValues(post.row)
  const fields = new SourceFields(post.meta, bookkeeping)
  const read = (name: string): readonly string[] => {
    fields.use(name)
    return getMeta(post, name)
  }
  const authors = post.terms.filter(({ taxonomy }) => taxonomy === 'author')
  // The taxonomies of the Polylang plugin.
  const language = post.terms.find(({ taxonomy }) => taxonomy === 'language')
  const translations = post.terms.find(({ taxonomy }) => taxonomy === 'post_translations')
  return {
    guid: row.guid,
    number: row.ID,
    link: post.link,
    slug: row.post_name,
    type: row.post_type || 'post',
    status: statuses[row.post_status] ?? 'other',
    hasPassword: row.post_password !== '',
    isForMembers: accessMeta.flatMap(read).some((value) => !unrestricted.test(value)),
    isSticky: post.isSticky,
    areCommentsClosed: row.comment_status === 'closed',
    title: row.post_title,
    text: post.row.post_content,
    excerpt: row.post_excerpt,
    author: post.author,
    authors,
    published: { utc: row.post_date_gmt, local: row.post_date, zoned: post.pubDate ?? '' },
    changed: { utc: row.post_modified_gmt, local: row.post_modified },
    language: language?.slug,
    translationKey: translations?.name,
    terms: post.terms.filter(
      (term) =>
        !authors.includes(term) &&
        term !== translations &&
        !(term === language && isLanguage(term.slug ?? '')),
    ),
    comments: post.comments.map(toOldComment),
    skippedComments: post.skippedComments ?? 0,
    isEdited:
      authors.length > 0 || post.meta.some(([key]) => /^_(?:edit_last|thumbnail_id)$/.test(key)),
    formerSlugs: read('_wp_old_slug'),
    // These count as used once the post has them.
    ...Object.fromEntries(
      Object.entries(seoMeta).map(([name, keys]) => [
        name,
        keys.flatMap((key) => getMeta(post, key)).find(Boolean) ?? '',
      ]),
    ),
    featuredImageId: getMeta(post, '_thumbnail_id')[0] ?? '',
    fields,
    customFields: post.meta.filter(([key]) => isCustomField(key)),
    footnotes: read('footnotes')[0] ?? '',
  }
}

export function toOldComment(comment: WordPressComment): OldComment {
  const { comment_approved: state, ...row } = trimValues(comment)
  return {
    id: row.comment_ID,
    parent: row.comment_parent,
    author: row.comment_author,
    email: row.comment_author_email,
    website: row.comment_author_url,
    date: { utc: row.comment_date_gmt, local: row.comment_date },
    text: row.comment_content,
    status: /^(?:1|approved?)$/.test(state) ? 'approved' : state === 'spam' ? 'spam' : 'pending',
    isInTrash: state.includes('trash'),
    type: row.comment_type,
  }
}

const trimValues = <R extends Readonly<Record<string, string>>>(row: R): R =>
  Object.fromEntries(Object.entries(row).map(([column, value]) => [column, value.trim()])) as R
