/** Who sends a request (the address behind trusted proxies, the browser, the page before), and how much one may send. */

import { isIP, isIPv4 } from 'node:net'

import type { Context } from 'hono'

import { ipBytes } from '../../kernel/ip-bytes.ts'
import { createLruCache } from '../../kernel/promise-cache.ts'
import { limits } from '../../kernel/limits.ts'
import type { Clock } from '../../kernel/ports.ts'
import type { Env, NodeBindings } from './env.ts'
import type { CommentVisitor } from '../../../buckets/comments/schema.ts'
import { trimmedParts } from '../../kernel/text.ts'

/** Anonymous comments from one address (IPv6: one /64): so many at once, then one every 20 s. */
export const commentBurstMax = 5
export const commentRefillMs = 20_000
/** Previews of comments from one address: so many at once, then one after each `previewRefillMs`. */
export const previewBurstMax = 20
export const previewRefillMs = 3_000

/** Who sends something to be judged or counted. */
export interface Sender extends CommentVisitor {
  /** For rate limits: one household is one sender. */
  readonly addressGroup: string
}

/** @param trustProxy - as `hops` of `clientAddress`. */
export function senderOf(c: Context<Env>, trustProxy: number): Sender {
  const { headers } = c.req.raw
  const address = clientAddress(headers, c.env, trustProxy)
  return {
    address,
    addressGroup: addressGroup(address),
    userAgent: headers.get('user-agent') ?? '',
    referrer: headers.get('referer') ?? '',
  }
}

/**
 * @param hops - trusted proxies (TRUST_PROXY). Each appends the address it saw to `X-Forwarded-For`, so the
 *   visitor is the entry that many from the right; what stands left of it may be forged. 0: the peer of the socket.
 * @returns an address without port, brackets or zone; the peer, where the proxy named none.
 */
export function clientAddress(
  headers: Headers,
  bindings: NodeBindings | undefined,
  hops: number,
): string {
  const peer = bindings?.incoming?.socket.remoteAddress ?? 'unknown'
  const own = bareAddress(peer) ?? peer
  if (hops <= 0) return own
  const seen = trimmedParts(headers.get('x-forwarded-for') ?? '', ',')
  // defence: forwarded-addresses
  return bareAddress(seen[Math.max(0, seen.length - hops)] ?? '') ?? own
}

/** Some proxies write a port, brackets or quotes. @returns undefined where it is no address. */
function bareAddress(text: string): string | undefined {
  const [, bracketed, , dotted] =
    /^"?(?:\[([^\]]*)\](:\d+)?|(\d+\.\d+\.\d+\.\d+):\d+)"?$/.exec(text) ?? []
  const bare = ((bracketed ?? dotted ?? text).split('%', 1)[0] ?? '').toLowerCase()
  const bytes = isIP(bare) === 0 ? undefined : ipBytes(bare)
  const isMapped = bytes?.length === 16 && mapped.equals(bytes.subarray(0, mapped.length))
  return isMapped ? bytes.subarray(mapped.length).join('.') : bytes && bare
}

/** What stands before an IPv4 address that is written as IPv6. */
const mapped = Buffer.from('00000000000000000000ffff', 'hex')

/** One household counts as one sender: IPv4 as it is, IPv6 by its /64. */
export function addressGroup(address: string): string {
  const bare = bareAddress(address)
  if (bare === undefined || isIPv4(bare)) return bare ?? address
  const bytes = Buffer.from(ipBytes(bare) ?? [])
  const network = [0, 2, 4, 6].map((at) => bytes.readUInt16BE(at).toString(16))
  // defence: ipv6-networks
  return `${network.join(':')}::/64`
}

interface Bucket {
  readonly left: number
  readonly atMs: number
}

export interface RateLimit {
  /** @returns 0 where the request may pass (and was counted), else seconds until it may. */
  take(address: string): number
  /** For a request that was counted and then failed on our side. */
  giveBack(address: string): void
}

/** How much of each a stranger's address may send. */
export interface CommentBudgets {
  readonly comments: RateLimit
  /** Previews of new and of changed comments. */
  readonly previews: RateLimit
}

export function createCommentBudgets(clock: Clock): CommentBudgets {
  const addressesMax = limits.rateAddressesMax
  const budget = (burst: number, refillMs: number): RateLimit =>
    createRateLimit({ clock, burst, refillMs, addressesMax })
  return {
    comments: budget(commentBurstMax, commentRefillMs),
    previews: budget(previewBurstMax, previewRefillMs),
  }
}

/** A token bucket for each address, in bounded memory: it slows one visitor; floods are the proxy's work. */
export function createRateLimit(options: {
  readonly clock: Clock
  readonly burst: number
  readonly refillMs: number
  readonly addressesMax: number
}): RateLimit {
  const { clock, burst, refillMs } = options
  const buckets = createLruCache<Bucket>(options.addressesMax)
  return {
    take(address) {
      const now = clock.monotonicMs()
      const bucket = buckets.get(address) ?? { left: burst, atMs: now }
      const left = Math.min(burst, bucket.left + (now - bucket.atMs) / refillMs)
      if (left < 1) return Math.max(1, Math.ceil(((1 - left) * refillMs) / 1_000))
      buckets.set(address, { left: left - 1, atMs: now })
      return 0
    },
    giveBack(address) {
      const bucket = buckets.get(address)
      if (bucket) buckets.set(address, { ...bucket, left: Math.min(burst, bucket.left + 1) })
    },
  }
}
