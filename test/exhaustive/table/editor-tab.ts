/** The requests of the editor with JavaScript. */

import { SyncClient } from '../../../src/common/collaboration/client.ts'
import { encodeUpdate } from '../../../src/common/collaboration/document.ts'
import type {
  SyncRequest,
  SyncResponse,
  SyncState,
} from '../../../src/common/collaboration/protocol.ts'
import { unescapeHtml } from '../../../src/common/encoding/text.ts'
import type { Operation } from '../harness/subject.ts'
import type { Fields, HttpRequest, HttpResponse, User } from '../harness/user.ts'
import { editorPath } from './post-fixture.ts'

export const asScript = { accept: 'application/json' }

/** @param tab - distinguishes the tab from all others. */
export async function openTab(user: User, tab: number): Promise<SyncClient> {
  const json = /data-sync="([^"]*)"/.exec((await user.load(editorPath)).text)?.[1] ?? ''
  return new SyncClient({
    state: JSON.parse(unescapeHtml(json)) as SyncState,
    window: String(tab).padStart(16, '0'),
    send: () => Promise.reject(new Error('the checker sends the request')),
  })
}

/** A tab that sends only its keystrokes follows them with the whole document if the server needs it. */
type Payload = 'document' | 'keystrokes'

const readState = ({ text }: HttpResponse) => (JSON.parse(text) as SyncResponse).state

/** @param edit - returns a tab with unsent edits. */
export function syncing<Fixture>(
  payload: Payload,
  edit: (user: User, fixture: Fixture) => Promise<SyncClient>,
): Pick<Operation<Fixture>, 'prepare' | 'isAcknowledged'> {
  return {
    async prepare(user, fixture) {
      const client = await edit(user, fixture)
      const keystrokes = { ...client.closingRequest(), isClosed: false }
      const toRequest = (sync: SyncRequest) =>
        user.post(`${editorPath}/sync`, { sync: JSON.stringify(sync) }, asScript)
      const whole = toRequest({ ...keystrokes, since: '', update: encodeUpdate(client.doc) })
      if (payload === 'document') return whole
      return {
        ...toRequest(keystrokes),
        followUp: (response) =>
          response.status === 200 && !readState(response) ? whole : undefined,
      }
    },
    isAcknowledged(response) {
      const state = response.status === 200 ? readState(response) : undefined
      return state !== undefined && state.isDeferred !== true
    },
  }
}

/** Opens the editor, and types. */
export const typing = (
  tab: number,
  change: (fields: Fields & { body: string }) => Fields,
  payload: Payload = 'document',
) =>
  syncing(payload, async (user) => {
    const client = await openTab(user, tab)
    for (const [name, value] of Object.entries(change(client.capture()))) client.set(name, value)
    return client
  })

export async function pressUpdate(user: User): Promise<HttpRequest> {
  return user.post(editorPath, { ...(await openTab(user, 0)).capture(), do: 'keep' }, asScript)
}
