/** Builds the requests of a user who is connected to one server. A request can be sent repeatedly, to any server. */

import { unescapeHtml } from '../../../src/common/encoding/text.ts'
import { sentForm } from '../../support/sent-form.ts'
import { publicUrl, type Server } from './world.ts'

export type Fields = Readonly<Record<string, string>>

export interface HttpRequest {
  readonly method: string
  readonly path: string
  readonly headers: Fields
  readonly body?: string | URLSearchParams | FormData
  /** The request that a script sends next, if the response asks for one. */
  readonly followUp?: (response: HttpResponse) => HttpRequest | undefined
}

export interface HttpResponse {
  readonly status: number
  readonly headers: Headers
  readonly text: string
}

/** An administrator's session, and an API token with the `admin` scope. */
export interface Credentials {
  readonly name: string
  readonly cookie: string
  readonly token: string
}

/** The page does not offer the action, for example because its object was deleted. */
export class NotOffered extends Error {}

export async function send(
  server: Server,
  { path, followUp, ...init }: HttpRequest,
): Promise<HttpResponse> {
  const raw = await server.app.request(new URL(path, publicUrl), init)
  const response = { status: raw.status, headers: raw.headers, text: await raw.text() }
  const next = followUp?.(response)
  return next === undefined ? response : send(server, next)
}

export interface FormChoices {
  /** Fields to set, or a function that derives them from the form. */
  readonly set?: Fields | ((form: URLSearchParams) => Fields)
  /** The values of checkboxes to check. */
  readonly tick?: readonly string[]
  /** The name and value of the button to press. */
  readonly button?: readonly [string, string]
}

export class User {
  readonly server: Server
  readonly credentials: Credentials

  constructor(server: Server, credentials: Credentials) {
    this.server = server
    this.credentials = credentials
  }

  /** Another browser on the same server. By default it is not signed in. */
  withCookie(cookie = ''): User {
    return new User(this.server, { ...this.credentials, cookie })
  }

  /** Sends a request that only prepares the write. @throws NotOffered unless it succeeds. */
  async load(request: HttpRequest | string): Promise<HttpResponse> {
    const { cookie } = this.credentials
    const sent =
      typeof request === 'string' ? { method: 'GET', path: request, headers: { cookie } } : request
    const response = await send(this.server, sent)
    if (response.status >= 400) throw new NotOffered(`${sent.path} returns ${response.status}`)
    return response
  }

  api(method: string, path: string, json?: unknown, headers: Fields = {}): HttpRequest {
    const all = { authorization: `Bearer ${this.credentials.token}`, ...headers }
    if (json === undefined) return { method, path, headers: all }
    const body = JSON.stringify(json)
    return { method, path, headers: { ...all, 'content-type': 'application/json' }, body }
  }

  post(
    path: string,
    fields: Fields | URLSearchParams | FormData,
    headers: Fields = {},
  ): HttpRequest {
    const body = fields instanceof FormData ? fields : new URLSearchParams(fields)
    const { cookie } = this.credentials
    const all = { cookie, 'sec-fetch-site': 'same-origin', ...headers }
    return { method: 'POST', path, headers: all, body }
  }

  /** Loads a page and fills in its first form that contains `marker`. @throws NotOffered */
  async fill(
    page: HttpRequest | string,
    marker: string,
    { set = {}, ...choices }: FormChoices = {},
  ): Promise<HttpRequest> {
    const path = typeof page === 'string' ? page : page.path
    const forms = (await this.load(page)).text.match(/<form .*?<\/form>/gs) ?? []
    const html = forms.find((form) => form.includes(marker)) ?? ''
    let form: URLSearchParams
    try {
      form = sentForm(html, '', choices)
    } catch (cause) {
      throw new NotOffered(`${path} has no such form or button: ${marker}`, { cause })
    }
    for (const [name, value] of Object.entries(typeof set === 'function' ? set(form) : set))
      form.set(name, value)
    return this.post(unescapeHtml(/^<form [^>]*action="([^"]*)"/.exec(html)?.[1] ?? path), form)
  }
}
