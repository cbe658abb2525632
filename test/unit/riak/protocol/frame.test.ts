import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { FrameDecoder, type FrameEvent } from '../../../../src/riak/protocol/frame.ts'
import { framed } from '../../../support/hostile/frames.ts'

const ping = Buffer.from('0000000101', 'hex')

function drain(decoder: FrameDecoder): FrameEvent[] {
  const events: FrameEvent[] = []
  for (;;) {
    const event = decoder.next()
    events.push(event)
    if (event.kind === 'more' || event.kind === 'too-long') return events
  }
}

describe('frame decoder', () => {
  test('returns the same frames however the stream is chunked', async () => {
    const frames = fc.array(fc.tuple(fc.nat(255), fc.uint8Array({ maxLength: 2_000 })), {
      maxLength: 12,
    })
    await fc.assert(
      fc.property(
        frames,
        fc.array(fc.integer({ min: 1, max: 700 }), { minLength: 1 }),
        (sent, chunkSizes) => {
          const stream = Buffer.concat(sent.map(([code, body]) => framed(code, body)))
          const decoder = new FrameDecoder(1_000_000)
          const received: (readonly [number, string])[] = []
          for (let at = 0, i = 0; at < stream.length; i++) {
            const length = chunkSizes[i % chunkSizes.length]!
            decoder.push(Buffer.from(stream.subarray(at, at + length)))
            at += length
            for (const event of drain(decoder)) {
              if (event.kind === 'frame') {
                received.push([event.code, Buffer.from(event.body).toString('hex')])
              }
            }
          }
          expect(received).toEqual(
            sent.map(([code, body]) => [code, Buffer.from(body).toString('hex')]),
          )
          expect(decoder.heldBytes).toBe(0)
        },
      ),
    )
  })

  test('does not copy a frame that arrives in one chunk', () => {
    const decoder = new FrameDecoder(100)
    const chunk = framed(9, Buffer.from('abc'))
    decoder.push(chunk)
    const event = decoder.next()
    expect(event.kind === 'frame' && event.body.buffer).toBe(chunk.buffer)
  })

  test('does not overwrite a returned body when later chunks arrive', () => {
    const decoder = new FrameDecoder(1_000)
    const first = framed(1, Buffer.from('first body'))
    const second = framed(2, Buffer.from('second body'))
    const stream = Buffer.concat([first, second])
    decoder.push(Buffer.from(stream.subarray(0, 3)))
    decoder.push(Buffer.from(stream.subarray(3, first.length + 2)))
    const event = decoder.next()
    decoder.push(Buffer.from(stream.subarray(first.length + 2)))
    expect(decoder.next().kind).toBe('frame')
    expect(event.kind === 'frame' && Buffer.from(event.body).toString()).toBe('first body')
  })

  test('reports a zero-length frame and continues', () => {
    const decoder = new FrameDecoder(100)
    decoder.push(Buffer.concat([Buffer.alloc(4), ping]))
    expect(drain(decoder).map((event) => event.kind)).toEqual(['empty', 'frame', 'more'])
  })

  test('rejects an oversized frame before its body arrives', () => {
    const decoder = new FrameDecoder(100)
    decoder.push(Buffer.from('ffffffff', 'hex'))
    expect(decoder.next()).toEqual({ kind: 'too-long', frameBytes: 0xffffffff })
  })

  test('allocates memory for the received bytes, not the declared length', () => {
    const decoder = new FrameDecoder(67_108_864)
    const before = process.memoryUsage().arrayBuffers
    decoder.push(Buffer.from('04000000', 'hex'))
    for (let i = 0; i < 2_048; i++) decoder.push(Buffer.from([i & 0xff]))
    expect(decoder.next().kind).toBe('more')
    expect(decoder.heldBytes).toBe(2_052)
    expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(1_000_000)
  })

  test('reassembles an 8 MiB frame from 1 KiB chunks', () => {
    const body = Buffer.alloc(8 * 1_048_576, 7)
    const stream = framed(11, body)
    const decoder = new FrameDecoder(67_108_864)
    for (let at = 0; at < stream.length; at += 1_024) {
      expect(decoder.next().kind).toBe('more')
      decoder.push(Buffer.from(stream.subarray(at, at + 1_024)))
    }
    const event = decoder.next()
    expect(event.kind === 'frame' && body.equals(event.body)).toBe(true)
  })
})
