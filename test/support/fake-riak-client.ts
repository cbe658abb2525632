/** Mock Riak client connections that a test opens, responds to and breaks manually. */

import { EventEmitter } from 'node:events'
import type {
  Command,
  Connection,
  ConnectionOptions,
  MakeConnection,
} from '../../src/riak/client/connection.ts'

const pongCode = 2

export class FakeConnection extends EventEmitter implements Connection {
  readonly options: ConnectionOptions
  closed = false
  isOpen = false
  /** The command in flight. */
  command: Command | undefined
  readonly #onExecute: (connection: FakeConnection) => void

  constructor(options: ConnectionOptions, onExecute: (connection: FakeConnection) => void) {
    super()
    this.options = options
    this.#onExecute = onExecute
  }

  connect(): void {
    return undefined
  }

  execute(command: Command): boolean {
    if (this.command !== undefined) return false
    this.command = command
    this.#onExecute(this)
    return true
  }

  executeDone(): void {
    this.command = undefined
  }

  close(): void {
    this.closed = true
    this.removeAllListeners()
  }

  #end(event: string, reason?: unknown): void {
    if (this.closed) return
    this.closed = true
    this.emit(event, this, reason)
    this.close()
  }

  get isPing(): boolean {
    return this.command?.expectedCode === pongCode
  }

  open(): void {
    this.isOpen = true
    this.emit('connected', this)
  }

  refuse(): void {
    this.#end('connectFailed', new Error('ECONNREFUSED'))
  }

  break(): void {
    this.#end('connectionClosed')
  }

  /** Completes the command in flight with an empty response. */
  answer(): void {
    this.emit('responseReceived', this, this.command, this.command!.expectedCode, null)
  }
}

export interface FakeClient {
  readonly makeConnection: MakeConnection
  /** All connections, in creation order. */
  readonly made: readonly FakeConnection[]
  /** The connections that are not closed. */
  alive(): FakeConnection[]
}

/** @param hooks - optional callbacks for each new connection and each request. */
export function fakeRiakClient(
  hooks: {
    readonly connecting?: (connection: FakeConnection) => void
    readonly executing?: (connection: FakeConnection) => void
  } = {},
): FakeClient {
  const made: FakeConnection[] = []
  class TrackedConnection extends FakeConnection {
    constructor(options: ConnectionOptions) {
      super(options, (connection) => hooks.executing?.(connection))
      made.push(this)
    }

    override connect(): void {
      hooks.connecting?.(this)
    }
  }
  return {
    makeConnection: (options) => new TrackedConnection(options),
    made,
    alive: () => made.filter((connection) => !connection.closed),
  }
}
