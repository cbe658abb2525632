/** `/admin/posts/ID/delivery`: how many subscribers have received a post. */

import { adminPage, contentLanguage, type AdminContext } from '../common/admin-page.tsx'
import { Stats } from '../common/components.tsx'
import { editorPath } from '../common/paths.ts'
import { requireEditablePost } from '../common/post-access.ts'

const states = ['sent', 'pending', 'failed'] as const

export async function showDeliveryRecord(context: AdminContext): Promise<Response> {
  const { web, locale } = context
  const messages = locale.admin.delivery
  const post = await requireEditablePost(context)
  const record = await web.blog.deliveries.read(post.id)
  return adminPage(context, {
    title: messages.title,
    children: (
      <>
        <p>
          <a href={editorPath(post.id)} dir="auto" lang={contentLanguage(context)}>
            {post.title}
          </a>
        </p>
        {states.every((state) => record[state] === 0) ? (
          <p>{post.webOnly === true ? messages.webOnly : messages.none}</p>
        ) : (
          <>
            <Stats
              figures={states.map((state) => ({
                name: messages[state],
                value: locale.number(record[state]),
              }))}
            />
            <p class="hint">{messages.hint}</p>
          </>
        )}
      </>
    ),
  })
}
