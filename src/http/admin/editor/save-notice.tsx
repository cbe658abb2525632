/**
 * Reports the outcome of a save, including merged concurrent changes, as a notice or as JSON for the editor's script.
 */

import type { Child } from 'hono/jsx'

import { slugify, slugKey } from '../../../../buckets/names.ts'
import type { IncomingSave, MergeOutcome, PostView, SaveResult } from '../../../store/blog/blog.ts'
import { useDates, useAdminMessages, formatElementList, useLocale } from '../../i18n/locale.ts'
import { postPath } from '../../urls/links.ts'
import { fill, fillWith } from '../../i18n/messages.ts'
import { conflictsPath } from '../common/paths.ts'
import { type AdminContext, negotiateLocale } from '../common/admin-page.tsx'
import { loadDisplayNames } from '../common/display-names.ts'
import { formatFieldList } from '../diff/diff-view.tsx'
import { openSealed, seal } from '../common/sealed.ts'
import {
  type SaveAction,
  type PostFormValues,
  getDisplayStatus,
  toFormValues,
} from './post-form.ts'
import { SavedAt, linkTo, Notice } from '../common/components.tsx'
import { renderToText } from '../../pages/layout.tsx'
import { computePatches, type Patch } from './text-patches.ts'
import { toolbarProps, renderToolbarParts } from './toolbar.tsx'

export interface SaveOutcome {
  readonly deed: SaveAction
  readonly merge: MergeOutcome
  /** The most recent concurrent saves that were merged, newest first. */
  readonly cameIn: readonly NamedSave[]
  /** The requested slug, if another post already uses it. */
  readonly lostSlug?: string
}

/** A concurrent save: the author's display name, the time, and a description of the changed fields if known. */
export interface NamedSave {
  readonly who: string
  readonly savedAt: string
  readonly what: string
}

/** Kept small, because the list is passed in the redirect URL. */
const mergedSavesMax = 5

type Save = Pick<IncomingSave, 'by' | 'savedAt' | 'fields'>

export async function describeSaves(
  context: AdminContext,
  saves: readonly Save[],
): Promise<readonly NamedSave[]> {
  const { signedIn, locale } = context
  const recent = saves.slice(0, mergedSavesMax)
  const displayNameOf = await loadDisplayNames(context, recent)
  return recent.map(({ by, savedAt, fields }) => ({
    // The user may also be editing on another device.
    who: by === signedIn.name ? locale.admin.saveNotices.you : displayNameOf(by),
    savedAt,
    what: formatFieldList(locale, fields),
  }))
}

export async function buildSaveOutcome(
  context: AdminContext,
  saved: SaveResult,
  sent: Pick<PostFormValues, 'slug' | 'title'>,
  action: SaveAction,
): Promise<SaveOutcome> {
  const cameIn = await describeSaves(context, saved.cameIn)
  const requested = slugKey(sent.slug) || slugify(sent.title)
  const { slug } = saved.post
  const isSlugTaken =
    requested !== '' &&
    slug.startsWith(`${requested}-`) &&
    /^\d+$/.test(slug.slice(requested.length + 1))
  return {
    deed: action,
    merge: saved.merge,
    cameIn,
    ...(isSlugTaken ? { lostSlug: requested } : {}),
  }
}

const purpose = 'post saved 2'

export const sealSave = (outcome: SaveOutcome, secret: string): string =>
  seal(purpose, outcome, secret)

export const openSave = (sealed: string, secret: string): SaveOutcome | undefined =>
  openSealed(purpose, sealed, secret) as SaveOutcome | undefined

function StatusMessage({ outcome, post, nowMs }: NoticeProps): Child {
  const status = getDisplayStatus(post, nowMs)
  const at = post.publishedAt
  const messages = useAdminMessages().saveNotices
  const dates = useDates()
  if (status === 'scheduled' && at !== null) {
    return <p>{fill(messages.scheduled, { time: dates.exactDate(at) })}</p>
  }
  if (status === 'published') {
    const view = linkTo(postPath(post))
    return (
      <p>
        {fillWith(outcome.deed === 'publish' ? messages.published : messages.updated, { view })}
      </p>
    )
  }
  // A concurrent save has kept the post unpublished.
  if (outcome.deed === 'publish') return <p>{useAdminMessages().publishing.outdated}</p>
  if (status === 'deleted') return <p>{messages.deleted}</p>
  if (outcome.deed === 'submit') return <p>{messages.submitted}</p>
  return <p>{fill(messages.draft, { time: dates.exactTime(nowMs) })}</p>
}

interface NoticeProps {
  readonly outcome: SaveOutcome
  /** The post as it is now. */
  readonly post: PostView
  readonly nowMs: number
}

/** "Ana (the text, at 14:03) and Ben (…)". */
function Savers({ cameIn }: Pick<SaveOutcome, 'cameIn'>): Child {
  const locale = useLocale()
  const { somebody, savedBy, savedByWithoutFields } = useAdminMessages().saveNotices
  if (cameIn.length === 0) return <>{somebody}</>
  const savers = cameIn.map(({ who, savedAt, what }) =>
    fillWith(what === '' ? savedByWithoutFields : savedBy, {
      name: <strong>{who}</strong>,
      what,
      time: <SavedAt at={savedAt} />,
    }),
  )
  return <>{formatElementList(locale, savers)}</>
}

function MergeMessage({ outcome, post }: NoticeProps): Child {
  const messages = useAdminMessages().saveNotices
  if (outcome.merge === 'none') return null
  if (outcome.merge === 'pending') return <p>{messages.pending}</p>
  return (
    <p>
      {fillWith(outcome.merge === 'clean' ? messages.merged : messages.conflict, {
        savers: <Savers cameIn={outcome.cameIn} />,
        both: linkTo(conflictsPath(post.id)),
      })}
    </p>
  )
}

/** The notice about saves that arrive while the user is editing. @param isMerged - false if they conflict. */
export function IncomingChangesNotice(props: {
  cameIn: readonly NamedSave[]
  isMerged: boolean
  /** Whether the signed-in user made all of these saves. */
  isOwn: boolean
}): Child {
  const { remoteSave, remoteSaveConflict, mergedOwn } = useAdminMessages().saveNotices
  if (props.isMerged && props.isOwn) return <Notice>{mergedOwn}</Notice>
  const savers = <Savers cameIn={props.cameIn} />
  return <Notice>{fillWith(props.isMerged ? remoteSave : remoteSaveConflict, { savers })}</Notice>
}

export function SaveNotice(props: NoticeProps): Child {
  const { outcome, post } = props
  const { slugChanged } = useAdminMessages().saveNotices
  return (
    <div class={outcome.merge === 'conflict' ? 'notice bad' : 'notice'} role="status">
      <StatusMessage {...props} />
      <MergeMessage {...props} />
      {outcome.lostSlug === undefined ? null : (
        <p>{fill(slugChanged, { wanted: outcome.lostSlug, address: post.slug })}</p>
      )}
    </div>
  )
}

export interface SaveResponse {
  /** Revision ids of `typed`: the next save is based on them. */
  readonly was: string
  /** Revision ids of the text as it was sent, before others' changes were merged in. */
  readonly own: string
  readonly typed: PostFormValues
  /** Patches that turn the submitted body into the one in `typed`. */
  readonly patches: readonly Patch[]
  /** HTML fragments, keyed by the id of the element to fill. */
  readonly parts: Readonly<Record<string, string>>
}

export async function buildSaveResponse(
  context: AdminContext,
  saved: SaveResult,
  sent: PostFormValues,
  action: SaveAction,
): Promise<SaveResponse> {
  const { post, own, merge } = saved
  const typed = toFormValues(post, sent.zone)
  const bar = toolbarProps(context, post)
  const { nowMs } = bar
  const locale = await negotiateLocale(context.web, context.c, sent.zone)
  const outcome = await buildSaveOutcome(context, saved, sent, action)
  const needsNotice =
    merge !== 'none' ||
    outcome.lostSlug !== undefined ||
    (action !== 'keep' && getDisplayStatus(post, nowMs) !== 'draft')
  return {
    was: post.revision,
    own: own.join('.'),
    typed,
    patches: computePatches(sent.body, typed.body),
    parts: {
      ...renderToolbarParts(bar, locale),
      said: needsNotice
        ? renderToText(<SaveNotice outcome={outcome} post={post} nowMs={nowMs} />, locale)
        : '',
    },
  }
}
