/** The comment and sign-up forms. The blog applies its spam check and rate limits to each visitor. */

import { randomUUID } from 'node:crypto'
import { Hono, type Context } from 'hono'
import { bodyLimit } from 'hono/body-limit'
import { csrf } from 'hono/csrf'
import { html, raw } from 'hono/html'

import { ApiError, toError, type Api, type Schemas } from './client.mts'
import { date, notice, postPath, render, renderError, type Html } from './views.mts'

export interface Env {
  Bindings: { ip: string | undefined }
}

type Fields = Partial<Record<string, string>>

const readForm = async (c: Context): Promise<Fields> =>
  Object.fromEntries(new URLSearchParams(await c.req.text()))

function describeVisitor({ env, req }: Context<Env>) {
  if (!env.ip) throw new Error('The visitor has no IP address. Check BEHIND_PROXY.')
  return {
    ip: env.ip,
    userAgent: req.header('user-agent') ?? '',
    referrer: req.header('referer') ?? '',
  }
}

/** Only bots fill in this field. */
const honeypot = html`<input name="fax" hidden autocomplete="off" />`

const commentForm = (path: string, sent: Fields) =>
  html`<form method="post" action="${path}/comments">
    <input type="hidden" name="postId" value="${sent.postId}" />
    <input type="hidden" name="key" value="${sent.key}" />
    <label>Name <input name="author" value="${sent.author}" autocomplete="name" required /></label>
    <label>Comment <textarea name="body" rows="5" required>${sent.body}</textarea></label>
    ${honeypot} <button>Post comment</button>
  </form>`

const signUpForm = (email = '') =>
  html`<form method="post" action="/subscribe">
    <p>Get new posts by email.</p>
    <label>
      Email <input type="email" name="email" value="${email}" autocomplete="email" required />
    </label>
    ${honeypot} <button>Subscribe</button>
  </form>`

/** Nests each reply in its parent. A reply whose parent is hidden or on an earlier page is only labelled. */
function thread(comments: Schemas['Comment'][], timeZone: string) {
  const ids = new Set(comments.map(({ id }) => id))
  const replies = Map.groupBy(comments, ({ parent }) => (parent && ids.has(parent) ? parent : null))
  const show = (parent: string | null): Html[] =>
    (replies.get(parent) ?? []).map(
      (comment) =>
        html`<article id="comment-${comment.id}">
          <p class="meta">
            <b>${comment.author}</b> ${comment.parent && 'replied on'}
            ${date(comment.createdAt, timeZone)}
          </p>
          ${raw(comment.html)} ${show(comment.id)}
        </article>`,
    )
  return show(null)
}

export async function commentSection(
  c: Context,
  api: Api,
  post: Schemas['PostSelection'],
  timeZone: string,
) {
  const { cursor, held } = c.req.query()
  const params = { path: { id: post.id }, query: { limit: 100, ...(cursor && { cursor }) } }
  // The post and the form are still useful if the comments cannot be read.
  const { data } = await api.GET('/api/posts/{id}/comments', { params })
  const comments = data && thread(data.comments, timeZone)
  // The spam check may have approved the comment since it was sent.
  const sent = held && (await api.GET('/api/comments/{id}', { params: { path: { id: held } } }))
  const form = commentForm(postPath(post), { postId: post.id, key: randomUUID() })
  const later = data?.next && `?cursor=${encodeURIComponent(data.next)}#comments`
  return html`<section id="comments">
    <h2>Comments</h2>
    ${sent && !sent.data && notice('Your comment is awaiting moderation.')}
    ${comments ?? notice('Comments are temporarily unavailable.')}
    ${later && html`<a href="${later}">Later comments</a>`}
    ${data?.isClosed ? notice('Comments are closed.') : form}
  </section>`
}

export function createForms(api: Api, token: string): Hono<Env> {
  const forms = new Hono<Env>()
  const headers = { authorization: `Bearer ${token}` }
  forms.post('*', csrf(), bodyLimit({ maxSize: 200_000 }))

  forms.post('/posts/:slug/comments', async (c) => {
    const back = postPath({ kind: 'post', slug: c.req.param('slug') })
    const sent = await readForm(c)
    const { postId = '', key = randomUUID(), author = '', body = '', fax = '' } = sent
    const result = await api.POST('/api/posts/{id}/comments', {
      headers,
      // With the key, submitting the form twice adds one comment.
      params: { path: { id: postId }, header: { 'Idempotency-Key': key } },
      body: { author, body, contact_me_by_fax: fax, visitor: describeVisitor(c) },
    })
    if (!result.data) return renderError(c, toError(result), commentForm(back, sent))
    const { id, status } = result.data
    return c.redirect(`${back}${status === 'approved' ? '' : `?held=${id}`}#comments`, 303)
  })

  forms.get('/subscribe', (c) => {
    const isSent = c.req.query('sent')
    return render(c, 'Subscribe', isSent ? notice('Check your inbox to confirm.') : signUpForm())
  })

  forms.post('/subscribe', async (c) => {
    const { email = '', fax = '' } = await readForm(c)
    const body = { email, contact_me_by_fax: fax, visitor: describeVisitor(c) }
    const result = await api.POST('/api/subscriptions', { headers, body })
    if (result.response.ok) return c.redirect('/subscribe?sent=1', 303)
    if (result.response.status === 404) throw new ApiError(404, 'The newsletter is turned off.')
    return renderError(c, toError(result), signUpForm(email))
  })
  return forms
}
