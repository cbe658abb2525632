/**
 * The middleware and access checks for every request under `/admin`.
 *
 *     request ─▶ same-site check ─▶ session check ─▶ role check ─▶ handler ─▶ private, no-store
 *                (except GET, HEAD)    └▶ login         └▶ 403
 *
 * Invariant: no admin page can be reached without these checks. A form that cannot be processed is shown again with all
 * of its input.
 */

import type { Hono } from 'hono'

import { InvalidInputError, OperationError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type { Web } from '../context/app-context.ts'
import { errorPage, NotSaved } from '../pages/error-pages.tsx'
import type { Env } from '../request/env.ts'
import {
  WebError,
  describeError,
  isStoreAway,
  problemResponse,
  logFailure,
} from '../request/problem.ts'
import { readFields } from '../request/read-body.ts'
import { checkSameSite } from '../request/security.ts'
import { reasonWords, type AdminSpeech } from '../words/speech.ts'
import { awayAgain, filesAgain, forbidden, signedOutAgain, wordsTyped } from './again.tsx'
import {
  speechOf,
  isAskedByScript,
  type AdminContext,
  type GuestContext,
  type AdminFormContext,
} from './common/admin-page.tsx'
import { createLoginLimit } from './common/login-limit.ts'
import { loginPath } from './common/addresses.ts'
import { sessionToken, demandRole, reaches } from './common/signed-in.ts'
import { showLogin, signIn, signOut, forgottenPath } from './login/login.tsx'
import { showSetup, takeSetup } from './login/setup.tsx'
import { forgottenPage, resetRequests } from './people/forgotten.tsx'
import { showJoin, join } from './people/join.tsx'
import { type AdminRoute, adminRoutes } from './routes.ts'
import { joinPath, resetPath } from './people/invitation.ts'

export function routeAdmin(app: Hono<Env>, web: Web): void {
  app.use('/admin/*', async (c, next) => {
    const { headers } = c.req.raw
    if (c.req.method !== 'GET' && c.req.method !== 'HEAD') {
      const withRights = sessionToken(headers) !== undefined
      // defence: foreign-forms-to-admin
      checkSameSite(headers, web.links.origin, { withRights })
    }
    await web.frames.load()
    await next()
    // defence: admin-in-proxies
    c.res.headers.set('cache-control', 'private, no-store')
  })
  const logins = createLoginLimit(web)
  const route = (
    method: 'get' | 'post',
    path: string,
    handle: (guest: GuestContext) => Reply,
  ): void => {
    app[method](path, async (c) => handle({ web, c, logins, locale: await speechOf(web, c) }))
  }
  route('get', '/admin/login', showLogin)
  route('post', '/admin/login', signIn)
  route('post', '/admin/logout', signOut)
  route('get', '/admin/setup', showSetup)
  route('post', '/admin/setup', takeSetup)
  for (const path of [joinPath, resetPath] as const) {
    route('get', path, (guest) => showJoin(guest, path))
    route('post', path, (guest) => join(guest, path))
  }
  route('get', forgottenPath, forgottenPage)
  route('post', forgottenPath, resetRequests(web))
  for (const page of routesOf(web)) {
    const { path, get, post, upload } = page
    if (get) route('get', path, (guest) => show(guest, async () => get(await visitOf(guest, page))))
    if (post) route('post', path, (guest) => take(guest, page, post))
    if (upload) route('post', path, (guest) => receive(guest, page, upload))
  }
}

const routesOf = ({ isFurtherSite }: Web): readonly AdminRoute[] =>
  adminRoutes.filter(({ isFirstOnly = false }) => !(isFirstOnly && isFurtherSite))

async function visitOf(guest: GuestContext, route: AdminRoute): Promise<AdminContext> {
  const { web, c } = guest
  const signedIn = await demandRole(web, c, route.role)
  const menu = routesOf(web).flatMap(({ path, menu: name, role, under, isOffered }) =>
    name !== undefined && reaches(signedIn.role, role) && isOffered?.(web) !== false
      ? [{ path, name, under }]
      : [],
  )
  return { ...guest, signedIn, menu }
}

type Handler<Visit> = (visit: Visit) => Promise<Response>
type Reply = Response | Promise<Response>

/**
 * Runs a handler and renders its errors as HTML pages.
 *
 * @param fallbacks.signedOut - the response if there is no valid session.
 * @param fallbacks.away - the response if the store is unavailable. Defaults to the error page.
 * @param form - the submitted form, whose text the error page preserves.
 */
async function answerBrowser(
  guest: GuestContext,
  work: () => Promise<Response>,
  instead: { readonly signedOut: (error: WebError) => Reply; readonly away?: () => Reply },
  form = new URLSearchParams(),
): Promise<Response> {
  const { web, c } = guest
  try {
    return await work()
  } catch (error) {
    if (error instanceof WebError && error.code === 'BLOG_ROLE_TOO_LOW') {
      return forbidden(guest, error, wordsTyped(form))
    }
    if (error instanceof WebError && error.code === 'BLOG_SIGNED_OUT') {
      return instead.signedOut(error)
    }
    if (instead.away !== undefined && isStoreAway(error)) {
      logFailure(web, c, error)
      return instead.away()
    }
    const isTooLarge = error instanceof WebError && error.code === 'BLOG_BODY_TOO_LARGE'
    const typed = isTooLarge ? '' : wordsTyped(form)
    if (typed === '') throw error
    logFailure(web, c, error)
    return web.pages.once(c, errorPage(web, error, <NotSaved typed={typed} />))
  }
}

/** Runs a handler and returns its errors as JSON. Our scripts preserve the user's input themselves. */
async function answerScript(
  { web, c, locale: speech }: GuestContext,
  work: () => Promise<Response>,
): Promise<Response> {
  try {
    return await work()
  } catch (error) {
    logFailure(web, c, error)
    return problemResponse(error, problemWords(speech, error))
  }
}

function problemWords(speech: AdminSpeech, error: unknown): Parameters<typeof problemResponse>[1] {
  if (speech.isEnglish) return {}
  const { code, title } = describeError(error).problem
  const titles: Readonly<Record<string, string>> = speech.admin.problems
  const isCoded = error instanceof WebError || error instanceof OperationError
  return {
    title: titles[code] ?? title,
    ...(isCoded && error.fault !== undefined ? { detail: reasonWords(speech, error) } : {}),
    ...(error instanceof InvalidInputError
      ? {
          errors: error.issues.map((issue) => ({
            field: issue.field,
            message: reasonWords(speech, issue),
          })),
        }
      : {}),
  }
}

function show(guest: GuestContext, work: () => Promise<Response>): Promise<Response> {
  return answerBrowser(guest, work, {
    signedOut: ({ headers }) => guest.c.redirect(headers['location'] ?? loginPath('/admin'), 303),
  })
}

async function take(
  guest: GuestContext,
  route: AdminRoute,
  post: Handler<AdminFormContext>,
): Promise<Response> {
  const { c } = guest
  const read = (): Promise<URLSearchParams> =>
    readFields(c, route.formBytesMax ?? limits.formBytesMax)
  const carryOut = async (form: URLSearchParams): Promise<Response> =>
    post({ ...(await visitOf(guest, route)), form, field: (name) => form.get(name)?.trim() ?? '' })
  if (isAskedByScript(c)) return answerScript(guest, async () => carryOut(await read()))
  const form = await read()
  const instead = {
    signedOut: () => signedOutAgain(guest, form),
    away: () => awayAgain(guest, form),
  }
  return answerBrowser(guest, () => carryOut(form), instead, form)
}

/** Rejected files cannot be preserved in a form, so the user or the script has to send them again. */
function receive(
  guest: GuestContext,
  route: AdminRoute,
  upload: Handler<AdminContext>,
): Promise<Response> {
  const { c } = guest
  const work = async (): Promise<Response> => {
    // defence: rights-before-files
    return upload(await visitOf(guest, route))
  }
  if (isAskedByScript(c)) return answerScript(guest, work)
  return answerBrowser(guest, work, {
    signedOut: () => filesAgain(guest, true),
    away: () => filesAgain(guest, false),
  })
}
