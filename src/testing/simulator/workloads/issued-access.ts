/** The API tokens and preview links that one user of `accounts` has issued, which an access reset stops permanently. */

import type { AuthorView } from '../../../store/blog/blog.ts'
import type { Actor } from '../clients/actor.ts'
import { bearer, tokenSchema } from '../clients/api.ts'
import type { Client, HeaderMap, HttpRequest } from '../clients/client.ts'
import { findPreviewLink } from '../clients/editor-page.ts'
import type { Observer } from '../clients/observer.ts'
import { Write } from '../model/history.ts'
import { Resets, type Issued } from '../model/resets.ts'

interface Token extends Issued {
  readonly headers: HeaderMap
}

const toTokenInput = ({ name, accessId }: AuthorView) =>
  ({ name: `token of ${name}`, scope: 'admin', createdBy: name, accessId }) as const

const descendantRequest = ({ headers }: Token, name: string): HttpRequest => ({
  to: 'POST /api/tokens',
  headers: { ...headers, 'idempotency-key': name },
  json: { name, scope: 'admin' },
})

export class IssuedAccess {
  readonly resets: Resets = new Resets()
  readonly #name: string
  readonly #tokens: Token[] = []
  #link = ''

  constructor(name: string) {
    this.#name = name
  }

  /** Issues a link to the post and, as an administrator, a token and its descendant. */
  async setUp(
    client: Client,
    owner: AuthorView,
    session: HeaderMap,
    postId: string,
  ): Promise<void> {
    const editor = await client.get(`/admin/posts/${postId}`, session)
    this.#link = findPreviewLink(editor.assertSuccess()) ?? ''
    if (owner.role !== 'admin') return
    const { token } = await client.store(({ tokens }) => tokens.create(toTokenInput(owner)))
    const parent = { label: 'the initial token', clock: [], headers: bearer(token) }
    const child = (await client.request(descendantRequest(parent, owner.name))).parse(tokenSchema)
    this.#tokens.push(parent, { ...parent, label: 'its descendant', headers: bearer(child.token) })
  }

  async issueToken(actor: Actor): Promise<void> {
    const write = new Write(actor.label)
    const created = await actor.call(write, async ({ authors, tokens }) => {
      const owner = await authors.read(this.#name)
      return owner?.role === 'admin' ? tokens.create(toTokenInput(owner)) : undefined
    })
    if (created === undefined) return
    const label = `the token of ${actor.label}`
    this.#tokens.push({ label, clock: write.serverClock, headers: bearer(created.token) })
  }

  /** The descendant keeps its parent's clock: it stops with it, whatever its own server has seen. */
  async issueDescendant(actor: Actor): Promise<void> {
    const parent = actor.choose.one(this.#tokens)
    const response = await actor.sendUntracked(descendantRequest(parent, actor.word))
    if (response === undefined) return
    const headers = bearer(response.parse(tokenSchema).token)
    this.#tokens.push({ ...parent, label: `the descendant of ${actor.label}`, headers })
  }

  async check(observer: Observer): Promise<void> {
    const link = { label: 'the preview link', clock: [], path: this.#link, headers: {} }
    const tokens = this.#tokens.map((token) => ({ ...token, path: '/api/settings' }))
    for (const issued of [link, ...tokens]) {
      const { status } = await observer.get(issued.path, issued.headers)
      // A preview waits for a settled cluster. Most runs end sooner.
      if (status === 503 && issued === link && !observer.isSettled) continue
      const works = status === 200
      const reset = this.resets.findBinding(issued)
      observer.report.require(
        !works || reset === undefined,
        'retraction',
        'an access reset stops every token and link that was issued without seeing it',
        `The change by ${reset?.label ?? ''} to ${this.#name} did not stop ${issued.label}.`,
      )
      observer.report.require(
        works || !this.resets.isEmpty,
        'durability',
        'only a demotion, closure or recovery stops what an account has issued',
        `For ${this.#name}, ${issued.label} has stopped, although no write reset their access.`,
      )
    }
  }
}
