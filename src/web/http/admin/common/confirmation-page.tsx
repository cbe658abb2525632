/** Says what an action will revoke, and submits it again once the user agrees. */

import type { Child } from 'hono/jsx'

import { Form } from '../../pages/form.tsx'
import { adminPage, type AdminContext } from './admin-page.tsx'
import { Button, Hidden } from './field.tsx'

interface Confirmation {
  /** The title and the button. */
  readonly label: string
  readonly action: string
  readonly back: string
  readonly fields: Readonly<Record<string, string | undefined>>
  readonly children: Child
}

export function confirmationPage(
  context: AdminContext,
  { label, action, back, fields, children }: Confirmation,
): Promise<Response> {
  return adminPage(context, {
    title: label,
    children: (
      <Form id="confirm-loss" action={action}>
        <Hidden {...fields} />
        {children}
        <div class="acts">
          <Button class="danger" label={label} />
          <a href={back}>{context.locale.admin.erasing.cancel}</a>
        </div>
      </Form>
    ),
  })
}
