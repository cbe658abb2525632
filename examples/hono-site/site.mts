/** A small site on a Ringpost store. Hono's `html` escapes every value, except the store's sanitised HTML in `raw`. */

import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { Hono, type Context } from 'hono'
import { basicAuth } from 'hono/basic-auth'
import { bodyLimit } from 'hono/body-limit'
import { csrf } from 'hono/csrf'
import { html, raw } from 'hono/html'
import { HTTPException } from 'hono/http-exception'
import { StoreError, type Conflict, type ContentStore, type Post } from 'ringpost'

const style = readFileSync(new URL('style.css', import.meta.url), 'utf8')

const page = (title: string, content: unknown) =>
  html`<!doctype html>
    <html lang="en">
      <meta name="viewport" content="width=device-width" />
      <title>${title}</title>
      <link rel="stylesheet" href="/style.css" />
      <header>
        <a href="/">Harbour notes</a>
        <form action="/">
          <input type="search" name="q" placeholder="Search" aria-label="Search" />
        </form>
      </header>
      <main>
        <h1>${title}</h1>
        ${content}
      </main>
    </html>`

const tagLink = (name: string) =>
  html`<a class="tag" href="/?tag=${encodeURIComponent(name)}">${name}</a>`
const byline = (post: Post) =>
  html`<p class="meta">${post.publishedAt?.slice(0, 10)} ${post.tagNames.map(tagLink)}</p>`
const hidden = (name: string, value: string) =>
  html`<input type="hidden" name="${name}" value="${value}" />`
const nextLink = (c: Context, cursor: string | null) =>
  cursor &&
  html`<a rel="next" href="?${new URLSearchParams({ ...c.req.query(), cursor })}">Next page</a>`

const conflictForm = (post: Post, conflict: Conflict) =>
  html` <form class="conflict" method="post" action="/edit/${post.id}/resolve">
    <h2>Conflicting edits of the ${conflict.field}</h2>
    ${hidden('revision', post.revision)} ${hidden('id', conflict.id)}
    <pre>${conflict.shown.text || '(removed)'}</pre>
    <pre>${conflict.hidden.text || '(removed)'}</pre>
    <button name="keep" value="shown">Keep the current version</button>
    <button name="keep" value="hidden">Use the other version</button>
  </form>`

const readForm = async (c: Context) => Object.fromEntries(new URLSearchParams(await c.req.text()))

export function createSite(store: ContentStore, password: string): Hono {
  const app = new Hono()
  app.use(csrf(), bodyLimit({ maxSize: 1_000_000 }))
  app.use('/edit/*', basicAuth({ username: 'editor', password }))
  app.get('/style.css', (c) => c.body(style, 200, { 'content-type': 'text/css' }))
  app.get('/media/*', (c) => store.media.fetch(c.req.raw))

  app.get('/', async (c) => {
    const { q, tag, cursor } = c.req.query()
    const { posts, next, incomplete } = q
      ? await store.search({ q, cursor, limit: 3 })
      : await store.posts.list({ ...(tag && { tag }), cursor, limit: 3 })
    const cards = posts.map(
      async (post) =>
        html`<article>
          <h2><a href="/posts/${post.id}">${post.title}</a></h2>
          ${byline(post)}
          <p>${'snippet' in post ? raw(post.snippet) : (await store.posts.render(post)).excerpt}</p>
        </article>`,
    )
    const notice = incomplete ? 'Some posts may be missing.' : !posts.length && 'No posts found.'
    const content = html`<p>${notice}</p>
      ${await Promise.all(cards)} ${nextLink(c, next)}`
    return c.html(page(q ? `Results for “${q}”` : (tag ?? 'Latest posts'), content))
  })

  app.get('/posts/:id', async (c) => {
    const post = await store.posts.get(c.req.param('id'))
    if (!post?.isPublic) return c.notFound()
    const thread = await store.comments.list(post.id, { cursor: c.req.query('cursor') })
    const comments = thread.comments.map(async (comment) => {
      const rendered = await store.comments.render(comment)
      return html`<article><b>${comment.author}</b>${raw(rendered.html)}</article>`
    })
    const content = html`${byline(post)} ${raw((await store.posts.render(post)).html)}
      <p><a href="/edit/${post.id}">Edit</a></p>
      <h2>Comments (${thread.total})</h2>
      ${await Promise.all(comments)} ${nextLink(c, thread.next)}
      <form method="post">
        ${hidden('key', randomUUID())}
        <label>Name <input name="author" required /></label>
        <label>Comment <textarea name="body" required></textarea></label>
        <button>Post comment</button>
      </form>`
    return c.html(page(post.title, content))
  })

  app.post('/posts/:id', async (c) => {
    const { author = '', body = '', key = '' } = await readForm(c)
    // With the key, submitting the form twice adds one comment.
    await store.comments.add(c.req.param('id'), { author, body }, { idempotencyKey: key })
    return c.redirect(c.req.path, 303)
  })

  app.get('/edit/:id', async (c) => {
    const post = await store.posts.get(c.req.param('id'))
    if (!post) return c.notFound()
    const conflicts = (await store.posts.conflicts(post.id)) ?? []
    const content = html`${conflicts.map((conflict) => conflictForm(post, conflict))}
      <form method="post">
        ${hidden('revision', post.revision)}
        <label>Markdown <textarea name="body" rows="12">${post.body}</textarea></label>
        <button>Save</button> <a href="/posts/${post.id}">View post</a>
      </form>`
    return c.html(page(`Edit “${post.title}”`, content))
  })

  // Each form names the revision that it showed, so saves since then are merged.
  app.post('/edit/:id', async (c) => {
    const { revision = '', body = '' } = await readForm(c)
    const post = await store.posts.update({ id: c.req.param('id'), revision }, { body })
    return c.redirect(`/${post.conflicts.length > 0 ? 'edit' : 'posts'}/${post.id}`, 303)
  })

  app.post('/edit/:id/resolve', async (c) => {
    const { revision = '', id = '', keep } = await readForm(c)
    const base = { id: c.req.param('id'), revision }
    await store.posts.resolve(base, [{ id, keep: keep === 'hidden' ? 'hidden' : 'shown' }])
    return c.redirect(`/edit/${base.id}`, 303)
  })

  app.notFound((c) => c.html(page('Page not found', ''), 404))
  app.onError((error, c) => {
    if (error instanceof HTTPException) return error.getResponse()
    const code = error instanceof StoreError ? error.code : ''
    if (code === 'BLOG_NOT_FOUND') return c.notFound()
    if (['BLOG_INVALID_INPUT', 'BLOG_BAD_REQUEST', 'BLOG_NOT_A_REVISION'].includes(code))
      return c.html(page('Invalid request', error.message), 400)
    console.error(error)
    return c.html(page('Something went wrong', 'Try again in a moment.'), code ? 503 : 500)
  })
  return app
}
