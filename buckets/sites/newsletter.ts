/**
 * Whether a blog sends new posts by mail, and which posts of the last weeks it has announced to its subscribers.
 *
 *     sites/<site>/newsletter   NewsletterValue
 *
 * It is no setting, because exports carry those: a copy of the blog must write to nobody.
 */

import { z } from 'zod'

import { siteType } from '../bucket-types.ts'
import { jsonCodec, registerSchema, timeMsSchema, type Bucket } from '../bucket.ts'
import { unionBy, withUnknown, type Register } from '../lattice.ts'
import { mergeRetractable, retractableSchema, type Retractable } from '../retractable.ts'

export interface Announcement {
  /** The post's id. */
  readonly id: string
  /** When a server first saw it in public; later than all announcements that this server knew of. */
  readonly atMs: number
  /** False: it was imported, dated back, or public before. */
  readonly isMailed: boolean
}

export interface NewsletterValue {
  readonly schema: 1
  /** No post from before its clock is mailed. */
  readonly isOn: Retractable<Register<boolean>>
  /** Old ones are left out when the value is written. */
  readonly posts: readonly Announcement[]
}

const schema: z.ZodType<NewsletterValue> = z.looseObject({
  schema: z.literal(1),
  isOn: retractableSchema(registerSchema(z.boolean())),
  posts: z.array(
    z.looseObject({ id: z.string().min(1), atMs: timeMsSchema, isMailed: z.boolean() }),
  ),
})

export function mergeNewsletters(a: NewsletterValue, b: NewsletterValue): NewsletterValue {
  // The earlier time: whoever got the post by either is not owed it again.
  const join = (one: Announcement, other: Announcement): Announcement =>
    withUnknown(one, other, {
      id: one.id,
      atMs: Math.min(one.atMs, other.atMs),
      isMailed: one.isMailed && other.isMailed,
    })
  return withUnknown<NewsletterValue>(a, b, {
    schema: 1,
    // Switching off wins over a concurrent write. Clock 0 is the initial state, which nobody chose.
    isOn: mergeRetractable(a.isOn, b.isOn, ({ value, clock }) => Number(!value && clock > 0)),
    posts: unionBy(a.posts, b.posts, ({ id }) => id, join),
  })
}

export const newsletterKey = 'newsletter'

export const newsletters: Bucket<NewsletterValue> = {
  ...siteType,
  ...jsonCodec('newsletter', schema),
  merge: mergeNewsletters,
  tombstone: 'nothing',
  indexes: () => [],
}
