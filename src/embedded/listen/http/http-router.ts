/**
 * Maps a path to its resource. Riak endpoints that this node does not implement return 404.
 * Source: basho/riak_kv src/riak_kv_web.erl `raw_dispatch/1`.
 */

import { toBytes } from '../../../common/encoding/bytes.ts'
import type { Random } from '../../../common/ports.ts'
import type { RiakNode } from '../../node/node.ts'
import { defaultType } from '../../ring/preflist.ts'
import { counter, dataType } from './http-data-type.ts'
import type { HttpResource } from './http-decisions.ts'
import { indexQuery } from './http-index.ts'
import { linkWalk } from './http-link-walk.ts'
import { bucketList, keyList } from './http-lists.ts'
import { HttpObject, type ObjectPath } from './http-object.ts'
import { bucketProps, typeProps } from './http-props.ts'
import type { ParsedRequest } from './http-request.ts'
import { ping, stats } from './http-stats.ts'

export interface RouteContext {
  readonly node: RiakNode
  readonly random: Random
  /** Returns the JSON body for `/stats`. */
  readonly stats: () => string
}

/** @returns undefined for an unknown path. */
export function route(context: RouteContext, request: ParsedRequest): HttpResource | undefined {
  const { segments } = request.target
  const [first] = segments
  if (first === undefined) return resourceList
  if (first === 'ping') return segments.length === 1 ? ping : undefined
  if (first === 'stats') return segments.length === 1 ? stats(context.stats, request) : undefined
  if (first === 'riak') return routeLegacyPath(context, request)
  if (first === 'buckets') return routeBucketPath(context, request, defaultType, 'buckets', 1)
  if (first !== 'types') return undefined
  if (segments.length === 3 && segments[2] === 'props') {
    return typeProps(context.node, request.segment(1), request)
  }
  if (segments[2] !== 'buckets') return undefined
  return routeBucketPath(context, request, request.segment(1), 'types', 3)
}

/** `/riak/B`, `/riak/B/K`: the paths before Riak 1.0. */
function routeLegacyPath(context: RouteContext, request: ParsedRequest): HttpResource | undefined {
  const { length } = request.target.segments
  if (length < 2) return bucketList(context.node, defaultType, request)
  const of = { type: defaultType, bucket: request.segment(1) }
  if (length > 2) {
    return objectOrLinks(context, request, { of, key: request.segment(2), form: 'riak' }, 3)
  }
  if (request.method === 'POST')
    return objectOrLinks(context, request, { of, key: undefined, form: 'riak' }, 2)
  const keys = request.parameter('keys')
  if (keys === 'true' || keys === 'stream') return keyList(context.node, of, request, true)
  return request.parameter('props') === 'false'
    ? undefined
    : bucketProps(context.node, of, request, true)
}

/** @param at - the index of the segment with the bucket's name. */
function routeBucketPath(
  context: RouteContext,
  request: ParsedRequest,
  type: Uint8Array,
  form: ObjectPath['form'],
  at: number,
): HttpResource | undefined {
  const { segments } = request.target
  const { length } = segments
  if (length === at) return bucketList(context.node, type, request)
  if (length < at + 2) return undefined
  const of = { type, bucket: request.segment(at) }
  const resource = segments[at + 1]
  if (resource === 'props' && length === at + 2)
    return bucketProps(context.node, of, request, false)
  if (resource === 'datatypes' && form === 'types') {
    const isKeyed = length === at + 3
    if (!isKeyed && (length !== at + 2 || request.method !== 'POST')) return undefined
    const key = isKeyed ? request.segment(at + 2) : undefined
    return dataType(context.node, of, key, request)
  }
  if (resource === 'counters' && form === 'buckets' && length === at + 3) {
    return counter(context.node, of, request.segment(at + 2), request)
  }
  if (resource === 'index' && length > at + 2) {
    return indexQuery(context.node, context.random, of, request, at + 2)
  }
  if (resource !== 'keys') return undefined
  if (length === at + 2 && request.method !== 'POST')
    return keyList(context.node, of, request, false)
  const key = length > at + 2 ? request.segment(at + 2) : undefined
  return objectOrLinks(context, request, { of, key, form }, at + 3)
}

/** @param end - the index of the segment after the key. */
function objectOrLinks(
  { node, random }: RouteContext,
  request: ParsedRequest,
  path: ObjectPath,
  end: number,
): HttpResource {
  const { key } = path
  const isWalk = key !== undefined && request.target.segments.length > end
  if (isWalk) return linkWalk(node, random, { ...path, key }, request, end)
  return new HttpObject(node, random, path, request)
}

/*
 * `/` lists Riak's resources and their base paths. Clients discover paths here, so the list includes resources that
 * this node does not implement.
 * Source: basho/riak_api src/riak_api_wm_urlmap.erl.
 */

const resourcePaths = Object.entries({
  riak_kv_wm_aaefold:
    'aaebucketlist cachedtrees erase objectsizes objectstats rangerepair rangerepl rangetrees reap siblings tombs',
  riak_kv_wm_bucket_type: 'types',
  riak_kv_wm_buckets: 'buckets riak types',
  riak_kv_wm_counter: 'buckets',
  riak_kv_wm_crdt: 'types',
  riak_kv_wm_index: 'buckets types',
  riak_kv_wm_keylist: 'buckets types',
  riak_kv_wm_link_walker: 'buckets riak types',
  riak_kv_wm_mapred: 'mapred',
  riak_kv_wm_object: 'buckets riak types',
  riak_kv_wm_ping: 'ping',
  riak_kv_wm_props: 'buckets types',
  riak_kv_wm_queue: 'membership_request queuename',
  riak_kv_wm_stats: 'stats',
  riak_repl_wm_rtenqueue: 'rtq',
  riak_repl_wm_stats: 'riak-repl',
}).flatMap(([resource, paths]) => paths.split(' ').map((path) => ({ resource, path: `/${path}` })))

const resourceList: HttpResource = {
  types: () => ['text/html', 'application/json'],
  exists: (reply) => {
    const links = resourcePaths.map(({ resource, path }) => `<${path}>; rel="${resource}"`)
    reply.set('Link', links.join(','))
    return true
  },
  render: (type) => {
    if (type === 'text/html') {
      const items = resourcePaths.map(
        ({ resource, path }) => `<li><a href="${path}">${resource}</a></li>`,
      )
      return toBytes(`<html><body><ul>${items.join('')}</ul></body></html>`)
    }
    // Built by hand because the JSON object has duplicate keys.
    return toBytes(
      `{${resourcePaths.map(({ resource, path }) => `"${resource}":"${path}"`).join(',')}}`,
    )
  },
}
