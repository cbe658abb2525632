/** `/admin/sites`: adds and removes additional sites. Available only on the primary site. */

import type { Child } from 'hono/jsx'

import type { OtherSite } from '../../../../store/blog/blog.ts'
import { secretUrlHeaders } from '../../request/security.ts'
import { useAdminMessages } from '../../i18n/locale.ts'
import { fill } from '../../i18n/messages.ts'
import { Form } from '../../pages/form.tsx'
import { adminPage, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import {
  toFieldErrors,
  Field,
  createFieldProps,
  Submit,
  ButtonForm,
  type FormErrors,
  Hidden,
} from '../common/field.tsx'
import { Notice, CopyableValue } from '../common/components.tsx'
import { readDisplayedVersion } from '../common/displayed-version.ts'

export const path = '/admin/sites'

interface FormState extends FormErrors {
  /** The site that was just added, with an invitation link if it has no account yet. */
  readonly added?: { readonly site: OtherSite; readonly invitation: string | undefined }
  readonly submitted?: OtherSite
}

export async function show(context: AdminContext, outcome: FormState = {}): Promise<Response> {
  const { web, c, locale } = context
  const { menu, sites: messages } = locale.admin
  const displayedVersion = await web.blog.otherSites.version()
  const others = await web.blog.otherSites.list()
  const isDone = c.req.method === 'GET' && c.req.query('done') === 'remove'
  const fieldProps = createFieldProps(outcome.submitted ?? { name: '', url: '' }, outcome.errors)
  const hasSecret = outcome.added?.invitation !== undefined
  return adminPage(context, {
    title: menu.sites.label,
    status: outcome.errors === undefined && outcome.formError === undefined ? 200 : 422,
    headers: hasSecret ? secretUrlHeaders : undefined,
    script: hasSecret ? web.assets.copyScript.path : undefined,
    children: (
      <>
        {isDone ? <Notice>{messages.removed}</Notice> : null}
        <Notice isBad>{outcome.formError}</Notice>
        {outcome.added === undefined ? null : <Added {...outcome.added} />}
        <p>{messages.intro}</p>
        {others.length === 0 ? <p class="empty">{messages.none}</p> : <List others={others} />}
        <Form action={path} class="narrow">
          <h2>{messages.add}</h2>
          <Hidden seen={displayedVersion} />
          <Field
            {...fieldProps('name')}
            label={messages.name}
            hint={messages.nameHint}
            isRequired
          />
          <Field
            {...fieldProps('url')}
            label={messages.url}
            type="url"
            hint={messages.urlHint}
            isRequired
          />
          <Submit label={messages.addButton} does="add" />
        </Form>
      </>
    ),
  })
}

function Added({ site, invitation }: NonNullable<FormState['added']>): Child {
  const { name, url } = site
  const messages = useAdminMessages().sites
  if (invitation === undefined) return <Notice>{fill(messages.added, { name, url })}</Notice>
  return (
    <CopyableValue id="made" value={invitation} label={fill(messages.addedNew, { name, url })} />
  )
}

function List({ others }: { others: readonly OtherSite[] }): Child {
  const messages = useAdminMessages().sites
  return (
    <>
      <ul class="sessions">
        {others.map(({ name, url }) => (
          <li>
            <p>
              <strong>{name}</strong>{' '}
              <small>
                <a href={url}>{url}</a>
              </small>
            </p>
            <ButtonForm
              action={path}
              fields={{ name }}
              name="do"
              value="remove"
              aria-label={fill(messages.removeAriaLabel, { name })}
              label={messages.remove}
            />
          </li>
        ))}
      </ul>
      <p class="hint">{messages.hint}</p>
    </>
  )
}

export async function submit(context: AdminFormContext): Promise<Response> {
  const { web, c, field, signedIn, locale } = context
  const { otherSites: others } = web.blog
  const by = signedIn.name
  if (field('do') === 'remove') {
    if (!(await others.remove(field('name'), by))) {
      return show(context, { formError: locale.admin.sites.notFound })
    }
    await web.sites?.refresh()
    return c.redirect(`${path}?done=remove`, 303)
  }
  const submitted = { name: field('name'), url: withScheme(field('url'), web.links.publicUrl) }
  try {
    const site = await others.add(submitted, by, web.links.publicUrl, {
      seen: readDisplayedVersion(context.form),
    })
    await web.sites?.refresh()
    const invitation = await web.sites?.invite(site, by, by)
    return await show(context, { added: { site, invitation } })
  } catch (error) {
    return show(context, { submitted, errors: toFieldErrors(error, context.locale) })
  }
}

/**
 * Adds a missing scheme.
 * @param first - the primary site's URL, whose scheme is used.
 */
function withScheme(submitted: string, first: string): string {
  return submitted === '' || submitted.includes('://')
    ? submitted
    : `${new URL(first).protocol}//${submitted}`
}
