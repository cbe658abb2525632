/** `/admin/media/delete`: shows where a file is used, and deletes it after confirmation. */

import type { Child } from 'hono/jsx'

import { mediaPath } from '../../../../../buckets/media/urls.ts'
import { useAdminMessages } from '../../i18n/locale.ts'
import { fillWith } from '../../i18n/messages.ts'
import { readFileUsage, type FileUsage } from '../../queries/file-usage.ts'
import { isStoreOutage, requireFound } from '../../request/problem.ts'
import { Form } from '../../pages/form.tsx'
import { adminPage, type AdminContext, type AdminFormContext } from '../common/admin-page.tsx'
import { Notice } from '../common/components.tsx'
import { Button, Hidden } from '../common/field.tsx'
import { editorPath, withQuery } from '../common/paths.ts'
import { readPostName } from '../common/post-name.ts'
import { deletePath, path as libraryPath } from './media.tsx'

const unknownUsage: FileUsage = { posts: [], inSettings: false, isReliable: false, next: null }

export async function confirmFileDeletion(context: AdminContext): Promise<Response> {
  const { web, c, locale } = context
  const messages = locale.admin.media.deletion
  const file = await web.blog.media.open(c.req.query('file') ?? '')
  // The Back button leads here after a deletion.
  if (file === undefined) return c.redirect(libraryPath, 303)
  const cursor = c.req.query('cursor')
  // Index queries can fail during a partition, which must not prevent a deletion.
  const usage = await readFileUsage(web.blog, file.hash, cursor, (post) =>
    readPostName(context, post),
  ).catch((error: unknown) => {
    if (isStoreOutage(error)) return unknownUsage
    throw error
  })
  return adminPage(context, {
    title: messages.title,
    children: (
      <Form action={deletePath} class="narrow">
        <p>
          {fillWith(messages.intro, {
            name: (
              <a href={mediaPath(file)}>
                <bdi>{file.name}</bdi>
              </a>
            ),
          })}
        </p>
        <Usage usage={usage} hash={file.hash} isFirstPage={cursor === undefined} />
        <Hidden file={file.hash} />
        <div class="acts">
          <Button class="danger" label={messages.title} />
          <a href={libraryPath}>{locale.admin.erasing.cancel}</a>
        </div>
      </Form>
    ),
  })
}

function Usage({
  usage,
  hash,
  isFirstPage,
}: {
  usage: FileUsage
  hash: string
  isFirstPage: boolean
}): Child {
  const messages = useAdminMessages().media.deletion
  const { posts, inSettings, isReliable, next } = usage
  return (
    <>
      {isReliable ? null : <Notice isNeutral>{messages.incomplete}</Notice>}
      {inSettings ? <Notice isNeutral>{messages.inSettings}</Notice> : null}
      {posts.length === 0 ? null : (
        <>
          <h2>{messages.usedBy}</h2>
          <ul>
            {posts.map(({ id, title }) => (
              <li>
                <a href={editorPath(id)}>{title}</a>
              </li>
            ))}
          </ul>
        </>
      )}
      {posts.length === 0 && next === null && isReliable ? (
        <p>{isFirstPage ? messages.unused : messages.noMore}</p>
      ) : null}
      {next === null ? null : (
        <p>
          <a href={withQuery(deletePath, { file: hash, cursor: next })}>{messages.checkMore}</a>
        </p>
      )}
    </>
  )
}

export async function deleteFile({ web, c, form, signedIn }: AdminFormContext): Promise<Response> {
  requireFound(await web.blog.media.remove(form.get('file') ?? '', signedIn.name))
  return c.redirect(`${libraryPath}?deleted`, 303)
}
