/** Worker that requests one page 20 times per second. */

import { setTimeout as rest } from 'node:timers/promises'

import { answerParent } from './worker.ts'

export type CalmReader = {
  /** @returns the latency of each request in ms. */
  read: (what: { readonly url: string; readonly seconds: number }) => Promise<readonly number[]>
}

answerParent({
  async read({ url, seconds }) {
    const endMs = performance.now() + seconds * 1_000
    const waits: number[] = []
    while (performance.now() < endMs) {
      const beganMs = performance.now()
      const answer = await fetch(url)
      await answer.arrayBuffer()
      if (!answer.ok) throw new Error(`${url} responded with ${answer.status}`)
      waits.push(performance.now() - beganMs)
      await rest(50)
    }
    return waits
  },
} satisfies CalmReader)
