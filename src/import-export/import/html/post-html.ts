/** Converts the HTML of imported posts and comments to bodies that the store accepts. */

import { limits } from '../../../common/limits.ts'
import type { Note } from '../text/notes.ts'
import { htmlToMarkdown } from './html-to-markdown.ts'
import { applyFallbacks } from './fallbacks.ts'
import { removeHiddenElements } from './hidden-elements.ts'
import { oneLine, isEmailAddress, normaliseWebUrl } from '../../../common/encoding/text.ts'
import type { CommentToImport } from '../../../store/blog/blog.ts'
import { htmlToLine } from './html-tree.ts'
import { escapeCode } from './escape-html.ts'
import { truncate, sanitizeText } from '../text/plain-text.ts'
import { replaceEnclosed } from '../../../content/syntax/fences.ts'

/** Converts a body to Markdown, unless `as` is `keep` or the HTML is nested too deeply. */
export function convertPostHtml(source: string, as: 'keep' | 'markdown', notes: Note[]): string {
  const html = removeHiddenElements(source, 'html', notes)
  if (as === 'keep') return htmlBlock(html)
  const markdown = html.length > limits.importTextCharsMax ? undefined : htmlToMarkdown(html)
  if (markdown !== undefined) return markdown === '' ? '' : `${markdown}\n`
  notes.push({
    kind: 'posts kept as HTML',
    text: 'the HTML is nested too deeply to convert to Markdown',
  })
  return htmlBlock(html)
}

/**
 * Makes HTML one block for Markdown: it begins with a block element, and contains no blank line, which would end it
 * (in code, these are character references). Drops `srcset`, whose files only the old site has, and gives galleries the
 * class that pages style.
 */
function htmlBlock(html: string): string {
  const isNested = html.includes('blocks-gallery-grid')
  const coded = replaceEnclosed(applyFallbacks(html), /<pre\b/gi, '</pre>', (inner, [tag]) => {
    return `${tag}${inner.replace(/\n(?=[ \t]*\n)/g, '&#10;')}</pre>`
  })
  const block = coded
    .replace(/<img\b[^<>]*>/gi, (tag) =>
      tag.replace(/\s(?:srcset|sizes)\s*=\s*(?:"[^"]*"|'[^']*')/gi, ''),
    )
    .replace(/<(?:figure|div|ul)\b[^<>]*>/gi, (tag) => withGalleryClass(tag, isNested))
    .replace(/\n(?:[ \t]*\n)+/g, '\n')
    .trim()
  if (block === '') return ''
  const beginsBlock =
    /^<(?:p|div|h[1-6]|ul|ol|dl|table|blockquote|figure|section|article|hr|details)[\s/>]/i
  return beginsBlock.test(block) ? `${block}\n` : `<div>\n${block}\n</div>\n`
}

/** @param isNested - the images are in a list within WordPress's gallery element. */
function withGalleryClass(tag: string, isNested: boolean): string {
  const [, classes = ''] = /\sclass\s*=\s*["']([^"']*)/i.exec(tag) ?? []
  const isGallery =
    /(?:^|\s)(?:blocks-gallery-grid|kg-gallery-row|gallery)(?=\s|$)/.test(classes) ||
    (!isNested && /(?:^|\s)wp-block-gallery(?=\s|$)/.test(classes))
  return isGallery ? `${/^<\w+/.exec(tag)?.[0] ?? ''} class="gallery">` : tag
}

/**
 * Drops an invalid email or website.
 * @param name - may contain HTML.
 */
export function commentAuthor(
  name: string,
  email: string,
  url: string,
): Pick<CommentToImport, 'author' | 'email' | 'url'> {
  const website = normaliseWebUrl(url) ?? ''
  return {
    author:
      truncate(oneLine(sanitizeText(htmlToLine(name), [])), limits.commentAuthorCharsMax) ||
      'Anonymous',
    email: isEmailAddress(email) && email.length <= limits.emailCharsMax ? email : '',
    url: website.length <= limits.urlCharsMax ? website : '',
  }
}

/** @returns Markdown, which is blank for an empty comment. */
export function commentBody(html: string, note: (note: Note) => void): string {
  const body = htmlToMarkdown(escapeCode(html), 'comment') ?? htmlToLine(html)
  const bytes = Buffer.from(body, 'utf8')
  if (bytes.length <= limits.commentBodyBytesMax) return body
  note({ kind: 'comments truncated', text: `${bytes.length} bytes` })
  const truncated = bytes.subarray(0, limits.commentBodyBytesMax - 8).toString('utf8')
  return `${truncated.replace(/(?<!\uFFFD)\uFFFD+$/, '')} …`
}
