/** Runs the page's lexer on a part of a post. */

import { Lexer, Marked, type Links, type Token } from 'marked'

import { createFootnotes } from '../../../../content/markdown/markdown-extra.ts'
import { postSyntax } from '../../../../content/markdown/post-syntax.ts'
import { findFormulaEscapes } from '../../../../content/syntax/escape-formulas.ts'
import { applyEdits, type Edit } from '../../../../content/syntax/fences.ts'
import { containsTex, findFormulas } from '../../../../content/syntax/tex.ts'
import type { TextRange } from '../../editor/body-view.ts'

export type MathSetting = boolean | 'auto'

/** The link and footnote definitions, which apply to the whole post. */
export interface Definitions {
  readonly links: Links
  readonly footnotes: readonly string[]
}

/** Unicode noncharacters. A mask is as long as its source, so offsets stay valid. */
export const masks = { formula: '\ufdd0', literal: '\ufdd1', filler: '\ufdd2' }

export const hasMask = (text: string): boolean => text.includes(masks.filler)
export const mayContainFormula = (text: string): boolean => /\$|\\[()[\]ber]/.test(text)
export const isMathOn = (text: string, math: MathSetting): boolean =>
  math === 'auto' ? containsTex(text) : math

const createMask = (start: number, end: number, mask: string): Edit => [
  start,
  end,
  mask.padEnd(end - start, masks.filler),
]

/**
 * Returns a range of a post, with masks for what the page keeps from the lexer: formulas, and TeX that is shown as
 * typed. A formula can span paragraphs, so the whole post is searched.
 */
export function maskFormulas(text: string, { from, to }: TextRange, math: MathSetting): string {
  const part = text.slice(from, to).replaceAll('\r', ' ')
  if (!mayContainFormula(part)) return part
  const formulas = findFormulas(text, isMathOn(text, math))
    .filter(({ start, end }) => end > from && start < to)
    .map(({ start, end }) =>
      createMask(Math.max(start, from) - from, Math.min(end, to) - from, masks.formula),
    )
  const masked = applyEdits(part, formulas)
  const literals = findFormulaEscapes(masked).map(([start, end]) =>
    createMask(start, end, masks.literal),
  )
  return applyEdits(masked, literals)
}

/** @param known - the definitions in the rest of the post. */
export function lex(
  masked: string,
  known: Definitions | undefined,
): { readonly tokens: readonly Token[]; readonly definitions: Definitions } {
  const footnotes = createFootnotes()
  for (const label of known?.footnotes ?? []) footnotes.notes.set(label, [])
  const lexer = new Lexer(new Marked(...postSyntax(masked, footnotes)).defaults)
  const { links } = lexer.tokens
  const tokens = lexer.blockTokens(masked, lexer.tokens)
  // Added only now, because marked gives no token for a definition that it already has.
  Object.assign(links, known?.links)
  for (const queued of lexer.inlineQueue) lexer.inlineTokens(queued.src, queued.tokens)
  return { tokens, definitions: { links, footnotes: [...footnotes.notes.keys()] } }
}

/** @returns 0 if the source contains anything else. */
export function countLinkDefinitions(source: string): number {
  if (!/^\s*\[/.test(source)) return 0
  const tokens = lex(source, undefined).tokens.filter(({ type }) => type !== 'space')
  return tokens.every(({ type }) => type === 'def') ? tokens.length : 0
}

/** The labels that a block of link definitions defines, even if some of its lines are invalid. */
export const listLinkLabels = (source: string): string[] =>
  /^\s*\[/.test(source) ? Object.keys(lex(source, undefined).definitions.links) : []
