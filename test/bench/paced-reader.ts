/** Worker that requests one page 20 times per second. */

import { setTimeout as rest } from 'node:timers/promises'

import { exposeToParent } from './worker.ts'

export type PacedReader = {
  /** @returns the latency of each request in ms. */
  read: (what: { readonly url: string; readonly seconds: number }) => Promise<readonly number[]>
}

exposeToParent({
  async read({ url, seconds }) {
    const endMs = performance.now() + seconds * 1_000
    const latencies: number[] = []
    while (performance.now() < endMs) {
      const beganMs = performance.now()
      const response = await fetch(url)
      await response.arrayBuffer()
      if (!response.ok) throw new Error(`${url} responded with ${response.status}`)
      latencies.push(performance.now() - beganMs)
      await rest(50)
    }
    return latencies
  },
} satisfies PacedReader)
