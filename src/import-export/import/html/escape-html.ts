/** Writes HTML: text, links, images and code. */

import { replaceEnclosed } from '../../../content/syntax/fences.ts'

/** Escapes text between tags. */
export function escapeText(text: string): string {
  return text.replace(/&/g, '&amp;').replace(/</g, '&lt;').replace(/>/g, '&gt;')
}

/** Escapes the value of an attribute in double quotes. */
export function escapeAttribute(value: string): string {
  return escapeText(value).replace(/"/g, '&quot;')
}

/** Renders a link. Without a URL it returns only the label; without a label it shows the URL. */
export const linkHtml = (url: string, label: string = ''): string =>
  url === ''
    ? escapeText(label)
    : `<a href="${escapeAttribute(url)}">${escapeText(label || url)}</a>`

/** Returns an empty string if there is no URL. */
export const imageHtml = (url: string, alt: string): string =>
  url === '' ? '' : `<img src="${escapeAttribute(url)}" alt="${escapeAttribute(alt)}">`

/** Renders a post's lead image in its own paragraph. */
export const leadImageHtml = (url: string, alt: string): string =>
  url === '' ? '' : `<p>${imageHtml(url, alt)}</p>\n\n`

/*
 * Escapes what looks like a tag within code: `List<String>`, `<?php`.
 *
 *     <pre lang="java">List<String> a;</pre>   ──▶   <pre lang="java">List&lt;String&gt; a;</pre>
 *
 * For plugins that highlight code (WP-Syntax, SyntaxHighlighter, Crayon) everything between their tags is code;
 * elsewhere known HTML tags stay tags. Idempotent.
 */

const opening = /<(pre|code)(\s[^<>]{0,2000})?>/gi
/** `lang="php" line="1"`, `class="brush: php"`, `class="lang:php decode:true"`. */
const pluginAttribute = /\s(?:lang|line|escaped)\s*=|\sclass\s*=\s*["'][^"']*(?:brush:|lang:)/i
const isEscaped = /&(?:lt|gt|amp|quot|#\d{1,7});/

export function escapeCode(html: string): string {
  return replaceEnclosed(html, opening, '</$1>', (inner, [tag, name = '', attributes = '']) => {
    const isRaw =
      pluginAttribute.test(attributes) && (inner.includes('<') || !isEscaped.test(inner))
    return `${tag}${isRaw ? escapeLiteral(inner) : escapeUnknownTags(inner)}</${name}>`
  })
}

/** Escapes brackets as well, so that code contains no shortcodes. */
function escapeLiteral(code: string): string {
  return escapeText(code).replace(/\[/g, '&#91;')
}

const knownTags = new Set(
  (
    'a abbr b bdi bdo big blockquote br center cite code del dfn div em font hr i img ins kbd li mark ol p pre q s ' +
    'samp small span strike strong sub sup table tbody td th thead time tr tt u ul var wbr'
  ).split(' '),
)

/** Escapes unknown tags. Case matters: `<Object>` is a type parameter, not an element. */
function escapeUnknownTags(code: string): string {
  return code.replace(/<(?:!--|\/?([a-z][a-z\d]*)(?=[\s/>])[^<>]*>)?/gi, (found, name?: string) => {
    const isTag =
      name !== undefined && !/^[A-Z][a-z]/.test(name) && knownTags.has(name.toLowerCase())
    return isTag || found === '<!--' ? found : `&lt;${found.slice(1)}`
  })
}

/** Escapes text and attribute values. `>` is left alone, to match posts imported with `--html keep`. */
export function escapeMinimal(text: string): string {
  return text.replace(/&/g, '&amp;').replace(/"/g, '&quot;').replace(/</g, '&lt;')
}

/**
 * Renders a table from HTML cells.
 * @param headRows - the number of header rows.
 */
export function tableHtml(rows: readonly (readonly string[])[], headRows: number): string {
  const lines = rows.map((row, at) => {
    const name = at < headRows ? 'th' : 'td'
    return `<tr>${row.map((cell) => `<${name}>${cell}</${name}>`).join('')}</tr>`
  })
  return `<table>${lines.join('')}</table>`
}

/** Wraps HTML in an element, unless it is empty. */
export const elementHtml = (name: string, inner: string): string =>
  inner === '' ? '' : `<${name}>${inner}</${name}>`
