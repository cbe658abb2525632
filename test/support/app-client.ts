/** IndieAuth, Micropub and MetaWeblog test clients. */

import { createHash } from 'node:crypto'

import { readCall, writeResult, type XmlValue } from '../../src/web/http/apps/metaweblog/xml-rpc.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import { sentForm } from './sent-form.ts'
import type { Server, Writer } from './writers.ts'

export const appVerifier = 'a-verifier-that-is-at-least-forty-three-characters-long'
export const appUrls = {
  client_id: 'https://app.example/',
  redirect_uri: 'https://app.example/back?from=blog',
}

export function consentPath(fields: Readonly<Record<string, string>> = {}): string {
  const params = new URLSearchParams({
    ...appUrls,
    response_type: 'code',
    state: 'a state & more',
    code_challenge: createHash('sha256').update(appVerifier).digest('base64url'),
    code_challenge_method: 'S256',
    scope: 'create update delete',
    ...fields,
  })
  return `/admin/apps?${params.toString()}`
}

/** Submits the consent form. @returns the redirect URL. */
export async function consent(
  writer: Writer,
  fields: Readonly<Record<string, string>> = {},
  button: 'allow' | 'deny' = 'allow',
): Promise<URL> {
  const page = await (await writer.get(consentPath(fields))).text()
  const form = sentForm(page, 'action="/admin/apps"')
  form.set('do', button)
  return new URL((await writer.post('/admin/apps', form)).headers.get('location') ?? '')
}

export async function redeem(
  server: Server,
  redirectUrl: URL,
  fields: Readonly<Record<string, string>> = {},
  path = '/indieauth/token',
): Promise<Response> {
  const code = redirectUrl.searchParams.get('code') ?? ''
  const all = {
    grant_type: 'authorization_code',
    code,
    code_verifier: appVerifier,
    ...appUrls,
  }
  return server.request(path, { method: 'POST', body: new URLSearchParams({ ...all, ...fields }) })
}

export async function appToken(server: Server, writer: Writer, scope: string): Promise<string> {
  const response = await redeem(server, await consent(writer, { scope }))
  return ((await response.json()) as { access_token: string }).access_token
}

export async function apiToken(blog: Blog, scope: 'read' | 'write' = 'write'): Promise<string> {
  return (await blog.tokens.create({ name: 'a program', scope })).token
}

export interface MicropubClient {
  /** Sends a string as a form and an object as JSON. */
  send(body: string | FormData | object, path?: string): Promise<Response>
  /** Like `send`, but throws unless a post was created. @returns the post's URL. */
  create(body: string | FormData | object): Promise<string>
  query(query: string): Promise<Response>
  source(url: string): Promise<Readonly<Record<string, readonly unknown[]>>>
}

/** @param token - an empty string omits the `Authorization` header. */
export function micropubClient(server: Server, token: string): MicropubClient {
  const authHeaders = token === '' ? {} : { authorization: `Bearer ${token}` }
  const client: MicropubClient = {
    async send(sent, path = '/micropub') {
      const isForm = typeof sent === 'string' || sent instanceof FormData
      const form = typeof sent === 'string' ? new URLSearchParams(sent) : (sent as FormData)
      const headers = isForm ? authHeaders : { ...authHeaders, 'content-type': 'application/json' }
      const body = isForm ? form : JSON.stringify(sent)
      return server.request(path, { method: 'POST', headers, body })
    },
    async create(body) {
      const response = await client.send(body)
      if (response.status !== 201) throw new Error(`${response.status} ${await response.text()}`)
      return response.headers.get('location') ?? ''
    },
    query: async (query) => server.request(`/micropub?${query}`, { headers: authHeaders }),
    async source(url) {
      const response = await client.query(`q=source&url=${encodeURIComponent(url)}`)
      return ((await response.json()) as { properties: Record<string, unknown[]> }).properties
    },
  }
  return client
}

export const xmlCall = (method: string, params: string): string =>
  `<methodCall><methodName>${method}</methodName><params>${params}</params></methodCall>`

export const xmlParams = (values: readonly XmlValue[]): string =>
  values.map((value) => /<param>.*<\/param>/s.exec(writeResult(value))![0]).join('')

/** @returns the value of the response, or of its fault. */
export async function sendXml(server: Server, body: string): Promise<XmlValue> {
  const xml = await (await server.request('/xmlrpc', { method: 'POST', body })).text()
  const [value] = /<value>.*<\/value>/s.exec(xml)!
  return readCall(Buffer.from(xmlCall('', `<param>${value}</param>`))).params[0]!
}

export type MetaWeblogClient = (
  method: string,
  id: string,
  ...params: XmlValue[]
) => Promise<XmlValue>

export function metaWeblogClient(server: Server, token: string): MetaWeblogClient {
  return (method, id, ...params) =>
    sendXml(server, xmlCall(`metaWeblog.${method}`, xmlParams([id, 'anybody', token, ...params])))
}
