/**
 * Link walking: `…/KEY/BUCKET,TAG,KEEP/…` follows the links of an object, step by step.
 *
 *     _          any bucket, any tag
 *     KEEP 1     return this step's objects in a separate part; the last step is always returned
 *
 * Source: basho/riak_kv src/riak_kv_wm_link_walker.erl.
 */

import { mapConcurrent } from '../../../common/concurrency/async.ts'
import { limits } from '../../../common/limits.ts'
import type { Random } from '../../../common/ports.ts'
import type { RiakNode } from '../../node/node.ts'
import type { ObjectValue, RiakObject } from '../../objects/riak-object.ts'
import { makeKey } from '../../node/stamps.ts'
import type { HttpResource } from './http-decisions.ts'
import { encodeMultipartBody, valuePart, vclockHeader } from './http-object-body.ts'
import type { ObjectPath } from './http-object.ts'
import { type ParsedRequest, quotePlus } from './http-request.ts'
import { latin1, noBytes, toBytes } from '../../../common/encoding/bytes.ts'
import { unquote } from '../../../common/encoding/text.ts'

type Link = NonNullable<ObjectValue['links']>[number]

interface Linked {
  readonly link: Link
  readonly object: RiakObject
}

/** @param from - the index of the first step's segment. */
export function linkWalk(
  node: RiakNode,
  random: Random,
  { of, key, form }: ObjectPath & { readonly key: Uint8Array },
  request: ParsedRequest,
  from: number,
): HttpResource {
  const steps = request.target.segments
    .slice(from)
    .map((step) => step.split(',').filter((part) => part !== ''))
  let start: RiakObject | undefined

  /** Fetches each linked object once, and skips missing ones. */
  const follow = async (
    objects: readonly RiakObject[],
    [bucket = '', tag = '']: readonly string[],
  ): Promise<readonly Linked[]> => {
    const values = objects.flatMap((object) => object.values)
    const links = new Map(
      values
        .flatMap((value) => value.links ?? [])
        .filter((link) => matchesPattern(bucket, link.bucket) && matchesPattern(tag, link.tag))
        .map((link) => [`${quotePlus(link.bucket)}/${quotePlus(link.key)}`, link]),
    )
    const linked = await mapConcurrent(
      [...links.values()],
      limits.storeConcurrency,
      async (link) => {
        const found = await node.get({ ...of, bucket: link.bucket }, link.key, {})
        return found.kind === 'found' ? [{ link, object: found.object }] : []
      },
    )
    return linked.flat()
  }

  const toMultipart = (
    parts: readonly Uint8Array[],
  ): { readonly type: string; readonly body: Uint8Array } => {
    const boundary = latin1(makeKey(random.bytes(20)))
    return {
      type: `multipart/mixed; boundary=${boundary}`,
      body: encodeMultipartBody(parts, boundary),
    }
  }

  return {
    methods: ['GET', 'HEAD', 'POST'],
    expiresSeconds: 600,
    types: () => ['multipart/mixed'],
    validate: (reply) => {
      if (steps.some((step) => step.length !== 3)) {
        return reply.reject(
          400,
          'Invalid link walk query submitted. Valid link walk query format is: ' +
            '/riak/some_bucket/some_key/<bucket>,<riaktag>,0|1/...',
        )
      }
      if (form !== 'types') return undefined
      return reply.reject(403, 'Link-walking is not allowed on keys stored in bucket-types.')
    },
    exists: async () => {
      const found = await node.get(of, key, { r: 2 })
      if (found.kind === 'found') start = found.object
      return found.kind === 'found'
    },
    render: async (_type, reply) => {
      const sections: Uint8Array[] = []
      let objects = start === undefined ? [] : [start]
      for (const [n, parts] of steps.entries()) {
        const linked = await follow(objects, parts)
        objects = linked.map(({ object }) => object)
        if (parts[2] === '1' || n === steps.length - 1) {
          const { type, body } = toMultipart(linked.map((one) => linkedPart(one, form)))
          sections.push(Buffer.concat([toBytes(`Content-Type: ${type}\r\n`), body]))
        }
      }
      const { type, body } = toMultipart(sections)
      reply.set('Content-Type', type)
      return body
    },
  }
}

/** Renders the first value, with the vtags of its siblings. */
function linkedPart({ link, object }: Linked, form: ObjectPath['form']): Uint8Array {
  const [first, ...siblings] = object.values
  if (first === undefined) return noBytes
  const bucket = quotePlus(link.bucket)
  const key = quotePlus(link.key)
  const path = form === 'riak' ? `/riak/${bucket}/${key}` : `/buckets/${bucket}/keys/${key}`
  const tags = siblings.map(({ vtag }) => vtag).join(',')
  const head =
    `X-Riak-Vclock: ${vclockHeader(object.vclock)}\r\n` +
    (tags === ''
      ? `Location: ${path}\r\n`
      : `Location: ${path}?vtag=${first.vtag}\r\nX-Riak-Sibling-VTags: ${tags}\r\n`)
  return Buffer.concat([toBytes(head), valuePart(first, link.bucket, form)])
}

const matchesPattern = (part: string, bytes: Uint8Array): boolean =>
  part === '_' || unquote(part) === latin1(bytes)
