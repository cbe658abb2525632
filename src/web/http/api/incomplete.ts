/** The `incomplete` flag of lists that come from an index query. */

import { z } from 'zod'

import type { AppContext } from '../context/app-context.ts'

export const incompleteSchema: z.ZodExactOptional<z.ZodBoolean> = z
  .boolean()
  .exactOptional()
  .describe(
    'Present while nodes are down, recovering or rebalancing, or have lost data. Items may be missing.',
  )

export function flagIncomplete({ blog }: AppContext): { readonly incomplete?: true } {
  return blog.ring.isSteady() ? {} : { incomplete: true }
}
