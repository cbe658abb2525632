/**
 * Generates the OpenAPI 3.1 document from the schemas that validate requests.
 * Source: spec.openapis.org/oas/v3.1; JSON Schema 2020-12.
 */

import { z } from 'zod'

import { issuesMax } from '../../../common/errors.ts'
import { problems } from '../request/problem.ts'
import { idempotencyKeyCharsMax } from './endpoint.ts'
import type { ResponseHeader, Endpoint, ErrorCode, RequestHeader } from './endpoint.ts'
import { responseSchemas, defineResponse, requestSchemas } from './schema-names.ts'

export type JsonSchema = Readonly<Record<string, unknown>>

export interface Parameter {
  readonly name: string
  readonly in: 'path' | 'query' | 'header'
  readonly required: boolean
  readonly description?: string
  readonly style?: 'deepObject'
  readonly explode?: true
  readonly schema: JsonSchema
}

/** Keyed by media type. */
export type ContentDocument = Readonly<Record<string, { readonly schema: JsonSchema }>>

interface ResponseDocument {
  readonly description: string
  readonly headers?: Readonly<Record<string, JsonSchema>>
  readonly content: ContentDocument | undefined
}

export interface OperationDocument {
  readonly operationId: string
  readonly tags: readonly string[]
  readonly summary: string
  readonly description: string | undefined
  readonly security: readonly Readonly<Record<string, readonly string[]>>[]
  readonly parameters?: readonly Parameter[]
  readonly requestBody: { readonly required: true; readonly content: ContentDocument } | undefined
  readonly responses: Readonly<Record<string, ResponseDocument>>
}

export interface ApiDocument {
  readonly openapi: '3.1.0'
  readonly info: Readonly<Record<'title' | 'version' | 'description', string>>
  readonly servers: readonly { readonly url: string }[]
  readonly tags: readonly { readonly name: string }[]
  readonly paths: Readonly<Record<string, Readonly<Record<string, OperationDocument>>>>
  readonly components: {
    readonly schemas: Readonly<Record<string, JsonSchema>>
    readonly securitySchemes: Readonly<Record<string, JsonSchema>>
  }
}

/** The version of the API, not of the package. The major number changes with breaking changes. */
const apiVersion = '1.0'

const problemSchema = defineResponse(
  'Problem',
  'Problem details (RFC 9457). Clients should match on `code`.',
  {
    type: z.string(),
    title: z.string(),
    status: z.int(),
    code: z.enum(Object.keys(problems)),
    detail: z.string().describe('An explanation, with advice on how to proceed.').exactOptional(),
    outcome: z
      .enum(['definite', 'indefinite'])
      .describe(
        '`indefinite` means that the write may have succeeded. Retry with the same idempotency key.',
      )
      .exactOptional(),
    errors: z
      .array(z.object({ field: z.string(), message: z.string() }))
      .describe(`The invalid fields, at most ${issuesMax}.`)
      .exactOptional(),
  },
)

const requestHeaders: Readonly<Record<RequestHeader, Partial<Parameter>>> = {
  'If-Match': {
    description:
      'The `ETag` or `revision` that you read, or `*` for the current one. An edit of a post’s older revision is merged, not rejected.',
  },
  'If-None-Match': {
    description: 'The `ETag` of your cached copy. The response is 304 if it is still current.',
  },
  'Idempotency-Key': {
    description:
      'A unique string of your choice. It makes the request safe to retry, including after a 503.',
    schema: { type: 'string', minLength: 1, maxLength: idempotencyKeyCharsMax },
  },
  'Cache-Control': { description: '`no-cache` bypasses the server’s cache.' },
  'Content-Disposition': { description: 'Its `filename` names a raw body.' },
  Origin: { description: 'Set by browsers, and checked against `commentOrigins`.' },
}

const responseHeaderSchemas: Readonly<Record<ResponseHeader, JsonSchema>> = {
  ETag: {
    description: 'For a post, its revision in quotes. Otherwise opaque.',
    schema: { type: 'string' },
  },
  Location: { description: 'The URL of the resource.', schema: { type: 'string', format: 'uri' } },
  'Ringpost-Merge': {
    description:
      '`none`: there was no concurrent save. `clean`: the edits were merged. `conflict`: the edits overlap. `pending`: a revision is unavailable and will be merged later.',
    schema: { type: 'string', enum: ['none', 'clean', 'conflict', 'pending'] },
  },
  'Idempotent-Replayed': {
    description:
      'Present if the request repeats an earlier one, and was not applied again. The response shows the current post.',
    schema: { type: 'string', enum: ['true'] },
    required: false,
  },
}

/** Errors that every request may get. */
const commonErrors: readonly ErrorCode[] = [
  ...(['BLOG_BAD_PARAMETER', 'BLOG_BAD_REQUEST', 'BLOG_UNAUTHENTICATED'] as const),
  ...(Object.keys(problems) as ErrorCode[]).filter((code) => problems[code].status >= 500),
]

const bodyErrors = ['BLOG_BAD_JSON', 'BLOG_NOT_JSON', 'BLOG_BODY_TOO_LARGE'] as const

export function describeApi(
  groups: Readonly<Record<string, readonly Endpoint[]>>,
  { publicUrl }: { readonly publicUrl: string },
): ApiDocument {
  const paths: Record<string, Record<string, OperationDocument>> = {}
  for (const [group, endpoints] of Object.entries(groups)) {
    for (const endpoint of endpoints) {
      const [method = '', path = ''] = endpoint.at.split(' ')
      const methods = (paths[path] ??= {})
      methods[method.toLowerCase()] = describeEndpoint(withConditionalGet(endpoint), group)
    }
  }
  return {
    openapi: '3.1.0',
    info: {
      title: 'Ringpost',
      version: apiVersion,
      description: 'The JSON API of a Ringpost blog.',
    },
    servers: [{ url: publicUrl }],
    tags: Object.keys(groups).map((name) => ({ name })),
    paths,
    components: {
      schemas: {
        ...namedSchemas(requestSchemas, 'input'),
        ...namedSchemas(responseSchemas, 'output'),
      },
      securitySchemes: {
        token: {
          type: 'http',
          scheme: 'bearer',
          description:
            'Create a token with `ringpost token create` or `POST /api/tokens`. Its scope is `read`, `write` or `admin`; each includes the previous ones.',
        },
      },
    },
  }
}

/** Adds the ETag support that `sendJson` gives every GET. */
function withConditionalGet(endpoint: Endpoint): Endpoint {
  const { at, response, statuses, headers = [], responseHeaders = [] } = endpoint
  if (!at.startsWith('GET') || response === undefined || headers.includes('If-None-Match'))
    return endpoint
  return {
    ...endpoint,
    headers: [...headers, 'If-None-Match'],
    statuses: { ...statuses, 304: 'The response still matches `If-None-Match`.' },
    responseHeaders: [...responseHeaders, 'ETag'],
  }
}

function describeEndpoint(endpoint: Endpoint, group: string): OperationDocument {
  const { id, at, summary, details, scope, headers = [], body, errorCodes = [] } = endpoint
  const isPublicRead = scope === 'none' && at.startsWith('GET')
  const parameters: readonly Parameter[] = [
    ...[...at.matchAll(/\{(\w+)\}/g)].map(([, name = '']) => {
      return { name, in: 'path', required: true, schema: { type: 'string' } } as const
    }),
    ...queryParameters(endpoint.query),
    ...[...headers, ...(isPublicRead ? (['Cache-Control'] as const) : [])].map((name) => {
      const required = name === 'If-Match' && errorCodes.includes('BLOG_IF_MATCH_REQUIRED')
      return {
        name,
        in: 'header',
        required,
        schema: { type: 'string' },
        ...requestHeaders[name],
      } as const
    }),
  ]
  const content = endpoint.takesFile === true ? fileContent : jsonContent(body, requestSchemas)
  return {
    operationId: id,
    tags: [group],
    summary,
    description: details,
    security: scope === 'none' ? [{}, { token: [] }] : [{ token: [scope] }],
    parameters,
    requestBody: content && { required: true, content },
    responses: describeResponses(endpoint),
  }
}

const fileContent: ContentDocument = {
  'multipart/form-data': {
    schema: {
      type: 'object',
      properties: { file: { type: 'string', contentMediaType: 'application/octet-stream' } },
      required: ['file'],
    },
  },
  'application/octet-stream': { schema: {} },
}

function describeResponses(endpoint: Endpoint): Readonly<Record<string, ResponseDocument>> {
  const { statuses, responseHeaders = [], response } = endpoint
  const responses: Record<string, ResponseDocument> = {}
  for (const [status, description] of Object.entries(statuses)) {
    const content = ['204', '304'].includes(status)
      ? undefined
      : jsonContent(response, responseSchemas)
    const headers = Object.fromEntries(
      responseHeaders.map((name) => [name, { required: true, ...responseHeaderSchemas[name] }]),
    )
    responses[status] = { description, headers, content }
  }
  const problem = jsonContent(problemSchema, responseSchemas, 'application/problem+json')
  for (const [status, codes] of groupErrorsByStatus(endpoint)) {
    const description = codes.map((code) => `\`${code}\`: ${problems[code].title}.`).join(' ')
    const retry = {
      'Retry-After': { description: 'Seconds.', required: true, schema: { type: 'integer' } },
    }
    responses[status] = {
      description,
      ...(status === 503 || status === 429 ? { headers: retry } : {}),
      content: problem,
    }
  }
  return responses
}

/** Error codes by status, in ascending order. */
function groupErrorsByStatus(endpoint: Endpoint): ReadonlyMap<number, readonly ErrorCode[]> {
  const { at, scope, body, takesFile, errorCodes = [] } = endpoint
  const codes = new Set([
    ...commonErrors,
    ...(scope === 'none' ? [] : (['BLOG_FORBIDDEN'] as const)),
    ...(at.includes('{id}') ? (['BLOG_NOT_FOUND'] as const) : []),
    ...(body === undefined ? [] : bodyErrors),
    ...(takesFile === true ? (['BLOG_BODY_TOO_LARGE'] as const) : []),
    ...(at.startsWith('GET') ? [] : (['BLOG_INVALID_INPUT'] as const)),
    ...errorCodes,
  ])
  return new Map([...Map.groupBy(codes, (code) => problems[code].status)].sort(([a], [b]) => a - b))
}

function queryParameters(query: z.ZodType): readonly Parameter[] {
  // The output type is described: a limit is a number, though a query holds text.
  const { properties = {} } = toSchema(query, 'output')
  const { required = [] } = toSchema(query, 'input')
  return Object.entries(properties as Record<string, JsonSchema>).map(([name, all]) => {
    const { description, ...schema } = all
    return {
      name,
      in: 'query',
      required: (required as readonly string[]).includes(name),
      ...(typeof description === 'string' ? { description } : {}),
      ...(schema['type'] === 'object' && ({ style: 'deepObject', explode: true } as const)),
      schema,
    }
  })
}

function jsonContent(
  schema: z.ZodType | undefined,
  names: typeof requestSchemas,
  type = 'application/json',
): ContentDocument | undefined {
  if (schema === undefined) return undefined
  const id = names.get(schema)?.id
  if (id === undefined) throw new TypeError('the body schema of an endpoint has no registered name')
  return { [type]: { schema: { $ref: referenceTo(id) } } }
}

function referenceTo(id: string): string {
  return `#/components/schemas/${id}`
}

type Direction = 'input' | 'output'

function namedSchemas(
  names: typeof requestSchemas,
  io: Direction,
): Readonly<Record<string, JsonSchema>> {
  const { schemas } = z.toJSONSchema(names, { io, uri: referenceTo, override: simplifySchema })
  // `$id` and `$schema` are not needed within the document.
  const isNeeded = ([keyword]: readonly [string, unknown]): boolean => !keyword.startsWith('$')
  return Object.fromEntries(
    Object.entries(schemas).map(([id, schema]) => [
      id,
      Object.fromEntries(Object.entries(schema).filter(isNeeded)),
    ]),
  )
}

function toSchema(schema: z.ZodType, io: Direction): JsonSchema {
  return z.toJSONSchema(schema, { io, override: simplifySchema })
}

/** Removes redundant keywords, and `additionalProperties: false` because responses may gain fields. */
function simplifySchema({
  jsonSchema,
}: {
  readonly jsonSchema: z.core.JSONSchema.BaseSchema
}): void {
  if (jsonSchema.format === 'date-time') delete jsonSchema.pattern
  if (jsonSchema.maximum === Number.MAX_SAFE_INTEGER) delete jsonSchema.maximum
  if (jsonSchema.minimum === Number.MIN_SAFE_INTEGER) delete jsonSchema.minimum
  if (jsonSchema.additionalProperties === false) delete jsonSchema.additionalProperties
  // All tuples are pairs of integers. Describe them as arrays, because openapi-fetch widens tuple types.
  const [item] = jsonSchema.prefixItems ?? []
  if (item !== undefined) {
    const length = jsonSchema.prefixItems?.length
    Object.assign(jsonSchema, { items: item, minItems: length, maxItems: length })
    delete jsonSchema.prefixItems
  }
}
