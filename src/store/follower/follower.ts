/** The change follower: the one way in which background work finds changed posts and comments. */

import type { ChangeFollower } from '../blog/blog.ts'
import { Watermarks } from '../objects/watermark.ts'
import { Subscription, type FollowerContext } from './subscription.ts'

export function openFollower(context: FollowerContext): ChangeFollower {
  // Subscriptions poll this count. They have no end, so a listener of their own would leak.
  let resets = 0
  context.events.onReset(() => resets++)
  return {
    follow: (consumer) => new Subscription(context, consumer, () => resets),

    storedCheckpoint(key, per = 'centre') {
      const { objects, centres } = context
      const marks = new Watermarks(objects, per === 'site' ? key : centres.localKey(key))
      return {
        async read() {
          const stored = await marks.read()
          return { throughMs: stored.get('mark') ?? 0, importedMs: stored.get('imported') }
        },
        // A watermark of 0 reads as missing, like that of a checkpoint stored without `imported`.
        save: ({ throughMs, importedMs = 0 }) =>
          marks.raise(
            new Map(Object.entries({ mark: throughMs, imported: Math.max(1, importedMs) })),
          ),
      }
    },
  }
}
