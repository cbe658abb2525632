/**
 * How many subscribers a post was emailed to. It contains no personal data.
 *
 *     sites/<site>/deliveries/<post id>   DeliveryValue
 *
 * Only the server that holds the sending lease adds to the counts, so siblings merge to the maximum. Summing them would
 * count a subscriber twice if both sides of a partition have sent the post.
 */

import { z } from 'zod'

import { siteType } from '../bucket-types.ts'
import { jsonCodec, type Bucket } from '../bucket.ts'
import { same, struct } from '../merge-rules.ts'

export interface DeliveryCounts {
  /** Subscribers whose first attempt was made or skipped. */
  readonly attempted: number
  /** Emails that the mail server accepted, including retries. */
  readonly sent: number
}

interface DeliveryValue extends DeliveryCounts {
  readonly schema: 1
}

const schema: z.ZodType<DeliveryValue> = z.looseObject({
  schema: z.literal(1),
  attempted: z.int().nonnegative(),
  sent: z.int().nonnegative(),
})

export const deliveryKey = (postId: string): string => `deliveries/${postId}`

export const deliveries: Bucket<DeliveryValue> = {
  ...siteType,
  ...jsonCodec('delivery', schema),
  merge: struct<DeliveryValue>({ schema: same, attempted: Math.max, sent: Math.max }),
  indexes: () => [],
}
