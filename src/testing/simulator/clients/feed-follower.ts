/** A client that keeps a copy of the blog by following `/api/changes`, as docs/changes.md describes. */

import { z } from 'zod'

import type { Client, HeaderMap } from './client.ts'

const pageSchema = z.object({
  changes: z.array(z.object({ type: z.string(), id: z.string(), action: z.string() })),
  next: z.string(),
  hasMore: z.boolean(),
})

/** Small, so that faults strike between pages. */
const pageSize = 7

export class FeedFollower {
  readonly headers: HeaderMap
  /** Response bodies by path. */
  readonly copy: Map<string, string> = new Map()
  /** The path of everything that the feed has mentioned. */
  readonly mentioned: Set<string> = new Set()
  #cursor: string | undefined
  hasResynced = false

  constructor(headers: HeaderMap) {
    this.headers = headers
  }

  /**
   * Applies one page, or leaves the cursor unchanged and throws.
   *
   * @param chooseClient - selects the server of each request, as a load balancer does.
   * @returns whether more pages follow.
   */
  async poll(chooseClient: () => Client): Promise<boolean> {
    const since = this.#cursor === undefined ? '' : `&since=${this.#cursor}`
    const response = await chooseClient().get(
      `/api/changes?limit=${pageSize}${since}`,
      this.headers,
    )
    if (response.status === 410) {
      this.hasResynced = true
      this.#cursor = undefined
      this.copy.clear()
      return true
    }
    const { changes, next, hasMore } = response.parse(pageSchema)
    for (const { type, id, action } of changes) {
      const path = `/api/${type}s/${id}`
      this.mentioned.add(path)
      const found = action === 'deleted' ? undefined : await chooseClient().get(path, this.headers)
      if (found === undefined || [404, 410].includes(found.status)) this.copy.delete(path)
      else this.copy.set(path, found.assertSuccess().text)
    }
    this.#cursor = next
    return hasMore
  }
}
