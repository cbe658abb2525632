/** `/admin/posts/ID/handover`: an editor chooses who may edit the post besides its creator. */

import { unquoteByline } from '../../../../../buckets/names.ts'
import { fill } from '../../i18n/messages.ts'
import { Form } from '../../pages/form.tsx'
import { requireFound } from '../../request/problem.ts'
import { adminPage, type AdminContext, type AdminFormContext } from '../common/admin-page.tsx'
import { formatValidationError, Hidden, Submit } from '../common/field.tsx'
import { Notice } from '../common/components.tsx'
import { bulkHandoverPath, editorPath, handoverPath, withQuery } from '../common/paths.ts'
import { getPostId, readEditablePost } from '../common/post-access.ts'
import { readPostName } from '../common/post-name.ts'
import { parseHandoverVersion, readRecipient, RecipientField } from './form.tsx'

export async function show(context: AdminContext, error?: string): Promise<Response> {
  const { web, c, locale } = context
  const messages = locale.admin.handover
  const post = requireFound(await readEditablePost(context))
  const { id, author: byline, handover } = post
  const [accounts, name] = await Promise.all([
    web.blog.authors.list([]),
    readPostName(context, post),
  ])
  const isDone = error === undefined && c.req.query('done') !== undefined
  return adminPage(context, {
    title: messages.title,
    status: error === undefined ? 200 : 409,
    children: (
      <Form action={handoverPath(id)}>
        <Notice>{isDone ? messages.saved : undefined}</Notice>
        <h2>
          <a href={editorPath(id)}>{name}</a>
        </h2>
        <Hidden seen={handover?.version.join(' ')} />
        <RecipientField accounts={accounts} chosen={handover?.to} error={error} />
        <Submit label={locale.admin.account.save} />
        {byline === '' ? null : (
          <p>
            <a href={withQuery(bulkHandoverPath, { byline, to: handover?.to })}>
              {fill(messages.allWithByline, { byline: unquoteByline(byline) })}
            </a>
          </p>
        )}
      </Form>
    ),
  })
}

export async function submit(context: AdminFormContext): Promise<Response> {
  const { web, c, field, locale } = context
  const to = await readRecipient(context, field('to'))
  const seen = parseHandoverVersion(field('seen'))
  try {
    const post = requireFound(await web.blog.posts.handOver(getPostId(context), to, seen))
    return c.redirect(`${handoverPath(post.id)}?done`, 303)
  } catch (error) {
    return show(context, formatValidationError(error, locale))
  }
}
