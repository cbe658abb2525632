/**
 * Extracts the text and URLs from a post's source.
 *
 * This deliberately shares no rules with the converters. It only removes markup, so syntax that it does not know counts as
 * content, and is reported if the conversion drops it.
 */

import type { OriginalPost } from '../source/import-source.ts'
import { applyEdits, replaceEnclosed } from '../../../content/syntax/fences.ts'
import { codeRanges } from '../../../content/syntax/markdown-code.ts'
import { readContent, type Content } from './html-content.ts'

export const templateTag: RegExp = /\{[{%](?:(?!\{[{%])[^]){0,2000}?[}%]\}/g
const shortcode = /\[\/?[a-z][\w-]*(?:[\s=][^[\]]{0,2000})?\]/gi
/** In Markdown, brackets without attributes are links or text. */
const shortcodeInMarkdown =
  /\[(?:\/[a-z][\w-]*|youtube[ =][^[\]]{0,200}|[a-z][\w-]* +[\w-]+=[^[\]]{0,2000})\](?!\()/g
const argument =
  /(?:(?<![\w-])([\w-]{1,40})(?:\s?=\s?|:\s|:(?=["'])))?(?:"([^"]*)"|'([^']*)'|([^\s"',()|]+))/g
const layoutParameter =
  /class|style|size|width|height|icon|align|layout|lines|options|command|poster|preview|thumb/i
const labelParameter = /^(?:alt|caption|title|text|content|author|label|summary)$/

/** A web URL, or the path of a media file. */
const isUrl = (value: string): boolean =>
  /^(?:https?:)?\/\/\S+$|^[^\n<>]{1,300}\.(?:png|jpe?g|gif|webp|avif|svg|mp[34]|m4[av]|og[gv]|wav|webm|mov|pdf)$/i.test(
    value,
  )

const isPhrase = (value: string): boolean =>
  /\p{L}{2}[,.:!?]?\s+\p{L}|[\u3040-\u9fff]{2}/u.test(value)

const linkHtml = (url: string): string => ` <a href="${url.replaceAll('"', '%22')}"> </a>`
/** Stands for a template tag. A URL that contains one cannot be compared literally. */
export const placeholder = '\uE020'

export function readSource({ text, syntax }: OriginalPost): Content {
  const escaped =
    syntax === 'markdown' ? escapeCode(text) : syntax === 'rest' ? stripRest(text) : text
  let tagArguments = ''
  const stripTag = (tag: string): string => {
    tagArguments += argumentsHtml(tag)
    return placeholder
  }
  const plain = replaceEnclosed(escaped, /<!--/g, '-->', () => ' ')
    .replace(/(data:[\w/+.-]{1,40};base64,)[\w+/=]+/g, '$1')
    .replace(/\sstyle=\{\{[^{}]{0,1000}\}\}/g, '')
    .replace(/\$latex[ =]/g, '$ ')
    .replace(templateTag, stripTag)
    .replace(syntax === 'html' ? shortcode : shortcodeInMarkdown, stripTag)
  const content = readContent(tagArguments + (syntax === 'markdown' ? stripMarkdown(plain) : plain))
  content.text = content.text.replace(/https?:\/\/[^\s<>"'`[\]\u3000-\uffff]*[\w/=]/g, (url) => {
    content.links.push(url)
    return '\n'
  })
  return content
}

/** The arguments of a tag that readers probably saw: URLs, labels and phrases. */
function argumentsHtml(tag: string): string {
  if (/^\W*(?:if|elsif|unless|for|assign|set|highlight)\b/.test(tag)) return ''
  const inner = tag.replace(/^\W{1,4}|[-/]?(?:[>%]?\}\}|%\}|\])$/g, '')
  return Array.from(inner.matchAll(argument), ([, name = '', double, single, bare]) => {
    const value = double ?? single ?? bare ?? ''
    if (layoutParameter.test(name)) return ''
    if (isUrl(value)) return linkHtml(value)
    const isText = isPhrase(value) || (bare === undefined && labelParameter.test(name))
    return isText ? `<p>${stripMarkdown(value)}</p>` : ''
  }).join('')
}

function escapeCode(markdown: string): string {
  return applyEdits(
    markdown,
    codeRanges(markdown, 'template').map(([start, end]) => {
      const code = markdown
        .slice(start, end)
        .replace(/^\s*(?:`{3,}|~~~)[^`\n]*\n|\{%-? *(?:end)?raw *-?%\}/g, '')
      // Reduce code to its words, so that its punctuation is not mistaken for markup later.
      const label = code.replace(/[!-/:-@[-`{-~]/g, ' ')
      return [start, end, `<code>${label}</code>`]
    }),
  )
}

/** Markdown syntax that contains letters or digits, and would otherwise count as text. */
const markdownSyntax = new RegExp(
  [
    /^(?:import|export) [^\n]*/, // MDX
    /\{\/\*[^*]{0,2000}\*\/\}/,
    /^[^\n]{0,200}\n\{:[^{}\n]{0,99}toc[^{}\n]{0,99}\}|\[\[?_?toc_?\]/, // table of contents
    /\{ ?(?:[:.#]|[\w-]{1,40}=)[^{}\n]{0,500}\}|\{:[^{}]{0,500}\}/, // attribute lists
    /^[ \t>]{0,40}(?:[-*] )?(?:\d{1,9}[.)]\s|\[x\]|(?::{3,9}|!!!|\?\?\?\+?|`{3,9}) ?[\w-]*|\[![\w-]{1,40}\])/, // lists, callouts
    /\[\^[^[\]\n]{1,99}\]|(?<=\])\[[^[\]]{1,200}\]/, // labels of footnotes and links
    /(?<!\w):[a-z\d_+-]{1,40}:(?!\w)/, // emoji
    /^\*\[[^\n]*| \^[\w-]{1,40}$|\|\d{1,4}(?:x\d{1,4})?(?=\])/, // abbreviations, block ids, image sizes
  ]
    .map(({ source }) => source)
    .join('|'),
  'gim',
)
const definition = /^[ \t>]{0,8}\[([^^[\]\n][^[\]\n]{0,200})\]:\s{0,9}<?([^\s<>]+)[^\n]*/gm
const destination =
  /\]\(\s{0,9}(?:<([^<>\n]*)>|((?:[^\s()]|\([^\s()]{0,200}\)| (?![ "'=]|\w+=)){1,2000}))(?:\s{1,9}(?:"([^\n]{0,1000}?)"|[^()\n]{0,200}))?\)/g

function stripMarkdown(markdown: string): string {
  const labels = new Set(markdown.toLowerCase().match(/(?<=\[)[^[\]]{1,200}(?=\](?!:))/g))
  return markdown
    // Only the first definition of a label that is in use has an effect.
    .replace(definition, (_, label: string, url: string) =>
      labels.delete(label.toLowerCase()) ? linkHtml(url) : '',
    )
    .replace(
      destination,
      (_, bracketed?: string, bare?: string, title?: string) =>
        linkHtml(bracketed ?? bare ?? '') + (title === undefined ? '' : `\n${title}\n`),
    )
    .replace(/!\[\[([^[\]|\n]{1,300})/g, (_, file: string) => (isUrl(file) ? linkHtml(file) : ''))
    .replace(/\[\[[^[\]|\n]{1,300}\|/g, '')
    .replace(/<(https?:\/\/[^\s<>]+)>/g, (_, url: string) => linkHtml(url))
    .replace(markdownSyntax, '\n')
}

function stripRest(rest: string): string {
  const text = rest
    // Comments, then metadata and options, link targets, directives, roles, footnote labels and list numbers.
    .replace(
      /^( {0,40})\.\.(?![^\n]*::| [_[]|[ \t]*\n[ \t]*\n)(?: [^\n]*)?(?:\n+\1[ \t][^\n]*)*$/gm,
      '',
    )
    .replace(/^[ \t]*:(?!(?:alt|caption|header):)[\w -]{1,40}:(?: [^\n]*)?$/gm, '')
    .replace(
      /^[ \t]*\.\. _[^\n]*|^[ \t]*\.\. (?:contents|code|code-block|sourcecode|highlight|raw|class|role|container|only) ?::[^\n]*/gm,
      '',
    )
    .replace(
      /:[\w:-]{1,40}:(?=`)|^[ \t]*:\w+:|\[[#\w-]{1,40}\]_|^\.\. \[[^\]\n]*\]|^[ \t]*\w{1,2}[.)] |\|[\w -]{1,40}\|/gm,
      ' ',
    )
  return text
    .replace(/<([^<>`]{1,2000})>(?=`(?!`))/g, (_, url: string) =>
      url.endsWith('_') ? '' : linkHtml(url.replace(/\s/g, '')),
    )
    .replace(/^[ \t]*\.\. +[\w:.+-]{1,40} ?::(.*)/gm, (_, value: string) =>
      isUrl(value.trim()) ? linkHtml(value.trim()) : value,
    )
}
