/** Message names by code, and bodies without their frame: for tests that read and write frames themselves. */

import {
  messageCodes,
  type MessageName,
  type Messages,
  encodeFrame,
} from '../../src/riak/protocol/messages.ts'

/** @returns undefined for a code that Riak KV 3.2 does not have, or that belongs to search and TS. */
export function messageNameOf(code: number): MessageName | undefined {
  return (Object.keys(messageCodes) as MessageName[]).find((name) => messageCodes[name] === code)
}

/** The body alone, without length and code. */
export function encodeBody<N extends MessageName>(name: N, message: Messages[N]): Buffer {
  return encodeFrame(name, message).subarray(5)
}
