/** What the node views of blocks have in common. */

import type { Node } from 'prosemirror-model'
import type { Decoration, EditorView, NodeView } from 'prosemirror-view'

import { createElement } from '../../shared/dom.ts'

interface Parts {
  readonly dom: HTMLElement
  readonly contentDOM: HTMLElement
  readonly controls: HTMLElement
  /** Whether the view can also show this node of the same type. */
  readonly accepts?: (node: Node) => boolean
  /** Called initially and after every change. */
  readonly render: (node: Node, decorations: readonly Decoration[]) => void
}

export const createControls = (...children: HTMLElement[]): HTMLElement =>
  createElement('div', { className: 'block-controls', contentEditable: 'false' }, ...children)

/** A view that is updated in place, so that its controls keep the focus during a co-author's edits. */
export function createNodeView(
  node: Node,
  decorations: readonly Decoration[],
  { dom, contentDOM, controls, render, accepts }: Parts,
): NodeView {
  const isInControls = (target: EventTarget | null): boolean =>
    target instanceof window.Node && controls.contains(target)
  render(node, decorations)
  return {
    dom,
    contentDOM,
    update(next, nextDecorations) {
      if (accepts?.(next) === false) return false
      render(next, nextDecorations)
      return true
    },
    stopEvent: ({ target }) => isInControls(target),
    ignoreMutation: ({ target, type }) =>
      type === 'attributes' ||
      (target !== dom && !target.contains(contentDOM) && !contentDOM.contains(target)),
  }
}

/** For `mousedown` on a control: the caret and the on-screen keyboard stay where they are. */
export const keepFocus = (event: Event): void => event.preventDefault()

/** Esc and Tab return from a block's controls to the text. */
export function bindReturnKeys(controls: HTMLElement, view: EditorView): void {
  controls.addEventListener('keydown', (event) => {
    if (event.key !== 'Escape' && event.key !== 'Tab') return
    event.preventDefault()
    view.focus()
  })
}

const rightToLeft = /[\p{sc=Arabic}\p{sc=Hebrew}\p{sc=Syriac}\p{sc=Thaana}\p{sc=Nko}]/u

function findFirstLetter(node: Node): string | undefined {
  for (const child of node.children) {
    const letter = findFirstLetter(child)
    if (letter !== undefined) return letter
  }
  return node.text?.match(/\p{L}/u)?.[0]
}

/** Like `dir="auto"`, which would skip the paragraphs inside because they have their own direction. */
export function setDirection(element: HTMLElement, node: Node): void {
  const letter = findFirstLetter(node)
  const direction = rightToLeft.test(letter ?? '') ? 'rtl' : 'ltr'
  if (letter === undefined) element.removeAttribute('dir')
  else if (element.dir !== direction) element.dir = direction
}
