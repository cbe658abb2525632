/**
 * Parses the parameters and headers of an object request: quorums, links, indexes and metadata.
 *
 * Pure. Invalid input throws a `MalformedError` that lists every invalid parameter. Links are stored in reverse order,
 * as in Riak.
 *
 * Source: basho/riak_kv src/riak_kv_wm_object.erl `malformed_request/2`, `get_link_heads/2`,
 * `extract_index_fields/1`, `extract_user_meta/1`; riak_index.erl `parse_fields/1`.
 */

import { compareBytes, latin1, toBytes } from '../../../common/encoding/bytes.ts'
import type {
  NodeDeleteOptions,
  NodeGetOptions,
  NodePutOptions,
  QuorumOption,
} from '../../objects/requests.ts'
import { parseIntTerm } from '../../objects/index-entries.ts'
import type { ObjectContent } from '../../objects/riak-object.ts'
import { quorumNames, type QuorumName } from '../../ring/bucket-props.ts'
import { CrashError } from '../shared/crash-text.ts'
import { MalformedError } from './http-reply.ts'
import type { ParsedRequest } from './http-request.ts'
import { compareText, unquote } from '../../../common/encoding/text.ts'

/** The combined node options. Each operation uses the ones that apply to it. */
export type ObjectParameters = NodeGetOptions &
  Pick<NodePutOptions, 'asis' | 'dw' | 'pw' | 'w'> &
  Pick<NodeDeleteOptions, 'rw'>

const words = new Set(['one', 'quorum', 'all', 'default'])
/** The maximum delay of `setTimeout`, about 24 days. */
const timeoutMsMax = 2_147_483_647

/** Accepts the same syntax as Erlang's `list_to_integer`. */
export function parseInteger(text: string): number | undefined {
  return /^[+-]?\d{1,15}$/.test(text) ? Number(text) : undefined
}

export function parseTimeout(request: ParsedRequest): number | undefined {
  const text = request.parameter('timeout')
  if (text === undefined) return undefined
  const timeoutMs = parseInteger(text)
  if (timeoutMs !== undefined) return Math.min(timeoutMs, timeoutMsMax)
  // Erlang prints an empty string as an empty list.
  throw new MalformedError(`Bad timeout value ${text === '' ? '[]' : quoted(text)}\n`)
}

/** @returns undefined if the parameter is absent or `default`. */
export function parseBoolean(request: ParsedRequest, name: string): boolean | undefined {
  const text = (request.parameter(name) ?? 'default').toLowerCase()
  if (text === 'true' || text === 'false') return text === 'true'
  if (text === 'default') return undefined
  throw new MalformedError(`${name} query parameter must be true or false\n`)
}

export function parseParameters(request: ParsedRequest): ObjectParameters {
  const timeoutMs = parseTimeout(request)
  const errors: string[] = []
  const quorums: Partial<Record<QuorumName, QuorumOption>> = {}
  for (const name of quorumNames) {
    const text = request.parameter(name) ?? 'default'
    if (text === 'default') continue
    const quorum = words.has(text) ? (text as QuorumOption) : parseInteger(text)
    if (quorum !== undefined) quorums[name] = quorum
    else {
      errors.push(
        `${name} query parameter must be an integer or one of the following words: ` +
          `'one', 'quorum' or 'all'\n`,
      )
    }
  }
  const sync = (request.parameter('sync_on_write') ?? 'default').toLowerCase()
  if (!['default', 'backend', 'one', 'all'].includes(sync)) {
    const words = 'sync_on_write query parameter must be one of the following words: ['
    // Wraps the list as Erlang does where it is too long for its line.
    const pad = ' '.repeat(words.length)
    errors.push(`${words}default,\n${pad}backend,\n${pad}one,all]\n`)
  }
  const boolean = (name: string): boolean | undefined => {
    try {
      return parseBoolean(request, name)
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error
      errors.push(error.message)
      return undefined
    }
  }
  const basicQuorum = boolean('basic_quorum')
  const notFoundOk = boolean('notfound_ok')
  const asis = boolean('asis')
  if (errors.length > 0) throw new MalformedError(errors.join(''))
  const { node_confirms: nodeConfirms, ...others } = quorums
  return { ...others, nodeConfirms, basicQuorum, notFoundOk, asis, timeoutMs }
}

type Links = NonNullable<ObjectContent['links']>

const bucketLinks = {
  old: /<\/riak\/([^/]+)>; ?rel="([^"]+)"/,
  now: /<\/buckets\/([^/]+)>; ?rel="([^"]+)"/,
}
const keyLinks = {
  old: /<\/riak\/([^/]+)\/([^/]+)>; ?riaktag="([^"]+)"/,
  now: /<\/buckets\/([^/]+)\/keys\/([^/]+)>; ?riaktag="([^"]+)"/,
}

/** The form of the request's path: `/riak/B/K`, `/buckets/B/keys/K`, or one below `/types`. */
export type LinkForm = 'riak' | 'buckets' | 'types'

/** @throws CrashError */
export function parseLinks(request: ParsedRequest, form: LinkForm, bucket: Uint8Array): Links {
  const style = form === 'riak' ? 'old' : 'now'
  const objectLinks: Links[number][] = []
  const parentLinks: string[] = []
  for (const text of (request.header('link') ?? '').split(',')) {
    if (text === '') continue
    const up = bucketLinks[style].exec(text)
    if (up !== null) {
      const [, name = '', rel = ''] = up
      parentLinks.push(`${unquote(name)}\0${unquote(rel)}`)
      continue
    }
    const [match, name = '', key = '', tag = ''] = keyLinks[style].exec(text) ?? []
    if (match === undefined) throw badLinks(form, `{invalid_link_header,${quoted(text)}}`)
    objectLinks.unshift({
      bucket: toBytes(unquote(name)),
      key: toBytes(unquote(key)),
      tag: toBytes(unquote(tag)),
    })
  }
  const isValid = parentLinks.length === 0 || parentLinks.join('\n') === `${latin1(bucket)}\0up`
  if (isValid) return objectLinks
  const texts = (request.header('link') ?? '').split(',').filter((text) => text !== '')
  throw badLinks(form, `{invalid_link_headers,[${texts.map(quoted).join(',')}]}`)
}

const quoted = (text: string): string => `"${text.replace(/["\\]/g, '\\$&')}"`

/** @param term - the term that Riak throws. It is only exposed, as a crash, on paths with a bucket type. */
function badLinks(form: LinkForm, term: string): CrashError | MalformedError {
  if (form === 'types') {
    const frame = ['riak_kv_wm_object', 'malformed_link_headers', 2] as const
    return new CrashError(`{case_clause,${term}}`, frame)
  }
  const path = form === 'riak' ? '/riak/BUCKET/KEY' : '/buckets/BUCKET/keys/KEY'
  return new MalformedError(
    `Invalid Link header. Links must be of the form\n<${path}>; riaktag="TAG"\n`,
  )
}

type Indexes = NonNullable<ObjectContent['indexes']>

const indexPrefix = 'x-riak-index-'

/** Returns sorted, deduplicated entries. Integers compare by value and strings by bytes. */
export function parseIndexes(request: ParsedRequest): Indexes {
  const errors = new Set<string>()
  const found = new Map<string, Indexes[number]>()
  for (const [name, text] of request.headers) {
    if (!name.toLowerCase().startsWith(indexPrefix)) continue
    const field = name.slice(indexPrefix.length).toLowerCase()
    for (const term of text.split(/,\s/)) {
      const value = field.endsWith('_int') ? parseIntTerm(toBytes(term))?.toString() : term
      if (!/_(?:bin|int)$/.test(field)) errors.add(`Unknown field type for field: '${field}'.\n`)
      else if (value === undefined)
        errors.add(`Could not parse field '${field}', value '${term}'.\n`)
      else found.set(`${field}\0${value}`, { field, value: toBytes(value) })
    }
  }
  if (errors.size > 0) throw new MalformedError([...errors].toSorted().join(''))
  return [...found.values()].toSorted(compareEntries)
}

function compareEntries(a: Indexes[number], b: Indexes[number]): number {
  if (a.field !== b.field) return compareText(a.field, b.field)
  if (!a.field.endsWith('_int')) return compareBytes(a.value, b.value)
  return Number(BigInt(latin1(a.value)) - BigInt(latin1(b.value)))
}

const metaPrefix = 'x-riak-meta-'

/** Stored with the whole header name: Protocol Buffers clients read `X-Riak-Meta-Author`. */
export function parseUserMeta(request: ParsedRequest): NonNullable<ObjectContent['userMeta']> {
  return request.headers
    .filter(([name]) => name.toLowerCase().startsWith(metaPrefix))
    .map(([name, value]) => ({ key: toBytes(name), value: toBytes(value) }))
}

/** Splits a header such as `text/plain; charset=utf-8` into type and charset. */
export function parseContentType(header: string): {
  readonly type: string
  readonly charset: string | undefined
} {
  const [type = '', ...parameters] = header.split(/[; ]+/).filter((part) => part !== '')
  const charset = parameters
    .map((parameter) => parameter.split('=').filter((part) => part !== ''))
    .find(([name, value, more]) => name === 'charset' && value !== undefined && more === undefined)
  return { type, charset: charset?.[1] }
}
