/** `/admin/account`: the user's profile, password, passkeys and sessions. */

import type { Child } from 'hono/jsx'

import type { SessionView, Passkey } from '../../../store/blog/blog.ts'
import { useDates, useAdminWords, counted } from '../../words/speech.ts'
import { fill, fillWith } from '../../words/words.ts'
import { adminPage, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import { reaches } from '../common/signed-in.ts'
import {
  faultsOf,
  Field,
  fieldsIn,
  NewPassword,
  Submit,
  type Objections,
  OwnPassword,
  ButtonForm,
  type FieldErrors,
} from '../common/field.tsx'
import { Notice } from '../common/parts.tsx'
import { hasPasskeys, creationOptions, verifyCreation } from '../passkeys/webauthn.ts'
import { browserName } from './browser-name.ts'
import { enter } from './login.tsx'
import { accountPath } from '../common/addresses.ts'
import { PasskeyForm } from '../passkeys/passkey-form.tsx'

export const passwordPath = '/admin/account/password'
export const sessionsPath = '/admin/account/sessions'

interface RefusedForm extends Objections {
  readonly typed?: Readonly<Record<'displayName' | 'email' | 'url', string>>
}

/** The success message selected by `?done=`. */
function doneWords({ c, locale }: AdminContext): string | undefined {
  const {
    profileDone: profile,
    passwordDone: password,
    sessionDone: session,
  } = locale.admin.account
  const { added, removed } = locale.admin.passkeys
  const notices = new Map(Object.entries({ added, removed, profile, password, session }))
  return c.req.method === 'POST' ? undefined : notices.get(c.req.query('done') ?? '')
}

export async function show(visit: AdminContext, refused: RefusedForm = {}): Promise<Response> {
  const { web, signedIn, locale } = visit
  const { account } = signedIn
  const { errors = new Map<string, string>(), typed, status = 200 } = refused
  // The rest of the page is still useful if these reads fail.
  const [sessions, passkeys] = await Promise.all([
    web.blog.sessions.list(account).catch(() => undefined),
    web.blog.passkeys.of(account.name).catch(() => undefined),
  ])
  const { account: words, roles } = locale.admin
  const { displayName, email, url } = account
  const fieldOf = fieldsIn({ displayName, email, url, ...typed, current: '', old: '' }, errors)
  const getsCommentMail = web.config.sendsMail === true && reaches(signedIn.role, 'editor')
  return adminPage(visit, {
    title: words.title,
    status,
    children: (
      <>
        <Notice>{doneWords(visit)}</Notice>
        {errors.size === 0 ? null : <Notice isBad>{words.refused}</Notice>}
        <p>
          {fillWith(words.who, {
            name: <strong>{account.name}</strong>,
            role: <strong>{roles[signedIn.role]}</strong>,
          })}
        </p>
        <form method="post" action={accountPath}>
          <h2>{words.about}</h2>
          <Field {...fieldOf('displayName')} label={words.displayName} autocomplete="name" />
          <Field
            {...fieldOf('email')}
            label={words.email}
            hint={getsCommentMail ? words.emailHintTold : words.emailHint}
            type="email"
            autocomplete="email"
          />
          <Field
            {...fieldOf('current')}
            label={words.ownPassword}
            hint={words.ownPasswordHint}
            type="password"
            autocomplete="current-password"
          />
          <Field {...fieldOf('url')} label={words.url} type="url" autocomplete="url" />
          <Submit label={words.save} />
        </form>
        <form method="post" action={passwordPath}>
          <h2>{words.password}</h2>
          <p class="hint">{words.passwordWhat}</p>
          {/* For password managers. */}
          <input type="hidden" name="username" value={account.name} autocomplete="username" />
          <OwnPassword {...fieldOf('old')} label={words.oldPassword} />
          <NewPassword label={words.newPassword} errors={errors} />
          <Submit label={words.changePassword} />
        </form>
        {passkeys === undefined ? null : (
          <PasskeyList passkeys={passkeys} isOffered={hasPasskeys(web)} errors={errors} />
        )}
        <SessionList sessions={sessions} own={signedIn.sessionId} />
      </>
    ),
  })
}

function Session({ session, isOwn }: { session: SessionView; isOwn: boolean }): Child {
  const words = useAdminWords().account
  const dates = useDates()
  const browser = browserName(session.agent, words)
  const start = dates.commentDate(session.startedAt)
  return (
    <li>
      <p>
        {browser}
        {isOwn ? ` ${words.thisOne}` : ''}{' '}
        <small>{fill(words.since, { start, seen: dates.exactDate(session.seenAt) })}</small>
      </p>
      {isOwn ? null : (
        <ButtonForm
          action={sessionsPath}
          fields={{ end: session.id }}
          aria-label={fill(words.signOutOf, { browser, start })}
          label={words.signOut}
        />
      )}
    </li>
  )
}

function SessionList({
  sessions,
  own,
}: {
  sessions: readonly SessionView[] | undefined
  own: string
}): Child {
  const words = useAdminWords().account
  return (
    <section aria-labelledby="sessions">
      <h2 id="sessions">{words.sessions}</h2>
      {sessions === undefined ? (
        <p>{words.sessionsUnread}</p>
      ) : (
        <ul class="sessions">
          {sessions.map((session) => (
            <Session session={session} isOwn={session.id === own} />
          ))}
        </ul>
      )}
      <ButtonForm
        action={sessionsPath}
        fields={{ end: 'all' }}
        class="danger"
        label={words.signOutAll}
      />
    </section>
  )
}

export async function saveProfile(visit: AdminFormContext): Promise<Response> {
  const { web, c, signedIn, field } = visit
  const typed = { displayName: field('displayName'), email: field('email'), url: field('url') }
  const { email, ...others } = typed
  const isNewEmail = email !== signedIn.account.email
  // Changing the email address requires the password, because the address can be used to reset it.
  const objections = isNewEmail ? await objectToPassword(visit, 'current') : undefined
  // defence: password-before-an-email
  if (objections !== undefined) return show(visit, { ...objections, typed })
  try {
    await web.blog.authors.change(signedIn.name, isNewEmail ? typed : others, signedIn.name)
    return c.redirect(`${accountPath}?done=profile`, 303)
  } catch (error) {
    return show(visit, { errors: faultsOf(error, visit.locale), typed, status: 422 })
  }
}

export async function changePassword(visit: AdminFormContext): Promise<Response> {
  const { web, signedIn, form } = visit
  const { authors } = web.blog
  const words = visit.locale.admin.account

  const password = form.get('password') ?? ''
  if (password !== (form.get('again') ?? ''))
    return show(visit, objection('again', visit.locale.admin.faults.passwordsDiffer))
  const objections = await objectToPassword(visit, 'old')
  if (objections !== undefined) return show(visit, objections)
  try {
    const account = await authors.setPassword(signedIn.name, password, signedIn.name)
    if (account === undefined) return await show(visit, objection('old', words.gone))
    // Changing the password revokes all sessions, so start a new one for this browser.
    return await enter(visit, account, { next: `${accountPath}?done=password` })
  } catch (error) {
    return show(visit, { errors: faultsOf(error, visit.locale), status: 422 })
  }
}

export async function endSessions({ web, c, signedIn, form }: AdminFormContext): Promise<Response> {
  const which = form.get('end') ?? ''
  if (which !== 'all') {
    await web.blog.sessions.end(signedIn.name, which)
    return c.redirect(`${accountPath}?done=session#sessions`, 303)
  }
  await web.blog.sessions.endAll(signedIn.name, signedIn.name)
  return c.redirect('/admin/login?signed=ended', 303)
}

export const passkeysPath = '/admin/account/passkeys'

/** @param props.isOffered - whether browsers support passkeys at the blog's URL. */
function PasskeyList(props: {
  passkeys: readonly Passkey[]
  isOffered: boolean
  errors: FieldErrors
}): Child {
  const { passkeys, isOffered, errors } = props
  const { passkeys: words, account } = useAdminWords()
  return (
    <section aria-labelledby="passkeys">
      <h2 id="passkeys">{words.title}</h2>
      <p class="hint">{isOffered ? words.what : words.needsHttps}</p>
      {passkeys.length === 0 ? null : (
        <ul class="sessions">
          {passkeys.map((passkey) => (
            <PasskeyRow {...passkey} />
          ))}
        </ul>
      )}
      {isOffered ? (
        <form method="post" action={passkeysPath}>
          <OwnPassword
            {...fieldsIn({ confirm: '' }, errors)('confirm')}
            label={account.ownPassword}
          />
          <Submit label={words.add} />
        </form>
      ) : null}
    </section>
  )
}

function PasskeyRow({ id, agent, addedAtMs, usedAtMs }: Passkey): Child {
  const { passkeys: words, account } = useAdminWords()
  const dates = useDates()
  const browser = browserName(agent, account)
  const start = dates.commentDate(new Date(addedAtMs).toISOString())
  const seen = dates.exactDate(new Date(Math.max(addedAtMs, usedAtMs)).toISOString())
  return (
    <li>
      <p>
        {browser} <small>{fill(account.since, { start, seen })}</small>
      </p>
      <ButtonForm
        action={passkeysPath}
        fields={{ remove: id }}
        aria-label={`${words.remove}: ${browser}, ${start}`}
        label={words.remove}
      />
    </li>
  )
}

/**
 * Adding a passkey takes two requests: the first exchanges the password for a challenge, the second stores the
 * credential.
 */
export async function changePasskeys(visit: AdminFormContext): Promise<Response> {
  const { web, c, signedIn, form, locale } = visit
  const { passkeys } = web.blog
  const words = locale.admin.passkeys
  const removed = form.get('remove')
  if (removed !== null) {
    await passkeys.remove(signedIn.name, removed)
    return c.redirect(`${accountPath}?done=removed`, 303)
  }
  const credential = form.get('credential')
  if (credential !== null) {
    const passkey = await verifyCreation(web, signedIn, credential)
    const agent = c.req.header('user-agent') ?? ''
    const isAdded =
      passkey !== undefined && (await passkeys.add(signedIn.name, { ...passkey, agent }))
    if (isAdded) return c.redirect(`${accountPath}?done=added`, 303)
    return show(visit, objection('confirm', words.refused))
  }
  const objections = await objectToPassword(visit, 'confirm')
  // defence: password-before-a-passkey
  if (objections !== undefined) return show(visit, objections)
  const options = creationOptions(web, signedIn, await passkeys.of(signedIn.name))
  return adminPage(visit, {
    title: words.add,
    script: web.assets.passkeyScript.path,
    children: (
      <>
        <p>{fill(words.confirm, { address: web.links.origin })}</p>
        <PasskeyForm action={passkeysPath} options={options} label={words.add} />
      </>
    ),
  })
}

function objection(field: string, why: string, status = 422): Objections {
  return { errors: new Map([[field, why]]), status }
}

/** Reauthenticates the user before credentials change. @returns undefined if `field` holds the correct password. */
async function objectToPassword(
  visit: AdminFormContext,
  field: string,
): Promise<Objections | undefined> {
  const { web, signedIn, form, locale, logins } = visit
  const words = locale.admin.account

  // Rate-limited like the login page, because someone else may be using this computer.
  const attempt = { addressGroup: '', name: signedIn.name, device: `session ${signedIn.sessionId}` }
  const wait = logins.take(attempt)
  // defence: tries-of-an-old-password
  if (wait > 0) return objection(field, counted(locale, words.wait, wait), 429)
  const verified = await web.blog.authors.verify(signedIn.name, form.get(field) ?? '')
  if (verified === undefined) return objection(field, words.notYours)
  logins.passed(attempt)
  return undefined
}
