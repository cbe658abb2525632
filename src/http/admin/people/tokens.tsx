/** `/admin/tokens`: tokens for the JSON API. */

import { createHmac } from 'node:crypto'
import type { Child } from 'hono/jsx'

import { InvalidInputError, OperationError } from '../../../kernel/errors.ts'
import type { Scope, TokenView } from '../../../store/blog/blog.ts'
import { useAdminWords, useSpeech } from '../../words/speech.ts'
import { fill } from '../../words/words.ts'
import { adminPage, type AdminFormContext, type AdminContext } from '../common/admin-page.tsx'
import { faultsOf, Field, Select, Submit, ButtonForm, type Objections } from '../common/field.tsx'
import { ToCopy, Notice } from '../common/parts.tsx'
import { dayMs } from '../../../kernel/time-zone.ts'

export const path = '/admin/tokens'

const scopes: readonly Scope[] = ['read', 'write', 'admin']

const lives = { never: '', month: '30', year: '365' } as const

interface FormOutcome extends Objections {
  readonly made?: TokenView & { readonly token: string }
  readonly typed?: URLSearchParams
}

export async function show(visit: AdminContext, outcome: FormOutcome = {}): Promise<Response> {
  const { web, c, locale } = visit
  const words = locale.admin.tokens
  const [tokens, { isSettled }] = await Promise.all([web.blog.tokens.list(), web.blog.health()])
  const isRevoked = c.req.method === 'GET' && c.req.query('done') === 'end'
  const isRefused = outcome.errors !== undefined || outcome.refusal !== undefined
  return adminPage(visit, {
    title: locale.admin.menu.tokens.label,
    status: isRefused ? 422 : 200,
    script: outcome.made && web.assets.copyScript.path,
    children: (
      <>
        {isRevoked ? <Notice>{words.revoked}</Notice> : null}
        <Notice isBad>{outcome.refusal}</Notice>
        {outcome.made === undefined ? null : <TokenToCopy {...outcome.made} />}
        <p>{words.what}</p>
        {isSettled ? null : <p class="hint">{words.unsettled}</p>}
        <TokenList tokens={tokens} action={path} />
        <NewToken {...outcome} secret={freshSecret(visit)} />
      </>
    ),
  })
}

export function TokenToCopy({ name, token }: { name: string; token: string }): Child {
  return <ToCopy id="made" value={token} label={fill(useAdminWords().tokens.made, { name })} />
}

/** @param action - the URL that the revoke buttons submit to. */
export function TokenList({
  tokens,
  action,
}: {
  tokens: readonly TokenView[]
  action: string
}): Child {
  const words = useAdminWords().tokens
  const { comma, dates } = useSpeech()
  const factsOf = ({ createdAt, usedAt, expiresAt }: TokenView): readonly string[] => {
    const { made, unused, used, expires } = words.facts
    return [
      fill(made, { time: dates.exactDate(createdAt) }),
      usedAt === null ? unused : fill(used, { time: dates.exactDate(usedAt) }),
      ...(expiresAt === null ? [] : [fill(expires, { time: dates.exactDate(expiresAt) })]),
    ]
  }
  if (tokens.length === 0) return <p class="empty">{words.none}</p>
  return (
    <ul class="sessions">
      {tokens.map((token) => (
        <li>
          <p>
            <strong>{token.app ?? token.name}</strong>,{' '}
            {token.app === undefined ? token.scope : token.name}{' '}
            <small>{factsOf(token).join(comma)}</small>
          </p>
          <ButtonForm
            action={action}
            fields={{ id: token.id }}
            name="do"
            value="end"
            aria-label={fill(words.revokeWhich, {
              name: token.app ?? token.name,
              time: dates.commentDate(token.createdAt),
            })}
            label={words.revoke}
          />
        </li>
      ))}
    </ul>
  )
}

function NewToken({ errors = new Map(), typed, secret }: FormOutcome & { secret: string }): Child {
  const words = useAdminWords().tokens
  return (
    <form method="post" action={path} class="narrow">
      <h2>{words.create}</h2>
      {/* The token is derived from this value, so submitting the form twice creates only one. */}
      <input type="hidden" name="secret" value={secret} />
      <Field
        name="name"
        value={typed?.get('name') ?? ''}
        error={errors.get('name')}
        isFirst={errors.has('name')}
        label={words.name}
        hint={words.nameHint}
        isRequired
      />
      <Select
        name="scope"
        label={words.access}
        of={scopes.map((scope) => [scope, words.scopes[scope]])}
        chosen={typed?.get('scope')}
        error={errors.get('scope')}
      />
      <Select
        name="days"
        label={words.expires}
        of={(['never', 'month', 'year'] as const).map((life) => [lives[life], words.lives[life]])}
        chosen={typed?.get('days')}
        error={errors.get('expiresAt')}
      />
      <Submit label={words.createIt} does="create" />
    </form>
  )
}

/** Unique per form, and unpredictable without the server's secret. */
function freshSecret({ web, signedIn }: AdminContext): string {
  const moment = `${web.clock.nowMs()} ${web.clock.monotonicMs()}`
  const of = `token to be ${signedIn.sessionId} ${moment}`
  return createHmac('sha256', web.config.secret).update(of).digest('base64url')
}

export async function act(visit: AdminFormContext): Promise<Response> {
  const { web, c, form, field, locale } = visit
  const words = locale.admin.tokens

  if (field('do') === 'end') {
    const isEnded = await web.blog.tokens.end(field('id'))
    return isEnded ? c.redirect(`${path}?done=end`, 303) : show(visit, { refusal: words.isGone })
  }
  const days = Number(Object.values(lives).find((life) => life === field('days')) ?? '')
  const secret = field('secret')
  try {
    const made = await web.blog.tokens.create({
      name: field('name'),
      // The store validates the scope.
      scope: field('scope') as Scope,
      expiresAt: days === 0 ? null : endOf(web.clock.nowMs(), days),
      ...(/^[\w-]{43}$/.test(secret) ? { secret } : {}),
    })
    return await show(visit, { made })
  } catch (error) {
    if (error instanceof InvalidInputError) {
      return show(visit, { errors: faultsOf(error, visit.locale), typed: form })
    }
    const isOld = error instanceof OperationError && error.code === 'BLOG_KEY_REUSED'
    if (!isOld) throw error
    return show(visit, { refusal: words.sentBefore, typed: form })
  }
}

/** Rounds the expiry up to midnight, so that resubmitting on the same day requests an identical token. */
function endOf(nowMs: number, days: number): string {
  return new Date((Math.floor(nowMs / dayMs) + 1 + days) * dayMs).toISOString()
}
