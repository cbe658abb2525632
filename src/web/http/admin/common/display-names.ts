/** Resolves usernames and system actors to display names. */

import { ignoreStoreError } from '../../../../common/errors.ts'
import { isReservedName, systemActors } from '../../../../common/blog/reserved-names.ts'
import type { AdminMessages } from '../../i18n/messages.ts'
import type { GuestContext } from './admin-page.tsx'

const systemLabels: Readonly<Record<string, keyof AdminMessages['actors']>> = {
  [systemActors.merge]: 'server',
  [systemActors.slugs]: 'server',
  [systemActors.server]: 'server',
  [systemActors.importer]: 'import',
  [systemActors.operator]: 'terminal',
  '': 'somebody',
}

/** Returns the display name for the author of a revision or moderation decision. */
export type DisplayNames = (by: string) => string

/** Loads the display names for the given revisions. Falls back to the username if an account cannot be read. */
export async function loadDisplayNames(
  { web: { blog }, locale }: Pick<GuestContext, 'web' | 'locale'>,
  saves: readonly { readonly by: string; readonly with?: readonly string[] }[],
): Promise<DisplayNames> {
  const accounts = new Set(
    saves
      .flatMap((save) => [save.by, ...(save.with ?? [])])
      .filter((by) => systemLabels[by] === undefined && !isReservedName(by)),
  )
  const entries = await Promise.all(
    [...accounts].map(async (by) => {
      const account = await blog.authors.read(by).catch(ignoreStoreError)
      return [by, account?.displayName ?? by] as const
    }),
  )
  const known = new Map(entries)
  return (by) => {
    const name = systemLabels[by]
    return name === undefined ? (known.get(by) ?? by) : locale.admin.actors[name]
  }
}
