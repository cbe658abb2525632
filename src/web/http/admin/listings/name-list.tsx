/** `/admin/tags` and `/admin/authors`: the names with their counts. `?tag=` or `?author=` renames or merges one. */

import type { Child } from 'hono/jsx'

import { authorPath } from '../../../../../buckets/sites/listing-paths.ts'
import { ignoreStoreError } from '../../../../common/errors.ts'
import type { TagCount } from '../../../../store/blog/blog.ts'
import { formatPlural } from '../../i18n/locale.ts'
import { fill } from '../../i18n/messages.ts'
import { Form } from '../../pages/form.tsx'
import { showActionResult } from '../common/action-result.tsx'
import { adminPage, type AdminContext, type AdminFormContext } from '../common/admin-page.tsx'
import { Button, Field, Hidden, toFieldErrors } from '../common/field.tsx'
import { buildPath, PagedList, RowLink } from '../common/paged-list.tsx'
import { postsPath, profilePath, withQuery } from '../common/paths.ts'
import { BulkActionNotice, undoRenameFromForm } from '../editor/bulk-actions.tsx'
import { KnownTags } from '../editor/editor-page.tsx'
import { findName, readKey, type ListingKind } from './kinds.ts'

function renderRow(kind: ListingKind, context: AdminContext, { tag, name, count }: TagCount) {
  const { locale } = context
  const { posts, profile } = locale.admin
  const path = kind.name === 'tag' ? withQuery(postsPath, { tag }) : authorPath(tag)
  return (
    <li>
      <p>
        <bdi>{count === 0 ? name : <a href={path}>{name}</a>}</bdi>{' '}
        <small>{formatPlural(locale, locale.messages.list.posts, count)}</small>
      </p>
      <div class="acts">
        <RowLink path={profilePath(kind.name, tag)} label={profile.edit} name={name} />
        <RowLink path={buildPath(context, { [kind.name]: tag })} label={posts.rename} name={name} />
      </div>
    </li>
  )
}

export async function show(kind: ListingKind, context: AdminContext): Promise<Response> {
  const { c, locale } = context
  if (readKey(kind, context) !== '')
    return showRenameForm(kind, context, { name: c.req.query('name'), begun: c.req.query('done') })
  const title = locale.admin.menu[kind.plural].label
  const messages = locale.admin[kind.plural]
  const result = <BulkActionNotice context={context} undoPath={buildPath(context)} />
  try {
    const rows = await kind.list(context)
    return await adminPage(context, {
      title,
      children: (
        <>
          {result}
          <p class="hint">{messages.intro}</p>
          <PagedList
            context={context}
            items={rows}
            searched={({ tag, name }) => [tag, name]}
            renderRow={(row) => renderRow(kind, context, row)}
            noneFound={messages.noneFound}
          />
        </>
      ),
    })
  } catch (error) {
    return showActionResult(context, error, { title, result })
  }
}

function RenameForm(props: {
  kind: ListingKind
  context: AdminContext
  label: string
  children: Child
}): Child {
  const { kind, context, label, children } = props
  return (
    <Form id={`rename-${kind.name}`} action={buildPath(context)}>
      <Hidden {...{ [kind.name]: readKey(kind, context) }} />
      {children}
      <p class="acts">
        <Button class="strong" label={label} />
        <a class="button" href={buildPath(context)}>
          {context.locale.admin.erasing.cancel}
        </a>
      </p>
    </Form>
  )
}

interface RenameState {
  readonly name: string | undefined
  /** The signed outcome of an unfinished rename, which the form continues. */
  readonly begun: string | undefined
  readonly error?: string | undefined
}

async function showRenameForm(
  kind: ListingKind,
  context: AdminContext,
  { name, begun, error }: RenameState,
): Promise<Response> {
  const { posts, authors } = context.locale.admin
  const messages = kind.name === 'tag' ? posts : authors
  const rows = (await kind.list(context).catch(ignoreStoreError)) ?? []
  const key = readKey(kind, context)
  const current = findName(rows, key) ?? key
  return adminPage(context, {
    title: `${posts.rename}: ${current}`,
    status: error === undefined ? 200 : 422,
    children: (
      <>
        <BulkActionNotice context={context} undoPath={buildPath(context)} />
        <RenameForm kind={kind} context={context} label={posts.rename}>
          {/* The new name exists once a rename has begun, so continuing needs no confirmation. */}
          <Hidden begun={begun} merge={error === undefined && begun ? name : undefined} />
          <Field
            name="rename"
            label={messages.renameTo}
            hint={messages.renameHint}
            value={name ?? current}
            error={error}
            list="known-tags"
            isRequired
            isFirst
          />
        </RenameForm>
        <KnownTags tags={rows} />
      </>
    ),
  })
}

function confirmMerge(kind: ListingKind, context: AdminContext, from: string, to: string) {
  const messages = context.locale.admin[kind.plural]
  return adminPage(context, {
    title: messages.merge,
    children: (
      <RenameForm kind={kind} context={context} label={messages.merge}>
        <Hidden rename={to} merge={to} />
        <p>{fill(messages.confirmMerge, { from, to })}</p>
      </RenameForm>
    ),
  })
}

export async function submit(kind: ListingKind, context: AdminFormContext): Promise<Response> {
  const { c, form, field, locale } = context
  const redirect = (params = {}): Response => c.redirect(buildPath(context, params), 303)
  if (form.has('undo')) return redirect({ done: await undoRenameFromForm(context) })
  const key = readKey(kind, context)
  if (key === '') return redirect()
  try {
    const name = kind.checkName(field('rename'))
    if (kind.toKey(name) !== key && field('merge') !== name) {
      const rows = await kind.list(context)
      const to = findName(rows, kind.toKey(name))
      if (to !== undefined) return await confirmMerge(kind, context, findName(rows, key) ?? key, to)
    }
    const { done, isComplete } = await kind.rename(context, key, name)
    return redirect(isComplete ? { done } : { done, [kind.name]: key, name })
  } catch (invalid) {
    const error = [...toFieldErrors(invalid, locale).values()].join(' ')
    return showRenameForm(kind, context, { name: field('rename'), begun: field('begun'), error })
  }
}
