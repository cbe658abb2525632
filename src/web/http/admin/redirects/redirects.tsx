/** `/admin/redirects`: lists, adds and deletes redirects. `?from=` edits one. */

import type { Child } from 'hono/jsx'

import { toRulePath, type Redirect } from '../../../../../buckets/sites/redirects.ts'
import { isSameData } from '../../../../common/encoding/json.ts'
import {
  ignoreStoreError,
  InvalidInputError,
  UnseenRetractionError,
} from '../../../../common/errors.ts'
import { fill } from '../../i18n/messages.ts'
import { Form } from '../../pages/form.tsx'
import { adminPage, type AdminContext, type AdminFormContext } from '../common/admin-page.tsx'
import { Notice } from '../common/components.tsx'
import { readDisplayedVersion } from '../common/displayed-version.ts'
import {
  ButtonForm,
  createFieldProps,
  Field,
  Hidden,
  Select,
  Submit,
  TextArea,
  toFieldErrors,
  type FieldErrors,
} from '../common/field.tsx'
import { buildPath, PagedList, RowLink } from '../common/paged-list.tsx'
import { parseRules } from './parse-rules.ts'

export const path = '/admin/redirects'

function renderRow(context: AdminContext, { from, to, status }: Redirect): Child {
  const { redirects: messages, profile, webhooks } = context.locale.admin
  return (
    <li>
      <p>
        <bdi dir="ltr">{from}</bdi>
        <small>
          <bdi dir="ltr">→ {to}</bdi> · {status === 301 ? messages.permanent : messages.temporary}
        </small>
      </p>
      <div class="acts">
        <RowLink path={buildPath(context, { from })} label={profile.edit} name={from} />
        <ButtonForm
          action={buildPath(context)}
          fields={{ do: 'delete', from }}
          class="compact danger"
          label={webhooks.delete}
          aria-label={`${webhooks.delete}: ${from}`}
        />
      </div>
    </li>
  )
}

/** @param rejected - the form to show again. */
export async function show(
  context: AdminContext,
  rejected?: { readonly form: URLSearchParams; readonly errors: FieldErrors },
): Promise<Response> {
  const { web, c, locale } = context
  const { redirects: messages, menu, profile, posts, settingsPage, ...admin } = locale.admin
  // Rules can be written while the list is unavailable.
  const rules = await web.blog.redirects.list().catch(ignoreStoreError)
  const rule = rules?.find(({ from }) => from === c.req.query('from'))
  const shown = rule && { ...rule, wasTo: rule.to, wasStatus: rule.status }
  const values: Readonly<Record<string, string>> = Object.fromEntries(
    rejected?.form ?? Object.entries(shown ?? {}).map(([name, value]) => [name, String(value)]),
  )
  const { seen = web.blog.redirects.version(rule && [rule]), wasTo, wasStatus, status } = values
  const isEditing = wasTo !== undefined
  const fieldProps = createFieldProps<string>(values, rejected?.errors)
  const done = new Map([
    ['saved', admin.handover.saved],
    ['deleted', messages.deleted],
  ])
  const form = (
    <Form id="redirect" action={buildPath(context)}>
      <Hidden seen={seen} wasTo={wasTo} wasStatus={wasStatus} />
      <Field {...messages.from} {...fieldProps('from')} type="url" isFixed={isEditing} isRequired />
      <Field {...messages.to} {...fieldProps('to')} type="url" isRequired />
      <Select
        name="status"
        label={posts.type}
        of={[
          ['301', messages.permanent],
          ['302', messages.temporary],
        ]}
        chosen={status}
      />
      <Submit label={settingsPage.save} />
      {isEditing ? <a href={buildPath(context)}>{admin.erasing.cancel}</a> : null}
    </Form>
  )
  const list = (
    <>
      <p class="hint">{messages.intro}</p>
      <details class="adding" open={'from' in values || rules?.length === 0}>
        <summary>{messages.add}</summary>
        {form}
      </details>
      <details class="adding" open={'rules' in values}>
        <summary>{messages.addMany}</summary>
        <Form id="redirects" action={buildPath(context)}>
          <Hidden seen={seen} />
          <TextArea {...menu.redirects} hint={messages.format} {...fieldProps('rules')} rows={8} />
          <Submit label={settingsPage.save} />
        </Form>
      </details>
      {rules === undefined ? (
        <Notice isNeutral>{admin.lists.unavailable}</Notice>
      ) : (
        <PagedList
          context={context}
          items={rules}
          searched={({ from, to }) => [from, to]}
          renderRow={(each) => renderRow(context, each)}
          noneFound={messages.noneFound}
        />
      )}
    </>
  )
  return adminPage(context, {
    title: isEditing ? `${profile.edit}: ${values['from']}` : menu.redirects.label,
    status: rejected ? 422 : 200,
    children: (
      <>
        <Notice>{done.get(c.req.query('done') ?? '')}</Notice>
        <Notice isBad>
          {rejected && (rejected.errors.get('redirects') ?? settingsPage.validationFailed)}
        </Notice>
        {isEditing ? form : list}
      </>
    ),
  })
}

/** A field that the user did not change keeps its current value. */
async function saveRule({ web, form, field, signedIn }: AdminFormContext): Promise<void> {
  const rules = await web.blog.redirects.list().catch(ignoreStoreError)
  const current = rules?.find(({ from }) => from === field('from'))
  const status = field('status') === '302' ? 302 : 301
  const rule: Redirect = {
    from: field('from'),
    to: current && field('to') === field('wasTo') ? current.to : field('to'),
    status: current && field('status') === field('wasStatus') ? current.status : status,
  }
  await web.blog.redirects.set([rule], { by: signedIn.name, seen: readDisplayedVersion(form) })
}

/** Stores all rules or none. */
async function saveRules({ web, form, signedIn, locale }: AdminFormContext): Promise<void> {
  const messages = locale.admin.redirects
  function reject(line: number | undefined, why: string, cause?: Error): never {
    const message = fill(messages.line, { line: String(line), why })
    throw Object.assign(new InvalidInputError([{ field: 'rules', message }]), { cause })
  }
  const lines = new Map<Redirect, number>()
  const byId = new Map<string, Redirect>()
  for (const [line, rule] of parseRules(form.get('rules') ?? '')) {
    if (rule === undefined) reject(line, messages.format)
    const first = byId.getOrInsert(toRulePath(rule.from), rule)
    if (!isSameData(first, { ...rule, from: first.from })) reject(line, messages.repeated)
    lines.set(rule, line)
  }
  const write = { by: signedIn.name, seen: readDisplayedVersion(form) }
  await web.blog.redirects.set([...lines.keys()], write, (rule, error) => {
    const reasons = [...toFieldErrors(error, locale)].map(
      ([name, why]) => `${name === 'to' ? rule.to : rule.from}: ${why}`,
    )
    reject(lines.get(rule), reasons.join(' '), error)
  })
}

export async function submit(context: AdminFormContext): Promise<Response> {
  const { web, c, form, field, signedIn, locale } = context
  const isDeletion = field('do') === 'delete'
  try {
    if (isDeletion) await web.blog.redirects.remove(field('from'), signedIn.name)
    else await (form.has('rules') ? saveRules(context) : saveRule(context))
  } catch (error) {
    const errors = toFieldErrors(error, locale)
    // The user is now told of the change, so saving again is deliberate.
    if (((error as Error).cause ?? error) instanceof UnseenRetractionError) form.delete('seen')
    return show(context, { form, errors })
  }
  return c.redirect(buildPath(context, { done: isDeletion ? 'deleted' : 'saved' }), 303)
}
