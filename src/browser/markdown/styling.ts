/** Styles the visible Markdown and previews its images. `editor-text.css` defines the classes. */

import { syntaxTree } from '@codemirror/language'
import type { Extension, Range } from '@codemirror/state'
import {
  Decoration,
  ViewPlugin,
  WidgetType,
  type DecorationSet,
  type EditorView,
  type ViewUpdate,
} from '@codemirror/view'

import { createElement } from '../shared/dom.ts'
import { hideMarks } from './hidden-marks.ts'
import { markdownLanguage } from './language.ts'
import { hasPreview } from './syntax.ts'

const noSpellcheck = { spellcheck: 'false' }
const marker = Decoration.mark({ class: 'md-marker' })
const source = Decoration.mark({ class: 'md-source', attributes: noSpellcheck })

/** Keyed by the name of the syntax node. */
const inlineStyles: Readonly<Record<string, Decoration>> = {
  Emphasis: Decoration.mark({ class: 'md-emphasis' }),
  StrongEmphasis: Decoration.mark({ class: 'md-strong' }),
  Strikethrough: Decoration.mark({ class: 'md-deleted' }),
  InlineCode: Decoration.mark({ class: 'md-code', attributes: noSpellcheck }),
  Link: Decoration.mark({ class: 'md-link' }),
  Image: Decoration.mark({ class: 'md-source' }),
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

function getLineStyle(name: string): Decoration | undefined {
  const level = /Heading(\d)$/.exec(name)?.[1]
  return level ? Decoration.line({ class: `md-heading md-h${level}` }) : lineStyles[name]
}

class ImagePreview extends WidgetType {
  readonly #url: string

  constructor(url: string) {
    super()
    this.#url = url
  }

  override eq(other: ImagePreview): boolean {
    return other.#url === this.#url
  }

  override toDOM(view: EditorView): HTMLElement {
    // Screen readers already read the alt text in the source.
    const image = createElement('img', {
      alt: '',
      referrerPolicy: 'no-referrer',
      draggable: false,
      src: this.#url,
    })
    image.onload = () => view.requestMeasure()
    const preview = createElement('span', { className: 'md-image' })
    preview.append(image)
    return preview
  }

  override ignoreEvent(): boolean {
    return false
  }
}

function decorate({ state, viewport }: EditorView): DecorationSet {
  const ranges: Range<Decoration>[] = []
  const { head } = state.selection.main
  syntaxTree(state).iterate({
    from: viewport.from,
    to: viewport.to,
    enter({ name, from, to, node }) {
      const inlineStyle = name.endsWith('Mark') ? marker : inlineStyles[name]
      if (inlineStyle && from < to) ranges.push(inlineStyle.range(from, to))
      const lineStyle = getLineStyle(name)
      let position = Math.max(from, viewport.from)
      while (lineStyle && position <= Math.min(to, viewport.to)) {
        const line = state.doc.lineAt(position)
        ranges.push(lineStyle.range(line.from))
        position = line.to + 1
      }
      const url = name === 'Image' ? node.getChild('URL') : null
      // A URL that is being edited would be requested after every keystroke.
      if (url && (head < url.from || head > url.to)) {
        const src = state.sliceDoc(url.from, url.to)
        if (!hasPreview(src)) return
        ranges.push(Decoration.widget({ widget: new ImagePreview(src), side: 1 }).range(to))
      }
    },
  })
  return Decoration.set(ranges, true)
}

export const markdownStyling: Extension = [
  markdownLanguage,
  hideMarks(),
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
