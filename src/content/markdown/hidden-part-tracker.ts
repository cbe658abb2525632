/** Removes hidden HTML while one post is rendered, and records whether its source has hidden parts. */

import { Tokenizer, type MarkedExtension } from 'marked'

import { findHiddenHtml, removeHiddenHtml } from '../syntax/hidden-html.ts'
import { normaliseLabel } from '../syntax/hidden-parts.ts'
import { keepImages, unwrapNoscript } from '../syntax/lazy-images.ts'
import type { MathPlaceholders } from './math/placeholders.ts'

/** The label of `[label]`, `[label][]` or `[text][label]`. */
const lastLabel = /\[((?:\\.|[^[\]\\])+)\](?:\[\])?$/s

export class HiddenPartTracker {
  readonly #formulas: MathPlaceholders
  #hasHiddenHtml = false
  /** A set, because marked reads some quotes twice. */
  readonly #definitions = new Set<string>()
  readonly #usedLabels = new Set<string>()
  /** For each open MDX component, whether it is hidden. */
  readonly #components: boolean[] = []

  constructor(formulas: MathPlaceholders) {
    this.#formulas = formulas
  }

  /** Records link definitions and their uses. Register it first, so that it runs after the other block extensions. */
  get extension(): MarkedExtension {
    const definitions = this.#definitions
    const used = this.#usedLabels
    return {
      extensions: [
        {
          name: 'linkDefinition',
          level: 'block',
          tokenizer(source, tokens) {
            // Directly below text, a definition is text too.
            if (/^(?:paragraph|text)$/.test(tokens.at(-1)?.type ?? '')) return undefined
            const found = this.lexer.options.tokenizer?.def(source)
            if (found) definitions.add(JSON.stringify([found.tag, found.href, found.title]))
            return undefined
          },
        },
      ],
      tokenizer: {
        reflink(source, links) {
          const token = Tokenizer.prototype.reflink.call(this, source, links)
          const label = token?.type === 'text' ? undefined : lastLabel.exec(token?.raw ?? '')?.[1]
          if (label !== undefined) used.add(normaliseLabel(label))
          return token
        },
      },
    }
  }

  /** @returns HTML that is not safe yet. */
  remove(html: string): string {
    // defence: hidden-elements
    const parts = findHiddenHtml(html)
    this.#hasHiddenHtml ||= parts.length > 0
    if (parts.length === 0) return html
    const visible = removeHiddenHtml(
      html,
      parts,
      ({ kind, start, end, contentStart, contentEnd }) => {
        if (kind === 'hidden') return this.#formulas.keepMacros(html.slice(start, end))
        // Of a `<noscript>`, only the images that it does not hide itself are public.
        return kind === 'dropped' && /^<noscript/i.test(html.slice(start, contentStart))
          ? keepImages(removeHiddenHtml(html.slice(contentStart, contentEnd)))
          : ''
      },
    )
    return unwrapNoscript(visible)
  }

  /** The tags of a component are dropped, except that a hidden one hides its children. */
  renderComponent(line: string): string {
    const tag = line.trim()
    if (!tag.startsWith('<') || tag.endsWith('/>')) return ''
    if (tag.startsWith('</')) return this.#components.pop() === true ? '</div>' : ''
    const isHidden = findHiddenHtml(tag.replace(/^<[\w.]+/, '<div')).length > 0
    this.#components.push(isHidden)
    return isHidden ? '<div hidden>' : ''
  }

  /** Records a hidden element that `remove` has missed. */
  record(): void {
    this.#hasHiddenHtml = true
  }

  wasFound(): boolean {
    return this.#hasHiddenHtml || this.#usedLabels.size < this.#definitions.size
  }
}
