/** A browser tab that has a post open in the editor. */

import { z } from 'zod'

import { KeyedQueue } from '../../../common/concurrency/async.ts'
import { SyncClient } from '../../../common/collaboration/client.ts'
import type { SyncResponse, SyncState } from '../../../common/collaboration/protocol.ts'
import type { Actor } from './actor.ts'
import type { Client, HeaderMap, HttpRequest, HttpResponse } from './client.ts'

export type Send = (request: HttpRequest) => Promise<HttpResponse | undefined>

class NoResponse extends Error {}

/** @param path - the post's id, and any subpath. */
export function editorRequest(
  session: HeaderMap,
  path: string,
  form: Readonly<Record<string, string>>,
): HttpRequest {
  const headers = { ...session, accept: 'application/json' }
  return { to: `POST /admin/posts/${path}`, headers, form }
}

/** Whether the editor's script is told that its form was saved, rather than to confirm or to reopen the editor. */
export const isSaved = (response: HttpResponse | undefined): boolean =>
  response?.text.startsWith('{"parts":') === true

/** Sends requests as edits, which the availability guarantee covers. */
export const asEdit =
  (actor: Actor, mayReject = (): boolean => false): Send =>
  (request) =>
    actor.sendUntracked(request, { what: 'a change to a working copy', mayReject })

/**
 * Sends each request once, to the client's own server.
 * @throws UnexpectedResponse
 */
export const directly =
  (client: Client): Send =>
  async (request) =>
    (await client.request(request)).assertSuccess()

export class EditorTab {
  readonly client: SyncClient
  readonly #queue = new KeyedQueue()
  #send: Send | undefined

  constructor(session: HeaderMap, postId: string, state: SyncState, number: number) {
    this.client = new SyncClient({
      state,
      window: number.toString(16).padStart(16, '0'),
      send: async (request) => {
        const form = { sync: JSON.stringify(request) }
        const response = await this.#send?.(editorRequest(session, `${postId}/sync`, form))
        if (response === undefined) throw new NoResponse()
        return response.parse(z.custom<SyncResponse>())
      },
    })
  }

  /** @returns whether a server responded. */
  sync(send: Send, options?: { readonly mayDefer: boolean }): Promise<boolean> {
    return this.#queue.run('sync', async () => {
      this.#send = send
      try {
        await this.client.sync(options)
        return true
      } catch (error) {
        if (error instanceof NoResponse) return false
        throw error
      }
    })
  }
}
