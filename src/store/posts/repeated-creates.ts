/**
 * Recognises a repeated request for a new post, for protocols that have no idempotency key.
 *
 * The post's id derives from the request and a fixed window of time, so attempts that cannot see each other write the
 * same post. An attempt in a neighbouring window is found by reading its id. A deleted post keeps its id, so each
 * window has a sequence of ids, and a repeat takes the first unused one.
 */

import { derivedId } from '../../common/encoding/ids.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import type { StoreCore } from '../objects/core.ts'
import type { MergedPost } from './merged-post.ts'
import { isErased, type PostSource } from './post-source.ts'

const samePostMs = 600_000

interface Options extends StoreCore {
  readonly source: PostSource
}

interface Attempt {
  readonly id: string
  /** The post, if an earlier attempt has stored it. */
  readonly merged?: MergedPost
}

/** Finds the post of an earlier attempt, or else the id for a new one. An unreadable post counts as absent. */
export async function findAttempt(options: Options, request: string): Promise<Attempt> {
  await options.clockCheck.verify()
  const nowMs = options.clock.nowMs()
  const window = Math.floor(nowMs / samePostMs)
  const [previous, current, next] = await Promise.all([
    findInWindow(options, request, window - 1),
    findInWindow(options, request, window),
    // The clock of another server may be ahead.
    findInWindow(options, request, window + 1),
  ])
  if (current.merged !== undefined) return current
  const isRecent = ({ merged }: Attempt): boolean =>
    merged !== undefined && Math.abs(nowMs - findFirstRevision(merged).clock) <= samePostMs
  return [previous, next].find(isRecent) ?? current
}

async function findInWindow(
  { site, source }: Options,
  request: string,
  window: number,
): Promise<Attempt> {
  for (let deletions = 0; ; deletions++) {
    const id = derivedId(site, 'requested post', request, String(window), String(deletions))
    const any = await source.read(id, 'expectAbsent').catch(ignoreStoreError)
    if (any === undefined) return { id }
    // The first replica to respond may lack the deletion.
    const read = (await source.read(id, 'edit').catch(ignoreStoreError)) ?? any
    const { merged } = read
    if (isErased(read) || merged?.view.fields.status === 'deleted') continue
    return merged === undefined ? { id } : { id, merged }
  }
}

export function findFirstRevision({ value }: MergedPost): {
  readonly id: string
  readonly clock: number
} {
  return [...value.heads, ...value.ancestors].reduce((a, b) => (b.clock < a.clock ? b : a))
}
