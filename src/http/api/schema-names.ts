/** Registries of named request and response schemas, for the OpenAPI document. */

import { z } from 'zod'

type Named = z.core.$ZodRegistry<{ id: string; description: string }>

export const taken: Named = z.registry()
export const answered: Named = z.registry()

type Fields = Readonly<Record<string, z.ZodType>>

type Name = <F extends Fields>(id: string, description: string, fields: F) => z.ZodObject<F>

const nameIn =
  (names: Named, make: <F extends Fields>(fields: F) => z.ZodObject<F> = z.object): Name =>
  (id, description, fields) => {
    const schema = make(fields)
    names.add(schema, { id, description })
    return schema
  }

export const takes: Name = nameIn(taken)
/** Rejects unknown fields, so that a misspelt field is not silently ignored. */
export const takesOnly: Name = nameIn(taken, (fields) => z.object(fields).strict())
export const answers: Name = nameIn(answered)

/** Makes every field optional. */
export function optional<S extends Fields>(
  fields: S,
): { [K in keyof S]: z.ZodExactOptional<S[K]> } {
  const all = Object.entries(fields).map(([name, schema]) => [name, z.exactOptional(schema)])
  return Object.fromEntries(all) as { [K in keyof S]: z.ZodExactOptional<S[K]> }
}

/** ISO 8601, UTC. */
export const timeSchema: z.ZodType<string> = z.iso.datetime()

export const idSchema: z.ZodType<string> = z
  .string()
  .regex(/^[0-7][0-9A-HJKMNP-TV-Z]{25}$/)
  .describe('A ULID.')

export const nextSchema: z.ZodType<string | null> = z
  .string()
  .nullable()
  .describe('The `cursor` for the next page, or null on the last page.')
