/**
 * `import.posts` and `page.*`: imports a blog, adds comments and reads pages with and without the cache.
 *
 *     posts as files ─▶ ringpost import ─▶ data ─▶ ringpost serve ◀─ requests
 *                                                  bare Hono app  ◀─ the same requests, same bytes back
 */

import { cpSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { makePosts, makeText, seeded, writePosts } from './blog-data.ts'
import type { HonoFloor } from './hono-floor.ts'
import type { HttpLoad } from './http-load.ts'
import { measureImport } from './import-posts.ts'
import { measureLoops } from './loops.ts'
import { measureWithBaseline } from './measure.ts'
import { freePort } from './peer-process.ts'
import type { Context, Suite } from './suite.ts'
import { type RunningServer, freshFolder, startProgram, startServe } from './program.ts'
import { warmUpPage, recordWarmResponse } from './warm-response.ts'
import { startWorker } from './worker.ts'

const postCount = 400
/** The maximum number of comments per measured post. */
const commentsMax = 6
/** Uncached reads cycle through this many posts, so that per-post caches do not dominate. */
const uncachedPostCount = 100
/** With the smallest memory budget, the pages of this many posts fit, but their rendered Markdown does not. */
const revalidatedPostCount = 100
/** The pages of the home page after the first. */
const renderedPageCount = 79
const connections = 16

const browserHeaders = {
  'accept-encoding': 'gzip, deflate, br, zstd',
  accept: 'text/html,*/*;q=0.8',
}
/** A Ringpost cookie makes the request bypass the page cache. */
const uncachedHeaders = { ...browserHeaders, cookie: 'ringpost_fresh=1' }

const pageNames = [
  'page.home.cached',
  'page.post.cached',
  'page.home.uncached',
  'page.post.uncached',
] as const

const basePathName = 'page.base-path'
const themeNames = ['page.theme.cached', 'page.theme.uncached'] as const
const publicationName = 'page.publication'

export const pagesSuite: Suite = {
  names: [...pageNames, basePathName, ...themeNames, publicationName, 'import.posts'],

  async run(context) {
    const { cleanUp } = context
    const folder = freshFolder('pages')
    cleanUp(folder.remove)
    const posts = makePosts(postCount)
    const blog = join(folder.path, 'blog')
    writePosts(blog, posts)
    const data = await measureImport(context, {
      name: 'import.posts',
      folder: folder.path,
      blog,
      posts: postCount,
    })
    if (context.wants(basePathName))
      await measureBasePath(context, data, `/posts/${posts[0]?.slug ?? ''}`)
    if (themeNames.some(context.wants)) await measureTheme(context, data)
    if (context.wants(publicationName)) {
      const paths = posts.slice(0, revalidatedPostCount).map(({ slug }) => `/posts/${slug}`)
      await measurePublication(context, data, paths)
    }
    if (!pageNames.some(context.wants)) return
    const token = await createToken(data)
    const server = await startServe(data, context)
    cleanUp(server.stop)
    const newest = posts.slice(-uncachedPostCount).map(({ slug }) => slug)
    await addComments(context, server, token, newest)
    await measurePages(
      context,
      server,
      newest.map((slug) => `/posts/${slug}`),
    )
  },
}

/** Compares a cached post under a base path with the same post at the root. Each server gets a copy of the data. */
async function measureBasePath(context: Context, data: string, path: string): Promise<void> {
  const load = startWorker<HttpLoad>('http-load.ts')
  context.cleanUp(load.end)
  const start = async (name: string, basePath: string) => {
    const port = await freePort()
    const url = `http://127.0.0.1:${port}`
    cpSync(data, `${data}-${name}`, { recursive: true })
    const env = { PORT: String(port), RINGPOST_URL: url + basePath }
    const server = await startServe(`${data}-${name}`, { env })
    context.cleanUp(server.stop)
    await warmUpPage(server.url + path, browserHeaders)
    const options = { url, paths: [basePath + path], headers: browserHeaders, connections }
    return { ...server, round: (seconds: number) => load.call('round', { ...options, seconds }) }
  }
  const [root, prefixed] = [await start('root', ''), await start('prefixed', '/blog')]
  await measureWithBaseline(context, {
    name: basePathName,
    unit: 'requests/s',
    pid: prefixed.pid,
    program: prefixed.round,
    floor: root.round,
  })
  await Promise.all([root.stop(), prefixed.stop()])
}

/** Compares the example theme's home page with the built-in one that shows as many excerpts. */
async function measureTheme(context: Context, data: string): Promise<void> {
  const load = startWorker<HttpLoad>('http-load.ts')
  context.cleanUp(load.end)
  const start = async (name: string, env: Record<string, string>) => {
    cpSync(data, `${data}-${name}`, { recursive: true })
    const token = await createToken(`${data}-${name}`, 'admin')
    const server = await startServe(`${data}-${name}`, { env })
    context.cleanUp(server.stop)
    const { url } = server
    let round = 0
    /** A new tagline makes every page render again. */
    const changeSettings = () =>
      send(`${url}/api/settings`, {
        method: 'PATCH',
        headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
        body: JSON.stringify({ tagline: `Round ${++round}`, look: { home: 'excerpts' } }),
      })
    async function renderAll() {
      await changeSettings()
      return measureLoops((n) => send(`${url}/?page=${n + 2}`, { headers: uncachedHeaders }), {
        concurrency: 1,
        seconds: 0,
        batch: renderedPageCount,
      })
    }
    for (let warmUp = 0; warmUp < 20; warmUp++) await renderAll()
    const options = { url, paths: ['/'], headers: browserHeaders, connections }
    const readCached = (seconds: number) => load.call('round', { ...options, seconds })
    return { ...server, rounds: [readCached, renderAll] as const }
  }
  const theme = `${data}-templates`
  cpSync(new URL('../../examples/theme', import.meta.url), theme, { recursive: true })
  writeFileSync(join(theme, 'theme.json'), JSON.stringify({ builtInStyles: false }))
  const plain = await start('plain', {})
  const themed = await start('themed', { RINGPOST_TEMPLATES: theme })
  for (const { url } of [plain, themed]) await warmUpPage(`${url}/`, browserHeaders)
  for (const at of [0, 1] as const) {
    const [name, program, floor] = [themeNames[at], themed.rounds[at], plain.rounds[at]]
    if (context.wants(name))
      await measureWithBaseline(context, {
        name,
        unit: 'requests/s',
        pid: themed.pid,
        program,
        floor,
      })
  }
  await Promise.all([plain.stop(), themed.stop()])
}

async function send(url: string, init: RequestInit): Promise<void> {
  const response = await fetch(url, init)
  const text = await response.text()
  if (!response.ok) throw new Error(`${url}: ${text}`)
}

/** Compares revalidating old posts after a publication with the same on a server where nothing is published. */
async function measurePublication(
  context: Context,
  data: string,
  paths: readonly string[],
): Promise<void> {
  const start = async (name: string) => {
    cpSync(data, `${data}-${name}`, { recursive: true })
    const token = await createToken(`${data}-${name}`)
    const server = await startServe(`${data}-${name}`, { env: { RINGPOST_MEMORY_MB: '288' } })
    context.cleanUp(server.stop)
    const publish = (tag: string) =>
      send(`${server.url}/api/posts`, {
        method: 'POST',
        headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
        body: JSON.stringify({ title: 'News', body: 'Text', tags: [tag], status: 'published' }),
      })
    const readAll = (headers: Record<string, string>) =>
      measureLoops((n) => send(server.url + (paths[n] ?? ''), { headers }), {
        concurrency: 1,
        seconds: 0,
        batch: paths.length,
      })
    // The generated tags are about equally frequent. Without a rare one, any post could resize the tag cloud.
    await publish('rare')
    await readAll(browserHeaders)
    // Bypassing the cache does the work of a revalidation, without waiting for the page to expire.
    return { ...server, publish, revalidate: () => readAll(uncachedHeaders) }
  }
  const [idle, publishing] = [await start('idle'), await start('publishing')]
  await measureWithBaseline(context, {
    name: publicationName,
    unit: 'requests/s',
    pid: publishing.pid,
    program: () => publishing.publish('notes').then(publishing.revalidate),
    floor: idle.revalidate,
  })
  await Promise.all([idle.stop(), publishing.stop()])
}

/** @returns a token with write scope. */
export async function createToken(data: string, scope = 'write'): Promise<string> {
  const args = ['token', 'create', '--name', 'bench', '--scope', scope]
  const command = startProgram({ args, env: { RINGPOST_DATA: data } })
  await command.done()
  return command.output().trimEnd().split('\n').at(-1) ?? ''
}

async function addComments(
  context: Context,
  { url }: RunningServer,
  token: string,
  slugs: readonly string[],
): Promise<void> {
  context.logProgress('pages: adding comments')
  const randomInt = seeded(8)
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
  const ids = await idsBySlug(url)
  for (const slug of slugs) {
    for (let left = randomInt(commentsMax + 1); left > 0; left--) {
      const response = await fetch(`${url}/api/posts/${ids.get(slug) ?? ''}/comments`, {
        method: 'POST',
        headers,
        body: JSON.stringify({ author: `Reader ${left}`, body: makeText(200, randomInt) }),
      })
      if (response.status !== 201) throw new Error(`a comment on ${slug}: ${await response.text()}`)
    }
  }
}

async function idsBySlug(url: string): Promise<ReadonlyMap<string, string>> {
  const ids = new Map<string, string>()
  const response = await fetch(`${url}/api/posts?limit=${uncachedPostCount}`)
  const { posts } = (await response.json()) as { posts: readonly { id: string; slug: string }[] }
  for (const { id, slug } of posts) ids.set(slug, id)
  return ids
}

async function measurePages(
  context: Context,
  server: RunningServer,
  paths: readonly string[],
): Promise<void> {
  const load = startWorker<HttpLoad>('http-load.ts')
  context.cleanUp(load.end)
  const floor = startWorker<HonoFloor>('hono-floor.ts')
  context.cleanUp(floor.end)
  const floorUrl = await floor.call('start', { headers: {}, body: '' })
  const last = paths.slice(-1)
  for (const [name, targets, headers] of [
    ['page.home.cached', ['/'], browserHeaders],
    ['page.post.cached', last, browserHeaders],
    ['page.home.uncached', ['/'], uncachedHeaders],
    ['page.post.uncached', paths, uncachedHeaders],
  ] as const) {
    if (!context.wants(name)) continue
    for (const path of targets) await warmUpPage(`${server.url}${path}`, headers)
    await floor.call(
      'change',
      await recordWarmResponse(`${server.url}${targets.at(-1) ?? '/'}`, headers),
    )
    const loadOptions = { paths: targets, headers, connections }
    await measureWithBaseline(context, {
      name,
      unit: 'requests/s',
      pid: server.pid,
      program: (seconds) => load.call('round', { ...loadOptions, url: server.url, seconds }),
      floor: (seconds) => load.call('round', { ...loadOptions, url: floorUrl, seconds }),
    })
  }
}
