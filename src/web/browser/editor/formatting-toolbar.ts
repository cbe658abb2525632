/** The formatting buttons and menus. */

import type { EditorState } from 'prosemirror-state'

import { imageTypes } from '../admin/upload.ts'
import { readActiveFormats } from '../rich-text/editing/commands.ts'
import { marks } from '../rich-text/schema.ts'
import { createElement } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { body } from './body.ts'
import { attachMenu, bindToolbarKeys, createIconButton } from './menu.ts'
import { onViewUpdate, toggleMode } from './modes.ts'
import { setUpSlashMenu } from './slash-menu.ts'
import { formatTools, headingTools, insertTools, type Tool } from './tools.ts'
import { createFileInput, uploadFiles } from './uploads.ts'

const labels = messages.editorScript
export const isApple = /Mac|iP/.test(navigator.userAgent)
export const modifierLabel = isApple ? '⌘' : 'Ctrl+'

const headingIcon = 'M4 3v10M12 3v10M4 8h8'

const modeTool: Tool = {
  label: 'Markdown',
  icon: 'M1 11.5v-7l3.2 4 3.2-4v7M12.6 4.5v7M10.2 9l2.4 2.5L15 9',
  format: 'markdown',
  run: () => void toggleMode(),
}

/** The format whose state each button shows. */
const toggles = new Map<HTMLElement, string>()
let hasCaret = false

const listSecondary = (tools: readonly Tool[]) => tools.filter(({ isSecondary }) => isSecondary)

function runTool(tool: Tool): void {
  // Until the user has placed the caret, append to the post.
  const end = body.text.length
  if (!hasCaret && tool !== modeTool) body.view.select({ anchor: end, head: end })
  body.view.focus()
  tool.run()
}

function createToolButton(tool: Tool, run = runTool): HTMLElement {
  const { label, tooltip = label, icon, key, format, isSecondary } = tool
  const button = createIconButton(label, icon)
  button.addEventListener('click', () => run(tool))
  button.title = key ? `${label} (${modifierLabel}${key})` : tooltip
  if (key) button.ariaKeyShortcuts = `${isApple ? 'Meta' : 'Control'}+${key}`
  if (isSecondary) button.className = 'secondary'
  if (format) toggles.set(button, format)
  return button
}

function createHistoryButton(action: 'undo' | 'redo', key: string, icon: string): HTMLElement {
  const isEmpty = (): boolean => body.undoManager[`${action}Stack`].length === 0
  const tool = { label: labels[action], key, icon, run: () => body.view[action]() }
  const button = createToolButton(tool, ({ run }) => {
    if (isEmpty()) return
    const hadFocus = document.activeElement === button
    body.endComposition()
    // Only a focused view scrolls to the change.
    body.view.focus()
    run()
    if (hadFocus) button.focus({ preventScroll: true })
  })
  button.className = 'history-tool'
  // A tap on a `disabled` button would close the on-screen keyboard.
  const update = (): void => button.setAttribute('aria-disabled', String(isEmpty()))
  const watchDocument = (): void => {
    body.undoManager.doc.on('afterAllTransactions', update)
    update()
  }
  body.onChange((event) => event ?? watchDocument())
  watchDocument()
  return button
}

function createMenu(button: HTMLElement, tools: readonly Tool[], toggleRole: string): HTMLElement {
  const items = tools.map((tool) => {
    const item = createToolButton(tool)
    item.append(tool.label)
    return Object.assign(item, {
      role: tool.format ? toggleRole : 'menuitem',
      ariaLabel: null,
      title: '',
    })
  })
  return attachMenu(button, items, () => body.view.focus())
}

function showActiveFormats(state: EditorState | undefined): void {
  const active = new Set<string>(state ? readActiveFormats(state) : ['markdown'])
  if (state && !active.has('heading')) active.add('paragraph')
  for (const [button, format] of toggles) {
    const property = button.role ? 'ariaChecked' : 'ariaPressed'
    const value = String(active.has(format))
    if (button[property] !== value) button[property] = value
  }
}

export function createFormattingToolbar(): HTMLElement {
  hasCaret = body.hasFocus
  body.container.addEventListener('focusin', () => (hasCaret = true))
  const accept = `${imageTypes},application/pdf,video/*,audio/*`
  const fileInput = createFileInput(
    { accept, multiple: true, ariaLabel: labels.files },
    uploadFiles,
  )
  const imageTool: Tool = {
    label: labels.image,
    tooltip: labels.imageHint,
    icon: 'M2 3h12v10H2zM2.5 11.5l3.5-4 3 3 2-2 2.5 3M10.5 6v0',
    run: () => fileInput.click(),
  }
  const blockTools = formatTools.filter(({ format }) => format && !(format in marks))
  const inlineTools = formatTools.filter((tool) => !blockTools.includes(tool))
  const headings = headingTools.slice(1).map((tool) => ({ ...tool, icon: headingIcon }))
  setUpSlashMenu([...headings, imageTool, ...blockTools, ...insertTools])
  const toolbar = createElement(
    'div',
    { className: 'tools', role: 'toolbar', ariaLabel: labels.formatting },
    createHistoryButton('undo', 'Z', 'M5.5 3l-3 3 3 3M2.5 6H10a3.5 3.5 0 0 1 0 7H7'),
    createHistoryButton('redo', 'Shift+Z', 'M10.5 3l3 3-3 3M13.5 6H6a3.5 3.5 0 0 0 0 7h3'),
    createMenu(createIconButton(labels.heading, headingIcon), headingTools, 'menuitemradio'),
    ...[...formatTools, imageTool].map((tool) => createToolButton(tool)),
    createMenu(
      createIconButton(labels.insert, 'M8 3v10M3 8h10'),
      [...listSecondary(blockTools), ...insertTools, ...listSecondary(inlineTools)],
      'menuitemcheckbox',
    ),
    createToolButton(modeTool),
    fileInput,
  )
  // The text keeps the focus, so that its selection stays visible and an on-screen keyboard stays open.
  toolbar.addEventListener('mousedown', (event) => event.preventDefault())
  toolbar.addEventListener('keydown', ({ key }) => {
    if (key === 'Escape') body.view.focus()
  })
  bindToolbarKeys(toolbar, [...toolbar.querySelectorAll<HTMLElement>('button:not([role])')])
  onViewUpdate(showActiveFormats)
  return toolbar
}
