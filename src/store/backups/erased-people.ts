/** Prevents an older export from restoring the data of erased people, or a subscription that was cancelled. */

import { authors, readRole } from '../../../buckets/authors/bucket.ts'
import type { CommentValue } from '../../../buckets/comments/schema.ts'
import { hashEmail } from '../../../buckets/subscribers/reader.ts'
import {
  subscriberObjectKey,
  subscribers,
  type SubscriberValue,
} from '../../../buckets/subscribers/subscriber.ts'
import { isIdSince } from '../../common/encoding/ids.ts'
import type { StoreCore } from '../objects/core.ts'

/**
 * @param identity - an email address or an account name.
 * @returns ids of the erasures of that person.
 */
async function readErasures({ objects }: StoreCore, identity: string): Promise<readonly string[]> {
  const found = await objects.read(subscribers, subscriberObjectKey(hashEmail(identity)), 'merge')
  return found?.value?.erasures ?? []
}

export async function isErasedAccount(core: StoreCore, name: string): Promise<boolean> {
  if ((await readErasures(core, name)).length === 0) return false
  const account = (await core.objects.read(authors, name, 'edit'))?.value
  return account === undefined || readRole(account) === 'none'
}

/** Whether the comment's author was erased after writing it. Imported comments have no `seenErasures`, so the date counts too. */
export async function isByErasedPerson(
  core: StoreCore,
  { text, createdAtMs, seenErasures = [] }: CommentValue,
): Promise<boolean> {
  if (text.email === '') return false
  return (await readErasures(core, text.email)).some(
    (id) => !seenErasures.includes(id) && isIdSince(id, createdAtMs),
  )
}

/** An exported subscription may lack its causal history, and would then win over an unsubscribe by its clock alone. */
export function mergeImportedSubscriber(
  known: SubscriberValue,
  imported: SubscriberValue,
): SubscriberValue {
  const { subscription } = known
  const isOverruled = subscription?.value === 'left' && imported.subscription?.causal === undefined
  return subscribers.merge(known, isOverruled ? { ...imported, subscription } : imported)
}
