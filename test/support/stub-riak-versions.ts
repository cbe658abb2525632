/**
 * Simulates other Riak versions, backends and failure states. A stub proxies requests to an embedded node, except those
 * that a persona handles.
 *
 *     client ──▶ stub ──▶ embedded node       stores and returns real data
 *                  └──▶ persona              responds byte for byte as captured
 *
 * The messages were captured from Riak KV 3.2.3 over Protocol Buffers (test/golden/captures and a node with bitcask).
 * Differences in 2.2.3 are noted below.
 */

import { connect, type Socket } from 'node:net'
import { onTestFinished } from 'vitest'
import { ringpostModule, ringpostModuleName } from '../../mapreduce/ringpost-mapreduce.ts'
import { blogTenant } from '../../src/assembly/store/tenant.ts'
import { openJavascriptEngine } from '../../src/embedded/javascript/open-javascript-engine.ts'
import { systemClock } from '../../src/common/adapters/system-clock.ts'
import { workerThreads } from '../../src/common/adapters/worker-threads.ts'
import { messageCodes, type MessageName, encodeFrame } from '../../src/riak/protocol/messages.ts'
import { openListeningNode } from './listening-node.ts'
import { stub } from './riak-client.ts'
import type { StubRequest, StubRiak } from './stub-riak.ts'

/** Forwards a request. @param instead - called in place of relaying the response. */
type Forward = (request: StubRequest, instead?: () => void) => void

/** Overrides the response to some requests. @returns whether it handled the request. */
export type Persona = (request: StubRequest, forward: Forward) => boolean

export interface OpenedPersona {
  readonly node: StubRiak
  readonly address: string
  /** Adds a persona that takes precedence over the existing ones. */
  addPersona(persona: Persona): void
}

/** Error messages of Riak 3.2.3. It rejects a JavaScript map, but crashes on a JavaScript reduce. */
export const texts = {
  javascriptMap:
    'Phase 0: The PhaseSpec part of the argument for riak_kv_mrc_map must be of one of the following forms:\n' +
    '   {modfun, Module :: atom(), Function :: atom()}\n   {qfun, Function :: function()}\n' +
    '   {strfun, Source :: string()}\n   {strfun, {Bucket :: binary(), Key :: binary()}}\n',
  /** Only the start of the message. */
  javascriptReduce:
    'Error processing incoming message: error:function_clause:[{riak_kv_w_reduce,\n' +
    `${' '.repeat(59)}reduce_compat,\n${' '.repeat(59)}[{jsfun,\n`,
  noModule:
    'Phase 0: invalid module named in PhaseSpec function:\n' +
    ` must be a valid module name (failed to load ${ringpostModuleName}: nofile)`,
  bitcaskIndex: '{error,{indexes_not_supported,riak_kv_bitcask_backend}}',
  security: 'Security is enabled, please STARTTLS first',
  fewVnodes: 'insufficient_vnodes_available',
  typeOfIndex:
    'Error processing incoming message: error:{badmatch,\n {error,\n {function_clause,\n' +
    ' [{proplists,get_value,\n [n_val,\n {error,no_type},\n undefined],',
} as const

interface SentJob {
  readonly query: readonly Readonly<Record<string, { readonly language: string }>>[]
}

function parseJob(request: StubRequest): SentJob {
  const { request: bytes } = request.message as { readonly request: Uint8Array }
  return JSON.parse(Buffer.from(bytes).toString()) as SentJob
}

function phaseLanguage(request: StubRequest, phase: 'map' | 'reduce'): string | undefined {
  return parseJob(request).query.find((one) => phase in one)?.[phase]?.language
}

/**
 * OpenRiak 3.2 and 3.4 without our module. JavaScript is unsupported, and a JavaScript reduce closes the connection.
 */
export const openRiak: Persona = (request) => {
  if (request.name !== 'RpbMapRedReq') return false
  if (phaseLanguage(request, 'map') === 'javascript') request.error(texts.javascriptMap)
  else if (phaseLanguage(request, 'reduce') === 'javascript') {
    request.error(texts.javascriptReduce)
    request.socket.end()
  } else if (phaseLanguage(request, 'map') === 'erlang') request.error(texts.noModule)
  else return false
  return true
}

/** A node that reports this version of Riak. */
export function withVersion(version: string): Persona {
  return (request) => {
    if (request.name !== 'RpbGetServerInfoReq') return false
    request.reply('RpbGetServerInfoResp', {
      node: Buffer.from('riak@127.0.0.1'),
      server_version: Buffer.from(version),
    })
    return true
  }
}

/** Basho Riak 2.2.3 without our module. The embedded node runs the JavaScript. */
export const basho223: Persona = (request, forward) => {
  if (withVersion('2.2.3')(request, forward)) return true
  const isErlang = request.name === 'RpbMapRedReq' && phaseLanguage(request, 'map') === 'erlang'
  if (isErlang) request.error(texts.noModule)
  return isErlang
}

/** OpenRiak 3.4.2 without security, which blocks MapReduce by default. */
export const openRiak342: Persona = (request, forward) => {
  if (request.name !== 'RpbMapRedReq') return withVersion('3.4.2')(request, forward)
  request.error('Security not enabled; service riak_kv_pb_mapred blocked.')
  return true
}

/** Bitcask silently drops index entries on put. Only queries report that indexes are unsupported. */
export const bitcask: Persona = (request) => {
  if (request.name !== 'RpbIndexReq') return false
  request.error(texts.bitcaskIndex)
  return true
}

/** Rejects every request, including pings, but leaves the connection open. */
export const securityOn: Persona = (request) => {
  request.error(texts.security)
  return true
}

/** A node on which the bucket type is missing or inactive. */
export function without(type: string): Persona {
  return (request) => {
    const named = (request.message as { readonly type?: Uint8Array }).type
    if (named === undefined || Buffer.from(named).toString() !== type) return false
    const crashes = request.name === 'RpbIndexReq'
    if (crashes) request.error(texts.typeOfIndex)
    else if (request.name === 'RpbGetBucketTypeReq') {
      request.error(`Invalid bucket type: <<"${type}">>`)
    } else if (request.name === 'DtFetchReq' || request.name === 'DtUpdateReq') {
      request.error(`Error no bucket type \`<<"${type}">>\``)
    } else if (request.name === 'RpbListKeysReq') request.error(`No bucket-type named '${type}'`)
    else request.error('no_type')
    if (crashes) request.socket.end()
    return true
  }
}

/** Stores puts but responds with `error`, as when `node_confirms` is not met. */
export function failingAfterWrite(error: string, times: number): Persona {
  let remaining = times
  return (request, forward) => {
    if (request.name !== 'RpbPutReq' || remaining === 0) return false
    remaining--
    forward(request, () => request.error(error))
    return true
  }
}

/** Rejects the first `times` requests of the given types with `error`. */
export function rejecting(names: readonly MessageName[], error: string, times = Infinity): Persona {
  let remaining = times
  return (request) => {
    if (!names.includes(request.name) || remaining === 0) return false
    remaining--
    request.error(error)
    return true
  }
}

/** Sends a partial result, followed by an insufficient vnodes error. */
export const failsMidStream: Persona = (request) => {
  const bytes = [Buffer.from('half')]
  if (request.name === 'RpbListKeysReq') request.reply('RpbListKeysResp', { keys: bytes })
  else if (request.name === 'RpbIndexReq') request.reply('RpbIndexResp', { keys: bytes })
  else if (request.name === 'RpbMapRedReq') {
    request.reply('RpbMapRedResp', { phase: 0, response: Buffer.from('[["half",1,2]]') })
  } else return false
  request.error(texts.fewVnodes)
  return true
}

/** An older node that does not support the message. */
export function withoutMessage(name: MessageName): Persona {
  return rejecting([name], `Unknown message code: ${messageCodes[name]}`)
}

async function openEmbeddedPb(options: {
  readonly hasModule: boolean
  readonly runsJavascript: boolean
}): Promise<number> {
  const clock = systemClock()
  const log = { write: () => undefined }
  const engine = openJavascriptEngine({ clock, log, threads: workerThreads() })
  onTestFinished(() => engine.close())
  const { listener, close } = await openListeningNode({
    name: 'riak@127.0.0.1',
    bucketTypes: blogTenant.bucketTypes,
    ...(options.hasModule && { modules: new Map([[ringpostModuleName, ringpostModule]]) }),
    ...(options.runsJavascript && { javascript: engine }),
  })
  onTestFinished(close)
  return listener.port
}

/** Uses one upstream connection per client connection, since each allows one request in flight. */
function relayTo(port: number): Forward {
  const upstreams = new WeakMap<Socket, { socket: Socket; answered: (bytes: Buffer) => void }>()
  const open = (client: Socket): { socket: Socket; answered: (bytes: Buffer) => void } => {
    const socket = connect(port, '127.0.0.1')
    const upstream: { socket: Socket; answered: (bytes: Buffer) => void } = {
      socket,
      answered: () => undefined,
    }
    socket.on('error', () => undefined)
    socket.on('data', (bytes: Buffer) => upstream.answered(bytes))
    client.on('close', () => socket.destroy())
    upstreams.set(client, upstream)
    return upstream
  }
  return (request, instead) => {
    const up = upstreams.get(request.socket) ?? open(request.socket)
    up.answered = (bytes) => {
      if (instead !== undefined) instead()
      else if (!request.socket.destroyed) request.socket.write(bytes)
    }
    up.socket.write(encodeFrame(request.name, request.message))
  }
}

/** Opens a node that responds through `persona` and falls back to an embedded node. */
export async function openRiakLike(
  persona: Persona,
  options: { readonly hasModule?: boolean; readonly runsJavascript?: boolean } = {},
): Promise<OpenedPersona> {
  const port = await openEmbeddedPb({
    hasModule: options.hasModule === true,
    runsJavascript: options.runsJavascript === true,
  })
  const node = await stub()
  const forward = relayTo(port)
  let personas: readonly Persona[] = [persona, withVersion('3.2.4')]
  for (const name of Object.keys(messageCodes) as MessageName[]) {
    if (!name.endsWith('Req')) continue
    node.on(name, (request) => {
      if (!personas.some((one) => one(request, forward))) forward(request)
    })
  }
  return {
    node,
    address: node.address,
    addPersona: (next) => {
      personas = [next, ...personas]
    },
  }
}
