/** Finds the API tokens that depend on an account. */

import type { Blog, TokenView } from '../blog.ts'

/**
 * Lists the working tokens that the users created, directly or through another token.
 * @param unread - receives the ids of the tokens that are unavailable.
 */
export async function listCreatedTokens(
  { tokens }: Pick<Blog, 'tokens'>,
  names: readonly string[],
  unread: string[] = [],
): Promise<readonly TokenView[]> {
  return (await tokens.list(unread)).filter(
    ({ app, createdBy = '' }) => app === undefined && names.includes(createdBy),
  )
}
