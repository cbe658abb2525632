/** Shows a test the emails and webhooks that the servers send. */

import { parseUrl } from '../common/encoding/text.ts'
import type { World } from './simulator/world/world.ts'
import type { Outgoing, SentWebhook } from './types.ts'

export function exposeOutgoing({ services }: World): Outgoing {
  return {
    emails: services.emails,
    receiveWebhooks(url, respond = () => 200) {
      const href = parseUrl(url)?.href
      if (href === undefined)
        throw new TypeError(`receiveWebhooks() takes the URL of a webhook, not "${url}"`)
      if (typeof respond !== 'function')
        throw new TypeError('receiveWebhooks() takes a function for the status, such as () => 500')
      const received: SentWebhook[] = []
      services.webhookReceivers.set(href, async (webhook) => {
        received.push(webhook)
        return respond(webhook)
      })
      return received
    },
  }
}
