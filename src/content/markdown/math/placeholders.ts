/**
 * Keeps formulas away from Markdown and the sanitiser, which allows no MathML.
 *
 *     source ──extract──▶ placeholders ──marked, sanitize──▶ HTML ──render──▶ HTML with Temml's MathML
 */

import { sha256 } from '../../../common/encoding/ids.ts'
import { definesMacro, findFormulas, removeTexLiterals } from '../../syntax/tex.ts'
import { escapeHtml } from '../../../common/encoding/text.ts'
import { renderFormulas, type TexInput } from './render-tex.ts'

interface SourceFormula extends TexInput {
  /** The formula as typed, including its delimiters. */
  readonly source: string
}

interface TexError {
  /** The formula as typed, including its delimiters. */
  readonly source: string
  /** The TeX renderer's message, in English. */
  readonly message: string
}

export class MathPlaceholders {
  /** The formulas that `render` showed as source, in document order. */
  readonly errors: TexError[] = []
  readonly #markdown: string
  readonly #formulas = new Map<string, SourceFormula>()
  #prefix: string | undefined

  constructor(markdown: string) {
    this.#markdown = markdown
  }

  /**
   * @param hasMath - the post's `math` setting.
   * @returns the Markdown with placeholders.
   */
  extract(hasMath: boolean): string {
    const text = this.#markdown
    let output = ''
    let at = 0
    for (const { start, end, ...formula } of findFormulas(text, hasMath)) {
      output += text.slice(at, start) + this.add({ ...formula, source: text.slice(start, end) })
      at = end
    }
    return output + text.slice(at)
  }

  /** @returns an alphanumeric placeholder. It includes the text's hash, so the text cannot contain it. */
  add(formula: SourceFormula): string {
    this.#prefix ??= `tex${sha256(this.#markdown).slice(0, 16)}`
    const placeholder = `${this.#prefix}${this.#formulas.size}x`
    this.#formulas.set(placeholder, formula)
    return placeholder
  }

  /**
   * @param html - a hidden element.
   * @returns placeholders that apply its macros and show nothing.
   */
  keepMacros(html: string): string {
    if (this.#prefix === undefined) return ''
    const text = removeTexLiterals(html).replace(/<[^<>]*>/g, ' ')
    return (text.match(new RegExp(`${this.#prefix}\\d+x`, 'g')) ?? [])
      .flatMap((placeholder) => this.#formulas.get(placeholder) ?? [])
      .filter(({ tex }) => definesMacro(tex))
      .map((formula) => this.add({ ...formula, isHidden: true }))
      .join('')
  }

  /** Replaces placeholders with their escaped source. */
  restore(html: string): string {
    if (this.#prefix === undefined) return html
    return html.replace(new RegExp(`${this.#prefix}\\d+x`, 'g'), (placeholder) => {
      const { source = '', isHidden } = this.#formulas.get(placeholder) ?? {}
      return isHidden ? '' : escapeHtml(source)
    })
  }

  /**
   * Replaces placeholders with MathML, except in attributes and code.
   * @param html - the output of `sanitize.ts`.
   */
  render(html: string): string {
    if (this.#prefix === undefined) return html
    const parts = html
      // A paragraph that has only hidden formulas would be left empty.
      .replace(new RegExp(`<p>((?:${this.#prefix}\\d+x\\s*)+)</p>`, 'g'), (all, content: string) =>
        this.restore(content).trim() === '' ? content : all,
      )
      .replace(/<(pre|code|kbd|samp)[ >].*?<\/\1>|<[^>]*>/gs, (literal) => this.restore(literal))
      .split(new RegExp(`(${this.#prefix}\\d+x)`))
    const results = renderFormulas(parts.flatMap((part) => this.#formulas.get(part) ?? []))
    const rendered = parts.map((part) => {
      const formula = this.#formulas.get(part)
      if (formula === undefined) return part
      // defence: hidden-macros
      if (formula.isHidden) return ''
      const result = results.get(formula) ?? ''
      if (typeof result === 'string') return result
      const message = result.message
        .replace(/ at (?:position|end).*/s, '')
        .trim()
        .slice(0, 200)
      this.errors.push({ source: formula.source, message })
      return `<code class="tex" title="${escapeHtml(message)}">${escapeHtml(formula.source)}</code>`
    })
    return rendered.join('')
  }
}
