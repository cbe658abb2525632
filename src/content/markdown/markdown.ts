/**
 * Renders the Markdown of posts and comments to sanitised HTML.
 *
 * Synchronous: `src/web/http/rendering/rendered-posts.ts` caches results and renders long texts in a worker.
 */

import { slug } from 'github-slugger'
import { LRUCache } from 'lru-cache'
import { Marked } from 'marked'

import { firstCharacters } from '../../../buckets/names.ts'
import { escapeFormulas } from '../syntax/escape-formulas.ts'
import { separator } from '../syntax/hidden-html.ts'
import { emptyMisreadComments, hasHiddenHtml } from '../syntax/hidden-parts.ts'
import { definesMacro } from '../syntax/tex.ts'
import { limits } from '../../common/limits.ts'
import { defaultMemory } from '../../common/memory-budget.ts'
import type { Rendering, RenderWarning } from '../syntax/render-result.ts'
import { escapeHtml, unescapeHtml, decodeUri } from '../../common/encoding/text.ts'
import { applyAttributeIds, getExplicitId } from './attribute-lists.ts'
import { autolinks } from './autolinks.ts'
import { renderPostCode } from './code-blocks.ts'
import { eastAsian } from './east-asian.ts'
import { hasDroppedFallback } from './embed-fallbacks.ts'
import { ifUsed } from './extensions.ts'
import { HiddenPartTracker } from './hidden-part-tracker.ts'
import { createFootnotes } from './markdown-extra.ts'
import { commentRules, postRenderers } from './marked-rules.ts'
import { MathPlaceholders } from './math/placeholders.ts'
import { withReadableMath } from './math/readable-math.ts'
import { postSyntax } from './post-syntax.ts'
import { sanitize } from './sanitize.ts'

/**
 * marked takes quadratic time in the number of delimiters. Above this count, posts are rendered in a worker and
 * comments as plain text.
 */
const renderInlineMarksMax = 1_500

/** Rendered posts are cached with their warnings. */
const warningsMax = 50
const warningCharsMax = 200

interface PostOptions {
  readonly math?: boolean
  /** Set to false if nobody reads the HTML, to save time. */
  readonly highlightsSyntax?: boolean
}

/** As `renderPost`, without the warnings. */
export function renderPostMarkdown(source: string, options?: PostOptions): string {
  return renderPost(source, options).html
}

/** Renders a post body. Headings start at h2, never skip a level, and have an id and a self-link. */
export function renderPost(
  source: string,
  { math = false, highlightsSyntax = true }: PostOptions = {},
): Rendering {
  const warnings = new Map<string, RenderWarning>()
  const warn = (warning: RenderWarning): void => {
    const start = firstCharacters(warning.source.trim(), warningCharsMax)
    if (warnings.size < warningsMax) warnings.set(start, { ...warning, source: start })
  }
  // defence: misread-comments
  const prepared = emptyMisreadComments(source)
  const formulas = new MathPlaceholders(prepared)
  const footnotes = createFootnotes()
  const legacyIds = new LegacyIds()
  const markdown = escapeFormulas(formulas.extract(math))
  const hidden = new HiddenPartTracker(formulas)
  const syntax = [...ifUsed(markdown, /\]:/, hidden.extension), ...postSyntax(markdown, footnotes)]
  const marked = new Marked(postRenderers, ...syntax, {
    extensions: [
      {
        name: 'componentLine',
        renderer({ raw }) {
          // A component without children showed something of its own.
          if (/\/>\s*$/.test(raw)) warn({ kind: 'element', source: raw })
          return hidden.renderComponent(raw)
        },
      },
    ],
    renderer: {
      code(token) {
        const { lang = '', text, raw, codeBlockStyle } = token
        if (codeBlockStyle !== 'indented' && !/(?:```|~~~)$/.test(raw.trim().slice(3)))
          warn({ kind: 'fence', source: raw, reason: 'the closing fence is missing' })
        if (!/^math(?:\s|$)/i.test(lang)) return renderPostCode(token, highlightsSyntax)
        return `<p>${formulas.add({ tex: text, source: text, isDisplay: true })}</p>\n`
      },
      heading(token) {
        const { tokens, depth } = token
        // Hidden text must not get into the id.
        const html = hidden.remove(this.parser.parseInline(tokens)).replaceAll(separator, '').trim()
        const text = formulas
          .restore(html)
          .replace(/<sup class="fn">(?:(?!<sup ).)*?<\/sup>|<[^>]*>|(<[^]*)/g, '$1')
        // Published anchors spell out other entities (`#cafeacute`), and links depend on them.
        const label = text.replace(/&(?:#\w+|amp|lt|gt|quot|apos|nbsp);/g, unescapeHtml)
        if (label.trim() === '' && !html.includes('<img')) return ''
        const generatedId = headingId(label)
        legacyIds.remember(generatedId, label)
        const id = escapeHtml(getExplicitId(token) ?? generatedId)
        // The heading text is the link's accessible name. Links cannot be nested.
        const linked = /<a[\s>]/.test(html) ? html : `<a class="self" href="#${id}">${html}</a>`
        return `<h${depth} id="${id}">${linked}</h${depth}>\n`
      },
    },
  })
  const tokens = marked.lexer(markdown)
  applyAttributeIds(tokens)
  const parser = new marked.Parser(marked.defaults)
  const html = footnotes.complete(marked.parser(tokens), parser, (part) => hidden.remove(part))
  const safe = sanitize(withReadableMath(html), 'post', {
    onRemove: (element, reason) =>
      warn({ kind: 'element', source: element, ...(reason !== undefined && { reason }) }),
    onHidden: () => hidden.record(),
  })
  const complete = formulas.render(repairFragmentLinks(legacyIds.addTo(safe)))
  for (const error of formulas.errors)
    warn({ kind: 'formula', source: error.source, reason: error.message })
  const wasFound = footnotes.hasUnused() || hidden.wasFound() || hasDroppedFallback(html)
  // marked discards some text before the tracker can see it, such as the excess cells of a table row.
  // defence: hidden-in-discarded-text
  const hasHiddenParts = wasFound || hasHiddenHtml(source)
  return { html: complete, warnings: [...warnings.values()], hasHiddenParts }
}

/** As `isHeavy`. With TeX macros, even a short post can use up the whole math budget. */
export function isHeavyPost(source: string): boolean {
  return isHeavy(source) || definesMacro(source)
}

/** Whether rendering may be slow. marked is quadratic in delimiters: 60 kB of `*a_` takes half a minute. */
export function isHeavy(source: string): boolean {
  if (source.length > limits.renderInlineCharsMax) return true
  return (source.match(/[*_~`[\]<>!]/g)?.length ?? 0) > renderInlineMarksMax
}

function plainComment(source: string): string {
  const paragraphs = source.split(/\n{2,}/).filter((each) => each.trim() !== '')
  return paragraphs
    .map((each) => `<p>${escapeHtml(each.trim()).replaceAll('\n', '<br />')}</p>\n`)
    .join('')
}

/**
 * Renders a comment with a Markdown subset and `nofollow` links. The input is untrusted, so a comment that may be slow
 * or fails to render is shown as plain text.
 */
export function renderCommentMarkdown(source: string): string {
  const cached = commentCache.get(source)
  if (cached !== undefined) return cached
  const html = renderComment(source)
  commentCache.set(source, html)
  return html
}

function createCommentCache(bytesMax: number): LRUCache<string, string> {
  return new LRUCache({
    maxSize: bytesMax,
    sizeCalculation: (html, source) => 2 * (html.length + source.length) + 256,
  })
}

/** Pages with many comments may be re-rendered every few seconds. All sites of a process share this cache. */
let commentCache = createCommentCache(defaultMemory.renderedComments)

export function resizeCommentCache(bytesMax: number): void {
  if (bytesMax !== commentCache.maxSize) commentCache = createCommentCache(bytesMax)
}

function renderComment(source: string): string {
  if (isHeavy(source)) return plainComment(source)
  try {
    const marked = new Marked(...commentRules(source), ...eastAsian(source), ...autolinks(source))
    return sanitize(marked.parse(escapeFormulas(source, 'comment'), { async: false }), 'comment')
  } catch {
    return plainComment(source)
  }
}

/** `C++ / Rust` becomes `c--rust`. `sanitize.ts` numbers duplicates. */
export function headingId(label: string): string {
  return slug(label.normalize('NFC').trim()) || 'section'
}

/** The legacy id format, which collapses consecutive spaces: `c-rust`. */
function toLegacyId(label: string): string {
  const id = label
    .normalize('NFC')
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}\s_-]/gu, '')
    .trim()
    .replace(/\s+/g, '-')
  return id === '' ? 'section' : id
}

class LegacyIds {
  /** Maps current ids to legacy ids where they differ. */
  readonly #legacy = new Map<string, string>()

  remember(id: string, label: string): void {
    const legacy = toLegacyId(label)
    if (legacy !== id) this.#legacy.set(id, legacy)
  }

  /**
   * Adds anchors for legacy ids that are not in use.
   * @param html - the output of `sanitize.ts`.
   */
  addTo(html: string): string {
    if (this.#legacy.size === 0) return html
    const taken = new Set([...html.matchAll(/ id="([^"]*)"/g)].map(([, id]) => id))
    return html.replace(/<h[1-6] id="([^"]*)">/g, (tag, id: string) => {
      const [, base = id, number = ''] = this.#legacy.has(id)
        ? []
        : (/^(.*?)(-\d+)$/.exec(id) ?? [])
      const legacy = this.#legacy.get(base)
      if (legacy === undefined || taken.has(legacy + number)) return tag
      taken.add(legacy + number)
      return `${tag}<span id="${legacy}${number}"></span>`
    })
  }
}

/**
 * Repairs fragment links that use another platform's heading ids:
 *
 *     [安装](#Git-安装)       matches "## Git 安装", whose id here is `git-安装`
 *     [Parts](#_2)            matches "## Parts" by its link text
 */
const heading = /<h[1-6] id="([^"]*)">(.*?)<\/h[1-6]>/gs
const link = /(<a (?:[^<>]*? )?href="#)([^"]+)("[^<>]*>)(.*?)(?=<\/a>)/gs

/** @param html - the output of `sanitize.ts`. */
function repairFragmentLinks(html: string): string {
  const ids = new Set(
    Array.from(html.matchAll(/ id="([^"]*)"/g), ([, id = '']) => unescapeHtml(id)),
  )
  const hasTarget = (fragment: string): boolean => ids.has(fragment) || ids.has(decodeUri(fragment))
  const areAllValid = [...html.matchAll(link)].every(([, , to = '']) => hasTarget(unescapeHtml(to)))
  if (areAllValid) return html
  const headings = new Map<string, string>()
  for (const [, id = '', label = ''] of html.matchAll(heading)) {
    for (const key of [toMatchKey(id), toMatchKey(stripTags(label))]) {
      if (!headings.has(key)) headings.set(key, id)
    }
  }
  return html.replace(link, (match, start: string, to: string, end: string, label: string) => {
    const fragment = unescapeHtml(to)
    if (hasTarget(fragment)) return match
    const id =
      headings.get(toMatchKey(decodeUri(fragment))) ?? headings.get(toMatchKey(stripTags(label)))
    return id === undefined ? match : start + id + end + label
  })
}

const stripTags = (html: string): string => unescapeHtml(html.replace(/<[^<>]*>/g, ''))

/** Keeps only letters and digits, and strips accents from Latin letters. */
const toMatchKey = (text: string): string =>
  text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/([a-z])\p{Mn}+/gu, '$1')
    .replace(/đ/g, 'd')
    .replace(/[^\p{L}\p{M}\p{N}]/gu, '') || text
