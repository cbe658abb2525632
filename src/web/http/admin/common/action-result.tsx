/** Shows the result of an action when the list that normally surrounds it cannot be loaded. */

import type { Child } from 'hono/jsx'

import { isStoreOutage } from '../../request/problem.ts'
import { adminPage, type AdminContext } from './admin-page.tsx'
import { Notice } from './components.tsx'

/**
 * Writes need one node, but lists need an index query, so an action can succeed while its list is unavailable.
 *
 * @throws `error`, unless the store is unavailable and the request follows an action (`?done=`).
 */
export function showActionResult(
  context: AdminContext,
  error: unknown,
  page: { readonly title: string; readonly result: Child },
): Promise<Response> {
  if (!isStoreOutage(error) || context.c.req.query('done') === undefined) throw error
  return adminPage(context, {
    title: page.title,
    children: (
      <>
        {page.result}
        <Notice isNeutral>{context.locale.admin.lists.unavailable}</Notice>
      </>
    ),
  })
}
