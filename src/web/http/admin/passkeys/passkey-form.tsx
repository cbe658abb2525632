/** The form that `src/web/browser/entries/passkey.ts` fills in and sends. Without scripts, or without passkeys in the browser, it is hidden. */

import type { Child } from 'hono/jsx'

import { useAdminMessages } from '../../i18n/locale.ts'
import { Form } from '../../pages/form.tsx'
import { Button } from '../common/field.tsx'

const hidden: Readonly<Record<string, string>> = { hidden: 'hidden' }

export function PasskeyForm(props: {
  readonly action: string
  /** For `navigator.credentials`, with base64url for bytes. */
  readonly options: object
  readonly label: string
  readonly children?: Child
}): Child {
  const { action, options, label, children } = props
  return (
    <Form id="passkey" action={action} data-options={JSON.stringify(options)} {...hidden}>
      <input type="hidden" name="credential" value="" />
      {children}
      <p class="error" role="alert" {...hidden}>
        {useAdminMessages().passkeys.cancelled}
      </p>
      <p>
        <Button label={label} />
      </p>
    </Form>
  )
}
