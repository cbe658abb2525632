// Reads and writes the fields of the editor's form, and shows times in the blog's time zone.

const form = document.getElementById('writing')
const names = form.dataset.fields.split(' ')
const phrases = messages.writing
const field = (name) => form.elements.namedItem(name)
const byId = (id) => document.getElementById(id)
const body = field('body')

const isTick = (input) => input.type === 'checkbox'
const textIn = (input) => (isTick(input) && !input.checked ? '' : input.value)
const read = () => Object.fromEntries(names.map((name) => [name, textIn(field(name))]))
/** The server leaves out empty fields of kinds. */
const fieldText = (typed, name) => typed[name] ?? ''
const isSame = (a, b) => names.every((name) => fieldText(a, name) === fieldText(b, name))

/** Whether a key is for an input method, as Enter that confirms a word is. Safari has ended the composition by then. */
const isForWord = (event) => event.isComposing || event.keyCode === 229

/** Makes an element with attributes and children. */
function make(tag, attributes = {}, ...children) {
  const element = document.createElement(tag)
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value)
  element.append(...children)
  return element
}

const { lang } = document.documentElement
/** The language of the page, as it is written where the browser's owner lives. */
const locale =
  navigator.languages.find((each) => each.split('-')[0] === lang.split('-')[0]) ??
  (lang === 'en' ? 'en-GB' : lang)

/** Shows times as `today, 14:05`. */
function showTimes(root) {
  const timeZone = field('zone').value
  const dayOf = (at) => at.toLocaleDateString(locale, { dateStyle: 'medium', timeZone })
  for (const time of root.querySelectorAll('time[datetime]')) {
    const at = new Date(time.dateTime)
    const hour = at.toLocaleTimeString(locale, { timeStyle: 'short', timeZone })
    const day = dayOf(at)
    const said = day === dayOf(new Date()) ? phrases.today : day
    time.textContent = formatMessage(phrases.time, { day: said, time: hour })
  }
}

/** The button says whether readers see the text now, or on a date ahead. */
function namePublish() {
  // As the field has it: 2026-12-24T18:00.
  const now = new Date().toLocaleString('sv', { timeZone: field('zone').value }).replace(' ', 'T')
  for (const button of form.querySelectorAll('[name=do][value=publish]')) {
    button.textContent = field('at').value > now ? phrases.schedule : phrases.publish
  }
}

/** Makes the field as high as the title, in browsers without `field-sizing`. */
function fitTitle() {
  const title = field('title')
  if (CSS.supports('field-sizing', 'content')) return
  title.style.height = 'auto'
  title.style.height = title.scrollHeight + 2 + 'px'
}

/** Changes the fields. The caret stays at its place in the text. */
function write(values, patches) {
  for (const name of names) {
    const text = fieldText(values, name)
    if (isTick(field(name))) field(name).checked = text !== ''
    else if (name !== 'body' && field(name).value !== text) field(name).value = text
  }
  for (const [from, to, text] of patches.toReversed()) body.setRangeText(text, from, to, 'preserve')
  fitTitle()
  showCount()
}
