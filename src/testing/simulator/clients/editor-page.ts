/** The editor's page as a server rendered it, for use with or without JavaScript. */

import { z } from 'zod'

import type { SyncState } from '../../../common/collaboration/protocol.ts'
import { unescapeHtml } from '../../../common/encoding/text.ts'
import type { Client, HeaderMap, HttpRequest, HttpResponse } from './client.ts'
import { EditorTab, editorRequest, type Send } from './editor-tab.ts'
import { sentForm } from './sent-form.ts'

type Fields = Readonly<Record<string, string>>

const publishStep = 'id="publish-step"'
const askedSchema = z.object({ confirm: z.boolean().default(false) })

export const findPreviewLink = ({ text }: HttpResponse): string | undefined =>
  /\/preview\/\w+\?key=[\w.-]+/.exec(text)?.[0]

/** What the publish step submits, if the response is one. */
export function readPublishStep(response: HttpResponse | undefined): Fields | undefined {
  if (response?.text.includes(publishStep) !== true) return undefined
  return Object.fromEntries(sentForm(response.text, publishStep))
}

/** Sends a request of the editor's script. If it leads to a publish step with the same version, confirms that. */
export async function submitAndConfirm(
  send: Send,
  request: HttpRequest,
): Promise<HttpResponse | undefined> {
  const response = await send(request)
  if (response?.parse(askedSchema).confirm !== true) return response
  const { accept: _accept, ...headers } = request.headers ?? {}
  const form = readPublishStep(await send({ ...request, headers }))
  return form && form['copy'] === request.form?.['copy'] ? send({ ...request, form }) : response
}

export class EditorPage {
  readonly #session: HeaderMap
  readonly #postId: string
  readonly #html: string

  constructor(session: HeaderMap, postId: string, html: string) {
    this.#session = session
    this.#postId = postId
    this.#html = html
  }

  /** @throws UnexpectedResponse */
  static async load(client: Client, session: HeaderMap, postId: string): Promise<EditorPage> {
    const { text } = (await client.get(`/admin/posts/${postId}`, session)).assertSuccess()
    return new EditorPage(session, postId, text)
  }

  /** What the form submits if its user changes nothing. */
  get fields(): Fields {
    return Object.fromEntries(sentForm(this.#html, 'id="writing"'))
  }

  /** @param number - distinguishes the tab from the post's other tabs. */
  openTab(number: number): EditorTab {
    const json = unescapeHtml(/data-sync="([^"]*)"/.exec(this.#html)?.[1] ?? '')
    const state = z.custom<SyncState>().parse(JSON.parse(json))
    return new EditorTab(this.#session, this.#postId, state, number)
  }

  submit(send: Send, form: Fields): Promise<HttpResponse | undefined> {
    return send({ to: `POST /admin/posts/${this.#postId}`, headers: this.#session, form })
  }

  /** Presses Update in a tab, or else without JavaScript. The response can be the publish step. */
  async update(send: Send, tab?: EditorTab): Promise<HttpResponse | undefined> {
    const form = { ...(tab?.client.capture() ?? this.fields), do: 'keep' }
    if (tab === undefined) return this.submit(send, form)
    if (!(await tab.sync(send))) return undefined
    const response = await send(editorRequest(this.#session, this.#postId, form))
    return response?.parse(askedSchema).confirm === true ? this.submit(send, form) : response
  }

  async confirmIfAsked(
    send: Send,
    response: HttpResponse | undefined,
  ): Promise<HttpResponse | undefined> {
    const form = readPublishStep(response)
    return form ? this.submit(send, form) : response
  }
}
