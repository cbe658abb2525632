/** `/admin/setup?token=`: creates the first account of a new blog and sets its title. */

import type { Context } from 'hono'

import { InvalidInputError } from '../../../kernel/errors.ts'
import { reason } from '../../../kernel/faults.ts'
import { Issues } from '../../../kernel/input-issues.ts'
import { commonLanguages } from '../../../kernel/languages.ts'
import { limits } from '../../../kernel/limits.ts'
import { systemActors } from '../../../kernel/reserved-names.ts'
import { zoneName } from '../../../kernel/time-zone.ts'
import { checkName, checkPasswordLength } from '../../../store/blog/account-input.ts'
import {
  emptySettings,
  defaultTagline,
  defaultSiteTitle,
  type AuthorView,
} from '../../../store/blog/blog.ts'
import { isStoreAway, logFailure } from '../../request/problem.ts'
import { readForm } from '../../request/read-body.ts'
import { likedLanguages } from '../../request/headers.ts'
import { secretAddress } from '../../request/security.ts'
import type { SetupOffer, Web } from '../../context/app-context.ts'
import type { Env } from '../../request/env.ts'
import { firstPostPath } from '../common/addresses.ts'
import { AccountField, nameFaults, newAccount, type TypedNames } from '../common/account-names.tsx'
import { fillWith } from '../../words/words.ts'
import { barePage, type GuestContext } from '../common/admin-page.tsx'
import {
  Field,
  fieldsIn,
  NewPassword,
  Select,
  Submit,
  type Objections,
  Hidden,
} from '../common/field.tsx'
import { Notice, linkTo } from '../common/parts.tsx'
import { enter } from './login.tsx'

type Closed = Exclude<ReturnType<SetupOffer['stateOf']>, 'open'> | 'none'

const statuses: Readonly<Record<Closed, number>> = {
  none: 404,
  wrong: 403,
  used: 410,
  expired: 410,
}

interface Typed extends TypedNames {
  readonly token: string
  readonly title: string
  readonly language: string
  /** The time zone of the browser; empty without scripts. */
  readonly zone: string
}

/** The link also becomes invalid when the first account is created with the CLI. */
async function stateNow(web: Web, token: string): Promise<Closed | 'open'> {
  const { setup } = web.config
  if (setup === undefined) return 'none'
  const state = setup.stateOf(token)
  if (state !== 'open') return state
  // defence: first-link-for-the-first
  return (await web.blog.authors.list()).length > 0 ? 'used' : 'open'
}

function closedPage(guest: GuestContext, state: Closed): Promise<Response> {
  const words = guest.locale.admin.setup
  return barePage(guest, {
    title: words.closed,
    status: statuses[state],
    headers: secretAddress,
    children: (
      <p>
        {fillWith(words[state], {
          command: <code>ringpost author add NAME --role admin</code>,
          signIn: linkTo('/admin/login'),
        })}
      </p>
    ),
  })
}

export async function showSetup(guest: GuestContext): Promise<Response> {
  const { web, c } = guest
  const token = c.req.query('token') ?? ''
  const state = await stateNow(web, token)
  if (state !== 'open') return closedPage(guest, state)
  const { title } = web.frames.known().settings
  return setupPage(guest, {
    token,
    name: '',
    account: '',
    title: title === defaultSiteTitle ? '' : title,
    language: languageOf(c),
    zone: '',
  })
}

/** Picks the browser's most preferred common language: `ar-EG,ar;q=0.9` → `ar`. */
function languageOf(c: Context<Env>): string {
  const liked = likedLanguages(c.req.header('accept-language'))
  const tags = liked.flatMap((tag) => [tag, tag.replace(/-.*/, '')])
  return (
    tags.find((tag) => commonLanguages().some(([usual]) => usual === tag)) ?? emptySettings.language
  )
}

function setupPage(guest: GuestContext, typed: Typed, wrong: Objections = {}): Promise<Response> {
  const { web, locale } = guest
  const { errors = new Map<string, string>(), notice, status = 200 } = wrong
  const fieldOf = fieldsIn({ ...typed }, errors)
  const words = locale.admin.setup
  return barePage(guest, {
    title: words.title,
    script: web.assets.setupScript.path,
    status,
    headers: secretAddress,
    children: (
      <form class="narrow" method="post" action="/admin/setup">
        <Notice isBad>{notice}</Notice>
        <p>{words.what}</p>
        <Hidden token={typed.token} zone={typed.zone} />
        <Field
          isFirst={errors.size === 0}
          {...fieldOf('title')}
          label={words.blog}
          hint={words.blogHint}
          isRequired
        />
        <Select
          name="language"
          label={words.language}
          of={commonLanguages()}
          chosen={typed.language}
        />
        <Field
          {...fieldOf('name')}
          label={words.name}
          hint={words.nameHint}
          autocomplete="username"
          capitals="words"
          isRequired
        />
        <AccountField typed={typed} errors={errors} isAlwaysRendered />
        <NewPassword label={words.password} errors={errors} />
        <Submit label={words.start} />
      </form>
    ),
  })
}

export async function takeSetup(guest: GuestContext): Promise<Response> {
  const { web, c, locale } = guest
  const form = await readForm(c, limits.loginFormBytesMax)
  const field = (name: string): string => form.get(name) ?? ''
  const typed = {
    token: field('token'),
    name: field('name').trim(),
    account: field('account').trim(),
    title: field('title').trim(),
    language: field('language'),
    zone: field('zone'),
  }
  const password = field('password')
  try {
    const state = await stateNow(web, typed.token)
    if (state !== 'open') return await closedPage(guest, state)
    checkAll(typed, password, field('again'))
    const account = await web.config.setup?.use(() => makeFirst(web, typed, password))
    if (account === undefined || account === 'used') return await closedPage(guest, 'used')
    return await welcome(guest, account)
  } catch (error) {
    if (error instanceof InvalidInputError) {
      return setupPage(guest, typed, { errors: nameFaults(error, typed, locale), status: 422 })
    }
    if (!isStoreAway(error)) throw error
    logFailure(web, c, error)
    const notice = locale.admin.setup.away
    return setupPage(guest, typed, { notice, status: 503 })
  }
}

/**
 * Reports all errors together, because the passwords must be re-entered after each attempt. @throws InvalidInputError
 */
function checkAll(typed: Typed, password: string, again: string): void {
  const issues = new Issues()
  if (typed.title === '') issues.add('title', reason('empty'))
  checkName(issues, newAccount(typed).name)
  checkPasswordLength(issues, password)
  if (password !== again) issues.add('again', reason('passwordsDiffer'))
  issues.throwIfAny()
}

/** Saves the settings first: that step can be retried, whereas the account can be created only once. */
async function makeFirst(web: Web, typed: Typed, password: string): Promise<AuthorView> {
  const { title, language } = typed
  // Clear the default tagline, which does not describe the user's blog.
  const isOurs = (await web.blog.settings()).tagline === defaultTagline
  await web.blog.changeSettings(
    { title, ...(language === '' ? {} : { language }), ...(isOurs ? { tagline: '' } : {}) },
    systemActors.setUp,
  )
  const timeZone = zoneName(typed.zone)
  if (timeZone !== undefined) {
    await web.blog.changeSettings({ timeZone }, systemActors.setUp, { isGuess: true })
  }
  return web.blog.authors.add({ ...newAccount(typed), password, role: 'admin' }, systemActors.setUp)
}

/** Signs the user in, or redirects to the login page if the session cannot be stored. */
async function welcome(guest: GuestContext, account: AuthorView): Promise<Response> {
  const { web, c } = guest
  try {
    return await enter(guest, account, { next: firstPostPath })
  } catch (error) {
    if (!isStoreAway(error)) throw error
    logFailure(web, c, error)
    return c.redirect('/admin/login?signed=ready', 303)
  }
}
