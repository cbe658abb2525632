/** App-wide middleware and the fallback handlers. `app.tsx` registers them in order. */

import type { Context, Hono, MiddlewareHandler, NotFoundHandler } from 'hono'

import { OperationError } from '../../common/errors.ts'
import { sessionToken } from './admin/common/signed-in.ts'
import { addCorsHeaders } from './api/cors.ts'
import { authenticate } from './api/endpoint.ts'
import { PageBody, type Page } from './cache/cached-page.ts'
import type { AppContext } from './context/app-context.ts'
import type { LayoutData } from './page-data/layout-data.ts'
import type { AppParts } from './parts.ts'
import { errorPage } from './pages/error-pages.tsx'
import { isRevalidation, type Env, type NodeBindings } from './request/env.ts'
import { createMethodCheck } from './request/method-check.ts'
import { WebError, problemResponse, logFailure } from './request/problem.ts'
import type { UnverifiedToken } from './request/read-admission.ts'
import { defaultSecurityHeaders, privatePath, secretUrlHeaders } from './request/security.ts'
import { addressGroup, clientAddress } from './request/sender.ts'
import type { Metrics } from './metrics/metrics.ts'
import { serveUnknown } from './routes/unmatched-urls.ts'
import type { Templates } from './themes/templates.ts'

const isApi = (c: Context<Env>): boolean => c.req.path === '/api' || c.req.path.startsWith('/api/')

/** Responds from the page cache. A hit skips all later middleware: the page has its headers, and the cache counts it. */
export function serveCachedPage({ pages }: AppContext): MiddlewareHandler<Env> {
  return async (c, next) => {
    const cached = isRevalidation(c.env) ? undefined : pages.fromMemory(c.req.raw, c.env)
    return cached ?? next()
  }
}

/** Does not read the store, so it gives the same result during an outage. */
const hasSessionCookie = (c: Context<Env>): boolean => sessionToken(c.req.raw.headers) !== undefined

function isPrivateView(c: Context<Env>): boolean {
  // defence: template-scripts-session
  if (hasSessionCookie(c)) return true
  // defence: template-scripts-paths
  if (privatePath.test(c.req.path)) return true
  // defence: template-scripts-secret
  return c.res.headers.get('referrer-policy') === secretUrlHeaders['referrer-policy']
}

/** Removes the scripts of templates from a private view's CSP. Admin pages never have them, and stay unchanged. */
export function blockTemplateScripts(templates: Templates): MiddlewareHandler<Env> {
  return async (c, next) => {
    await next()
    if (!isPrivateView(c)) return
    const { readerScripts, builtInScripts } = templates
    const { headers } = c.res
    const policy = headers.get('content-security-policy')
    if (policy?.includes(readerScripts) !== true) return
    headers.set('content-security-policy', policy.replace(readerScripts, builtInScripts))
    headers.set('cache-control', 'private, no-store')
    // Otherwise the next page's scripts could read a secret in `document.referrer`.
    // defence: template-scripts-referrer
    if (headers.get('referrer-policy') !== 'no-referrer')
      headers.set('referrer-policy', 'strict-origin')
  }
}

/** Reads that never queue: assets and comment stamps need no store, and resized images have their own queue. */
const unqueuedPath =
  /^\/(?:assets\/|favicon\.ico$|posts\/[^/]+\/comments\/stamp$|media\/(?:[0-9a-f]{64}\/\d+|\d{3,4})\/)/

function isQueued(c: Context<Env>): boolean {
  if (isRevalidation(c.env) || (c.req.method !== 'GET' && c.req.method !== 'HEAD')) return false
  const kind = classifyRequest(c)
  return kind === 'api' || (kind === 'page' && !unqueuedPath.test(c.req.path))
}

function findToken({ blog }: AppContext, headers: Headers): UnverifiedToken | undefined {
  const header = headers.get('authorization')
  if (header === null) return undefined
  return {
    key: `${blog.site} ${header}`,
    verify: async () => (await authenticate(blog, headers)) !== undefined,
  }
}

/** Passes uncached reads through an admission queue. Writes, probes, the admin and cached pages do not wait. */
export function admitReads({ web, admission, metrics }: AppParts): MiddlewareHandler<Env> {
  const { pages, config } = web
  const reject = createOverloadResponder(web)
  return async (c, next) => {
    const bindings = c.env as NodeBindings | undefined
    if (!isQueued(c) || pages.sharesRender(c.req.raw, bindings)) return next()
    const client = addressGroup(clientAddress(c.req.raw.headers, bindings, config.trustProxy))
    const serve = async (): Promise<void> => {
      // A cancelled build can leave thousands of requests waiting.
      if (bindings?.incoming?.socket.destroyed === true) return
      if (bindings?.uncachedTurn !== undefined) await bindings.uncachedTurn()
      await next()
    }
    await admission.run(client, serve, findToken(web, c.req.raw.headers))
    if (c.finalized) return undefined
    // Another request may have started the render meanwhile.
    if (pages.sharesRender(c.req.raw, bindings)) return next()
    // After a 304, a browser may keep the CSP of its copy, which runs template scripts.
    // defence: template-scripts-304
    const isUnconditional = web.templates !== undefined && hasSessionCookie(c)
    const expired = await pages.expired(c, isUnconditional)
    metrics.recordShed(expired === undefined ? 'rejected' : 'stale')
    return expired ?? reject(c)
  }
}

/** Responds with 503. Shedding must be cheap, so this logs nothing and renders its page once per layout. */
function createOverloadResponder(
  web: AppContext,
): (c: Context<Env>) => Response | Promise<Response> {
  const error = new OperationError('BLOG_OVERLOADED', 'The server is overloaded. Try again later.')
  const pages = new WeakMap<LayoutData, Page>()
  return (c) => {
    if (isApi(c)) return addCorsHeaders(problemResponse(error))
    const layout = web.layoutCache.cached()
    let page = pages.get(layout)
    if (page === undefined) {
      const { body, ...head } = errorPage(web, error)
      page = { ...head, body: typeof body === 'string' ? new PageBody(body) : body }
      pages.set(layout, page)
    }
    return web.pages.once(c, page)
  }
}

/** Keeps health checks, uploads and the editor's polling out of the latency and error rate of pages. */
function classifyRequest(c: Context<Env>): string {
  if (isApi(c)) return 'api'
  if (/^\/(?:healthz|readyz|metrics)$/.test(c.req.path)) return 'probe'
  return /^\/admin(?:\/|$)/.test(c.req.path) ? 'admin' : 'page'
}

/** Records each request's status and duration in the metrics and the debug log. */
export function recordRequests(
  { clock, log }: AppContext,
  metrics: Metrics,
): MiddlewareHandler<Env> {
  return async (c, next) => {
    const startedMs = clock.monotonicMs()
    await next()
    if (isRevalidation(c.env)) return
    const durationMs = clock.monotonicMs() - startedMs
    metrics.observe(classifyRequest(c), c.req.method, c.res.status, durationMs / 1_000)
    log.write('debug', 'request completed', {
      method: c.req.method,
      // defence: queries-in-the-log
      path: c.req.path,
      status: c.res.status,
      ms: Math.round(durationMs * 10) / 10,
    })
  }
}

/** Adds the security headers, and the challenge of a 401 response, unless the handler has set them. */
export function addDefaultHeaders({ links }: AppContext): MiddlewareHandler<Env> {
  const defaults = Object.entries(defaultSecurityHeaders(links.isHttps))
  return async (c, next) => {
    await next()
    if (isRevalidation(c.env)) return
    // Pages already have them, and reading `c.res.headers` would allocate a `Headers` object.
    if (c.get('isDressed') !== true) {
      for (const [name, value] of defaults) {
        if (!c.res.headers.has(name)) c.res.headers.set(name, value)
      }
    }
    // RFC 9110 §11.6.1. Browsers do not know this scheme, so they show the page with the sign-in form.
    if (c.res.status === 401 && !c.res.headers.has('www-authenticate')) {
      c.res.headers.set('www-authenticate', 'Session realm="ringpost"')
    }
  }
}

/** Error pages render with the cached site settings, so load those before the first response. */
export function preloadSettings({ layoutCache }: AppContext): MiddlewareHandler<Env> {
  let isLoaded = false
  return async (_c, next) => {
    if (!isLoaded) await layoutCache.load()
    isLoaded = true
    await next()
  }
}

export function handleError(
  web: AppContext,
  c: Context<Env>,
  error: unknown,
): Response | Promise<Response> {
  logFailure(web, c, error)
  return isApi(c) ? problemResponse(error) : web.pages.once(c, errorPage(web, error))
}

/** Handles OPTIONS, unsupported methods and unknown paths. Call it after all routes are registered. */
export function handleUnmatched(web: AppContext, app: Hono<Env>): NotFoundHandler<Env> {
  const allowedMethods = createMethodCheck(app)
  const respond = async (c: Context<Env>): Promise<Response> => {
    const allow = allowedMethods(c.req.path)
    // A route may pass on a path that it matches: an imported image can have a URL like that of a built-in asset.
    const isDeclined = allow.includes('GET') && /^(?:GET|HEAD)$/.test(c.req.method)
    if (allow.length === 0 || isDeclined) {
      return serveUnknown(web, c, (path) => allowedMethods(path).includes('GET'))
    }
    const headers = { allow: allow.join(', ') }
    if (c.req.method === 'OPTIONS') return new Response(null, { status: 204, headers })
    throw new WebError('BLOG_METHOD_NOT_ALLOWED', `Allowed methods: ${headers.allow}.`, headers)
  }
  // An error thrown by a not-found handler would unwind through the middleware and skip the default headers.
  return (c) => respond(c).catch((error: unknown) => handleError(web, c, error))
}
