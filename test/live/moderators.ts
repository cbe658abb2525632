/** A fixture with two servers, a moderator and a mock Akismet, plus helpers for moderation forms and lists. */

import { expect } from 'vitest'
import { rightKey, startAkismet, type MockAkismet } from '../support/mock-akismet.ts'
import { FormBrowser } from '../support/form-browser.ts'
import {
  createToken,
  freshFolder,
  runToEnd,
  serve,
  type RunningServer,
} from '../support/program.ts'
import { sentForm } from '../support/sent-form.ts'
import type { CommentStatus } from '../../src/store/blog/blog.ts'
import { openOutcome } from '../../src/web/http/admin/moderation/moderation-form.ts'
import { secret, serverEnv } from './blog.ts'
import type { LiveCluster } from './cluster.ts'

const password = 'seven quiet herons at dawn'
const jsonType = { 'content-type': 'application/json' }

export interface ListedComment {
  readonly id: string
  readonly body: string
  readonly status: CommentStatus
}

/** The comment ids in each outcome of a moderation request. */
export interface ModerationOutcome {
  readonly to: CommentStatus
  readonly done: readonly string[]
  readonly changed: readonly string[]
  readonly gone: readonly string[]
  readonly failed: readonly string[]
}

export class ModeratedBlog {
  readonly #folder: ReturnType<typeof freshFolder>
  readonly akismet: MockAkismet
  readonly servers: readonly [RunningServer, RunningServer]
  /** The browser of the moderator `mo`, initially signed out. */
  readonly browser: FormBrowser
  /** A separate browser for commenting, because the moderator's own comments skip the queue. */
  readonly visitor: FormBrowser
  readonly #token: string
  #visitors = 0

  private constructor(
    folder: ReturnType<typeof freshFolder>,
    akismet: MockAkismet,
    servers: readonly [RunningServer, RunningServer],
    token: string,
  ) {
    this.#folder = folder
    this.akismet = akismet
    this.servers = servers
    this.browser = new FormBrowser(servers[0].url)
    this.visitor = new FormBrowser(servers[0].url)
    this.#token = token
  }

  static async open(live: LiveCluster, site: string): Promise<ModeratedBlog> {
    const folder = freshFolder('live-moderation')
    const akismet = await startAkismet()
    const envs = [0, 1].map((first) => ({
      ...serverEnv(live, `${live.names}${site}`, folder.path, first),
      AKISMET_KEY: rightKey,
      AKISMET_URL: akismet.url,
      // Give each visitor its own IP address. The limit per address is five comments, then one every 20 s.
      TRUST_PROXY: '1',
    }))
    const [env = {}, secondEnv = {}] = envs
    const token = await createToken(env)
    const args = ['author', 'add', 'mo', '--role', 'editor']
    const added = await runToEnd(args, env, { input: `${password}\n` })
    expect(added.code, added.output).toBe(0)
    return new ModeratedBlog(folder, akismet, [await serve(env), await serve(secondEnv)], token)
  }

  async close(): Promise<void> {
    await Promise.all(this.servers.map((server) => server.kill('SIGTERM')))
    await this.akismet.close()
    this.#folder.remove()
  }

  /** Replaces the browser's previous session. */
  signIn(server: RunningServer, browser = this.browser): Promise<Response> {
    return browser.at(server.url).post('/admin/login', { name: 'mo', password })
  }

  request(server: RunningServer, path: string, init: RequestInit = {}): Promise<Response> {
    const headers = { authorization: `Bearer ${this.#token}`, ...jsonType }
    return fetch(server.url + path, {
      ...init,
      headers: { ...headers, ...(init.headers as Record<string, string> | undefined) },
    })
  }

  async publish(
    server: RunningServer,
    title: string,
  ): Promise<{ readonly id: string; slug: string }> {
    const body = JSON.stringify({ title, body: 'Text.', status: 'published' })
    const response = await this.request(server, '/api/posts', { method: 'POST', body })
    const text = await response.text()
    expect(response.status, text).toBe(201)
    return JSON.parse(text) as { id: string; slug: string }
  }

  /** Posts an anonymous comment from a new IP address, with its body as the idempotency key. */
  comment(server: RunningServer, postId: string, body: string): Promise<Response> {
    this.#visitors++
    const address = `198.18.${this.#visitors >> 8}.${this.#visitors & 255}`
    return fetch(`${server.url}/api/posts/${postId}/comments`, {
      method: 'POST',
      headers: { ...jsonType, 'idempotency-key': body, 'x-forwarded-for': address },
      body: JSON.stringify({ author: 'Reader', body }),
    })
  }

  /** Applies a bulk action to one page of comments. The form may be submitted to the other server. */
  async decidePage(
    shownBy: RunningServer,
    sentTo: RunningServer,
    to: CommentStatus,
    from: CommentStatus = 'pending',
  ): Promise<ModerationOutcome | Response> {
    const shown = await this.browser.at(shownBy.url).get(`/admin/comments?status=${from}`)
    if (shown.status !== 200) return shown
    const html = await shown.text()
    if (!html.includes('class="queue"')) return { to, done: [], changed: [], gone: [], failed: [] }
    const isAlone = !html.includes('name="every-above"')
    const form = isAlone
      ? sentForm(html, 'class="queue"', { button: ['one', soleButton(html, to)] })
      : sentForm(html, 'class="queue"', { tick: ['yes'], button: ['all', to] })
    const sent = await this.browser.at(sentTo.url).post('/admin/comments', form)
    if (sent.status !== 303) return sent
    return parseOutcome(sent.headers.get('location') ?? '')
  }

  /** Reads all pages of a list. @returns the failed response if any page fails. */
  async list(
    server: RunningServer,
    status: CommentStatus,
  ): Promise<readonly ListedComment[] | Response> {
    const listed: ListedComment[] = []
    for (let cursor: string | null = ''; cursor !== null;) {
      const more: string = cursor === '' ? '' : `&cursor=${encodeURIComponent(cursor)}`
      const response = await this.request(server, `/api/comments?status=${status}&limit=100${more}`)
      if (!response.ok) return response
      const page = (await response.json()) as {
        readonly comments: readonly ListedComment[]
        readonly next: string | null
      }
      listed.push(...page.comments)
      cursor = page.next
    }
    return listed
  }

  async killed(server: RunningServer): Promise<number | undefined> {
    const page = await (await fetch(`${server.url}/archive`)).text()
    const found = /At least ([\d,]+) comment spams? killed/.exec(page)?.[1]
    return found === undefined ? undefined : Number(found.replaceAll(',', ''))
  }
}

function soleButton(html: string, to: CommentStatus): string {
  const value = new RegExp(`name="one" value="(${to} [^"]+)"`).exec(html)?.[1]
  if (value === undefined) throw new Error(`no button leads to ${to}`)
  return value
}

/** Decodes the outcome from the redirect URL. */
function parseOutcome(location: string): ModerationOutcome {
  const sealed = new URL(location, 'http://blog.example').searchParams.get('done') ?? ''
  const outcome = openOutcome(sealed, secret)
  if (outcome === undefined) throw new Error(`no outcome in ${location}`)
  return { ...outcome, done: outcome.done.map(({ id }) => id) }
}
