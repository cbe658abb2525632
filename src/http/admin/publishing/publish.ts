/**
 * The only way for an admin page to save a post, and so to make a post or private text public. `AdminContext` has no
 * `posts.create` or `posts.save`.
 *
 *     form ─▶ stays unpublished, or Update with only the publisher's changes ─▶ save
 *          └▶ publish step ─▶ the same form + `confirmed`, `audience` ────────▶ save
 *
 * Invariant: the step stores nothing. Its page resubmits the form, so what is published is what was confirmed.
 */

import { hashId } from '../../../../buckets/canonical-json.ts'
import { mapConcurrent } from '../../../kernel/async.ts'
import { limits } from '../../../kernel/limits.ts'
import type { PostInput, Posts, SaveResult } from '../../../store/blog/blog.ts'
import { wantsJson, type AdminFormContext } from '../common/admin-page.tsx'
import { hasRole } from '../common/signed-in.ts'
import { confirmationPage } from './confirmation-page.tsx'
import {
  findConsequences,
  maySendEmail,
  withForecastSlugs,
  type IntendedSave,
} from './consequences.ts'
import { renderEmails, sendTestEmails } from './email-preview.ts'

/** What the publish step of an older server submits as `confirmed`. It names no revision. */
const legacyVersion = 'form'

type SaveTarget = Pick<IntendedSave, 'post' | 'isFromStore'> & Partial<Pick<IntendedSave, 'input'>>

/** Identifies everything that the step shows and its form does not resubmit. */
const computeVersion = (saves: readonly SaveTarget[]): string =>
  hashId(
    saves.map(({ post, input, isFromStore }) => [post?.revision ?? '', isFromStore ? input : {}]),
  )

/** Whether the form comes from a publish step that showed the posts as they are now. */
export function isStepCurrent({ field }: AdminFormContext, saves: readonly SaveTarget[]): boolean {
  const isLegacy = field('confirmed') === legacyVersion && !saves.some((save) => save.isFromStore)
  return isLegacy || field('confirmed') === computeVersion(saves)
}

/** Whether the user has entered another date on the step. */
export const isDateChanged = ({ form }: AdminFormContext): boolean =>
  form.has('shownAt') && form.get('shownAt') !== form.get('at')

/** @returns the publish step, or else the fields to add to each publication. */
async function confirm(
  context: AdminFormContext,
  saves: readonly IntendedSave[],
  warning: string | undefined,
): Promise<Response | Pick<PostInput, 'webOnly'>> {
  const { c, field, signedIn, locale } = context
  // Contributors need no confirmation, because their attempt to publish is rejected.
  if (!hasRole(signedIn.role, 'author')) return {}
  const isFromStep = field('confirmed') !== ''
  const isConfirming = isFromStep && field('step') === '' && !isDateChanged(context)
  const isCurrent = isStepCurrent(context, saves)
  const audience = field('audience')
  const hasAudience = audience === 'web' || audience === 'email'
  const decision = isFromStep && hasAudience ? { webOnly: audience === 'web' } : {}
  if (isConfirming && isCurrent && hasAudience) return decision

  const posts = await findConsequences(context, saves)
  if (posts.length === 0) return {}
  const emailed = posts.filter(maySendEmail)
  // Later saves of a published post have been published themselves, so an update merges with them.
  const isOutdated = isFromStep && !isCurrent && posts.some(({ isMorePublic }) => isMorePublic)
  const isApproved = isFromStep
    ? isConfirming && !isOutdated
    : !posts.some(({ needsConfirmation }) => needsConfirmation)
  if (isApproved && (emailed.length === 0 || 'webOnly' in decision)) return decision
  if (wantsJson(c)) return c.json({ confirm: true })

  const shown = await withForecastSlugs(context, saves, posts)
  const emails = await renderEmails(context, shown.filter(maySendEmail))
  const messages = locale.admin.publishing
  const describeState = async () => {
    if (isOutdated) return { text: messages.outdated, isBad: true }
    if (field('step') === 'test' && emails.length > 0) return sendTestEmails(context, emails)
    if (warning !== undefined) return { text: warning, isBad: true }
    return isDateChanged(context) ? { text: messages.dateChanged, isBad: false } : undefined
  }
  return confirmationPage(context, {
    posts: shown,
    emails,
    version: computeVersion(saves),
    isWebOnly: hasAudience ? audience === 'web' : emailed.some(({ next }) => next.webOnly === true),
    notice: await describeState(),
  })
}

interface PublishOptions {
  /** Handles the failure of one save. By default, it is thrown. */
  readonly onError?: (error: unknown) => undefined
  /** Shown on the publish step. */
  readonly warning?: string | undefined
}

/**
 * Saves the posts, after the user has confirmed whatever that makes public. A caller must handle the step's Go back
 * button, `step=back`.
 *
 * @returns a response to send instead, or else the result of each save: undefined if its post does not exist.
 * @throws InvalidInputError
 */
export async function saveOrPublish(
  context: AdminFormContext,
  saves: readonly IntendedSave[],
  { onError, warning }: PublishOptions = {},
): Promise<Response | readonly (SaveResult | undefined)[]> {
  const decision = await confirm(context, saves, warning)
  if (decision instanceof Response) return decision
  const posts: Posts = context.web.blog.posts
  const by = context.signedIn.name
  return mapConcurrent(saves, limits.storeConcurrency, ({ id, post, input, options }) => {
    const isPublished = (input.status ?? post?.status) === 'published'
    const fields = isPublished ? { ...input, ...decision } : input
    const saving: Promise<SaveResult | undefined> =
      'ifMatch' in options
        ? posts.save(id, fields, { ...options, mode: 'change', by })
        : posts.create(fields, { ...options, id, by })
    return saving.catch(onError)
  })
}
