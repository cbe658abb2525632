/** The post list's choice between the order of saving and the order of publication. */

import type { Child } from 'hono/jsx'

import { useAdminMessages } from '../../i18n/locale.ts'
import { isSortable, listPath, type ListView } from './find-posts.ts'

export function SortLinks({ view }: { view: ListView }): Child {
  const messages = useAdminMessages().posts
  if (!isSortable(view)) return null
  const link = (sort: ListView['sort'], label: string): Child => (
    <a
      href={listPath({ ...view, sort, cursor: undefined })}
      aria-current={sort === view.sort ? 'true' : undefined}
    >
      {label}
    </a>
  )
  return (
    <nav class="sort" aria-labelledby="sort-label">
      <span id="sort-label">{messages.sortBy}</span> {link(undefined, messages.lastSaved)}{' '}
      {link('date', messages.publicationDate)}
      {view.statusFilter === 'all' ? <p class="hint">{messages.draftsFirstHint}</p> : null}
      {view.sort === undefined ? null : <p class="hint">{messages.byDateHint}</p>}
    </nav>
  )
}
