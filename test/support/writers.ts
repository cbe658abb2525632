/** Signed-in authors on a real store, each with a separate browser session without JavaScript. */

import { createApp, type AppDeps } from '../../src/web/http/app.tsx'
import type { Blog, Role } from '../../src/store/blog/blog.ts'
import { unescapeHtml } from '../../src/common/encoding/text.ts'
import { recordingLog } from './open-blog.ts'
import { realClock } from './real-clock.ts'
import { confirmIfAsked, sentForm } from './sent-form.ts'

export interface Writer {
  readonly name: string
  get(path: string): Promise<Response>
  /** Submits a same-origin form. */
  post(path: string, fields: Readonly<Record<string, string>> | URLSearchParams): Promise<Response>
  /** Returns the same session on another server. */
  at(server: Server): Writer
}

export type Server = ReturnType<typeof createApp>

export function createBlogServer(
  blog: Blog,
  publicUrl = 'https://blog.example',
  deps: Partial<AppDeps> = {},
): Server {
  const config = { publicUrl, trustProxy: 0, secret: 'a secret of tests' }
  return createApp({ blog, clock: realClock(), log: recordingLog(), config, ...deps })
}

export async function writerAt(
  server: Pick<Server, 'request'>,
  blog: Blog,
  name: string,
  role: Role = 'editor',
): Promise<Writer> {
  const account = await blog.authors.add({ name, role, password: `the words of ${name}` }, 'set-up')
  const { token } = await blog.sessions.start(account, { agent: 'a test' })
  return browserAt(server, name, new Map([['ringpost_session', token]]))
}

function browserAt(
  server: Pick<Server, 'request'>,
  name: string,
  cookies: Map<string, string>,
): Writer {
  const send = async (path: string, init: RequestInit): Promise<Response> => {
    const cookie = [...cookies].map((pair) => pair.join('=')).join('; ')
    const headers = { cookie, 'sec-fetch-site': 'same-origin' }
    const response = await server.request(path, { ...init, headers })
    for (const setCookie of response.headers.getSetCookie()) {
      const [, key = '', value = ''] = /^([^=]+)=([^;]*)/.exec(setCookie) ?? []
      cookies.set(key, value)
    }
    return response
  }
  return {
    name,
    at: (other) => browserAt(other, name, cookies),
    get: (path) => send(path, {}),
    post: (path, fields) => send(path, { method: 'POST', body: new URLSearchParams(fields) }),
  }
}

/** Submits a form, and accepts the publish step if it appears. */
export async function submitAndConfirm(
  writer: Writer,
  path: string,
  fields: Parameters<Writer['post']>[1],
): Promise<Response> {
  return confirmIfAsked(await writer.post(path, fields), (form) => writer.post(path, form))
}

/** An editor form as it was loaded, which may since have become stale. */
export interface EditorSession {
  /** Changes a form field. */
  type(field: string, change: (text: string) => string): void
  /** Submits the form. @returns the text of the resulting page. */
  press(
    button: 'keep' | 'draft' | 'publish' | 'delete',
    options?: { readonly mayAskAgain: boolean },
  ): Promise<string>
}

export async function openEditorSession(writer: Writer, postId: string): Promise<EditorSession> {
  const path = `/admin/posts/${postId}`
  const html = await (await writer.get(path)).text()
  const form = sentForm(html, 'id="writing"')
  return {
    type: (field, change) => {
      const text = form.get(field)
      if (text === null) throw new Error(`the editor has no ${field}`)
      form.set(field, change(text.replaceAll('\r\n', '\n')))
    },
    press: async (button, options) => {
      form.set('do', button)
      let response = await submitAndConfirm(writer, path, form)
      if (options?.mayAskAgain)
        response = await confirmIfAsked(response, (next) => writer.post(path, next))
      const { status } = response
      if (status !== 303) throw new Error(`${writer.name} could not save: ${status}`)
      const next = await writer.get(response.headers.get('location') ?? '')
      return plainText(await next.text())
    },
  }
}

/** Extracts the visible text of a page. */
export function plainText(html: string): string {
  const text = html.replace(/<(head|style|script)[ >].*?<\/\1>/gs, ' ').replace(/<[^>]+>/g, ' ')
  return unescapeHtml(text).replace(/\s+/g, ' ')
}
