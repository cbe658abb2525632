/**
 * Reports the outcome of a save, including merged concurrent changes, as a notice or as JSON for the editor's script.
 */

import type { Child } from 'hono/jsx'

import { slugify, slugKey } from '../../../../buckets/names.ts'
import type { IncomingSave, MergeOutcome, PostView, SaveResult } from '../../../store/blog/blog.ts'
import { useDates, useAdminWords, listedWith, useSpeech } from '../../words/speech.ts'
import { postPath } from '../../urls/links.ts'
import { fill, fillWith } from '../../words/words.ts'
import { conflictsPath } from '../common/addresses.ts'
import { type AdminContext, speechOf } from '../common/admin-page.tsx'
import { namesOf } from '../common/names.ts'
import { fieldsListed } from '../differences/differences.tsx'
import { openSealed, seal } from '../common/sealed.ts'
import { type Deed, type Typed, shelfOf, typedOf } from './post-form.ts'
import { SavedAt, linkTo, Notice } from '../common/parts.tsx'
import { renderToText } from '../../pages/layout.tsx'
import { patchesOf, type Patch } from './text-patches.ts'
import { barProps, barParts } from './writing-bar.tsx'

export interface SaveOutcome {
  readonly deed: Deed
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
const cameInMax = 5

type Save = Pick<IncomingSave, 'by' | 'savedAt' | 'fields'>

export async function namedSaves(
  visit: AdminContext,
  saves: readonly Save[],
): Promise<readonly NamedSave[]> {
  const { signedIn, locale: speech } = visit
  const some = saves.slice(0, cameInMax)
  const whose = await namesOf(visit, some)
  return some.map(({ by, savedAt, fields }) => ({
    // The user may also be editing on another device.
    who: by === signedIn.name ? speech.admin.saves.you : whose(by),
    savedAt,
    what: fieldsListed(speech, fields),
  }))
}

export async function outcomeOf(
  visit: AdminContext,
  saved: SaveResult,
  sent: Pick<Typed, 'slug' | 'title'>,
  deed: Deed,
): Promise<SaveOutcome> {
  const cameIn = await namedSaves(visit, saved.cameIn)
  const asked = slugKey(sent.slug) || slugify(sent.title)
  const { slug } = saved.post
  const isLost =
    asked !== '' && slug.startsWith(`${asked}-`) && /^\d+$/.test(slug.slice(asked.length + 1))
  return { deed, merge: saved.merge, cameIn, ...(isLost ? { lostSlug: asked } : {}) }
}

const purpose = 'post saved 2'

export const sealSave = (outcome: SaveOutcome, secret: string): string =>
  seal(purpose, outcome, secret)

export const openSave = (sealed: string, secret: string): SaveOutcome | undefined =>
  openSealed(purpose, sealed, secret) as SaveOutcome | undefined

function Done({ outcome, post, nowMs }: NoticeProps): Child {
  const shelf = shelfOf(post, nowMs)
  const at = post.publishedAt
  const words = useAdminWords().saves
  const dates = useDates()
  if (shelf === 'scheduled' && at !== null) {
    return <p>{fill(words.scheduled, { time: dates.exactDate(at) })}</p>
  }
  if (shelf === 'published') {
    const view = linkTo(postPath(post))
    return <p>{fillWith(outcome.deed === 'publish' ? words.published : words.updated, { view })}</p>
  }
  if (shelf === 'deleted') return <p>{words.deleted}</p>
  return <p>{fill(words.draft, { time: dates.exactTime(nowMs) })}</p>
}

interface NoticeProps {
  readonly outcome: SaveOutcome
  /** The post as it is now. */
  readonly post: PostView
  readonly nowMs: number
}

/** "Ana (the text, at 14:03) and Ben (…)". */
function Savers({ cameIn }: Pick<SaveOutcome, 'cameIn'>): Child {
  const speech = useSpeech()
  const { somebody, saver, saverOnly } = useAdminWords().saves
  if (cameIn.length === 0) return <>{somebody}</>
  const savers = cameIn.map(({ who, savedAt, what }) =>
    fillWith(what === '' ? saverOnly : saver, {
      name: <strong>{who}</strong>,
      what,
      time: <SavedAt at={savedAt} />,
    }),
  )
  return <>{listedWith(speech, savers)}</>
}

function Merged({ outcome, post }: NoticeProps): Child {
  const words = useAdminWords().saves
  if (outcome.merge === 'none') return null
  if (outcome.merge === 'pending') return <p>{words.pending}</p>
  return (
    <p>
      {fillWith(outcome.merge === 'clean' ? words.merged : words.conflict, {
        savers: <Savers cameIn={outcome.cameIn} />,
        both: linkTo(conflictsPath(post.id)),
      })}
    </p>
  )
}

/** The notice about saves that arrive while the user is editing. @param isMerged - false if they conflict. */
export function CameInNow(props: {
  cameIn: readonly NamedSave[]
  isMerged: boolean
  /** Whether the signed-in user made all of these saves. */
  isOwn: boolean
}): Child {
  const { cameIn, cameInConflict, mergedOwn } = useAdminWords().saves
  if (props.isMerged && props.isOwn) return <Notice>{mergedOwn}</Notice>
  const savers = <Savers cameIn={props.cameIn} />
  return <Notice>{fillWith(props.isMerged ? cameIn : cameInConflict, { savers })}</Notice>
}

export function SaveNotice(props: NoticeProps): Child {
  const { outcome, post } = props
  const { lostAddress } = useAdminWords().saves
  return (
    <div class={outcome.merge === 'conflict' ? 'notice bad' : 'notice'} role="status">
      <Done {...props} />
      <Merged {...props} />
      {outcome.lostSlug === undefined ? null : (
        <p>{fill(lostAddress, { wanted: outcome.lostSlug, address: post.slug })}</p>
      )}
    </div>
  )
}

export interface SaveAnswer {
  /** Revision ids of `typed`: the next save is based on them. */
  readonly was: string
  /** Revision ids of the text as it was sent, before others' changes were merged in. */
  readonly own: string
  readonly typed: Typed
  /** Patches that turn the submitted body into the one in `typed`. */
  readonly patches: readonly Patch[]
  /** HTML fragments, keyed by the id of the element to fill. */
  readonly parts: Readonly<Record<string, string>>
}

export async function saveAnswer(
  visit: AdminContext,
  saved: SaveResult,
  sent: Typed,
  deed: Deed,
): Promise<SaveAnswer> {
  const { post, own, merge } = saved
  const typed = typedOf(post, sent.zone)
  const bar = barProps(visit, post)
  const { nowMs } = bar
  const speech = await speechOf(visit.web, visit.c, sent.zone)
  const outcome = await outcomeOf(visit, saved, sent, deed)
  const isNews =
    merge !== 'none' ||
    outcome.lostSlug !== undefined ||
    (deed !== 'keep' && shelfOf(post, nowMs) !== 'draft')
  return {
    was: post.revision,
    own: own.join('.'),
    typed,
    patches: patchesOf(sent.body, typed.body),
    parts: {
      ...barParts(bar, speech),
      said: isNews
        ? renderToText(<SaveNotice outcome={outcome} post={post} nowMs={nowMs} />, speech)
        : '',
    },
  }
}
