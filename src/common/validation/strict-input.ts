/** Parses the input of the API and the library, and rejects every field that would have no effect. */

import { z } from 'zod'

import { distanceWithin } from '../encoding/edit-distance.ts'
import { isJsonObject } from '../encoding/json.ts'
import { InvalidInputError, issuesMax } from '../errors.ts'

const valuesMax = 5_000
const nameCharsMax = 64
/** A name is near if it differs in at most a third of its characters, and in at most this many. */
const editsMax = 3

type Input = Readonly<Record<string, unknown>>

interface ReadOnlyFields {
  readonly names: readonly string[]
  readonly isRead: (sent: Input, name: string) => boolean
}

const readOnlyFields = new WeakMap<z.core.$ZodType, ReadOnlyFields>()

export const hasIdOrRevision = (sent: Input): boolean => 'id' in sent || 'revision' in sent

/**
 * Lets a client send a resource back as it read it.
 * @param names - fields that are accepted only if `isRead` is true. Parsing removes those that the schema lacks.
 */
export function withReadOnly<Schema extends z.ZodObject>(
  schema: Schema,
  names: readonly string[],
  isRead: ReadOnlyFields['isRead'] = hasIdOrRevision,
): Schema {
  readOnlyFields.set(schema, { names, isRead })
  return schema
}

export const shortenName = (name: string): string =>
  name.slice(0, nameCharsMax).toWellFormed() || '""'

/** Ignores case and separators, so that `published_at` is `publishedAt`. */
const simplify = (name: string): string => name.toLowerCase().replaceAll(/[\W_]/g, '')

/** What WordPress, Ghost and other platforms call the body. */
const bodyNames =
  /^(?:(?:post_)?content|(?:body_)?(?:html|markdown)|lexical|mobiledoc|(?:plain)?text)$/

const meansBody = (name: string, known: readonly string[]): boolean =>
  known.includes('body') && bodyNames.test(name)

/** Names the nearest valid name, or all of them if none is near. */
export function describeUnknownName(name: string, known: readonly string[]): string {
  if (known.length === 0) return 'is unknown; omit it'
  const sent = meansBody(name, known) ? 'body' : simplify(shortenName(name))
  const max = Math.min(editsMax, Math.floor(sent.length / 3))
  const distances = known.map((each) => distanceWithin(max, sent, simplify(each)))
  const least = Math.min(...distances)
  return least <= max
    ? `is unknown; did you mean ${known[distances.indexOf(least)]}?`
    : `is unknown; use one of ${known.join(', ')}`
}

export interface UnknownField {
  readonly path: readonly (string | number)[]
  readonly value: unknown
  readonly message: string
}

/** Finds the keys that a schema would remove. A loose object has none. The depth is bounded by the schema's. */
export function* findUnknownFields(
  schema: z.core.$ZodType,
  sent: unknown,
  path: UnknownField['path'] = [],
): Generator<UnknownField> {
  const { def } = schema._zod
  if ('innerType' in def) yield* findUnknownFields(def.innerType as z.core.$ZodType, sent, path)
  else if (schema instanceof z.ZodPipe) yield* findUnknownFields(schema.in, sent, path)
  else if (schema instanceof z.ZodArray && Array.isArray(sent)) {
    for (const [at, item] of sent.entries())
      yield* findUnknownFields(schema.element, item, [...path, at])
  } else if (schema instanceof z.ZodObject && isJsonObject(sent)) {
    if (schema.def.catchall instanceof z.ZodUnknown) return
    const shape: Readonly<Record<string, z.ZodType>> = schema.shape
    const readOnly = readOnlyFields.get(schema)
    for (const [name, value] of Object.entries(sent)) {
      const field = Object.hasOwn(shape, name) ? shape[name] : undefined
      const at = [...path, name]
      if (readOnly?.names.includes(name) === true) {
        const advice = meansBody(name, Object.keys(shape))
          ? 'send Markdown or HTML in body'
          : 'omit it'
        if (!readOnly.isRead(sent, name))
          yield { path: at, value, message: `is read-only; ${advice}` }
      } else if (field === undefined) {
        const known = Object.keys(shape).filter((each) => readOnly?.names.includes(each) !== true)
        yield { path: at, value, message: describeUnknownName(name, known) }
      } else yield* findUnknownFields(field, value, at)
    }
  }
}

/** @throws InvalidInputError naming the first of these fields, if there are any. */
export function rejectUnknownFields(fields: Iterable<Omit<UnknownField, 'value'>>): void {
  const issues = Iterator.from(fields)
    .take(issuesMax)
    .map(({ path, message }) => ({ field: formatPath(path), message }))
    .toArray()
  if (issues.length > 0) throw new InvalidInputError(issues)
}

const formatPath = (path: readonly PropertyKey[]): string =>
  path.map((part) => shortenName(String(part))).join('.')

function isHuge(sent: unknown): boolean {
  const values = [sent]
  for (const value of values) {
    if (typeof value !== 'object' || ArrayBuffer.isView(value)) continue
    for (const each of Object.values(value ?? {})) if (values.push(each) > valuesMax) return true
  }
  return false
}

/** Like `safeParse`, but stops at the first issue of a huge input, because collecting all can take seconds. */
export function parseQuickly<T>(
  schema: z.ZodType<T>,
  sent: unknown,
  context?: z.core.ParseContext<z.core.$ZodIssue>,
): z.ZodSafeParseResult<T> {
  const options = { ...context, abortEarly: isHuge(sent) }
  return schema.safeParse(sent, options)
}

/**
 * @param name - what errors call the input as a whole.
 * @throws InvalidInputError naming the unknown fields, or else the invalid ones.
 */
export function parseStrictly<T>(name: string, schema: z.ZodType<T>, sent: unknown): T {
  const parsed = parseQuickly(schema, sent, {
    error: ({ input }) =>
      input === undefined ? 'is missing' : input === null ? 'must not be null' : undefined,
  })
  if (parsed.success || !isHuge(sent)) rejectUnknownFields(findUnknownFields(schema, sent))
  if (parsed.success) return parsed.data
  throw new InvalidInputError(
    parsed.error.issues.map(({ path, message }) => ({ field: formatPath(path) || name, message })),
  )
}
