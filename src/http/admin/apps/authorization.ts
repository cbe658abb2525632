/**
 * What an app asks for when it signs in, and the code that it gets for it. The code is signed, and stored by no server.
 *
 * Source: IndieAuth, living standard of 11 July 2024, §3.3, §5.2; RFC 7636.
 */

import { limits } from '../../../kernel/limits.ts'
import { parseUrl } from '../../../kernel/text.ts'
import type { AppGrant, AuthorView } from '../../../store/blog/blog.ts'
import type { Web } from '../../context/app-context.ts'
import { openSealed, seal } from '../common/sealed.ts'

export const allGrants = ['create', 'draft', 'update', 'delete', 'media', 'read'] as const
export type Grant = (typeof allGrants)[number]

/** Other names that apps ask by. */
const synonyms: ReadonlyMap<string, Grant> = new Map([
  ['post', 'create'],
  ['undelete', 'delete'],
])

const codeMs = 600_000
const purpose = 'app code 1'

export interface AuthorizationRequest {
  readonly client: string
  readonly redirect: string
  readonly state: string | null
  /** Empty: an app that is older than PKCE. */
  readonly challenge: string
  readonly grants: readonly Grant[]
}

/** Scopes that are not known here are left out. */
export function grantsIn(scopes: readonly string[]): readonly Grant[] {
  const names = scopes.flatMap((scope) => scope.split(' ')).map((one) => synonyms.get(one) ?? one)
  return allGrants.filter((grant) => names.includes(grant))
}

function isAddress(text: string, schemes: RegExp): boolean {
  const url = parseUrl(text)
  if (url === undefined || text.length > limits.urlCharsMax || /[\s#]/.test(text)) return false
  return schemes.test(url.protocol) && url.username === '' && url.password === ''
}

/** Apps on a device have schemes of their own; these would run or show something in the browser. */
const redirectSchemes = /^(?!(?:javascript|vbscript|data|blob|file|filesystem|about|view-source):)/

/** @returns the name of the first parameter that is wrong, where one is. */
export function readRequest(fields: URLSearchParams): AuthorizationRequest | string {
  const client = fields.get('client_id') ?? ''
  const redirect = fields.get('redirect_uri') ?? ''
  const challenge = fields.get('code_challenge') ?? ''
  if (!isAddress(client, /^https?:$/)) return 'client_id'
  if (!isAddress(redirect, redirectSchemes)) return 'redirect_uri'
  if (!['code', 'id'].includes(fields.get('response_type') ?? 'code')) return 'response_type'
  if (challenge !== '') {
    if (fields.get('code_challenge_method') !== 'S256') return 'code_challenge_method'
    if (!/^[\w-]{43}$/.test(challenge)) return 'code_challenge'
  }
  const grants = grantsIn([...fields.getAll('scope'), ...fields.getAll('scope[]')])
  return { client, redirect, state: fields.get('state'), challenge, grants }
}

/** What was allowed, and by which account in which generation of its sessions. */
export interface Code
  extends
    AppGrant,
    Pick<AuthorizationRequest, 'redirect' | 'challenge'>,
    Pick<AuthorView, 'name' | 'account' | 'generation'> {
  readonly untilMs: number
}

export function codeFor(
  { blog, clock, config }: Web,
  { client, redirect, challenge, grants }: AuthorizationRequest,
  { name, account, generation }: AuthorView,
): string {
  const untilMs = clock.nowMs() + codeMs
  const code = { client, redirect, challenge, grants, name, account, generation, untilMs }
  // No two codes are the same, even of one moment.
  return seal(purpose, { ...code, id: blog.posts.freshId() }, config.secret)
}

/** @returns undefined for a code that is not ours, or too old. */
export function openCode({ clock, config }: Web, text: string): Code | undefined {
  // Each code has one spelling, because its token is derived from it.
  if (text.split('.').length !== 2) return undefined
  const code = openSealed(purpose, text, config.secret) as Code | undefined
  return code !== undefined && clock.nowMs() < code.untilMs ? code : undefined
}

/** Who answers a request for a code (RFC 9207). */
export function issuerOf({ links }: Web): string {
  return links.absolute('/')
}
