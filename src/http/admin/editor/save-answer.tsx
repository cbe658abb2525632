/** The answer to a save by the editor's script: the stored text, and the parts of the page that have changed. */

import type { Saved } from '../../../store/blog/blog.ts'
import { renderToText } from '../../pages/layout.tsx'
import { speechOf, type AdminVisit } from '../common/admin-page.tsx'
import { typedOf, type Deed, type Typed } from './post-form.ts'
import { outcomeOf, SaveNotice } from './save-notice.tsx'
import { shelfOf } from './shelves.ts'
import { patchesOf, type Patch } from './text-patches.ts'
import { Acts, barProps, LastAct, Standing } from './writing-bar.tsx'

export interface SaveAnswer {
  /** Revision ids of `typed`: the next save is based on them. */
  readonly was: string
  /** Revision ids of the text as it was sent, before others' changes were merged in. */
  readonly own: string
  readonly typed: Typed
  /** Turn the body that was sent into the one in `typed`. */
  readonly patches: readonly Patch[]
  /** HTML by the id of the element that it goes into. */
  readonly parts: Readonly<Record<string, string>>
}

export async function saveAnswer(
  visit: AdminVisit,
  saved: Saved,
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
      standing: renderToText(<Standing {...bar} />, speech),
      acts: renderToText(<Acts {...bar} />, speech),
      'last-act': renderToText(<LastAct {...bar} />, speech),
      said: isNews
        ? renderToText(<SaveNotice outcome={outcome} post={post} nowMs={nowMs} />, speech)
        : '',
    },
  }
}
