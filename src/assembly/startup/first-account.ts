/**
 * The one-time setup link that creates a new blog's first account. It is printed only on the terminal and expires after
 * an hour. Only its hash is held, in memory, so a restart replaces the link.
 *
 *     <RINGPOST_DATA>/no-account-yet     created with a new embedded store, deleted with its first account
 *
 * The link requires this marker file. An empty account list is not enough, because an account may be unreachable. There
 * is no link with RIAK_NODES.
 */

import { timingSafeEqual } from 'node:crypto'
import { existsSync } from 'node:fs'
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'

import { ignoreStoreError } from '../../common/errors.ts'
import type { SetupOffer } from '../../web/http/app.tsx'
import type { Blog } from '../../store/blog/blog.ts'
import type { Environment } from './environment.ts'
import type { Machine } from './machine.ts'
import type { Clock, Random } from '../../common/ports.ts'
import { sha256 } from '../../common/encoding/ids.ts'

/** The lifetime of the link. */
export const setupLinkMs = 3_600_000

const hashToken = (token: string): Buffer => Buffer.from(sha256(token), 'hex')
const markerPath = (dataFolder: string): string => join(dataFolder, 'no-account-yet')

/** Call this before creating a store in the folder. */
export async function markNewStore(dataFolder: string): Promise<void> {
  await mkdir(dataFolder, { recursive: true, mode: 0o700 })
  await writeFile(markerPath(dataFolder), '', { mode: 0o600 })
}

export interface SetupLink {
  readonly offer: SetupOffer
  /** The path and query string, which contains the secret token. */
  readonly path: string
}

/** @returns undefined unless it is certain that no account exists. */
export async function createSetupLink(
  blog: Blog,
  { dataFolder, riakNodes }: Pick<Environment, 'dataFolder' | 'riakNodes'>,
  { clock, random }: Pick<Machine, 'clock' | 'random'>,
): Promise<SetupLink | undefined> {
  if (riakNodes !== undefined || !existsSync(markerPath(dataFolder))) return undefined
  // If the disk is read-only, a later startup removes the file.
  const onDone = (): Promise<void> =>
    rm(markerPath(dataFolder), { force: true }).catch(() => undefined)
  const accounts = await blog.authors.list().catch(ignoreStoreError)
  if (accounts === undefined) return undefined
  if (accounts.some(({ isPlaceholder }) => !isPlaceholder)) return onDone().then(() => undefined)
  const { offer, token } = openSetup({ clock, random, onDone })
  return { offer, path: `/admin/setup?token=${token}` }
}

/** @returns the setup link's state and its token, which is shown to the operator and never stored. */
export function openSetup(options: {
  readonly clock: Clock
  readonly random: Random
  /** Called once the first account exists, to disable the link permanently. */
  readonly onDone: () => Promise<void>
}): { readonly offer: SetupOffer; readonly token: string } {
  const { clock, random, onDone } = options
  const token = Buffer.from(random.bytes(16)).toString('base64url')
  const hash = hashToken(token)
  const untilMs = clock.monotonicMs() + setupLinkMs
  let isUsed = false
  const offer: SetupOffer = {
    isOpen: () => !isUsed && clock.monotonicMs() < untilMs,
    stateOf(candidate) {
      if (!timingSafeEqual(hashToken(candidate), hash)) return 'wrong'
      if (isUsed) return 'used'
      return clock.monotonicMs() < untilMs ? 'open' : 'expired'
    },
    async use(createAccount) {
      // defence: setup-link-single-use
      if (isUsed) return 'used'
      isUsed = true
      try {
        const account = await createAccount()
        await onDone()
        return account
      } catch (error) {
        isUsed = false
        throw error
      }
    },
  }
  return { offer, token }
}
