/** The post list's forms for bulk actions and tag renaming. */

import type { Child } from 'hono/jsx'

import { limits } from '../../../../common/limits.ts'
import { formatPlural, useAdminMessages, useLocale } from '../../i18n/locale.ts'
import { Form } from '../../pages/form.tsx'
import type { AdminContext } from '../common/admin-page.tsx'
import { Button } from '../common/field.tsx'
import { listPath, type ListView } from './find-posts.ts'

/**
 * The bulk action buttons.
 * @param props.ids - the ids of all selectable posts on the page.
 */
export function BulkActionBar(props: {
  view: ListView
  ids: readonly string[]
  mayPublish: boolean
}): Child {
  const { view, ids, mayPublish } = props
  const locale = useLocale()
  const { posts: messages, editorBar, moderation } = useAdminMessages()
  const isDeleted = view.statusFilter === 'deleted'
  return (
    <fieldset class="bar">
      <legend class="unseen">{moderation.bulkActions}</legend>
      <input type="checkbox" id="every" name="every" value={ids.join(' ')} />
      <label for="every">{formatPlural(locale, messages.selectAll, ids.length)}</label>
      <div class="for-ticked">
        <span class="acts">
          {/* This comes first, because Enter in the field activates the form's first button. */}
          <input
            name="tag"
            type="text"
            list="known-tags"
            maxlength={limits.tagCharsMax}
            aria-label={messages.tag}
            placeholder={messages.tag}
          />
          <Button name="do" value="tag" label={messages.addTag} />
          <Button name="do" value="untag" label={messages.removeTag} />
        </span>
        <span class="acts">
          {mayPublish ? (
            <Button name="do" value="published" label={editorBar.actions.publish} />
          ) : null}
          <Button
            name="do"
            value="draft"
            label={isDeleted ? editorBar.actions.restore : editorBar.actions.unpublish}
          />
          {isDeleted ? null : (
            <Button name="do" value="deleted" class="danger" label={editorBar.actions.delete} />
          )}
        </span>
      </div>
    </fieldset>
  )
}

export function RenameTag(props: { context: AdminContext; view: ListView; name: string }): Child {
  const { context, view, name } = props
  const messages = useAdminMessages().posts
  return (
    <Form action={listPath(view)} class="find rename">
      <input type="hidden" name="begun" value={context.c.req.query('done')} />
      <label for="rename">{messages.renameTo}</label>
      <input
        id="rename"
        name="rename"
        type="text"
        value={name}
        list="known-tags"
        maxlength={limits.tagCharsMax}
        aria-describedby="rename-hint"
        required
      />
      <Button label={messages.rename} />
      <p class="hint" id="rename-hint">
        {messages.renameHint}
      </p>
    </Form>
  )
}
