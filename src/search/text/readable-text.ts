/** Strips markup, formulas and link URLs from Markdown, in linear time. */

import { applyEdits, replaceBlocks } from '../../content/syntax/fences.ts'
import { blockRanges, codeRanges, isInside } from '../../content/syntax/markdown-code.ts'
import { findFormulas } from '../../content/syntax/tex.ts'

const elements =
  'a|abbr|article|aside|audio|b|blockquote|body|br|button|caption|center|cite|code|col|dd|del|details|div|' +
  'dl|dt|em|figcaption|figure|font|footer|form|h[1-6]|header|hr|html|i|iframe|img|input|ins|kbd|li|main|' +
  'mark|nav|ol|p|picture|pre|q|s|samp|script|section|small|source|span|strike|strong|style|sub|summary|' +
  'sup|svg|table|tbody|td|tfoot|th|thead|time|tr|tt|u|ul|var|video'

/** Only known HTML elements: `Vec<String>` is text. */
const element = new RegExp(`</?(?:${elements})(?:\\s[^<>]*)?/?>`, 'gi')
const comment = /<!--[^<>]*-->/g
const link = /!?\[([^[\]\n]{0,1000})\]\([^()\n]*(?:\([^()\n]*\)[^()\n]*)*\)/g
const reference = /(?<![\p{L}\p{N}_])!?\[([^[\]\n]{1,1000})\] ?\[[^[\]\n]{0,200}\]/gu
const definition = /^ ?\[[^[\]\n]{1,200}\]: .*$/gm
/** Keys, signatures and embedded images. The lookbehind keeps this fast by matching only at the start of a run. */
const encoded = /(?<![A-Za-z0-9+/])[A-Za-z0-9+/]{40,}={0,2}/g
/** Whitespace other than a single space. */
const spaces = /(?:[^\S\n ]| (?=[^\S\n]))[^\S\n]*/g
const whitespace = /(?:[^\S ]| (?=\s))\s*/g
const escape = /\\([!-/:-@[-`{-~])/g
const fence = /^ ?(?:```|~~~).*$/gm
const noteMark = /(?:^ ?\[\^[^\]\s]{1,64}\]: ?|\[\^[^\]\s]{1,64}\])/gm
/** Footnote marks as imports write them: `<sup>[1](#note)</sup>`. */
const noteLink = /<sup(?:\s[^<>]{0,200})?>\[[^[\]\n]{0,20}\]\(#[^()\n]{0,200}\)<\/sup>/g
const attributes = /^ ?\{:[^{}\n]{0,500}\} ?$/gm
const headingAttributes = /^( ?#{1,6} [^{\n]{0,1000}) \{[:#.][^{}\n]{0,500}\} ?$/gm
const rule = /^[ :|-]{3,}$/gm
/** Marks at the beginning of a line, also GitHub's `> [!NOTE]`. */
const lineMark = /^ ?(?:#{1,6} |(?:> ?)+(?:\[!\w{1,20}\](?!\())?|[-*+] (?:\[[ xX]\] )?)/gm
const emphasis =
  /(?<![\p{L}\p{N}])[*_]{1,3}(?=[\p{L}\p{N}"“'(`])|(?<=[\p{L}\p{N}.,!?)"”'`])[*_]{1,3}(?![\p{L}\p{N}])/gu
const entities: Readonly<Record<string, string>> = {
  '&amp;': '&',
  '&lt;': '<',
  '&gt;': '>',
  '&quot;': '"',
  '&#39;': "'",
  '&#91;': '[',
  '&#93;': ']',
  '&nbsp;': ' ',
}

/** Marks that do not split a word, such as a soft hyphen. */
export const softBreaks: RegExp = /[\u00ad\u200b\u2060]|&shy;|&#173;|&#xad;|<wbr ?\/?>|<\/?sub>/gi

const mathFence = /(?:```|~~~) {0,4}math\s/
const scriptTags = ['script', 'style'].map((name) => ({
  opens: new RegExp(`(?<!\\\\)<${name}(?:\\s[^<>]*)?>`, 'gi'),
  closes: new RegExp(`</${name}\\s*>`, 'gi'),
}))
/** A formula such as `n + 1` is readable as it is. */
const plainFormula = /^[\p{L}\p{N} =<>+*/(),.'-]{1,40}$/u
const formulaText = /\\text(?:rm|it|bf)?\{([^\\{}$]{1,200})\}/g

function describeFormula(tex: string): string {
  if (plainFormula.test(tex)) return tex
  // As in `CO$_2$`.
  if (/^_\{?\d{1,3}\}?$/.test(tex)) return tex.replace(/\D/g, '')
  const words = Array.from(tex.matchAll(formulaText), ([, text = '']) => ` ${text} …`)
  return `…${words.join('')}`
}

/**
 * The steps before `readableText` that need the whole post, because a passage may begin inside a formula or code.
 *
 * @param hasMath - the post's `math` setting.
 */
export function prepareMarkdown(markdown: string, hasMath = false): string {
  const text = replaceFormulas(replaceMathFences(markdown), hasMath)
  return text.search(element) === -1 ? text : removeScripts(escapeCode(text))
}

/** HTML in code is text. */
function escapeCode(markdown: string): string {
  const code = codeRanges(markdown)
  return markdown.replace(element, (tag, at: number) =>
    isInside(code, at) ? `&lt;${tag.slice(1)}` : tag,
  )
}

/** Replaces each formula with an ellipsis, keeping the words in `\text{}`. */
function replaceFormulas(markdown: string, hasMath: boolean): string {
  let text = ''
  let at = 0
  for (const { start, end, tex } of findFormulas(markdown, hasMath)) {
    text += markdown.slice(at, start) + describeFormula(tex)
    at = end
  }
  return text + markdown.slice(at)
}

function replaceMathFences(markdown: string): string {
  if (!markdown.includes('math') || !mathFence.test(markdown)) return markdown
  return applyEdits(
    markdown,
    blockRanges(markdown, 'fenced').map(([start, end]) => {
      const code = markdown.slice(start, end)
      return [start, end, /^[`~]+ *math\s/.test(code) ? describeFormula(code) : undefined]
    }),
  )
}

/** The page shows neither scripts nor style sheets. */
function removeScripts(markdown: string): string {
  return scriptTags.reduce((text, tags) => replaceBlocks(text, tags, [], () => ' '), markdown)
}

/** @returns one line. */
export function readableText(markdown: string): string {
  return markdown
    .replace(softBreaks, '')
    .replace(spaces, ' ')
    .replace(comment, ' ')
    .replace(encoded, ' ')
    .replace(noteLink, '')
    .replace(element, ' ')
    .replace(noteMark, '')
    .replace(attributes, '')
    .replace(headingAttributes, '$1')
    .replace(definition, '')
    .replace(fence, '')
    .replace(rule, '')
    .replace(lineMark, '')
    .replace(link, '$1')
    .replace(reference, '$1')
    .replace(emphasis, '')
    .replace(escape, '$1')
    .replace(/`+/g, '')
    .replace(/~~|\*\*|\|/g, ' ')
    .replace(/&(?:amp|lt|gt|quot|#39|#9[13]|nbsp);/g, (name) => entities[name] ?? name)
    .replace(whitespace, ' ')
    .trim()
}
