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

import { hasRole } from '../../../common/blog/roles.ts'
import { InvalidInputError, OperationError } from '../../../common/errors.ts'
import { limits } from '../../../common/limits.ts'
import type { AppContext } from '../context/app-context.ts'
import { errorPage, UnsavedText } from '../pages/error-pages.tsx'
import { extendTimeout, type Env } from '../request/env.ts'
import {
  WebError,
  describeError,
  isStoreOutage,
  problemResponse,
  logFailure,
} from '../request/problem.ts'
import { readFields } from '../request/read-body.ts'
import { checkSameSite } from '../request/security.ts'
import { localiseReason, type AdminLocale } from '../i18n/locale.ts'
import {
  storeUnavailablePage,
  reselectFilesPage,
  forbiddenPage,
  signedOutPage,
  extractSubmittedText,
} from './resubmit.tsx'
import {
  negotiateLocale,
  wantsJson,
  type AdminContext,
  type GuestContext,
  type AdminFormContext,
} from './common/admin-page.tsx'
import { restrictToDrafts } from './common/contributor.ts'
import { createLoginLimit } from './common/login-limit.ts'
import { createMethodCheck } from '../request/method-check.ts'
import { loginPath } from './common/paths.ts'
import { sessionToken, requireRole } from './common/signed-in.ts'
import { createSubscriberCount } from './common/subscriber-count.ts'
import { createIdentify } from './login/password-login.ts'
import { showLogin, signIn, signOut, forgottenPath } from './login/login.tsx'
import { showSetup, submitSetup } from './login/setup.tsx'
import { forgottenPage, createResetHandler } from './users/password-reset.tsx'
import { showJoin, join } from './users/join.tsx'
import { type AdminRoute, adminRoutes } from './routes.ts'
import { joinPath, resetPath } from './users/invitation.ts'

export function routeAdmin(app: Hono<Env>, web: AppContext): void {
  app.use('/admin/*', async (c, next) => {
    const { headers } = c.req.raw
    if (c.req.method !== 'GET' && c.req.method !== 'HEAD') {
      const withRights = sessionToken(headers) !== undefined
      // defence: admin-csrf
      checkSameSite(headers, web.links, { withRights })
      await web.layoutCache.ensureSettings()
    }
    await web.layoutCache.load()
    await next()
    // defence: admin-in-proxies
    c.res.headers.set('cache-control', 'private, no-store')
  })
  const logins = createLoginLimit(web)
  const identify = createIdentify(web)
  const subscriberCount = createSubscriberCount(web)
  // Created on first use, when all routes are registered.
  let methodCheck: GuestContext['allowedMethods'] | undefined
  const allowedMethods = (path: string) => (methodCheck ??= createMethodCheck(app))(path)
  const route = (
    method: 'get' | 'post',
    path: string,
    handle: (context: GuestContext) => Reply,
  ): void => {
    app[method](path, async (c) =>
      handle({
        web,
        c,
        logins,
        subscriberCount,
        allowedMethods,
        locale: await negotiateLocale(web, c),
      }),
    )
  }
  route('get', '/admin/login', showLogin)
  route('post', '/admin/login', (context) => signIn(context, identify))
  route('post', '/admin/logout', signOut)
  route('get', '/admin/setup', showSetup)
  route('post', '/admin/setup', submitSetup)
  for (const path of [joinPath, resetPath] as const) {
    route('get', path, (context) => showJoin(context, path))
    route('post', path, (context) => join(context, path))
  }
  route('get', forgottenPath, forgottenPage)
  route('post', forgottenPath, createResetHandler(web))
  for (const page of routesForSite(web)) {
    const { path, get, post, upload } = page
    if (get)
      route('get', path, (context) =>
        handleGet(context, async () => get(await authorize(context, page))),
      )
    if (post) route('post', path, (context) => handleForm(context, page, post))
    if (upload) route('post', path, (context) => handleUpload(context, page, upload))
  }
}

const routesForSite = ({ isAdditionalSite }: AppContext): readonly AdminRoute[] =>
  adminRoutes.filter(({ isFirstOnly = false }) => !(isFirstOnly && isAdditionalSite))

async function authorize(context: GuestContext, route: AdminRoute): Promise<AdminContext> {
  const { web, c } = context
  const signedIn = await requireRole(web, c, route.role)
  if (route.upload !== undefined) extendTimeout(c.env, 'upload')
  if (route.isSlow === true) extendTimeout(c.env, 'response')
  const menu = routesForSite(web).flatMap(({ path, menu: name, role, under, isOffered }) =>
    name !== undefined && hasRole(signedIn.role, role) && isOffered?.(web) !== false
      ? [{ path, name, under }]
      : [],
  )
  const permitted =
    signedIn.role === 'contributor'
      ? { ...web, blog: { ...web.blog, posts: restrictToDrafts(web.blog.posts) } }
      : web
  return { ...context, web: permitted as AdminContext['web'], signedIn, menu }
}

type Handler<RequestContext> = (context: RequestContext) => Promise<Response>
type Reply = Response | Promise<Response>

/**
 * Runs a handler and renders its errors as HTML pages.
 *
 * @param fallbacks.signedOut - the response if there is no valid session.
 * @param fallbacks.unavailable - the response if the store is unavailable. Defaults to the error page.
 * @param form - the submitted form, whose text the error page preserves.
 */
async function withHtmlErrors(
  context: GuestContext,
  work: () => Promise<Response>,
  fallbacks: { readonly signedOut: (error: WebError) => Reply; readonly unavailable?: () => Reply },
  form = new URLSearchParams(),
): Promise<Response> {
  const { web, c } = context
  try {
    return await work()
  } catch (error) {
    if (error instanceof WebError && error.code === 'BLOG_ROLE_TOO_LOW') {
      return forbiddenPage(context, error, extractSubmittedText(form))
    }
    if (error instanceof WebError && error.code === 'BLOG_SIGNED_OUT') {
      return fallbacks.signedOut(error)
    }
    if (fallbacks.unavailable !== undefined && isStoreOutage(error)) {
      logFailure(web, c, error)
      return fallbacks.unavailable()
    }
    const isTooLarge = error instanceof WebError && error.code === 'BLOG_BODY_TOO_LARGE'
    const submittedText = isTooLarge ? '' : extractSubmittedText(form)
    if (submittedText === '') throw error
    logFailure(web, c, error)
    return web.pages.once(c, errorPage(web, error, <UnsavedText text={submittedText} />))
  }
}

/** Runs a handler and returns its errors as JSON. Our scripts preserve the user's input themselves. */
async function withJsonErrors(
  { web, c, locale }: GuestContext,
  work: () => Promise<Response>,
): Promise<Response> {
  try {
    return await work()
  } catch (error) {
    logFailure(web, c, error)
    return problemResponse(error, localizeProblem(locale, error))
  }
}

function localizeProblem(
  locale: AdminLocale,
  error: unknown,
): Parameters<typeof problemResponse>[1] {
  const errors = error instanceof InvalidInputError && {
    errors: error.issues.map((issue) => ({
      field: issue.field,
      message: localiseReason(locale, issue),
    })),
  }
  if (locale.isEnglish) return { ...errors }
  const { code, title } = describeError(error).problem
  const titles: Readonly<Record<string, string>> = locale.admin.problems
  const isCoded = error instanceof WebError || error instanceof OperationError
  return {
    title: titles[code] ?? title,
    ...(isCoded && error.fault !== undefined ? { detail: localiseReason(locale, error) } : {}),
    ...errors,
  }
}

function handleGet(context: GuestContext, work: () => Promise<Response>): Promise<Response> {
  return withHtmlErrors(context, work, {
    signedOut: ({ headers }) => context.c.redirect(headers['location'] ?? loginPath('/admin'), 303),
  })
}

async function handleForm(
  context: GuestContext,
  route: AdminRoute,
  post: Handler<AdminFormContext>,
): Promise<Response> {
  const { c } = context
  const read = (): Promise<URLSearchParams> =>
    readFields(c, route.formBytesMax ?? limits.formBytesMax)
  const submit = async (form: URLSearchParams): Promise<Response> =>
    post({
      ...(await authorize(context, route)),
      form,
      field: (name) => form.get(name)?.trim() ?? '',
    })
  if (wantsJson(c)) return withJsonErrors(context, async () => submit(await read()))
  const form = await read()
  const fallbacks = {
    signedOut: () => signedOutPage(context, form),
    unavailable: () => storeUnavailablePage(context, form),
  }
  return withHtmlErrors(context, () => submit(form), fallbacks, form)
}

/** Rejected files cannot be preserved in a form, so the user or the script has to send them again. */
function handleUpload(
  context: GuestContext,
  route: AdminRoute,
  upload: Handler<AdminContext>,
): Promise<Response> {
  const { c } = context
  const work = async (): Promise<Response> => {
    // defence: authorise-before-upload
    return upload(await authorize(context, route))
  }
  if (wantsJson(c)) return withJsonErrors(context, work)
  return withHtmlErrors(context, work, {
    signedOut: () => reselectFilesPage(context, true),
    unavailable: () => reselectFilesPage(context, false),
  })
}
