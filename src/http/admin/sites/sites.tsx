/** `/admin/sites`: adds and removes additional sites. Available only on the primary site. */

import type { Child } from 'hono/jsx'

import type { OtherSite } from '../../../store/blog/blog.ts'
import { secretAddress } from '../../request/security.ts'
import { useAdminWords } from '../../words/speech.ts'
import { fill } from '../../words/words.ts'
import { adminPage, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import { faultsOf, Field, fieldsIn, Submit, ButtonForm, type Objections } from '../common/field.tsx'
import { Notice, ToCopy } from '../common/parts.tsx'

export const path = '/admin/sites'

interface FormOutcome extends Objections {
  /** The site that was just added, with an invitation link if it has no account yet. */
  readonly added?: { readonly site: OtherSite; readonly invitation: string | undefined }
  readonly typed?: OtherSite
}

export async function show(visit: AdminContext, outcome: FormOutcome = {}): Promise<Response> {
  const { web, c, locale } = visit
  const { menu, sites: words } = locale.admin
  const others = await web.blog.others.list()
  const isDone = c.req.method === 'GET' && c.req.query('done') === 'remove'
  const fieldOf = fieldsIn(outcome.typed ?? { name: '', url: '' }, outcome.errors)
  const hasSecret = outcome.added?.invitation !== undefined
  return adminPage(visit, {
    title: menu.sites.label,
    status: outcome.errors === undefined && outcome.refusal === undefined ? 200 : 422,
    headers: hasSecret ? secretAddress : undefined,
    script: hasSecret ? web.assets.copyScript.path : undefined,
    children: (
      <>
        {isDone ? <Notice>{words.removed}</Notice> : null}
        <Notice isBad>{outcome.refusal}</Notice>
        {outcome.added === undefined ? null : <Added {...outcome.added} />}
        <p>{words.what}</p>
        {others.length === 0 ? <p class="empty">{words.none}</p> : <List others={others} />}
        <form method="post" action={path} class="narrow">
          <h2>{words.add}</h2>
          <Field {...fieldOf('name')} label={words.name} hint={words.nameHint} isRequired />
          <Field
            {...fieldOf('url')}
            label={words.address}
            type="url"
            hint={words.addressHint}
            isRequired
          />
          <Submit label={words.addIt} does="add" />
        </form>
      </>
    ),
  })
}

function Added({ site, invitation }: NonNullable<FormOutcome['added']>): Child {
  const { name, url } = site
  const words = useAdminWords().sites
  if (invitation === undefined) return <Notice>{fill(words.added, { name, url })}</Notice>
  return <ToCopy id="made" value={invitation} label={fill(words.addedNew, { name, url })} />
}

function List({ others }: { others: readonly OtherSite[] }): Child {
  const words = useAdminWords().sites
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
              aria-label={fill(words.removeWhich, { name })}
              label={words.remove}
            />
          </li>
        ))}
      </ul>
      <p class="hint">{words.hint}</p>
    </>
  )
}

export async function act(visit: AdminFormContext): Promise<Response> {
  const { web, c, field, signedIn, locale } = visit
  const { others } = web.blog
  const by = signedIn.name
  if (field('do') === 'remove') {
    if (!(await others.remove(field('name'), by))) {
      return show(visit, { refusal: locale.admin.sites.gone })
    }
    await web.sites?.refresh()
    return c.redirect(`${path}?done=remove`, 303)
  }
  const typed = { name: field('name'), url: webAddressOf(field('url'), web.links.publicUrl) }
  try {
    const site = await others.add(typed, by, web.links.publicUrl)
    await web.sites?.refresh()
    const invitation = await web.sites?.invite(site, by, by)
    return await show(visit, { added: { site, invitation } })
  } catch (error) {
    return show(visit, { typed, errors: faultsOf(error, visit.locale) })
  }
}

/** Adds a missing scheme. @param first - the primary site's URL, whose scheme is used. */
function webAddressOf(typed: string, first: string): string {
  return typed === '' || typed.includes('://') ? typed : `${new URL(first).protocol}//${typed}`
}
