/**
 * Decides which custom fields are public: those that the post's content type declares. A deleted type declares none,
 * and a type that was never declared hides none. Pure.
 */

import type { PostFields } from './post-fields.ts'

/** The field names of each content type that has ever been declared. */
export type DeclaredFields = Readonly<Record<string, readonly string[]>>

type Typed = Pick<PostFields, 'type' | 'data'>

/** @param declared - undefined while the settings are unknown, which hides every field. */
export function isPublicField(
  declared: DeclaredFields | undefined,
  type: string,
  name: string,
): boolean {
  if (declared === undefined) return false
  return !Object.hasOwn(declared, type) || declared[type]?.includes(name) === true
}

export function listHiddenFields(
  { type = '', data = {} }: Typed,
  declared: DeclaredFields | undefined,
): readonly string[] {
  return Object.keys(data).filter((name) => !isPublicField(declared, type, name))
}

export function pickPublicData<Value>(
  { type = '', data = {} }: { readonly type?: string; readonly data?: Record<string, Value> },
  declared: DeclaredFields | undefined,
): Readonly<Record<string, Value>> {
  return Object.fromEntries(
    Object.entries(data).filter(([name]) => isPublicField(declared, type, name)),
  )
}
