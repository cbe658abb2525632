/**
 * The link by which somebody sets a password, for a new account or instead of an old one. An administrator hands it on;
 * or it is mailed to whoever has forgotten theirs, and then holds only briefly, and while the account has that address.
 *
 * Nothing is stored for it: it is signed, and holds the account's generation (`src/store/accounts/sessions.ts`). A new
 * password or role, ending all sessions, and closing the account change that, and the link is invalid on every server. So
 * it works once, and not after later decisions about the account.
 */

import type { AuthorView } from '../../../store/blog/blog.ts'
import type { Web } from '../../context/app-context.ts'
import { hashTag } from '../../../kernel/ids.ts'
import { openSealed, seal } from '../common/sealed.ts'

/** A link by which somebody chooses a password. */
export const invitationMs = 604_800_000

export const joinPath = '/admin/join'
export const resetPath = '/admin/reset'
export type LinkPath = typeof joinPath | typeof resetPath

/** A link of one kind is none of the other. */
const purposes = { [joinPath]: 'invitation 1', [resetPath]: 'reset 1' }

/** A mailed link holds this long. */
const resetMs = 1_800_000

interface Invitation {
  readonly name: string
  readonly generation: string
  /** Epoch ms. */
  readonly untilMs: number
  /** Hash of the address to which it was mailed. */
  readonly mailedTo?: string
}

function linkTo(web: Web, path: LinkPath, invitation: Invitation): string {
  return web.links.absolute(`${path}?key=${seal(purposes[path], invitation, web.config.secret)}`)
}

/** @returns the whole address. */
export function invitationFor(web: Web, { name, generation }: AuthorView): string {
  const untilMs = web.clock.nowMs() + invitationMs
  return linkTo(web, joinPath, { name, generation, untilMs })
}

export function resetLinkFor(web: Web, { name, generation, email }: AuthorView): string {
  const untilMs = web.clock.nowMs() + resetMs
  return linkTo(web, resetPath, { name, generation, untilMs, mailedTo: hashTag(email) })
}

/** The account that the link is for; `dead`: it was used, is too old, or the account was changed. @throws StoreError */
export async function invited(web: Web, path: LinkPath, key: string): Promise<AuthorView | 'dead'> {
  const invitation = openSealed(purposes[path], key, web.config.secret) as Invitation | undefined
  if (invitation === undefined || web.clock.nowMs() > invitation.untilMs) return 'dead'
  const account = await web.blog.authors.read(invitation.name)
  const { mailedTo } = invitation
  // defence: links-to-a-former-address
  if (mailedTo !== undefined && mailedTo !== hashTag(account?.email ?? '')) return 'dead'
  // defence: invitation-once
  const isAlive = account?.generation === invitation.generation && account.role !== 'none'
  return isAlive ? account : 'dead'
}
