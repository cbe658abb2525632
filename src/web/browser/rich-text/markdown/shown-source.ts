/** The editor shows all of a source block. This finds the part that the page shows. */

import type { MarkedToken, Token } from 'marked'

import { escapeHtml } from '../../../../common/encoding/text.ts'
import { toReference } from './escapes.ts'
import { lex, maskFormulas } from './lex.ts'

/** Rewrites code spans and backslash escapes as HTML. */
const encodeLiterals = (markdown: string): string =>
  markdown.replace(/\\([!-/:-@[-`{-~])|`[^`]+`/g, (code, escaped?: string) =>
    escaped ? toReference(escaped) : escapeHtml(code),
  )

/** Omits what the page omits: surplus cells, link definitions, MDX lines and the written numbers of a list. */
function readTokens(tokens: readonly Token[] = []): string {
  const texts = tokens.flatMap((generic) => {
    const token = generic as MarkedToken
    if (['def', 'componentLine'].includes(token.type)) return []
    if (generic.type === 'blockquote' || generic.type === 'footnote')
      return readTokens(generic.tokens)
    if (token.type === 'table')
      return [token.header, ...token.rows].flat().map(({ text }) => encodeLiterals(text))
    if (token.type === 'list')
      return token.items.map(
        (item, index) =>
          (token.start === '' ? '' : `${token.start + index}. `) + readTokens(item.tokens),
      )
    if (token.type === 'code') return escapeHtml(token.text)
    return token.type === 'html' ? token.raw : encodeLiterals(token.raw)
  })
  return texts.join(' ')
}

/** @returns HTML. */
export function readSourceBlock(source: string): string {
  const masked = maskFormulas(source, { from: 0, to: source.length }, 'auto')
  const encoded = source.replace(/[\\|<\n]/g, (sign, at: number) =>
    masked[at] === sign ? sign : toReference(sign),
  )
  return readTokens(lex(encoded, undefined).tokens)
}
