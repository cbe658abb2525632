/** What an author does when an overlap stops Publish or Update. */

import { z } from 'zod'

import type { Overlap } from '../../../store/blog/blog.ts'
import type { Actor } from '../clients/actor.ts'
import type { Client, HttpResponse } from '../clients/client.ts'
import { asEdit, isSaved, type EditorTab } from '../clients/editor-tab.ts'
import { administrator } from './workload.ts'

export type Captured = ReturnType<EditorTab['client']['capture']>

const attemptsMax = 3
const stoppedSchema = z.object({ isBlocked: z.boolean().default(false) })

/**
 * Resolves the overlaps that are open now.
 * @param choose - by default, the text stays as it is.
 */
export function resolveOverlaps(
  client: Client,
  postId: string,
  choose?: (overlap: Overlap) => { readonly from: string; readonly to: string } | undefined,
): Promise<void> {
  return client.store(async ({ workingCopies }) => {
    for (const overlap of (await workingCopies.read(postId, 'UTC'))?.overlaps ?? [])
      await workingCopies.resolveOverlap(postId, administrator, overlap.id, choose?.(overlap))
  })
}

/**
 * Presses a button in a tab. If the server stops or asks, the author reviews the latest text and presses it again.
 *
 * @returns the form that the tab showed, if it was saved.
 */
export async function saveFromTab(
  actor: Actor,
  postId: string,
  tab: EditorTab,
  submit: (shown: Captured) => Promise<HttpResponse | undefined>,
): Promise<Captured | undefined> {
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    // As in the browser, the form is captured before the last sync.
    const shown = tab.client.capture()
    if (!(await tab.sync(asEdit(actor)))) break
    const response = await submit(shown)
    if (response === undefined) break
    if (isSaved(response)) return shown
    const { isBlocked } = response.parse(stoppedSchema)
    actor.trace(isBlocked ? 'stopped by an overlap' : 'asked to confirm')
    if (isBlocked) await resolveOverlaps(actor, postId)
    await tab.sync(asEdit(actor))
  }
  return undefined
}
