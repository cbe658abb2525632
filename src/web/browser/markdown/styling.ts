/** Styles the visible Markdown. `editor-text.css` defines the classes. */

import { syntaxTree } from '@codemirror/language'
import type { Extension, Range } from '@codemirror/state'
import {
  Decoration,
  ViewPlugin,
  type DecorationSet,
  type EditorView,
  type ViewUpdate,
} from '@codemirror/view'

import { hiddenSource } from './hidden-source.ts'
import { findSpans, type Format } from './inline-model.ts'
import type { SyntaxNode } from './language.ts'

const noSpellcheck = { spellcheck: 'false' }
const marker = Decoration.mark({ class: 'md-marker' })
const source = Decoration.mark({ class: 'md-source', attributes: noSpellcheck })

const formatStyles: Readonly<Record<Format['type'], Decoration>> = {
  em: Decoration.mark({ tagName: 'em' }),
  strong: Decoration.mark({ tagName: 'strong', class: 'md-strong' }),
  del: Decoration.mark({ tagName: 'del' }),
  u: Decoration.mark({ tagName: 'u' }),
  sub: Decoration.mark({ tagName: 'sub' }),
  sup: Decoration.mark({ tagName: 'sup' }),
  code: Decoration.mark({ class: 'md-code', attributes: noSpellcheck }),
  link: Decoration.mark({ class: 'md-link' }),
}

/** Keyed by the name of the syntax node. */
const inlineStyles: Readonly<Record<string, Decoration>> = {
  Formula: Decoration.mark({ attributes: noSpellcheck }),
  URL: source,
  HTMLTag: source,
  HorizontalRule: marker,
  TableDelimiter: marker,
}

const codeBlock = Decoration.line({ class: 'md-code-block', attributes: noSpellcheck })
const lineStyles: Readonly<Record<string, Decoration>> = {
  FencedCode: codeBlock,
  CodeBlock: codeBlock,
  Blockquote: Decoration.line({ class: 'md-quote' }),
  Table: Decoration.line({ class: 'md-table' }),
}

function getInlineStyle(node: SyntaxNode): Decoration | undefined {
  const { name, prevSibling } = node
  const isBareUrl = name === 'URL' && (prevSibling?.name !== 'LinkMark' || !prevSibling.prevSibling)
  if (isBareUrl || (name === 'Link' && node.getChild('LinkLabel'))) return formatStyles.link
  return name.endsWith('Mark') ? marker : inlineStyles[name]
}

function getLineStyle(name: string): Decoration | undefined {
  const level = /Heading(\d)$/.exec(name)?.[1]
  return level ? Decoration.line({ class: `md-heading md-h${level}` }) : lineStyles[name]
}

function decorate({ state, viewport }: EditorView): DecorationSet {
  const ranges: Range<Decoration>[] = findSpans(state, viewport).map(({ format, content }) =>
    formatStyles[format.type].range(content.from, content.to),
  )
  syntaxTree(state).iterate({
    from: viewport.from,
    to: viewport.to,
    enter({ name, from, to, node }) {
      const inlineStyle = getInlineStyle(node)
      if (inlineStyle && from < to) ranges.push(inlineStyle.range(from, to))
      const lineStyle = getLineStyle(name)
      let position = Math.max(from, viewport.from)
      while (lineStyle && position <= Math.min(to, viewport.to)) {
        const line = state.doc.lineAt(position)
        ranges.push(lineStyle.range(line.from))
        position = line.to + 1
      }
    },
  })
  return Decoration.set(ranges, true)
}

export const markdownStyling: Extension = [
  hiddenSource,
  ViewPlugin.define(
    (view) => ({
      decorations: decorate(view),
      update({ state, startState, viewportChanged }: ViewUpdate) {
        if (viewportChanged || state !== startState) this.decorations = decorate(view)
      },
    }),
    { decorations: ({ decorations }) => decorations },
  ),
]
