/** The Insert menu that `/` opens at the caret. It is a listbox, because the text keeps the focus. */

import { Plugin } from 'prosemirror-state'
import type { EditorView } from 'prosemirror-view'

import { readActiveFormats } from '../rich-text/editing/commands.ts'
import { keepFocus } from '../rich-text/editing/node-view.ts'
import { searchItems, slashQuery } from '../rich-text/editing/slash-query.ts'
import { createElement, hasModifierKey, requireElement, setText } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { body } from './body.ts'
import { createIconButton } from './menu.ts'
import { calloutTools, type Tool } from './tools.ts'

const { insert: title } = messages.editorScript
const gapPx = 6
// Both heights cut an item in half, which shows that the list scrolls.
const heightPxMin = 96
const heightPxMax = 348

const list = createElement('div', {
  id: 'slash-menu',
  role: 'listbox',
  ariaLabel: title,
  tabIndex: 0,
  hidden: true,
  onmousedown: keepFocus,
})
/** For screen readers that do not follow `aria-activedescendant`. */
const announcement = createElement('span', { className: 'unseen', ariaLive: 'polite' })
const anchor = createElement('div', { className: 'tool-menu slash-menu' }, list, announcement)

let tools: readonly Tool[] = []
let matches: readonly Tool[] = []
let activeIndex = 0

/** Puts the menu below the caret's line, or above it if only there is enough room. */
function placeMenu(): void {
  const view = body.view.richText
  if (!view || list.hidden) return
  const caret = view.coordsAtPos(view.state.selection.head)
  const { offsetTop = 0, height = innerHeight } = visualViewport ?? {}
  const toolbar = requireElement('.formatting', Element).getBoundingClientRect()
  const above = caret.top - Math.max(offsetTop, toolbar.bottom) - 2 * gapPx
  const below = offsetTop + height - caret.bottom - 2 * gapPx
  const isAbove = below < Math.min(above, list.scrollHeight, heightPxMax)
  list.style.maxHeight = `${Math.max(heightPxMin, Math.min(heightPxMax, isAbove ? above : below))}px`
  const top = isAbove ? caret.top - gapPx - list.offsetHeight : caret.bottom + gapPx
  anchor.style.top = `${top - body.container.getBoundingClientRect().top}px`
}

function activate({ dom }: EditorView, index: number): void {
  activeIndex = index
  const active = list.children[index]
  for (const option of list.children) option.ariaSelected = String(option === active)
  const attributes = { autocomplete: 'list', controls: list.id, activedescendant: active?.id ?? '' }
  for (const [name, value] of Object.entries(attributes)) {
    if (active) dom.setAttribute(`aria-${name}`, value)
    else dom.removeAttribute(`aria-${name}`)
  }
  setText(announcement, active ? `${title}: ${active.textContent}` : '')
}

function choose(view: EditorView, { run }: Tool): void {
  body.endComposition()
  body.undoManager.group(() => {
    const { $head } = view.state.selection
    view.dispatch(view.state.tr.delete($head.start(), $head.end()))
    run()
  })
}

function showMatches(view: EditorView, query: string | undefined): void {
  const formats = readActiveFormats(view.state)
  const available = [...tools, ...(query && query.length > 1 ? calloutTools : [])].filter(
    ({ format = '' }) => !formats.has(format),
  )
  matches = query === undefined ? [] : searchItems(available, query)
  const options = matches.map((tool, index) => {
    const option = createIconButton(tool.label, tool.icon)
    option.append(tool.label)
    return Object.assign(option, {
      id: `slash-option-${available.indexOf(tool)}`,
      role: 'option',
      title: '',
      tabIndex: -1,
      onclick: () => choose(view, tool),
      onmousemove: () => activate(view, index),
    })
  })
  list.replaceChildren(...options)
  list.hidden = options.length === 0
  list.scrollTop = 0
  activate(view, 0)
}

function close({ state, dispatch }: EditorView): void {
  if (!list.hidden) dispatch(state.tr.setMeta('closeMenu', true))
}

function handleKeyDown(view: EditorView, event: KeyboardEvent): boolean {
  const tool = matches[activeIndex]
  if (!tool || hasModifierKey(event) || event.altKey) return false
  const step = { ArrowDown: 1, ArrowUp: matches.length - 1 }[event.key]
  if (step !== undefined) {
    activate(view, (activeIndex + step) % matches.length)
    list.children[activeIndex]?.scrollIntoView({ block: 'nearest' })
  } else if (event.key === 'Enter' || event.key === 'Tab') choose(view, tool)
  else if (event.key === 'Escape') close(view)
  else return false
  return true
}

export const slashMenu: Plugin<string | undefined> = new Plugin({
  state: slashQuery,
  props: { handleKeyDown, handleDOMEvents: { blur: close } },
  view: (view) => ({
    update({ state }, before) {
      const query = slashMenu.getState(state)
      if (query !== slashMenu.getState(before)) showMatches(view, query)
      // The view has not scrolled to the caret yet.
      if (!list.hidden) queueMicrotask(placeMenu)
    },
    destroy: () => showMatches(view, undefined),
  }),
})

export function setUpSlashMenu(items: readonly Tool[]): void {
  tools = items
  body.container.append(anchor)
  visualViewport?.addEventListener('resize', placeMenu)
}
