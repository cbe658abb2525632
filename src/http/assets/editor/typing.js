// Buttons and keys for Markdown, the word count, and suggestions for tags.

const isAddress = (text) => /^(?:https?:\/\/|mailto:)\S+$/.test(text)

/** Replaces the selection so that the browser's undo works. */
function type(text, from = body.selectionStart, to = body.selectionEnd) {
  sharing?.text.endStep()
  body.focus()
  body.setSelectionRange(from, to)
  // Deprecated, but the only way that keeps undo. Where it is missing the text is inserted without.
  if (!document.execCommand('insertText', false, text)) {
    body.setRangeText(text, from, to, 'end')
    body.dispatchEvent(new Event('input', { bubbles: true }))
  }
}

/** Puts marks around what is selected, or takes them away. */
function wrap(mark) {
  const { selectionStart: from, selectionEnd: to, value } = body
  const isMarked = value.slice(from - mark.length, from) === mark && value.startsWith(mark, to)
  const text = value.slice(from, to)
  // At the end of marked text: move the caret behind the mark.
  const isClosing =
    from === to && !isMarked && value.startsWith(mark, to) && value[to + mark.length] !== '*'
  if (isClosing) body.setSelectionRange(to + mark.length, to + mark.length)
  else if (isMarked) {
    type(text, from - mark.length, to + mark.length)
    body.setSelectionRange(from - mark.length, to - mark.length)
  } else {
    type(mark + text + mark)
    body.setSelectionRange(from + mark.length, to + mark.length)
  }
}

function link() {
  const { selectionStart: from, selectionEnd: to, value } = body
  const text = value.slice(from, to)
  const isLinked = isAddress(text)
  type(isLinked ? '[](' + text + ')' : '[' + text + '](https://)')
  // Selects what is missing: the words, or the address.
  if (isLinked) body.setSelectionRange(from + 1, from + 1)
  else body.setSelectionRange(to + 3, to + 11)
}

/** Changes the lines of the selection. */
function lines(kind) {
  const { selectionStart, selectionEnd, value } = body
  const from = value.lastIndexOf('\n', selectionStart - 1) + 1
  const end = value.indexOf('\n', selectionEnd)
  const to = end === -1 ? value.length : end
  const text = markLines(value.slice(from, to), kind)
  type(text, from, to)
  if (selectionStart !== selectionEnd) body.setSelectionRange(from, from + text.length)
}

/** Within a line as `code`; lines, or an empty one, as a block. */
function code() {
  const { selectionStart: from, selectionEnd: to, value } = body
  const text = value.slice(from, to)
  const isLine =
    text === '' && /(?:^|\n)$/.test(value.slice(0, from)) && /^(?:\n|$)/.test(value.slice(to))
  if (!isLine && !text.includes('\n')) return wrap('`')
  const before = (text === '' ? '' : gapAfter(value.slice(0, from))) + '```\n'
  type(before + text.replace(/\n$/, '') + '\n```\n')
  body.setSelectionRange(
    from + before.length,
    from + before.length + text.replace(/\n$/, '').length,
  )
}

function table() {
  const { selectionEnd: at, value } = body
  const before = value.slice(0, at).replace(bareItem, '')
  const gap = gapAfter(before)
  const { column, tableKeys } = phrases
  type(gap + `| ${column} | ${column} |\n| --- | --- |\n|  |  |\n`, before.length, at)
  const cell = (before + gap).length + 2
  body.setSelectionRange(cell, cell + column.length)
  tell(tableKeys)
}

const acts = {
  bold: () => wrap('**'),
  italic: () => wrap('*'),
  link,
  heading: () => lines('heading'),
  list: () => lines('list'),
  numbers: () => lines('numbers'),
  quote: () => lines('quote'),
  code,
  table,
}
const keys = { KeyB: 'bold', KeyI: 'italic', KeyK: 'link', KeyE: 'code' }
const shiftKeys = { Digit7: 'numbers', Digit8: 'list', Period: 'quote' }

addEventListener('keydown', (event) => {
  if (!(event.ctrlKey || event.metaKey) || event.altKey) return
  // The letter where there is one, because keyboards differ in where it is.
  const code = /^[a-z]$/i.test(event.key) ? 'Key' + event.key.toUpperCase() : event.code
  const name = (event.shiftKey ? shiftKeys : keys)[code]
  if (code === 'KeyS' && !event.shiftKey) {
    event.preventDefault()
    if (begunItem) endItem()
    // Saves without changing the status.
    press('keep')
  } else if (event.key === 'Enter' && !isForWord(event)) {
    event.preventDefault()
    if (begunItem) endItem()
    byId('do-last').click()
  } else if (event.target === body && name) {
    event.preventDefault()
    acts[name]()
  }
})

/** Enter goes on with a list, a quotation or a table; Tab moves through the cells of a table, and out of it. */
body.addEventListener('keydown', (event) => {
  if (event.ctrlKey || event.metaKey || event.altKey || isForWord(event)) return
  const { selectionStart: at, selectionEnd, value } = body
  if (event.key === 'Tab') {
    const cell = nextCell(value, at, event.shiftKey ? -1 : 1)
    if (!cell) return
    event.preventDefault()
    body.setSelectionRange(...cell)
  } else if (event.key === 'Enter' && !event.shiftKey && at === selectionEnd) {
    const from = value.lastIndexOf('\n', at - 1) + 1
    const end = value.indexOf('\n', at)
    const line = value.slice(from, end === -1 ? value.length : end)
    const isRow = line.trim().startsWith('|')
    const next = isRow || at === from + line.length ? nextMark(line) : undefined
    if (next === undefined) return
    event.preventDefault()
    // An empty line ends the list: without it, the next words would belong to its last item.
    if (next === '') return type(gapAfter(value.slice(0, from)), from, from + line.length)
    type('\n' + next, from + line.length, from + line.length)
    begunItem = [from + line.length, body.selectionStart]
    if (isRow) body.setSelectionRange(from + line.length + 3, from + line.length + 3)
  }
})

/** Where Enter has begun an item last, from its line break to the end of its mark; undefined: nowhere. */
let begunItem

/** Takes it away again where nothing was written in it. */
function endItem() {
  const [from, to] = begunItem ?? []
  begunItem = undefined
  const line = body.value.slice(from, to)
  if (line[0] !== '\n' || nextMark(line.slice(1)) !== '' || !/^(?:\n|$)/.test(body.value.slice(to)))
    return
  body.setRangeText('', from, to, 'preserve')
  body.dispatchEvent(new Event('input', { bubbles: true }))
}
for (const leaving of ['pointerdown', 'focusin']) {
  addEventListener(leaving, ({ target }) => {
    if (begunItem && !body.closest('.field').contains(target)) endItem()
  })
}

/** The lines above the text. */
const tools = make('div', { class: 'pane-head' }, body.closest('.field').querySelector('label'))
const toolbar = make('div', { class: 'tools' })
const command = /Mac|iP/.test(navigator.platform) ? '⌘' : 'Ctrl+'

byId('last-act').after(make('kbd', {}, command + 'Enter'))

let wasInText = false
body.addEventListener('focus', () => (wasInText = true), { once: true })

/** @param face - a letter, or the lines of a drawing of 16 by 16. */
function addTool(label, face, key, act) {
  const button = make('button', { type: 'button', 'aria-label': label, title: label })
  if (face.length === 1) button.append(make(face === 'I' ? 'i' : 'b', {}, face))
  else
    button.innerHTML = '<svg viewBox="0 0 16 16" aria-hidden="true"><path d="' + face + '"/></svg>'
  if (key) {
    button.title += ' (' + command + key + ')'
    button.setAttribute('aria-keyshortcuts', 'Control+' + key)
  }
  button.addEventListener('click', () => {
    // Who opens a text and adds a picture means its end, not its beginning, where the browser has the caret.
    if (!wasInText) body.setSelectionRange(body.value.length, body.value.length)
    act()
  })
  toolbar.append(button)
  return button
}
for (const [name, face, key] of [
  ['heading', 'H'],
  ['bold', 'B', 'B'],
  ['italic', 'I', 'I'],
  [
    'link',
    'M6.4 9.6l3.2-3.2M7 4.6l1.3-1.3a2.9 2.9 0 0 1 4.4 4.4L11.4 9M9 11.4l-1.3 1.3a2.9 2.9 0 0 1-4.4-4.4L4.6 7',
    'K',
  ],
  ['list', 'M6 4h8M6 8h8M6 12h8M2.5 4v0M2.5 8v0M2.5 12v0', 'Shift+8'],
  [
    'numbers',
    'M7 4h7M7 8h7M7 12h7M2 3l1-.7v3.4M1.8 10.3c.2-1 2-1 1.9.1-.1.8-1.9 1.6-1.9 2.3h2',
    'Shift+7',
  ],
  ['quote', 'M3 11.5c2 0 3-1.5 3-4v-3H2.5V8H6M10 11.5c2 0 3-1.5 3-4v-3H9.5V8H13', 'Shift+.'],
  ['code', 'M5 4L1.5 8 5 12M11 4l3.5 4-3.5 4', 'E'],
  ['table', 'M2 3h12v10H2zM2 6.5h12M2 10h12M8 3v10'],
]) {
  addTool(phrases[name], face, key, acts[name])
}
const count = make('span', { class: 'words' })
tools.append(toolbar, count)
const showCount = () => {
  count.textContent = formatPlural(phrases.words, countWords(body.value))
}

/** Enter and Tab in the title move to the text, past the buttons. */
field('title').addEventListener('keydown', (event) => {
  const isOn = event.key === 'Enter' || (event.key === 'Tab' && !event.shiftKey)
  if (!isOn || isForWord(event)) return
  event.preventDefault()
  body.focus()
})

/** Browsers complete the whole field, so each suggestion begins with the tags that are there already. */
const tags = field('tags')
const known = [...byId('known-tags').options].map((option) => option.value)
tags.addEventListener('input', () => {
  const before = /^.*[,،、，]\s*/.exec(tags.value)?.[0] ?? ''
  const there = new Set(before.split(/[,،、，]/).map((tag) => tag.trim()))
  const free = known.filter((tag) => !there.has(tag))
  byId('known-tags').replaceChildren(...free.map((tag) => make('option', { value: before + tag })))
})
