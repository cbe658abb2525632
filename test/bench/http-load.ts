/** Worker that requests a fixed set of pages over keep-alive connections. */

import { HttpClient, requestBytes } from './http-client.ts'
import { type Round, summariseRound } from './statistics.ts'
import { exposeToParent } from './worker.ts'

export interface LoadOptions {
  readonly url: string
  /** Requested round-robin. */
  readonly paths: readonly string[]
  readonly headers: Readonly<Record<string, string>>
  readonly connections: number
  readonly seconds: number
}

export type HttpLoad = {
  round: (options: LoadOptions) => Promise<Round>
}

exposeToParent({
  async round({ url: text, paths, headers, connections, seconds }) {
    const url = new URL(text)
    const requests = paths.map((path) => requestBytes(url, 'GET', path, headers))
    const latencies: number[] = []
    const beganMs = performance.now()
    const clients = Array.from({ length: connections }, (_, n) => {
      let next = Math.floor((n * requests.length) / connections)
      return new HttpClient(url, beganMs + seconds * 1_000, {
        next() {
          const request = requests[next++ % requests.length]
          if (request === undefined) throw new Error('no paths to request')
          return request
        },
        onResponse({ status, head, ms }) {
          if (status !== 200) throw new Error(`expected status 200:\n${head}`)
          latencies.push(ms)
        },
      })
    })
    try {
      await Promise.all(clients.map((client) => client.run()))
      return summariseRound(Float64Array.from(latencies), (performance.now() - beganMs) / 1_000)
    } finally {
      for (const client of clients) client.close()
    }
  },
} satisfies HttpLoad)
