/** The change follower: the one way in which background work finds changed posts and comments. */

import type { ChangeFollower } from '../blog/blog.ts'
import { Watermarks } from '../objects/watermark.ts'
import { Subscription, type FollowerContext } from './subscription.ts'

export function openFollower(context: FollowerContext): ChangeFollower {
  return {
    follow: (consumer) => new Subscription(context, consumer),

    storedCheckpoint(key) {
      const marks = new Watermarks(context.objects, context.centres.localKey(key))
      return {
        async read() {
          const stored = await marks.read()
          return { throughMs: stored.get('mark') ?? 0, importedMs: stored.get('imported') }
        },
        save({ throughMs, importedMs = 0 }) {
          const times = Object.entries({ mark: throughMs, imported: importedMs })
          return marks.raise(new Map(times.filter(([, ms]) => ms > 0)))
        },
      }
    },
  }
}
