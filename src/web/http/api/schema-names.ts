/** Registries of named request and response schemas, for the OpenAPI document. */

import { z } from 'zod'

type SchemaRegistry = z.core.$ZodRegistry<{ id: string; description: string }>

export const requestSchemas: SchemaRegistry = z.registry()
export const responseSchemas: SchemaRegistry = z.registry()

type Fields = Readonly<Record<string, z.ZodType>>

type DefineSchema = <F extends Fields>(id: string, description: string, fields: F) => z.ZodObject<F>

const registerIn =
  (registry: SchemaRegistry): DefineSchema =>
  (id, description, fields) => {
    const schema = z.object(fields)
    registry.add(schema, { id, description })
    return schema
  }

export const defineRequest: DefineSchema = registerIn(requestSchemas)
export const defineResponse: DefineSchema = registerIn(responseSchemas)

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

export const unreadSchema: z.ZodExactOptional<z.ZodArray<z.ZodString>> = z
  .array(z.string())
  .describe(
    'The ids of records that are omitted because they cannot be read. Absent if there are none.',
  )
  .exactOptional()

export const nextSchema: z.ZodType<string | null> = z
  .string()
  .nullable()
  .describe('The `cursor` for the next page, or null on the last page.')
