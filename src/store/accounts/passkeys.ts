/** Adds, lists and removes the passkeys in an account's value (`buckets/authors/passkeys.ts`). */

import { readRole, type AuthorValue } from '../../../buckets/authors/bucket.ts'
import { passwordIds, validPasskeys, withGeneration } from '../../../buckets/authors/credentials.ts'
import {
  mergePasskeys,
  noPasskeys,
  type Passkey,
  type PasskeySet,
} from '../../../buckets/authors/passkeys.ts'
import { limits } from '../../common/limits.ts'
import { freshId } from '../../common/encoding/ids.ts'
import type { Passkeys } from '../blog/account-operations.ts'
import type { StoreCore } from '../objects/core.ts'
import type { AccountSource } from './account-source.ts'
import { isRevokedSince, toAuthorView } from './authors.ts'

/** Limit per account, including removed passkeys. */
const passkeysMax = 200
/** A last-use time further in the future than this came from a wrong clock and must not lock the passkey. */
const clockSkewMsMax = 3_600_000
/** A WebAuthn credential id has at most 1,023 bytes. */
const idPattern = /^[\w-]{1,1364}$/

function isStored({ passkeys = noPasskeys }: AuthorValue, id: string): boolean {
  return passkeys.live.some((passkey) => passkey.id === id)
}

function isFull({ passkeys = noPasskeys }: AuthorValue): boolean {
  return passkeys.live.length + passkeys.removed.length >= passkeysMax
}

function livePasskeys(account: AuthorValue | undefined): readonly Passkey[] {
  return account === undefined || readRole(account) === 'none' ? [] : validPasskeys(account)
}

function withPasskeys(account: AuthorValue, change: Partial<PasskeySet>): AuthorValue {
  const { passkeys = noPasskeys } = account
  return { ...account, passkeys: mergePasskeys(passkeys, { ...noPasskeys, ...change }) }
}

export function openPasskeys(accounts: AccountSource, { clock, random }: StoreCore): Passkeys {
  return {
    list: async (name) =>
      livePasskeys(await accounts.readCurrent(name)).toSorted((a, b) => a.addedAtMs - b.addedAtMs),

    async addOwn(owner, passkey) {
      const agent = passkey.agent.slice(0, limits.sessionAgentCharsMax)
      const added = { ...passkey, agent, addedAtMs: clock.nowMs(), usedAtMs: 0 }
      const stored = await accounts.update(owner.name, (account) => {
        if (isStored(account, added.id) || isFull(account) || isRevokedSince(account, owner))
          return account
        return withPasskeys(account, { live: [{ ...added, passwordIds: passwordIds(account) }] })
      })
      return livePasskeys(stored).some(({ id }) => id === added.id)
    },

    async remove(name, id) {
      await accounts.update(name, (account, writeClock) => {
        // An unknown id is recorded too: the passkey may not have reached this server yet.
        const isRecorded = isStored(account, id) || (idPattern.test(id) && !isFull(account))
        const next = isRecorded ? withPasskeys(account, { removed: [id] }) : account
        // defence: passkey-removal-ends-sessions
        return withGeneration(next, {
          value: freshId(clock, random),
          clock: writeClock,
          by: account.name,
        })
      })
    },

    async use(name, use) {
      const used: Passkey[] = []
      const stored = await accounts.update(name, (account) => {
        accounts.assertCurrent(account)
        const passkey = livePasskeys(account).find(({ id }) => id === use.id)
        if (passkey === undefined) return account
        const isAhead = passkey.usedAtMs > clock.nowMs() + clockSkewMsMax
        // defence: passkey-replay
        if (use.usedAtMs <= passkey.usedAtMs && !isAhead) return account
        used.push({ ...passkey, ...use })
        return withPasskeys(account, { live: used })
      })
      // The put may have been merged with a concurrent removal.
      const isLive = livePasskeys(stored).some(({ id }) => id === used[0]?.id)
      return stored !== undefined && isLive ? toAuthorView(stored) : undefined
    },
  }
}
