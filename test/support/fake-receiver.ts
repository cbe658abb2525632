/** A `WebhookClient` that records requests and uses no network. Hosts under `.internal` count as private. */

import type { FetchFailure, WebhookClient } from '../../src/common/ports.ts'

interface ReceivedEvent {
  readonly url: string
  readonly id: string
  readonly type: string
  readonly text: string
  readonly data: Readonly<Record<string, string>>
}

export interface FakeReceiver extends WebhookClient {
  readonly received: ReceivedEvent[]
  respond: (event: ReceivedEvent) => number | FetchFailure | Promise<number>
}

export function createFakeReceiver(): FakeReceiver {
  const receiver: FakeReceiver = {
    received: [],
    respond: () => 200,
    isBlocked: (url) => Promise.resolve(url.hostname.endsWith('.internal')),
    async post(url, { headers, body }) {
      const event = { ...(JSON.parse(body) as ReceivedEvent), url, id: headers['webhook-id']! }
      receiver.received.push(event)
      return receiver.respond(event)
    },
  }
  return receiver
}
