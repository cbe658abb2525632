/** Webmentions that a server sends for a site. */

import { isIP } from 'node:net'

import { isPublic } from '../../buckets/post-fields.ts'
import { outwardLinks, type RenderedPosts } from '../http/app.tsx'
import type { MailRounds } from '../mail/rounds.ts'
import { createMentionSender } from '../mail/mentions/sender.ts'
import { isPublicAddress } from '../runtime/public-downloads.ts'
import type { Blog } from '../store/blog/blog.ts'
import type { Machine } from './machine/machine.ts'

/** Names without a dot, and those that are reserved for private use and tests (RFC 6761, RFC 6762, RFC 8375). */
const privateName = /^[^.]*$|\.(?:localhost|local|internal|lan|home\.arpa|test|example|invalid)$/

/** @returns undefined for a blog that other sites cannot reach: they could not check what they are told. */
export function openMentions(
  machine: Pick<Machine, 'clock' | 'random' | 'log' | 'downloads'>,
  {
    blog,
    url,
    rendered,
  }: { readonly blog: Blog; readonly url: string; readonly rendered: RenderedPosts },
): MailRounds | undefined {
  const host = new URL(url).hostname.replace(/^\[|[\].]$/g, '')
  if (isIP(host) === 0 ? privateName.test(host) : !isPublicAddress(host)) return undefined
  const { clock, random, log, downloads: web } = machine
  return createMentionSender({
    blog,
    web,
    isPublic,
    linksOf: (post) => outwardLinks(rendered, url, post),
    clock,
    random,
    log,
  })
}
