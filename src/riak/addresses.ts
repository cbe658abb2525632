/** Parses Riak node addresses: `RIAK_NODES=10.0.0.1:8087,[::1]:8087,riak3`. */

import { isIPv6 } from 'node:net'
import { OperationError } from '../common/errors.ts'

export interface NodeAddress {
  readonly host: string
  readonly port: number
}

const defaultPbPort = 8_087
const portMax = 65_535

/** `host`, `host:port`, `[ipv6]`, `[ipv6]:port`; an IPv6 address alone has at least two colons. */
const bracketed = /^\[([^\]]+)\](?::(.+))?$/
const plain = /^([^:[\]\s/@]+)(?::(.+))?$/

/** @throws OperationError `BLOG_BAD_REQUEST`; the message names the address. */
function parseAddress(text: string): NodeAddress {
  const trimmed = text.trim()
  const inBrackets = bracketed.exec(trimmed)
  const bare = isIPv6(trimmed) ? [trimmed, trimmed] : plain.exec(trimmed)
  const match = inBrackets === null ? bare : isIPv6(inBrackets[1] ?? '') ? inBrackets : null
  const host = match?.[1]
  const portText = match?.[2] ?? String(defaultPbPort)
  const port = /^\d+$/.test(portText) ? Number(portText) : 0
  if (host === undefined || port < 1 || port > portMax) {
    throw new OperationError(
      'BLOG_BAD_REQUEST',
      `"${text}" is not the host:port of a Riak node, without http://`,
    )
  }
  return { host, port }
}

/**
 * Removes duplicates.
 * @throws OperationError `BLOG_BAD_REQUEST` for an empty list or an invalid address.
 */
export function parseAddresses(texts: readonly string[]): readonly NodeAddress[] {
  const byName = new Map<string, NodeAddress>()
  for (const text of texts) {
    const address = parseAddress(text)
    byName.set(formatAddress(address), address)
  }
  if (byName.size === 0) {
    throw new OperationError('BLOG_BAD_REQUEST', 'no Riak node address was given')
  }
  return [...byName.values()]
}

export function formatAddress(address: NodeAddress): string {
  const host = address.host.includes(':') ? `[${address.host}]` : address.host
  return `${host}:${address.port}`
}
