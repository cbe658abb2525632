/**
 * `/admin/forgotten`: emails a password reset link.
 *
 * Invariant: neither the response nor its timing reveals whether an account exists, because the lookup runs in the
 * background.
 */

import { limitConcurrency } from '../../../../common/concurrency/async.ts'
import { limits } from '../../../../common/limits.ts'
import { normaliseEmail } from '../../../../common/encoding/text.ts'
import type { AuthorView } from '../../../../store/blog/blog.ts'
import type { AppContext } from '../../context/app-context.ts'
import { shortHash } from '../../../../common/encoding/ids.ts'
import { readForm } from '../../request/read-body.ts'
import { createRateLimit, identifySender, type RateLimit } from '../../request/sender.ts'
import type { AdminLocale } from '../../i18n/locale.ts'
import { fill } from '../../i18n/messages.ts'
import { Form } from '../../pages/form.tsx'
import { barePage, type GuestContext } from '../common/admin-page.tsx'
import { Field, Submit } from '../common/field.tsx'
import { Notice } from '../common/components.tsx'
import { forgottenPath, formatWaitMessage, ManualResetHint } from '../login/login.tsx'
import { createResetUrl } from './invitation.ts'

/** Per IP address: five requests, then one every 5 minutes. Per account: three emails, then one every 20 minutes. */
const perAddress = { burst: 5, refillMs: 300_000 }
const perAccount = { burst: 3, refillMs: 1_200_000 }
/** The maximum number of queued lookups. Further requests are dropped. */
const waitingMax = 100

/** Creates the form handler, which owns the rate limiters. */
export function createResetHandler(web: AppContext): (context: GuestContext) => Promise<Response> {
  const { clock, log } = web
  const addressesMax = limits.rateAddressesMax
  const addressLimit = createRateLimit({ clock, addressesMax, ...perAddress })
  const emailLimit = createRateLimit({ clock, addressesMax, ...perAccount })
  const enqueue = limitConcurrency(1, waitingMax)
  const warn = (error: unknown): void => {
    log.write('warn', 'failed to send a password reset link', { error: String(error) })
  }

  return async (context) => {
    const { c, locale } = context
    const form = await readForm(c, limits.loginFormBytesMax)
    const identifier = (form.get('name') ?? '').trim()
    if (web.sendEmail === undefined) return forgottenPage(context)
    const wait = addressLimit.take(identifySender(c, web.config.trustProxy).addressGroup)
    // defence: reset-limit-per-ip
    if (wait > 0) return forgottenPage(context, wait)
    enqueue(() => findAccounts(web, identifier))
      .then((accounts) =>
        Promise.all(accounts.map((each) => sendResetLink(web, each, locale, emailLimit))),
      )
      .catch(warn)
    return c.redirect(`${forgottenPath}?done=sent`, 303)
  }
}

/**
 * Finds active accounts that have an email address.
 * @param identifier - a username or email address.
 */
async function findAccounts(
  { blog }: AppContext,
  identifier: string,
): Promise<readonly AuthorView[]> {
  const accounts = identifier.includes('@')
    ? (await blog.authors.list([])).filter(
        ({ email }) => normaliseEmail(email) === normaliseEmail(identifier),
      )
    : [await blog.authors.read(identifier)].filter((account) => account !== undefined)
  return accounts.filter(
    ({ role, hasPassword, email }) => role !== 'none' && hasPassword && email !== '',
  )
}

async function sendResetLink(
  web: AppContext,
  account: AuthorView,
  locale: AdminLocale,
  emailLimit: RateLimit,
): Promise<void> {
  // defence: reset-limit-per-account
  if (emailLimit.take(account.name) > 0) return
  const messages = locale.admin.passwordReset
  const blog = web.layoutCache.cached().settings.title
  const link = createResetUrl(web, account)
  const text = `${fill(messages.emailBody, { name: account.name })}\n\n${link}\n\n${messages.notRequested}\n`
  const email = {
    id: `password.${shortHash(link)}`,
    blog,
    subject: `${messages.title}: ${blog}`,
    text,
  }
  await web.sendEmail?.(email, account.email)
}

/** @param wait - seconds until this IP address may retry. */
export function forgottenPage(context: GuestContext, wait = 0): Promise<Response> {
  const { web, c, locale } = context
  const messages = locale.admin.passwordReset
  const isSent = c.req.query('done') === 'sent'
  return barePage(context, {
    title: messages.title,
    ...(wait > 0 ? { status: 429, headers: { 'retry-after': String(wait) } } : {}),
    children: (
      <div class="narrow">
        <Notice>{isSent ? messages.sent : undefined}</Notice>
        <Notice isBad>{wait > 0 ? formatWaitMessage(locale, wait) : undefined}</Notice>
        {web.sendEmail === undefined || isSent ? null : (
          <Form action={forgottenPath} autocomplete="on">
            <Field name="name" label={messages.name} autocomplete="username" isRequired isFirst />
            <Submit label={messages.send} />
          </Form>
        )}
        <p class="hint">
          <ManualResetHint web={web} />
        </p>
      </div>
    ),
  })
}
