/** `/admin/tags`: the tags of published posts with their counts. `?tag=` renames or merges one. */

import type { Child } from 'hono/jsx'

import { tagKey } from '../../../../../buckets/names.ts'
import { ignoreStoreError } from '../../../../common/errors.ts'
import { Issues } from '../../../../common/validation/input-issues.ts'
import { limits } from '../../../../common/limits.ts'
import { containsAll, parseSearchTerms } from '../../../../common/encoding/text.ts'
import type { TagCount } from '../../../../store/blog/blog.ts'
import { formatPlural, useAdminMessages, useLocale } from '../../i18n/locale.ts'
import { fill } from '../../i18n/messages.ts'
import { Form } from '../../pages/form.tsx'
import { showActionResult } from '../common/action-result.tsx'
import { adminPage, type AdminContext, type AdminFormContext } from '../common/admin-page.tsx'
import { Pagination, shortListMax } from '../common/components.tsx'
import { Button, Field, Hidden, toFieldErrors } from '../common/field.tsx'
import { postsPath, tagsPath, withQuery } from '../common/paths.ts'
import { BulkActionNotice, renameFromForm, undoRenameFromForm } from '../editor/bulk-actions.tsx'
import { KnownTags } from '../editor/editor-page.tsx'

const tagsPerPage = 100

/** The position in the list, to which a rename returns. */
function readPosition({ c }: AdminContext): Record<'find' | 'page', string | undefined> {
  return {
    find: c.req.query('find')?.trim().slice(0, limits.queueFindCharsMax) || undefined,
    page: /^[1-9]\d{0,5}$/.exec(c.req.query('page') ?? '')?.[0],
  }
}

const buildPath = (context: AdminContext, params: Parameters<typeof withQuery>[1] = {}): string =>
  withQuery(tagsPath, { ...readPosition(context), ...params })

const readTagKey = ({ c }: AdminContext): string => tagKey(c.req.query('tag') ?? '')

const findName = (tags: readonly TagCount[], key: string): string | undefined =>
  tags.find(({ tag }) => tag === key)?.name

function TagRow({ context, tag, name, count }: TagCount & { context: AdminContext }): Child {
  const locale = useLocale()
  const { rename } = locale.admin.posts
  return (
    <li>
      <p>
        <a href={withQuery(postsPath, { tag })}>
          <bdi>{name}</bdi>
        </a>{' '}
        <small>{formatPlural(locale, locale.messages.list.posts, count)}</small>
      </p>
      <a
        class="button compact"
        href={buildPath(context, { tag })}
        aria-label={`${rename}: ${name}`}
      >
        {rename}
      </a>
    </li>
  )
}

function TagList({ context, tags }: { context: AdminContext; tags: readonly TagCount[] }): Child {
  const { posts, tags: messages } = useAdminMessages()
  const { find = '', page: requested = '1' } = readPosition(context)
  const terms = parseSearchTerms(find)
  const found = tags.filter(({ tag, name }) => containsAll([tag, name], terms))
  const pageCount = Math.max(1, Math.ceil(found.length / tagsPerPage))
  const page = Math.min(Number(requested), pageCount)
  return (
    <>
      <p class="hint">{messages.intro}</p>
      {tags.length <= shortListMax && find === '' ? null : (
        <form role="search" action={tagsPath} class="find">
          <input name="find" type="search" value={find} aria-label={posts.search} />
          <Button label={posts.search} />
        </form>
      )}
      {found.length === 0 ? (
        <p class="empty">{messages.noneFound}</p>
      ) : (
        <ul class="sessions tag-list">
          {found.slice((page - 1) * tagsPerPage, page * tagsPerPage).map((tag) => (
            <TagRow context={context} {...tag} />
          ))}
        </ul>
      )}
      <Pagination
        first={page > 1 ? [buildPath(context, { page: undefined }), posts.first] : null}
        next={
          page < pageCount ? [buildPath(context, { page: String(page + 1) }), posts.more] : null
        }
      />
    </>
  )
}

export async function show(context: AdminContext): Promise<Response> {
  const { web, c, locale } = context
  if (readTagKey(context) !== '')
    return showRenameForm(context, { name: c.req.query('name'), begun: c.req.query('done') })
  const title = locale.admin.menu.tags.label
  const result = <BulkActionNotice context={context} undoPath={buildPath(context)} />
  try {
    const tags = await web.blog.listings.tags()
    return await adminPage(context, {
      title,
      children: (
        <>
          {result}
          <TagList context={context} tags={tags} />
        </>
      ),
    })
  } catch (error) {
    return showActionResult(context, error, { title, result })
  }
}

function TagForm(props: { context: AdminContext; label: string; children: Child }): Child {
  const { context, label, children } = props
  return (
    <Form id="rename-tag" action={buildPath(context, { tag: readTagKey(context) })}>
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
  context: AdminContext,
  { name, begun, error }: RenameState,
): Promise<Response> {
  const { posts: messages } = context.locale.admin
  const tags = (await context.web.blog.listings.tags().catch(ignoreStoreError)) ?? []
  const key = readTagKey(context)
  const current = findName(tags, key) ?? key
  return adminPage(context, {
    title: `${messages.rename}: ${current}`,
    status: error === undefined ? 200 : 422,
    children: (
      <>
        <BulkActionNotice context={context} undoPath={buildPath(context)} />
        <TagForm context={context} label={messages.rename}>
          {/* The new tag exists once a rename has begun, so continuing needs no confirmation. */}
          <Hidden begun={begun} merge={begun && name} />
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
        </TagForm>
        <KnownTags tags={tags} />
      </>
    ),
  })
}

function confirmMerge(context: AdminContext, from: string, to: string): Promise<Response> {
  const { tags: messages } = context.locale.admin
  return adminPage(context, {
    title: messages.merge,
    children: (
      <TagForm context={context} label={messages.merge}>
        <Hidden rename={to} merge={to} />
        <p>{fill(messages.confirmMerge, { from, to })}</p>
      </TagForm>
    ),
  })
}

/** @throws InvalidInputError */
function checkTagName(text: string): string {
  const issues = new Issues()
  const name = issues.line('rename', text, { charsMax: limits.tagCharsMax, isRequired: true })
  issues.throwIfAny()
  return name
}

export async function submit(context: AdminFormContext): Promise<Response> {
  const { web, c, form, field, locale } = context
  const redirect = (params = {}): Response => c.redirect(buildPath(context, params), 303)
  if (form.has('undo')) return redirect({ done: await undoRenameFromForm(context) })
  const tag = readTagKey(context)
  if (tag === '') return redirect()
  let name = field('rename')
  try {
    name = checkTagName(name)
  } catch (invalid) {
    const error = toFieldErrors(invalid, locale).get('rename')
    return showRenameForm(context, { name, begun: field('begun'), error })
  }
  if (tagKey(name) !== tag && field('merge') !== name) {
    const tags = await web.blog.listings.tags()
    const from = findName(tags, tag)
    const to = findName(tags, tagKey(name))
    if (to !== undefined) return confirmMerge(context, from ?? tag, to)
  }
  const { done, isComplete } = await renameFromForm(context, tag, name)
  return redirect(isComplete ? { done } : { done, tag, name })
}
