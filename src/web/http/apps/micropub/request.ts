/** Parses URL-encoded, multipart and JSON Micropub requests into one representation. */

import { z } from 'zod'

import { tryParseJson } from '../../../../common/encoding/json.ts'
import { limits } from '../../../../common/limits.ts'
import { parseBoundary, parseMultipart } from '../../files/multipart.ts'
import type { UploadedFile } from '../../files/uploads.ts'
import { limitJsonValues, parseForm } from '../../request/parse-body.ts'
import { AppError, validate } from '../common/app-error.ts'

/** In microformats JSON, every property is an array. */
export type Properties = Readonly<Record<string, readonly unknown[]>>

export interface MicropubRequest {
  readonly action: 'create' | 'update' | 'delete' | 'undelete'
  readonly url: string
  readonly type: readonly string[]
  readonly properties: Properties
  readonly replace?: Properties
  readonly add?: Properties
  /** Whole properties, or some of their values. */
  readonly delete?: string[] | Properties
}

const propertiesMax = 200
const valuesMax = 1_000

const properties = z.record(z.string(), z.array(z.unknown()).max(valuesMax))

const requestSchema: z.ZodType<MicropubRequest> = z.object({
  action: z.enum(['create', 'update', 'delete', 'undelete']).default('create'),
  url: z.string().default(''),
  type: z.array(z.string()).default(['h-entry']),
  properties: properties.default({}),
  replace: properties.exactOptional(),
  add: properties.exactOptional(),
  delete: z.union([z.array(z.string()), properties]).exactOptional(),
})

export interface Submission {
  /** The field `access_token`. */
  readonly token: string | undefined
  readonly files: readonly (UploadedFile & { readonly property: string })[]
  /**
   * Called once the token is checked.
   * @throws AppError
   */
  readonly request: () => MicropubRequest
}

const withoutBrackets = (name: string): string => name.replace(/\[\d*\]$/, '')

function fromForm(
  fields: Iterable<readonly [string, string]>,
  files: Submission['files'],
): Submission {
  const lists = new Map<string, string[]>()
  for (const [name, value] of fields) {
    if (lists.size > propertiesMax)
      throw new AppError('invalid_request', 'The form has too many fields.')
    const list = lists.get(withoutBrackets(name))
    if (list === undefined) lists.set(withoutBrackets(name), [value])
    else list.push(value)
  }
  const { access_token: token, action, url, h, ...others } = Object.fromEntries(lists)
  const type = h?.map((name) => `h-${name}`)
  const request = { action: action?.[0], url: url?.[0], type, properties: others }
  return { token: token?.[0], files, request: () => validate(requestSchema, request) }
}

export async function readSubmission(
  contentType: string | null,
  body: Buffer,
): Promise<Submission> {
  const boundary = parseBoundary(contentType)
  if (boundary !== undefined) {
    const parts = await parseMultipart(body, boundary)
    const texts = parts.filter(({ fileName }) => fileName === undefined)
    if (texts.reduce((sum, { bytes }) => sum + bytes.length, 0) > limits.postFormBytesMax) {
      throw new AppError(
        'invalid_request',
        `The text fields may have at most ${limits.postFormBytesMax} bytes in total.`,
      )
    }
    const files = parts.flatMap(({ name, fileName, bytes }) =>
      // A form sends an empty part where no file was chosen.
      fileName === undefined || bytes.length === 0
        ? []
        : [{ property: withoutBrackets(name), name: fileName, bytes }],
    )
    return fromForm(
      texts.map(({ name, bytes }) => [name, bytes.toString()]),
      files,
    )
  }
  if (!/^\s*application\/json\b/i.test(contentType ?? '')) {
    return fromForm(parseForm(body), [])
  }
  return {
    token: undefined,
    files: [],
    request() {
      limitJsonValues(body)
      return validate(requestSchema, tryParseJson(body.toString()))
    },
  }
}
