/** Sends webhooks through the guard in `public-downloads.ts`, except to hosts that the operator has listed. */

import { isIPv6 } from 'node:net'
import { setTimeout } from 'node:timers/promises'

import type { WebhookClient } from '../ports.ts'
import { parseUrl } from '../encoding/text.ts'
import { isPrivateHost, postWithoutRedirects, type DownloadOptions } from './public-downloads.ts'

const responseTimeoutMs = 15_000
/** After this long, a new webhook's host is accepted. Each connection checks it again. */
const lookupTimeoutMs = 3_000

/**
 * Parses `host` or `host:port` entries, separated by commas.
 * @returns undefined if one is invalid.
 */
export function parseWebhookHosts(text: string): readonly string[] | undefined {
  const hosts: string[] = []
  for (const entry of text.split(/[\s,]+/).filter((each) => each !== '')) {
    const bracketed = isIPv6(entry) ? `[${entry}]` : entry
    const match = /^(?:[\w.-]+|\[[\da-f:.]+\])(:[1-9]\d*)?$/i.exec(bracketed)
    const url = parseUrl(`http://${bracketed}`)
    if (match === null || url === undefined) return undefined
    hosts.push(url.hostname + (match[1] ?? ''))
  }
  return hosts
}

/**
 * @param hosts - the result of `parseWebhookHosts`.
 * @param overrides - for tests.
 */
export function createWebhookClient(
  hosts: readonly string[] = [],
  overrides: DownloadOptions = {},
): WebhookClient {
  const defaults = { wholeMs: responseTimeoutMs, agent: 'Ringpost (Webhook)', ...overrides }
  const isListed = ({ hostname, port, protocol }: URL): boolean =>
    hosts.includes(hostname) ||
    hosts.includes(`${hostname}:${port || (protocol === 'https:' ? 443 : 80)}`)
  return {
    async isBlocked(url) {
      if (isListed(url)) return false
      return Promise.race([
        isPrivateHost(url, defaults),
        setTimeout(lookupTimeoutMs, false, { ref: false }),
      ])
    },
    post: (url, content, signal) =>
      postWithoutRedirects(url, content, {
        ...defaults,
        ...(isListed(new URL(url)) && { isAllowed: () => true }),
        ...(signal && { signal }),
      }),
  }
}
