/**
 * Runs an existing Ghost installation in production mode, with its default theme and its own MySQL server. The
 * configuration, content and database are in a temporary folder.
 */

import { type ChildProcess, spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { cpSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { networkInterfaces, userInfo } from 'node:os'
import { join, resolve } from 'node:path'
import { freePort, run, stopProcess, untilStarted } from './peer-process.ts'
import type { ListedPost } from './read-site.ts'
import type { Context } from './suite.ts'

const help = 'See "Ghost" in test/bench/README.md.'

export interface GhostInstallation {
  readonly root: string
  readonly node: string
  readonly mysqld: string
}

/** A running blog: Ghost or Ringpost. */
export interface BlogServer {
  readonly url: string
  /** The application, followed by its database if that is a separate process. */
  readonly pids: readonly number[]
  readonly postPath: (post: ListedPost) => string
  /** The public API's list of the newest posts, with their HTML, tags and authors. */
  readonly listPath: (limit: number) => string
  /** Replaces the Markdown of a post's current revision. @returns the saved body, in the blog's own format. */
  readonly save: (post: ListedPost, body: string) => Promise<string>
  readonly stop: () => Promise<void>
}

interface GhostPost {
  readonly id: string
  readonly slug: string
  readonly lexical: string
  readonly updated_at: string
}

type AdminApi = <T>(method: string, path: string, body?: object) => Promise<T>

export const isGhostConfigured: boolean = Boolean(process.env['BENCH_GHOST_DIR'])

/** @throws if part of the installation is missing, or if Ghost could reach another host. */
export function findGhost(): GhostInstallation {
  const installation = {
    root: readPath('BENCH_GHOST_DIR', 'the folder of an installed Ghost 6', 'core/boot.js'),
    node: readPath('BENCH_GHOST_NODE', 'a Node.js executable that Ghost supports'),
    mysqld: readPath('BENCH_MYSQLD', 'the mysqld executable of MySQL 8'),
  }
  // Another version of Ghost may make outbound requests that the settings below do not disable.
  const addresses = Object.values(networkInterfaces()).flatMap((each) => each ?? [])
  if (addresses.length > 0 && addresses.every(({ internal }) => internal)) return installation
  throw new Error(`Ghost must run in a network namespace in which only loopback is up. ${help}`)
}

function readPath(variable: string, description: string, file = ''): string {
  const path = process.env[variable]
  if (path && existsSync(join(path, file))) return resolve(path)
  const problem = path ? `${join(path, file)} does not exist` : 'Ghost is not configured'
  throw new Error(`${problem}: set ${variable} to ${description}. ${help}`)
}

/** Loads the posts and restarts Ghost, so that loading does not count towards its memory. */
export async function startGhost(
  { cleanUp, logProgress }: Context,
  installation: GhostInstallation,
  folder: string,
  posts: readonly ListedPost[],
): Promise<BlogServer> {
  logProgress(`peer.ghost: ${describeVersions(installation)}`)
  const { root, node, mysqld } = installation
  async function start(
    name: string,
    command: string,
    args: readonly string[],
    isReady: () => boolean | Promise<boolean>,
  ): Promise<ChildProcess> {
    const env = { NODE_ENV: 'production' }
    const child = spawn(command, args, { cwd: folder, env, stdio: ['ignore', 2, 2] })
    cleanUp(() => stopProcess(child))
    await untilStarted(name, () => {
      const code = child.exitCode ?? child.signalCode
      if (code !== null) throw new Error(`${name} exited with ${code}; see its output above`)
      return isReady()
    })
    return child
  }

  const socket = join(folder, 'mysql.sock')
  const args = mysqlArguments(folder, socket)
  run(mysqld, [...args, '--initialize-insecure'])
  const database = await start('MySQL', mysqld, args, () => existsSync(socket))

  const url = `http://127.0.0.1:${await freePort()}`
  cpSync(join(root, 'content/themes/source'), join(folder, 'content/themes/source'), {
    recursive: true,
    dereference: true,
  })
  for (const name of ['data', 'images', 'logs', 'settings'])
    mkdirSync(join(folder, 'content', name))
  // Ghost reads these, like its configuration, from the working directory.
  for (const name of ['package.json', 'loggingrc.js', 'core'])
    symlinkSync(join(root, name), join(folder, name))
  writeFileSync(join(folder, 'config.production.json'), ghostConfiguration(folder, url, socket))
  const startApplication = (): Promise<ChildProcess> =>
    start('Ghost', node, [join(root, 'index.js')], async () => {
      const response = await fetch(`${url}/ghost/api/admin/site/`, { method: 'HEAD' }).catch(
        () => undefined,
      )
      return response?.status === 200
    })
  const loader = await startApplication()
  const admin = await createOwner(url)
  logProgress(`peer.ghost: loading the same ${posts.length} posts into Ghost`)
  const stored = await loadPosts(admin, posts)
  const key = await createContentKey(admin)
  await stopProcess(loader)
  const application = await startApplication()
  return {
    url,
    pids: [application.pid!, database.pid!],
    postPath: ({ id }) => `/${stored.get(id)!.slug}/`,
    listPath: (limit) => `/ghost/api/content/posts/?key=${key}&include=tags,authors&limit=${limit}`,
    async save(post, body) {
      const { id, updated_at } = stored.get(post.id)!
      const saved = await admin<{ posts: [GhostPost] }>('PUT', `posts/${id}/`, {
        posts: [{ lexical: toLexical(body), updated_at }],
      })
      stored.set(post.id, saved.posts[0])
      return saved.posts[0].lexical
    },
    async stop() {
      await stopProcess(application)
      await stopProcess(database)
    },
  }
}

function describeVersions({ root, node, mysqld }: GhostInstallation): string {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
    version: string
  }
  const mysql = /Ver (\S+)/.exec(run(mysqld, ['--version']))?.[1] ?? 'unknown'
  return `Ghost ${version}, Node ${run(node, ['--version']).trim()}, MySQL ${mysql}`
}

/** Ghost needs neither the binary log nor the Performance Schema, which would add to its CPU time and memory. */
function mysqlArguments(folder: string, socket: string): readonly string[] {
  return [
    '--no-defaults',
    `--datadir=${join(folder, 'mysql')}`,
    `--socket=${socket}`,
    `--user=${userInfo().username}`,
    '--skip-networking',
    '--mysqlx=OFF',
    '--skip-log-bin',
    '--performance-schema=OFF',
    '--log-error-verbosity=1',
  ]
}

function ghostConfiguration(folder: string, url: string, socketPath: string): string {
  return JSON.stringify({
    url,
    server: { host: '127.0.0.1', port: Number(new URL(url).port) },
    database: { client: 'mysql', connection: { socketPath, user: 'root', database: 'ghost' } },
    paths: { contentPath: join(folder, 'content') },
    // Ringpost does not log requests either.
    logging: { level: 'error', transports: ['stdout'] },
    // The remaining settings disable outbound requests.
    privacy: { useGravatar: false, useIndexNow: false },
    updateCheck: { url: '' },
    explore: { update_url: '', testimonials_url: '' },
    backgroundJobs: { emailAnalytics: false },
    mail: { transport: 'stub' },
    sendWelcomeEmail: false,
    security: { staffDeviceVerification: false },
  })
}

/** @returns a client for the Admin API with the owner's session. */
async function createOwner(url: string): Promise<AdminApi> {
  let cookie = ''
  async function admin<T>(method: string, path: string, body?: object): Promise<T> {
    const response = await fetch(`${url}/ghost/api/admin/${path}`, {
      method,
      headers: { 'content-type': 'application/json', origin: url, cookie },
      body: body === undefined ? null : JSON.stringify(body),
    })
    const text = await response.text()
    if (!response.ok)
      throw new Error(`Ghost responded to ${method} ${path} with ${response.status}: ${text}`)
    cookie = response.headers.get('set-cookie')?.split(';')[0] ?? cookie
    return (text.startsWith('{') ? JSON.parse(text) : undefined) as T
  }
  const [email, password] = ['owner@example.org', randomUUID()]
  await admin('POST', 'authentication/setup/', {
    setup: [{ name: 'Owner', email, password, blogTitle: 'Benchmark' }],
  })
  await admin('POST', 'session/', { username: email, password })
  return admin
}

/** Replaces Ghost's sample post with `posts`. @returns Ghost's posts by Ringpost's id. */
async function loadPosts(
  admin: AdminApi,
  posts: readonly ListedPost[],
): Promise<Map<string, GhostPost>> {
  const configure = (values: Record<string, unknown>): Promise<unknown> =>
    admin('PUT', 'settings/', {
      settings: Object.entries(values).map(([key, value]) => ({ key, value })),
    })
  // A public site sends a webmention for every new link, and rendering a page downloads the default cover image.
  await configure({
    is_private: true,
    password: randomUUID(),
    cover_image: null,
    social_web: false,
  })
  const samples = await admin<{ posts: GhostPost[] }>('GET', 'posts/')
  for (const { id } of samples.posts) await admin('DELETE', `posts/${id}/`)
  const stored = new Map<string, GhostPost>()
  for (const { id, title, slug, body, tags, publishedAt } of posts) {
    const post = { title, slug, tags, lexical: toLexical(body), published_at: publishedAt }
    const created = await admin<{ posts: [GhostPost] }>('POST', 'posts/', {
      posts: [{ ...post, status: 'published' }],
    })
    stored.set(id, created.posts[0])
  }
  await configure({ is_private: false })
  return stored
}

async function createContentKey(admin: AdminApi): Promise<string> {
  const { integrations } = await admin<{
    integrations: [{ api_keys: { type: string; secret: string }[] }]
  }>('POST', 'integrations/?include=api_keys', { integrations: [{ name: 'Benchmark' }] })
  return integrations[0].api_keys.find(({ type }) => type === 'content')!.secret
}

/** A document with one Markdown card, which Ghost renders when it saves the post. */
function toLexical(markdown: string): string {
  const children = [{ type: 'markdown', version: 1, markdown }]
  return JSON.stringify({ root: { type: 'root', version: 1, children } })
}
