/** Wraps the timers and sockets of an in-process node, so that it can be paused and killed like a process. */

import type { Clock, Connection, HttpNetwork, PeerNetwork } from '../../common/ports.ts'

export class VirtualProcess {
  /** The events that await `resume`, in order. Undefined unless paused. */
  #deferred: (() => void)[] | undefined
  /** Each function destroys an open connection. */
  readonly #disconnects = new Set<() => void>()

  get isPaused(): boolean {
    return this.#deferred !== undefined
  }

  pause(): void {
    this.#deferred ??= []
  }

  resume(): void {
    const tasks = this.#deferred ?? []
    this.#deferred = undefined
    for (const task of tasks) task()
  }

  /** Destroys all connections. Requests that arrived during a pause are discarded. */
  disconnect(): void {
    for (const disconnect of this.#disconnects) disconnect()
    this.#disconnects.clear()
  }

  wrapClock(clock: Clock): Clock {
    return {
      ...clock,
      afterTurn: (task) => clock.afterTurn(() => this.#run(task)),
      after: (delayMs, task) => {
        let isCancelled = false
        const fire = (): void => {
          if (!isCancelled) task()
        }
        const timer = clock.after(delayMs, () => this.#run(fire))
        return {
          cancel: () => {
            isCancelled = true
            timer.cancel()
          },
        }
      },
    }
  }

  wrapNetwork(network: PeerNetwork): PeerNetwork {
    return {
      listen: (at, accept) => network.listen(at, (socket) => accept(this.#wrapConnection(socket))),
      connect: async (at) => this.#wrapConnection(await network.connect(at)),
    }
  }

  wrapHttp(network: HttpNetwork): HttpNetwork {
    const whenRunning = (): Promise<void> => new Promise((resolve) => this.#run(resolve))
    return {
      listenHttp: (at, handler) =>
        network.listenHttp(at, async (request) => {
          const disconnect = (): void => request.disconnect?.()
          this.#disconnects.add(disconnect)
          try {
            await whenRunning()
            if (this.#disconnects.has(disconnect)) return await handler(request)
            // The connection is closed, so this is never sent.
            return { status: 503, headers: [], body: new Uint8Array() }
          } finally {
            await whenRunning()
            this.#disconnects.delete(disconnect)
          }
        }),
    }
  }

  #run(task: () => void): void {
    if (this.#deferred === undefined) task()
    else this.#deferred.push(task)
  }

  #wrapConnection(socket: Connection): Connection {
    let isReading = true
    let isKilled = false
    const disconnect = (): void => {
      isKilled = true
      socket.destroy()
    }
    const startTls = socket.startTls?.bind(socket)
    return {
      remote: socket.remote,
      onData: (receive) =>
        socket.onData((chunk) => {
          if (!this.isPaused) return receive(chunk)
          // Further data stays in the kernel's buffer.
          socket.pause()
          this.#run(() => {
            if (isKilled) return
            if (isReading) socket.resume()
            receive(chunk)
          })
        }),
      onClose: (closed) => {
        this.#disconnects.add(disconnect)
        socket.onClose(() =>
          this.#run(() => {
            this.#disconnects.delete(disconnect)
            closed()
          }),
        )
      },
      onDrain: (drained) => socket.onDrain(() => this.#run(drained)),
      write: (bytes) => {
        if (!this.isPaused) return socket.write(bytes)
        this.#run(() => void socket.write(bytes))
        return true
      },
      pause: () => {
        isReading = false
        socket.pause()
      },
      resume: () => {
        isReading = true
        socket.resume()
      },
      end: () => this.#run(() => socket.end()),
      destroy: () => this.#run(() => socket.destroy()),
      ...(startTls && {
        startTls: async (identity) => {
          const secured = await startTls(identity)
          return { ...secured, ...this.#wrapConnection(secured) }
        },
      }),
    }
  }
}
