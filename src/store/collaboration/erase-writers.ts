/**
 * Removes erased accounts from presence lists and Yjs documents.
 *
 * Yjs retains deleted characters, and open editors resend whatever the store lacks. A document that an erased account
 * typed in is therefore emptied and closed. The other writers first get their unsaved text as an autosave.
 */

import { presence } from '../../../buckets/collaboration/presence.ts'
import { emptyUpdate, workingCopyBucket } from '../../../buckets/collaboration/working-copy.ts'
import { isHash } from '../../kernel/ids.ts'
import type { Drafts } from '../blog/blog.ts'
import { unsettled } from '../objects/cluster-state.ts'
import type { StoreCore } from '../objects/core.ts'
import type { History } from '../posts/history.ts'
import type { PostSource } from '../posts/post-source.ts'
import { WorkingCopy } from './working-copy.ts'

interface Options extends StoreCore {
  readonly source: PostSource
  readonly history: History
  readonly drafts: Pick<Drafts, 'save'>
}

type IsErased = (account: string) => boolean

/** @param key - `together/<post>/<name>`. @returns whether anything was erased. */
export async function eraseWritersAt(
  options: Options,
  key: string,
  isErased: IsErased,
): Promise<boolean> {
  const [, postId = '', name = ''] = key.split('/')
  if (name === 'windows') return eraseFromPresence(options, key, isErased)
  if (!isHash(name)) return false
  const { objects, clock } = options
  const found = await objects.read(workingCopyBucket, key, 'edit')
  const older = await objects.read(workingCopyBucket, `${key}-older`, 'edit')
  const values = [found?.value, older?.value].filter((value) => value !== undefined)
  if (!values.some(({ writers }) => Object.values(writers).some(isErased))) return false

  const post = (await options.source.read(postId, 'edit'))?.merged
  const first = post && (await options.history.snapshot(post.value, name))
  if (post !== undefined && first !== undefined) {
    const { accounts, body, basedOn } = await new WorkingCopy(options, post, first).unsavedWithout(
      values,
      isErased,
    )
    for (const account of accounts) {
      await options.drafts.save(postId, account, { fields: { body }, basedOn, replaces: [] })
    }
  } else if (!options.cluster.isSettled()) throw unsettled(`revision ${name}`)

  const closed = {
    schema: 1,
    update: emptyUpdate,
    stamp: '',
    writers: {},
    atMs: clock.nowMs(),
    isClosed: true,
  } as const
  await objects.put(workingCopyBucket, key, closed, found)
  if (older !== undefined) await objects.put(workingCopyBucket, `${key}-older`, closed, older)
  return true
}

async function eraseFromPresence(
  { objects }: StoreCore,
  key: string,
  isErased: IsErased,
): Promise<boolean> {
  const found = await objects.read(presence, key, 'edit')
  if (found?.value === undefined) return false
  const all = Object.entries(found.value.windows)
  const others = all.filter(([, { account }]) => !isErased(account))
  if (others.length === all.length) return false
  await objects.put(presence, key, { ...found.value, windows: Object.fromEntries(others) }, found)
  return true
}
