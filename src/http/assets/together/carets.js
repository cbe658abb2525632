// Shows where the others are in a text area. It cannot hold marks, so an invisible copy of its text lies on it.

const copied =
  'fontFamily fontSize fontWeight lineHeight letterSpacing tabSize padding direction unicodeBidi textAlign'.split(
    ' ',
  )

// Here, so that the Lab has them too, and no page without carets.
const rules = new CSSStyleSheet()
rules.replaceSync(`
  :has(> .carets) { position: relative }
  .carets { position: absolute; overflow: hidden; pointer-events: none }
  .carets > div { visibility: hidden; white-space: pre-wrap; overflow-wrap: break-word }
  .carets > div > div { unicode-bidi: inherit }
  .carets span { position: relative; visibility: visible; outline: 1px solid hsl(var(--hue) 70% 45%) }
  .carets span::after {
    content: attr(data-name);
    position: absolute;
    inset: auto auto 95% -1px;
    padding: 0 0.3em;
    border-radius: 0.2em;
    background: hsl(var(--hue) 70% 25%);
    color: white;
    font: 0.65rem/1.2 system-ui, sans-serif;
    white-space: nowrap;
  }
`)
document.adoptedStyleSheets = [...document.adoptedStyleSheets, rules]

export class Carets {
  #area
  #frame = document.createElement('div')
  #copy = document.createElement('div')
  #resizes = new ResizeObserver(() => this.draw())
  #places
  #isDue = false

  /** @param places - gives the carets as they are now: { at, name, colour }. */
  constructor(area, places, signal) {
    this.#area = area
    this.#places = places
    this.#frame.className = 'carets'
    this.#frame.translate = false
    this.#frame.setAttribute('aria-hidden', 'true')
    this.#frame.append(this.#copy)
    area.after(this.#frame)
    this.#resizes.observe(area)
    area.addEventListener('scroll', () => this.#scroll(), { signal })
    signal.addEventListener('abort', () => {
      this.#resizes.disconnect()
      this.#frame.remove()
    })
  }

  draw() {
    if (!this.#isDue) requestAnimationFrame(() => this.#draw())
    this.#isDue = true
  }

  #draw() {
    this.#isDue = false
    const area = this.#area
    const places = this.#places().sort((a, b) => a.at - b.at)
    this.#frame.hidden = places.length === 0
    if (this.#frame.hidden) return
    const style = getComputedStyle(area)
    this.#copy.lang = area.closest('[lang]')?.lang ?? ''
    for (const name of copied) this.#copy.style[name] = style[name]
    Object.assign(this.#frame.style, {
      top: area.offsetTop + area.clientTop + 'px',
      left: area.offsetLeft + area.clientLeft + 'px',
      width: area.clientWidth + 'px',
      height: area.clientHeight + 'px',
    })
    // A block for each line, and only those that differ are replaced: a long text is not laid out again with each key.
    const { value } = area
    const lastEnd = value.indexOf('\n', places.at(-1).at)
    const lines = (lastEnd === -1 ? value : value.slice(0, lastEnd)).split('\n')
    let start = 0
    const wanted = lines.map((text) => {
      const from = start
      start += text.length + 1
      const marks = places
        .filter(({ at }) => at >= from && at < start)
        .map((place) => ({ ...place, at: place.at - from }))
      return { text, marks, key: marks.length > 0 ? text + '\n' + JSON.stringify(marks) : text }
    })
    const blocks = [...this.#copy.children]
    const kept = Map.groupBy?.(blocks, ({ key }) => key) ?? new Map()
    const next = wanted.map((line) => kept.get(line.key)?.shift() ?? blockFor(line))
    const staying = new Set(next)
    for (const block of blocks) if (!staying.has(block)) block.remove()
    let here = this.#copy.firstChild
    for (const block of next) {
      if (block === here) here = here.nextSibling
      else this.#copy.insertBefore(block, here)
    }
    this.#scroll()
  }

  #scroll() {
    this.#copy.style.translate = '0 ' + -this.#area.scrollTop + 'px'
  }
}

function blockFor({ text, marks, key }) {
  const block = Object.assign(document.createElement('div'), { key })
  let from = 0
  for (const { at, name, colour } of marks) {
    const mark = document.createElement('span')
    mark.dataset.name = name
    mark.style.setProperty('--hue', colour)
    block.append(text.slice(from, at), mark)
    from = at
  }
  block.append(text.slice(from), document.createElement('br'))
  return block
}
