/** Pages shown when a form could not be processed. They preserve its input and offer to resubmit it. */

import type { Child } from 'hono/jsx'

import { normaliseText } from '../../../../buckets/posts/fields/post-fields.ts'
import { limits } from '../../../common/limits.ts'
import { UnsavedText } from '../pages/error-pages.tsx'
import { WebError } from '../request/problem.ts'
import { localiseReason, useAdminMessages } from '../i18n/locale.ts'
import { fill, fillWith } from '../i18n/messages.ts'
import { Form } from '../pages/form.tsx'
import { barePage, type GuestContext } from './common/admin-page.tsx'
import { loginPath, accountPath } from './common/paths.ts'
import { Submit } from './common/field.tsx'
import { linkTo } from './common/components.tsx'

/** Passwords are never written into a page: they must be typed again. */
// defence: passwords-in-forms
const secretField = /^(?:password|token|old|again|current|confirm|credential)$/

/** Extracts the prose from a form. Values without a space are assumed to be ids or options. */
export function extractSubmittedText(form: URLSearchParams): string {
  const submitted = [...form].filter(
    ([name, value]) => !secretField.test(name) && /\S\s+\S/.test(value),
  )
  return submitted.map(([, value]) => normaliseText(value).trim()).join('\n\n')
}

function ResubmitForm({ path, form }: { path: string; form: URLSearchParams }): Child {
  const fields = [...form].filter(([name, value]) => name !== 'current' || value !== '')
  const messages = useAdminMessages().resubmit
  if (fields.some(([name]) => secretField.test(name))) {
    return <p>{fillWith(messages.passwords, { account: linkTo(accountPath) })}</p>
  }
  return (
    <Form action={path}>
      {fields.map(([name, value]) => (
        <input type="hidden" name={name} value={value} />
      ))}
      <Submit label={messages.submit} />
    </Form>
  )
}

/**
 * Bounds the escaping work: these pages need no session, and escaping 6 MB of quotes takes over a second.
 * @throws WebError
 */
function limitEscaping(form: URLSearchParams): void {
  const special = /[&<>"']/g
  let count = 0
  for (const text of [...form].flat()) {
    while (special.test(text)) {
      if (++count > limits.postBodyBytesMax / 2)
        throw new WebError(
          'BLOG_BODY_TOO_LARGE',
          'Go back, make sure that you are signed in, and submit the form again.',
        )
    }
  }
}

/** 401: the session expired while the user was filling in the form. */
export function signedOutPage(context: GuestContext, form: URLSearchParams): Promise<Response> {
  limitEscaping(form)
  const { c, locale } = context
  const messages = locale.admin.resubmit
  const signIn = (text: string): Child => (
    <a href={loginPath('/admin')} target="_blank" rel="noopener">
      {text}
    </a>
  )
  return barePage(context, {
    title: messages.signedOut,
    status: 401,
    children: (
      <>
        <p>{fillWith(messages.signedOutHint, { signIn })}</p>
        <ResubmitForm path={c.req.path} form={form} />
      </>
    ),
  })
}

/** 503: the store is unavailable. */
export async function storeUnavailablePage(
  context: GuestContext,
  form: URLSearchParams,
): Promise<Response> {
  limitEscaping(form)
  const { web, c, locale } = context
  const messages = locale.admin.resubmit
  const { rejectionReason } = await web.blog.health()
  return barePage(context, {
    title: messages.databaseUnavailable,
    status: 503,
    children: (
      <>
        <p role="alert">{messages.databaseUnavailableHint}</p>
        {rejectionReason !== undefined && <p lang="en">{rejectionReason}</p>}
        <ResubmitForm path={c.req.path} form={form} />
      </>
    ),
  })
}

/** Asks the user to select the files again, because a form cannot be prefilled with them. */
export function reselectFilesPage(context: GuestContext, isSignedOut: boolean): Promise<Response> {
  const { c, locale } = context
  const { path } = c.req
  const messages = locale.admin.resubmit

  const links = { signIn: linkTo(loginPath(path)), back: linkTo(path) }
  return barePage(context, {
    ...(isSignedOut
      ? { title: messages.signedOut, status: 401 }
      : { title: messages.databaseUnavailable, status: 503 }),
    children: (
      <p role="alert">
        {fillWith(isSignedOut ? messages.filesSignedOut : messages.filesDatabaseUnavailable, links)}
      </p>
    ),
  })
}

/**
 * 403: the user's role is too low.
 * @param submitted - the submitted text, shown so that it can be copied.
 */
export function forbiddenPage(
  context: GuestContext,
  error: WebError,
  submitted: string,
): Promise<Response> {
  const { locale } = context
  const messages = locale.admin.resubmit
  const hint = error.fault?.code === 'unsignedText' ? messages.handoverHint : messages.forbiddenHint
  return barePage(context, {
    title: messages.forbidden,
    status: 403,
    children: (
      <>
        <p>{fill(hint, { why: localiseReason(locale, error) })}</p>
        <UnsavedText text={submitted} />
        <p>
          <a href="/admin">{messages.backToDashboard}</a>
        </p>
      </>
    ),
  })
}
