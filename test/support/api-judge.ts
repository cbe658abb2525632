/** Validates API responses against the OpenAPI document. Both missing and undocumented fields are errors. */

import { z } from 'zod'

import type { ApiDocument, JsonSchema, OperationDocument } from '../../src/http/api/openapi.ts'

export interface Operation extends OperationDocument {
  readonly method: string
  readonly path: string
}

export interface ApiJudge {
  readonly operations: ReadonlyMap<string, Operation>
  /** @returns the validation errors for a response. */
  judge(operationId: string, answer: Response, body: unknown): readonly string[]
  /** @returns the validation errors for a request body. */
  judgeSent(operationId: string, body: unknown): readonly string[]
}

export function judgeOf(document: ApiDocument): ApiJudge {
  // Requests may have extra fields, so that a client can send back what it read.
  const schemas = {
    sent: document.components.schemas,
    answered: exact(document.components.schemas),
  }
  const operations = new Map<string, Operation>()
  for (const [path, methods] of Object.entries(document.paths)) {
    for (const [method, operation] of Object.entries(methods)) {
      if (operations.has(operation.operationId))
        throw new Error(`duplicate operationId ${operation.operationId}`)
      operations.set(operation.operationId, { ...operation, method: method.toUpperCase(), path })
    }
  }

  const judges: Record<string, z.ZodType> = {}
  const faultsOf = (
    from: 'sent' | 'answered',
    schema: object,
    value: unknown,
  ): readonly string[] => {
    const { $ref = '' } = schema as { readonly $ref?: string }
    const whole = { $ref, $defs: schemas[from] }
    const json = JSON.stringify(whole).replaceAll('#/components/schemas/', '#/$defs/')
    const known = (judges[from + $ref] ??= z.fromJSONSchema(JSON.parse(json) as JsonSchema))
    const { error } = known.safeParse(value)
    return error === undefined ? [] : [`${$ref}: ${error.message}`]
  }

  return {
    operations,
    judge(operationId, answer, body) {
      const described = operations.get(operationId)?.responses[String(answer.status)]
      if (described === undefined) return [`${operationId} describes no ${answer.status}`]
      const faults = Object.keys(described.headers ?? {})
        .filter((name) => !answer.headers.has(name))
        .map((name) => `${operationId} ${answer.status} lacks ${name}`)
      const [content] = Object.entries(described.content ?? {})
      if (content === undefined)
        return body === '' ? faults : [...faults, 'undocumented response body']
      const [type, { schema }] = content
      const isType = answer.headers.get('content-type') === type
      return [...faults, ...(isType ? [] : [`no ${type}`]), ...faultsOf('answered', schema, body)]
    },
    judgeSent(operationId, body) {
      const content = operations.get(operationId)?.requestBody?.content['application/json']
      return content === undefined
        ? ['the operation does not accept JSON']
        : faultsOf('sent', content.schema, body)
    },
  }
}

/** Clients must tolerate new fields, but tests must detect undocumented ones. */
function exact(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(exact)
  if (typeof value !== 'object' || value === null) return value
  const copy = Object.fromEntries(Object.entries(value).map(([key, each]) => [key, exact(each)]))
  const isObject = copy['type'] === 'object' && 'properties' in copy
  return isObject ? { ...copy, additionalProperties: false } : copy
}
