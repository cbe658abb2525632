/**
 * The IndieAuth server: issues access tokens to apps and identifies users to other sites.
 *
 *     app ─▶ /indieauth/authorize ─▶ consent (`admin/apps`) ─▶ code ─▶ app ─▶ /indieauth/token ─▶ token
 *
 * Source: IndieAuth, living standard of 11 July 2024, §4.1.1, §5.3, §7; RFC 7636 §4.6; RFC 7009.
 */

import { createHash, createHmac } from 'node:crypto'

import { limits } from '../../../../common/limits.ts'
import type { AuthorView } from '../../../../store/blog/blog.ts'
import { allGrants, getIssuer, verifyCode } from '../../admin/apps/authorization.ts'
import { appPaths } from '../../urls/links.ts'
import type { AppContext } from '../../context/app-context.ts'
import { readForm } from '../../request/read-body.ts'
import { AppError, reply, withJsonErrors, type Handler } from '../common/app-error.ts'
import { requireToken, getGrants } from '../common/permissions.ts'
import { bearerToken } from '../../request/headers.ts'

type Form = ReadonlyMap<string, string>

export function metadata(web: AppContext): Response {
  const { links } = web
  return reply({
    issuer: getIssuer(web),
    authorization_endpoint: links.absolute(appPaths.authorize),
    token_endpoint: links.absolute(appPaths.token),
    token_endpoint_auth_methods_supported: ['none'],
    revocation_endpoint: links.absolute(appPaths.revoke),
    revocation_endpoint_auth_methods_supported: ['none'],
    scopes_supported: allGrants,
    response_types_supported: ['code'],
    grant_types_supported: ['authorization_code'],
    code_challenge_methods_supported: ['S256'],
    authorization_response_iss_parameter_supported: true,
  })
}

/** Other sites use this URL as the user's identity, so only administrators get the blog's root URL. */
function profileUrl({ links }: AppContext, account: AuthorView | undefined): string {
  const isBlog = account === undefined || account.role === 'admin'
  return links.absolute(isBlog ? '/' : `/?account=${encodeURIComponent(account.name)}`)
}

/**
 * Redeems a code.
 * @param isForToken - if false, it returns only the profile URL.
 */
async function redeem(web: AppContext, form: Form, isForToken: boolean): Promise<Response> {
  if ((form.get('grant_type') ?? 'authorization_code') !== 'authorization_code') {
    throw new AppError('unsupported_grant_type', 'grant_type must be authorization_code.')
  }
  const invalidGrant = (reason: string): AppError =>
    new AppError('invalid_grant', `${reason} Sign in again.`)
  const text = form.get('code') ?? ''
  const code = verifyCode(web, text)
  if (code === undefined) throw invalidGrant('The code is invalid or older than ten minutes.')
  if (code.client !== form.get('client_id') || code.redirect !== form.get('redirect_uri')) {
    throw invalidGrant('The code is for another client_id or redirect_uri.')
  }
  const verifier = form.get('code_verifier') ?? ''
  const challenge = verifier && createHash('sha256').update(verifier).digest('base64url')
  if (challenge !== code.challenge)
    throw invalidGrant('code_verifier does not match code_challenge.')
  if (isForToken && code.grants.length === 0) throw invalidGrant('The code has no scope.')
  const { apps } = web.blog
  const account = await apps.accountOf(code)
  const secret = createHmac('sha256', web.config.secret)
    .update(`app token ${text}`)
    .digest('base64url')
  if (account === undefined) {
    // The account may only be stale, and reusing the code must still revoke its token. No name is stored, because
    // the account may also have been erased.
    await apps.consume({ ...code, name: '' }, code, secret)
    throw invalidGrant('The account has changed.')
  }
  const me = profileUrl(web, account)
  if (isForToken) {
    const granted = await apps.grant(account, code, secret)
    const scope = code.grants.join(' ')
    if (granted) return reply({ access_token: granted.token, token_type: 'Bearer', scope, me })
  } else if (await apps.consume(account, code, secret)) return reply({ me })
  throw invalidGrant('The code was already used, so its token has been revoked.')
}

/** An invalid token gets the same response as a valid one (RFC 7009 §2.2). */
async function revokeToken({ blog }: AppContext, form: Form): Promise<Response> {
  await blog.apps.revokeToken(form.get('token') ?? '')
  return reply({})
}

export const redeemForProfile: Handler = withJsonErrors(async (web, c) =>
  redeem(web, await readForm(c, limits.formBytesMax), false),
)

export const redeemForToken: Handler = withJsonErrors(async (web, c) => {
  const form = await readForm(c, limits.formBytesMax)
  // Older apps revoke tokens here instead of at the revocation endpoint.
  return form.get('action') === 'revoke' ? revokeToken(web, form) : redeem(web, form, true)
})

export const revoke: Handler = withJsonErrors(async (web, c) =>
  revokeToken(web, await readForm(c, limits.formBytesMax)),
)

/** Token verification for older apps (W3C Note "IndieAuth", 2018, §6.3.4). */
export const describeToken: Handler = withJsonErrors(async (web, c) => {
  const holder = await requireToken(web, bearerToken(c.req.raw.headers))
  const { app, name } = holder
  const scope = getGrants(holder).join(' ')
  return reply({ me: profileUrl(web, app?.account), client_id: app?.client ?? name, scope })
})
