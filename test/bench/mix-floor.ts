/**
 * Baseline worker for the traffic mix: a bare Hono app, on the same HTTP server as the blog, that replays one response
 * per request type. It shows the load generator's own cost and latency.
 */

import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import type { Answer } from './hono-floor.ts'
import type { Kind } from './kinds.ts'
import { answerParent } from './worker.ts'

export type MixFloor = {
  /** @returns its URL. */
  start: (answers: Readonly<Record<Exclude<Kind, 'comment'>, Answer>>) => Promise<string>
}

answerParent({
  start(answers) {
    const app = new Hono()
    const answer = (path: string, { headers, body }: Answer): void => {
      const bytes = Buffer.from(body, 'base64')
      app.get(path, (c) => c.body(bytes, 200, { ...headers }))
    }
    answer('/', answers.home)
    answer('/posts/:slug', answers.post)
    answer('/tags/:tag', answers.tag)
    answer('/search', answers.search)
    answer('/:feed{feed\\..+}', answers.feed)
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
