import { existsSync, readFileSync } from 'node:fs'
import { connect } from 'node:net'
import { describe, expect, test, vi } from 'vitest'
import type { Connection } from '../../../src/common/ports.ts'
import { cryptoRandom } from '../../../src/common/adapters/crypto-random.ts'
import { systemClock } from '../../../src/common/adapters/system-clock.ts'
import { tcpNetwork } from '../../../src/common/adapters/tcp-network.ts'

describe('system clock', () => {
  test('runs a task after its delay, and never runs a cancelled one', async () => {
    const clock = systemClock()
    const startMs = clock.monotonicMs()
    const ran: string[] = []
    const cancelled = clock.after(5, () => ran.push('cancelled'))
    cancelled.cancel()
    cancelled.cancel()
    await new Promise<void>((resolve) => clock.after(20, resolve))
    // Node.js truncates timers to whole milliseconds.
    expect(clock.monotonicMs() - startMs).toBeGreaterThanOrEqual(19)
    expect(ran).toEqual([])
  })

  test('does not fire immediately for a delay over 24 days', async () => {
    const clock = systemClock()
    let fired = false
    const timer = clock.after(2 ** 40, () => (fired = true))
    await new Promise<void>((resolve) => clock.after(10, resolve))
    expect(fired).toBe(false)
    timer.cancel()
  })

  test('clamps a negative delay to zero', async () => {
    const spy = vi.spyOn(globalThis, 'setTimeout')
    const ran = new Promise<void>((resolve) => systemClock().after(-0.3, resolve))
    // Before anything is awaited: the process has other timers, too.
    const delays = spy.mock.calls.map(([, delayMs]) => delayMs)
    spy.mockRestore()
    await ran
    expect(delays).toEqual([0])
  })
})

test('cryptoRandom returns 32-bit integers and the requested number of bytes', () => {
  const random = cryptoRandom()
  const samples = Array.from({ length: 1_000 }, () => random.uint32())
  expect(samples.every((n) => Number.isInteger(n) && n >= 0 && n < 2 ** 32)).toBe(true)
  expect(new Set(samples).size).toBeGreaterThan(990)
  expect(random.bytes(20).length).toBe(20)
  expect(random.bytes(20)).not.toEqual(random.bytes(20))
})

describe('TCP network', () => {
  const listen = (accept: (connection: Connection) => void, connectionsMax?: number) =>
    tcpNetwork(connectionsMax === undefined ? {} : { connectionsMax }).listen(
      { host: '127.0.0.1', port: 0 },
      accept,
    )

  test('sends data both ways and reports the close at both ends', async () => {
    const received: string[] = []
    let closed = (): void => undefined
    const isClosed = new Promise<void>((resolve) => (closed = resolve))
    const listening = await listen((connection) => {
      connection.onData((chunk) => {
        received.push(Buffer.from(chunk).toString())
        connection.write(Buffer.from('pong'))
        connection.end()
      })
      connection.onClose(closed)
    })
    const response = await new Promise<string>((resolve) => {
      let text = ''
      const socket = connect(listening.port, listening.host, () => socket.write('ping'))
      socket.on('data', (chunk) => (text += chunk.toString()))
      socket.on('close', () => resolve(text))
    })
    await isClosed
    expect([received, response]).toEqual([['ping'], 'pong'])
    await listening.close()
  })

  test('signals backpressure through write and onDrain', async () => {
    const drained = new Promise<boolean>((resolve) => {
      void listen((connection) => {
        const chunk = Buffer.alloc(1_048_576)
        let isFull = false
        for (let n = 0; n < 64 && !isFull; n++) isFull = !connection.write(chunk)
        connection.onDrain(() => {
          connection.destroy()
          resolve(isFull)
        })
      }).then((listening) => {
        const socket = connect(listening.port, listening.host)
        socket.on('close', () => void listening.close())
        socket.resume()
      })
    })
    expect(await drained).toBe(true)
  })

  test('connections beyond the limit are closed, closing the listener closes the rest', async () => {
    let accepted = 0
    const listening = await listen(() => accepted++, 2)
    const sockets = Array.from({ length: 4 }, () => connect(listening.port, listening.host))
    const closes = sockets.map(
      (socket) => new Promise<void>((resolve) => socket.on('close', resolve)),
    )
    for (const socket of sockets) socket.on('error', () => undefined)
    await expect
      .poll(() => sockets.filter((socket) => socket.destroyed).length, { timeout: 5_000 })
      .toBe(2)
    expect(accepted).toBe(2)
    await listening.close()
    await Promise.all(closes)
  })

  // Only Linux exposes socket timers.
  test('enables TCP keep-alive, as Riak does', async ({ skip }) => {
    if (!existsSync('/proc/net/tcp')) {
      console.log('skipped: keepalive (the kernel shows its timers on Linux only)')
      skip('the kernel shows its timers on Linux only')
    }
    const listening = await listen(() => undefined)
    const socket = connect(listening.port, listening.host)
    socket.on('error', () => undefined)
    await new Promise((resolve) => socket.once('connect', resolve))
    const ends = [listening.port, Number(socket.localPort)].map((port) => {
      return `0100007F:${port.toString(16).toUpperCase().padStart(4, '0')}`
    })
    const readTimer = (): string | undefined => {
      const rows = readFileSync('/proc/net/tcp', 'utf8').split('\n')
      const row = rows.find((line) => line.includes(ends.join(' '))) ?? ''
      return /^(?:\s*\S+){5}\s+(\w\w):/.exec(row)?.[1]
    }
    await expect.poll(readTimer, { timeout: 5_000 }).toBe('02')
    await listening.close()
  })

  test('names the port when it is already in use', async () => {
    const listening = await listen(() => undefined)
    const again = tcpNetwork().listen({ host: '127.0.0.1', port: listening.port }, () => undefined)
    await expect(again).rejects.toThrow(`port ${listening.port} at 127.0.0.1 is in use`)
    await listening.close()
  })
})
