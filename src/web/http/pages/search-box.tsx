/** The search form, used on the search page and on 404 pages. */

import type { Child } from 'hono/jsx'

import { limits } from '../../../common/limits.ts'
import { useMessages } from '../i18n/locale.ts'

/**
 * @param value - the current search terms.
 * @param isFocused - whether to autofocus the input.
 */
export function SearchBox(props: { readonly value?: string; readonly isFocused?: boolean }): Child {
  const { value = '', isFocused = false } = props
  const messages = useMessages().searchBox
  return (
    <form class="search" role="search" action="/search">
      <input
        type="search"
        name="q"
        value={value}
        maxlength={limits.searchQueryCharsMax}
        aria-label={messages.field}
        required
        autofocus={isFocused}
      />
      <button type="submit">{messages.submit}</button>
    </form>
  )
}
