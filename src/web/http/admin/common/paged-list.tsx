/** Searches and paginates a list that is held in memory. */

import type { Child } from 'hono/jsx'

import { containsAll, parseSearchTerms } from '../../../../common/encoding/text.ts'
import { limits } from '../../../../common/limits.ts'
import type { AdminContext } from './admin-page.tsx'
import { Pagination, shortListMax } from './components.tsx'
import { Button } from './field.tsx'
import { withQuery } from './paths.ts'

const rowsPerPage = 100

function readPosition({ c }: AdminContext): Record<'find' | 'page', string | undefined> {
  return {
    find: c.req.query('find')?.trim().slice(0, limits.queueFindCharsMax) || undefined,
    page: /^[1-9]\d{0,5}$/.exec(c.req.query('page') ?? '')?.[0],
  }
}

/** The requested path with the position in its list, to which a form returns. */
export const buildPath = (
  context: AdminContext,
  params: Parameters<typeof withQuery>[1] = {},
): string => withQuery(context.c.req.path, { ...readPosition(context), ...params })

export function PagedList<T>(props: {
  readonly context: AdminContext
  readonly items: readonly T[]
  readonly searched: (item: T) => readonly string[]
  readonly renderRow: (item: T) => Child
  readonly noneFound: string
}): Child {
  const { context, items, searched, renderRow, noneFound } = props
  const { posts } = context.locale.admin
  const { find = '', page: requested = '1' } = readPosition(context)
  const terms = parseSearchTerms(find)
  const found = items.filter((item) => containsAll(searched(item), terms))
  const pageCount = Math.max(1, Math.ceil(found.length / rowsPerPage))
  const page = Math.min(Number(requested), pageCount)
  return (
    <>
      {items.length <= shortListMax && find === '' ? null : (
        <form role="search" action={context.c.req.path} class="find">
          <input name="find" type="search" value={find} aria-label={posts.search} />
          <Button label={posts.search} />
        </form>
      )}
      {found.length === 0 ? (
        <p class="empty">{noneFound}</p>
      ) : (
        <ul class="sessions">
          {found.slice((page - 1) * rowsPerPage, page * rowsPerPage).map(renderRow)}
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

/** A button that opens a page about one row. */
export function RowLink({ path, label, name }: Record<'path' | 'label' | 'name', string>): Child {
  return (
    <a class="button compact" href={path} aria-label={`${label}: ${name}`}>
      {label}
    </a>
  )
}
