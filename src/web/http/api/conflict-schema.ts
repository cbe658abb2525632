/** The schema of an open conflict in a post. */

import { z } from 'zod'

import { addedFieldNames } from '../../../../buckets/posts/fields/optional-fields.ts'
import { conflictFieldSchema } from '../../../../buckets/posts/fields/post-fields.ts'
import type { OpenConflict } from '../../../../buckets/posts/schema.ts'
import { defineResponse } from './schema-names.ts'

const formatNames = (names: readonly string[]): string => `\`${names.join('`, `')}\``

const lines = z.tuple([z.int().min(0), z.int().min(0)])

/** Identifies the conflicting part when the field is `kind`. */
export const conflictPart: z.ZodExactOptional<z.ZodString> = z
  .string()
  .describe(
    `If \`field\` is \`kind\`: ${formatNames(['type', 'language', 'math', ...addedFieldNames])}, a custom field (\`data.cookTime\`), a relation (\`relations.HASH\`) or the spelling of a tag (\`tagNames.HASH\`).`,
  )
  .exactOptional()

/** Omits the conflicting texts, which `/api/posts/{id}/conflicts` returns. */
export const conflictSchema: z.ZodType<OpenConflict> = defineResponse(
  'Conflict',
  'Two concurrent saves changed the same content. Both are preserved. The later one is shown, unless it would restore more removed text.',
  {
    id: z.string(),
    field: conflictFieldSchema,
    part: conflictPart,
    base: z.string().nullable().describe('The common ancestor revision, or null if there is none.'),
    hidden: z.string().describe('The revision whose text is not shown.'),
    shown: z.string(),
    range: z
      .object({ base: lines, hidden: lines, shown: lines })
      .describe('For the body: the start and exclusive end line in each revision.')
      .exactOptional(),
  },
)
