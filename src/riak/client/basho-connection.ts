/**
 * The connection class of basho-riak-client, with authentication (`authenticate.ts`) and four patches:
 *
 * - An undecodable response closes the connection. The original throws an uncaught exception.
 * - `close` destroys the socket. The original only sends FIN, so a hung node keeps the process alive.
 * - Responses are decoded without copying (`ResponseDecoder`). The original copies every byte twice.
 * - Connections that open concurrently share one DNS lookup.
 *
 * Source: basho-riak-client 2.4.0 lib/core/riakconnection.js `_receiveData`, `close`.
 */

import type { Socket, LookupFunction } from 'node:net'
import {
  ResponseDecoder,
  type Connection,
  type ConnectionOptions,
  type Endpoint,
  type FindEndpoint,
} from './connection.ts'
import { authenticate, exchangeProofs } from './authenticate.ts'
import { lookup as dnsLookup } from 'node:dns'
import { assert } from '../../common/errors.ts'
import type { Random } from '../../common/ports.ts'
import Module, { createRequire } from 'node:module'

const lookup = sharedLookup()

interface PatchedOptions extends ConnectionOptions {
  readonly random: Random
  readonly findEndpoint?: FindEndpoint | undefined
}

/** The connection class of basho-riak-client, which ships no types. */
interface ClientConnection extends Connection {
  remoteAddress: string
  remotePort: number
  _connection: Socket | null
  _receiveData(data: Buffer): void
  _buildProtobufArray: (data: Buffer) => readonly { msgCode: number; protobuf: unknown }[]
  _emitAndClose(event: 'connectionClosed' | 'connectFailed', reason?: unknown): void
}

type ClientConnectionClass = new (
  options: ConnectionOptions & {
    /** Sends multi-part frames in one packet. */
    readonly cork: boolean
    /** The socket inactivity timeout during a request, in ms. 0 disables it. */
    readonly requestTimeout: number
  },
) => ClientConnection

/** The client passes only port and host to `connect`: this adds the lookup. */
function addLookup(socket: Socket): void {
  const connect = socket.connect.bind(socket) as (...args: readonly unknown[]) => Socket
  const connectWithLookup = (port: number, host: string, connected: () => void): Socket =>
    connect({ port, host, lookup }, connected)
  Object.assign(socket, { connect: connectWithLookup })
}

function patchConnection(ClientConnection: ClientConnectionClass) {
  return class PatchedConnection extends ClientConnection {
    readonly #options: PatchedOptions

    constructor(options: PatchedOptions) {
      // Calls have their own deadlines, so a per-request socket timer would be pure overhead.
      super({ ...options, cork: false, requestTimeout: 0 })
      this.#options = options
      const decoder = new ResponseDecoder()
      this._buildProtobufArray = (data) =>
        decoder.decode(data).map(({ code, message }) => ({ msgCode: code, protobuf: message }))
    }

    override connect(): void {
      this.#connect().catch((error: unknown) => this._emitAndClose('connectFailed', error))
    }

    async #connect(): Promise<void> {
      const { remoteAddress, remotePort, login, random, findEndpoint } = this.#options
      const configured: Endpoint = { host: remoteAddress, port: remotePort }
      const { host, port, secret } =
        findEndpoint === undefined ? configured : await findEndpoint(configured)
      const plain = this._connection
      if (plain === null) return
      if (secret !== undefined)
        this.#adopt(await exchangeProofs(plain, { host, port }, secret, random))
      else if (login !== undefined)
        this.#adopt(await authenticate(plain, { login, host, port, lookup }))
      else addLookup(plain)
      this.remoteAddress = host
      this.remotePort = port
      super.connect()
    }

    #adopt(socket: Socket): void {
      // The base class also calls `connect`. The socket is already connected, so just run its callback.
      const connect = (_port: number, _host: string, connected: () => void): void => {
        queueMicrotask(() => {
          connected()
          socket.resume()
        })
      }
      this._connection = Object.assign(socket, { connect })
    }

    override _receiveData(data: Buffer): void {
      try {
        super._receiveData(data)
      } catch (error) {
        this._emitAndClose('connectionClosed', error)
      }
    }

    override close(): void {
      const socket = this._connection
      super.close()
      socket?.destroy()
    }
  }
}

type LookupCallback = Parameters<LookupFunction>[2]

/**
 * Single-flight DNS lookups: concurrent requests for one name share a result.
 *
 * If the name server does not respond, a lookup blocks one of libuv's four threads for ten seconds or more. A node that
 * is down is probed every second, so its lookups would starve file I/O. Results are not cached, so a container's new IP
 * address is picked up immediately.
 */
export function sharedLookup(resolveName: LookupFunction = dnsLookup): LookupFunction {
  const waiting = new Map<string, LookupCallback[]>()
  return (name, options, callback) => {
    const { all, family, hints } = options
    const key = JSON.stringify([name, all, family, hints])
    const others = waiting.get(key)
    if (others !== undefined) {
      others.push(callback)
      return
    }
    const callbacks = [callback]
    waiting.set(key, callbacks)
    resolveName(name, options, (...result) => {
      waiting.delete(key)
      for (const waiter of callbacks) waiter(...result)
    })
  }
}

const knownVersion = '2.4.0'
const connectionFile = 'lib/core/riakconnection.js'
/** The authentication and decoding modules that the patches make unnecessary. */
const replaced = ['./starttls', './authreq', './utils', '../protobuf/riakprotobuf', 'bytebuffer']

function silentLogger(): Readonly<Record<string, () => void>> {
  const ignore = (): void => undefined
  return { debug: ignore, info: ignore, warn: ignore, warning: ignore, error: ignore, log: ignore }
}

/**
 * Loads an internal file of basho-riak-client, after checking that the supported version is installed.
 *
 * Unneeded modules are stubbed in the require cache while it loads: winston 2 prints a warning and writes to the
 * console, and the client's commands would add half to the startup time. `import` is avoided because another loader
 * might bypass that cache.
 *
 * @param file - a path within the package.
 * @param unused - its dependencies to stub.
 */
export function requireQuietly(file: string, unused: readonly string[] = []): unknown {
  const require = createRequire(import.meta.url)
  const manifest = require('basho-riak-client/package.json') as { readonly version: string }
  assert(
    manifest.version === knownVersion,
    `basho-riak-client ${manifest.version} is installed, but only ${knownVersion} is supported`,
  )
  const path = require.resolve(`basho-riak-client/${file}`)
  const { resolve } = createRequire(path)
  const stubPaths = ['winston', ...unused].map((name) => resolve(name))
  const present = stubPaths.map((name) => require.cache[name])
  for (const name of stubPaths) {
    const stub = new Module(name)
    stub.exports = silentLogger()
    stub.loaded = true
    require.cache[name] = stub
  }
  try {
    return require(path)
  } finally {
    for (const [index, name] of stubPaths.entries()) {
      const before = present[index]
      if (before === undefined) Reflect.deleteProperty(require.cache, name)
      else require.cache[name] = before
    }
    // Evict the stubbed copy, so that other code in this process can load the complete client.
    if (unused.length > 0) Reflect.deleteProperty(require.cache, path)
  }
}

let loaded: ReturnType<typeof patchConnection> | undefined

/** Loads the client at the first call. */
export function makeConnection(options: PatchedOptions): Connection {
  loaded ??= patchConnection(requireQuietly(connectionFile, replaced) as ClientConnectionClass)
  return new loaded(options)
}
