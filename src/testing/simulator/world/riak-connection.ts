/** Connects the production Riak client to the simulated network, in place of basho-riak-client's TCP socket. */

import { EventEmitter } from 'node:events'

import type { Connection, PeerNetwork } from '../../../common/ports.ts'
import {
  ResponseDecoder,
  type Command,
  type MakeConnection,
} from '../../../riak/client/connection.ts'

export function riakConnections(network: PeerNetwork): MakeConnection {
  return ({ remoteAddress: host, remotePort: port, connectionTimeout: timeoutMs }) => {
    const decoder = new ResponseDecoder()
    const events = new EventEmitter()
    let socket: Connection | undefined
    let isClosed = false
    const emit = (event: string, ...details: unknown[]): void => {
      if (!isClosed) events.emit(event, events, ...details)
    }
    const onConnected = (connection: Connection): void => {
      socket = connection
      if (isClosed) socket.destroy()
      socket.onClose(() => emit('connectionClosed'))
      socket.onData((chunk) => {
        for (const { code, message } of decoder.decode(chunk)) {
          emit('responseReceived', null, code, message)
        }
      })
      emit('connected')
    }
    return Object.assign(events, {
      connect() {
        network
          .connect({ host, port, timeoutMs })
          .then(onConnected, (error: unknown) => emit('connectFailed', error))
      },
      execute: (command: Command) => socket?.write(command.getRiakMessage().header) ?? false,
      executeDone: () => undefined,
      close() {
        isClosed = true
        socket?.destroy()
      },
    })
  }
}
