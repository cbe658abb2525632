/**
 * `/admin/join?key=` and `/admin/reset?key=`: sets a password from an invitation or reset link, and signs the user in.
 */

import { InvalidInputError } from '../../../kernel/errors.ts'
import { limits } from '../../../kernel/limits.ts'
import type { AuthorView } from '../../../store/blog/blog.ts'
import { isStoreAway, logFailure } from '../../request/problem.ts'
import { readForm } from '../../request/read-body.ts'
import { secretAddress } from '../../request/security.ts'
import { fill, fillWith } from '../../words/words.ts'
import { accountPath } from '../common/addresses.ts'
import { barePage, type GuestContext } from '../common/admin-page.tsx'
import { faultsOf, Field, NewPassword, Submit, type Objections } from '../common/field.tsx'
import { Notice, linkTo } from '../common/parts.tsx'
import { enter, forgottenPath } from '../login/login.tsx'
import { invited, joinPath, resetPath, type LinkPath } from './invitation.ts'

export async function showJoin(guest: GuestContext, path: LinkPath): Promise<Response> {
  const { web, c } = guest
  const key = c.req.query('key') ?? ''
  const account = await invited(web, path, key)
  return account === 'dead' ? deadPage(guest, path) : joinPage(guest, { path, key, account })
}

function deadPage(guest: GuestContext, path: LinkPath): Promise<Response> {
  const { locale } = guest
  const { title, why, mend } = locale.admin.join.dead
  return barePage(guest, {
    title,
    status: 410,
    headers: secretAddress,
    children:
      path === resetPath ? (
        <p>{fillWith(locale.admin.forgotten.dead, { again: linkTo(forgottenPath) })}</p>
      ) : (
        <>
          <p>{fillWith(why, { signIn: linkTo('/admin/login') })}</p>
          <p>{mend}</p>
        </>
      ),
  })
}

interface JoinForm extends Objections {
  readonly path: LinkPath
  readonly key: string
  readonly account: AuthorView
  readonly displayName?: string
}

function joinPage(guest: GuestContext, form: JoinForm): Promise<Response> {
  const { path, key, account, errors = new Map<string, string>(), notice, status = 200 } = form
  const { join: words, account: ofAccount, login, forgotten } = guest.locale.admin
  return barePage(guest, {
    title: path === resetPath ? forgotten.title : fill(words.title, { name: account.displayName }),
    status,
    headers: secretAddress,
    children: (
      <form class="narrow" method="post" action={path}>
        <Notice isBad>{notice}</Notice>
        <p>{fillWith(words.what, { name: <strong>{account.name}</strong> })}</p>
        <input type="hidden" name="key" value={key} />
        {/* For password managers. */}
        <input type="hidden" name="username" value={account.name} autocomplete="username" />
        {path === resetPath ? null : (
          <Field
            name="displayName"
            label={ofAccount.displayName}
            value={form.displayName ?? account.displayName}
            error={errors.get('displayName')}
            isFirst={errors.has('displayName')}
            autocomplete="name"
          />
        )}
        <NewPassword label={login.password} errors={errors} />
        <Submit label={login.signIn} />
      </form>
    ),
  })
}

export async function join(guest: GuestContext, path: LinkPath): Promise<Response> {
  const { web, c, locale } = guest
  const form = await readForm(c, limits.loginFormBytesMax)
  const field = (name: string): string => form.get(name) ?? ''
  const key = field('key')
  const displayName = field('displayName').trim()
  const account = await invited(web, path, key)
  if (account === 'dead') return deadPage(guest, path)
  const again = { path, key, account, displayName }
  if (field('password') !== field('again')) {
    const { passwordsDiffer } = locale.admin.faults
    const errors = new Map([['again', passwordsDiffer]])
    return joinPage(guest, { ...again, errors, status: 422 })
  }
  try {
    const { authors } = web.blog
    // Set the password last, because doing so invalidates the link.
    if (path === joinPath) await authors.change(account.name, { displayName }, account.name)
    const ready = await authors.setPassword(account.name, field('password'), account.name)
    if (ready === undefined) return await deadPage(guest, path)
    // After a reset, the account page lets the owner spot passkeys that someone else added.
    const next = path === resetPath ? `${accountPath}?done=password` : '/admin'
    return await enter(guest, ready, { next })
  } catch (error) {
    if (error instanceof InvalidInputError) {
      return joinPage(guest, { ...again, errors: faultsOf(error, locale), status: 422 })
    }
    if (!isStoreAway(error)) throw error
    logFailure(web, c, error)
    const notice = locale.admin.join.away
    return joinPage(guest, { ...again, notice, status: 503 })
  }
}
