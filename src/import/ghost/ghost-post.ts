/** Converts a post of a Ghost export. */

import type { Tagged } from '../../../buckets/tags.ts'
import { limits } from '../../kernel/limits.ts'
import { oneLine } from '../../kernel/text.ts'
import { knownToFeeds, type SourcePost } from '../source/import-source.ts'
import { draftNow, type Note } from '../text/notes.ts'
import { readDate } from '../text/dates.ts'
import { plainLine } from '../html/html-tree.ts'
import { bylineOf, cut, printable, postTitle, importTags } from '../text/plain-text.ts'
import type { GhostPost } from './ghost-export.ts'
import { readLexical } from './lexical.ts'
import { readMobiledoc } from './mobiledoc.ts'
import { escapeAttribute, imageHtml } from '../html/escape-html.ts'
import { type Piece } from './cards.ts'
import { stringOf, textsOfJson } from '../text/json-values.ts'
import { fromDialect } from '../text/dialects.ts'
import { textOfHtml } from '../html/post-html.ts'
import type { JsonObject } from '../../kernel/json.ts'

export function isPage({ fields }: GhostPost): boolean {
  return fields['type'] === 'page' || fields['page'] === 1 || fields['page'] === true
}

export function originOf({ fields }: GhostPost): string {
  const title = cut(oneLine(stringOf(fields['title'])), 60) || 'without a title'
  const slug = stringOf(fields['slug'])
  return slug === '' ? `"${title}"` : `"${title}" (${cut(slug, 60)})`
}

/** Before version 1 Ghost wrote epoch ms. */
export function ghostDate(value: unknown): string | undefined {
  if (typeof value === 'number') {
    return Number.isFinite(value) && Math.abs(value) < 8e15
      ? new Date(value).toISOString()
      : undefined
  }
  return typeof value === 'string' && value !== '' ? readDate(value)?.iso : undefined
}

export type GhostAddresses = Pick<SourcePost, 'id' | 'slug' | 'aliases'>

export function readGhostPost(
  post: GhostPost,
  { id, slug, aliases }: GhostAddresses,
  html: 'keep' | 'markdown',
): SourcePost {
  const { fields } = post
  const text = textsOfJson(fields)
  const notes: Note[] = []
  const status = statusOf(post, notes)
  const publishedAt = ghostDate(fields['published_at'])
  if (status === 'published' && publishedAt === undefined) {
    notes.push({ kind: 'posts without a date', text: 'its date is 1 January 1970' })
  }
  noteWhatStays(post, notes)
  return {
    id,
    origin: originOf(post),
    title: postTitle(stringOf(fields['title']), notes, () => plainLine(stringOf(fields['html']))),
    body: localAddresses(bodyOf(piecesOf(post, notes), html, notes)),
    summary: cut(oneLine(printable(text('custom_excerpt'), [])), limits.summaryCharsMax),
    ...tagsOf(post, notes),
    slug,
    isSlugStated: stringOf(fields['slug']) !== '',
    status,
    kind: isPage(post) ? 'page' : 'post',
    author: authorsOf(post),
    pinned: fields['featured'] === true || fields['featured'] === 1,
    publishedAt: publishedAt ?? (status === 'draft' ? null : new Date(0).toISOString()),
    dateSource: publishedAt === undefined && status === 'draft' ? 'none' : 'stated',
    // Until version 1 posts were numbered, and feeds had the other id.
    ...knownToFeeds(
      text(typeof fields['id'] === 'string' ? 'id' : 'uuid'),
      ghostDate(fields['updated_at']),
    ),
    aliases,
    notes,
  }
}

/** The editor's own format; where that cannot be read, the HTML that Ghost rendered. */
function piecesOf(post: GhostPost, notes: Note[]): readonly Piece[] {
  const { fields } = post
  const lexical = stringOf(fields['lexical'])
  const mobiledoc = stringOf(fields['mobiledoc'])
  const rendered = printable(stringOf(fields['html']), notes)
  const own =
    (lexical === '' ? undefined : readLexical(lexical, notes)) ??
    (mobiledoc === '' ? undefined : readMobiledoc(mobiledoc, notes))
  if (own === undefined && lexical + mobiledoc !== '') {
    const text = 'what the editor kept cannot be read; the page that Ghost made of it was taken'
    notes.push({ kind: 'texts that were taken from their HTML', text })
  }
  const markdown = stringOf(fields['markdown'])
  const isMarkdown = rendered === '' && markdown !== ''
  const other: Piece = isMarkdown
    ? { kind: 'markdown', text: markdown }
    : { kind: 'html', text: withoutMarks(rendered) }
  const pieces = own ?? [other]
  const clean = pieces.map(({ kind, text }): Piece => ({ kind, text: printable(text, notes) }))
  return [...featured(post, clean), ...clean]
}

/** `<!--kg-card-begin: html-->` and the like. */
const withoutMarks = (html: string): string => html.replace(/<!--[\s\S]*?-->/g, '')

/** The picture above the text, unless the text contains it. */
function featured({ fields, meta }: GhostPost, pieces: readonly Piece[]): readonly Piece[] {
  const source = stringOf(fields['feature_image']) || stringOf(fields['image'])
  if (source === '' || pieces.some(({ text }) => text.includes(escapeAttribute(source)))) return []
  const alt = stringOf(meta['feature_image_alt'])
  const caption = stringOf(meta['feature_image_caption'])
  const under = plainLine(caption) === '' ? '' : `<p><em>${caption}</em></p>`
  const text = `<p>${imageHtml(source, alt)}</p>${under}`
  return [{ kind: 'html', text }]
}

/** Ghost writes a placeholder for the site's address. */
function localAddresses(body: string): string {
  return body.replace(/(?:__GHOST_URL__|\\_\\_GHOST\\_URL\\_\\_)(?=\/)/g, '')
}

/** Visibility for posts of a site behind a password, which is a setting of the whole site. */
export const behindPassword = 'behind the password of the site'

function statusOf({ fields }: GhostPost, notes: Note[]): 'draft' | 'published' {
  const status = stringOf(fields['status']) || 'published'
  const visibility = stringOf(fields['visibility']) || 'public'
  const become = (what: string): 'draft' => draftNow(what, notes)
  if (status === 'draft') return 'draft'
  if (status === 'scheduled') return become('scheduled posts (their date is kept)')
  if (status === 'sent') return become('posts that were sent as letters only')
  if (status !== 'published') return become('posts of another status')
  if (visibility === behindPassword) return become('posts of a site that asked for its password')
  return visibility === 'public' ? 'published' : become('posts that only members could read')
}

function tagsOf({ tags }: GhostPost, notes: Note[]): Tagged {
  const isInternal = ({ name, visibility }: JsonObject): boolean =>
    visibility === 'internal' || stringOf(name).startsWith('#')
  if (tags.some(isInternal)) {
    const text = tags.filter(isInternal).map(nameOrSlug).join(', ').slice(0, 200)
    notes.push({ kind: 'internal tags, which are left out', text })
  }
  return importTags(tags.filter((tag) => !isInternal(tag)).map(nameOrSlug), notes)
}

const nameOrSlug = ({ name, slug }: JsonObject): string => stringOf(name) || stringOf(slug)

function authorsOf({ authors }: GhostPost): string {
  const names = authors.map((author) => oneLine(printable(nameOrSlug(author), [])))
  return bylineOf(names.filter((name) => name !== '').join(', '))
}

/** Notes fields that posts do not have here. */
function noteWhatStays({ fields }: GhostPost, notes: Note[]): void {
  const scripts = [fields['codeinjection_head'], fields['codeinjection_foot']]
  if (scripts.some((each) => stringOf(each).trim() !== '')) {
    notes.push({ kind: 'code injected into posts, which is left out', text: 'it had some' })
  }
  const canonical = stringOf(fields['canonical_url'])
  if (canonical !== '') {
    notes.push({ kind: 'canonical addresses, which are left out', text: canonical.slice(0, 200) })
  }
}

/** Markdown cards are written so. */
const dialect = { hasShortHeadings: true, hasHardBreaks: true, hasHighlights: true }

/** Joins adjacent pieces of HTML before converting them, as a list may extend over several. */
export function bodyOf(pieces: readonly Piece[], html: 'keep' | 'markdown', notes: Note[]): string {
  const joined: Piece[] = []
  for (const piece of pieces) {
    const last = joined.at(-1)
    if (piece.kind === 'html' && last?.kind === 'html') {
      joined[joined.length - 1] = { kind: 'html', text: `${last.text}\n${piece.text}` }
    } else joined.push(piece)
  }
  const blocks = joined.map(({ kind, text }) => {
    if (kind === 'markdown') return fromDialect(text.trim(), dialect)
    return textOfHtml(text, kind === 'own html' ? 'keep' : html, notes).trim()
  })
  const body = blocks.filter((block) => block !== '').join('\n\n')
  return body === '' ? '' : `${body}\n`
}
