/** Uses the Markdown parser directly, because `@codemirror/lang-markdown` also bundles HTML, CSS and JavaScript. */

import { defineLanguageFacet, ensureSyntaxTree, Language, syntaxTree } from '@codemirror/language'
import type { EditorState } from '@codemirror/state'
import { GFM, parser, type MarkdownConfig } from '@lezer/markdown'

type Tree = ReturnType<typeof syntaxTree>
export type SyntaxNode = Tree['topNode']

export interface TextRange {
  readonly from: number
  readonly to: number
}

const formulaCharsMax = 2_000
const parseMsMax = 500
const formula =
  /^(?:\$\$[^]+?\$\$|\$(?=\S)[^$\n`]*[^$\s\\`*[]\$(?!\d)|\\\([^]+?\\\)|\\\[\s[^]+?\\\]|\\begin\{([\w*]+)\}[^]+?\\end\{\1\})/

/** Without this, `$a*b*c$` would contain emphasis. */
const formulas: MarkdownConfig = {
  defineNodes: ['Formula'],
  parseInline: [
    {
      name: 'Formula',
      before: 'Escape',
      parse(context, next, from) {
        if (!'$\\'.includes(String.fromCharCode(next))) return -1
        const [source] = formula.exec(context.slice(from, from + formulaCharsMax)) ?? []
        return source ? context.addElement(context.elt('Formula', from, from + source.length)) : -1
      },
    },
  ],
}

export const markdownLanguage = new Language(
  defineLanguageFacet(),
  parser.configure([GFM, formulas]),
)

/** The syntax tree, parsed at least as far as `position`. */
export function parseUpTo(state: EditorState, position: number): Tree {
  const tree = syntaxTree(state)
  return tree.length >= position ? tree : (ensureSyntaxTree(state, position, parseMsMax) ?? tree)
}

/** The innermost node with a matching name that contains or touches `position`. */
export function findNode(
  state: EditorState,
  position: number,
  name: RegExp,
): SyntaxNode | undefined {
  const tree = parseUpTo(state, state.doc.lineAt(position).to)
  for (const side of [-1, 1] as const) {
    let node: SyntaxNode | null = tree.resolveInner(position, side)
    for (; node; node = node.parent) if (name.test(node.name)) return node
  }
  return undefined
}

/** The names of the nodes that contain inline content. */
export const textBlock = /^(?:Paragraph|Task|TableCell|\w+Heading\d)$/

export function isInCodeBlock(state: EditorState, position = state.selection.main.from): boolean {
  return findNode(state, position, /^(?:FencedCode|CodeBlock)$/) !== undefined
}

/** Also finds a formula that is not closed yet. */
function isInDisplayFormula(state: EditorState, position: number): boolean {
  const before = state.sliceDoc(Math.max(0, position - formulaCharsMax), position)
  const paragraph = before.slice(before.lastIndexOf('\n\n') + 1).replace(/`[^`]*`/g, '')
  const count = (pattern: RegExp): number => paragraph.match(pattern)?.length ?? 0
  if (count(/\\begin\{|^\\\[/gm) > count(/\\end\{|\\\]/g)) return true
  if (count(/\$\$/g) % 2 === 0) return false
  // Other dollar signs are text, as in "Price: $$".
  const opening = /^[ \t>]*\$\$ *$|\$\$.*[\\^_{=+]/m
  return opening.test(paragraph) || findNode(state, position, /^Formula$/) !== undefined
}

const sourceBlock = /^(?:FencedCode|\w+Block|Table|LinkReference|HorizontalRule)$/

/** Whether the position is in a block that is displayed and edited as source, such as code, HTML, a table or math. */
export function isInSourceBlock(state: EditorState, position: number): boolean {
  const { to, text } = state.doc.lineAt(position)
  // A heading's underline.
  if (/^(?:=+|--+)$/.test(text)) return true
  return findNode(state, to, sourceBlock) !== undefined || isInDisplayFormula(state, position)
}
