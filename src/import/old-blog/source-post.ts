/** Converts an `OldPost` and its comment threads to Ringpost's posts and comments. */

import type { Tagged } from '../../../buckets/names.ts'
import { limits } from '../../kernel/limits.ts'
import { oneLine, unique } from '../../kernel/text.ts'
import { knownToFeeds } from '../source/import-source.ts'
import type { SourcePost, DateSource, SourceComment } from '../source/import-source.ts'
import { draftNow, type Note } from '../text/notes.ts'
import { readDate, type OffsetTime } from '../text/dates.ts'
import { plainWords, plainLine } from '../html/html-tree.ts'
import { bylineOf, cut, printable, postTitle, importTags } from '../text/plain-text.ts'
import { withNewLinks, pathOf } from '../text/slugs.ts'
import type { OldDate, OldPost, OldStatus, OldTerm, OldComment } from './old-post.ts'
import { aliasesOf, idAndSlugOf, type IdAndSlug, type PostPlan } from './post-plan.ts'
import { derivedId } from '../../kernel/ids.ts'
import { autop } from '../html/autop.ts'
import { commentAuthor, commentBody } from '../html/post-html.ts'
import { hasPartForMembers } from './shortcodes.ts'
import { plainWordsOf, readText } from './wordpress-text.ts'
import { findEnclosure, withEnclosure, withExternalLink } from '../text/attachments.ts'
import { isPicture } from '../text/links.ts'

/** @returns why the item is skipped, or undefined if it is imported. */
export function leftOutAs(post: OldPost): string | undefined {
  const { type = 'post', status } = post
  if (type !== 'post' && type !== 'page' && !isOwnText(post)) {
    return `skipped: items that are not posts: ${cut(type, 40)}`
  }
  if (status === 'in the trash') return 'skipped: posts in the trash'
  return status === 'never written' ? 'skipped: auto-drafts' : undefined
}

/**
 * Whether an item of a custom post type, such as a recipe, is real content: it had a permalink and a person edited it.
 * Form submissions, orders and settings lack one or the other.
 */
function isOwnText(post: OldPost): boolean {
  const { type = '', status = 'other', address = '', terms = [], isEdited, text } = post
  const hasName = !/^$|[?&;](?:post_type|p)=/.test(address)
  return (
    (['draft', 'waiting for review', 'scheduled'].includes(status) ||
      (hasName && ['published', 'private'].includes(status))) &&
    !/^wp_|^nav_menu|template|layout|library|header|footer/.test(type) &&
    (terms.length > 0 || isEdited === true) &&
    text.trim() !== ''
  )
}

/** Returns a label that identifies the post in the report. */
export function originOf(post: Pick<OldPost, 'title' | 'number' | 'address'>): string {
  const title = cut(oneLine(plainLine(post.title)), 60) || 'untitled'
  const id = post.number || (title === 'untitled' ? (post.address ?? '') : '')
  return id === '' ? `"${title}"` : `"${title}" (${id})`
}

/** A URI is globally unique, unless it comes from a development machine. */
const globalKey = /^[a-z][a-z\d+.-]*:(?!\/\/(?:localhost|127\.))/i

/** @param html - `keep` leaves the body as HTML. */
export function readPost(
  post: OldPost,
  { id, slug }: IdAndSlug,
  plan: PostPlan,
  html: 'keep' | 'markdown',
): SourcePost {
  const notes: Note[] = []
  const { number: own = '', text, author = '', isMarkdown = false } = post
  const { body, teaser } = readText(
    text,
    {
      html,
      featured: plan.pictures.get(post.pictureNumber ?? ''),
      footnotes: post.footnotes ?? '',
      pictures: ({ ids, post: of = own, without = [] }) =>
        (ids.length > 0 || of === '' ? ids : (plan.picturesOf.get(of) ?? []))
          .filter((each) => !without.includes(each))
          .flatMap((each) => plan.pictures.get(each) ?? [])
          .filter(({ url }) => isPicture(pathOf(url))),
      shared: plan.shared,
      isMarkdown,
    },
    notes,
  )
  const status = statusOf(post, notes)
  const aliases = aliasesOf(post)
  const excerpt = plainLine(printable(post.excerpt ?? '', []))
  const byline =
    bylineOfAll(post.authors ?? [], plan) ||
    printable(plainWords(plan.authors.get(author) ?? author), [])
  const { customFields = [], enclosure = findEnclosure(customFields) } = post
  const linked = withNewLinks(
    withExternalLink(body, customFields),
    plan,
    notes,
    plan.paths.get(aliases[0] ?? ''),
  )
  const key = post.guid || post.address || ''
  return {
    id,
    ...(!globalKey.test(key) && { localKey: key }),
    origin: originOf(post),
    title: postTitle(plainLine(post.title), notes, () => plainWordsOf(text)),
    body: withEnclosure(linked, enclosure),
    summary: cut(excerpt || teaser, limits.summaryCharsMax),
    ...tagsOf(post, notes),
    slug,
    isSlugStated: (post.slug ?? '') !== '',
    status,
    kind: post.type === 'page' ? 'page' : 'post',
    author: bylineOf(byline),
    pinned: post.isSticky === true,
    commentsClosed: post.areCommentsClosed === true,
    ...dateOf(post, status, notes),
    ...knownToFeeds(feedIdOf(post, id, plan.site), isoOf(post.changed)),
    aliases,
    notes,
  }
}

/** Returns the post's id in the old feeds, or an empty string if it is unknown. */
function feedIdOf(post: OldPost, id: string, site: string): string {
  const { guid = '' } = post
  // A guid without a scheme was generated by an importer, and a duplicated post has the original's guid.
  const isOwn = /^[a-z][a-z\d+.-]*:/i.test(guid) && id === idAndSlugOf(post).id
  const made = post.feedId ?? (isOwn ? guid : '')
  if (site === '' && made.includes('{site}')) return ''
  const feedId = oneLine(
    made.replace(/&(?:amp|#0?38);/g, '&').replace('{site}', site.replace(/\/+$/, '')),
  )
  return feedId.length > limits.urlCharsMax ? '' : feedId
}

/** Co-Authors Plus and PublishPress name the authors by login, or by a guest's name. */
function bylineOfAll(authors: readonly OldTerm[], plan: PostPlan): string {
  const names = authors.map(({ name, slug = '' }) => {
    const known = plan.guests.get(slug) ?? plan.authors.get(name)
    return oneLine(printable(plainLine(known ?? (name || slug)), []))
  })
  return unique(names).join(', ')
}

/** Report labels for the non-public statuses that become drafts. */
const draftsNow: Readonly<Partial<Record<OldStatus, string>>> = {
  scheduled: 'scheduled posts (their date is kept)',
  'cut off': 'posts truncated in the feed',
  private: 'private posts',
  expired: 'expired posts',
  'waiting for review': 'posts pending review',
}

function statusOf(post: OldPost, notes: Note[]): 'draft' | 'published' {
  const { status = 'published' } = post
  const become = (what: string): 'draft' => draftNow(what, notes)
  if (post.hasPassword === true) return become('password-protected posts')
  if (status === 'published') {
    return post.isForMembers === true || hasPartForMembers(post.text)
      ? become('posts with members-only content')
      : 'published'
  }
  return status === 'draft' ? 'draft' : become(draftsNow[status] ?? 'posts with an unknown status')
}

/** Plugin taxonomies such as `product_cat` and `recipe-tags` also count as tags. */
export const isTag = ({ taxonomy = '' }: OldTerm): boolean =>
  /^$|(?:^|[_-])(?:cats?|category|categories|tags?)$/.test(taxonomy)

function tagsOf({ type = 'post', address = '', terms = [] }: OldPost, notes: Note[]): Tagged {
  for (const term of terms) {
    if (isTag(term)) continue
    const kind = `skipped: terms of other taxonomies: ${cut(term.taxonomy ?? '', 40)}`
    notes.push({ kind, text: cut(term.name, 200) })
  }
  const names = terms.filter(isTag).map(({ name, slug = '' }) => plainLine(name || slug))
  if (type === 'post' || type === 'page') return importTags(names, notes)
  const kind = `custom post types imported as posts: ${cut(type, 40)}`
  notes.push({ kind, text: 'its plugin fields were not imported' })
  // Tag `/recipes/soup/` with `recipes`, to replace the post type's archive page.
  return importTags([pathOf(address).split('/').at(-2) ?? type, ...names], notes)
}

/** The time of a post with the site's offset from UTC. */
export function offsetOf({ published }: OldPost): OffsetTime | undefined {
  const utc = isoIn(published?.utc, 'Z')
  const local = isoIn(published?.local, 'Z')
  if (utc === undefined || local === undefined) return undefined
  const ms = Date.parse(utc)
  return { ms, offsetMs: Date.parse(local) - ms }
}

const noDate = new Date(0).toISOString()

/** Without a date WordPress writes zeros, "-0001", or the first second of 1970. */
function isoIn(text: string | undefined, zone: '' | 'Z'): string | undefined {
  if (text === undefined || text === '' || /^0000|-0001/.test(text)) return undefined
  const iso = readDate(text + zone)?.iso
  return iso === undefined || iso < '0100' || iso === noDate ? undefined : iso
}

/** Returns the time in UTC, or undefined if only the local time is known. */
export const utcOf = (date: OldDate | undefined): string | undefined =>
  isoIn(date?.utc, 'Z') ?? isoIn(date?.zoned, '')

/** Like `toUtc`, but falls back to reading the local time as UTC. */
const isoOf = (date: OldDate | undefined): string | undefined =>
  utcOf(date) ?? isoIn(date?.local, '')

function dateOf(
  { published }: OldPost,
  status: 'draft' | 'published',
  notes: Note[],
): { readonly publishedAt: string | null; readonly dateSource: DateSource } {
  const stated = utcOf(published)
  if (stated !== undefined) return { publishedAt: stated, dateSource: 'stated' }
  if (status === 'draft') return { publishedAt: null, dateSource: 'none' }
  const local = isoOf(published)
  const kind = local === undefined ? 'posts without a date' : 'dates without a time zone'
  const text =
    local === undefined ? 'the date was set to 1 January 1970' : `${local} was read as UTC`
  notes.push({ kind, text })
  return { publishedAt: local ?? noDate, dateSource: 'stated' }
}

/** @param note - receives what was left out or changed. */
export function* readComments(
  comments: readonly OldComment[],
  post: Pick<SourcePost, 'id' | 'publishedAt'>,
  note: (note: Note) => void,
): Generator<SourceComment, void, undefined> {
  const kept = comments.filter((comment) => {
    const kind = whyLeftOut(comment)
    if (kind !== undefined) note({ kind, text: `comment ${comment.id ?? ''}` })
    return kind === undefined
  })
  const parents = parentsOf(kept, note)
  for (const comment of kept) {
    const { id = '', author, email = '', website = '', date, status } = comment
    const notes: Note[] = []
    const html = autop(printable(comment.text.trim(), notes))
    const body = commentBody(html, note)
    notes.forEach(note)
    if (body.trim() === '') {
      note({ kind: 'skipped: empty comments', text: `comment ${id}` })
      continue
    }
    const parent = parents.get(id)
    yield {
      id: derivedOf(post.id, comment),
      parent: parent === undefined ? null : derivedId('import', 'wxr-comment', post.id, parent),
      ...commentAuthor(author.trim(), email.trim(), website.trim()),
      body,
      status,
      createdAt: isoOf(date) ?? post.publishedAt ?? noDate,
    }
  }
}

function derivedOf(postId: string, { id = '', author, date, text }: OldComment): string {
  if (id !== '') return derivedId('import', 'wxr-comment', postId, id)
  const facts = [author.trim(), date?.local ?? '', text.trim()]
  return derivedId('import', 'wxr-comment', postId, '', ...facts)
}

function whyLeftOut({ type = '', isInTrash }: OldComment): string | undefined {
  if (type === 'pingback' || type === 'trackback') return 'skipped: pingbacks and trackbacks'
  // Shop plugins store comments as reviews.
  if (!/^(?:|comment|review)$/.test(type))
    return `skipped: unsupported comment types: ${cut(type, 40)}`
  return isInTrash === true ? 'skipped: comments in the trash' : undefined
}

/** Maps each comment id to its parent, dropping missing parents and cycles. */
function parentsOf(
  comments: readonly OldComment[],
  note: (note: Note) => void,
): ReadonlyMap<string, string> {
  const ids = new Set(comments.map(({ id = '' }) => id))
  const parents = new Map<string, string>()
  const top = new Map<string, string>()
  /** Finds the root of a comment's thread (union-find with path compression). */
  const end = (id: string): string => {
    let at = id
    for (let above = top.get(at); above !== undefined; above = top.get(at)) at = above
    for (let each = id; each !== at;) {
      const above = top.get(each) ?? at
      top.set(each, at)
      each = above
    }
    return at
  }
  for (const { id = '', parent = '' } of comments) {
    if (parent === '' || parent === '0' || id === '' || parents.has(id)) continue
    if (!ids.has(parent)) {
      note({ kind: 'replies to comments that were not imported', text: `comment ${id}` })
    } else if (end(parent) === id) {
      note({ kind: 'circular replies', text: `comment ${id}` })
    } else {
      parents.set(id, parent)
      top.set(id, parent)
    }
  }
  return parents
}
