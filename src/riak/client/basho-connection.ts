/**
 * The connection class of basho-riak-client with four repairs. To a node whose security is on it signs in first
 * (`sign-in.ts`).
 *
 * - An answer that cannot be decoded closes the connection. In the client the error is uncaught and ends the process.
 * - `close` destroys the socket. The client only sends FIN, so that a node that hangs keeps the socket and the process.
 * - Answers are decoded without being copied (`Answers`). The client copies every byte twice, one at a time.
 * - Connections that open at the same time share one DNS lookup .
 *
 * Source: basho-riak-client 2.4.0 lib/core/riakconnection.js `_receiveData`, `close`.
 */

import type { Socket, LookupFunction } from 'node:net'
import type { RiakLogin } from '../riak-kv.ts'
import {
  Answers,
  type Connection,
  type ConnectionOptions,
  type MakeConnection,
} from './connection.ts'
import { signIn } from './sign-in.ts'
import { lookup as dnsLookup } from 'node:dns'
import { assert } from '../../kernel/errors.ts'
import Module, { createRequire } from 'node:module'

const lookup = sharedLookup()

/** The client's own class: the package has no types. */
interface ClientConnection extends Connection {
  _connection: Socket | null
  _receiveData(data: Buffer): void
  _buildProtobufArray: (data: Buffer) => readonly { msgCode: number; protobuf: unknown }[]
  _emitAndClose(event: 'connectionClosed' | 'connectFailed', reason?: unknown): void
}

type ClientConnectionClass = new (
  options: ConnectionOptions & {
    /** Frames in several parts leave in one packet. */
    readonly cork: boolean
    /** Milliseconds of silence on the socket during a request; 0: no limit. */
    readonly requestTimeout: number
  },
) => ClientConnection

/** The client passes only port and host to `connect`: this adds the lookup. */
function addLookup(socket: Socket): void {
  const connect = socket.connect.bind(socket) as (...args: readonly unknown[]) => Socket
  const together = (port: number, host: string, connected: () => void): Socket =>
    connect({ port, host, lookup }, connected)
  Object.assign(socket, { connect: together })
}

function repairConnection(ClientConnection: ClientConnectionClass) {
  return class RepairedConnection extends ClientConnection {
    readonly #options: ConnectionOptions

    constructor(options: ConnectionOptions) {
      // The calls have deadlines of their own: a timer of the socket for each request would only cost time.
      super({ ...options, cork: false, requestTimeout: 0 })
      this.#options = options
      const answers = new Answers()
      this._buildProtobufArray = (data) =>
        answers.take(data).map(({ code, message }) => ({ msgCode: code, protobuf: message }))
    }

    override connect(): void {
      const socket = this._connection
      const { login } = this.#options
      if (socket !== null && login !== undefined) {
        void this.#signIn(socket, login)
        return
      }
      if (socket !== null) addLookup(socket)
      super.connect()
    }

    async #signIn(plain: Socket, login: RiakLogin): Promise<void> {
      const { remoteAddress: host, remotePort: port } = this.#options
      try {
        const socket = await signIn(plain, { login, host, port, lookup })
        // The client calls `connect`, too: it only hears that this is done.
        const connect = (_port: number, _host: string, connected: () => void): void => {
          queueMicrotask(() => {
            connected()
            socket.resume()
          })
        }
        this._connection = Object.assign(socket, { connect })
        super.connect()
      } catch (error) {
        this._emitAndClose('connectFailed', error)
      }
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
 * DNS lookups of which each name has only one at a time; further requests share its result.
 *
 * If the name server does not answer, a lookup occupies one of libuv's four threads for ten seconds or more, and these
 * threads also read and write files. A lost node is probed every second: its lookups would block the disk. Results are
 * not cached, so that a container that gets a new address is found at once.
 */
export function sharedLookup(ask: LookupFunction = dnsLookup): LookupFunction {
  const waiting = new Map<string, LookupCallback[]>()
  return (name, options, answer) => {
    const { all, family, hints } = options
    const question = JSON.stringify([name, all, family, hints])
    const others = waiting.get(question)
    if (others !== undefined) {
      others.push(answer)
      return
    }
    const asking = [answer]
    waiting.set(question, asking)
    ask(name, options, (...result) => {
      waiting.delete(question)
      for (const one of asking) one(...result)
    })
  }
}

const knownVersion = '2.4.0'
const connectionFile = 'lib/core/riakconnection.js'
/** What the connection needs for signing in and for decoding answers: the repairs do both. */
const replaced = ['./starttls', './authreq', './utils', '../protobuf/riakprotobuf', 'bytebuffer']

function silentLogger(): Readonly<Record<string, () => void>> {
  const ignore = (): void => undefined
  return { debug: ignore, info: ignore, warn: ignore, warning: ignore, error: ignore, log: ignore }
}

/**
 * Loads a file of basho-riak-client, and only of the version whose inner parts are known here.
 *
 * Meanwhile the require cache holds empty stand-ins for modules that are not needed: winston 2 makes Node print a warning
 * and writes to the console, and the client's own commands take half as long as a server's start. An `import` may go
 * through another loader, which ignores that cache.
 *
 * @param file - of the package.
 * @param unused - what it requires and never uses here.
 */
export function requireQuietly(file: string, unused: readonly string[] = []): unknown {
  const require = createRequire(import.meta.url)
  const manifest = require('basho-riak-client/package.json') as { readonly version: string }
  assert(
    manifest.version === knownVersion,
    `basho-riak-client ${manifest.version} is installed; its inner parts are known for ${knownVersion} only`,
  )
  const path = require.resolve(`basho-riak-client/${file}`)
  const { resolve } = createRequire(path)
  const standIns = ['winston', ...unused].map((name) => resolve(name))
  const present = standIns.map((name) => require.cache[name])
  for (const name of standIns) {
    const standIn = new Module(name)
    standIn.exports = silentLogger()
    standIn.loaded = true
    require.cache[name] = standIn
  }
  try {
    return require(path)
  } finally {
    for (const [at, name] of standIns.entries()) {
      const before = present[at]
      if (before === undefined) Reflect.deleteProperty(require.cache, name)
      else require.cache[name] = before
    }
    // Whoever requires the whole client in this process gets a whole one.
    if (unused.length > 0) Reflect.deleteProperty(require.cache, path)
  }
}

let loaded: ReturnType<typeof repairConnection> | undefined

/** Loads the client at the first call. */
export const makeConnection: MakeConnection = (options) => {
  loaded ??= repairConnection(requireQuietly(connectionFile, replaced) as ClientConnectionClass)
  return new loaded(options)
}
