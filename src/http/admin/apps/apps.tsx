/** `/admin/apps`: the OAuth consent page, the user's authorised apps, and manual tokens for apps without IndieAuth. */

import { limits } from '../../../kernel/limits.ts'
import { oneLine } from '../../../kernel/text.ts'
import type { TokenView } from '../../../store/blog/blog.ts'
import { appPaths } from '../../urls/links.ts'
import { fillWith, fill } from '../../words/words.ts'
import { adminPage, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import { Field, Submit, Button, Hidden } from '../common/field.tsx'
import { Notice } from '../common/parts.tsx'
import { TokenList, TokenToCopy } from '../people/tokens.tsx'
import { allGrants, codeFor, issuerOf, readRequest } from './authorization.ts'
import { contentSecurityPolicy } from '../../request/security.ts'

const path = appPaths.consent

async function ownTokens({ web, signedIn }: AdminContext): Promise<readonly TokenView[]> {
  const tokens = await web.blog.tokens.list()
  return tokens.filter(({ app, name }) => app !== undefined && name === signedIn.name)
}

async function show(
  visit: AdminContext,
  created?: { readonly name: string; readonly token: string },
): Promise<Response> {
  const { web, c, locale } = visit
  const { apps, menu, tokens: words } = locale.admin
  const tokens = await ownTokens(visit)
  return adminPage(visit, {
    title: menu.apps.label,
    script: created && web.assets.copyScript.path,
    children: (
      <>
        {c.req.query('done') === 'end' ? <Notice>{words.revoked}</Notice> : null}
        {created && <TokenToCopy {...created} />}
        <p>{fillWith(apps.what, { address: <code>{web.links.absolute('/')}</code> })}</p>
        <TokenList tokens={tokens} action={path} />
        <form method="post" action={path} class="narrow">
          <h2>{words.create}</h2>
          <Field name="name" label={words.name} hint={apps.tokenHint} isRequired />
          <Submit label={words.createIt} does="create" />
        </form>
      </>
    ),
  })
}

export async function act(visit: AdminFormContext): Promise<Response> {
  const { web, c, form, signedIn } = visit
  if (form.has('client_id')) return answerApp(visit)
  if (form.get('do') === 'end') {
    const token = (await ownTokens(visit)).find(({ id }) => id === form.get('id'))
    if (token !== undefined) await web.blog.tokens.end(token.id)
    return c.redirect(token === undefined ? path : `${path}?done=end`, 303)
  }
  const client = oneLine((form.get('name') ?? '').slice(0, limits.authorCharsMax))
  if (client === '') return c.redirect(path, 303)
  const granted = await web.blog.apps.grant(signedIn.account, { client, grants: allGrants })
  return show(visit, granted && { name: client, token: granted.token })
}

export function get(visit: AdminContext): Promise<Response> {
  const { searchParams } = new URL(visit.c.req.url)
  return searchParams.has('client_id') ? askConsent(visit, searchParams) : show(visit)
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
function refuse(visit: AdminContext, parameter: string): Promise<Response> {
  const { menu, apps } = visit.locale.admin
  const children = <Notice isBad>{fill(apps.wrong, { parameter })}</Notice>
  return adminPage(visit, { title: menu.apps.label, status: 400, children })
}

function askConsent(visit: AdminContext, fields: URLSearchParams): Promise<Response> {
  const request = readRequest(fields)
  if (typeof request === 'string') return refuse(visit, request)
  const words = visit.locale.admin.apps
  // `URL` converts hosts to Punycode, which prevents homograph spoofing.
  const [client, redirect] = [new URL(request.client), new URL(request.redirect)]
  const name = <strong>{visit.signedIn.name}</strong>
  return adminPage(visit, {
    title: fill(words.question, { app: client.host }),
    headers: { 'content-security-policy': policy },
    children: (
      <form method="post" action={appPaths.consent} class="narrow">
        <Hidden
          {...Object.fromEntries(
            requestFields.map((name) => [name, fields.get(name) ?? undefined]),
          )}
        />
        <p>{fillWith(words.asks, { app: <code>{client.href}</code>, name })}</p>
        {redirect.origin === client.origin ? null : (
          <Notice isBad>
            {fillWith(words.elsewhere, { address: <code>{redirect.href}</code> })}
          </Notice>
        )}
        {request.grants.length === 0 ? null : (
          <fieldset>
            <legend>{words.may}</legend>
            {request.grants.map((grant) => (
              <p>
                <label>
                  <input type="checkbox" name="scope[]" value={grant} checked />{' '}
                  {words.grants[grant]}
                </label>
              </p>
            ))}
          </fieldset>
        )}
        <p>
          <Button class="strong" name="do" value="allow" label={words.allow} />{' '}
          <Button name="do" value="deny" label={words.deny} />
        </p>
      </form>
    ),
  })
}

async function answerApp(visit: AdminFormContext): Promise<Response> {
  const { web, c, form, signedIn } = visit
  const request = readRequest(form)
  if (typeof request === 'string') return refuse(visit, request)
  const answer = new URLSearchParams({
    ...(form.get('do') === 'allow'
      ? { code: codeFor(web, request, signedIn.account) }
      : { error: 'access_denied' }),
    ...(request.state === null ? {} : { state: request.state }),
    iss: issuerOf(web),
  })
  const back = new URL(request.redirect)
  back.search = [back.search.slice(1), answer.toString()].filter(Boolean).join('&')
  return c.redirect(back.href, 303)
}
