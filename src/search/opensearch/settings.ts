/** Where OpenSearch is, and how to sign in. */

import { parseUrl, trimmedParts, tryDecodeUri } from '../../common/encoding/text.ts'

export interface OpenSearchAddress {
  /** URLs without credentials, so that messages may name them. */
  readonly nodes: readonly string[]
  readonly login: { readonly username: string; readonly password: string } | undefined
}

export interface OpenSearchSettings extends OpenSearchAddress {
  /** The start of every index name. Each store that shares a cluster needs its own. */
  readonly prefix: string
}

/**
 * @param text - one or more URLs. The credentials of one apply to all.
 * @returns undefined if it is invalid.
 */
export function parseOpenSearchUrls(text: string): OpenSearchAddress | undefined {
  const nodes: string[] = []
  let login: OpenSearchAddress['login']
  for (const part of trimmedParts(text, /[\s,]+(?=https?:\/\/)|[\s,]+$/i)) {
    const url = /^https?:\/\/[^\s/]/i.test(part) ? parseUrl(part) : undefined
    // An `@` in the path is the rest of a password with an unencoded `/`.
    if (url === undefined || url.search + url.hash !== '' || /[@,]/.test(url.pathname + url.host))
      return undefined
    const username = tryDecodeUri(url.username)
    const password = tryDecodeUri(url.password)
    if (username === undefined || password === undefined) return undefined
    if (username !== '') login ??= { username, password }
    nodes.push(url.origin + url.pathname.replace(/\/+$/, ''))
  }
  return nodes.length === 0 ? undefined : { nodes, login }
}
