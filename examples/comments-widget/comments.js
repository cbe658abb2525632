// Lists and submits the comments of a Ringpost post from a page on another origin. It needs no token.

const widget = document.querySelector('#comments')
const form = widget.querySelector('form')
const button = form.querySelector('button')
const notice = widget.querySelector('[role=status]')
const blog = widget.dataset.blog.replace(/\/$/, '')
const url = `${blog}/api/posts/${widget.dataset.post}/comments`

async function request(target, options) {
  const response = await fetch(target, options).catch(() => {
    throw new Error('The blog is unreachable, or does not accept comments from this site.')
  })
  const json = await response.json()
  if (!response.ok) throw new Error(json.detail ?? json.title)
  return json
}

function showComment({ id, author, html }) {
  if (document.getElementById(`comment-${id}`)) return
  const item = document.createElement('li')
  item.id = `comment-${id}`
  // The server sanitises `html`. All other fields are plain text.
  item.innerHTML = html
  item.prepend(Object.assign(document.createElement('strong'), { textContent: author }))
  widget.querySelector('ol').append(item)
}

function showError(error) {
  notice.textContent = error.message
}

async function loadComments(query = '') {
  const { comments, next } = await request(`${url}?limit=100${query}`)
  for (const comment of comments) showComment(comment)
  if (next !== null) await loadComments(`&cursor=${encodeURIComponent(next)}`)
}

// Resubmitting an unchanged form reuses its key, so a retry stores no duplicate.
let idempotencyKey
form.addEventListener('input', () => (idempotencyKey = undefined))

async function submitComment() {
  idempotencyKey ??= crypto.getRandomValues(new Uint32Array(4)).join('-')
  const comment = await request(url, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', 'Idempotency-Key': idempotencyKey },
    body: JSON.stringify(Object.fromEntries(new FormData(form))),
  })
  form.reset()
  const isPublished = comment.status === 'approved'
  if (isPublished) showComment(comment)
  notice.textContent = isPublished ? 'Comment posted.' : 'Your comment is awaiting moderation.'
}

form.addEventListener('submit', (event) => {
  event.preventDefault()
  button.disabled = true
  void submitComment()
    .catch(showError)
    .finally(() => (button.disabled = false))
})

await loadComments().catch(showError)
