/**
 * Removes erased accounts from shared documents.
 *
 * Yjs retains deleted characters, so a document that an erased account typed in is emptied and closed. The other
 * writers first get their unsaved text as an autosave.
 */

import { emptyUpdate, sharedDocuments } from '../../../buckets/legacy/shared-document.ts'
import type { Drafts } from '../blog/blog.ts'
import { unsettled } from '../objects/cluster-state.ts'
import type { StoreCore } from '../objects/core.ts'
import type { History } from '../posts/history.ts'
import type { PostSource } from '../posts/post-source.ts'
import { SharedDocument } from './shared-document.ts'

interface Options extends StoreCore {
  readonly source: PostSource
  readonly history: History
  readonly drafts: Pick<Drafts, 'save'>
}

type IsErased = (account: string) => boolean

/**
 * @param key - `together/<post>/<revision>`.
 * @returns whether anything was erased.
 */
export async function eraseWritersAt(
  options: Options,
  key: string,
  isErased: IsErased,
): Promise<boolean> {
  const [, postId = '', name = ''] = key.split('/')
  const { objects, clock } = options
  const found = await objects.read(sharedDocuments, key, 'edit')
  const older = await objects.read(sharedDocuments, `${key}-older`, 'edit')
  const values = [found?.value, older?.value].filter((value) => value !== undefined)
  if (!values.some(({ writers }) => Object.values(writers).some(isErased))) return false

  const post = (await options.source.read(postId, 'edit'))?.merged
  const first = post && (await options.history.find(post.value, name))
  if (post !== undefined && first !== undefined) {
    const { accounts, body, basedOn } = await new SharedDocument(
      options,
      post,
      first,
    ).unsavedWithout(values, isErased)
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
  await objects.put(sharedDocuments, key, closed, found)
  if (older !== undefined) await objects.put(sharedDocuments, `${key}-older`, closed, older)
  return true
}
