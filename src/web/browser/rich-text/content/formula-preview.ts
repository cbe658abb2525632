/** Typesets formulas through the server's preview, so the editor loads no TeX renderer. */

import { ignoreRequestError, postForm } from '../../admin/post-form.ts'
import { createElement, requireElement } from '../../shared/dom.ts'

const delayMs = 200

/** The formula that each element is to show. A response for any other is out of date. */
const wanted = new WeakMap<Element, string>()
const batch = new Map<Element, { readonly markdown: string; readonly fallback: string }>()
let timer: number | undefined

async function renderBatch(): Promise<void> {
  const entries = [...batch]
  batch.clear()
  const url = requireElement('#preview', HTMLButtonElement).formAction
  // Each formula has its own quote, which identifies it in the response even if it is invalid.
  const body = entries.map(([, { markdown }]) => markdown.replace(/^/gm, '> ')).join('\n\n***\n\n')
  const response = await postForm<{ html: string }>(url, { body, math: 'yes' }).catch(
    ignoreRequestError,
  )
  const { content } = createElement('template', { innerHTML: response?.html ?? '' })
  const quotes = content.querySelectorAll('.prose > blockquote')
  for (const [index, [element, { markdown, fallback }]] of entries.entries()) {
    const math = quotes.length === entries.length && quotes[index]?.querySelector('math')
    if (wanted.get(element) === markdown) element.replaceChildren(math || fallback)
  }
}

/** @param fallback - shown if the formula is invalid or the server is unreachable. */
export function showFormula(element: Element, markdown: string, fallback = ''): void {
  if (wanted.get(element) === markdown) return
  wanted.set(element, markdown)
  batch.set(element, { markdown, fallback })
  clearTimeout(timer)
  timer = window.setTimeout(() => void renderBatch(), delayMs)
}

export function createFormulaPreview() {
  const element = createElement('div', {
    className: 'formula-preview',
    contentEditable: 'false',
    hidden: true,
  })
  /** @param tex - undefined hides the preview. */
  function update(tex: string | undefined): void {
    element.hidden = tex === undefined
    if (tex !== undefined) showFormula(element, `~~~math\n${tex}\n~~~`)
  }
  return { element, update }
}
