/** The fields that both handover forms have. */

import type { Child } from 'hono/jsx'

import { hasRole } from '../../../../common/blog/roles.ts'
import type { AuthorView } from '../../../../store/blog/blog.ts'
import { useAdminMessages } from '../../i18n/locale.ts'
import { requireFound } from '../../request/problem.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import { Select } from '../common/field.tsx'

/** Offers the users who cannot edit every post. */
export function RecipientField(props: {
  accounts: readonly AuthorView[]
  chosen: string | undefined
  error?: string | undefined
}): Child {
  const { accounts, chosen, error } = props
  const messages = useAdminMessages().handover
  const users = accounts
    .filter(({ name, role }) => name === chosen || (role !== 'none' && !hasRole(role, 'editor')))
    .map(({ name, displayName }) => [name, `${displayName} (${name})`] as const)
  return (
    <Select
      name="to"
      label={messages.label}
      hint={messages.hint}
      of={[['', messages.nobody], ...users]}
      chosen={chosen}
      error={error}
    />
  )
}

/** @returns an existing username, or empty for nobody. */
export async function readRecipient({ web }: AdminContext, name: string): Promise<string> {
  return name && requireFound(await web.blog.authors.read(name)).name
}

/** Finds the ids of the handovers that a form displayed. */
export const parseHandoverVersion = (text: string): readonly string[] =>
  text.match(/\w{26}:[\w.-]{0,64}/g) ?? []
