/** Prevents an older export from restoring the data of erased people, or a subscription that was cancelled. */

import { accountName, authors, readRole } from '../../../buckets/authors/bucket.ts'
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
export async function readErasures(
  { objects }: StoreCore,
  identity: string,
): Promise<readonly string[]> {
  const found = await objects.read(subscribers, subscriberObjectKey(hashEmail(identity)), 'merge')
  return found?.value?.erasures ?? []
}

export async function hasErasedPerson(
  core: StoreCore,
  identities: readonly string[],
): Promise<boolean> {
  for (const identity of new Set(identities.flatMap((each) => [each, accountName(each)])))
    if ((await readErasures(core, identity)).length > 0) return true
  return false
}

export async function isErasedAccount(core: StoreCore, name: string): Promise<boolean> {
  if ((await readErasures(core, name)).length === 0) return false
  const account = (await core.objects.read(authors, name, 'edit'))?.value
  return account === undefined || readRole(account) === 'none'
}

/** Whether the comment's author was erased after writing it. Imported comments have no `seenErasures`, so the date counts too. */
export async function isByErasedPerson(
  core: StoreCore,
  { text, account, createdAtMs, seenErasures = [] }: CommentValue,
): Promise<boolean> {
  const isErased = async (identity: string): Promise<boolean> =>
    (await readErasures(core, identity)).some(
      (id) => !seenErasures.includes(id) && isIdSince(id, createdAtMs),
    )
  if (text.email !== '' && (await isErased(text.email))) return true
  if (account === undefined || !(await isErased(account))) return false
  // If the comment's account still exists, the erasure was of a namesake, for example in another blog's export.
  const current = (await core.objects.read(authors, account, 'edit'))?.value
  // defence: erase-spares-namesakes
  return current === undefined || current.createdAtMs > createdAtMs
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
