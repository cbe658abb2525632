/** The HTML. Hono's `html` escapes every value, except the API's sanitised HTML in `raw`. */

import type { Context } from 'hono'
import { html, raw } from 'hono/html'

import type { ApiError, Schemas } from './client.mts'

export type Html = ReturnType<typeof html>
type Post = Schemas['PostSelection']
type Author = Schemas['Authors']['authors'][number]

const siteName = 'Harbour Club'

const defaultHead = (title: string) => html`<title>${title} · ${siteName}</title>`

const layout = (title: string, content: Html, head = defaultHead(title)) =>
  html`<!doctype html>
    <html lang="en">
      <meta charset="utf-8" />
      <meta name="viewport" content="width=device-width" />
      ${head}
      <link rel="stylesheet" href="/style.css" />
      <header>
        <a href="/">${siteName}</a>
        <nav aria-label="Site">
          <a href="/events">Events</a>
          <a href="/authors">Authors</a>
          <a href="/search">Search</a>
          <a href="/subscribe">Subscribe</a>
        </nav>
      </header>
      <main>
        <h1>${title}</h1>
        ${content}
      </main>
    </html>`

export const render = (c: Context, title: string, content: Html, head?: Html) =>
  c.html(layout(title, content, head))

/** The tags for search engines and link previews. */
export function postHead({ url, title, metaTitle, metaDescription, socialImage, ...post }: Post) {
  // A path starts at the root of the blog, which is the parent of `/posts/`.
  const image = socialImage ? new URL(socialImage.replace(/^\//, '../'), url).href : post.cover
  return html`${metaTitle ? html`<title>${metaTitle}</title>` : defaultHead(title)}
    <meta name="description" content="${metaDescription || post.excerpt}" />
    <meta property="og:title" content="${metaTitle || title}" />
    ${image && html`<meta property="og:image" content="${image}" />`}`
}

export const notice = (text: string) => html`<p class="notice">${text}</p>`

/** @param form - the form that failed, with the visitor's input. */
export function renderError(c: Context, error: ApiError, form?: Html) {
  const { status, message, retryAfter } = error
  if (status >= 500) console.error(error)
  c.header('retry-after', retryAfter)
  const title = form ? 'Not sent' : status === 404 ? 'Page not found' : 'Page unavailable'
  return c.html(layout(title, html`${notice(message)} ${form}`), status)
}

export const postPath = ({ kind, slug }: Pick<Post, 'kind' | 'slug'>) =>
  `/${kind}s/${encodeURIComponent(slug)}`

const postLink = (post: Post) => html`<a href="${postPath(post)}">${post.title}</a>`

const authorLink = ({ name, slug }: { name: string; slug: string }) =>
  html`<a href="/authors/${encodeURIComponent(slug)}">${name}</a>`

export function date(time: string, timeZone: string, options?: Intl.DateTimeFormatOptions) {
  const text = new Date(time).toLocaleString('en-GB', { dateStyle: 'long', timeZone, ...options })
  return html`<time datetime="${time}">${text}</time>`
}

const tagLink = (tag: string, name = tag) =>
  html`<a class="tag" href="/tags/${encodeURIComponent(tag)}">${name}</a>`

const sectionLink = ({ section, tags, tagNames }: Post) =>
  section && html`<p class="meta">${tagLink(section, tagNames[tags.indexOf(section)])}</p>`

/** The profile of an author or a tag. */
export const profile = (shown: Author['profile'], heading?: Html) =>
  shown &&
  html`<section class="profile">
    ${shown.image && html`<img src="${shown.image}" alt="" width="80" height="80" />`}
    <div>
      ${heading} ${raw(shown.html)}
      <p class="meta">${shown.links.map(({ name, url }) => html`<a href="${url}">${name}</a>`)}</p>
    </div>
  </section>`

export const authorProfiles = (post: Post, all: Author[]) =>
  post.authors
    .flatMap(({ slug, url }) => all.filter((author) => url && author.slug === slug))
    .map((author) => profile(author.profile, html`<b>${authorLink(author)}</b>`))

const byline = (post: Post, timeZone: string) =>
  post.kind === 'post' &&
  html`<p class="meta">
    ${post.publishedAt && date(post.publishedAt, timeZone)}
    ${post.authors.map((each) => (each.url ? authorLink(each) : html`<span>${each.name}</span>`))}
    ${post.minutes && html`<span>${post.minutes} min read</span>`}
    ${post.tags.map((tag, index) => tag !== post.section && tagLink(tag, post.tagNames[index]))}
  </p>`

/** With its size, the browser can reserve the image's space. */
function cover({ cover, featuredImage: image }: Post) {
  const size = image?.width && image.height && html`width="${image.width}" height="${image.height}"`
  return cover && html`<img src="${cover}" alt="" loading="lazy" ${size} />`
}

export const card = (post: Post, timeZone: string, snippet?: string) =>
  html`<article class="card">
    ${cover(post)} ${post.pinned && html`<p class="meta">Pinned</p>`} ${sectionLink(post)}
    <h2>${postLink(post)}</h2>
    ${byline(post, timeZone)}
    <p>${snippet === undefined ? post.excerpt : raw(snippet)}</p>
  </article>`

function eventDetails(post: Post, timeZone: string) {
  const { startDate, location } = post.data ?? {}
  return html`<p class="meta">
    ${typeof startDate === 'string' && date(startDate, timeZone, { timeStyle: 'short' })}
    <span>${location}</span>
  </p>`
}

export const eventCard = (post: Post, timeZone: string) =>
  html`<article class="card">
    <h2>${postLink(post)}</h2>
    ${eventDetails(post, timeZone)}
  </article>`

export function list(cards: Html[], isIncomplete: boolean) {
  if (isIncomplete) return html`${notice('Some posts may be missing.')} ${cards}`
  return cards.length > 0 ? html`${cards}` : html`<p>Nothing found.</p>`
}

/** Links to the first, the last and the adjacent pages. `total` is absent while the blog cannot count. */
export function pager(
  c: Context,
  { total, next }: Pick<Schemas['Posts'], 'total' | 'next'>,
  page: number,
  limit: number,
) {
  const last = next ? Math.max(Math.ceil((total ?? 0) / limit), page + 1) : page
  const numbers = [...new Set([1, page - 1, page, page + 1, last])].filter(
    (each) => each >= 1 && each <= last,
  )
  const items = numbers.map((number, index) => {
    const query = new URLSearchParams({ ...c.req.query(), page: String(number) })
    const gap = number > (numbers[index - 1] ?? 0) + 1 && html`<span>…</span>`
    const current = number === page && raw('aria-current="page"')
    return html`${gap}<a href="?${query}" ${current}>${number}</a>`
  })
  return last > 1 && html`<nav class="pager" aria-label="Pages">${items}</nav>`
}

export function article(post: Post, timeZone: string) {
  const image = raw(post.featuredImage?.html ?? '')
  const details = post.type === 'event' ? eventDetails(post, timeZone) : byline(post, timeZone)
  return html`${sectionLink(post)} ${details} ${image} ${raw(post.html ?? '')}`
}

export const titles = (heading: string, posts: Post[]) =>
  posts.length > 0 &&
  html`<h2>${heading}</h2>
    <ul>
      ${posts.map((post) => html`<li>${postLink(post)}</li>`)}
    </ul>`

export function links({ previous, next, related = [] }: Post) {
  const neighbours = html`<nav class="neighbours" aria-label="Adjacent posts">
    ${previous && html`<p>Previous ${postLink(previous)}</p>`}
    ${next && html`<p>Next ${postLink(next)}</p>`}
  </nav>`
  return html`${(previous ?? next) && neighbours} ${titles('Related posts', related)}`
}

export const authors = (found: Schemas['Authors']) =>
  html`${found.incomplete && notice('Some posts were not counted.')}
    <ul>
      ${found.authors.map((author) => html`<li>${authorLink(author)} (${author.count})</li>`)}
    </ul>`

export const searchForm = (tags: Schemas['Tags']['tags'], q: string, selected: string) =>
  html`<form class="search" action="/search" role="search">
    <input type="search" name="q" value="${q}" aria-label="Search terms" required />
    <select name="tag" aria-label="Tag">
      <option value="">All tags</option>
      ${tags.map(({ tag, name }) => html`<option value="${tag}" ${tag === selected && 'selected'}>${name}</option>`)}
    </select>
    <button>Search</button>
  </form>`
