/**
 * Compares the embedded node's frames byte for byte with captures from real Riak. Vector clocks, vtags and dates vary
 * between runs, so only their structure is compared.
 */

import { expect } from 'vitest'
import { decodeVclock, type Vclock } from '../../src/embedded/objects/vclock.ts'
import type { Message } from '../../src/riak/protocol/fields.ts'
import { decodeMessage } from '../../src/riak/protocol/messages.ts'
import type { CapturedExchange } from './pb-captures.ts'
import { pbConnect, type Frame } from './pb-socket.ts'
import { encodeBody } from './pb-messages.ts'

/** Real Riak stops responding after these requests, so the ping check is skipped. */
const hangingCases = new Set(['huge length'])

/** Sends a captured request, reads the responses and checks that the connection closes or stays usable as captured. */
export async function replayExchange(
  port: number,
  exchange: CapturedExchange,
): Promise<readonly Frame[]> {
  const socket = await pbConnect(port)
  socket.send(exchange.sent)
  if (exchange.isClosed) return socket.closed
  const responses = await socket.read(exchange.answers.length)
  if (!hangingCases.has(exchange.name)) {
    socket.send(Buffer.from('0000000101', 'hex'))
    const [pong] = await socket.read(1)
    expect(pong?.code).toBe(2)
  }
  socket.destroy()
  return responses
}

/** @param of - selects the part of a vector clock to compare. Defaults to actor lengths and counters. */
export function compareFrame(
  captured: CapturedExchange['answers'][number],
  ours: Frame,
  of: ClockView = summariseActors,
): void {
  if (captured.code === 0) compareErrors(captured, ours)
  else if (captured.code === 10) compareContents('RpbGetResp', captured.body, ours.body, of)
  else if (captured.code === 12) compareContents('RpbPutResp', captured.body, ours.body, of)
  else expect(ours.body.toString('hex')).toBe(captured.body.toString('hex'))
}

function compareContents(
  name: 'RpbGetResp' | 'RpbPutResp',
  captured: Buffer,
  ours: Buffer,
  of: ClockView,
): void {
  const masked = [captured, ours].map((body) => {
    const message: Message<'RpbGetResp'> = decodeMessage(name, body)
    // Re-encoding verifies that exactly the expected fields are present, in Riak's order.
    expect(encodeBody(name, message).toString('hex')).toBe(body.toString('hex'))
    return {
      clock: viewClock(message.vclock, of),
      body: encodeBody(name, mask(message)).toString('hex'),
    }
  })
  expect(masked[1]).toEqual(masked[0])
}

function mask(message: Message<'RpbGetResp'>): Message<'RpbGetResp'> {
  return {
    ...message,
    vclock: message.vclock === undefined ? undefined : Buffer.from('clock'),
    content: message.content?.map((content) => {
      expect(String(content.vtag)).toMatch(/^[0-9A-Za-z]{15,22}$/)
      return { ...content, vtag: Buffer.from('vtag'), last_mod: 1, last_mod_usecs: 2 }
    }),
  }
}

type ClockView = (clock: Vclock) => unknown

const summariseActors: ClockView = (clock) =>
  clock.map(({ actor, counter }) => [actor.length, counter])

/** Sums the counters of all actors. */
export const countWrites: ClockView = (clock) =>
  clock.reduce((sum, { counter }) => sum + counter, 0)

function viewClock(vclock: Uint8Array | undefined, of: ClockView): unknown {
  return vclock && of(decodeVclock(vclock))
}

/**
 * Compares a crash report line by line, up to the end of the capture or Riak's first source file name. The report must
 * not leak local paths.
 */
function compareErrors(captured: CapturedExchange['answers'][number], ours: Frame): void {
  const isComplete = captured.length === captured.body.length + 1
  if (isComplete) {
    expect(ours.body.toString('hex')).toBe(captured.body.toString('hex'))
    return
  }
  const message = errorText(ours)
  if (message.endsWith(':[]')) {
    // For a crashed job, the embedded node omits Riak's stack trace.
    expect(message.slice(0, -1)).toBe(capturedText(captured.body).slice(0, message.length - 1))
    return
  }
  const [theirLines, ourLines] = [capturedText(captured.body), errorText(ours)].map((text) =>
    text.replace(/#Ref<[\d.]+>/, '#Ref<>').split('\n'),
  )
  const last = theirLines!.findIndex((line) => line.includes('{file,'))
  const compared = last === -1 ? theirLines! : theirLines!.slice(0, last)
  expect(compared.length).toBeGreaterThan(1)
  for (const [at, line] of compared.entries()) {
    const isTruncated = at === theirLines!.length - 1
    expect(isTruncated ? ourLines![at]?.slice(0, line.length) : ourLines![at]).toBe(line)
  }
  expect(ourLines!.join('\n')).not.toMatch(/\.ts|node:|\/home|\/work|\/tmp/)
}

function errorText({ body }: Frame): string {
  return Buffer.from(decodeMessage('RpbErrorResp', body).errmsg ?? []).toString('latin1')
}

/** The capture is truncated inside the message, so skip the field tag and length manually. */
function capturedText(body: Buffer): string {
  let at = 1
  while (body[at]! >= 0x80) at++
  return body.subarray(at + 1).toString('latin1')
}
