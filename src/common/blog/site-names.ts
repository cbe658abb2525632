/** Site names and host names. */

import { parseUrl } from '../encoding/text.ts'

/** The name of the primary site, unless `RINGPOST_SITE` is set. */
export const defaultSiteName = 'blog'

/** The name of a site, which is also its bucket in Riak. */
export const siteNamePattern: RegExp = /^[\p{L}\p{N}][\p{L}\p{N}._-]{0,62}$/u

/**
 * Returns the lowercase ASCII host name without the port, or undefined if there is none.
 *
 * Cookies are not isolated by port, so two ports on one host are never separate sites.
 *
 * @param host - a `Host` header or a URL.
 */
export function parseHostName(host: string): string | undefined {
  const name = parseUrl(host.includes('://') ? host : `http://${host}`)?.hostname
  return name === undefined || name === '' ? undefined : name.replace(/\.$/, '')
}

/** Whether the name is an IP address or `localhost`, which cannot identify a site. */
export function isBareHost(name: string): boolean {
  return name === 'localhost' || name.startsWith('[') || /^\d+\.\d+\.\d+\.\d+$/.test(name)
}
