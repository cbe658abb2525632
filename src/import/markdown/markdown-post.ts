/**
 * Converts one Markdown file to a post, or reports why it cannot be imported.
 *
 * `dateSource` and `notes` record anything guessed or skipped. See `images.ts` for images, `markdown-source.ts` for
 * unique slugs and `../run/import-run.ts` for saving.
 */

import { limits } from '../../kernel/limits.ts'
import {
  knownToFeeds,
  type OriginalPost,
  type SourcePost,
  type Undecoded,
} from '../source/import-source.ts'
import type { Note } from '../text/notes.ts'
import { codeBlock } from '../html/escape-markdown.ts'
import { withShownInstead } from '../html/shown-instead.ts'
import { findEnclosure, withEnclosure, withExternalLink } from '../text/attachments.ts'
import { isPicture } from '../text/links.ts'
import { oneLine } from '../../kernel/text.ts'
import { bylineOf, cut, postTitle, printable, titleLine, importTags } from '../text/plain-text.ts'
import { slugify } from '../../../buckets/names.ts'
import { addressesOf, saysNothing, statedAddress, titleOfFile } from '../front-matter/addresses.ts'
import { readFrontMatter } from '../front-matter/front-matter.ts'
import type { FrontMatter, HeadTable } from '../front-matter/head-values.ts'
import { withoutCells } from './notebook.ts'
import { withCodeLanguages, withCodeTitles } from './code-blocks.ts'
import { fromDialect } from '../text/dialects.ts'
import { withAlerts } from './note-boxes.ts'
import { withMarkdownInHtml } from '../text/whole-blocks.ts'
import { leadPictureOf, type LeadPicture } from './pictures.ts'
import { hasJsx, withoutComponents } from './mdx.ts'
import { authorOf, flattenFields, tagsOf, isYes, headWith } from '../front-matter/names.ts'
import { isRest, markdownOfRest } from '../rest/rest-to-markdown.ts'
import { flagsInHead, statusOf } from '../front-matter/publication.ts'
import { isContents, leftOut, type ClassifiedText, type Site } from '../sites/site.ts'
import { LiquidScope } from './liquid.ts'
import { fromPandoc } from './pandoc.ts'
import { withoutTemplateTags, anyTag, type TemplateOptions } from './template-tags.ts'
import { changeOf, dateOfText, type DateHabits } from '../front-matter/text-date.ts'
import { isHtmlName, isMarkdownName } from '../source/text-names.ts'
import { tagsInNote, withoutMarksOfNotes, withoutWikiLinks } from './file-links.ts'
import { derivedId } from '../../kernel/ids.ts'
import { replaceBlocks, codeRanges, fencedRanges, isInside } from '../text/fences.ts'
import type { BlockTags } from '../text/fences.ts'
import { htmlToMarkdown } from '../html/html-to-markdown.ts'
import { escapeText } from '../html/escape-html.ts'
import { withoutLeftShortcodes } from './theme-tags.ts'
import { plainWords } from '../html/html-tree.ts'
import type { FileTimes } from '../source/source-folder.ts'

export interface SourceText extends FileTimes, DateHabits {
  /** Relative to the imported folder, with `/` separators. */
  readonly path: string
  readonly text: string
  /** The current time in epoch ms, used to detect scheduled and expired posts. */
  readonly nowMs: number
}

export interface MarkdownPost {
  readonly kind: 'post'
  readonly post: SourcePost
  readonly original: OriginalPost
  /** True if neither the front matter nor the file name provides a slug. */
  readonly isSlugOfTitle: boolean
  /** Inserted above the body if the image file exists. */
  readonly picture: LeadPicture | undefined
  /** The URL on the old site. Undefined if it is unknown or already among the aliases. */
  readonly oldAddress: string | undefined
  /** Set where it is not the site's default language. */
  readonly language: string | undefined
}

export type ReadPost =
  | MarkdownPost
  | ({ readonly kind: 'odd'; readonly reason: string } & Undecoded)
  /** The file is not a post. `reason` is one of `skipReasons`. */
  | { readonly kind: 'left out'; readonly reason: string }

const noHead: HeadTable = new Map()

/** @param site - the recognised site that the file belongs to. */
export function readMarkdownPost(source: SourceText, site?: Site): ReadPost {
  const notes: Note[] = []
  const { path } = source
  const whole = printable(source.text.replace(/^\uFEFF/, ''), notes)
  const isRestFile = isRest(path, whole)
  const text = isRestFile ? markdownOfRest(whole) : whole
  const read = site?.readHead?.(text, path) ?? readFrontMatter(text)
  if (read.kind === 'none' && !isMarkdownName(path))
    return { kind: 'left out', reason: leftOut.headless }
  if (read.kind === 'broken' && read.isTooMuch) return { kind: 'odd', reason: read.reason }
  const { head: own, body } = headAndBody(read, notes)
  if (isContents(path, body)) return { kind: 'left out', reason: leftOut.contents }
  if (isOfPlugin(own ?? noHead)) return { kind: 'left out', reason: leftOut.drawings }
  const placed = site?.place({ path, head: own, body }) ?? {
    head: own ?? noHead,
    kind: 'post',
    path,
  }
  if (typeof placed === 'string') return { kind: 'left out', reason: placed }
  if (text.trim() === '') return { kind: 'odd', reason: 'the file is empty' }
  const evaluated = evaluateSource(path, placed.head, body, notes, site)
  const fields = flattenFields(own ?? noHead)
  const original: OriginalPost = isRestFile
    ? { text: whole, syntax: 'rest', fields }
    : { text: evaluated, syntax: isHtmlName(path) ? 'html' : 'markdown', fields }
  return { ...postOfText(source, placed, evaluated, site, notes), original }
}

function postOfText(
  source: SourceText,
  placed: ClassifiedText,
  text: string,
  site: Site | undefined,
  notes: Note[],
): Omit<MarkdownPost, 'original'> {
  const { head, path, language } = placed
  const plain = markdownOf({ path: source.path, head, body: text }, notes, site)
  const titled = titleOf(head, plain) ?? untitled(path, plain, notes)
  const title = titleLine(titled.title, notes)
  const status = statusOf(head, source.path, source.nowMs, notes)
  const addresses = addressesOf(head, path)
  const id = idOfPath(source.path)
  const { publishedAt, dateSource, written } = dateOfText(head, path, status, source, notes)
  const kind = isPage(head) ? 'page' : placed.kind
  const byline = authorOf(head)
  const siteAuthor = byline === '' && kind === 'post' ? plainWords(site?.author ?? '') : ''
  const stated = { title, slug: addresses.isStated ? addresses.slug : '', written }
  const address = addresses.isWhole ? statedAddress(head) : (placed.address?.(stated) ?? '')
  const day = (written ?? publishedAt ?? '').slice(0, 10)
  // Blog-to-Markdown converters record the post's feed id as `guid`.
  const guid = head.get('guid') ?? (status === 'published' ? site?.feedIdAt?.(address, day) : '')
  const feedId = typeof guid === 'string' && guid.length <= limits.urlCharsMax ? oneLine(guid) : ''
  const fields = flattenFields(head)
  const ownTags = site?.isVault === true ? tagsInNote(text) : []
  return {
    kind: 'post',
    post: {
      id,
      origin: source.path,
      title,
      body: withExternalLink(withEnclosure(titled.body, findEnclosure(fields)), fields),
      summary: summaryOf(head, notes),
      ...importTags([...tagsOf(head), ...ownTags, language ?? ''], notes),
      slug: addresses.slug || slugify(title) || id.toLowerCase(),
      isSlugStated: addresses.isStated,
      status,
      ...flagsInHead(head),
      kind,
      author: bylineOf(byline || siteAuthor),
      ...(siteAuthor === '' ? {} : { isAuthorOfSite: true }),
      publishedAt,
      dateSource,
      ...knownToFeeds(feedId, changeOf(head, source)),
      aliases: addresses.aliases.slice(0, limits.aliasesMax),
      notes,
    },
    isSlugOfTitle: addresses.slug === '',
    picture: leadPictureOf(head, titled.body),
    oldAddress: addresses.isWhole ? undefined : address,
    language,
  }
}

/** Obsidian plugins such as Excalidraw and Kanban store their data in notes. */
const isOfPlugin = (head: HeadTable): boolean =>
  [...head.keys()].some((name) => /^[\w-]+-plugin$|^tldraw-file$/.test(name))

/** Unreadable front matter may have marked the post as private, so the post becomes a draft that starts with it. */
function headAndBody(read: FrontMatter, notes: Note[]): { head?: HeadTable; body: string } {
  if (read.kind === 'none') return read
  if (read.kind === 'head') {
    const kind = 'invalid YAML lines in front matter, read literally'
    for (const line of read.odd ?? []) notes.push({ kind, text: cut(oneLine(line), 100) })
    return read
  }
  notes.push({ kind: 'posts with unreadable front matter, imported as drafts', text: read.reason })
  const [, line = ''] = /\btitle["']?[ \t]*[:=][ \t]*([^\n]{1,1000})/i.exec(read.source) ?? []
  const title = line.replace(/[,;\s]+$/, '').replace(/^(["'`])(.*)\1$/, '$2')
  return {
    head: headWith({ title, draft: 'true' }),
    body: `${codeBlock(read.source.trim(), '')}\n\n${read.body}`,
  }
}

const isPandocFile = (path: string, site: Site | undefined): boolean =>
  /\.(?:qmd|rmd|rmarkdown)$/i.test(path) || site?.isPandoc === true

/** The part of a source that reached readers: without template comments and hidden code cells, and with Liquid evaluated. */
function evaluateSource(
  path: string,
  head: HeadTable,
  body: string,
  notes: Note[],
  site: Site | undefined,
): string {
  const text = withoutRemarks(body, site?.isVault === true)
  if (isPandocFile(path, site) && !isHtmlName(path)) return withoutCells(text, head, notes)
  if (site?.isLiquid !== true || !/\{[{%]/.test(text)) return text
  return new LiquidScope({ page: head, site: site.values ?? noHead }).render(text)
}

function markdownOf(
  { path, head, body }: { path: string; head: HeadTable; body: string },
  notes: Note[],
  site: Site | undefined,
): string {
  const isVault = site?.isVault === true
  const hasWikiLinks = isVault || site?.hasWikiLinks === true
  const isLiquid = site?.isLiquid === true
  const tags = {
    isLiquid,
    hasTags: isLiquid || site?.hasTags === true,
    values: { page: head, site: site?.values ?? noHead },
  }
  const seen = withShownInstead(body, isHtmlName(path) ? [] : codeRanges(body))
  const isHtml = isHtmlName(path) || (!isMarkdownName(path) && isAllTags(seen))
  const content = withoutLeftShortcodes(seen, isHtml)
  if (isHtml) return markdownOfHtml(content, notes, tags)
  const isPandoc = isPandocFile(path, site)
  const shown = isPandoc ? fromPandoc(content) : content
  const isMdx = /\.mdx$/i.test(path) || hasJsx(shown)
  const bare = isMdx ? withoutComponents(shown, notes) : shown
  const plain = isMdx || isPandoc ? withMarkdownInHtml(bare) : bare
  // For other sites, `file-links.ts` later converts the wiki links that match a post.
  const linked = withoutWikiLinks(
    isVault ? withoutMarksOfNotes(plain) : plain,
    hasWikiLinks ? undefined : isPicture,
  )
  const tagless = withoutTemplateTags(linked, notes, { ...tags, hasBoxes: true })
  return fromDialect(withAlerts(withCodeTitles(withCodeLanguages(tagless))), site?.dialect)
}

/** Whether every paragraph starts with a tag, as in the output of an HTML editor. */
const isAllTags = (text: string): boolean =>
  text
    .trim()
    .split(/\n\s*\n/)
    .every((part) => /^\s*<[a-z][a-z\d]*[\s/>]/i.test(part))

interface Titled {
  readonly title: string
  readonly body: string
}

function titleOf(head: HeadTable, body: string): Titled | undefined {
  const stated = head.get('title')
  const heading = firstHeading(body)
  const title = typeof stated === 'string' ? plainWords(stated) : ''
  if (title === '') return heading
  // Many posts repeat their title as a heading, for themes that do not show it.
  return heading?.title === title ? heading : { title, body }
}

/** A post without a title is named after its file, as in note-taking apps. */
function untitled(path: string, body: string, notes: Note[]): Titled {
  const title = titleOfFile(path) || 'Untitled'
  if (saysNothing(title)) {
    const heading = openingHeading(body)
    if (heading !== undefined) return heading
    const words = (): string =>
      plainWords(body.replace(/!?\[([^[\]]*)\]\([^()]*\)/g, '$1').replace(/[*_`#>]/g, ''))
    return { title: postTitle('', notes, words), body }
  }
  notes.push({ kind: 'titles derived from file names', text: `the title is now "${title}"` })
  return { title, body }
}

function summaryOf(head: HeadTable, notes: Note[]): string {
  for (const name of [
    'summary',
    'description',
    'excerpt',
    'abstract',
    'lead',
    'teaser',
    'subtitle',
    'subhead',
  ]) {
    const value = head.get(name)
    if (typeof value !== 'string') continue
    const text = plainWords(value)
    if (Array.from(text).length > limits.summaryCharsMax) {
      notes.push({ kind: 'summaries shortened', text: `the ${name} was shortened` })
    }
    return cut(text, limits.summaryCharsMax)
  }
  return ''
}

function isPage(head: HeadTable): boolean {
  // Bear has `is_page: true`.
  return head.get('kind') === 'page' || head.get('type') === 'page' || isYes(head.get('is_page'))
}

/** Hashes a path into a ULID, so that a repeated import finds the post. NFC and NFD paths give the same id. */
export function idOfPath(path: string): string {
  return derivedId('import', 'markdown', path.normalize('NFC'))
}

const remarks: readonly BlockTags[] = [
  { opens: /\{%-?\s*comment\b[^%{}]{0,200}%\}/g, closes: /\{%-?\s*endcomment\s*-?%\}/g },
  { opens: /\{\{[<%]\s*comment\s*[>%]\}\}/g, closes: /\{\{[<%]\s*\/\s*comment\s*[>%]\}\}/g },
  { opens: /\{\{-?\/\*/g, closes: /\*\/-?\}\}/g },
  { opens: /\{#(?=\s)/g, closes: /#\}/g },
  { opens: /\{::comment\}/g, closes: /\{:\/(?:comment)?\}/g },
]
const obsidianRemark: BlockTags = { opens: /%%/g, closes: /%%/g }

/**
 * Removes comments of template languages, which never reached readers and which Markdown would show.
 *
 *     {% comment %} … {% endcomment %}     Liquid (Jekyll, Eleventy)
 *     {{< comment >}} … {{< /comment >}}   Hugo; {{/* … *}}, too
 *     {# … #}                              Zola, Nunjucks, Jinja
 *     {::comment} … {:/comment}            kramdown
 *     %% … %%                              Obsidian
 *
 * Linear in the length of the text. Within code they stay.
 *
 * @param isVault - an Obsidian vault: only there `%%` marks a comment.
 */
function withoutRemarks(text: string, isVault: boolean): string {
  const all = isVault ? [...remarks, obsidianRemark] : remarks
  return all.reduce(
    (rest, tags) =>
      rest.search(tags.opens) < 0 ? rest : replaceBlocks(rest, tags, codeRanges(rest), () => ''),
    text,
  )
}

/**
 * Finds the first level-1 heading (`# Title`, setext or `<h1>`). If there is one, a level-2 heading that opens the body
 * takes precedence.
 */
function firstHeading(text: string): Titled | undefined {
  const fences = fencedRanges(text)
  const heading =
    /^ {0,3}#[ \t]+(\S.*?)(?:[ \t]+#+)?[ \t]*$|^ {0,3}(\S[^\n]*)\n {0,3}=+[ \t]*$|<h1\b[^>\n]{0,300}>([^\n]{0,500}?)<\/h1>/gim
  for (const found of text.matchAll(heading)) {
    if (isInside(fences, found.index)) continue
    const title = openingHeading(text) ?? titleAt(found, text)
    if (title !== undefined) return title
  }
  return undefined
}

/** A heading of level 2 that begins the text. */
function openingHeading(text: string): Titled | undefined {
  const found = /^\s*##[ \t]+(\S.*)/.exec(text)
  return found === null ? undefined : titleAt(found, text)
}

function titleAt(found: RegExpExecArray, text: string): Titled | undefined {
  const title = plainWords(withoutMarkup(found[1] ?? found[2] ?? found[3] ?? ''))
  if (title === '') return undefined
  // Remove an opening heading, because the page already shows the title.
  const isOpening = text.slice(0, found.index).trim() === ''
  const rest = isOpening ? text.slice(found.index + found[0].length).replace(/^\s*\n/, '') : text
  return { title, body: rest }
}

/** Removes Markdown and tags from a heading; links and pictures become their text. */
function withoutMarkup(markdown: string): string {
  return markdown
    .replace(/!?\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/!?\[([^\]]*)\]\[[^\]]*\]/g, '$1')
    .replace(/<\/?[a-z][^>]*>/gi, '')
    .replace(/(\*\*|__|~~)(.+?)\1/g, '$2')
    .replace(/(?<![\w\\])([*_])(?=\S)(.+?)(?<=\S)\1(?!\w)/g, '$2')
    .replace(/`+([^`]+)`+/g, '$1')
    .replace(/\\([\\`*_{}[\]()#+\-.!<>~|])/g, '$1')
    .replace(/[ \t]*\{#[\w-]+\}$/, '')
    .replace(/\s+/g, ' ')
    .trim()
}

/* Converts HTML files with front matter, such as Jekyll's importer writes, to Markdown. */

/** Code blocks of Jekyll and Hexo. */
const codeTags = {
  opens: /\{%-?\s*(?:highlight|codeblock|code)\b([^%{}]{0,300})%\}/g,
  closes: /\{%-?\s*end(?:highlight|codeblock|code)\s*-?%\}/g,
}

function markdownOfHtml(html: string, notes: Note[], options: TemplateOptions): string {
  // Only check the start: further down, these tags would be part of an HTML example.
  const isDocument = /^\s*<(?:!doctype|html|head|body)\b/i.test(html)
  const body = isDocument ? /<body\b[^>]{0,1000}>([^]*?)(?:<\/body>|$)/i.exec(html) : null
  const inner = body?.[1] ?? html
  const plain = replaceBlocks(inner, codeTags, [], ([, info = ''], code) => codeOf(info, code))
  const tags: string[] = []
  const named = plain.replace(anyTag, (tag, ...[, , , at]: (string | number)[]) => {
    const name = `${mark}${tags.push(tag)}z`
    const isAlone = /(?:^|\n)[ \t]*$/.test(plain.slice(0, Number(at)))
    return isAlone ? `<p>${name}</p>` : name
  })
  const text = htmlToMarkdown(named) ?? named
  const tagged = text.replace(marked, (_, number: string) => tags[Number(number) - 1] ?? '')
  return withoutTemplateTags(tagged, notes, options)
}

/** Replaces a template tag while the surrounding HTML is converted to Markdown. */
const mark = 'tagoftemplatex'
const marked = new RegExp(`${mark}(\\d+)z`, 'g')

function codeOf(info: string, code: string): string {
  const language = /(?:lang:)?([\w+#.-]{1,40})/.exec(info)?.[1] ?? ''
  // Template tags inside code are literal.
  const escaped = escapeText(code.replace(/^[ \t]*\n/, '')).replace(/\{(?=[{%])/g, '&#123;')
  return `<pre><code class="language-${language}">${escaped}</code></pre>`
}
