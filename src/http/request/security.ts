/**
 * Security headers, content security policies, the check that a form came from this site, and signatures of what browsers
 * send back: tickets and stamps of forms, cookies, links.
 *
 * Hono's `secureHeaders` has one policy for all answers; here each kind of page has its own, with hashes of its scripts.
 * Hono's `csrf` refuses text browsers, which send neither of the headers that it looks at.
 */

import { createHash, createHmac, timingSafeEqual } from 'node:crypto'

import { parseUrl, unescapeHtml } from '../../kernel/text.ts'
import { WebError } from './problem.ts'

/** CSP source of an inline script or style. A hash instead of a nonce, because pages are cached. */
export type ContentHash = `'sha256-${string}'`

export function contentHash(text: string): ContentHash {
  return `'sha256-${createHash('sha256').update(text).digest('base64')}'`
}

const commonHeaders: Readonly<Record<string, string>> = {
  // defence: guessed-types
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'strict-origin-when-cross-origin',
  'cross-origin-opener-policy': 'same-origin',
  'permissions-policy': 'camera=(), geolocation=(), microphone=(), interest-cohort=()',
  // For feeds, JSON, redirects and plain texts; pages and files have policies of their own.
  'content-security-policy': "default-src 'none'; frame-ancestors 'none'",
}

/**
 * For a page whose address holds a secret: links from it send only the origin.
 * Not `no-referrer`: its forms would come with `Origin: null`, as a forged one does (Fetch, "append a request Origin
 * header"), and over plain http browsers say nothing else of where they are from.
 */
export const secretAddress: Readonly<Record<string, string>> = {
  // defence: first-link-as-referrer
  'referrer-policy': 'strict-origin',
}

/** @param isHttps - the site's public address is: browsers never ask for it without TLS again, for a year. */
export function headersOfAll(isHttps: boolean): Readonly<Record<string, string>> {
  if (!isHttps) return commonHeaders
  return { ...commonHeaders, 'strict-transport-security': 'max-age=31536000' }
}

/**
 * Without `upgrade-insecure-requests`: at a plain http address (a phone in the home network, a proxy that is not set up
 * yet) the browser would ask for files and send forms by https, where nobody listens. On a page with TLS browsers
 * upgrade pictures anyway.
 *
 * @param options.scripts - hashes of the data blocks of this page.
 */
export function contentSecurityPolicy(options: {
  readonly scripts: readonly ContentHash[]
  /** The hash of the style element in the page; absent: its stylesheet is a file of ours. */
  readonly style?: ContentHash
  /** A script file of ours runs in the page. */
  readonly hasOwnScript?: boolean
  /** Pages of other sites that a card of this page may open. */
  readonly frames?: readonly string[]
  /** Additional `media-src` sources. */
  readonly played?: readonly string[]
}): string {
  const own = options.hasOwnScript === true ? ["'self'"] : []
  const sources = [...own, ...options.scripts]
  // defence: foreign-scripts
  const scripts = sources.length > 0 ? sources.join(' ') : "'none'"
  return [
    "default-src 'none'",
    `script-src ${scripts}`,
    `style-src ${options.style ?? "'self'"}`,
    // For our own scripts, and for Lighthouse, which asks for robots.txt from within the page.
    "connect-src 'self'",
    "img-src 'self' http: https: data:",
    "font-src 'self'",
    ["media-src 'self'", ...(options.played ?? [])].join(' '),
    ...(options.frames?.length ? [`frame-src ${options.frames.join(' ')}`] : []),
    "form-action 'self'",
    "base-uri 'none'",
    // defence: frames
    "frame-ancestors 'none'",
  ].join('; ')
}

/** The `media-src` sources for external audio and video. Schemes, not origins: podcast hosts redirect to their CDNs. */
export function playedFrom(html: string): readonly string[] {
  const schemes = html.matchAll(/<(?:audio|video) src="(https?:)/g)
  return [...new Set(Array.from(schemes, ([, scheme = '']) => scheme))]
}

/** What a page with this text must allow in frames, as sources of a content security policy. */
export function framesIn(html: string): readonly string[] {
  if (!html.includes(' data-frame="')) return []
  const sources = [...html.matchAll(/<a [^>]*?data-frame="([^"]+)"/g)].flatMap(
    ([, address = '']) => {
      const url = parseUrl(unescapeHtml(address))
      return url === undefined ? [] : [url.origin + url.pathname]
    },
  )
  return [...new Set(sources)]
}

/** For uploaded files: no script runs, not even in SVG or HTML. */
// defence: sandbox-of-media
export const mediaPolicy = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; sandbox"

/**
 * For films and sounds: the browser's own player must load parts of the file from this site. Safari's is a script of the
 * browser, which a sandbox without `allow-scripts` stops: the film would be as small as a stamp. A script of the file
 * is stopped by `default-src`.
 */
export const playerPolicy =
  "default-src 'none'; style-src 'unsafe-inline'; media-src 'self'; sandbox allow-same-origin allow-scripts"

/**
 * Refuse a form that another site made the browser send.
 *
 * Browsers say so in `Sec-Fetch-Site`, older ones in `Origin`. A request with neither is no browser that
 * could be tricked (text browsers, scripts): it may send what anybody may. What is done with somebody's
 * rights is asked for a proof: `Sec-Fetch-Site: same-origin`, or without that header the `Origin` of this
 * site, or without both a `Referer` on it (text browsers send one; no other site can forge it).
 *
 * @param options.withRights - a session comes with the request.
 * @throws WebError BLOG_CROSS_SITE
 */
export function checkSameSite(
  headers: Headers,
  publicOrigin: string,
  { withRights = false }: { readonly withRights?: boolean } = {},
): void {
  const site = headers.get('sec-fetch-site')
  if (site === 'same-origin' || (site === 'none' && !withRights)) return
  const origin = headers.get('origin')
  if (site === null && origin === null && !withRights) return
  // A site that shares the registrable domain is another site all the same.
  if (!withRights && origin === publicOrigin) return
  if (site === null && isOurs(origin ?? headers.get('referer'), headers, publicOrigin)) return
  const why = whyRefused(site === null ? origin : null, publicOrigin)
  // defence: foreign-forms
  throw new WebError('BLOG_CROSS_SITE', why)
}

/**
 * Whether the address is this site's, perhaps under another of its names (localhost for 127.0.0.1): then it has the host
 * that the request was sent to. Behind a proxy that is `X-Forwarded-Host`; no page can make a browser send that header.
 */
function isOurs(address: string | null, headers: Headers, publicOrigin: string): boolean {
  const url = parseUrl(address ?? '')
  if (url === undefined) return false
  const { origin, host, protocol } = url
  if (origin === publicOrigin) return true
  const [forwarded = ''] = (headers.get('x-forwarded-host') ?? '').split(',')
  return [headers.get('host') ?? '', forwarded.trim()].some((name) => {
    return name !== '' && parseUrl(`${protocol}//${name}`)?.host === host
  })
}

/**
 * What to do about it. A proxy that does not pass on the host name it was asked by makes our own forms look foreign.
 *
 * @param origin - as the browser names it; null where it said itself that the form is of another site.
 */
function whyRefused(origin: string | null, publicOrigin: string): string {
  const again = 'Open the page on this site and submit the form from there.'
  if (origin === null) return again
  const from = parseUrl(origin)?.origin
  if (from === undefined) {
    return `${again} If you did, your browser hides which page a form is from: let it send referrers to this site.`
  }
  return (
    `It was sent from a page of ${from}, and this blog is ${publicOrigin}. If both are this blog, whoever runs ` +
    `its server sets RINGPOST_URL=${from} and starts it again.`
  )
}

/** @param purpose - the signature is valid for no other. @returns 27 characters of base64url, 162 bits. */
export function signatureOf(purpose: string, text: string, secret: string): string {
  return createHmac('sha256', secret).update(`${purpose} ${text}`).digest('base64url').slice(0, 27)
}

/** Compared in constant time. */
export function isSignedBy(given: string, purpose: string, text: string, secret: string): boolean {
  const expected = Buffer.from(signatureOf(purpose, text, secret))
  const signature = Buffer.from(given)
  // defence: signatures
  return signature.length === expected.length && timingSafeEqual(signature, expected)
}
