/**
 * What another program has of a blog: each importer fills these records, and `old-blog-source.ts` turns them into posts.
 *
 * Texts that are absent or empty are not known.
 */

import { momentIn, wallMs } from '../../kernel/time-zone.ts'
import type { Enclosure, SourceField } from '../text/attachments.ts'

export type OldStatus =
  | 'published'
  | 'draft'
  | 'scheduled'
  | 'private'
  | 'waiting for review'
  /** Its time was over. */
  | 'expired'
  /** The source has only its beginning. */
  | 'cut off'
  | 'in the trash'
  /** Opened in an editor, and left without a word. */
  | 'never written'
  | 'other'

/** A moment as the source writes it. Each form has what the others may lack. */
export interface OldDate {
  /** UTC, written without a zone: `2013-03-11 15:00:00`. */
  readonly utc?: string
  /** A time with its offset: `Mon, 11 Mar 2013 15:00:00 +0000`. */
  readonly zoned?: string
  /** What a clock at the author's place showed, without a zone. */
  readonly local?: string
}

/** A category or a tag. */
export interface OldTerm {
  readonly name: string
  /** The last part of its address. */
  readonly slug?: string
  /** Absent: an ordinary category or tag. */
  readonly taxonomy?: string
}

export interface OldComment {
  readonly id?: string
  readonly parent?: string
  /** HTML, as is the text. */
  readonly author: string
  readonly email?: string
  readonly website?: string
  readonly date?: OldDate
  readonly text: string
  readonly status: 'approved' | 'pending' | 'spam'
  readonly isInTrash?: boolean
  /** Absent: a comment; others are `pingback`, `trackback`, `review` … */
  readonly type?: string
}

export interface OldPost {
  /** An id that stays when the source is exported again: the post's id is made of it, or else of its address. */
  readonly guid?: string
  /** What feeds called it; `{site}` stands for the site's address. Absent: its `guid`, where that is an address. */
  readonly feedId?: string
  /** Its number, which links may have: `?p=42`. */
  readonly number?: string
  readonly address?: string
  readonly otherAddress?: string
  readonly slug?: string
  /** `post`, `page`, or what a plugin calls it. Absent: a post. */
  readonly type?: string
  /** Absent: published. */
  readonly status?: OldStatus
  readonly hasPassword?: boolean
  readonly isForMembers?: boolean
  readonly isSticky?: boolean
  readonly areCommentsClosed?: boolean
  /** HTML, as is the excerpt. */
  readonly title: string
  /** HTML with the shortcodes of WordPress, where empty lines make paragraphs. */
  readonly text: string
  readonly isMarkdown?: boolean
  readonly excerpt?: string
  readonly author?: string
  /** In place of `author`, where there are several: their names or logins. */
  readonly authors?: readonly OldTerm[]
  readonly published?: OldDate
  readonly changed?: OldDate
  readonly terms?: readonly OldTerm[]
  readonly comments?: readonly OldComment[]
  /** How many more it has than are read. */
  readonly commentsLeftOut?: number
  /** Somebody has worked on it in an editor: forms and orders of plugins are posts, too. */
  readonly isEdited?: boolean
  readonly formerSlugs?: readonly string[]
  /** The picture above the text, by the number of its file. */
  readonly pictureNumber?: string
  /** JSON of WordPress's editor. */
  readonly footnotes?: string
  readonly customFields?: readonly SourceField[]
  /** Absent: it is looked for in the custom fields. */
  readonly enclosure?: Enclosure | undefined
}

/** An uploaded file, which has a page of its own in WordPress. */
export interface OldFile extends Picture {
  readonly number: string
  readonly title: string
  /** HTML. */
  readonly caption: string
  /** The number of the post that it was uploaded for. */
  readonly post: string
  /** Where its page was. */
  readonly address: string
  readonly commentsCount: number
}

export type OldRecord =
  | { readonly kind: 'post'; readonly post: OldPost }
  | { readonly kind: 'file'; readonly file: OldFile }
  /** A pattern or a table, which several posts may show. */
  | { readonly kind: 'shared'; readonly key: string; readonly html: string }
  /** The name that readers see. A guest has no account, and `login` is the slug of a term. */
  | {
      readonly kind: 'author'
      readonly login: string
      readonly name: string
      readonly isGuest?: boolean
    }
  /** The address of the old site; empty where the source says something else about it. */
  | { readonly kind: 'site'; readonly address: string; readonly isExact?: boolean }

/** Other programs write line breaks as elements, and paragraphs as two of them; WordPress has line feeds for both. */
export function withWordPressBreaks(html: string): string {
  return html
    .split(/(<pre\b[^]*?<\/pre>)/i)
    .map((part, at) =>
      at % 2 === 1
        ? part
        : part.replace(/\s*\n\s*/g, ' ').replace(/(?:<br\s*\/?>\s*){2,}/gi, '\n\n'),
    )
    .join('')
}

/** Other programs have no shortcodes: brackets are words. */
export const withPlainBrackets = (html: string): string => html.replace(/\[/g, '&#91;')

/** HTML of a program that knows neither shortcodes nor paragraphs without a tag. */
export const asWordPressHtml = (html: string): string =>
  withPlainBrackets(withWordPressBreaks(html))

const plain = (iso: string): string => iso.slice(0, 19).replace('T', ' ')

/** @param written - `2013-03-11 16:00:00`, of a clock in `zone`. */
export function clockDate(written: string | undefined, zone: string): OldDate {
  const iso = written?.replace(' ', 'T')
  const moment = iso === undefined ? undefined : momentIn(zone, iso)
  return iso === undefined || moment === undefined ? {} : { local: plain(iso), utc: plain(moment) }
}

/** @param seconds - since 1970. @param zone - the site's. */
export function unixDate(seconds: string, zone: string): OldDate {
  const ms = Number(seconds) * 1_000
  if (seconds === '' || !(Math.abs(ms) < 8e15)) return {}
  const at = (each: number): string => plain(new Date(each).toISOString())
  return { local: at(wallMs(ms, zone)), utc: at(ms) }
}

export interface Picture {
  readonly url: string
  readonly alt: string
  /** Plain words; empty for none. */
  readonly caption: string
}
