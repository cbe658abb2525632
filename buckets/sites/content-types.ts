/**
 * Kinds of content with fields of their own, such as a recipe: each is a JSON Schema, merged by itself.
 *
 * They are a part of the settings. What posts hold in these fields is in `../post-fields.ts`.
 */

import { z } from 'zod'

import { registerSchema } from '../bucket.ts'
import { countingClock, unionBy, withUnknown, type Register } from '../lattice.ts'
import { mergeRetractable, retractableSchema, type Retractable } from '../retractable.ts'

/** A field, as JSON Schema says it. A `list` is an array of texts. */
export interface KindField {
  readonly type: 'string' | 'number' | 'integer' | 'boolean' | 'array'
  /** Its name for people. */
  readonly title?: string
  /** What stands below it in the form. */
  readonly description?: string
  /** A text must be one of these. */
  readonly enum?: readonly string[]
  /** What schema.org calls each of them, for search engines. */
  readonly 'x-schema-org'?: readonly string[]
  readonly format?: 'date' | 'date-time' | 'uri'
  /** Only an array has it. */
  readonly items?: { readonly type: 'string' }
  readonly minimum?: number
  readonly maximum?: number
}

export interface KindSchema {
  readonly type: 'object'
  /** Its name for people. */
  readonly title: string
  /** In the order in which they are asked for and shown. Their names are those of schema.org where it has them. */
  readonly properties: Readonly<Record<string, KindField>>
  /** Its type at schema.org, for search engines; absent: none. */
  readonly 'x-schema-org'?: string
  /** How readers see it, in Markdown with `{{field}}`; absent: as the types of its fields say. */
  readonly 'x-template'?: string
}

export interface Kind {
  /** What posts name it by, such as `recipe`. */
  readonly name: string
  readonly schema: KindSchema
}

/** null: it is removed. */
export interface KindChange {
  readonly name: string
  readonly schema: KindSchema | null
}

/** JSON is stored with its names sorted, so the order of the fields stands beside them. */
type StoredSchema = KindSchema & { readonly 'x-order'?: readonly string[] }

export interface StoredKind {
  readonly name: string
  /** null: it was removed. */
  readonly schema: Retractable<Register<StoredSchema | null>>
}

/** The line of a template where the text of the post stands. */
export const textLine: RegExp = /^\s*\{\{\s*text\s*\}\}\s*$/m

const fieldSchema: z.ZodType<KindField> = z.looseObject({
  type: z.enum(['string', 'number', 'integer', 'boolean', 'array']),
  title: z.string().exactOptional(),
  description: z.string().exactOptional(),
  enum: z.array(z.string()).exactOptional(),
  'x-schema-org': z.array(z.string()).exactOptional(),
  format: z.enum(['date', 'date-time', 'uri']).exactOptional(),
  items: z.looseObject({ type: z.literal('string') }).exactOptional(),
  minimum: z.number().exactOptional(),
  maximum: z.number().exactOptional(),
})

export const kindSchema: z.ZodType<KindSchema> = z.looseObject({
  type: z.literal('object'),
  title: z.string(),
  properties: z.record(z.string(), fieldSchema),
  'x-schema-org': z.string().exactOptional(),
  'x-template': z.string().exactOptional(),
})

const storedSchema: z.ZodType<StoredSchema> = kindSchema.and(
  z.looseObject({ 'x-order': z.array(z.string()).exactOptional() }),
)

export const storedKindsSchema: z.ZodType<readonly StoredKind[]> = z.array(
  z.looseObject({
    name: z.string(),
    schema: retractableSchema(registerSchema(storedSchema.nullable())),
  }),
)

/** Deleting a content type wins over a concurrent edit; undoing its import is an ordinary write. */
export function mergeKinds(
  a: readonly StoredKind[],
  b: readonly StoredKind[],
): readonly StoredKind[] {
  return unionBy(
    a,
    b,
    ({ name }) => name,
    (one, other) =>
      withUnknown<StoredKind>(one, other, {
        name: one.name,
        schema: mergeRetractable(one.schema, other.schema, (write) =>
          Number(write.value === null && countingClock(write) > 0),
        ),
      }),
  )
}

export const storedSchemaOf = (schema: KindSchema): StoredSchema => ({
  ...schema,
  'x-order': Object.keys(schema.properties),
})

/** Those that were not removed. */
export function kindsOf(stored: readonly StoredKind[]): readonly Kind[] {
  return stored.flatMap(({ name, schema: { value } }) => {
    if (value === null) return []
    const { 'x-order': order = [], ...schema } = value
    const place = ([field]: readonly [string, unknown]): number => order.indexOf(field)
    const fields = Object.entries(schema.properties).sort((a, b) => place(a) - place(b))
    return [{ name, schema: { ...schema, properties: Object.fromEntries(fields) } }]
  })
}
