/**
 * Baseline worker for the traffic mix: a bare Hono app, on the same HTTP server as the blog, that replays one response
 * per request type. It shows the load generator's own cost and latency.
 */

import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import type { RecordedResponse } from './hono-floor.ts'
import type { RequestKind } from './request-kinds.ts'
import { exposeToParent } from './worker.ts'

export type MixFloor = {
  /** @returns its URL. */
  start: (
    responses: Readonly<Record<Exclude<RequestKind, 'comment'>, RecordedResponse>>,
  ) => Promise<string>
}

exposeToParent({
  start(responses) {
    const app = new Hono()
    const addRoute = (path: string, { headers, body }: RecordedResponse): void => {
      const bytes = Buffer.from(body, 'base64')
      app.get(path, (c) => c.body(bytes, 200, { ...headers }))
    }
    addRoute('/', responses.home)
    addRoute('/posts/:slug', responses.post)
    addRoute('/tags/:tag', responses.tag)
    addRoute('/search', responses.search)
    addRoute('/:feed{feed\\..+}', responses.feed)
    // Read the form body too, since that is part of handling the request.
    app.post('/posts/:slug/comments', async (c) => {
      await c.req.text()
      return c.redirect('/', 303)
    })
    return new Promise((resolve) => {
      serve({ fetch: app.fetch, port: 0, hostname: '127.0.0.1' }, ({ port }) => {
        resolve(`http://127.0.0.1:${port}`)
      })
    })
  },
} satisfies MixFloor)
