/**
 * Writes the blog of this folder with another version of Ringpost. See `README.md`.
 *
 *     npx tsx test/golden/blog/write-blog.ts PROGRAM DATA
 *
 * PROGRAM is a built checkout of that version, DATA a new or empty folder.
 * `test/golden/stored-blogs.test.ts` checks the result.
 */

import { createServer } from 'node:http'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Location } from '../../../src/common/cluster/location.ts'
import { findLocalSecret } from '../../../src/assembly/store/connect.ts'
import type * as Client from '../../../src/riak/client/connect-riak.ts'
import type { RiakKv } from '../../../src/riak/riak-kv.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import type * as Store from '../../../src/store/open-blog.ts'
import { freePort, run, runToEnd, until } from '../../support/program.ts'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import { realClock } from '../../support/real-clock.ts'
import {
  accounts,
  closedAccount,
  comments,
  picture,
  posts,
  settings,
  sides,
  tokens,
  unsaved,
} from './words.ts'
import { writeRecords } from './write-records.ts'

const [program = '', data = ''] = process.argv.slice(2).map((path) => resolve(path))
const script = `${program}/bin/ringpost.js`

const pbPort = await freePort()
const webhookPort = await freePort()
const env = {
  PORT: String(await freePort()),
  RINGPOST_DATA: data,
  RINGPOST_PB_PORT: String(pbPort),
  RINGPOST_RIAK_HTTP_PORT: String(await freePort()),
  RINGPOST_WEBHOOK_HOSTS: `127.0.0.1:${webhookPort}`,
}

async function command(args: readonly string[], input = ''): Promise<string> {
  const { code, stdout, output } = await runToEnd(args, env, { script, input })
  if (code !== 0) throw new Error(`ringpost ${args.join(' ')}: ${output}`)
  return stdout.trimEnd()
}

async function load<Module>(path: string): Promise<Module> {
  return (await import(pathToFileURL(`${program}/dist/src/${path}.js`).href)) as Module
}

const receiver = createServer((_request, response) => response.writeHead(503).end())
receiver.listen(webhookPort, '127.0.0.1')
const server = run(['serve'], env, { script })
try {
  const url = `http://127.0.0.1:${env.PORT}`
  await until('the server is ready', 60_000, async () => (await fetch(`${url}/readyz`)).ok)
  await command(['cache', 'reset'])
  await addAccounts()
  await addTokens()
  const { connectRiak } = await load<typeof Client>('riak/client/connect-riak')
  const { openBlog } = await load<typeof Store>('store/open-blog')
  const ports = {
    clock: realClock(),
    random: seededRandom(Date.now()),
    log: { write: () => undefined },
  }
  const findEndpoint = findLocalSecret(data)
  const riak = await connectRiak({ nodes: [`127.0.0.1:${pbPort}`], findEndpoint, ...ports })
  const open = async (on: RiakKv): Promise<Blog> => {
    // No password hasher is needed, because the CLI creates the accounts.
    const passwords = undefined as never
    const blog = await openBlog({ riak: on, ...ports, passwords, site: 'blog', isSingleNode: true })
    await blog.ring.start()
    return blog
  }
  const blog = await open(riak)
  await fill(blog)
  const webhookUrl = `http://${env.RINGPOST_WEBHOOK_HOSTS}/hook`
  console.log(await writeRecords({ blog, url, webhookUrl, command }))
  await saveConcurrently(blog, riak, open)
  await blog.stop()
  await riak.stop()
} finally {
  await server.kill('SIGTERM')
  receiver.close()
}

async function addAccounts(): Promise<void> {
  for (const { name, role, password, displayName } of accounts) {
    await command(
      ['author', 'add', name, '--role', role, '--display-name', displayName],
      `${password}\n`,
    )
  }
  await command(['author', 'close', closedAccount])
}

async function addTokens(): Promise<void> {
  for (const { name, scope } of tokens) {
    const printed = await command(['token', 'create', '--name', name, '--scope', scope])
    console.log(`${name}: ${printed.split('\n').at(-1) ?? ''}`)
  }
}

async function fill(blog: Blog): Promise<void> {
  const by = 'ann'
  await blog.changeSettings(settings, by)
  await blog.media.put({ ...picture, by })
  for (const fixture of posts) {
    const { edits, ...input } = { edits: [], ...fixture }
    const { post } = await blog.posts.create(input, { by })
    for (const edit of edits) {
      await blog.posts.save(post.id, edit, { ifMatch: '*', mode: 'change', by: 'bob' })
    }
    if (input.slug === 'kettle') await addComments(blog, post.id)
  }
  const draft = { fields: unsaved, basedOn: [], replaces: [] }
  await blog.drafts.save(blog.posts.freshId(), 'bob', draft)
  await blog.settle()
}

async function addComments(blog: Blog, postId: string): Promise<void> {
  let parent: string | null = null
  for (const { status, ...input } of comments) {
    const verdict = status === 'deleted' ? 'approved' : status
    const added = await blog.comments.add(postId, { ...input, parent }, { verdict })
    const id = added?.comment.id ?? ''
    if (status === 'deleted') await blog.comments.moderate(id, 'deleted', 'ann')
    parent ??= id
  }
}

/** Saves two concurrent edits of one line and leaves them as unmerged siblings. */
async function saveConcurrently(
  blog: Blog,
  riak: RiakKv,
  open: (on: RiakKv) => Promise<Blog>,
): Promise<void> {
  const { post } = await blog.posts.create(
    { title: 'Apart', slug: 'apart', body: 'One line.', status: 'published' },
    { by: 'ann' },
  )
  await blog.settle()
  const at = { type: 'posts', bucket: 'blog', key: post.id }
  const late = await isolateObject(riak, at)
  const other = await open(late.riak)
  const save = (on: Blog, body: string, by: string) =>
    on.posts.save(post.id, { body }, { ifMatch: [post.revision], mode: 'change', by })
  await save(blog, sides.ann, 'ann')
  await save(other, sides.bob, 'bob')
  await blog.settle()
  await other.stop()
  await late.send()
  const siblings = (await riak.get(at))?.siblings.length
  if (siblings !== 2) throw new Error(`${siblings} siblings instead of 2`)
}

/** Simulates a partition for one object: reads see a snapshot, and writes are buffered until `send`. */
async function isolateObject(
  riak: RiakKv,
  at: Location,
): Promise<{ readonly riak: RiakKv; send(): Promise<void> }> {
  let snapshot = await riak.get(at)
  const before = snapshot?.context
  const isTarget = (location: Location): boolean => location.key === at.key && location.type === at.type
  const overrides: Pick<RiakKv, 'get' | 'put'> = {
    get: async (location, options) => (isTarget(location) ? snapshot : riak.get(location, options)),
    put: async (location, content, options) => {
      if (!isTarget(location)) return riak.put(location, content, options)
      const [sibling] = snapshot?.siblings ?? []
      snapshot = {
        context: snapshot!.context,
        siblings: [{ ...sibling!, ...content, userMeta: {}, indexes: content.indexes ?? [] }],
      }
      return snapshot
    },
  }
  return {
    riak: new Proxy(riak, {
      get: (target, name) => {
        if (name === 'get' || name === 'put') return overrides[name]
        const member: unknown = Reflect.get(target, name)
        return typeof member === 'function' ? (member.bind(target) as unknown) : member
      },
    }),
    send: async () => {
      await riak.put(at, snapshot!.siblings[0]!, { context: before! })
    },
  }
}
