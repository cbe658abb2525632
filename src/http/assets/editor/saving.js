// Saves the text, one request at a time. After a button was pressed, the text of that moment is sent until there is an
// answer; otherwise what was typed is stored as unsaved every few seconds. Where others have saved, the answer is merged.

const draftMs = 3000
const typingPath = form.action + '/typing'
const retryMsMax = 60000

/** Revision ids that the text is based on, and the saved text. */
let was = field('was').value
/** As the server sent it: on a slow line the first words are typed before this script has come. */
const opened = { ...read(), title: field('title').defaultValue, body: body.defaultValue }
let saved = field('held').value ? {} : opened
/** The last text that the server has, saved or unsaved. */
let drafted = opened
/** Ids of this window's unsaved versions, also without an answer: the next one replaces them. */
let held = field('held').value
const heldMax = 50
/** Those of an earlier visit: they stay in the history when they are replaced. */
let earlier = held
/** While the text is written together with others (`together.js`): { id, text }. */
let sharing
/** The state of a shared text that the form's has, or was typed on; it goes wherever the text goes. */
const markNow = () =>
  sharing ? sharing.id + '.' + sharing.text.snapshot() : field('together').value
const sharedFields = () => ({ together: markNow(), ...(sharing && { shared: '1' }) })
/** A button that was pressed: { deed, typed, was, held, more }. */
let order
let isBusy = false
let isLeaving = false
/** Whether `leave` came to its end. */
let hasLeft = false
/** Whether the form holds a text from this browser's storage that the page does not mention yet. */
let isTakenUp = false
let retryMs = 0
let timer

const later = (ms) => {
  clearTimeout(timer)
  timer = setTimeout(work, ms)
}
/** Starts the wait only once, so that the text is also stored while somebody types without a pause. */
const soon = () => {
  // The server has the words of a shared text already: a long one is sent as a whole less often.
  timer ??= setTimeout(work, draftMs + (sharing ? body.value.length / 20 : 0))
}

/** What the page tells, by place. The page itself may have other words: browsers translate it. */
const told = { kept: '', trouble: '' }

/** Only changes are written, because screen readers announce them. */
function tellAt(place, ...words) {
  const text = words.map((word) => word.textContent ?? word).join('')
  if (told[place] === text) return
  told[place] = text
  byId(place).replaceChildren(...words)
}

const tell = (words) => tellAt('kept', words)
const trouble = (...words) => tellAt('trouble', ...words)

const postId = form.getAttribute('action').split('/').at(-1)
const ownKey = shelf + postId + ' ' + hex().slice(0, 16)
// A lock for as long as the window is open. At a plain http address browsers have none.
navigator.locks?.request(ownKey, () => new Promise(() => {}))

/** False: this browser stores nothing, so closing the page may lose what was typed. */
let isKept = true

let named = {}
/** The same text always has the same id, so that the server stores it once. */
function versionOf(typed) {
  if (!named.typed || !isSame(named.typed, typed)) named = { typed, version: hex() }
  return named.version
}

const versionsIn = (list) => list.split('.').filter(Boolean)
const without = (list, gone) =>
  versionsIn(list)
    .filter((version) => !gone.includes(version))
    .join('.')
const joined = (list, version) =>
  [...versionsIn(without(list, [version])), version].slice(-heldMax).join('.')

function keepNow() {
  const typed = read()
  const isThere = isSame(typed, drafted) && !order
  const text = { typed, was, held, version: versionOf(typed), at: Date.now(), isLeft: isLeaving }
  if (!isThere) text.together = markNow()
  try {
    if (isThere) localStorage.removeItem(ownKey)
    else localStorage.setItem(ownKey, JSON.stringify(text))
    isKept = true
  } catch {
    isKept = false
  }
}

/** @param otherwise - the words for a text that is not saved. */
function tellState(otherwise) {
  tell(isSame(read(), saved) ? (was ? phrases.saved : '') : otherwise)
}

const keptWords = () => (sharing ? phrases.keptShared : phrases.keptUnsaved)

function changed() {
  keepNow()
  if (!isKept) trouble(phrases.keepsNoCopy)
  if (retryMs > 0) return
  // Not while the message says that the text is kept: it soon will be again.
  if (told.kept !== keptWords() || isSame(read(), saved)) tellState(phrases.notSavedYet)
  soon()
}

/** Merges the stored text with what was typed meanwhile. @returns false where both changed the same place. */
function takeIn(answer, sent) {
  const now = read()
  // After a button was pressed twice, the first answer has brought the same.
  const isThere = now.body === answer.typed.body
  const patches = isThere ? [] : moved(sent.body, now.body, answer.patches)
  const values = { ...now }
  let isMet = patches === undefined
  for (const name of names) {
    const text = fieldText(answer.typed, name)
    if (name === 'body' || text === fieldText(sent, name) || text === now[name]) continue
    if (now[name] === fieldText(sent, name)) values[name] = text
    else isMet = true
  }
  if (isMet) return false
  write(values, patches)
  return true
}

/** The last HTML of each part of the page: the same is not written again, because screen readers would announce it. */
const said = {}

/** Updates parts of the page. The focus stays on its button, or moves to the one that replaced it. */
function show({ parts }) {
  const focused = document.activeElement
  for (const [id, html] of Object.entries(parts)) {
    if (said[id] === html) continue
    said[id] = html
    const place = byId(id)
    const hadFocus = place.contains(focused)
    place.innerHTML = html
    showTimes(place)
    if (hadFocus) (byId(focused.id) ?? place.querySelector('button') ?? body).focus()
  }
  namePublish()
}

/** Faults are told as a part of a sentence, or as a whole one. */
const sentence = (text) =>
  text.charAt(0).toUpperCase() + text.slice(1) + (/[.!?。！？।؟]$/.test(text) ? '' : '.')

const errorsOf = (problem) => (problem.status === 422 ? (problem.errors ?? []) : [])

/** Shows errors beside their fields. */
function showErrors(errors) {
  for (const each of form.querySelectorAll('.field > .error')) each.remove()
  for (const each of form.querySelectorAll('[aria-invalid]')) each.removeAttribute('aria-invalid')
  let first
  for (const { field: name, message } of errors) {
    const input = byId(name === 'publishedAt' ? 'at' : name)
    if (!input) continue
    const text = sentence(message)
    input.before(make('p', { class: 'error', id: name + '-error' }, text))
    input.setAttribute('aria-invalid', 'true')
    input.closest('details')?.setAttribute('open', '')
    const ids = (input.getAttribute('aria-describedby') ?? '').split(' ').filter((id) => byId(id))
    input.setAttribute('aria-describedby', [...new Set([...ids, name + '-error'])].join(' '))
    first ??= input
  }
  first?.focus()
}

const renewUnsaved = () =>
  renew('unsaved')
    .then(() => showTimes(byId('unsaved')))
    .catch(() => {
      // The notice appears with the next answer.
    })

const orderFields = ({ deed, was, held, more }) => ({ do: deed, was, held, ...more })

async function saveOrder() {
  const sent = order
  const answer = await send(form.action, sent.typed, orderFields(sent))
  if (order === sent) order = undefined
  showErrors([])
  // A shared text brings in the words of other saves by itself.
  const isOwn = answer.was === answer.own && answer.patches.length === 0
  const isTaken = (!sharing || isOwn) && takeIn(answer, sent.typed)
  toldBasis = ''
  if (field('together').value === sent.more.together) field('together').value = ''
  was = isTaken ? answer.was : answer.own
  saved = isTaken ? answer.typed : sent.typed
  drafted = saved
  held = without(held, versionsIn(sent.held))
  earlier = ''
  field('held').value = held
  field('was').value = was
  history.replaceState(null, '', form.action)
  // Removes the notice about this text, unless it offers another one.
  if (!byId('unsaved').querySelector('[name=take]:not([value=saved])')) {
    byId('unsaved').replaceChildren()
  }
  show(answer)
}

/** Fields for an unsaved version. Its id is remembered at once, because the answer may get lost. */
function draftFields(typed) {
  const version = versionOf(typed)
  const keeps = isSame(typed, opened) ? '' : earlier
  const fields = { was, held: without(held, [version]), version, keeps, ...sharedFields() }
  held = joined(held, version)
  // The server cannot tell that where somebody has saved since.
  return was && isSame(typed, saved) ? { ...fields, unchanged: '1' } : fields
}

async function saveDraft(typed) {
  const fields = draftFields(typed)
  const answer = await send(typingPath, typed, fields, document.hidden)
  held = without(held, versionsIn(fields.held))
  field('held').value = held
  earlier = isSame(typed, opened) ? held : ''
  drafted = typed
  if (isTakenUp) renewUnsaved()
  isTakenUp = false
  if (answer.typed && takeIn(answer, typed)) {
    was = answer.was
    saved = answer.saved
    field('was').value = was
  } else if (answer.typed) return
  show(answer)
}

/** Sends what the server does not have yet, before the page is closed. */
function leave() {
  isLeaving = true
  const typed = read()
  const sendLast = (path, text, more) => send(path, text, more, true).catch(() => {})
  if (order) sendLast(form.action, order.typed, orderFields(order))
  if (!isSame(typed, order?.typed ?? drafted)) sendLast(typingPath, typed, draftFields(typed))
  keepNow()
  hasLeft = true
}

/** Whether `text` was typed after the one in the form. */
const isNext = (text) => {
  const before = versionsIn(text.held)
  return held ? versionsIn(held).every((each) => before.includes(each)) : text.was === was
}

/** Puts a text that this browser has kept into the form. */
function goOn({ typed, was: basis, held: before, together = '', version }) {
  write({ ...read(), ...typed }, [[0, body.value.length, typed.body]])
  was = basis
  field('together').value = together
  held = version ? joined(before, version) : before
  earlier = ''
  field('was').value = was
  saved = {}
  drafted = {}
  isTakenUp = true
  form.dispatchEvent(new Event('input'))
}

/** Goes on with the newest text of closed windows, unless the server's is newer. @returns the other texts. */
async function takeUp() {
  const texts = await leftBehind(ownKey)
  const last = texts.findLast(({ post }) => post === postId)
  if (!last || !isSame(read(), opened)) return texts
  const isHere = versionsIn(held).includes(last.version) || isSame(last.typed, opened)
  if (!isHere && !isNext(last)) return texts
  if (!isHere) goOn(last)
  localStorage.removeItem(last.key)
  return texts.filter((text) => text !== last)
}

/** Sends them to the server, which then offers them on this page. */
async function bringOthers(texts) {
  for (const text of texts) {
    // One that is refused stays in this browser, and the others are sent all the same.
    const answer = await bringIn(text, held).catch(() => {})
    if (answer && text.post === postId) show(answer)
  }
  const isNew = new URLSearchParams(location.search).has('new')
  if (isNew && texts.some(({ post }) => post !== postId)) renewUnsaved()
}

async function work() {
  clearTimeout(timer)
  timer = undefined
  if (isBusy) return
  const typed = read()
  if (!order && isSame(typed, drafted)) return
  isBusy = true
  const isOrder = order !== undefined
  try {
    if (isOrder) {
      tell(phrases.saving)
      await saveOrder()
    } else await saveDraft(typed)
    retryMs = 0
    trouble()
    tellState(keptWords())
    // The text may have changed by a merge, or while the preview could not be asked for.
    previewSoon()
    isBusy = false
    keepNow()
    if (order) work()
    else if (!isSame(read(), drafted)) soon()
  } catch (fault) {
    isBusy = false
    keepNow()
    explain(fault, isOrder)
  }
}

const makeButton = (label, act) => {
  const button = make('button', { type: 'button' }, label)
  button.addEventListener('click', act)
  return button
}

/** Says why a text was not saved, and tries again where that may help. @param isOrder - a button was pressed. */
function explain({ status, problem = {}, message }, isOrder = false) {
  const isTransient = status === undefined || status === 429 || status >= 500
  const again = makeButton(phrases.tryNow, () => work())
  if (problem.code === 'BLOG_OTHER_WRITER') {
    const goOn = makeButton(phrases.saveAnyway, () => {
      field('writer').value = ''
      signature = ''
      work()
    })
    tell(phrases.keptHere)
    return trouble(problem.detail + ' ', goOn)
  }
  if (!isTransient && status !== 401) {
    if (!isOrder) {
      // A button was pressed meanwhile: its save will say what is wrong.
      if (order) return work()
      tell(phrases.keptHere)
      const why = errorsOf(problem).map(({ field: name, message: fault }) => name + ': ' + fault)
      return trouble(
        formatMessage(phrases.serverRefuses, {
          why: why.join('; ') || (problem.detail ?? message),
        }),
      )
    }
    order = undefined
    showErrors(errorsOf(problem))
    tell(phrases.notSaved)
    trouble(
      errorsOf(problem).length
        ? phrases.seeBelow
        : formatMessage(phrases.notSavedWhy, { why: problem.detail ?? message }),
    )
    return
  }
  tell(phrases.keptHere)
  retryMs = Math.min(retryMsMax, Math.max(2000, retryMs * 2))
  later(retryMs)
  if (status === 401) {
    const signIn = (said) => make('a', { href: '/admin/login', target: '_blank' }, said)
    trouble(...formatToParts(phrases.signedOut, { signIn }))
  } else trouble((status === undefined ? phrases.unreachable : phrases.storeAway) + ' ', again)
}

/** Saves the text, with the files that are on their way to it. @param deed - value of the button that was pressed. */
async function press(deed) {
  tell(phrases.saving)
  await upToHere
  const typed = read()
  order = { deed, typed, was, held: joined(held, versionOf(typed)), more: sharedFields() }
  keepNow()
  work()
}

/** Loads another text; what is in the form is stored first. */
async function choose({ name, value }) {
  const typed = read()
  try {
    const { next } = await send(form.action, typed, { ...draftFields(typed), [name]: value })
    drafted = typed
    order = undefined
    location.assign(next)
  } catch (fault) {
    explain(fault)
  }
}

const signOutMsMax = 5000

/** Sends the text before signing out, which ends the right to do so. */
async function signOut(event) {
  if (!order && isSame(read(), drafted)) return
  event.preventDefault()
  const sent = (order ? saveOrder() : Promise.resolve()).then(() => saveDraft(read()))
  const waited = new Promise((resolve) => setTimeout(resolve, signOutMsMax))
  await Promise.race([sent, waited]).catch(() => {
    // The text stays in this browser.
  })
  event.target.submit()
}

/** Puts the page into the menu, or takes it out, without saving the text. */
async function switchMenu(button) {
  try {
    const answer = await send(button.formAction, {}, { menu: button.value })
    button.outerHTML = answer.button
    byId('in-menu').focus()
  } catch (fault) {
    trouble(
      formatMessage(phrases.menuUnchanged, { why: fault.problem?.detail ?? phrases.tryLater }),
    )
  }
}

form.addEventListener('submit', (event) => {
  const button = event.submitter
  if (button?.name === 'menu') {
    event.preventDefault()
    return switchMenu(button)
  }
  if (!['do', 'take', 'drop'].includes(button?.name)) return
  event.preventDefault()
  if (button.name !== 'do') return choose(button)
  button.closest('details')?.removeAttribute('open')
  press(button.value)
})
document.querySelector('.who').addEventListener('submit', signOut)
form.addEventListener('input', changed)
for (const name of ['online', 'focus']) addEventListener(name, () => retryMs > 0 && work())
document.addEventListener('visibilitychange', () => {
  if (isLeaving) return
  keepNow()
  // Telephones may close a hidden page without any event.
  if (document.hidden || retryMs > 0) work()
})
addEventListener('pagehide', leave)
// Firefox stops the script that runs while somebody leaves by the address bar, but not the next one.
addEventListener('pagehide', () => hasLeft || leave())
addEventListener('pageshow', (event) => {
  if (!event.persisted) return
  isLeaving = hasLeft = false
  changed()
})
addEventListener('beforeunload', (event) => {
  if (!isKept && !isSame(read(), drafted)) event.preventDefault()
})
