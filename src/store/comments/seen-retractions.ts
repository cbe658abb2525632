/** Records on a new comment which retractions of its email address it has seen: those do not apply to it. */

import type { CommentValue } from '../../../buckets/comments/schema.ts'
import { readerObjectKey, hashEmail, readers } from '../../../buckets/subscribers/reader.ts'
import { subscriberObjectKey, subscribers } from '../../../buckets/subscribers/subscriber.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import type { StoreCore } from '../objects/core.ts'

export async function withSeenRetractions(
  { objects }: StoreCore,
  comment: CommentValue,
): Promise<CommentValue> {
  const { text, postId, wantsAnswers } = comment
  if (text.email === '') return comment
  const identity = hashEmail(text.email)
  const [subscriber, reader] = await Promise.all([
    objects.read(subscribers, subscriberObjectKey(identity), 'merge').catch(ignoreStoreError),
    wantsAnswers &&
      objects.read(readers, readerObjectKey(identity), 'merge').catch(ignoreStoreError),
  ])
  const seenErasures = subscriber?.value?.erasures
  const seenOptOut = reader?.value?.posts?.find(({ id }) => id === postId)?.clock ?? 0
  return {
    ...comment,
    ...(seenErasures && { seenErasures }),
    ...(wantsAnswers && { seenOptOut }),
  }
}
