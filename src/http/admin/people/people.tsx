/**
 * `/admin/people`: manages accounts and roles.
 *
 * Administrators cannot change or close their own account here, so that one always remains.
 */

import type { Child } from 'hono/jsx'

import { parseUrl } from '../../../kernel/text.ts'
import type { AuthorView, Role } from '../../../store/blog/blog.ts'
import { useDates, useAdminWords } from '../../words/speech.ts'
import { secretAddress } from '../../request/security.ts'
import { fill, fillWith, type AdminWords } from '../../words/words.ts'
import { AccountField, nameFaults, newAccount, type TypedNames } from '../common/account-names.tsx'
import { withQuery } from '../common/addresses.ts'
import { adminPage, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import {
  Button,
  Field,
  fieldsIn,
  Options,
  Select,
  Submit,
  ButtonForm,
  type Objections,
} from '../common/field.tsx'
import { Notice, ToCopy, linkTo } from '../common/parts.tsx'
import { invitationFor } from './invitation.ts'

export const path = '/admin/people'

interface FormOutcome extends Objections {
  /** An invitation link, which is shown only once. */
  readonly link?: {
    readonly to: AuthorView
    readonly address: string
    /** The request's origin, if it differs from the link's. */
    readonly here?: string
  }
  readonly typed?: TypedNames & { readonly role: string }
}

const roles: readonly Role[] = ['author', 'editor', 'admin']

/** The options of the role selector. Must be called during rendering. */
const rolesToChoose = (): readonly (readonly [Role, string])[] => {
  const words = useAdminWords().accounts.roles
  return roles.map((role) => [role, words[role]])
}

/** @param done - the unvalidated `?done=` parameter. */
function doneWords(
  { accounts, roles: names }: AdminWords,
  done: string,
  account: AuthorView,
): string | undefined {
  const notices: Readonly<Record<string, string>> = accounts.notices
  const notice = notices[done]
  const { displayName: name, role } = account
  return notice && fill(notice, { name, role: role === 'none' ? role : names[role] })
}

function Link({ to, address, here }: NonNullable<FormOutcome['link']>): Child {
  const words = useAdminWords().accounts
  const name = to.displayName
  return (
    <ToCopy id="link" value={address} label={fill(words.link, { name, account: to.name })}>
      {here === undefined ? null : (
        <p class="hint">
          {fillWith(words.elsewhere, {
            here,
            there: new URL(address).origin,
            name,
            setting: <code>RINGPOST_URL={here}</code>,
          })}
        </p>
      )}
    </ToCopy>
  )
}

function Person({ account, isOwn }: { account: AuthorView; isOwn: boolean }): Child {
  const { name, displayName, role, createdAt, hasPassword, setAside } = account
  const { accounts: words, roles: roleNames } = useAdminWords()
  const state = role === 'none' ? 'closed' : hasPassword ? 'active' : 'invited'
  return (
    <li>
      <h2>{displayName}</h2>
      <p class="facts">
        {fillWith(words.facts[state], {
          name: <strong>{name}</strong>,
          role: role === 'none' ? role : roleNames[role],
          time: useDates().commentDate(createdAt),
        })}
      </p>
      {setAside.length === 0 ? null : <p class="error">{fill(words.setAside, { name })}</p>}
      {isOwn ? (
        <p>{fillWith(words.isYou, { account: linkTo('/admin/account') })}</p>
      ) : role === 'none' ? (
        <p class="hint">{words.reopen}</p>
      ) : (
        <Changes account={account} role={role} />
      )}
    </li>
  )
}

function Changes({ account, role }: { account: AuthorView; role: Role }): Child {
  const { name, displayName, hasPassword } = account
  const id = `role-${name}`
  const words = useAdminWords().accounts
  const button = (what: string, label: string, isDanger = false): Child => (
    <ButtonForm
      action={path}
      fields={{ name }}
      name="do"
      value={what}
      class={isDanger ? 'danger' : undefined}
      aria-label={`${label}: ${displayName}`}
      label={label}
    />
  )
  return (
    <details>
      <summary>
        {words.change}
        <span class="unseen"> {displayName}</span>
      </summary>
      <form method="post" action={path} class="acts">
        <input type="hidden" name="name" value={name} />
        <label for={id}>{words.role}</label>
        <select id={id} name="role">
          <Options of={rolesToChoose()} chosen={role} />
        </select>
        <Button name="do" value="role" label={words.changeRole} />
      </form>
      <div class="acts">
        {button('link', hasPassword ? words.newPassword : words.newLink)}
        {button('end', words.endSessions)}
        {button('close', words.close, true)}
      </div>
    </details>
  )
}

function Invite({ errors = new Map(), typed }: FormOutcome): Child {
  const fieldOf = fieldsIn({ name: typed?.name ?? '' }, errors)
  const { invite: words, role } = useAdminWords().accounts
  return (
    <form method="post" action={path} class="narrow">
      <h2>{words.title}</h2>
      <p class="hint">{words.what}</p>
      <Field
        {...fieldOf('name')}
        label={words.name}
        hint={words.nameHint}
        capitals="words"
        isRequired
      />
      {typed === undefined ? null : <AccountField typed={typed} errors={errors} />}
      <Select
        name="role"
        label={role}
        of={rolesToChoose()}
        chosen={typed?.role ?? 'author'}
        error={errors.get('role')}
      />
      <Submit label={words.do} does="invite" />
    </form>
  )
}

export async function show(visit: AdminContext, outcome: FormOutcome = {}): Promise<Response> {
  const { web, c, signedIn, locale } = visit
  const [accounts, { isSettled }] = await Promise.all([web.blog.authors.list(), web.blog.health()])
  const done = c.req.method === 'GET' ? (c.req.query('done') ?? '') : ''
  // Only the name of an existing account is shown.
  const changed = accounts.find(({ name }) => name === c.req.query('name'))
  return adminPage(visit, {
    title: locale.admin.menu.people.label,
    status: outcome.errors === undefined && outcome.refusal === undefined ? 200 : 422,
    headers: outcome.link && secretAddress,
    script: outcome.link && web.assets.copyScript.path,
    children: (
      <>
        <Notice>{changed && doneWords(locale.admin, done, changed)}</Notice>
        <Notice isBad>{outcome.refusal}</Notice>
        {outcome.link === undefined ? null : <Link {...outcome.link} />}
        {isSettled ? null : <p class="hint">{locale.admin.accounts.unsettled}</p>}
        <ul class="people">
          {accounts.map((account) => (
            <Person account={account} isOwn={account.name === signedIn.name} />
          ))}
        </ul>
        <Invite {...outcome} />
      </>
    ),
  })
}

function linkFor({ web, c }: AdminContext, to: AuthorView): NonNullable<FormOutcome['link']> {
  const here = c.req.header('origin') ?? ''
  const isElsewhere = parseUrl(here) !== undefined && here !== web.links.origin
  return { to, address: invitationFor(web, to), ...(isElsewhere ? { here } : {}) }
}

const isRole = (text: string): text is Role => roles.some((role) => role === text)

export async function act(visit: AdminFormContext): Promise<Response> {
  const { web, signedIn, field, locale } = visit
  const { authors, sessions } = web.blog
  const words = locale.admin.accounts

  const what = field('do')
  const name = field('name')
  const role = field('role')
  if (what === 'invite') return invite(visit, { name, account: field('account'), role })
  const account = await authors.read(name)
  if (account === undefined) return show(visit, { refusal: fill(words.noAccount, { name }) })
  if (account.name === signedIn.name) return show(visit, { refusal: words.ownAccount })
  const by = signedIn.name
  if (what === 'link') return show(visit, { link: linkFor(visit, account) })
  if (what === 'role' && isRole(role)) {
    // Closed accounts have no role form, so whoever submits one has not seen the account close.
    const changed = await authors.setRole(account.name, role, by, { reopen: false })
    if (changed?.role === 'none') return show(visit, { refusal: words.pageChanged })
  } else if (what === 'end') await sessions.endAll(account.name, by)
  else if (what === 'close') await authors.close(account.name, by)
  else return show(visit, { refusal: what === 'role' ? words.chooseRole : words.pageChanged })
  return visit.c.redirect(withQuery(path, { done: what, name: account.name }), 303)
}

/** Creates or reopens an account, and shows its invitation link. */
async function invite(
  visit: AdminFormContext,
  typed: TypedNames & { readonly role: string },
): Promise<Response> {
  const { web, signedIn, locale } = visit
  const { role } = typed
  if (!isRole(role)) {
    return show(visit, { typed, errors: new Map([['role', locale.admin.accounts.chooseRole]]) })
  }
  let account: AuthorView
  try {
    account = await web.blog.authors.add({ ...newAccount(typed), role }, signedIn.name)
  } catch (error) {
    return show(visit, { typed, errors: nameFaults(error, typed, locale) })
  }
  return show(visit, { link: linkFor(visit, account) })
}
