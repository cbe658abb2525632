/**
 * The publish step, which the editor and bulk actions call before they save.
 *
 *     form ─▶ no email, only the publisher's changes ───────────────────────▶ save
 *          └▶ confirmation page ─▶ the same form + `confirmed`, `audience` ─▶ save
 *
 * Invariant: the step stores nothing. The page resubmits the form unchanged, so what is published is what was confirmed.
 */

import type { PostInput } from '../../../store/blog/blog.ts'
import { wantsJson, type AdminFormContext } from '../common/admin-page.tsx'
import { hasRole } from '../common/signed-in.ts'
import { confirmationPage } from './confirmation-page.tsx'
import { findConsequences, maySendEmail, type IntendedSave } from './consequences.ts'
import { renderEmails, sendTestEmails } from './email-preview.ts'

/**
 * @param options.version - identifies content that is not in the form. If it changes, the publisher is asked again.
 * @returns a response to send instead of saving, or else the fields to add to each save.
 * @throws InvalidInputError
 */
export async function confirmPublication(
  context: AdminFormContext,
  saves: readonly IntendedSave[],
  { version = 'form' }: { readonly version?: string } = {},
): Promise<Response | Pick<PostInput, 'webOnly'>> {
  const { c, field, signedIn, locale } = context
  // Contributors need no confirmation, because their attempt to publish is rejected.
  if (!hasRole(signedIn.role, 'author')) return {}
  const isTest = field('step') === 'test'
  const isOutdated = field('confirmed') !== '' && field('confirmed') !== version
  const isConfirmed = field('confirmed') === version && !isTest
  const audience = field('audience')
  const hasAudience = audience === 'web' || audience === 'email'
  if (isConfirmed && hasAudience) return { webOnly: audience === 'web' }

  const posts = await findConsequences(context, saves)
  const emailed = posts.filter(maySendEmail)
  const isNotable = posts.some(
    ({ others, email }) => others.length > 0 || email.kind === 'backdated',
  )
  if (!isTest && !isOutdated && emailed.length === 0 && (isConfirmed || !isNotable)) return {}
  if (wantsJson(c)) return c.json({ confirm: true })

  const emails = await renderEmails(context, emailed)
  const outdated = isOutdated ? { text: locale.admin.publishing.outdated, isBad: true } : undefined
  return confirmationPage(context, {
    posts,
    emails,
    version,
    isWebOnly: hasAudience ? audience === 'web' : emailed.some(({ next }) => next.webOnly === true),
    notice:
      outdated ?? (isTest && emails.length > 0 ? await sendTestEmails(context, emails) : undefined),
  })
}
