/** The notice after a save: what readers see now, and what others have saved meanwhile. */

import type { Child } from 'hono/jsx'

import { slugify, slugKey } from '../../../../buckets/slug-text.ts'
import type { CameIn, MergeOutcome, PostView, Saved } from '../../../store/blog/blog.ts'
import { useDates } from '../../common/dates.ts'
import { postPath } from '../../common/links.ts'
import { useAdminWords, listedWith, useSpeech } from '../../words/speech.ts'
import { fill, fillWith } from '../../words/words.ts'
import { conflictsPath } from '../common/addresses.ts'
import type { AdminVisit } from '../common/admin-page.tsx'
import { namesOf } from '../common/names.ts'
import { fieldsListed } from '../differences/words.ts'
import { openSealed, seal } from '../common/sealed.ts'
import type { Deed, Typed } from './post-form.ts'
import { shelfOf } from './shelves.ts'
import { SavedAt, linkTo } from '../common/parts.tsx'

export interface SaveOutcome {
  readonly deed: Deed
  readonly merge: MergeOutcome
  /** Others' saves that were merged in, newest first, a few of them. */
  readonly cameIn: readonly Came[]
  /** The slug that was wanted, where another post has it. */
  readonly lostSlug?: string
}

/** A save elsewhere: display name, time, and what it changed in words, if known. */
export interface Came {
  readonly who: string
  readonly savedAt: string
  readonly what: string
}

/** Few, because the address of the next page holds them. */
const cameInMax = 5

type Save = Pick<CameIn, 'by' | 'savedAt' | 'fields'>

export async function namedSaves(
  visit: AdminVisit,
  saves: readonly Save[],
): Promise<readonly Came[]> {
  const { signedIn, speech } = visit
  const some = saves.slice(0, cameInMax)
  const whose = await namesOf(visit, some)
  return some.map(({ by, savedAt, fields }) => ({
    // Whoever writes on a phone, too.
    who: by === signedIn.name ? speech.admin.saves.you : whose(by),
    savedAt,
    what: fieldsListed(speech, fields),
  }))
}

export async function outcomeOf(
  visit: AdminVisit,
  saved: Saved,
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

function Done({ outcome, post, nowMs }: SaidProps): Child {
  const shelf = shelfOf(post, nowMs)
  const at = post.publishedAt
  const words = useAdminWords().saves
  const dates = useDates()
  if (shelf === 'scheduled' && at !== null) {
    return <p>{fill(words.scheduled, { time: dates.exactDate(at) })}</p>
  }
  if (shelf === 'published') {
    const view = (said: string): Child => <a href={postPath(post)}>{said}</a>
    return <p>{fillWith(outcome.deed === 'publish' ? words.published : words.updated, { view })}</p>
  }
  if (shelf === 'deleted') return <p>{words.deleted}</p>
  return <p>{fill(words.draft, { time: dates.exactTime(nowMs) })}</p>
}

export interface SaidProps {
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

function Merged({ outcome, post }: SaidProps): Child {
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

/** The notice about others' saves while a text is being written. @param isMerged - false: there is a conflict. */
export function CameInNow(props: {
  readonly cameIn: SaveOutcome['cameIn']
  readonly isMerged: boolean
}): Child {
  const { cameIn, cameInConflict } = useAdminWords().saves
  const savers = <Savers cameIn={props.cameIn} />
  return (
    <div class="notice" role="status">
      <p>{fillWith(props.isMerged ? cameIn : cameInConflict, { savers })}</p>
    </div>
  )
}

export function SaveNotice(props: SaidProps): Child {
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
