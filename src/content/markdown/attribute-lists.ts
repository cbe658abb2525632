import type { MarkedExtension, Token, Tokens } from 'marked'

import { escapeHtml } from '../../common/encoding/text.ts'
import { lineStart } from './extensions.ts'

export const blockAttributes: RegExp =
  /^ {0,3}\{(:[^{}\n]{0,500}|[ \t]*(?:[.#][\w-]|[\w-]+=["\d])[^{}\n]{0,500})\}[ \t]*(?:\n+|$)/
const spanAttributes = /^\{(?::[^{}\n]{0,500}|[ \t]*(?:[.#][\w-]|[\w-]+=)[^{}\n]{0,500})\}/
/** kramdown also drops attribute lists after plain text. */
const textAttributes =
  /^\{:[ \t]*(?:[.#][\w-]+|[\w-]+=(?:"[^"{}\n]*"|'[^'{}\n]*'))(?:[ \t][^{}\n]{0,500})?\}/
export const headingAttributes: RegExp =
  /(?<!\s)\s*\{(?::[^{}\n]{0,500}|[ \t]*[.#-][^{}\n]{0,500})\}\s*$/
const idPattern = /(?:^|[\s{:])#([^\s{}#.="'<>&]{1,200})/
const spans = new Set(['link', 'image', 'strong', 'em', 'codespan', 'del'])

/**
 * Attribute lists of kramdown, Hugo and others. Ids are kept. Other attributes belong to the old theme and are dropped.
 *
 *     ## A part {#my-id}          Text.              ![A](a.png){: .right }
 *                                 {: .lead #intro}
 */
export const attributeLists: MarkedExtension = {
  extensions: [
    {
      name: 'blockAttributes',
      level: 'block',
      start: (source) => lineStart(source, /\n {0,3}\{[^{}\n]{1,500}\}[ \t]*(?:\n|$)/),
      tokenizer(source) {
        const match = blockAttributes.exec(source)
        if (!match) return undefined
        return { type: 'blockAttributes', raw: match[0], id: idPattern.exec(match[1] ?? '')?.[1] }
      },
      renderer: () => '',
    },
    {
      name: 'spanAttributes',
      level: 'inline',
      start: (source) => {
        const at = source.indexOf('{')
        return at === -1 ? undefined : at
      },
      tokenizer(source, tokens) {
        if (this.lexer.state.inRawBlock) return undefined
        const match = (spans.has(tokens.at(-1)?.type ?? '') ? spanAttributes : textAttributes).exec(
          source,
        )
        return match ? { type: 'spanAttributes', raw: match[0] } : undefined
      },
      renderer: () => '',
    },
  ],
}

export function getExplicitId(heading: Tokens.Heading): string | undefined {
  return 'id' in heading && typeof heading.id === 'string' ? heading.id : undefined
}

/** Moves ids from attribute lists to the elements they belong to. */
export function applyAttributeIds(tokens: Token[]): void {
  for (const [at, token] of tokens.entries()) {
    if (token.type === 'heading') extractHeadingId(token as Tokens.Heading)
    if (token.type !== 'blockAttributes' || typeof token['id'] !== 'string') continue
    const before = tokens.slice(0, at).findLast(({ type }) => type !== 'space')
    if (before?.type === 'heading') Object.assign(before, { id: token['id'] })
    else if (before !== undefined) {
      const html = `<a id="${escapeHtml(token['id'])}"></a>`
      const anchor: Tokens.HTML = { type: 'html', raw: '', pre: false, block: true, text: html }
      tokens[at] = anchor
    }
  }
}

function extractHeadingId(heading: Tokens.Heading): void {
  const { tokens } = heading
  const attributes = tokens.at(-1)?.type === 'spanAttributes' ? tokens.pop() : undefined
  const explicitId = idPattern.exec(attributes?.raw ?? '')?.[1]
  if (explicitId !== undefined) Object.assign(heading, { id: explicitId })
  const last = tokens.at(-1)
  if (last?.type !== 'text') return
  const found = headingAttributes.exec(last.raw)
  if (found === null) return
  const id = idPattern.exec(found[0])?.[1]
  const label = last.raw.slice(0, found.index)
  Object.assign(last, { raw: label, text: label })
  if (id !== undefined) Object.assign(heading, { id })
}
