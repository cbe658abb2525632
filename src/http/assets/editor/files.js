// Files that are dropped on the text, pasted into it or chosen: uploaded one after the other, and inserted at the place
// that was meant, also when text is typed meanwhile.

const filesPath = '/admin/media'
const onTheirWay = make('ul', { class: 'uploads', 'aria-live': 'polite' })

/** Places for files; they move when text before them changes. */
const places = new Set()
let lastText = body.value
/** @param isFile - whether a file was inserted: others follow it. Who types on at a place writes below what comes there. */
const movePlaces = (isFile = false) => {
  const { from, to, end } = stretch(lastText, body.value)
  for (const place of places) {
    if (place.at > to || (place.at === to && (isFile || from < to))) place.at += end - to
    else if (place.at > from) place.at = from
  }
  lastText = body.value
}

/** A picture without its description, a film or a sound with its player; any other file as a link. */
function markdownOf({ contentType, name, url }) {
  const [kind] = contentType.split('/')
  if (kind === 'image') return '![](' + url + ')'
  if (kind === 'video' || kind === 'audio') {
    return '<' + kind + ' src="' + url + '" controls></' + kind + '>'
  }
  return '[' + name.replace(/[[\]\\]/g, '\\$&') + '](' + url + ')'
}

/** @param how - for a picture of a pasted text: its Markdown without the address, and whether it is part of a line. */
function insertFile(file, place, { written, isInLine }) {
  movePlaces()
  const { at } = place
  const isHere = body.selectionStart === at && body.selectionEnd === at
  const above = body.value.slice(0, at)
  const before = isInLine ? above : above.replace(bareItem, '')
  const markdown = written?.replace(/pasted:\d+/, file.url) ?? markdownOf(file)
  const text = isInLine ? markdown : gapAfter(before) + markdown + '\n\n'
  // Who writes there goes on behind the file.
  body.setRangeText(text, before.length, at, isHere ? 'end' : 'preserve')
  movePlaces(true)
  place.at = before.length + text.length
  form.dispatchEvent(new Event('input'))
  const isNext = isHere && document.activeElement === body
  if (markdown.startsWith('![]')) askWhatItShows(file, isNext)
}

/** Writes `words` wherever the text has `old`; the caret stays where it is. */
function rewrite(old, words) {
  for (let at = body.value.indexOf(old); at !== -1; at = body.value.indexOf(old, at + 1)) {
    body.setRangeText(words, at, at + old.length, 'preserve')
    // Each by itself: what stands between two of them is not typed again.
    sharing?.text.read()
  }
}

/** Changes the description of a picture wherever the text has it with the one `before`. */
const describe = (url, before, words) =>
  rewrite('![' + before + '](' + url + ')', '![' + words + '](' + url + ')')

/** @param isNext - whether the writer waits for it: then the question has the focus. */
function askWhatItShows({ name, url }, isNext) {
  const words = make('input', { type: 'text', autocomplete: 'off' })
  const label = make('label', {}, formatMessage(phrases.whatItShows, { name }) + ' ', words)
  const end = () => {
    // On to the next picture, or back to the text.
    line.remove()
    const next = onTheirWay.querySelector('.asked input') ?? body
    next.focus()
  }
  const hint = make('small', {}, phrases.whatItShowsHint)
  const small = make('img', { src: url.replace(/[^/]+$/, '240/$&'), alt: '' })
  const line = make('li', { class: 'asked' }, small, label, makeButton(phrases.done, end), hint)
  let said = ''
  // With every key: the next click may be on Publish.
  words.addEventListener('input', () => {
    const now = words.value.trim().replace(/[[\]\\]/g, '\\$&')
    describe(url, said, now)
    said = now
  })
  words.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter' || isForWord(event)) return
    // It would press the first button of the form.
    event.preventDefault()
    end()
  })
  onTheirWay.append(line)
  if (isNext) onTheirWay.querySelector('.asked input').focus()
}

async function addFile(file, place, how) {
  const bar = make('progress', { 'aria-label': file.name })
  const line = make('li', {}, make('strong', {}, file.name), ' ', bar)
  onTheirWay.append(line)
  const answer = await upload(filesPath, file, (share) => (bar.value = share))
  if (isUploaded(answer)) {
    line.remove()
    return insertFile(answer.body, place, how)
  }
  const away = makeButton(phrases.leaveOut, () => line.remove())
  const again = makeButton(phrases.tryAgain, () => {
    line.remove()
    addFiles([file], place, how)
  })
  bar.replaceWith(
    describeUploadError(answer) + ' ',
    ...(isRetryable(answer) ? [again, ' '] : []),
    away,
  )
}

let upToHere = Promise.resolve()
function addFiles(files, place = { at: body.selectionStart }, how = {}) {
  movePlaces()
  places.add(place)
  for (const file of files) upToHere = upToHere.then(() => addFile(file, place, how))
}

/** Safari finds no place in a field, only in other text: such as a copy, which lies on the field for a moment. */
function placeInCopy(x, y) {
  const copy = make('div', {}, body.value)
  const style = getComputedStyle(body)
  for (const name of style) copy.style.setProperty(name, style.getPropertyValue(name))
  const { left, top } = body.getBoundingClientRect()
  Object.assign(copy.style, {
    position: 'fixed',
    left: left + 'px',
    top: top + 'px',
    margin: 0,
    zIndex: 9,
  })
  document.body.append(copy)
  copy.scrollTop = body.scrollTop
  const { startContainer, startOffset } = document.caretRangeFromPoint?.(x, y) ?? {}
  copy.remove()
  return startContainer?.parentNode === copy ? startOffset : body.selectionEnd
}

/** The place of a drop in the text; the end of the selection where the browser does not say. */
function placeOfDrop({ clientX: x, clientY: y }) {
  const { offsetNode, offset } = document.caretPositionFromPoint?.(x, y) ?? {}
  return { at: offsetNode === body ? offset : placeInCopy(x, y) }
}

const chosen = make('input', {
  type: 'file',
  accept: imageTypes + ',application/pdf,video/*,audio/*',
  multiple: '',
  hidden: '',
  'aria-label': phrases.files,
})
chosen.addEventListener('change', () => {
  addFiles([...chosen.files])
  chosen.value = ''
  // On a phone the text may go on far below: what is on its way stays in sight.
  body.focus({ preventScroll: true })
})
addTool(phrases.picture, 'M2 3h12v10H2zM2.5 11.5l3.5-4 3 3 2-2 2.5 3M10.5 6v0', '', () =>
  chosen.click(),
).title = phrases.pictureHow

/** The picture that a text begins with is also in excerpts, and where the post is shared. */
const chosenCover = make('input', {
  type: 'file',
  accept: imageTypes,
  hidden: '',
  'aria-label': phrases.cover,
})
chosenCover.addEventListener('change', () => {
  addFiles([...chosenCover.files], { at: 0 })
  chosenCover.value = ''
})
addTool(phrases.cover, 'M2 2h12v7H2zM2 11.5h12M2 14h8', '', () => chosenCover.click()).title =
  phrases.coverWhat

const hasFiles = (event) => event.dataTransfer?.types.includes('Files')
for (const name of ['dragenter', 'dragover']) {
  body.addEventListener(name, (event) => {
    if (!hasFiles(event)) return
    event.preventDefault()
    body.classList.add('over')
  })
}
body.addEventListener('dragleave', () => body.classList.remove('over'))
body.addEventListener('drop', (event) => {
  if (!hasFiles(event)) return
  event.preventDefault()
  body.classList.remove('over')
  addFiles([...event.dataTransfer.files], placeOfDrop(event))
})
body.addEventListener('paste', (event) => {
  const { files, types } = event.clipboardData
  // Office programs add a picture to copied text.
  if (files.length === 0 || types.includes('text/plain')) return
  event.preventDefault()
  addFiles([...files])
})
form.addEventListener('input', () => movePlaces())
addEventListener('beforeunload', (event) => {
  if (onTheirWay.querySelector('progress')) event.preventDefault()
})
