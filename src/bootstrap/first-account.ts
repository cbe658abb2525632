/**
 * A one-time link that makes the first account of a new blog. It is printed only on the terminal, and is good for an hour
 * and for one account. Only its hash is kept, in memory: a restart makes a new link, and the older one is dead.
 *
 *     <RINGPOST_DATA>/no-account-yet     created with a new embedded store, deleted with its first account
 *
 * The link depends on this file: that the store finds no account is not enough, because one may only be unreachable. With
 * RIAK_NODES there is no link.
 */

import { timingSafeEqual } from 'node:crypto'
import { existsSync } from 'node:fs'
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'

import { ignoreStoreError } from '../kernel/errors.ts'
import type { SetupOffer } from '../http/app.tsx'
import type { Blog } from '../store/blog/blog.ts'
import type { Environment } from './environment.ts'
import type { Machine } from './machine.ts'
import type { Clock, Random } from '../kernel/ports.ts'
import { sha256 } from '../kernel/ids.ts'

/** The link holds this long. */
export const setupLinkMs = 3_600_000

const hashOf = (token: string): Buffer => Buffer.from(sha256(token), 'hex')
const fileOf = (dataFolder: string): string => join(dataFolder, 'no-account-yet')

/** Before a store is made there. */
export async function markNewStore(dataFolder: string): Promise<void> {
  await mkdir(dataFolder, { recursive: true, mode: 0o700 })
  await writeFile(fileOf(dataFolder), '', { mode: 0o600 })
}

export interface SetupLink {
  readonly offer: SetupOffer
  /** Path and query. A secret. */
  readonly path: string
}

/** @returns undefined if there is an account, or may be one. */
export async function setupLink(
  blog: Blog,
  { dataFolder, riakNodes }: Pick<Environment, 'dataFolder' | 'riakNodes'>,
  { clock, random }: Pick<Machine, 'clock' | 'random'>,
): Promise<SetupLink | undefined> {
  if (riakNodes !== undefined || !existsSync(fileOf(dataFolder))) return undefined
  // From a read-only disk it is removed at a later start.
  const onDone = (): Promise<void> => rm(fileOf(dataFolder), { force: true }).catch(() => undefined)
  const accounts = await blog.authors.list().catch(ignoreStoreError)
  if (accounts === undefined) return undefined
  if (accounts.length > 0) return onDone().then(() => undefined)
  const { offer, token } = openSetup({ clock, random, onDone })
  return { offer, path: `/admin/setup?token=${token}` }
}

/** @returns the offer, and its token: shown to the operator, kept by nobody. */
export function openSetup(options: {
  readonly clock: Clock
  readonly random: Random
  /** The first account is there: no server on this data offers a link again. */
  readonly onDone: () => Promise<void>
}): { readonly offer: SetupOffer; readonly token: string } {
  const { clock, random, onDone } = options
  const token = Buffer.from(random.bytes(16)).toString('base64url')
  const hash = hashOf(token)
  const untilMs = clock.monotonicMs() + setupLinkMs
  let isUsed = false
  const offer: SetupOffer = {
    isOpen: () => !isUsed && clock.monotonicMs() < untilMs,
    stateOf(given) {
      if (!timingSafeEqual(hashOf(given), hash)) return 'wrong'
      if (isUsed) return 'used'
      return clock.monotonicMs() < untilMs ? 'open' : 'expired'
    },
    async use(make) {
      // defence: first-link-once
      if (isUsed) return 'used'
      isUsed = true
      try {
        const made = await make()
        await onDone()
        return made
      } catch (error) {
        isUsed = false
        throw error
      }
    },
  }
  return { offer, token }
}
