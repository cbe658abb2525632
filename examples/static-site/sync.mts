// Keeps a static site in sync with a Ringpost blog. Each run fetches only what has changed.
//
//   npm install openapi-fetch openapi-typescript
//   npx openapi-typescript http://127.0.0.1:3000/api/openapi.json -o api.d.ts
//   node sync.mts http://127.0.0.1:3000 site
//   node sync.mts http://127.0.0.1:3000 empty-folder --rebuild

import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import createClient from 'openapi-fetch'

import type { components, paths } from './api.js'

type Post = Pick<components['schemas']['Post'], 'id' | 'slug' | 'title' | 'html' | 'publishedAt'>

interface State {
  cursor?: string
  posts: Record<string, Post>
}

const [baseUrl = 'http://127.0.0.1:3000', folder = 'site', mode] = process.argv.slice(2)
const api = createClient<paths>({ baseUrl })
const stateFile = `${folder}/state.json`

/** A failed run saves nothing, so the next one resumes from the same cursor. */
function fail(response: Response): never {
  throw new Error(`${response.url} responded with ${response.status}. Try again later.`)
}

async function fetchPost(id: string) {
  const { data, response } = await api.GET('/api/posts/{id}', { params: { path: { id } } })
  if (response.status === 404 || response.status === 410) return undefined
  return data ?? fail(response)
}

async function applyChanges(state: State): Promise<State> {
  for (;;) {
    const query = { since: state.cursor }
    const { data, response } = await api.GET('/api/changes', { params: { query } })
    // The blog was restored from a backup: start again with an empty copy.
    if (response.status === 410) return applyChanges({ posts: {} })
    if (!data) fail(response)
    for (const { type, id, action } of data.changes) {
      if (type !== 'post') continue
      const post = action === 'deleted' ? undefined : await fetchPost(id)
      if (post && !post.unlisted && post.kind === 'post') state.posts[id] = post
      else Reflect.deleteProperty(state.posts, id)
    }
    state.cursor = data.next
    if (!data.hasMore) return state
  }
}

/** Reads every post from the list, without the change feed. */
async function listAllPosts(): Promise<State> {
  const state: State = { posts: {} }
  const query: { cursor?: string } = {}
  do {
    const { data, response } = await api.GET('/api/posts', { params: { query } })
    if (!data) fail(response)
    for (const post of data.posts) state.posts[post.id] = { ...post, html: post.html ?? '' }
    query.cursor = data.next ?? undefined
  } while (query.cursor)
  return state
}

const escapeHtml = (text: string) => text.replace(/[&<>"]/g, (char) => `&#${char.charCodeAt(0)};`)

function writePage(path: string, title: string, html: string) {
  const head = `<!doctype html><meta charset="utf-8"><title>${escapeHtml(title)}</title>`
  writeFileSync(`${folder}/${path}`, `${head}\n<h1>${escapeHtml(title)}</h1>\n${html}\n`)
}

function render(state: State) {
  const posts = Object.values(state.posts).sort((a, b) =>
    `${b.publishedAt} ${b.id}`.localeCompare(`${a.publishedAt} ${a.id}`),
  )
  mkdirSync(`${folder}/posts`, { recursive: true })
  for (const { slug, title, html } of posts) writePage(`posts/${slug}.html`, title, html)
  const links = posts.map(
    ({ slug, title }) =>
      `<li><a href="posts/${encodeURIComponent(slug)}.html">${escapeHtml(title)}</a></li>`,
  )
  writePage('index.html', 'Posts', `<ul>${links.join('\n')}</ul>`)
}

function loadState(): State {
  return existsSync(stateFile) ? JSON.parse(readFileSync(stateFile, 'utf8')) : { posts: {} }
}

if (mode === '--rebuild') render(await listAllPosts())
else {
  const previous = loadState()
  const state = await applyChanges(structuredClone(previous))
  for (const { slug } of Object.values(previous.posts))
    rmSync(`${folder}/posts/${slug}.html`, { force: true })
  render(state)
  writeFileSync(`${stateFile}.tmp`, JSON.stringify(state))
  renameSync(`${stateFile}.tmp`, stateFile)
}
