/** Parses the sync request of a collaborative editor, in `/admin` or in the Lab. */

import { z } from 'zod'

import { normaliseText } from '../../../../buckets/post-fields.ts'
import { windowPattern } from '../../../../buckets/collaboration/presence.ts'
import { hashPattern } from '../../../kernel/ids.ts'
import type { EditorSyncRequest } from '../../../store/blog/blog.ts'
import { WebError } from '../../request/problem.ts'
import { readBaseRevisions, readSnapshot } from './post-form.ts'

const number = z.coerce.number().int().min(0)

const syncRequestSchema = z.object({
  window: z.string().regex(windowPattern),
  count: number,
  text: z.string().regex(hashPattern).optional(),
  has: z.string().default(''),
  stamp: z.string().default(''),
  basis: z.string().default(''),
  caret: z.string().max(64).default(''),
  update: z.string().optional(),
  since: z.string().default(''),
  client: number.default(0),
  body: z.string().optional(),
})

/** @throws WebError BLOG_BAD_PARAMETER */
export function readSyncRequest(form: URLSearchParams, account: string): EditorSyncRequest {
  const parsed = syncRequestSchema.safeParse(Object.fromEntries(form))
  if (!parsed.success) {
    const field = parsed.error.issues[0]?.path.join('.') ?? ''
    throw new WebError('BLOG_BAD_PARAMETER', `${field} is missing or invalid.`)
  }
  const { window, count, text, update, since, client, body, ...seen } = parsed.data
  const typed = update === undefined ? undefined : { update, since, client }
  const joining =
    body === undefined ? undefined : { body: normaliseText(body), mark: readSnapshot(form) }
  const shared = text === undefined ? undefined : { text, ...seen, typed, joining }
  return {
    window,
    count,
    account,
    isClosed: form.has('closed'),
    was: readBaseRevisions(form),
    shared,
  }
}
