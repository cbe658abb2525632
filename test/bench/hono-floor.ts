/** Baseline worker: a bare Hono app that returns a fixed body and headers, on the same HTTP server as the blog. */

import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { exposeToParent } from './worker.ts'

export interface RecordedResponse {
  readonly headers: Readonly<Record<string, string>>
  /** Base64. */
  readonly body: string
}

export type HonoFloor = {
  /** @returns its URL. */
  start: (response: RecordedResponse) => Promise<string>
  change: (response: RecordedResponse) => void
}

let headers: Record<string, string> = {}
let body = Buffer.alloc(0)

function change(response: RecordedResponse): void {
  headers = { ...response.headers }
  body = Buffer.from(response.body, 'base64')
}

exposeToParent({
  start(response) {
    change(response)
    const app = new Hono()
    app.get('*', (c) => c.body(body, 200, headers))
    return new Promise((resolve) => {
      serve({ fetch: app.fetch, port: 0, hostname: '127.0.0.1' }, ({ port }) => {
        resolve(`http://127.0.0.1:${port}`)
      })
    })
  },
  change,
} satisfies HonoFloor)
