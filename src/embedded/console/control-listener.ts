/**
 * The control listener, through which `riak-admin` reaches a node in another process.
 *
 *     riak-admin ──{"secret":…,"argv":[…]}\n──▶ node
 *     riak-admin ◀──{"stdout":…,"exitCode":0}\n── node, which then closes
 *
 * It listens on loopback, requires the secret from the node file, and accepts one command per connection. The secret is
 * compared in constant time. On a mismatch, the connection is closed without a response.
 *
 * Before a client sends the secret, it can send `{"nonce":…}` to get proof that this is the node of its node file.
 *
 * See `console.ts` for the commands and `commands/node-file.ts` for the node file.
 */

import { z } from 'zod'
import { limits } from '../../common/limits.ts'
import type { Clock, Connection, Log, Network, Listening } from '../../common/ports.ts'
import { proveSecret, secretsMatch } from '../../riak/protocol/node-secret.ts'
import { failed, type ConsoleResult } from './result.ts'
import { runConsole, type ConsoleNode } from './console.ts'
import { tryParseJson } from '../../common/encoding/json.ts'

/** The maximum number of concurrent riak-admin connections. */
export const controlConnectionsMax = 64
/** The longest command, which may contain the properties of a bucket type. */
export const controlLineBytesMax = 262_144

export type ControlCommand = (argv: readonly string[]) => ConsoleResult | Promise<ConsoleResult>

export interface ControlListenerOptions {
  readonly node: ConsoleNode
  readonly network: Network
  readonly clock: Clock
  readonly log: Log
  /** At least 128 random bits; the caller stores it where only the owner can read it. */
  readonly secret: string
  /** Additional commands, keyed by name. */
  readonly extraCommands?: ReadonlyMap<string, ControlCommand>
}

const lineEnd = 0x0a

/** @throws OperationError `BLOG_UNAVAILABLE` if the port is in use. */
export async function startControlListener(options: ControlListenerOptions): Promise<Listening> {
  const open = new Set<Connection>()
  const accept = (socket: Connection): void => {
    if (open.size >= controlConnectionsMax) {
      socket.destroy()
      return
    }
    open.add(socket)
    const timeout = options.clock.after(limits.controlMsMax, () => socket.destroy())
    socket.onClose(() => {
      timeout.cancel()
      open.delete(socket)
    })
    readLine(socket, (line) => {
      void handleRequest(options, line).then((text) => {
        if (!open.has(socket)) return
        if (text !== undefined) socket.write(Buffer.from(`${text}\n`))
        socket.end()
      })
    })
  }
  // Any free port.
  const listening = await options.network.listen({ host: '127.0.0.1', port: 0 }, accept)
  let closing: Promise<void> | undefined
  return {
    host: listening.host,
    port: listening.port,
    close: () => {
      closing ??= listening.close()
      for (const socket of [...open]) socket.destroy()
      return closing
    },
  }
}

/** Reads the first line, up to a size limit, and discards the rest. */
function readLine(socket: Connection, receive: (line: string) => void): void {
  const chunks: Uint8Array[] = []
  let bytes = 0
  let isRead = false
  socket.onData((chunk) => {
    if (isRead) return
    const end = chunk.indexOf(lineEnd)
    chunks.push(end === -1 ? chunk : chunk.subarray(0, end))
    bytes += chunk.length
    if (end === -1 && bytes <= controlLineBytesMax) return
    isRead = true
    if (bytes > controlLineBytesMax) socket.destroy()
    else receive(Buffer.concat(chunks).toString('utf8'))
  })
}

async function handleRequest(
  options: ControlListenerOptions,
  line: string,
): Promise<string | undefined> {
  const request = controlRequest.safeParse(tryParseJson(line)).data
  if (request !== undefined && 'nonce' in request) {
    const stdout = proveSecret(options.secret, 'control', request.nonce).toString('hex')
    return JSON.stringify({ stdout, exitCode: 0 })
  }
  if (request === undefined || !secretsMatch(request.secret, options.secret)) {
    options.log.write('warn', 'a control connection was refused')
    return undefined
  }
  try {
    const { argv } = request
    const customCommand = options.extraCommands?.get(argv[0] ?? '')
    return JSON.stringify(
      await (customCommand === undefined ? runConsole(options.node, argv) : customCommand(argv)),
    )
  } catch (error) {
    options.log.write('error', 'a riak-admin command failed', { command: request.argv[0], error })
    return JSON.stringify(failed(['The command failed, see log for details']))
  }
}

const controlRequest = z.union([
  z.object({ secret: z.string(), argv: z.array(z.string()) }),
  z.object({ nonce: z.string() }),
])

/*
 * Commands that can outlast the control port's request timeout. The first request starts the work, and the client polls
 * until it is done. Only one such command runs at a time.
 */

/** The client's polling interval. */
const pollMs = 200
/** The maximum number of results retained for clients that have not collected them. */
const resultsMax = 16

export class LongRunningCommands {
  readonly #results = new Map<string, ConsoleResult>()
  #running: { readonly id: string; readonly description: string } | undefined

  /**
   * @param id - uniquely identifies this run.
   * @param description - shown to other clients meanwhile, e.g. `a checkpoint is being written to FOLDER`.
   * @param start - must not reject.
   */
  poll(id: string, description: string, start: () => Promise<ConsoleResult>): ConsoleResult {
    const finished = this.#results.get(id)
    if (finished !== undefined) {
      this.#results.delete(id)
      return finished
    }
    if (this.#running === undefined) {
      this.#running = { id, description }
      void start().then((result) => {
        this.#running = undefined
        this.#results.set(id, result)
        const [oldest] = this.#results.keys()
        if (this.#results.size > resultsMax && oldest !== undefined) this.#results.delete(oldest)
      })
    } else if (this.#running.id !== id) {
      return failed([`${this.#running.description}: wait until it is done`])
    }
    return { stdout: '', exitCode: 0, retryAfterMs: pollMs }
  }
}
