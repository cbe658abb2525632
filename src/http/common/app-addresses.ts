/** Where apps sign in and write, and how they learn it from the home page. */

import type { Links } from './links.ts'

export const appPaths = {
  micropub: '/micropub',
  media: '/micropub/media',
  metadata: '/.well-known/oauth-authorization-server',
  authorize: '/indieauth/authorize',
  token: '/indieauth/token',
  revoke: '/indieauth/revoke',
  consent: '/admin/apps',
  rsd: '/rsd.xml',
  xmlRpc: '/xmlrpc',
} as const

/** What stands before a link that a post answers, likes and so on. Signs, not words: they stay when the language changes. */
export const linkSigns = {
  'in-reply-to': '↩',
  'like-of': '★',
  'repost-of': '↻',
  'bookmark-of': '🔖',
  checkin: '📍',
} as const

/** With whole addresses, and with the two links that IndieAuth had before its metadata: many apps know no others. */
export function appLinks(links: Links): readonly Readonly<Record<string, string>>[] {
  return [
    { rel: 'micropub', href: links.absolute(appPaths.micropub) },
    { rel: 'indieauth-metadata', href: links.absolute(appPaths.metadata) },
    { rel: 'authorization_endpoint', href: links.absolute(appPaths.authorize) },
    { rel: 'token_endpoint', href: links.absolute(appPaths.token) },
    { rel: 'EditURI', type: 'application/rsd+xml', href: links.absolute(appPaths.rsd) },
  ]
}
