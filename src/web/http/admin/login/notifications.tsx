/** The account page's form for review emails. It is separate, so that saving a stale profile cannot change the setting. */

import type { Child } from 'hono/jsx'

import { hasRole } from '../../../../common/blog/roles.ts'
import { Form } from '../../pages/form.tsx'
import type { AdminContext } from '../common/admin-page.tsx'
import { Checkbox, Hidden, Submit } from '../common/field.tsx'

export const notificationsPath = '/admin/account/notifications'

export function NotificationForm({ context }: { context: AdminContext }): Child {
  const { web, signedIn, locale } = context
  if (!hasRole(signedIn.role, 'editor')) return null
  const { email, reviewEmails } = signedIn.account
  const messages = locale.admin.account
  const addressHint = email === '' ? messages.needsEmail : email
  return (
    <Form action={notificationsPath}>
      <h2 id="notifications">{messages.notifications}</h2>
      <Hidden seen={reviewEmails?.version} />
      <Checkbox
        name="reviewEmails"
        value="on"
        class="tick"
        isOn={reviewEmails?.isOn === true}
        label={messages.reviewEmails}
        hint={web.config.sendsMail === true ? addressHint : messages.needsMailServer}
      />
      <Submit label={messages.saveNotifications} />
    </Form>
  )
}
