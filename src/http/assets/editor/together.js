// Writing the text together. The window tells the server that it is open; when somebody else's is, too, both show one
// shared text. Words that were typed before are shared only by a click. Unsaved texts and saves go on as without this.

const togetherPath = form.action + '/together'
const windowId = hex().slice(0, 16)
/** Keystrokes that no server has yet: the next window of this browser sends them. */
const unsentShelf = 'ringpost keys ' + writer + ' ' + postId + ' '
const pausesMs = { typing: 60, together: 200, alone: 2000, hidden: 15000, word: 1000, menu: 20000 }

let reportCount = 0
/** What the server answered last. */
let meeting = { others: [] }
/** Display names by account. */
const displayNames = new Map()
/** The latest revisions that the server has named for the shared text. */
let toldBasis = ''
/** The last try to join that failed: { key, isPrivate, pauseMs, untilMs }. */
let refusal = {}
let maySharePrivate = false
let caughtUpWith = ''
/** Also before `beginReports`: a text that this browser has kept comes into the form first. */
let isReporting = true
let reportTimer
let failures = 0
/** Until then the field must not change under the writer's hands. */
let heldUntilMs = 0
let restUntilMs = 0
let menuUntilMs = 0
const mustWait = () => Date.now() < Math.max(heldUntilMs, menuUntilMs)

async function report(fields, isLast = false) {
  const known = [...displayNames.keys()].join(' ')
  const own = { window: windowId, count: String(++reportCount), was, named: known }
  const answer = await send(togetherPath, fields, { ...own, zone: field('zone').value }, isLast)
  for (const [account, name] of answer.names) displayNames.set(account, name)
  return (meeting = answer)
}

function keepUnsent() {
  const unsent = sharing?.text.unsent()
  try {
    if (unsent) localStorage.setItem(unsentShelf + windowId, JSON.stringify([sharing.id, unsent]))
    else if (sharing) localStorage.removeItem(unsentShelf + windowId)
  } catch {
    // `keepNow` says that this browser keeps nothing.
  }
}

/** What closed windows could not send. Sending it twice does no harm. */
async function sendLeftKeys() {
  let keys = []
  try {
    keys = Object.keys(localStorage).filter((key) => key.startsWith(unsentShelf))
  } catch {
    // Then there is none.
  }
  for (const key of keys) {
    const [text, unsent] = JSON.parse(localStorage.getItem(key)) ?? []
    if (text === undefined) continue
    await report({ text, ...unsent }).catch((fault) => {
      if (fault.status !== 413 && fault.status !== 422) throw fault
    })
    localStorage.removeItem(key)
  }
}

/** Goes on with a text of its own. */
function leaveShared(isSaved) {
  field('together').value = isSaved ? '' : markNow()
  sharing.text.end()
  sharing = undefined
  maySharePrivate = false
}

async function join(id) {
  const [sent, basis, mark] = [body.value, was, markNow()]
  const key = [id, basis, mark, maySharePrivate].join(' ')
  // A private text is compared again only when it is back to the saved one.
  const isDue = refusal.isPrivate ? sent === saved.body : Date.now() > refusal.untilMs
  if (refusal.key === key && !isDue) return
  const { script } = meeting
  const { shared: news } = await report({ text: id, body: sent, together: mark })
  const isPrivate = news.start?.patches.length > 0 && !maySharePrivate && sent !== saved.body
  if (!news.start || isPrivate) {
    const pauseMs = refusal.key === key ? Math.min(300000, 2 * refusal.pauseMs) : 1000
    refusal = { key, isPrivate, pauseMs, untilMs: Date.now() + pauseMs }
    return
  }
  const { SharedText, replaceText } = await import(script)
  // A save, a merge or an input method has come between: the next round tries again.
  if (isBusy || order || mustWait() || was !== basis || markNow() !== mark) return
  const isSaved = body.value === sent && sent === saved.body
  const change = () => {
    // Who only looks on has no unsaved text.
    if (!sharing?.hasTyped) drafted = { ...drafted, body: body.value }
    form.dispatchEvent(new Event('input'))
  }
  const move = (to) => {
    for (const place of places) place.at = to(place.at)
    lastText = body.value
    begunItem = begunItem?.map(to)
  }
  const on = { move, change }
  const text = new SharedText(body, news, isSaved ? undefined : sent, on)
  sharing = { id, text, replaceText, hasTyped: !isSaved }
  refusal = {}
  toldBasis = ''
  if (isSaved) return change()
  // The unsaved text is stored again, with its mark: else its words could be shared a second time.
  drafted = named = {}
  keepUnsent()
  keepNow()
  work()
}

/** The tags that either has added, without those that either has removed. */
function mergeTags(...lists) {
  const [before, mine, theirs] = lists.map((list) =>
    (list.match(/"(?:[^"]|"")+"|[^\s,،、，][^,،、，]*/g) ?? []).map((tag) => tag.trim()),
  )
  const stays = (tag) => !before.includes(tag) || (mine.includes(tag) && theirs.includes(tag))
  return [...new Set([...theirs, ...mine])].filter(stays).join(', ')
}

/** Takes the other fields of later revisions. Where both changed one, the form keeps its basis, and saving tells. */
function takeBasis(basis) {
  toldBasis = basis.was
  const values = read()
  for (const name of names.filter((each) => each !== 'body')) {
    const [before, theirs] = [fieldText(saved, name), fieldText(basis.saved, name)]
    if (basis.was === was && saved.body === undefined) break
    if (theirs === values[name] || (theirs === before && saved.body !== undefined)) continue
    if (saved.body === undefined || (values[name] !== before && name !== 'tags')) return
    values[name] = values[name] === before ? theirs : mergeTags(before, values[name], theirs)
  }
  write(values, [])
  if (!basis.isIncluded) {
    const { replaceText } = sharing
    leaveShared(true)
    replaceText(body, basis.saved.body)
  }
  // The next unsaved text is compared with the new revision.
  if (was !== basis.was && held) drafted = {}
  field('was').value = was = basis.was
  saved = basis.saved
  show(basis)
  form.dispatchEvent(new Event('input'))
}

async function exchange() {
  const basis = was
  const { id, text } = sharing
  const { shared: news, offer } = await report({ text: id, basis: toldBasis, ...text.report() })
  if (news.isFull) return leaveShared(false)
  const beganMs = Date.now()
  const isTaken = text.take(news, mustWait() || beganMs < restUntilMs)
  // A browser lays out the whole text for each change. A very long one must leave time for the writer's own keys.
  if (isTaken && body.scrollHeight > 0) restUntilMs = 2 * Date.now() - beganMs
  keepUnsent()
  // While the form is being sent, its basis stays.
  if (!isTaken || order || was !== basis) return
  // With nothing unsaved it may leave: to go where the others are, or because they have gone.
  const isFree = news.isSaved && !text.unsent() && !isBusy && !mustWait()
  if (news.basis?.isIncluded || (news.basis && isFree)) takeBasis(news.basis)
  if (sharing && isFree && offer !== id && body.value === saved.body) leaveShared(true)
}

let toldOthers = ''

function showOthers() {
  const isWithUs = ({ text }) => text === sharing?.id
  const nameFor = ({ account }) => displayNames.get(account) ?? account
  const carets = meeting.others.filter(isWithUs)
  sharing?.text.showCarets(carets.map((each) => ({ name: nameFor(each), caret: each.caret })))
  const others = meeting.others.filter(({ account }) => account !== writer)
  const mayShare = !sharing && refusal.isPrivate === true
  const all = sharing || mayShare ? [...new Set(others.map(nameFor))].sort() : []
  const isTogether = others.every(isWithUs)
  const key = all.length === 0 ? '' : [...all, mayShare, isTogether].join('\n')
  if (key === toldOthers) return
  toldOthers = key
  said.others = undefined
  if (key === '') {
    byId('others').replaceChildren()
    return askForOthers()
  }
  const phrase = phrases.alsoHere[new Intl.PluralRules(lang).select(all.length)]
  const list = new Intl.ListFormat(lang).format(all)
  const line = make('p', {}, formatMessage(phrase ?? phrases.alsoHere.other, { names: list }), ' ')
  if (isTogether) line.append(phrases.together)
  const share = () => {
    maySharePrivate = true
    body.focus()
    reportSoon(0)
  }
  if (mayShare) line.append(makeButton(phrases.share, share))
  byId('others').replaceChildren(make('div', { class: 'notice ask', role: 'status' }, line))
}

/** Merges what was saved since into a text of its own, as storing it does. */
function catchUp(revision) {
  if (revision === was || revision === caughtUpWith || isBusy || order || mustWait()) return
  caughtUpWith = revision
  drafted = {}
  work()
}

async function meet() {
  if (sharing) return exchange()
  const [mark, basis] = [markNow(), was]
  await sendLeftKeys()
  const { offer, revision } = await report(mark ? { together: mark } : {})
  // A text with words of a shared one belongs to that until it is saved.
  const id = mark ? mark.split('.')[0] : offer
  if (!id) maySharePrivate = false
  if (id && !isBusy && !order) await join(id)
  if (!sharing && was === basis && (!id || refusal.key)) catchUp(revision)
}

async function reportNow() {
  reportTimer = undefined
  if (isReporting || isLeaving) return
  isReporting = true
  try {
    // A post that was never saved has no other writers.
    if (was) await meet()
    failures = 0
  } catch (fault) {
    // Saving tells what is wrong. The text stays shared through an outage, and through signing in again.
    failures++
    // `fetch` and `import` fail with a TypeError.
    if (fault.status === undefined && !(fault instanceof TypeError)) reportError(fault)
    // One lost request is no news for a screen reader.
    if (failures > 2) meeting = { others: [] }
    if (sharing && [403, 404, 413, 422].includes(fault.status)) leaveShared(false)
  }
  isReporting = false
  showOthers()
  const isAlone = !meeting.offer && !meeting.others.some(({ text }) => text === sharing?.id)
  const usual = isAlone ? pausesMs.alone : pausesMs.together
  if (failures > 0) reportSoon(Math.min(5000, 250 * 2 ** failures))
  else if (sharing?.text.unsent()) reportSoon(pausesMs.typing)
  else reportSoon(document.hidden ? pausesMs.hidden : usual)
}

let reportAtMs = 0
/** Never later than it was planned. */
function reportSoon(ms) {
  if (reportTimer !== undefined && reportAtMs <= Date.now() + ms) return
  clearTimeout(reportTimer)
  reportAtMs = Date.now() + ms
  reportTimer = setTimeout(reportNow, ms)
}

function beginReports() {
  isReporting = false
  reportSoon(0)
}

form.addEventListener('input', () => {
  if (!sharing?.text.unsent()) return
  sharing.hasTyped = true
  keepUnsent()
  if (failures === 0) reportSoon(0)
})
// A change of the field ends the word that an input method composes. Android's keyboards compose every word that the caret
// touches, for as long as it stays; where the letters are the word already, a pause is enough.
const isConverted = (word) =>
  !navigator.userAgent.includes('Android') ||
  navigator.languages.some((language) => language.startsWith('zh')) ||
  /[\p{sc=Han}\p{sc=Hira}\p{sc=Kana}\p{sc=Hang}\p{sc=Bopo}]/u.test(word)
for (const name of ['compositionstart', 'compositionupdate']) {
  body.addEventListener(name, ({ data }) => {
    heldUntilMs = isConverted(data) ? Infinity : Date.now() + pausesMs.word
  })
}
for (const name of ['compositionend', 'blur']) body.addEventListener(name, () => (heldUntilMs = 0))
// The browser's menu corrects the spelling at the place where it was opened. The page hears nothing until it is closed.
body.addEventListener('contextmenu', () => (menuUntilMs = Date.now() + pausesMs.menu))
for (const name of ['input', 'keydown', 'pointerdown', 'pointermove', 'wheel']) {
  addEventListener(name, () => (menuUntilMs = 0), { passive: true })
}
for (const name of ['online', 'focus', 'pageshow']) addEventListener(name, () => reportSoon(0))
document.addEventListener('visibilitychange', () => reportSoon(0))
addEventListener('pagehide', () => {
  if (!was || reportCount === 0) return
  // The unsaved text needs what a browser sends for a closed page: only a few keystrokes go along.
  const unsent = sharing?.text.unsent()
  const last = unsent?.update.length < 2000 ? { text: sharing.id, ...sharing.text.report() } : {}
  report({ ...last, closed: '1' }, true).catch(() => {})
})
