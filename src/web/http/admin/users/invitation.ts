/**
 * Links for setting a password. An invitation is emailed or passed on by hand. A reset link is only emailed, expires
 * sooner, and is valid only while the account has the same email address.
 *
 * Links are signed instead of stored, and include the account's session generation (`src/store/accounts/sessions.ts`).
 * Changing the password or role, revoking all sessions or closing the account changes the generation. A link therefore
 * works only once, and any such change invalidates it on every server.
 *
 * A link that an administrator creates also names them and the version of their role and access. Demoting,
 * deactivating or recovering their account changes that version, and nothing brings it back.
 */

import type { AuthorView } from '../../../../store/blog/blog.ts'
import type { AppContext } from '../../context/app-context.ts'
import { waitAtMost } from '../../../../common/concurrency/async.ts'
import { isIdSince, shortHash } from '../../../../common/encoding/ids.ts'
import { fill } from '../../i18n/messages.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import { openSealed, seal } from '../common/sealed.ts'

export const invitationMs = 604_800_000

export const joinPath = '/admin/join'
export const resetPath = '/admin/reset'
export type LinkPath = typeof joinPath | typeof resetPath

/** Separate signing purposes prevent using one type of link as the other. */
const purposes = { [joinPath]: 'invitation 1', [resetPath]: 'reset 1' }

/** The lifetime of a password reset link. */
const resetMs = 1_800_000

interface Invitation {
  readonly name: string
  readonly generation: string
  /** Epoch ms. */
  readonly untilMs: number
  /** Hash of the address to which it was mailed. */
  readonly mailedTo?: string
  /** Absent in setup links and self-service reset links, and optional in invitations. */
  readonly issuer?: { readonly name: string; readonly version: string }
}

/** A link from 0.6.0 has no access id, so that counts only after the first reset. */
const hashRole = ({ account, roleVersion = '', accessId, accessResets }: AuthorView): string =>
  // defence: link-ends-with-recovery
  shortHash(`${account} ${roleVersion}${accessResets.length === 0 ? '' : accessId}`)

async function isIssuerCurrent({ blog }: AppContext, { issuer }: Invitation): Promise<boolean> {
  if (issuer === undefined) return true
  const account = await blog.authors.read(issuer.name)
  // defence: link-stays-revoked
  return account?.role === 'admin' && hashRole(account) === issuer.version
}

/** Links are not stored, so this covers only the first invitation. */
export function isInvitationPending(
  { invitedBy, roleSetAtMs = 0 }: AuthorView,
  accounts: readonly AuthorView[],
  nowMs: number,
): boolean {
  const issuer = accounts.find(({ name, role }) => name === invitedBy && role === 'admin')
  if (issuer?.accessResets.some((id) => isIdSince(id, roleSetAtMs))) return false
  return (issuer?.roleSetAtMs ?? Infinity) <= roleSetAtMs && nowMs <= roleSetAtMs + invitationMs
}

function linkTo(web: AppContext, path: LinkPath, invitation: Invitation): string {
  return web.links.absolute(`${path}?key=${seal(purposes[path], invitation, web.config.secret)}`)
}

/**
 * @param by - the administrator who issues it, unless it is a setup link.
 * @returns an absolute URL.
 */
export function createInvitationUrl(
  web: AppContext,
  { name, generation }: AuthorView,
  by?: AuthorView,
): string {
  const untilMs = web.clock.nowMs() + invitationMs
  const issuer = by && { name: by.name, version: hashRole(by) }
  return linkTo(web, joinPath, { name, generation, untilMs, ...(issuer && { issuer }) })
}

export function createResetUrl(web: AppContext, { name, generation, email }: AuthorView): string {
  const untilMs = web.clock.nowMs() + resetMs
  return linkTo(web, resetPath, { name, generation, untilMs, mailedTo: shortHash(email) })
}

/**
 * @returns the link's account, or `dead` if the link is used, expired or invalidated.
 * @throws StoreError
 */
export async function verifyInvitation(
  web: AppContext,
  path: LinkPath,
  key: string,
): Promise<AuthorView | 'dead'> {
  const invitation = openSealed(purposes[path], key, web.config.secret) as Invitation | undefined
  if (invitation === undefined || web.clock.nowMs() > invitation.untilMs) return 'dead'
  const account = await web.blog.authors.read(invitation.name)
  const { mailedTo } = invitation
  // defence: link-bound-to-email
  if (mailedTo !== undefined && mailedTo !== shortHash(account?.email ?? '')) return 'dead'
  // defence: invitation-once
  const isValid = account?.generation === invitation.generation && account.role !== 'none'
  // defence: link-bound-to-issuer
  if (isValid && !(await isIssuerCurrent(web, invitation))) return 'dead'
  return isValid ? account : 'dead'
}

/** How long the administrator waits for the mail server. */
const sendMsMax = 10_000

/** @returns whether the mail server accepted the email in time, or undefined if there is nothing to send. */
export async function emailInvitation(
  { web, locale }: AdminContext,
  { email, hasPassword }: AuthorView,
  url: string,
): Promise<boolean | undefined> {
  if (web.sendEmail === undefined || email === '' || hasPassword) return undefined
  const messages = locale.admin.accounts.invite
  const blog = web.layoutCache.cached().settings.title
  const subject = fill(messages.subject, { site: blog })
  const text = `${subject}\n\n${messages.body}\n\n${url}\n`
  const sending = web.sendEmail({ id: `invitation.${shortHash(url)}`, blog, subject, text }, email)
  const { kind } = await waitAtMost(web.clock, sendMsMax, sending, (error) => {
    web.log.write('warn', 'failed to send an invitation', { error: String(error) })
  })
  return kind === 'done'
}
