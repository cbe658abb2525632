/** The attributes that all of Ringpost's cookies share, and cookie lookup outside a Hono context. */

import { parse, type CookieOptions } from 'hono/utils/cookie'

interface CookieScope {
  readonly path: string
  /** The lifetime. 0 deletes the cookie. */
  readonly seconds: number
  readonly isHttps: boolean
}

/**
 * Whether the browser uses HTTPS, even if the public URL does not say so. The headers need no trusted proxy: a client
 * that forges one only makes its own cookies stricter.
 */
export function usesHttps(
  { url, headers }: Request,
  links: { readonly isHttps: boolean },
): boolean {
  if (links.isHttps) return true
  const claims = [url, headers.get('origin'), headers.get('x-forwarded-proto')]
  // defence: https-behind-proxy
  return (
    claims.some((claim) => /^https\b/i.test(claim ?? '')) ||
    // A GET request has no `Origin`, but browsers send such a cookie only over HTTPS.
    /(?:^|;\s*)__Host-ringpost_/.test(headers.get('cookie') ?? '')
  )
}

/** Scripts cannot read such a cookie, and browsers omit it from cross-site form posts. */
export function cookieOptions({ path, seconds, isHttps }: CookieScope): CookieOptions {
  // defence: session-cookie-by-https
  const secure = isHttps
  // defence: session-cookie
  return { path, maxAge: seconds, secure, httpOnly: true, sameSite: 'Lax' }
}

/** @returns the value of the first cookie with this name in a `Cookie` header. */
export function readCookie(header: string | null | undefined, name: string): string | undefined {
  return parse(header ?? '', name)[name]
}
