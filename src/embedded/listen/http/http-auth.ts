/**
 * Enforces the node's secret. While security is enabled, also enforces HTTPS, basic authentication and grants:
 *
 *     plain HTTP                                    426    `/` and `/stats` are public, as in Riak
 *     HTTPS        missing or invalid credentials   401
 *                  permission not granted           403
 *
 * Source: basho/riak_api src/riak_api_web_security.erl; basho/riak_kv src/riak_kv_wm_*.erl `forbidden/2`.
 */

import { toBytes } from '../../../common/encoding/bytes.ts'
import type { HttpResponse } from '../../../common/ports.ts'
import { secretRequiredText, secretsMatch } from '../../../riak/protocol/node-secret.ts'
import type { RiakNode } from '../../node/node.ts'
import type { Permission } from '../../security/permissions.ts'
import { PermissionError } from '../../security/security.ts'
import { buildResponse, statusPage } from './http-reply.ts'
import type { ParsedRequest } from './http-request.ts'

/** Whether the request may proceed on a node that requires this secret. */
export function isAdmitted(request: ParsedRequest, secret: string): boolean {
  const [first] = request.target.segments
  if (first === 'ping' || first === 'stats') return true
  const [, sent = ''] = /^Bearer +(\S+)$/i.exec(request.header('authorization') ?? '') ?? []
  return secretsMatch(sent, secret)
}

export function secretRequired(): HttpResponse {
  const headers = [
    ['Content-Type', 'text/plain'],
    ['WWW-Authenticate', 'Bearer realm="Riak"'],
  ] as const
  const advice = 'Over HTTP, send its control.secret as "Authorization: Bearer SECRET".'
  return buildResponse(401, headers, toBytes(`${secretRequiredText}. ${advice}\n`))
}

/** @throws PermissionError */
export type Authorise = (...permissions: readonly Permission[]) => void

/** @returns an error response, or a function that checks further permissions. */
export async function authenticateRequest(
  { security }: RiakNode,
  request: ParsedRequest,
): Promise<HttpResponse | Authorise> {
  const requirement = getRequirement(request)
  if (security?.isEnabled !== true || requirement === 'nothing') return () => undefined
  if (request.raw.isSecure !== true) {
    const advice =
      'Security is enabled and Riak does not accept credentials over HTTP. Try HTTPS instead.'
    return buildResponse(426, [], toBytes(advice))
  }
  const { remote } = request.raw
  const login = parseBasicAuth(request.header('authorization'))
  const address = remote.slice(0, remote.lastIndexOf(':'))
  // Riak accepts client certificates over Protocol Buffers only.
  const isAuthenticated =
    login !== undefined &&
    (await security.authenticate({ ...login, address, commonName: undefined }))
  if (!isAuthenticated) return statusPage(401, [['WWW-Authenticate', 'Basic realm="Riak"']])
  if (requirement === 'links') return forbidden(noLinks)
  const authorise: Authorise = (...permissions) => security.authorise(login.user, ...permissions)
  if (requirement === 'user') return authorise
  try {
    authorise(requirement)
    return authorise
  } catch (error) {
    if (error instanceof PermissionError) return forbidden(error.text)
    throw error
  }
}

export function forbidden(text: string): HttpResponse {
  return buildResponse(403, [['Content-Type', 'text/plain']], toBytes(text))
}

const noLinks = `Link walking is deprecated in Riak 2.0 and is not compatible with\n${' '.repeat(45)}security.`

function parseBasicAuth(
  header = '',
): { readonly user: string; readonly password: Uint8Array } | undefined {
  const [, encoded = ''] = /^Basic ([\w+/=]+)$/.exec(header) ?? []
  const decoded = Buffer.from(encoded, 'base64')
  const colon = decoded.indexOf(':')
  if (colon === -1) return undefined
  return { user: decoded.subarray(0, colon).toString(), password: decoded.subarray(colon + 1) }
}

type Requirement = Permission | 'links' | 'nothing' | 'user'

function getRequirement(request: ParsedRequest): Requirement {
  const { segments } = request.target
  const { length } = segments
  const [first] = segments
  if (first === undefined || first === 'stats') return 'nothing'
  if (first === 'ping' || first === 'mapred') return 'user'
  const name = (at: number): string => Buffer.from(request.segment(at)).toString()
  const isRead = request.method === 'GET' || request.method === 'HEAD'
  const isTyped = first === 'types'
  const type = isTyped ? name(1) : 'default'
  if (isTyped && segments[2] === 'props') {
    return {
      name: isRead ? 'riak_core.get_bucket_type' : 'riak_core.set_bucket_type',
      on: { type },
    }
  }
  const bucketAt = isTyped ? 3 : 1
  if (length <= bucketAt) return { name: 'riak_kv.list_buckets', on: { type } }
  const on = { type, bucket: name(bucketAt) }
  const isLegacy = first === 'riak'
  // `/riak/B/K` is `/buckets/B/keys/K`.
  const resource = isLegacy ? legacyResource(request) : segments[bucketAt + 1]
  const keyAt = isLegacy ? 2 : bucketAt + 2
  if (resource === 'props')
    return { name: isRead ? 'riak_core.get_bucket' : 'riak_core.set_bucket', on }
  if (resource === 'index') return { name: 'riak_kv.index', on }
  if (resource === 'keys' && length > keyAt + 1) return 'links'
  if (resource === 'keys' && length === keyAt && isRead) return { name: 'riak_kv.list_keys', on }
  if (request.method === 'DELETE') return { name: 'riak_kv.delete', on }
  return { name: isRead ? 'riak_kv.get' : 'riak_kv.put', on }
}

/** `/riak/B` returns properties, unless keys are requested. */
function legacyResource(request: ParsedRequest): 'keys' | 'props' {
  const isBucket = request.target.segments.length === 2 && request.method !== 'POST'
  const keys = request.parameter('keys') ?? ''
  return isBucket && !['stream', 'true'].includes(keys) ? 'props' : 'keys'
}
