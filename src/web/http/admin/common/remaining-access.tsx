/**
 * Offers to revoke the access that outlasts a change to an account, and revokes what was selected.
 *
 * Invariant: the account is changed first, so that its user cannot replace what is then revoked, and a rejected change
 * revokes nothing. A request without these fields changes only the account.
 */

import type { Child } from 'hono/jsx'

import { mapConcurrent } from '../../../../common/concurrency/async.ts'
import { limits } from '../../../../common/limits.ts'
import type { AuthorView, Passkey } from '../../../../store/blog/blog.ts'
import {
  findRemainingPreviews,
  findRemainingTokens,
  previewScopes,
  type PreviewScope,
  type RemainingPreviews,
  type RemainingTokens,
} from '../../../../store/blog/actions/remaining-access.ts'
import { formatPlural, useAdminMessages, useLocale } from '../../i18n/locale.ts'
import { fillWith } from '../../i18n/messages.ts'
import { Form } from '../../pages/form.tsx'
import { logFailure } from '../../request/problem.ts'
import { adminPage, type AdminContext, type GuestContext } from './admin-page.tsx'
import { attempt } from './best-effort.ts'
import { linkTo, Notice } from './components.tsx'
import { Button, Hidden } from './field.tsx'
import { tokensPath } from './paths.ts'
import { TokenSummary } from './token-summary.tsx'

type Context = Pick<GuestContext, 'web' | 'c'>

const tokenField = 'revokeToken[]'

/** Whether a submitted form selects any API token or preview links. */
export const hasSelection = (form: URLSearchParams): boolean =>
  form.has(tokenField) || previewScopes.some((scope) => scope === form.get('resetPreviews'))

/** A failed or slow lookup must not prevent the change to the account. */
export async function readTokens(context: Context, user: AuthorView): Promise<RemainingTokens> {
  const found = await attempt(context, findRemainingTokens(context.web.blog, user))
  return found ?? { tokens: [], isReliable: false }
}

/** For a user's own pages. Only administrators may see API tokens. */
export async function readOwnTokens(context: Context, user: AuthorView): Promise<RemainingTokens> {
  return user.role === 'admin' ? readTokens(context, user) : { tokens: [], isReliable: true }
}

const unknownPreviews: RemainingPreviews = { postIds: [], isReliable: false, isMore: false }

export async function readPreviews(
  context: Context,
  user: AuthorView,
  scope: PreviewScope,
): Promise<RemainingPreviews> {
  const found = await attempt(context, findRemainingPreviews(context.web.blog, user, scope))
  return found ?? unknownPreviews
}

function Choice(props: { name: string; value: string; isOn: boolean; children: Child }): Child {
  const { name, value, isOn, children } = props
  return (
    <label class="revocable">
      <input type="checkbox" name={name} value={value} checked={isOn} /> <span>{children}</span>
    </label>
  )
}

export const hasTokenChoices = ({ tokens, isReliable }: RemainingTokens): boolean =>
  tokens.length > 0 || !isReliable

/** @param props.selected - token ids. */
export function TokenChoices(
  props: RemainingTokens & { selected?: readonly string[] | undefined },
): Child {
  const { tokens, isReliable, selected = [] } = props
  const messages = useAdminMessages().remainingAccess.tokens
  if (!hasTokenChoices(props)) return null
  return (
    <fieldset class="revocables">
      <legend>{messages.title}</legend>
      <p class="hint">{fillWith(messages.hint, { tokens: linkTo(tokensPath) })}</p>
      {isReliable ? null : <p class="error">{messages.incomplete}</p>}
      {tokens.map((token) => (
        <Choice name={tokenField} value={token.id} isOn={selected.includes(token.id)}>
          <TokenSummary {...token} />
        </Choice>
      ))}
    </fieldset>
  )
}

export const hasPreviewChoice = ({ postIds, isReliable, isMore }: RemainingPreviews): boolean =>
  postIds.length > 0 || isMore || !isReliable

export function PreviewChoice(
  props: RemainingPreviews & { scope: PreviewScope; isOn?: boolean },
): Child {
  const { postIds, isReliable, isMore, scope, isOn = true } = props
  const messages = useAdminMessages().remainingAccess.previews
  if (!hasPreviewChoice(props)) return null
  return (
    <fieldset class="revocables">
      <legend>{messages.title}</legend>
      <p class="hint">{messages.hint}</p>
      {isMore ? <p class="error">{messages.tooMany}</p> : null}
      <Choice name="resetPreviews" value={scope} isOn={isOn}>
        {messages.scopes[scope]}{' '}
        <small>
          {isReliable
            ? formatPlural(useLocale(), messages.count, postIds.length)
            : messages.incomplete}
        </small>
      </Choice>
    </fieldset>
  )
}

export function SessionChoice(): Child {
  const { remainingAccess, account } = useAdminMessages()
  const messages = remainingAccess.sessions
  return (
    <fieldset class="revocables">
      <legend>{account.sessions}</legend>
      <p class="hint">{messages.hint}</p>
      <Choice name="signOut" value="all" isOn>
        {account.signOutAll} <small>{messages.details}</small>
      </Choice>
    </fieldset>
  )
}

/**
 * The choices beside a new password. None is preselected, because most password changes follow no leak.
 *
 * @param props.passkeys - undefined if they could not be read.
 * @param props.form - a rejected submission, whose selection is kept.
 */
export function NewPasswordChoices(props: {
  passkeys: readonly Passkey[] | undefined
  tokens: RemainingTokens
  form: URLSearchParams | undefined
}): Child {
  const { passkeys, tokens, form } = props
  const messages = useAdminMessages().remainingAccess.passkeys
  return (
    <>
      {passkeys?.length === 0 ? null : (
        <fieldset class="revocables">
          <legend>{messages.title}</legend>
          <p class="hint">{messages.hint}</p>
          <Choice name="removePasskeys" value="all" isOn={form?.has('removePasskeys') === true}>
            {messages.remove}{' '}
            {passkeys && (
              <small>{formatPlural(useLocale(), messages.count, passkeys.length)}</small>
            )}
          </Choice>
        </fieldset>
      )}
      <TokenChoices {...tokens} selected={form?.getAll(tokenField)} />
    </>
  )
}

/** Logs a failure, so that the other revocations continue. */
export function succeeds({ web, c }: Context, revocation: Promise<unknown>): Promise<boolean> {
  return revocation.then(
    () => true,
    (error: unknown) => {
      logFailure(web, c, error)
      return false
    },
  )
}

/** @returns the ids for which `revoke` failed. */
async function revokeEach(
  context: Context,
  ids: readonly string[],
  revoke: (id: string) => Promise<unknown>,
): Promise<readonly string[]> {
  const failed = await mapConcurrent(ids, limits.storeConcurrency, async (id) =>
    (await succeeds(context, revoke(id))) ? [] : [id],
  )
  return failed.flat()
}

/**
 * @param actor - the account that makes the request.
 * @returns the ids of the selected tokens that may still work.
 */
export async function revokeSelectedTokens(
  context: Context,
  actor: AuthorView,
  form: URLSearchParams,
): Promise<readonly string[]> {
  const ids = [...new Set(form.getAll(tokenField))]
  if (actor.role !== 'admin') return ids
  return revokeEach(context, ids, (id) => context.web.blog.tokens.revoke(id))
}

/** What was selected, but may still work. */
export interface Unrevoked {
  readonly tokenIds: readonly string[]
  /** Set if a reset failed, or a post may have been missed because nodes are down. */
  readonly previewScope?: PreviewScope | undefined
  readonly hasTooManyPosts?: boolean
  readonly hasSessions?: boolean
}

/** Lists the posts again, to include those that were created after the form was shown. Only for administrators. */
export async function resetPreviews(
  context: Context,
  user: AuthorView,
  scope: PreviewScope,
): Promise<Omit<Unrevoked, 'tokenIds'>> {
  const { postIds, isReliable, isMore } = await readPreviews(context, user, scope)
  const failed = await revokeEach(context, postIds, (id) =>
    context.web.blog.posts.resetPreviewLinks(id),
  )
  const isDone = isReliable && failed.length === 0
  return { previewScope: isDone ? undefined : scope, hasTooManyPosts: isMore }
}

interface Step {
  readonly title: string
  /** The path that the form is submitted to. */
  readonly action: string
  /** Hidden fields that describe the change to the account. */
  readonly fields: Readonly<Record<string, string | undefined>>
  /** The path to return to. */
  readonly back: string
}

/**
 * Asks for confirmation of a change.
 * @param step.children - what would remain, with its checkboxes.
 */
export function confirmationPage(
  context: AdminContext,
  { title, action, fields, back, label, children }: Step & { label: string; children: Child },
): Promise<Response> {
  return adminPage(context, {
    title,
    children: (
      <Form id="remaining-access" action={action} class="remaining-access">
        <Hidden {...fields} />
        {children}
        <div class="acts">
          <Button class="danger" label={label} />
          <a href={back}>{context.locale.admin.erasing.cancel}</a>
        </div>
      </Form>
    ),
  })
}

/**
 * Reports what may still work, and offers to retry it.
 *
 * @param step.done - the notice about the change to the account, which has succeeded.
 * @returns undefined if everything was revoked.
 */
export function reportUnrevoked(
  context: AdminContext,
  { tokenIds, previewScope, hasTooManyPosts = false, hasSessions = false }: Unrevoked,
  { action, fields, back, done }: Omit<Step, 'title'> & { readonly done: string | undefined },
): Promise<Response> | undefined {
  const { locale } = context
  const messages = locale.admin.remainingAccess
  const failures = [
    ...(tokenIds.length > 0 ? [formatPlural(locale, messages.tokens.failed, tokenIds.length)] : []),
    ...(previewScope === undefined ? [] : [messages.previews.failed]),
    ...(hasSessions ? [messages.sessions.failed] : []),
  ]
  const canRetry = failures.length > 0
  if (!canRetry && !hasTooManyPosts) return undefined
  return adminPage(context, {
    title: messages.failedTitle,
    status: canRetry ? 503 : 200,
    children: (
      <Form id="remaining-access" action={action} class="remaining-access">
        <Notice>{done}</Notice>
        {failures.map((failure) => (
          <Notice isBad>{failure}</Notice>
        ))}
        <Notice isBad>{hasTooManyPosts ? messages.previews.tooMany : undefined}</Notice>
        <Hidden
          {...fields}
          resetPreviews={previewScope}
          signOut={hasSessions ? 'all' : undefined}
        />
        {tokenIds.map((id) => (
          <input type="hidden" name={tokenField} value={id} />
        ))}
        <div class="acts">
          {canRetry ? <Button class="strong" label={messages.retry} /> : null}
          <a href={back}>{messages.back}</a>
        </div>
      </Form>
    ),
  })
}
