/** The element for every form that is posted. */

import type { Child, JSX } from 'hono/jsx'

/**
 * After Back or a reload, a browser fetches the page again and restores what was typed, but not the hidden fields. Old
 * values would then be submitted with the current version, and undo changes that the user never saw.
 * `autocomplete="off"` prevents that. A field with its own `autocomplete` is still offered autofill.
 *
 * @param props.autocomplete - set it to `on` only if the form displays no stored value, like the sign-in form.
 */
export function Form(props: JSX.IntrinsicElements['form'] & { readonly method?: never }): Child {
  const { autocomplete = 'off', ...rest } = props
  return <form method="post" {...rest} autocomplete={autocomplete} />
}
