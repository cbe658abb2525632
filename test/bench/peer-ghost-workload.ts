/**
 * `peer.ghost.*`: sends the same requests to Ghost and Ringpost, and verifies every response.
 *
 *     posts ─▶ ringpost import ─▶ serve ─▶ restart ◀─ views, API lists, saves
 *                                   │
 *                                   └ as Markdown ─▶ Ghost ─▶ restart ◀─ views, API lists, saves
 */

import { importBlog } from './load-suite.ts'
import { measureLoops } from './loops.ts'
import { cpuMs } from './machine.ts'
import { untilIdle } from './measure.ts'
import { residentMib } from './memory.ts'
import { createToken } from './pages-suite.ts'
import { type BlogServer, type GhostInstallation, startGhost } from './peer-ghost.ts'
import { type Contender, compareInRounds, roundSeconds } from './peer-rounds.ts'
import { freshFolder, startServe } from './program.ts'
import { type ListedPost, fetchText, readListing } from './read-site.ts'
import { waitForSearchIndex } from './size-suite.ts'
import type { Round } from './statistics.ts'
import type { Context } from './suite.ts'

export const ghostBenchmarks: readonly string[] = [
  'first',
  'repeat',
  'list',
  'save',
  'save.warm',
  'memory',
].map((name) => `peer.ghost.${name}`)

/** Loading the complete blog into Ghost takes minutes, so both sides get every eighth post. */
const postStep = 8
const readers = 4
/** The number of posts in a round of repeated views or saves. */
const sampleSize = 15
const listSize = 20
/** The minimum number of requests in a warm-up round. */
const warmUp = { views: 10 * sampleSize, lists: 12, saves: 100 }
/** A cached response takes so little CPU time that a round needs this many times more requests. */
const cachedFactor = 20
const compressed = { 'accept-encoding': 'gzip, deflate, br' }
/** The cookie bypasses Ringpost's page cache, and `no-cache` its API response cache. */
const bypassCache = { ...compressed, cookie: 'ringpost_fresh=1', 'cache-control': 'no-cache' }

interface Blog extends BlogServer, Contender {
  readonly headers: Readonly<Record<string, string>>
  /** The current content of each edited post, by id. */
  readonly saved: Map<string, Post>
}

interface Post extends ListedPost {
  /** Words from throughout the body, which a response must contain. */
  readonly words: readonly string[]
}

export async function compareWithGhost(
  context: Context,
  installation: GhostInstallation,
): Promise<void> {
  const folder = freshFolder('ghost')
  context.cleanUp(folder.remove)
  const data = await importBlog(context, folder.path, postStep)
  const posts = await readPosts(context, data)
  const groups = splitPosts(posts, context.rounds + 1)
  const ghost = toContender('ghost', await startGhost(context, installation, folder.path, posts))
  const ringpost = toContender('ringpost', await startRingpost(context, data))
  const both = [ghost, ringpost]
  const all = [...both, { ...ringpost, name: 'uncached', headers: bypassCache }]

  async function compare(
    name: string,
    blogs: readonly Blog[],
    runRound: (blog: Blog, round: number) => Promise<Round>,
  ): Promise<void> {
    if (!context.wants(name)) return
    await compareInRounds(context, name, blogs, async (blog, round) => {
      const result = await runRound(blog, round)
      // Work that continues after the response, such as indexing, counts towards the round.
      await untilIdle(blog.cpuMs)
      return result
    })
  }

  async function compareSaves(name: string, rounds: readonly (readonly Post[])[]): Promise<void> {
    if (!context.wants(name)) return
    await compare(name, both, (blog, round) =>
      measureEach(rounds[round]!, 1, (post) => appendParagraph(blog, post)),
    )
    for (const blog of both) for (const post of blog.saved.values()) await viewPost(blog, post)
  }

  const timed = (blog: Blog, batch: number) => ({
    concurrency: readers,
    seconds: roundSeconds(context),
    batch: blog === ringpost ? batch * cachedFactor : batch,
  })

  // Repeated views come first and use posts of the warm-up round, so that first views run on optimised code.
  const popular = sample(groups[0]!, sampleSize)
  await compare('peer.ghost.repeat', all, (blog, round) => {
    const batch = round === 0 ? warmUp.views : sampleSize
    return measureLoops((n) => viewPost(blog, popular[n % sampleSize]!), timed(blog, batch))
  })
  await compare('peer.ghost.first', both, (blog, round) =>
    measureEach(groups[round]!, readers, (post) => viewPost(blog, post)),
  )
  await compare('peer.ghost.list', all, (blog, round) => {
    const batch = round === 0 ? warmUp.lists : readers
    return measureLoops(() => listPosts(blog, posts.slice(0, listSize)), timed(blog, batch))
  })
  const edited = groups.map((group) => sample(group, sampleSize))
  await compareSaves('peer.ghost.save', edited)
  if (context.wants('peer.ghost.memory')) reportMemory(context, both)
  // Only the warm-up round is replaced, so that the fresh and the warm server are measured on the same posts.
  const warmUpPosts = Array.from({ length: warmUp.saves }, (_, n) => edited[0]![n % sampleSize]!)
  await compareSaves('peer.ghost.save.warm', edited.with(0, warmUpPosts))
  for (const blog of both) await blog.stop()
}

/** Listing the posts renders them, so this uses a server that is not measured. @returns the newest first. */
async function readPosts({ cleanUp }: Context, data: string): Promise<readonly Post[]> {
  const server = await startServe(data)
  cleanUp(server.stop)
  const posts = await readListing(server.url, Infinity)
  await server.stop()
  return posts.map((post) => {
    const words = post.html.replace(/<[^>]*>|&\w+;/g, ' ').match(/\b[a-z\d]{5,}\b/gi) ?? []
    return {
      ...post,
      words: sample(
        [...new Set(words)].filter((word) => post.body.includes(word)),
        5,
      ),
    }
  })
}

/** Splits the posts into groups with similar distributions of length, each sorted by length. */
function splitPosts(posts: readonly Post[], count: number): readonly (readonly Post[])[] {
  const needed = Math.max(count * sampleSize, listSize)
  if (posts.length < needed)
    throw new Error(
      `peer.ghost needs ${needed} posts but has ${posts.length}: raise --posts or lower --rounds`,
    )
  const sorted = posts.toSorted((a, b) => a.body.length - b.body.length)
  return Array.from({ length: count }, (_, group) =>
    sorted.filter((_post, n) => n % count === group),
  )
}

/** Picks up to `count` evenly spaced items. */
function sample<T>(items: readonly T[], count: number): readonly T[] {
  const length = Math.min(count, items.length)
  return Array.from({ length }, (_, n) => items[Math.floor(((n + 0.5) * items.length) / length)]!)
}

async function startRingpost(context: Context, data: string): Promise<BlogServer> {
  const authorization = `Bearer ${await createToken(data)}`
  const server = await startServe(data, { ...context, sync: true })
  context.cleanUp(server.stop)
  await waitForSearchIndex(server)
  const revisions = new Map<string, string>()
  return {
    url: server.url,
    pids: [server.pid],
    postPath: ({ slug }) => `/posts/${encodeURIComponent(slug)}`,
    listPath: (limit) => `/api/posts?limit=${limit}`,
    async save({ id, slug, revision: imported }, body) {
      const revision = revisions.get(id) ?? imported
      const text = await fetchText(`${server.url}/api/posts/${id}`, {
        method: 'PATCH',
        headers: { authorization, 'content-type': 'application/json', 'if-match': revision },
        body: JSON.stringify({ body }),
      })
      const saved = JSON.parse(text) as ListedPost & { conflicts: readonly unknown[] }
      if (saved.body !== body || saved.conflicts.length > 0)
        throw new Error(
          `ringpost: the save of the post ${slug} returned another body or a conflict`,
        )
      revisions.set(id, saved.revision)
      return saved.body
    },
    stop: server.stop,
  }
}

function toContender(name: string, server: BlogServer): Blog {
  return {
    ...server,
    name,
    headers: compressed,
    saved: new Map(),
    cpuMs: () => sum(server.pids.map(cpuMs)),
  }
}

function sum(values: readonly (number | undefined)[]): number {
  return values.reduce<number>((total, value) => total + (value ?? Number.NaN), 0)
}

function measureEach(
  posts: readonly Post[],
  concurrency: number,
  operation: (post: Post) => Promise<void>,
): Promise<Round> {
  return measureLoops((n) => operation(posts[n]!), { concurrency, seconds: 0, batch: posts.length })
}

async function viewPost(blog: Blog, post: Post): Promise<void> {
  const { url, headers } = blog
  assertContent(
    blog,
    post,
    await fetchText(url + blog.postPath(post), { headers, redirect: 'manual' }),
  )
}

/** The edit changes no link, so Ghost sends no webmention. */
async function appendParagraph(blog: Blog, original: Post): Promise<void> {
  const post = blog.saved.get(original.id) ?? original
  // Each save of a post adds different text, so that `viewPost` fails if the page shows an earlier save.
  const addition = `The benchmark added this paragraph at offset ${post.body.length}.`
  const body = `${post.body}\n\n${addition}\n`
  const edited = { ...post, body, words: [...post.words, addition] }
  assertContent(blog, edited, await blog.save(post, body))
  blog.saved.set(post.id, edited)
}

async function listPosts(blog: Blog, expected: readonly Post[]): Promise<void> {
  const text = await fetchText(blog.url + blog.listPath(expected.length), { headers: blog.headers })
  const { posts } = JSON.parse(text) as { posts: readonly Pick<Post, 'title' | 'html'>[] }
  for (const post of expected) {
    assertContent(blog, post, posts.find(({ title }) => title === post.title)?.html ?? '')
  }
}

function assertContent({ name }: Blog, { slug, words }: Post, html: string): void {
  const missing = words.find((word) => !html.includes(word))
  if (missing !== undefined)
    throw new Error(`${name}: the response for the post ${slug} does not contain "${missing}"`)
}

/** Anonymous memory excludes executables and mapped store files, which the operating system can reclaim. */
function reportMemory({ addResult, logProgress }: Context, blogs: readonly Blog[]): void {
  let floor: number | undefined
  for (const blog of blogs) {
    const name = `peer.ghost.memory@${blog.name}`
    const sizes = blog.pids.map((pid) => residentMib(pid, 'RssAnon'))
    logProgress(`${name}: MiB by process: ${sizes.map((mib) => mib?.toFixed(0)).join('; ')}`)
    const value = sum(sizes)
    floor ??= value
    addResult({ name, value, unit: 'MiB', p50: value, p99: value, floor })
  }
}
