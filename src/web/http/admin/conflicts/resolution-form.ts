/** The form fields and buttons with which a user resolves conflicts. */

import { z } from 'zod'

import { normaliseText } from '../../../../../buckets/posts/fields/post-fields.ts'
import { tryParseJson } from '../../../../common/encoding/json.ts'
import {
  resolutions,
  type Choice,
  type Resolution,
} from '../../../../store/blog/conflicts/resolution.ts'

const resolveActionSchema = z.union([
  z.strictObject({
    id: z.string(),
    resolution: z.enum(['shown', 'hidden', 'both', 'own']),
    text: z.string().exactOptional(),
    was: z.string().regex(/^[0-9a-f]{64}(?:\.[0-9a-f]{64})*$/),
    isLive: z.boolean(),
  }),
  z.strictObject({
    id: z.string(),
    edit: z.object({ from: z.string(), to: z.string() }).exactOptional(),
  }),
])

/**
 * The value of a `resolve` button, for a saved conflict or an overlap. It includes what the user saw, because the
 * editor's script submits no hidden fields with it.
 */
export type ResolveAction =
  | {
      readonly id: string
      readonly resolution: Resolution
      /** For the resolution `own`. */
      readonly text?: string
      readonly was: string
      readonly isLive: boolean
    }
  | { readonly id: string; readonly edit?: { readonly from: string; readonly to: string } }

export function parseResolveAction(value: string): ResolveAction | undefined {
  return resolveActionSchema.safeParse(tryParseJson(value)).data
}

export const resolutionFieldName = (conflictId: string): string => `answer-${conflictId}`
export const customTextFieldName = (conflictId: string): string => `own-${conflictId}`

/** Reads the form's choices, keyed by conflict id. */
export function readChoices(form: URLSearchParams): ReadonlyMap<string, Choice> {
  const choices = new Map<string, Choice>()
  for (const [name, value] of form) {
    const id = /^answer-([0-9a-f]{64})$/.exec(name)?.[1]
    if (id === undefined) continue
    const resolution = resolutions.find((each) => each === value) ?? 'later'
    choices.set(id, {
      resolution,
      customText: normaliseText(form.get(customTextFieldName(id)) ?? ''),
    })
  }
  return choices
}
