/** `/admin/setup?token=`: creates the first account of a new blog and sets its title. */

import { newBlogTheme } from '../../../../../buckets/sites/theme.ts'
import type { Context } from 'hono'

import { InvalidInputError } from '../../../../common/errors.ts'
import { reason } from '../../../../common/validation/faults.ts'
import { Issues } from '../../../../common/validation/input-issues.ts'
import { commonLanguages } from '../../../../common/validation/languages.ts'
import { limits } from '../../../../common/limits.ts'
import { systemActors } from '../../../../common/blog/reserved-names.ts'
import { zoneName } from '../../../../common/time/time-zone.ts'
import {
  checkName,
  checkPasswordLength,
  checkProfile,
} from '../../../../store/blog/input/account-input.ts'
import {
  emptySettings,
  defaultTagline,
  defaultSiteTitle,
  type AuthorView,
} from '../../../../store/blog/blog.ts'
import { isStoreOutage, logFailure } from '../../request/problem.ts'
import { readForm } from '../../request/read-body.ts'
import { parseAcceptLanguage } from '../../request/headers.ts'
import { secretUrlHeaders } from '../../request/security.ts'
import type { SetupOffer, AppContext } from '../../context/app-context.ts'
import type { Env } from '../../request/env.ts'
import { firstPostPath } from '../common/paths.ts'
import {
  AccountField,
  EmailField,
  toNameErrors,
  newAccount,
  type AccountNames,
} from '../common/account-names.tsx'
import { fillWith } from '../../i18n/messages.ts'
import { Form } from '../../pages/form.tsx'
import { barePage, type GuestContext } from '../common/admin-page.tsx'
import {
  Field,
  createFieldProps,
  NewPassword,
  Select,
  Submit,
  type FormErrors,
  Hidden,
} from '../common/field.tsx'
import { Notice, linkTo } from '../common/components.tsx'
import { startSession } from './login.tsx'

type Closed = Exclude<ReturnType<SetupOffer['stateOf']>, 'open'> | 'none'

const statuses: Readonly<Record<Closed, number>> = {
  none: 404,
  wrong: 403,
  used: 410,
  expired: 410,
}

interface SetupValues extends AccountNames {
  readonly token: string
  readonly email: string
  readonly title: string
  /** Empty if the blog already has a language, in which case the form omits the field. */
  readonly language: string
  /** The time zone of the browser; empty without scripts. */
  readonly zone: string
}

/** The link also becomes invalid when the first account is created with the CLI. */
async function getLinkState(web: AppContext, token: string): Promise<Closed | 'open'> {
  const { setup } = web.config
  if (setup === undefined) return 'none'
  const state = setup.stateOf(token)
  if (state !== 'open') return state
  // defence: setup-link-requires-no-accounts
  return (await web.blog.authors.list()).some(({ isPlaceholder }) => !isPlaceholder)
    ? 'used'
    : 'open'
}

function closedPage(context: GuestContext, state: Closed): Promise<Response> {
  const messages = context.locale.admin.setup
  return barePage(context, {
    title: messages.invalidLink,
    status: statuses[state],
    headers: secretUrlHeaders,
    children: (
      <p>
        {fillWith(messages[state], {
          command: <code>ringpost author add NAME --role admin</code>,
          signIn: linkTo('/admin/login'),
        })}
      </p>
    ),
  })
}

export async function showSetup(context: GuestContext): Promise<Response> {
  const { web, c } = context
  const token = c.req.query('token') ?? ''
  const state = await getLinkState(web, token)
  if (state !== 'open') return closedPage(context, state)
  const { title } = web.layoutCache.cached().settings
  return setupPage(context, {
    token,
    name: '',
    account: '',
    email: '',
    title: title === defaultSiteTitle ? '' : title,
    language: (await hasLanguage(web)) ? '' : preferredLanguage(c),
    zone: '',
  })
}

/** A restored blog is complete: even the settings that its export left at their defaults stay. */
async function isRestored({ blog }: AppContext): Promise<boolean> {
  return (await blog.postScan.restoredAtMs()) > 0 && (await blog.importLog.list()).length > 0
}

async function hasLanguage(web: AppContext): Promise<boolean> {
  return (await web.blog.settings()).language !== emptySettings.language || isRestored(web)
}

/** Picks the browser's most preferred common language: `ar-EG,ar;q=0.9` → `ar`. */
function preferredLanguage(c: Context<Env>): string {
  const accepted = parseAcceptLanguage(c.req.header('accept-language'))
  const tags = accepted.flatMap((tag) => [tag, tag.replace(/-.*/, '')])
  return (
    tags.find((tag) => commonLanguages().some(([usual]) => usual === tag)) ?? emptySettings.language
  )
}

function setupPage(
  context: GuestContext,
  values: SetupValues,
  failure: FormErrors = {},
): Promise<Response> {
  const { web, locale } = context
  const { errors = new Map<string, string>(), notice, status = 200 } = failure
  const fieldProps = createFieldProps({ ...values }, errors)
  const messages = locale.admin.setup
  return barePage(context, {
    title: messages.title,
    script: web.assets.setupScript.path,
    status,
    headers: secretUrlHeaders,
    children: (
      <Form class="narrow" action="/admin/setup" autocomplete="on">
        <Notice isBad>{notice}</Notice>
        <p>{messages.intro}</p>
        <Hidden token={values.token} zone={values.zone} />
        <Field
          isFirst={errors.size === 0}
          {...fieldProps('title')}
          label={messages.siteTitle}
          hint={messages.siteTitleHint}
          isRequired
        />
        {values.language === '' ? null : (
          <Select
            name="language"
            label={messages.language}
            of={commonLanguages()}
            chosen={values.language}
          />
        )}
        <Field
          {...fieldProps('name')}
          label={messages.name}
          hint={messages.nameHint}
          autocomplete="username"
          capitals="words"
          isRequired
        />
        <AccountField submitted={values} errors={errors} isAlwaysRendered />
        <EmailField web={web} email={values.email} errors={errors} />
        <NewPassword label={messages.password} errors={errors} />
        <Submit label={messages.start} />
      </Form>
    ),
  })
}

export async function submitSetup(context: GuestContext): Promise<Response> {
  const { web, c, locale } = context
  const form = await readForm(c, limits.loginFormBytesMax)
  const field = (name: string): string => form.get(name) ?? ''
  const values = {
    token: field('token'),
    name: field('name').trim(),
    account: field('account').trim(),
    email: field('email').trim(),
    title: field('title').trim(),
    language: field('language'),
    zone: field('zone'),
  }
  const password = field('password')
  try {
    const state = await getLinkState(web, values.token)
    if (state !== 'open') return await closedPage(context, state)
    validateSetup(values, password, field('again'))
    const account = await web.config.setup?.use(() => createFirstAccount(web, values, password))
    if (account === undefined || account === 'used') return await closedPage(context, 'used')
    return await welcome(context, account)
  } catch (error) {
    if (error instanceof InvalidInputError) {
      return setupPage(context, values, {
        errors: toNameErrors(error, values, locale),
        status: 422,
      })
    }
    if (!isStoreOutage(error)) throw error
    logFailure(web, c, error)
    const notice = locale.admin.setup.databaseUnavailable
    return setupPage(context, values, { notice, status: 503 })
  }
}

/**
 * Reports all errors together, because the passwords must be re-entered after each attempt.
 * @throws InvalidInputError
 */
function validateSetup(values: SetupValues, password: string, again: string): void {
  const issues = new Issues()
  if (values.title === '') issues.add('title', reason('empty'))
  checkName(issues, newAccount(values).name)
  checkProfile(issues, { email: values.email })
  checkPasswordLength(issues, password)
  if (password !== again) issues.add('again', reason('passwordsDiffer'))
  issues.throwIfAny()
}

/** Saves the settings first: that step can be retried, whereas the account can be created only once. */
async function createFirstAccount(
  web: AppContext,
  values: SetupValues,
  password: string,
): Promise<AuthorView> {
  const { blog } = web
  await blog.changeSettings({ title: values.title }, systemActors.setUp)
  if (!(await isRestored(web))) await saveDefaults(web, values)
  return blog.authors.add(
    { ...newAccount(values), email: values.email, password, role: 'admin' },
    systemActors.setUp,
  )
}

async function saveDefaults(web: AppContext, { language, zone }: SetupValues): Promise<void> {
  const { blog } = web
  // Clear the default tagline, which does not describe the user's blog.
  const hasDefaultTagline = (await blog.settings()).tagline === defaultTagline
  await blog.changeSettings(
    {
      ...(language === '' || (await hasLanguage(web)) ? {} : { language }),
      ...(hasDefaultTagline ? { tagline: '' } : {}),
    },
    systemActors.setUp,
  )
  // Another zone would move imported posts to other days.
  const keepsZone =
    (await blog.importLog.list()).length > 0 && !(await blog.backups.hasNoPublishedPost())
  const timeZone = keepsZone ? undefined : zoneName(zone)
  // These defaults lose to any stored value, even one that is unreachable now.
  await blog.changeSettings(
    { look: newBlogTheme, ...(timeZone === undefined ? {} : { timeZone }) },
    systemActors.setUp,
    { isGuess: true },
  )
}

/** Signs the user in, or redirects to the login page if the session cannot be stored. */
async function welcome(context: GuestContext, account: AuthorView): Promise<Response> {
  const { web, c } = context
  try {
    return await startSession(context, account, { next: firstPostPath })
  } catch (error) {
    if (!isStoreOutage(error)) throw error
    logFailure(web, c, error)
    return c.redirect('/admin/login?signed=ready', 303)
  }
}
