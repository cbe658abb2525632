/** Parses an editor's sync request, in `/admin` or in the Lab. */

import { z } from 'zod'

import { epochPattern } from '../../../../../buckets/collaboration/copies.ts'
import { windowPattern } from '../../../../../buckets/collaboration/presence.ts'
import { joinedMax, type SyncRequest } from '../../../../common/collaboration/protocol.ts'
import { WebError } from '../../request/problem.ts'

const updateSchema = z.object({
  epoch: z.string().regex(epochPattern),
  update: z.string(),
  editedBy: z.array(z.int().min(0)).max(1_000),
})

const requestSchema: z.ZodType<SyncRequest> = updateSchema.extend({
  window: z.string().regex(windowPattern),
  count: z.int().min(0),
  since: z.string(),
  vector: z.string(),
  caret: z.string().max(400),
  isClosed: z.boolean(),
  mayDefer: z.boolean().optional(),
  orphan: updateSchema.optional(),
  joined: z.array(updateSchema).max(joinedMax).optional(),
  wasOffline: z.boolean().optional(),
})

/** @throws WebError BLOG_BAD_PARAMETER */
export function parseSyncRequest(json: string): SyncRequest {
  try {
    return requestSchema.parse(JSON.parse(json))
  } catch (error) {
    const path = error instanceof z.ZodError ? (error.issues[0]?.path ?? []) : []
    throw new WebError(
      'BLOG_BAD_PARAMETER',
      `${['sync', ...path].join('.')} is missing or invalid.`,
    )
  }
}
