/** Finds the API tokens that depend on an account. */

import type { Blog, TokenView } from '../blog.ts'

/**
 * Lists the working tokens that the users created, directly or through another token.
 * @param unread - receives the ids of the tokens that are unavailable.
 * @param erased - usernames. An erasure also removes the tokens that have such a name, whoever created them.
 */
export async function listCreatedTokens(
  { tokens }: Pick<Blog, 'tokens'>,
  names: readonly string[],
  unread: string[],
  erased: readonly string[],
): Promise<readonly TokenView[]> {
  return (await tokens.list(unread)).filter(
    ({ app, name, createdBy = '' }) =>
      app === undefined && (names.includes(createdBy) || erased.includes(name.toLowerCase())),
  )
}
