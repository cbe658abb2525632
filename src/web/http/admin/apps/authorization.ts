/**
 * Authorization requests and authorization codes. Codes are signed instead of stored.
 *
 * Source: IndieAuth, living standard of 11 July 2024, §3.3, §5.2; RFC 7636.
 */

import { limits } from '../../../../common/limits.ts'
import { parseUrl } from '../../../../common/encoding/text.ts'
import type { AppGrant, AuthorView } from '../../../../store/blog/blog.ts'
import type { AppContext } from '../../context/app-context.ts'
import { openSealed, seal } from '../common/sealed.ts'

export const allGrants = ['create', 'draft', 'update', 'delete', 'media', 'read'] as const
export type Grant = (typeof allGrants)[number]

/** Alternative scope names that some apps use. */
const synonyms: ReadonlyMap<string, Grant> = new Map([
  ['post', 'create'],
  ['undelete', 'delete'],
])

const codeTtlMs = 600_000
const purpose = 'app code 1'

interface AuthorizationRequest {
  readonly client: string
  readonly redirect: string
  readonly state: string | null
  /** The PKCE challenge, or empty for an app that predates PKCE. */
  readonly challenge: string
  readonly grants: readonly Grant[]
}

/** Ignores unknown scopes. */
function parseGrants(scopes: readonly string[]): readonly Grant[] {
  const names = scopes.flatMap((scope) => scope.split(' ')).map((one) => synonyms.get(one) ?? one)
  return allGrants.filter((grant) => names.includes(grant))
}

function isAllowedUrl(text: string, schemes: RegExp): boolean {
  const url = parseUrl(text)
  if (url === undefined || text.length > limits.urlCharsMax || /[\s#]/.test(text)) return false
  return schemes.test(url.protocol) && url.username === '' && url.password === ''
}

/** Native apps use custom schemes, so only schemes that the browser would execute or display are excluded. */
const redirectSchemes = /^(?!(?:javascript|vbscript|data|blob|file|filesystem|about|view-source):)/

/** @returns the request, or the name of its first invalid parameter. */
export function readRequest(fields: URLSearchParams): AuthorizationRequest | string {
  const client = fields.get('client_id') ?? ''
  const redirect = fields.get('redirect_uri') ?? ''
  const challenge = fields.get('code_challenge') ?? ''
  if (!isAllowedUrl(client, /^https?:$/)) return 'client_id'
  if (!isAllowedUrl(redirect, redirectSchemes)) return 'redirect_uri'
  if (!['code', 'id'].includes(fields.get('response_type') ?? 'code')) return 'response_type'
  if (challenge !== '') {
    if (fields.get('code_challenge_method') !== 'S256') return 'code_challenge_method'
    if (!/^[\w-]{43}$/.test(challenge)) return 'code_challenge'
  }
  const grants = parseGrants([...fields.getAll('scope'), ...fields.getAll('scope[]')])
  return { client, redirect, state: fields.get('state'), challenge, grants }
}

/** The payload of an authorization code: the grants, the account and its session generation. */
export interface Code
  extends
    AppGrant,
    Pick<AuthorizationRequest, 'redirect' | 'challenge'>,
    Pick<AuthorView, 'name' | 'account' | 'generation'> {
  readonly untilMs: number
}

export function createCode(
  { blog, clock, config }: AppContext,
  { client, redirect, challenge, grants }: AuthorizationRequest,
  { name, account, generation }: AuthorView,
): string {
  const untilMs = clock.nowMs() + codeTtlMs
  const code = { client, redirect, challenge, grants, name, account, generation, untilMs }
  // The id makes codes unique even within one millisecond.
  return seal(purpose, { ...code, id: blog.posts.freshId() }, config.secret)
}

/** @returns undefined if the code is forged or expired. */
export function verifyCode({ clock, config }: AppContext, text: string): Code | undefined {
  // A code must have a single valid encoding, because its token is derived from it.
  if (text.split('.').length !== 2) return undefined
  const code = openSealed(purpose, text, config.secret) as Code | undefined
  return code !== undefined && clock.nowMs() < code.untilMs ? code : undefined
}

/** The issuer identifier (RFC 9207). */
export function getIssuer({ links }: AppContext): string {
  return links.absolute('/')
}
