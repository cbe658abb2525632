/** The plan is what the publish step showed. Its form submits it signed, so that any server can check and apply it. */

import { hashId } from '../../../../../buckets/canonical-json.ts'
import {
  isPublic,
  pickPostFields,
  type PostFields,
} from '../../../../../buckets/posts/fields/post-fields.ts'
import { formatHeads, getHeads, isSameHeads, parseHeads } from '../../../../common/blog/heads.ts'
import type { Lookup } from '../../../../common/cluster/lookup.ts'
import type { RevisionView } from '../../../../store/blog/revision-views.ts'
import { fill } from '../../i18n/messages.ts'
import { postPath } from '../../urls/links.ts'
import type { AdminContext, AdminFormContext } from '../common/admin-page.tsx'
import { attempt, attemptLookup } from '../common/best-effort.ts'
import { openSealed, seal } from '../common/sealed.ts'
import { forecastSlug, maySendEmail, type Consequences, type IntendedSave } from './consequences.ts'
import type { Baseline } from './later-edits.ts'

const purpose = 'publish plan 1'

/** The number of recent revisions that are searched for an earlier submission of the same plan. */
const revisionsSearched = 20

export interface PlannedPost extends Pick<Consequences, 'action' | 'becomesListed'> {
  readonly id: string
  /** Empty if the post was new or unreachable. */
  readonly revision: string
  /** The parents of the revision to save. */
  readonly parents: string
  readonly contentHash: string
  /** Null means the time of the confirmation. */
  readonly publishedAt: string | null
  /** The slug that the user typed, or that of the title. */
  readonly requestedSlug: string
  /** Absent if the step could only show the URL with the post's id. */
  readonly slug?: {
    readonly shown: string
    /** Differs if the store is to move the post from its numbered slug afterwards. */
    readonly saved: string
  }
  /** If false, the step said that no email will be sent. */
  readonly offersEmail: boolean
  readonly baseline: Baseline | undefined
}

export type Plan = readonly PlannedPost[]

export const sealPlan = ({ web }: AdminContext, plan: Plan): string =>
  seal(purpose, plan, web.config.secret)

/** A missing or invalid plan approves no post. */
export function readPlan({ web, field }: AdminFormContext): Plan {
  return (openSealed(purpose, field('plan'), web.config.secret) as Plan | undefined) ?? []
}

function hashContent(fields: PostFields): string {
  const excluded = { slug: '', publishedAt: null, webOnly: false, revisedAt: '' }
  return hashId({ ...pickPostFields(fields), ...excluded }).slice(0, 32)
}

/** @param shown - the slug that the post will get, if known. */
export function planPost(consequences: Consequences, shown: string | undefined): PlannedPost {
  const { save, next, action, becomesListed } = consequences
  const { id, post, options, baseline } = save
  return {
    id,
    action,
    becomesListed,
    revision: post?.revision ?? '',
    parents: 'ifMatch' in options ? formatHeads([options.ifMatch].flat().sort()) : '',
    contentHash: hashContent(next),
    publishedAt: next.publishedAt,
    requestedSlug: next.slug,
    ...(shown && { slug: { shown, saved: next.slug === post?.slug ? next.slug : shown } }),
    offersEmail: maySendEmail(consequences),
    baseline,
  }
}

/** Finds the revision that an earlier submission of the plan has saved. */
export function findApplied(
  context: AdminFormContext,
  { id, parents, revision: shown, contentHash, publishedAt, slug }: PlannedPost,
): Promise<Lookup<RevisionView>> {
  const { posts } = context.web.blog
  const isPlanned = ({ fields, savedAt }: RevisionView): boolean =>
    hashContent(fields) === contentHash &&
    !(fields.webOnly === true && context.field('audience') === 'email') &&
    fields.publishedAt === (publishedAt ?? savedAt) &&
    (slug === undefined || fields.slug === slug.saved)
  const search = async (): Promise<RevisionView | undefined> => {
    const history = await posts.revisions(id, { limit: revisionsSearched })
    for (const summary of history?.revisions ?? []) {
      // The save also descends from the revisions whose text it includes.
      const hasParents = [parents, shown || parents].some((ids) =>
        isSameHeads(summary.parents, parseHeads(ids)),
      )
      if (summary.by !== context.signedIn.name || !hasParents) continue
      const revision = await posts.revisionAt(id, summary.id)
      if (revision !== undefined && isPlanned(revision)) return revision
    }
    return undefined
  }
  return attemptLookup(context, search())
}

/** Whether the step was to publish a single post, which has gone live since. */
export function isPublishedSinceStep(
  context: AdminFormContext,
  posts: readonly Consequences[],
): boolean {
  const [planned, ...others] = readPlan(context)
  const [current] = posts
  if (planned === undefined || others.length > 0 || current?.save.post === undefined) return false
  if (!isPublic(current.save.post, context.web.clock.nowMs())) return false
  return planned.becomesListed
    ? !current.becomesListed
    : planned.action !== 'update' && current.action === 'update'
}

/** Whether the user confirms an email from a form that may predate Web only, which would win the merge. */
export function isEmailOverridden(
  { field }: AdminFormContext,
  planned: PlannedPost,
  post: IntendedSave['post'],
): boolean {
  const isStale = !isSameHeads(parseHeads(planned.parents), getHeads(post))
  return isStale && post?.webOnly === true && field('audience') === 'email'
}

function isEdited(planned: PlannedPost, { save, next, isMorePublic }: Consequences): boolean {
  if (save.isEditedSinceStep === true) return true
  // Later saves of a published post have been published themselves, so an update merges with them.
  if (!isMorePublic) return false
  if ((save.post?.revision ?? '') !== planned.revision) return save.post !== undefined
  return (
    hashContent(next) !== planned.contentHash ||
    next.publishedAt !== planned.publishedAt ||
    next.slug !== planned.requestedSlug
  )
}

/**
 * Explains why saving now would not do what the step showed. Whatever cannot be read counts as unchanged, so that
 * publishing stays available.
 */
export async function describeChange(
  context: AdminFormContext,
  planned: PlannedPost | undefined,
  current: Consequences,
): Promise<string | undefined> {
  const { save, next, email } = current
  const { title } = next
  const messages = context.locale.admin.publishing.changed
  if (planned === undefined) return fill(messages.added, { title })
  if (isEdited(planned, current)) return fill(messages.edited, { title })
  if (isEmailOverridden(context, planned, save.post)) return fill(messages.webOnly, { title })
  const isDue = Date.parse(planned.publishedAt ?? '') <= context.web.clock.nowMs()
  if (planned.action === 'schedule' && isDue) return fill(messages.date, { title })

  const slug = planned.slug?.shown
  if (slug !== undefined && slug !== save.post?.slug) {
    const forecast = await attempt(context, forecastSlug(context, save, { ...next, slug }))
    const path = decodeURIComponent(postPath({ ...next, slug }))
    if ((forecast ?? slug) !== slug) return fill(messages.url, { title, path })
  }

  const audience = context.field('audience')
  if (email.kind === 'unknown' || audience === 'web') return undefined
  if (planned.offersEmail)
    return email.kind === 'email' ? undefined : fill(messages.noEmail, { title })
  return planned.becomesListed && maySendEmail(current)
    ? fill(messages.email, { title })
    : undefined
}

/** Returns the save with the URL and the audience that were confirmed. */
export function applyPlan(
  save: IntendedSave,
  planned: PlannedPost,
  isWebOnly: boolean,
): IntendedSave {
  const { slug, offersEmail, becomesListed, action, publishedAt } = planned
  // A post with a past date may have been emailed already, and its failed emails can still be resent.
  const mayBeEmailedLater = becomesListed && (action === 'schedule' || publishedAt === null)
  // The baseline differs between servers that have each stored the same form.
  const { baseline: _baseline, ...shown } = planned
  const setsSlug = slug && (save.input.slug !== undefined || save.post === undefined)
  return {
    ...save,
    input: {
      ...save.input,
      // Both depend on what this server has read, but a retry must have the same input.
      ...(setsSlug && { slug: slug.saved, slugSource: '' }),
      ...(offersEmail ? { webOnly: isWebOnly } : mayBeEmailedLater && { webOnly: true }),
    },
    options: {
      ...save.options,
      // For attempts that `findApplied` cannot see, as across a partition. Web only is a retraction, which without a
      // key counts as a new save each time.
      ...('ifMatch' in save.options && { idempotencyKey: hashId(shown) }),
      ...(slug && { keepsSlug: slug.saved === slug.shown }),
    },
  }
}
