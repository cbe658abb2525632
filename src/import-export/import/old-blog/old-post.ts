/**
 * A CMS-neutral model of the blog being imported. Each importer produces these records, and `old-blog-source.ts` turns
 * them into posts.
 *
 * An absent or empty string means that the value is unknown.
 */

import { localTimeToUtc, wallMs } from '../../../common/time/time-zone.ts'
import type { RedirectRule } from '../source/redirect-rule.ts'
import type { Enclosure } from '../text/attachments.ts'
import type { SourceField, SourceFields } from '../text/source-fields.ts'

export type OldStatus =
  | 'published'
  | 'draft'
  | 'scheduled'
  | 'private'
  | 'pending'
  | 'expired'
  /** The source contains only an excerpt. */
  | 'truncated'
  | 'trashed'
  /** Created by opening the editor, but never saved. */
  | 'auto-draft'
  | 'other'

/** A timestamp in whichever forms the source provides. */
export interface OldDate {
  /** UTC, written without a zone: `2013-03-11 15:00:00`. */
  readonly utc?: string
  /** A time with its offset: `Mon, 11 Mar 2013 15:00:00 +0000`. */
  readonly zoned?: string
  /** The author's local time, without a zone. */
  readonly local?: string
  /** The format has only `local`, so it is also the date of a draft. */
  readonly isLocalOnly?: true
}

/** A category or a tag. */
export interface OldTerm {
  readonly name: string
  /** The last segment of the term's URL. */
  readonly slug?: string
  /** Absent for an ordinary category or tag. */
  readonly taxonomy?: string
}

export interface OldComment {
  readonly id?: string
  readonly parent?: string
  /** `author` and `text` are HTML. */
  readonly author: string
  readonly email?: string
  readonly website?: string
  readonly date?: OldDate
  readonly text: string
  readonly status: 'approved' | 'pending' | 'spam'
  readonly isInTrash?: boolean
  /** Only the blog's owner could read it. */
  readonly isPrivate?: boolean
  /** Such as `pingback`, `trackback` or `review`. Absent for an ordinary comment. */
  readonly type?: string
}

export interface OldPost {
  /** An id that is stable across exports. The post id is derived from it, or from the URL if it is absent. */
  readonly guid?: string
  /** The id used in feeds, with `{site}` as a placeholder for the site's URL. Defaults to `guid` if that is a URI. */
  readonly feedId?: string
  /** The numeric id, as in `?p=42`. */
  readonly number?: string
  readonly link?: string
  readonly alternateUrl?: string
  readonly slug?: string
  /** `post` (the default), `page` or a custom post type. */
  readonly type?: string
  /** Defaults to `published`. */
  readonly status?: OldStatus
  readonly hasPassword?: boolean
  readonly isForMembers?: boolean
  readonly language?: string | undefined
  /** Shared by all language versions of a post. */
  readonly translationKey?: string | undefined
  readonly isSticky?: boolean
  readonly areCommentsClosed?: boolean
  /** `title` and `excerpt` are HTML. */
  readonly title: string
  /** WordPress-style HTML: it may contain shortcodes, and blank lines separate paragraphs. */
  readonly text: string
  readonly isMarkdown?: boolean
  readonly excerpt?: string
  /** The name or login of one person. */
  readonly author?: string
  /** Free text, which may name several people. Overrides `author` and `authors`. */
  readonly byline?: string
  /** The names or logins of co-authors. Overrides `author`. */
  readonly authors?: readonly OldTerm[]
  readonly published?: OldDate
  readonly changed?: OldDate
  readonly terms?: readonly OldTerm[]
  readonly comments?: readonly OldComment[]
  /** The number of comments dropped because of the size limit. */
  readonly skippedComments?: number
  /** Whether a person edited it. Plugins also store form submissions and orders as posts. */
  readonly isEdited?: boolean
  readonly formerSlugs?: readonly string[]
  readonly canonicalUrl?: string
  /** These two may have the variables of WordPress's SEO plugins. */
  readonly metaTitle?: string
  readonly metaDescription?: string
  readonly socialImage?: string
  readonly primaryTermId?: string
  /** The attachment id of the featured image. */
  readonly featuredImageId?: string
  /** The block editor's footnotes, as JSON. */
  readonly footnotes?: string
  readonly customFields?: readonly SourceField[]
  /** What the format has read of its fields. By default, none of the custom fields. */
  readonly fields?: SourceFields
  /** If absent, the custom fields are searched for one. */
  readonly enclosure?: Enclosure | undefined
}

/** An uploaded file, which has a page of its own in WordPress. */
export interface OldFile extends OldImage {
  readonly number: string
  readonly title: string
  /** HTML. */
  readonly caption: string
  /** The numeric id of the post it is attached to. */
  readonly post: string
  /** The URL of the attachment page. */
  readonly link: string
  readonly commentsCount: number
}

export type OldRecord =
  | { readonly kind: 'post'; readonly post: OldPost }
  | { readonly kind: 'file'; readonly file: OldFile }
  | { readonly kind: 'rule'; readonly rule: RedirectRule }
  /** A reusable block or table that several posts may embed. */
  | { readonly kind: 'shared'; readonly key: string; readonly html: string }
  /** Maps a login to a display name. A guest has no account, so `login` is a term slug. */
  | {
      readonly kind: 'author'
      readonly login: string
      readonly name: string
      readonly isGuest?: boolean
      /** HTML. */
      readonly description?: string
      readonly website?: string
      readonly email?: string
      /** The attachment id of their portrait. */
      readonly imageId?: string
    }
  /** A category or tag. `name` and `description` are HTML. */
  | {
      readonly kind: 'term'
      readonly id: string
      readonly name: string
      readonly description: string
    }
  /** The old site's URL. Empty if the record was some other site-level field. */
  | {
      readonly kind: 'site'
      readonly link: string
      readonly isExact?: boolean
      readonly title?: string
      readonly tagline?: string
      readonly language?: string
      readonly timeZone?: string
    }

/**
 * Converts ordinary HTML to WordPress's convention: newlines become spaces, and a double `<br>` becomes a blank line.
 */
export function withWordPressBreaks(html: string): string {
  return html
    .split(/(<pre\b[^]*?<\/pre>)/i)
    .map((part, format) =>
      format % 2 === 1
        ? part
        : part.replace(/(?<!\s)\s*\n\s*/g, ' ').replace(/(?:<br\s*\/?>\s*){2,}/gi, '\n\n'),
    )
    .join('')
}

/** Escapes brackets in content from other platforms, so that they are not parsed as shortcodes. */
export const escapeBrackets = (html: string): string => html.replace(/\[/g, '&#91;')

/** Adapts HTML from a platform that has neither shortcodes nor implicit paragraphs. */
export const asWordPressHtml = (html: string): string => escapeBrackets(withWordPressBreaks(html))

const toSqlDate = (iso: string): string => iso.slice(0, 19).replace('T', ' ')

/**
 * @param localTime - such as `2013-03-11 16:00:00`.
 * @param zone - its time zone, if the source names one.
 */
export function fromLocalTime(localTime: string | undefined, zone?: string): OldDate {
  const iso = localTime?.replace(' ', 'T')
  const moment = iso === undefined ? undefined : localTimeToUtc(zone ?? 'UTC', iso)
  if (iso === undefined || moment === undefined) return {}
  const local = toSqlDate(iso)
  return zone === undefined ? { local, isLocalOnly: true } : { local, utc: toSqlDate(moment) }
}

/**
 * @param seconds - Unix time.
 * @param zone - the site's time zone.
 */
export function fromUnixTime(seconds: string, zone: string): OldDate {
  const ms = Number(seconds) * 1_000
  if (seconds === '' || !(Math.abs(ms) < 8e15)) return {}
  const format = (time: number): string => toSqlDate(new Date(time).toISOString())
  return { local: format(wallMs(ms, zone)), utc: format(ms) }
}

export interface OldImage {
  readonly url: string
  readonly alt: string
  /** Plain text, possibly empty. */
  readonly caption: string
}
