/**
 * Bucket name prefixes that let this run, or a later one, identify its buckets:
 *
 *     live-20261123t171500-k3x9-blog
 *          └ start, UTC ─┘ └ random
 *
 * Sites are buckets, so the result must be a valid site name.
 */

const pattern = /^live-(\d{4})(\d{2})(\d{2})t(\d{2})(\d{2})(\d{2})-[a-z0-9]{4}-/
const dayMs = 86_400_000

/** @param draw - returns a random 32-bit integer. */
export function createRunPrefix(nowMs: number, draw: () => number): string {
  const time = new Date(nowMs).toISOString().slice(0, 19).replace(/[-:]/g, '').toLowerCase()
  const suffix = (draw() % 36 ** 4).toString(36).padStart(4, '0')
  return `live-${time}-${suffix}-`
}

/** Whether a bucket belongs to this run, or to one that started more than a day ago. */
export function isRemovable(bucket: string, runPrefix: string, nowMs: number): boolean {
  const found = pattern.exec(bucket)
  if (found === null) return false
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] = found
    .slice(1)
    .map(Number)
  const beganMs = Date.UTC(year, month - 1, day, hour, minute, second)
  return bucket.startsWith(runPrefix) || nowMs - beganMs > dayMs
}
