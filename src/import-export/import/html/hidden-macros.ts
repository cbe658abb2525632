/** Keeps the TeX macros of a hidden element, which is where sites with MathJax define them. */

import { applyEdits } from '../../../content/syntax/fences.ts'
import { definesMacro, findFormulas } from '../../../content/syntax/tex.ts'

const mathFence = /^[ \t]*```math[ \t]*\n([^`]*)```/gm
/** It would swallow the following lines once they are joined. */
const texComment = /(\\.)|%.*/g

/** @returns the formulas that define macros, on one line, and the rest of the text. */
export function splitMacros(source: string): Record<'macros' | 'rest', string> {
  const text = source.replace(mathFence, (_, tex: string) => `$$${tex}$$`)
  const formulas = findFormulas(text, true, []).filter(({ tex }) => definesMacro(tex))
  const lines = formulas.map(({ tex }) => tex.replace(texComment, '$1').replace(/\s+/g, ' '))
  return {
    macros: lines.map((tex) => `$$${tex}$$`).join(' '),
    rest: applyEdits(
      text,
      formulas.map(({ start, end }) => [start, end, '']),
    ),
  }
}

/** @param macros - escaped for HTML or Markdown. */
export const hideMacros = (macros: string): string => macros && `<span hidden>${macros}</span>`
