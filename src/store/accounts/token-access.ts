/** Decides whether a token still works. The JSON API and publishing apps share the result, also in an outage. */

import { getAccessId, listAccessResets } from '../../../buckets/authors/access-resets.ts'
import { readRole } from '../../../buckets/authors/bucket.ts'
import { isLive, type TokenValue } from '../../../buckets/tokens/bucket.ts'
import { systemActors } from '../../common/blog/reserved-names.ts'
import type { AuthorView } from '../blog/blog.ts'
import type { AccountSource } from './account-source.ts'
import { toAuthorView } from './authors.ts'
import {
  IdentityCache,
  readUnrevoked,
  recordLastUse,
  type CredentialOptions,
} from './credentials.ts'
import { hashGeneration } from './revocations.ts'

interface TokenAccessOptions extends CredentialOptions {
  readonly accounts: AccountSource
}

export interface TokenOptions extends TokenAccessOptions {
  readonly verified: IdentityCache<VerifiedToken>
}

interface VerifiedToken {
  readonly value: TokenValue
  /** The id whose revocation stops the token. Empty for a token of the site. */
  readonly accessId: string
  /** Only for an app token. */
  readonly account?: AuthorView
}

export function createTokenCache({
  clock,
  revocations,
}: CredentialOptions): TokenOptions['verified'] {
  return new IdentityCache(
    clock,
    (id, { value, accessId }) =>
      revocations.has(id) || revocations.has(accessId) || !isLive(value, clock.nowMs()),
  )
}

/** Reads a token and the account behind it, and records its use. */
export async function verifyToken(
  options: TokenAccessOptions,
  id: string,
): Promise<VerifiedToken | undefined> {
  const value = await readUnrevoked(options, 'token', id)
  if (value?.kind !== 'token' || !isLive(value, options.clock.nowMs())) return undefined
  const account = value.app && (await readAppAccount(options, value))
  const accessId = value.app
    ? account && hashGeneration(value)
    : await readTokenAccess(options, value)
  if (accessId === undefined) return undefined
  recordLastUse(options, id, ({ seenAtMs = 0 }) => seenAtMs, value)
  return { value, accessId, ...(account && { account }) }
}

/** @returns undefined if the account has since been closed or has revoked its sessions. */
export async function readAppAccount(
  { accounts, revocations }: TokenAccessOptions,
  value: Pick<TokenValue, 'name' | 'account' | 'generation'>,
): Promise<AuthorView | undefined> {
  if (revocations.has(hashGeneration(value))) return undefined
  const stored = await accounts.readCurrent(value.name)
  if (stored === undefined || readRole(stored) === 'none') return undefined
  const account = toAuthorView(stored)
  const isSame = value.account === account.account && value.generation === account.generation
  return isSame ? account : undefined
}

/**
 * @returns the access id on which an API token depends: empty if it belongs to the site, and undefined if it has stopped.
 */
export async function readTokenAccess(
  { accounts, revocations }: TokenAccessOptions,
  { createdBy = systemActors.operator, generation, createdAtMs }: TokenValue,
): Promise<string | undefined> {
  if (createdBy === systemActors.operator) return ''
  if (generation !== undefined && revocations.has(generation)) return undefined
  const creator = await accounts.readCurrent(createdBy)
  if (creator === undefined || readRole(creator) !== 'admin') return undefined
  const accessId = getAccessId(creator)
  // 0.6.0 recorded no resets. Only administrators create tokens, so a later role followed a demotion or closure.
  const isCurrent =
    generation === undefined
      ? listAccessResets(creator).length === 0 && creator.role.clock <= createdAtMs
      : generation === accessId
  // defence: token-ends-with-access
  if (!isCurrent) return undefined
  return accessId
}
