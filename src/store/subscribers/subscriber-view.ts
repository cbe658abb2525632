/** Converts a stored subscriber to what `Blog` returns. */

import { toReversibleVersion } from '../../../buckets/displayed-version.ts'
import {
  isErasedSubscriber,
  isFrequency,
  subscriptionState,
  type SubscriberValue,
} from '../../../buckets/subscribers/subscriber.ts'
import { systemActors } from '../../common/blog/reserved-names.ts'
import type { Subscriber } from '../blog/subscriber-operations.ts'

/** Somebody who was imported as undeliverable may also have unsubscribed at the previous provider. */
export function isRestorable({ email, subscription }: SubscriberValue): boolean {
  return (
    email !== '' && subscription?.value === 'dropped' && subscription.by !== systemActors.importer
  )
}

/** Whether a 5yz reply to a recipient or a message is stored without `missed`. The watermark is then at that post. */
export function isLegacyRejection({ missed, delivery }: SubscriberValue): boolean {
  const rejection = /^(?:(?:Message|Data command) failed: )?5\d\d/
  return (
    missed === undefined && delivery?.value.againMs === null && rejection.test(delivery.value.reply)
  )
}

export function toSubscriber(
  reader: string,
  value: SubscriberValue | undefined,
): Subscriber | undefined {
  if (value === undefined || isErasedSubscriber(value)) return undefined
  return {
    reader,
    email: value.email,
    state: subscriptionState(value) ?? 'unconfirmed',
    createdMs: value.createdMs ?? 0,
    toldMs: value.toldMs,
    askedMs: value.askedMs[0] ?? 0,
    question: value.question?.value,
    delivery: value.delivery?.value ?? { againMs: null, reply: '' },
    ...(value.missed && { missed: value.missed }),
    ...(value.importedMs !== undefined && { importedMs: value.importedMs }),
    ...(isLegacyRejection(value) && { legacyRejectedMs: value.toldMs }),
    ...(isRestorable(value) && { isRestorable: true }),
    ...(value.subscription &&
      !isFrequency(value.subscription.value) && {
        version: toReversibleVersion({ subscription: value.subscription }),
      }),
  }
}
