// What is pasted from a web page or a document becomes Markdown, and an address that is pasted on words links them.

/** Whether the caret is in a block of code, which takes everything as it is. */
const isInCode = () =>
  (body.value.slice(0, body.selectionStart).match(/^(?:```|~~~)/gm)?.length ?? 0) % 2 === 1

/** @param text - of the clipboard. @returns whether it was written as the address of what is selected. */
function linkTo(text) {
  const { selectionStart: from, selectionEnd: to, value } = body
  const words = value.slice(from, to)
  if (!isAddress(text) || !/^\S[^\n]*$/.test(words) || isAddress(words.trim())) return false
  type('[' + words + '](' + text.replace(/[()]/g, (sign) => (sign === '(' ? '%28' : '%29')) + ')')
  return true
}

/**
 * Files of the pictures that came with a copied text, by their numbers in it: the web page has them in their address,
 * Word and LibreOffice in the same text as RTF.
 */
function copiedPictures(html, rtf) {
  const images = [...new DOMParser().parseFromString(html, 'text/html').images]
  const apart = images.filter(({ src }) => src.startsWith('file:'))
  const found = apart.length > 0 ? picturesInRtf(rtf) : []
  return images.map((image) => {
    const inPage = /^data:image\/[^,]*;base64,(.*)/s.exec(image.src)?.[1]
    const bytes = inPage
      ? Uint8Array.from(atob(inPage), (sign) => sign.charCodeAt(0))
      : found.length === apart.length && found[apart.indexOf(image)]
    return bytes && new File([bytes], image.alt.slice(0, 60) || 'picture')
  })
}

/** The heading that a copied text begins with is the title of a post that has none. It is not said twice. */
function takeTitle(markdown) {
  const title = field('title')
  const [heading, words] = /^# ([^\n\\*_`[<]+)\n+/.exec(markdown) ?? []
  if (!heading || (title.value.trim() || words) !== words) return markdown
  title.value = words
  fitTitle()
  return markdown.slice(heading.length)
}

/** The plain text is there at once; its Markdown takes its place when the server has made it. Undo brings it back. */
async function pasteFormatted(plain, html, rtf) {
  const place = { at: body.selectionStart }
  type(plain)
  const written = body.value.slice(place.at, body.selectionEnd)
  movePlaces()
  places.add(place)
  try {
    const { markdown } = await send('/admin/pasted', { html }, {})
    movePlaces()
    if (markdown) {
      const isFirst = body.value.slice(0, place.at).trim() === ''
      const { text, pictures } = withoutPictures(isFirst ? takeTitle(markdown) : markdown)
      const from = replacePasted(place.at, written, text)
      addCopied(pictures, from, pictures.length > 0 ? copiedPictures(html, rtf) : [])
      if (from !== undefined) bringPictures(text)
    }
  } catch {
    // The plain text stays.
  }
  places.delete(place)
}

/** @param pictures - as `withoutPictures` gives them. @param from - where their text begins now, if it is there. */
function addCopied(pictures, from, files) {
  const there = new Map()
  for (const { number, at, ...how } of pictures) {
    // Pictures at one place follow one another.
    if (!there.has(at)) there.set(at, { at: from + at })
    if (files[number] && from !== undefined) addFiles([files[number]], there.get(at), how)
    else tell(phrases.picturesLost)
  }
}

/** Copies pictures of other sites into the blog, one after the other. */
function bringPictures(markdown) {
  const shown = markdown.matchAll(/!\[(?:\\.|[^\]\\])*\]\((https?:[^\s()]+)/g)
  for (const address of new Set(Array.from(shown, (each) => each[1]))) {
    if (!address.startsWith(location.origin + '/')) {
      upToHere = upToHere.then(() => bringPicture(address))
    }
  }
}

async function bringPicture(address) {
  const { host } = new URL(address)
  const line = make('li', {}, formatMessage(phrases.pictureFrom, { host }) + ' ', make('progress'))
  onTheirWay.append(line)
  try {
    const { url } = await send('/admin/pasted/picture', { address }, {})
    for (const end of [')', ' ']) rewrite('](' + address + end, '](' + url + end)
    form.dispatchEvent(new Event('input'))
    line.remove()
  } catch ({ problem }) {
    const why = problem?.detail || problem?.title || phrases.noAnswer
    line.replaceChildren(
      formatMessage(phrases.pictureStays, { host, why }) + ' ',
      makeButton(phrases.leaveThere, () => line.remove()),
    )
  }
}

/** @returns where the Markdown begins; undefined where the plain text was changed meanwhile. */
function replacePasted(from, written, markdown) {
  const { value, selectionStart, selectionEnd, scrollTop } = body
  const to = from + written.length
  if (value.slice(from, to) !== written) return undefined
  const isBlock = /\n|^(?:#{1,6} |[-*>|] |\d+\. |```)/.test(markdown)
  const gap = isBlock ? gapAfter(value.slice(0, from)) : ''
  const text = gap + markdown + (isBlock && /^[^\n]/.test(value.slice(to)) ? '\n\n' : '')
  if (text === written) return from
  const moved = (at) => (at >= to ? at + text.length - written.length : Math.min(at, from))
  const focused = document.activeElement
  type(text, from, to)
  body.setSelectionRange(moved(selectionStart), moved(selectionEnd))
  body.scrollTop = scrollTop
  focused.focus()
  return from + gap.length
}

body.addEventListener('paste', (event) => {
  const { clipboardData: data } = event
  const plain = data.getData('text/plain')
  const html = data.getData('text/html')
  if (isInCode() || plain === '') return
  if (linkTo(plain.trim())) event.preventDefault()
  else if (html !== '' && !isAddress(plain.trim()) && !data.types.includes('vscode-editor-data')) {
    event.preventDefault()
    // As RTF a picture may take ten times its size: it is read only where there are some.
    pasteFormatted(plain, html, /<img/i.test(html) ? data.getData('text/rtf') : '')
  }
})
