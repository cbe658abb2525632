/** The `/media` routes without the rest of the app, for the library. */

import { Hono } from 'hono'

import type { Env } from '../request/env.ts'
import { logFailure, problemResponse, WebError, type FailureLogDeps } from '../request/problem.ts'
import { defaultSecurityHeaders } from '../request/security.ts'
import { routeMedia } from './media.ts'
import { routeResizedImages } from './resized-images.ts'

export function createMediaHandler(
  deps: FailureLogDeps & Parameters<typeof routeResizedImages>[1],
): (request: Request) => Promise<Response> {
  const app = new Hono<Env>()
  routeResizedImages(app, deps)
  routeMedia(app, deps)
  app.notFound(() => problemResponse(new WebError('BLOG_NOT_FOUND')))
  app.onError((error, c) => {
    logFailure(deps, c, error)
    return problemResponse(error)
  })
  return async (request) => {
    const response = await app.fetch(request)
    for (const [name, value] of Object.entries(defaultSecurityHeaders(false)))
      if (!response.headers.has(name)) response.headers.set(name, value)
    return response
  }
}
