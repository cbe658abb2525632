/** Validates API responses against the OpenAPI document. Both missing and undocumented fields are errors. */

import { z } from 'zod'

import type { ApiDocument, JsonSchema, OperationDocument } from '../../src/web/http/api/openapi.ts'

export interface Operation extends OperationDocument {
  readonly method: string
  readonly path: string
}

export interface ApiValidator {
  readonly operations: ReadonlyMap<string, Operation>
  /** @returns the validation errors for a response. */
  validateResponse(operationId: string, response: Response, body: unknown): readonly string[]
  /** @returns the validation errors for a request body. */
  validateRequest(operationId: string, body: unknown): readonly string[]
}

export function createApiValidator(document: ApiDocument): ApiValidator {
  // Requests may have extra fields, so that a client can send back what it read.
  const schemas = {
    sent: document.components.schemas,
    answered: forbidExtraFields(document.components.schemas),
  }
  const operations = new Map<string, Operation>()
  for (const [path, methods] of Object.entries(document.paths)) {
    for (const [method, operation] of Object.entries(methods)) {
      if (operations.has(operation.operationId))
        throw new Error(`duplicate operationId ${operation.operationId}`)
      operations.set(operation.operationId, { ...operation, method: method.toUpperCase(), path })
    }
  }

  const validators: Record<string, z.ZodType> = {}
  const findErrors = (
    from: 'sent' | 'answered',
    schema: object,
    value: unknown,
  ): readonly string[] => {
    const { $ref = '' } = schema as { readonly $ref?: string }
    const rootSchema = { $ref, $defs: schemas[from] }
    const json = JSON.stringify(rootSchema).replaceAll('#/components/schemas/', '#/$defs/')
    const validator = (validators[from + $ref] ??= z.fromJSONSchema(JSON.parse(json) as JsonSchema))
    const { error } = validator.safeParse(value)
    return error === undefined ? [] : [`${$ref}: ${error.message}`]
  }

  return {
    operations,
    validateResponse(operationId, response, body) {
      const described = operations.get(operationId)?.responses[String(response.status)]
      if (described === undefined) return [`${operationId} describes no ${response.status}`]
      const errors = Object.entries(described.headers ?? {})
        .filter(([name, { required }]) => required === true && !response.headers.has(name))
        .map(([name]) => `${operationId} ${response.status} lacks ${name}`)
      const [content] = Object.entries(described.content ?? {})
      if (content === undefined)
        return body === '' ? errors : [...errors, 'undocumented response body']
      const [type, { schema }] = content
      const isType = response.headers.get('content-type') === type
      return [...errors, ...(isType ? [] : [`no ${type}`]), ...findErrors('answered', schema, body)]
    },
    validateRequest(operationId, body) {
      const content = operations.get(operationId)?.requestBody?.content['application/json']
      return content === undefined
        ? ['the operation does not accept JSON']
        : findErrors('sent', content.schema, body)
    },
  }
}

/** Clients must tolerate new fields, but tests must detect undocumented ones. */
function forbidExtraFields(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(forbidExtraFields)
  if (typeof value !== 'object' || value === null) return value
  const copy = Object.fromEntries(
    Object.entries(value).map(([key, each]) => [key, forbidExtraFields(each)]),
  )
  const isObject = copy['type'] === 'object' && 'properties' in copy
  return isObject ? { ...copy, additionalProperties: false } : copy
}
