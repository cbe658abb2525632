/** Converts an `OldPost` and its comment threads to Ringpost's posts and comments. */

import { pickLanguage } from '../text/translations.ts'
import { unquoteByline, type Tagged } from '../../../../buckets/names.ts'
import { optionalCharLimits } from '../../../../buckets/posts/fields/optional-fields.ts'
import { importTagKey } from '../source/profiles.ts'
import { expandVariables } from './seo-variables.ts'
import { localTimeToUtc } from '../../../common/time/time-zone.ts'
import { limits } from '../../../common/limits.ts'
import { oneLine } from '../../../common/encoding/text.ts'
import { removeHiddenParts } from '../../../content/syntax/hidden-parts.ts'
import { feedIdentity, type SourcePost, type SourceComment } from '../source/import-source.ts'
import { noteDraft, type Note } from '../text/notes.ts'
import { readDate, type OffsetTime } from '../text/dates.ts'
import { stripInlineHtml, htmlToLine } from '../html/html-tree.ts'
import {
  formatAuthors,
  formatByline,
  truncate,
  sanitizeText,
  postTitle,
  importTags,
} from '../text/plain-text.ts'
import { rewriteLinks } from '../source/moved-links.ts'
import { extractPath, postPath } from '../text/slugs.ts'
import type { OldDate, OldPost, OldStatus, OldTerm, OldComment } from './old-post.ts'
import { listAliases, deriveIdAndSlug, type IdAndSlug, type PostPlan } from './post-plan.ts'
import { derivedId } from '../../../common/encoding/ids.ts'
import { autop } from '../html/autop.ts'
import { commentAuthor, commentBody } from '../html/post-html.ts'
import { hasMembersOnlySection } from './shortcodes.ts'
import { extractPlainText, convertWordPressBody } from './wordpress-text.ts'
import { findEnclosure, withEnclosure, withExternalLink } from '../text/attachments.ts'
import type { SourceFields } from '../text/source-fields.ts'
import { isImagePath } from '../text/links.ts'

/** @returns why the item is skipped, or undefined if it is imported. */
export function getSkipReason(post: OldPost): string | undefined {
  const { type = 'post', status } = post
  if (type !== 'post' && type !== 'page' && !isCustomContent(post)) {
    return `skipped: items that are not posts: ${truncate(type, 40)}`
  }
  if (status === 'trashed') return 'skipped: posts in the trash'
  return status === 'auto-draft' ? 'skipped: auto-drafts' : undefined
}

/**
 * Whether an item of a custom post type, such as a recipe, is real content: it had a permalink and a person edited it.
 * Form submissions, orders and settings lack one or the other.
 */
function isCustomContent(post: OldPost): boolean {
  const { type = '', status = 'other', link: url = '', terms = [], isEdited, text } = post
  const hasName = !/^$|[?&;](?:post_type|p)=/.test(url)
  return (
    (['draft', 'pending', 'scheduled'].includes(status) ||
      (hasName && ['published', 'private'].includes(status))) &&
    !/^wp_|^nav_menu|template|layout|library|header|footer/.test(type) &&
    (terms.length > 0 || isEdited === true) &&
    text.trim() !== ''
  )
}

/** Returns a label that identifies the post in the report. */
export function describePost(post: Pick<OldPost, 'title' | 'number' | 'link'>): string {
  const title = truncate(oneLine(htmlToLine(post.title)), 60) || 'untitled'
  const id = post.number || (title === 'untitled' ? (post.link ?? '') : '')
  return id === '' ? `"${title}"` : `"${title}" (${id})`
}

/** A URI is globally unique, unless it comes from a development machine. */
const globalKey = /^[a-z][a-z\d+.-]*:(?!\/\/(?:localhost|127\.))/i

/**
 * @param options.html - `keep` leaves the body as HTML.
 * @param options.zone - for dates without one.
 */
export function readPost(
  post: OldPost & { readonly fields: SourceFields },
  { id, slug }: IdAndSlug,
  plan: PostPlan,
  { html, zone }: { readonly html: 'keep' | 'markdown'; readonly zone: string },
): SourcePost {
  const notes: Note[] = []
  const { number: postNumber = '', text, isMarkdown = false } = post
  const { body, teaser } = convertWordPressBody(
    text,
    {
      html,
      featured: plan.images.get(post.featuredImageId ?? ''),
      footnotes: post.footnotes ?? '',
      images: ({ ids, post: parentNumber = postNumber, without = [] }) =>
        (ids.length > 0 || parentNumber === '' ? ids : (plan.imagesByPost.get(parentNumber) ?? []))
          .filter((item) => !without.includes(item))
          .flatMap((item) => plan.images.get(item) ?? [])
          .filter(({ url }) => isImagePath(extractPath(url))),
      shared: plan.shared,
      isMarkdown,
    },
    notes,
  )
  const status = resolveStatus(post, notes)
  const excerpt = htmlToLine(sanitizeText(post.excerpt ?? '', []))
  const { customFields = [], fields, enclosure = findEnclosure(customFields, fields) } = post
  const kind = post.type === 'page' ? 'page' : 'post'
  const linked = rewriteLinks(withExternalLink(body, customFields, fields), plan, notes, {
    oldUrl: plan.toOldUrl(post.link ?? ''),
    path: postPath(kind, slug),
  })
  const key = post.guid || post.link || ''
  const read: SourcePost = {
    id,
    ...(!globalKey.test(key) && { localKey: key }),
    origin: describePost(post),
    title: postTitle(htmlToLine(post.title), notes, () =>
      extractPlainText(isMarkdown ? removeHiddenParts(text) : text),
    ),
    body: withEnclosure(linked, enclosure),
    summary: truncate(excerpt || teaser, limits.summaryCharsMax),
    ...readTags(post, notes),
    slug,
    isSlugExplicit: (post.slug ?? '') !== '',
    status,
    kind,
    author: post.byline
      ? formatByline(stripInlineHtml(post.byline), notes)
      : formatAuthors(listAuthors(post, plan), notes),
    ...pickLanguage(post.language),
    ...plan.translations.getFields(slug),
    canonicalUrl: post.canonicalUrl ?? '',
    pinned: post.isSticky === true,
    commentsClosed: post.areCommentsClosed === true,
    ...resolveDate(post, status, zone, notes),
    ...feedIdentity(buildFeedId(post, id, plan.link), toUtcOrLocal(post.changed, zone)),
    aliases: [...listAliases(post), ...(plan.ruleAliases.get(slug) ?? [])],
    notes,
  }
  if (plan.images.has(post.featuredImageId ?? '')) fields.use('_thumbnail_id')
  fields.keep(post.canonicalUrl, post.socialImage)
  return { ...read, ...readSeoFields(post, read, plan, fields) }
}

/** A value that cannot be imported stays unused. One that repeats the title or summary would hide later edits of it. */
function readSeoFields(
  { terms = [], primaryTermId = '', metaTitle = '', metaDescription = '' }: OldPost,
  { title, summary, tags, author }: SourcePost,
  plan: PostPlan,
  fields: SourceFields,
): Pick<SourcePost, 'section' | 'metaTitle' | 'metaDescription'> {
  const primary = plan.terms.get(primaryTermId) ?? ''
  const categories = terms.flatMap(({ name, taxonomy }) =>
    taxonomy === 'category' ? htmlToLine(name) : [],
  )
  const category = [primary, ...categories].find((name) => tags.includes(importTagKey(name))) ?? ''
  if (categories.length === 1 || (primary !== '' && category === primary))
    for (const plugin of ['rank_math', '_yoast_wpseo']) fields.use(`${plugin}_primary_category`)
  const values = {
    title,
    category,
    excerpt: summary,
    name: unquoteByline(author),
    sitename: plan.title,
    sitedesc: plan.tagline,
  }
  const expand = (template: string, charsMax: number, ...repeated: string[]): string => {
    const text = expandVariables(sanitizeText(htmlToLine(template), []), values)
    if (text === undefined || text.length > charsMax) return ''
    fields.keep(template)
    return repeated.includes(text) ? '' : text
  }
  return {
    section: importTagKey(category),
    metaTitle: expand(metaTitle, optionalCharLimits.metaTitle, title, `${title} - ${plan.title}`),
    metaDescription: expand(metaDescription, optionalCharLimits.metaDescription, summary),
  }
}

/** Returns the post's id in the old feeds, or an empty string if it is unknown. */
function buildFeedId(post: OldPost, id: string, site: string): string {
  const { guid = '' } = post
  // A guid without a scheme was generated by an importer, and a duplicated post has the original's guid.
  const isOwn = /^[a-z][a-z\d+.-]*:/i.test(guid) && id === deriveIdAndSlug(post).id
  const template = post.feedId ?? (isOwn ? guid : '')
  if (site === '' && template.includes('{site}')) return ''
  const feedId = oneLine(
    template.replace(/&(?:amp|#0?38);/g, '&').replace('{site}', site.replace(/\/+$/, '')),
  )
  return feedId.length > limits.urlCharsMax ? '' : feedId
}

/** Co-Authors Plus and PublishPress name the authors by login, or by a guest's name. */
function listAuthors({ author = '', authors = [] }: OldPost, plan: PostPlan): readonly string[] {
  const names = authors.flatMap(
    ({ name, slug = '' }) =>
      stripInlineHtml(plan.guests.get(slug) ?? plan.authors.get(name) ?? (name || slug)) || [],
  )
  return names.length > 0 ? names : [stripInlineHtml(plan.authors.get(author) ?? author)]
}

/** Report labels for the non-public statuses that become drafts. */
const draftReasons: Readonly<Partial<Record<OldStatus, string>>> = {
  scheduled: 'scheduled posts (their date is kept)',
  private: 'private posts',
  expired: 'expired posts',
  pending: 'posts pending review',
}

export function resolveStatus(post: OldPost, notes: Note[]): 'draft' | 'published' {
  const { status = 'published' } = post
  const toDraft = (description: string): 'draft' => noteDraft(description, notes)
  if (post.hasPassword === true) return toDraft('password-protected posts')
  if (status === 'draft') return 'draft'
  if (draftReasons[status] !== undefined) return toDraft(draftReasons[status])
  if (post.isForMembers === true || hasMembersOnlySection(post.text))
    return toDraft('posts with members-only content')
  if (status === 'published') return 'published'
  return status === 'truncated'
    ? noteDraft('posts truncated in the feed', notes, 'the feed has only an excerpt')
    : noteDraft('posts with an unknown status', notes, 'its status is unknown')
}

/** Plugin taxonomies such as `product_cat` and `recipe-tags` also count as tags. */
export const isTag = ({ taxonomy = '' }: OldTerm): boolean =>
  /^$|(?:^|[_-])(?:cats?|category|categories|tags?)$/.test(taxonomy)

function readTags({ type = 'post', link: url = '', terms = [] }: OldPost, notes: Note[]): Tagged {
  for (const term of terms) {
    if (isTag(term)) continue
    const kind = `skipped: terms of other taxonomies: ${truncate(term.taxonomy ?? '', 40)}`
    notes.push({ kind, text: truncate(term.name, 200) })
  }
  const names = terms.filter(isTag).map(({ name, slug = '' }) => htmlToLine(name || slug))
  if (type === 'post' || type === 'page') return importTags(names, notes)
  const kind = `custom post types imported as posts: ${truncate(type, 40)}`
  notes.push({ kind, text: 'its plugin fields were not imported' })
  // Tag `/recipes/soup/` with `recipes`, to replace the post type's archive page.
  return importTags([extractPath(url).split('/').at(-2) ?? type, ...names], notes)
}

/** The time of a post with the site's offset from UTC. */
export function getUtcOffset({ published }: OldPost): OffsetTime | undefined {
  const utc = parseToIso(published?.utc, 'Z')
  const local = parseToIso(published?.local, 'Z')
  if (utc === undefined || local === undefined) return undefined
  const ms = Date.parse(utc)
  return { ms, offsetMs: Date.parse(local) - ms }
}

const noDate = new Date(0).toISOString()

/** Without a date WordPress writes zeros, "-0001", or the first second of 1970. */
function parseToIso(text: string | undefined, zone: '' | 'Z'): string | undefined {
  if (text === undefined || text === '' || /^0000|-0001/.test(text)) return undefined
  const iso = readDate(text + zone)?.iso
  return iso === undefined || iso < '0100' || iso === noDate ? undefined : iso
}

/** Returns the time in UTC, or undefined if only the local time is known. */
const toUtc = (date: OldDate | undefined): string | undefined =>
  parseToIso(date?.utc, 'Z') ?? parseToIso(date?.zoned, '')

const parseLocalTime = (date: OldDate | undefined): string | undefined =>
  parseToIso(date?.local, '')?.slice(0, -1)

/** Like `toUtc`, but falls back to reading the local time in `zone`. */
export const toUtcOrLocal = (date: OldDate | undefined, zone: string): string | undefined =>
  toUtc(date) ?? localTimeToUtc(zone, parseLocalTime(date) ?? '')

function resolveDate(
  { published }: OldPost,
  status: 'draft' | 'published',
  zone: string,
  notes: Note[],
): Pick<SourcePost, 'publishedAt' | 'dateSource' | 'localTime' | 'hasNoZone'> {
  const hasNoZone = toUtc(published) === undefined
  const isIncomplete = hasNoZone && published?.isLocalOnly !== true
  if (isIncomplete && status === 'draft') return { publishedAt: null, dateSource: 'none' }
  const publishedAt = toUtcOrLocal(published, zone)
  if (publishedAt === undefined) {
    if (status === 'draft') return { publishedAt: null, dateSource: 'none' }
    notes.push({ kind: 'posts without a date', text: 'the date was set to 1 January 1970' })
    return { publishedAt: noDate, dateSource: 'stated' }
  }
  if (isIncomplete)
    notes.push({
      kind: 'dates without a time zone',
      text: `${published?.local} was read in ${zone}`,
    })
  return { publishedAt, dateSource: 'stated', localTime: parseLocalTime(published), hasNoZone }
}

/** @param note - receives what was skipped or changed. */
export function* readComments(
  comments: readonly OldComment[],
  post: Pick<SourcePost, 'id' | 'publishedAt'>,
  zone: string,
  note: (note: Note) => void,
): Generator<SourceComment, void, undefined> {
  const accepted = comments.filter((comment) => {
    const kind = getCommentSkipReason(comment)
    if (kind !== undefined) note({ kind, text: `comment ${comment.id ?? ''}` })
    return kind === undefined
  })
  const parents = resolveParents(accepted, note)
  for (const comment of accepted) {
    const { id = '', author, email = '', website = '', date, isPrivate = false } = comment
    const notes: Note[] = []
    const html = autop(sanitizeText(comment.text.trim(), notes))
    const body = commentBody(html, note)
    notes.forEach(note)
    if (body.trim() === '') {
      note({ kind: 'skipped: empty comments', text: `comment ${id}` })
      continue
    }
    if (isPrivate)
      note({
        kind: 'private comments, not published',
        text: `comment ${id} is pending: approving it publishes it`,
      })
    const parent = parents.get(id)
    yield {
      id: deriveCommentId(post.id, comment),
      parent: parent === undefined ? null : derivedId('import', 'wxr-comment', post.id, parent),
      ...commentAuthor(author.trim(), email.trim(), website.trim()),
      body,
      status: isPrivate ? 'pending' : comment.status,
      createdAt: toUtcOrLocal(date, zone) ?? post.publishedAt ?? noDate,
    }
  }
}

function deriveCommentId(postId: string, { id = '', author, date, text }: OldComment): string {
  if (id !== '') return derivedId('import', 'wxr-comment', postId, id)
  const keyParts = [author.trim(), date?.local ?? '', text.trim()]
  return derivedId('import', 'wxr-comment', postId, '', ...keyParts)
}

function getCommentSkipReason({ type = '', isInTrash }: OldComment): string | undefined {
  if (type === 'pingback' || type === 'trackback') return 'skipped: pingbacks and trackbacks'
  // Shop plugins store comments as reviews.
  if (!/^(?:|comment|review)$/.test(type))
    return `skipped: unsupported comment types: ${truncate(type, 40)}`
  return isInTrash === true ? 'skipped: comments in the trash' : undefined
}

/** Maps each comment id to its parent, dropping missing parents and cycles. */
function resolveParents(
  comments: readonly OldComment[],
  note: (note: Note) => void,
): ReadonlyMap<string, string> {
  const ids = new Set(comments.map(({ id = '' }) => id))
  const parents = new Map<string, string>()
  const top = new Map<string, string>()
  /** Finds the root of a comment's thread (union-find with path compression). */
  const findRoot = (id: string): string => {
    let at = id
    for (let ancestor = top.get(at); ancestor !== undefined; ancestor = top.get(at)) at = ancestor
    for (let item = id; item !== at;) {
      const ancestor = top.get(item) ?? at
      top.set(item, at)
      item = ancestor
    }
    return at
  }
  for (const { id = '', parent = '' } of comments) {
    if (parent === '' || parent === '0' || id === '' || parents.has(id)) continue
    if (!ids.has(parent)) {
      note({ kind: 'replies to comments that were not imported', text: `comment ${id}` })
    } else if (findRoot(parent) === id) {
      note({ kind: 'circular replies', text: `comment ${id}` })
    } else {
      parents.set(id, parent)
      top.set(id, parent)
    }
  }
  return parents
}
