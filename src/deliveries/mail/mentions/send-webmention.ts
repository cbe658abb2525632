/**
 * Notifies an external page that a post linking to it was published, changed or deleted.
 *
 * Source: W3C Recommendation "Webmention", 12 January 2017, §3.1.2, §3.1.3.
 */

import { Parser } from 'htmlparser2'
import LinkHeader from 'http-link-header'

import { limits } from '../../../common/limits.ts'
import type { FetchFailure, PublicWeb } from '../../../common/ports.ts'
import { parseUrl } from '../../../common/encoding/text.ts'

export interface Mention {
  readonly source: string
  readonly target: string
}

const isWebmention = (rel = ''): boolean => rel.toLowerCase().split(/\s+/).includes('webmention')

function endpointInHeader(header: string): string | undefined {
  try {
    return LinkHeader.parse(header).refs.find(({ rel }) => isWebmention(rel))?.uri
  } catch {
    // Fall back to the endpoint in the HTML.
    return undefined
  }
}

function endpointInPage(html: string): string | undefined {
  let endpoint: string | undefined
  const parser = new Parser({
    onopentag(name, { rel, href }) {
      if ((name === 'link' || name === 'a') && isWebmention(rel)) endpoint ??= href
    },
  })
  parser.end(html)
  return endpoint
}

/** @returns undefined if the page has no Webmention endpoint. */
async function discoverEndpoint(
  web: PublicWeb,
  target: string,
  signal: AbortSignal,
): Promise<URL | FetchFailure | undefined> {
  const page = { address: target, type: '', links: '' }
  const bytes = await web.get(target, limits.mentionBytesMax, {
    ...buildRequestOptions(signal),
    accept: 'text/html, application/xhtml+xml, */*;q=0.1',
    onAnswer: (address, type, links = '') => Object.assign(page, { address, type, links }),
  })
  const isRead = bytes instanceof Uint8Array
  const isHtml = isRead && /html|^$/i.test(page.type)
  // The header applies even if the body is too large to read.
  const endpoint =
    endpointInHeader(page.links) ??
    (isHtml ? endpointInPage(new TextDecoder().decode(bytes)) : undefined)
  if (endpoint !== undefined) return parseUrl(endpoint, page.address)
  return isRead ? undefined : bytes
}

function buildRequestOptions(signal: AbortSignal) {
  return { signal, wholeMs: limits.mentionMsMax, agent: 'Ringpost (Webmention)' }
}

/** @returns `told` on success, `none` if the page has no endpoint, or the failure. */
export async function sendWebmention(
  web: PublicWeb,
  { source, target }: Mention,
  signal: AbortSignal,
): Promise<'told' | 'none' | FetchFailure> {
  const endpoint = await discoverEndpoint(web, target, signal)
  if (!(endpoint instanceof URL)) return endpoint ?? 'none'
  const form = new URLSearchParams({ source, target })
  return (await web.post(endpoint.href, form, buildRequestOptions(signal))) ?? 'told'
}
