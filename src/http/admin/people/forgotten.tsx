/**
 * `/admin/forgotten`: emails a password reset link.
 *
 * Invariant: neither the response nor its timing reveals whether an account exists, because the lookup runs in the
 * background.
 */

import { limitConcurrency } from '../../../kernel/async.ts'
import { limits } from '../../../kernel/limits.ts'
import { normaliseEmail } from '../../../kernel/text.ts'
import type { AuthorView } from '../../../store/blog/blog.ts'
import type { Web } from '../../context/app-context.ts'
import { hashTag } from '../../../kernel/ids.ts'
import { readForm } from '../../request/read-body.ts'
import { createRateLimit, senderOf, type RateLimit } from '../../request/sender.ts'
import type { AdminSpeech } from '../../words/speech.ts'
import { fill } from '../../words/words.ts'
import { barePage, type GuestContext } from '../common/admin-page.tsx'
import { Field, Submit } from '../common/field.tsx'
import { Notice } from '../common/parts.tsx'
import { forgottenPath, waitWords, WithoutMail } from '../login/login.tsx'
import { resetLinkFor } from './invitation.ts'

/** Per IP address: five requests, then one every 5 minutes. Per account: three emails, then one every 20 minutes. */
const ofAddress = { burst: 5, refillMs: 300_000 }
const ofAccount = { burst: 3, refillMs: 1_200_000 }
/** The maximum number of queued lookups. Further requests are dropped. */
const waitingMax = 100

/** Creates the form handler, which owns the rate limiters. */
export function resetRequests(web: Web): (guest: GuestContext) => Promise<Response> {
  const { clock, log } = web
  const addressesMax = limits.rateAddressesMax
  const addresses = createRateLimit({ clock, addressesMax, ...ofAddress })
  const letters = createRateLimit({ clock, addressesMax, ...ofAccount })
  const inTurn = limitConcurrency(1, waitingMax)
  const warn = (error: unknown): void => {
    log.write('warn', 'failed to send a password reset link', { error: String(error) })
  }

  return async (guest) => {
    const { c, locale: speech } = guest
    const form = await readForm(c, limits.loginFormBytesMax)
    const typed = (form.get('name') ?? '').trim()
    if (web.sendLetter === undefined) return forgottenPage(guest)
    const wait = addresses.take(senderOf(c, web.config.trustProxy).addressGroup)
    // defence: resets-of-an-address
    if (wait > 0) return forgottenPage(guest, wait)
    inTurn(() => accountsCalled(web, typed))
      .then((accounts) => Promise.all(accounts.map((each) => mailLink(web, each, speech, letters))))
      .catch(warn)
    return c.redirect(`${forgottenPath}?done=sent`, 303)
  }
}

/** Finds active accounts that have an email address. @param typed - a username or email address. */
async function accountsCalled({ blog }: Web, typed: string): Promise<readonly AuthorView[]> {
  const accounts = typed.includes('@')
    ? (await blog.authors.list()).filter(
        ({ email }) => normaliseEmail(email) === normaliseEmail(typed),
      )
    : [await blog.authors.read(typed)].filter((account) => account !== undefined)
  return accounts.filter(
    ({ role, hasPassword, email }) => role !== 'none' && hasPassword && email !== '',
  )
}

async function mailLink(
  web: Web,
  account: AuthorView,
  speech: AdminSpeech,
  letters: RateLimit,
): Promise<void> {
  // defence: resets-of-an-account
  if (letters.take(account.name) > 0) return
  const words = speech.admin.forgotten
  const blog = web.frames.known().settings.title
  const link = resetLinkFor(web, account)
  const text = `${fill(words.letter, { name: account.name })}\n\n${link}\n\n${words.notAsked}\n`
  const letter = { id: `password.${hashTag(link)}`, blog, subject: `${words.title}: ${blog}`, text }
  await web.sendLetter?.(letter, account.email)
}

/** @param wait - seconds until this IP address may retry. */
export function forgottenPage(guest: GuestContext, wait = 0): Promise<Response> {
  const { web, c, locale: speech } = guest
  const words = speech.admin.forgotten
  const isSent = c.req.query('done') === 'sent'
  return barePage(guest, {
    title: words.title,
    ...(wait > 0 ? { status: 429, headers: { 'retry-after': String(wait) } } : {}),
    children: (
      <div class="narrow">
        <Notice>{isSent ? words.sent : undefined}</Notice>
        <Notice isBad>{wait > 0 ? waitWords(speech, wait) : undefined}</Notice>
        {web.sendLetter === undefined || isSent ? null : (
          <form method="post" action={forgottenPath}>
            <Field name="name" label={words.name} autocomplete="username" isRequired isFirst />
            <Submit label={words.send} />
          </form>
        )}
        <p class="hint">
          <WithoutMail web={web} />
        </p>
      </div>
    ),
  })
}
