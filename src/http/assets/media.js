// For the media library, which works without it. Files can be dropped or pasted anywhere on the page; they are uploaded one
// after the other, with their progress and a button to try again.
const form = document.querySelector('form.drop')
const input = form.elements.namedItem('file')
const said = words.mediaScript
const list = form.querySelector('.uploads')
const bytesMax = Number(form.dataset.bytesMax)
const element = (name, text = '') => {
  const made = document.createElement(name)
  made.textContent = text
  return made
}

let waiting = []
let busy = false

const next = async () => {
  const job = waiting.shift()
  busy = Boolean(job)
  if (!job) return refresh()
  await job()
  return next()
}
const queue = (job) => {
  waiting.push(job)
  if (!busy) next()
}

/** Adds a line with the file's name, progress and result, and uploads it. */
const add = (file) => {
  const line = element('li')
  const state = element('span', said.waits)
  const bar = element('progress')
  line.append(element('strong', file.name), bar, state)
  list.append(line)
  bar.setAttribute('aria-label', file.name)
  const fail = (why, isTransient) => {
    bar.remove()
    state.textContent = why + ' '
    state.className = 'failed'
    if (!isTransient) return
    const again = element('button', said.tryAgain)
    again.type = 'button'
    again.addEventListener('click', () => {
      line.remove()
      add(file)
      input.focus()
    })
    line.append(again)
  }
  if (file.size > bytesMax) return fail(said.tooLarge)
  queue(async () => {
    state.textContent = said.underWay
    const answer = await upload(form.action, file, (share) => (bar.value = share))
    if (!isTaken(answer)) {
      fail(uploadFault(answer), mayRetry(answer))
      if (answer.status !== 401) return
      const link = element('a', said.signIn)
      link.href = '/admin/login'
      link.target = '_blank'
      state.append(link)
      return
    }
    bar.remove()
    state.textContent = answer.status === 201 ? said.isHere : said.wasHere
  })
}

/** Replaces the list by the current one, unless a search or a later page is shown. */
const refresh = async () => {
  if (!list.querySelector('li') || location.search) return
  const answer = await fetch(form.getAttribute('action')).catch(() => undefined)
  if (!answer?.ok || answer.redirected) return
  const page = new DOMParser().parseFromString(await answer.text(), 'text/html')
  const fresh = page.getElementById('library')
  if (fresh) document.getElementById('library').replaceWith(fresh)
  offerCopies()
}

const addAll = (files) => {
  for (const file of files) add(file)
}
// Files are uploaded when they are chosen, so the button is not needed.
form.querySelector('button').remove()
input.required = false
input.addEventListener('change', () => {
  addAll(input.files)
  input.value = ''
})
form.addEventListener('submit', (event) => event.preventDefault())

takeDrops(form, addAll)
addEventListener('paste', (event) => {
  if (event.clipboardData?.files.length) addAll(event.clipboardData.files)
})
addEventListener('beforeunload', (event) => busy && event.preventDefault())
