/**
 * Sign-in sessions. The cookie holds 256 random bits, whose SHA-256 is the key in the `tokens` bucket.
 *
 *     cookie ─SHA-256─▶ tokens/<site>/<hash>  {name, account, generation, seenAtMs, …}
 *                                                │ the same account, the same generation,
 *                                                ▼ not revoked, not expired
 *                       authors/<site>/<name> {role, sessions, …}
 *
 * A session has its account's current permissions. Changing the account's `generation` revokes all its sessions.
 * Generations are compared as strings, so clock skew does not matter. Cookies are handled in `src/web/http/admin`.
 */

import { accountName, readRole } from '../../../buckets/authors/bucket.ts'
import { withGeneration } from '../../../buckets/authors/credentials.ts'
import {
  isLive,
  sessionField,
  sessionTerm,
  tokens as tokenBucket,
  type TokenValue,
} from '../../../buckets/tokens/bucket.ts'
import { mapConcurrent } from '../../common/concurrency/async.ts'
import { limits } from '../../common/limits.ts'
import { freshId, isHash } from '../../common/encoding/ids.ts'
import type { AuthorView, SessionView, Sessions } from '../blog/blog.ts'
import type { AccountSource } from './account-source.ts'
import { toAuthorView } from './authors.ts'
import {
  revokeCredential,
  revokeForBearer,
  recordLastUse,
  readUnrevoked,
  IdentityCache,
  generateSecret,
  secretHash,
  type CredentialOptions,
} from './credentials.ts'
import { hashGeneration } from './revocations.ts'

const listedSessionsMax = 100

/** A session expires this long after its last use. */
export const sessionIdleMs = 1_209_600_000

export interface SessionsOptions extends CredentialOptions {
  readonly accounts: AccountSource
}

type Identity = { readonly id: string; readonly account: AuthorView }

const cookiePattern = /^[A-Za-z0-9_-]{43}$/

export function openSessions(options: SessionsOptions): Sessions {
  const { objects, accounts, clock, random, revocations } = options
  const cache = new IdentityCache<Identity>(
    clock,
    (id, { account }) => revocations.has(id) || revocations.has(hashGeneration(account)),
  )
  options.events.on('account', ({ name }) =>
    cache.invalidate(({ account }) => account.name === name),
  )

  return {
    async start(account, { agent }) {
      const token = generateSecret(random)
      const id = sessionId(token)
      const now = clock.nowMs()
      const value: TokenValue = {
        schema: 1,
        kind: 'session',
        name: account.name,
        scope: 'read',
        account: account.account,
        generation: account.generation,
        createdAtMs: now,
        seenAtMs: now,
        expiresAtMs: now + limits.sessionMs,
        agent: agent.slice(0, limits.sessionAgentCharsMax),
      }
      await objects.putUnion(tokenBucket, id, value, undefined)
      return { token, id }
    },

    authenticate(token) {
      if (!cookiePattern.test(token)) return Promise.resolve(undefined)
      const id = sessionId(token)
      return cache.get(id, () => identify(options, id))
    },

    async revoke(name, id) {
      if (!isHash(id)) return false
      const account = accountName(name)
      const isRevoked = await revokeCredential(
        options,
        'session',
        id,
        (value) => value.name === account,
      )
      cache.delete(id)
      return isRevoked
    },

    async signOut(token) {
      if (cookiePattern.test(token)) await revokeForBearer(options, 'session', sessionId(token))
    },

    async revokeAll(name, by) {
      const value = await accounts.update(name, (account, at) =>
        withGeneration(account, { value: freshId(clock, random), clock: at, by }),
      )
      return value && toAuthorView(value)
    },

    list: (account) => listSessions(options, account),
  }
}

/** Hashed with a prefix, so that a session can never be used as an API token, nor the other way round. */
function sessionId(token: string): string {
  return secretHash(`session ${token}`)
}

function isActive(value: TokenValue, nowMs: number): boolean {
  if (value.kind !== 'session' || !isLive(value, nowMs)) return false
  return nowMs - lastSeenMs(value) < sessionIdleMs
}

function lastSeenMs({ seenAtMs, createdAtMs }: TokenValue): number {
  return seenAtMs ?? createdAtMs
}

/** Whether the session belongs to this account and its current generation. */
function belongsTo(value: TokenValue, account: AuthorView): boolean {
  // defence: sessions-after-a-new-password
  return value.account === account.account && value.generation === account.generation
}

async function identify(options: SessionsOptions, id: string): Promise<Identity | undefined> {
  const { accounts, clock } = options
  const value = await readUnrevoked(options, 'session', id)
  if (value === undefined || !isActive(value, clock.nowMs())) return undefined
  if (options.revocations.has(hashGeneration(value))) return undefined
  const stored = await accounts.readCurrent(value.name)
  if (stored === undefined || readRole(stored) === 'none') return undefined
  const account = toAuthorView(stored)
  if (!belongsTo(value, account)) return undefined
  // Reset the idle timeout.
  recordLastUse(options, id, lastSeenMs, value)
  return { id, account }
}

async function listSessions(
  { riak, site, objects, clock }: SessionsOptions,
  account: AuthorView,
): Promise<readonly SessionView[]> {
  const now = clock.nowMs()
  const page = await riak.queryIndex({
    type: tokenBucket.type,
    bucket: site,
    field: sessionField,
    from: sessionTerm(account.name, now),
    to: sessionTerm(account.name, Number.MAX_SAFE_INTEGER),
    maxResults: limits.sweepPageKeys,
  })
  const ids = [...new Set(page.entries.map(({ key }) => key))]
  const sessions = await mapConcurrent(ids, limits.storeConcurrency, async (id) => {
    const value = (await objects.read(tokenBucket, id, 'edit'))?.value
    return value && isActive(value, now) && belongsTo(value, account) ? [{ id, value }] : []
  })
  return sessions
    .flat()
    .sort((a, b) => b.value.createdAtMs - a.value.createdAtMs)
    .slice(0, listedSessionsMax)
    .map(({ id, value }) => ({
      id,
      startedAt: new Date(value.createdAtMs).toISOString(),
      seenAt: new Date(lastSeenMs(value)).toISOString(),
      agent: value.agent ?? '',
    }))
}
