/** `/admin/apps`: the OAuth consent page, the user's authorised apps, and manual tokens for apps without IndieAuth. */

import { createHmac } from 'node:crypto'

import { limits } from '../../../../common/limits.ts'
import { oneLine } from '../../../../common/encoding/text.ts'
import type { TokenView } from '../../../../store/blog/blog.ts'
import { appPaths } from '../../urls/links.ts'
import { fillWith, fill } from '../../i18n/messages.ts'
import { adminPage, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import { Field, Submit, Button, Hidden } from '../common/field.tsx'
import { Notice } from '../common/components.tsx'
import { freshSecret, TokenList, TokenToCopy } from '../users/tokens.tsx'
import { allGrants, createCode, getIssuer, readRequest } from './authorization.ts'
import { contentSecurityPolicy } from '../../request/security.ts'
import { Form } from '../../pages/form.tsx'

const path = appPaths.consent

async function ownTokens({ web, signedIn }: AdminContext): Promise<readonly TokenView[]> {
  const tokens = await web.blog.tokens.list()
  return tokens.filter(({ app, name }) => app !== undefined && name === signedIn.name)
}

interface FormState {
  readonly created?: { readonly name: string; readonly token: string }
  readonly formError?: string
}

async function show(
  context: AdminContext,
  { created, formError }: FormState = {},
): Promise<Response> {
  const { web, c, locale } = context
  const { apps, menu, tokens: messages } = locale.admin
  const tokens = await ownTokens(context)
  return adminPage(context, {
    title: menu.apps.label,
    status: formError === undefined ? 200 : 422,
    script: created && web.assets.copyScript.path,
    children: (
      <>
        {c.req.query('done') === 'end' ? <Notice>{messages.revoked}</Notice> : null}
        <Notice isBad>{formError}</Notice>
        {created && <TokenToCopy {...created} />}
        <p>{fillWith(apps.intro, { address: <code>{web.links.absolute('/')}</code> })}</p>
        <TokenList tokens={tokens} action={path} />
        <Form action={path} class="narrow">
          <h2>{messages.create}</h2>
          <Hidden secret={freshSecret(context)} />
          <Field name="name" label={messages.name} hint={apps.tokenHint} isRequired />
          <Submit label={messages.createButton} does="create" />
        </Form>
      </>
    ),
  })
}

export async function submit(context: AdminFormContext): Promise<Response> {
  const { web, c, form, signedIn } = context
  if (form.has('client_id')) return redirectToApp(context)
  if (form.get('do') === 'end') {
    const isRevoked = await web.blog.apps.revoke(signedIn.name, form.get('id') ?? '')
    return c.redirect(isRevoked ? `${path}?done=end` : path, 303)
  }
  const client = oneLine((form.get('name') ?? '').slice(0, limits.authorCharsMax))
  if (client === '') return c.redirect(path, 303)
  const app = { client, grants: allGrants }
  const granted = await web.blog.apps.create(signedIn.account, app, deriveSecret(context, client))
  return granted === undefined
    ? show(context, { formError: context.locale.admin.tokens.alreadySubmitted })
    : show(context, { created: { name: client, token: granted.token } })
}

/** Submitting a form twice with the same name creates one token. */
function deriveSecret({ web, field, signedIn }: AdminFormContext, client: string): string {
  const seed = JSON.stringify(['manual app token', signedIn.sessionId, field('secret'), client])
  return createHmac('sha256', web.config.secret).update(seed).digest('base64url')
}

export function get(context: AdminContext): Promise<Response> {
  const { searchParams } = new URL(context.c.req.url)
  return searchParams.has('client_id') ? showConsent(context, searchParams) : show(context)
}

/** Browsers apply `form-action` to every redirect that follows a submission, including those by the app's server. */
const policy = contentSecurityPolicy({ scripts: [] }).replace("form-action 'self'; ", '')

const requestFields = [
  'client_id',
  'redirect_uri',
  'state',
  'code_challenge',
  'code_challenge_method',
]

/** Shows an error instead of redirecting, because the redirect URI of an invalid request cannot be trusted. */
function rejectRequest(context: AdminContext, parameter: string): Promise<Response> {
  const { menu, apps } = context.locale.admin
  const children = <Notice isBad>{fill(apps.invalidParameter, { parameter })}</Notice>
  return adminPage(context, { title: menu.apps.label, status: 400, children })
}

function showConsent(context: AdminContext, fields: URLSearchParams): Promise<Response> {
  const request = readRequest(fields)
  if (typeof request === 'string') return rejectRequest(context, request)
  const messages = context.locale.admin.apps
  // `URL` converts hosts to Punycode, which prevents homograph spoofing.
  const client = new URL(request.client)
  const redirect = new URL(request.redirect)
  const name = <strong>{context.signedIn.name}</strong>
  return adminPage(context, {
    title: fill(messages.consentTitle, { app: client.host }),
    headers: { 'content-security-policy': policy },
    children: (
      <Form action={appPaths.consent} class="narrow">
        <Hidden
          {...Object.fromEntries(
            requestFields.map((name) => [name, fields.get(name) ?? undefined]),
          )}
        />
        <p>{fillWith(messages.consentIntro, { app: <code>{client.href}</code>, name })}</p>
        {redirect.origin === client.origin ? null : (
          <Notice isBad>
            {fillWith(messages.redirectWarning, { address: <code>{redirect.href}</code> })}
          </Notice>
        )}
        {request.grants.length === 0 ? null : (
          <fieldset>
            <legend>{messages.permissions}</legend>
            {request.grants.map((grant) => (
              <p>
                <label>
                  <input type="checkbox" name="scope[]" value={grant} checked />{' '}
                  {messages.grants[grant]}
                </label>
              </p>
            ))}
          </fieldset>
        )}
        <p>
          <Button class="strong" name="do" value="allow" label={messages.allow} />{' '}
          <Button name="do" value="deny" label={messages.deny} />
        </p>
      </Form>
    ),
  })
}

async function redirectToApp(context: AdminFormContext): Promise<Response> {
  const { web, c, form, signedIn } = context
  const request = readRequest(form)
  if (typeof request === 'string') return rejectRequest(context, request)
  const params = new URLSearchParams({
    ...(form.get('do') === 'allow'
      ? { code: createCode(web, request, signedIn.account) }
      : { error: 'access_denied' }),
    ...(request.state === null ? {} : { state: request.state }),
    iss: getIssuer(web),
  })
  const redirectUrl = new URL(request.redirect)
  redirectUrl.search = [redirectUrl.search.slice(1), params.toString()].filter(Boolean).join('&')
  return c.redirect(redirectUrl.href, 303)
}
