/**
 * End-to-end tests with two server processes that prefer different nodes: import, reads, writes, comments, merges,
 * index repair and `doctor`.
 */

import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { makePosts, writePosts } from '../bench/blog-data.ts'
import { corpusPath } from '../support/corpus.ts'
import { createToken, freshFolder, runToEnd, serve, until } from '../support/program.ts'
import type { RunningServer } from '../support/program.ts'
import { parseXml } from '../support/xml.ts'
import type { LiveCluster } from './cluster.ts'
import { connectTo } from './connection.ts'

const generated = 60
const realBlog = corpusPath('nodejs-blog') ?? ''
const eventuallyMs = 60_000
/** How long after a node outage the store may distrust "not found". */
const settledMsMax = 360_000
/** The secret that all servers use to sign URLs and cookies. */
export const secret = 'a secret of thirty-two characters!!'

/** Builds a server's environment. @param first - the index of its preferred node. */
export function serverEnv(
  { nodes }: LiveCluster,
  site: string,
  folder: string,
  first = 0,
): Record<string, string> {
  const turn = first % nodes.length
  return {
    RIAK_NODES: [...nodes.slice(turn), ...nodes.slice(0, turn)].join(','),
    RINGPOST_SITE: site,
    RINGPOST_DATA: join(folder, `server-${first}`),
    SESSION_SECRET: secret,
  }
}

interface Post {
  readonly id: string
  readonly slug: string
  readonly body: string
  readonly status: string
  readonly tags: readonly string[]
}

class BlogFixture {
  readonly site: string
  readonly folder: { readonly path: string; readonly remove: () => void }
  readonly nodes: readonly string[]
  readonly envs: readonly [Record<string, string>, Record<string, string>]
  one!: RunningServer
  two!: RunningServer
  #token = ''

  constructor(live: LiveCluster) {
    this.site = `${live.names}blog`
    this.folder = freshFolder('live-blog')
    this.nodes = live.nodes
    this.envs = [0, 1].map((n) => serverEnv(live, this.site, this.folder.path, n)) as never
  }

  async open(): Promise<void> {
    this.#token = await createToken(this.envs[0])
    this.one = await serve(this.envs[0])
    this.two = await serve(this.envs[1])
  }

  async close(): Promise<void> {
    await this.one.kill('SIGTERM')
    await this.two.kill('SIGTERM')
    this.folder.remove()
  }

  request(server: RunningServer, path: string, init: RequestInit = {}): Promise<Response> {
    const headers = { authorization: `Bearer ${this.#token}`, 'content-type': 'application/json' }
    return fetch(server.url + path, {
      ...init,
      headers: { ...headers, ...(init.headers as Record<string, string> | undefined) },
    })
  }

  send(
    server: RunningServer,
    method: string,
    path: string,
    body: object,
    more = {},
  ): Promise<Response> {
    return this.request(server, path, { method, body: JSON.stringify(body), headers: more })
  }

  async create(server: RunningServer, input: object): Promise<{ post: Post; etag: string }> {
    const response = await this.send(server, 'POST', '/api/posts', {
      status: 'published',
      ...input,
    })
    const text = await response.text()
    expect(response.status, text).toBe(201)
    return { post: JSON.parse(text) as Post, etag: response.headers.get('etag') ?? '' }
  }

  command(...args: readonly string[]): ReturnType<typeof runToEnd> {
    return runToEnd(args, this.envs[0])
  }
}

/** Fetches a page anonymously, expects 200 and returns the body. */
async function fetchPage(server: RunningServer, path: string): Promise<string> {
  const response = await fetch(server.url + path)
  expect(response.status, path).toBe(200)
  return response.text()
}

const lastLine = (text: string): string => text.trimEnd().split('\n').at(-1) ?? ''

export function describeBlog(live: LiveCluster): void {
  describe('blog end to end', () => {
    let fixture: BlogFixture
    const getFixture = (): BlogFixture => fixture
    beforeAll(async () => {
      fixture = new BlogFixture(live)
      await fixture.open()
    })
    afterAll(() => fixture.close())

    importTests(getFixture)
    readingTests(getFixture)
    writingTests(getFixture)

    test('doctor reports no problems while two servers run', async () => {
      // Retry, because a check may time out on a busy cluster.
      await until('doctor finds nothing wrong', 300_000, async () => {
        const { code, output } = await getFixture().command('doctor')
        if (code !== 0) throw new Error(output)
        return true
      })
    })

    indexTests(getFixture)
  })
}

function importTests(getFixture: () => BlogFixture): void {
  test(`imports ${generated} posts while two servers run, and writes nothing on a second import`, async () => {
    const source = join(getFixture().folder.path, 'posts')
    writePosts(source, makePosts(generated))
    const first = await getFixture().command('import', source)
    expect(lastLine(first.stdout), first.output).toBe(
      `created ${generated}, updated 0, unchanged 0, failed 0`,
    )
    const second = await getFixture().command('import', source)
    expect(lastLine(second.stdout), second.output).toBe(
      `created 0, updated 0, unchanged ${generated}, failed 0`,
    )
  })

  test.runIf(realBlog !== '')('imports every file of the Node.js blog', async () => {
    const files = readdirSync(realBlog, { recursive: true, encoding: 'utf8' })
    const count = files.filter((file) => /\.mdx?$/.test(file)).length
    const began = performance.now()
    const { stdout, output } = await getFixture().command('import', realBlog)
    expect(lastLine(stdout), output).toBe(`created ${count}, updated 0, unchanged 0, failed 0`)
    const perSecond = Math.round((count * 1_000) / (performance.now() - began))
    console.log(`live  imported ${count} posts, ${perSecond} a second`)
  })
}

function readingTests(getFixture: () => BlogFixture): void {
  test('both servers show imported posts in pages, listings, feeds, the sitemap and the API', async () => {
    const { one, two } = getFixture()
    for (const server of [one, two]) {
      await until('the server shows the import', eventuallyMs, async () => {
        return (await fetchPage(server, '/')).includes('<article class="entry">')
      })
      expect(await fetchPage(server, '/posts/post-0007')).toContain('The post-0007 of this blog')
      expect(await fetchPage(server, '/archive')).toContain('2024')
      expect(await fetchPage(server, '/archive/2024/10')).toContain('/posts/')
      expect(await fetchPage(server, '/tags')).toContain('/tags/riak')
      expect(await fetchPage(server, '/tags/riak')).toContain('/posts/')
      // May return 503 for five minutes after a node outage, because a custom page with this slug might exist.
      const about = await until('/about is there', settledMsMax, () => fetchPage(server, '/about'))
      expect(about).toContain('<h1')
      for (const feed of ['/feed.atom', '/feed.rss', '/tags/riak/feed.atom']) {
        expect(parseXml(await fetchPage(server, feed)).children.length, feed).toBeGreaterThan(0)
      }
      // Returns 503 with Retry-After during the one-time scan of all posts for pages.
      const sitemap = await until('the sitemap is there', 300_000, () =>
        fetchPage(server, '/sitemap.xml'),
      )
      expect(parseXml(sitemap).children.length).toBeGreaterThan(0)
      const json = JSON.parse(await fetchPage(server, '/feed.json')) as { items: unknown[] }
      expect(json.items.length).toBeGreaterThan(0)
      expect(parseXml(await fetchPage(server, '/posts/post-0007/comments.atom')).name).toBe('feed')
      const listed = JSON.parse(await fetchPage(server, '/api/tags/riak')) as { posts: unknown[] }
      expect(listed.posts.length).toBeGreaterThan(0)
      expect((await fetch(`${server.url}/readyz`)).status).toBe(200)
      expect((await fetch(`${server.url}/metrics`)).status).toBe(404)
    }
  })

  test('returns 404 for missing content in pages and the API', async () => {
    const { one } = getFixture()
    await until('missing content returns 404', settledMsMax, async () => {
      const responses = await Promise.all(
        ['/posts/nosuch', '/tags/nosuch', '/api/posts/01ARZ3NDEKTSV4RRFFQ69G5FAV'].map((path) =>
          fetch(one.url + path),
        ),
      )
      return responses.every(({ status }) => status === 404)
    })
  })
}

function writingTests(getFixture: () => BlogFixture): void {
  test('each server sees the other create, update, replace and delete a post', async () => {
    const { one, two } = getFixture()
    const created = await getFixture().create(one, {
      title: 'Live and well',
      body: 'First.',
      tags: ['live'],
    })
    const { id } = created.post
    const read = async (server: RunningServer): Promise<Post> =>
      (await (await getFixture().request(server, `/api/posts/${id}`)).json()) as Post
    expect(await read(two)).toMatchObject({ title: 'Live and well', body: 'First.' })
    const path = `/api/posts/${id}`
    expect((await getFixture().send(two, 'PATCH', path, { body: 'x' })).status).toBe(428)
    const ifMatch = { 'if-match': created.etag }
    const changed = await getFixture().send(two, 'PATCH', path, { body: 'Second.' }, ifMatch)
    expect(changed.status).toBe(200)
    expect((await read(one)).body).toBe('Second.')
    await until('the tag lists it on the other server', eventuallyMs, async () =>
      (await fetchPage(one, '/tags/live')).includes('Live and well'),
    )
    const etag = { 'if-match': changed.headers.get('etag') ?? '' }
    const replaced = await getFixture().send(
      one,
      'PUT',
      path,
      { title: 'Live', body: 'Third.' },
      etag,
    )
    expect(replaced.status).toBe(200)
    expect(await read(two)).toMatchObject({ title: 'Live', body: 'Third.', tags: ['live'] })
    const any = { 'if-match': '*' }
    expect((await getFixture().send(two, 'DELETE', path, {}, any)).status).toBe(200)
    await until('both servers return 410', eventuallyMs, async () => {
      const pages = [one, two].map((server) => fetch(`${server.url}/posts/${created.post.slug}`))
      return (await Promise.all(pages)).every(({ status }) => status === 410)
    })
  })

  test('creates one post when two servers receive the same Idempotency-Key', async () => {
    const { one, two } = getFixture()
    const key = { 'idempotency-key': `once-${getFixture().site}` }
    const body = { title: 'Once only', body: 'x', status: 'published' }
    const responses = await Promise.all(
      [one, two].map((server) => getFixture().send(server, 'POST', '/api/posts', body, key)),
    )
    const posts = await Promise.all(responses.map(async (each) => (await each.json()) as Post))
    expect(responses.map(({ status }) => status)).toEqual([201, 201])
    expect(posts[0]!.id).toBe(posts[1]!.id)
  })

  test('merges concurrent saves made through two servers', async () => {
    const { one, two } = getFixture()
    const lines = ['one', 'two', 'three', 'four']
    const text = (...of: readonly string[]): string => of.join('\n\n')
    const created = await getFixture().create(one, { title: 'Shared', body: text(...lines) })
    const path = `/api/posts/${created.post.id}`
    const ifMatch = { 'if-match': created.etag }
    const saves = await Promise.all([
      getFixture().send(
        one,
        'PATCH',
        path,
        { body: text('one!', 'two', 'three', 'four') },
        ifMatch,
      ),
      getFixture().send(
        two,
        'PATCH',
        path,
        { body: text('one', 'two', 'three', 'four?') },
        ifMatch,
      ),
    ])
    expect(saves.map(({ status }) => status)).toEqual([200, 200])
    await until('both servers show both edits', eventuallyMs, async () => {
      const read = [one, two].map(
        async (server) => (await getFixture().request(server, path)).json() as Promise<Post>,
      )
      const bodies = (await Promise.all(read)).map(({ body }) => body.trim())
      return bodies.every((body) => body === text('one!', 'two', 'three', 'four?'))
    })
  })

  test('shows approved comments on the other server and hides pending ones', async () => {
    const { one, two } = getFixture()
    const { post } = await getFixture().create(one, { title: 'Talk', body: 'x' })
    const path = `/api/posts/${post.id}/comments`
    const added = await getFixture().send(two, 'POST', path, { author: 'Ada', body: 'Well said.' })
    expect(added.status).toBe(201)
    const held = await fetch(one.url + path, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ author: 'Nobody', body: 'Held words.' }),
    })
    expect(held.status).toBe(202)
    await until('the page shows the comment', eventuallyMs, async () =>
      (await fetchPage(one, `/posts/${post.slug}`)).includes('Well said.'),
    )
    expect(await fetchPage(two, `/posts/${post.slug}/comments.atom`)).toContain('Well said.')
    expect(await fetchPage(one, `/posts/${post.slug}`)).not.toContain('Held words.')
    const { id } = (await held.json()) as { id: string }
    const approved = await getFixture().send(two, 'PATCH', `/api/comments/${id}`, {
      status: 'approved',
    })
    expect(approved.status).toBe(200)
    await until('an approved comment is shown', eventuallyMs, async () =>
      (await fetchPage(one, `/posts/${post.slug}`)).includes('Held words.'),
    )
  })
}

function indexTests(getFixture: () => BlogFixture): void {
  test('index verify reports a corrupt and a deleted listing, and index rebuild repairs them', async () => {
    await until('verify finds no difference before', eventuallyMs, async () => {
      return (await getFixture().command('index', 'verify')).code === 0
    })
    // Stop the servers, or their sweepers would repair the damage before verify runs.
    await Promise.all([getFixture().one.kill('SIGTERM'), getFixture().two.kill('SIGTERM')])
    const riak = await connectTo(getFixture().nodes)
    const at = (key: string) => ({ type: 'indexes', bucket: getFixture().site, key })
    const all = await riak.get(at('all'))
    const damaged = { value: Buffer.from('{"schema":1,"kind":"dir'), contentType: 'text/plain' }
    await riak.put(at('all'), damaged, { context: all!.context, w: 'all' })
    const tag = await riak.get(at('tag/riak'))
    await riak.delete(at('tag/riak'), { context: tag!.context, rw: 'all' })
    await riak.stop()
    // After a slow response, the cluster counts as unsettled for five minutes and nothing is reported missing.
    await until('verify names both and exits 1', 400_000, async () => {
      const { code, output } = await getFixture().command('index', 'verify')
      const names = ['all', 'tag/riak'].map((key) => `indexes/${getFixture().site}/${key}`)
      if (code === 1 && names.every((each) => output.includes(each))) return true
      throw new Error(output)
    })
    const rebuilt = await getFixture().command('index', 'rebuild')
    expect(rebuilt.code, rebuilt.output).toBe(0)
    await until('verify finds no difference after', eventuallyMs, async () => {
      return (await getFixture().command('index', 'verify')).code === 0
    })
  })
}
