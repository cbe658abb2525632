/** One case in progress: sends the operations of a scene, and compares the result with what is allowed. */

import { runOnFallbacks } from './connection.ts'
import type { Store } from './store.ts'
import { observe, type Allowed, type Facts, type Operation, type Scene } from './subject.ts'
import { NotOffered, send, User, type HttpRequest, type HttpResponse } from './user.ts'
import type { Server, World } from './world.ts'

export interface Case {
  readonly name: string
  /** @returns false if the case cannot occur. @throws if it shows a violation. */
  readonly run: () => Promise<boolean>
}

export interface Write {
  readonly operation: Operation
  readonly request: HttpRequest
  readonly user: 0 | 1
}

export interface Outcome {
  readonly status: number
  readonly isAcknowledged: boolean
}

const exactly = (facts: Facts): Allowed =>
  Object.fromEntries(Object.entries(facts).map(([name, value]) => [name, [value]]))

/** The facts after operations that each saw the ones before. */
export function inSequence(initial: Facts, operations: readonly Operation[]): Allowed {
  const final = operations.find(({ isFinal }) => isFinal)
  return exactly(
    final?.effect ?? operations.reduce((facts, { effect }) => ({ ...facts, ...effect }), initial),
  )
}

export class Trial {
  readonly world: World
  /** Replicas that hand off their data when the case ends. */
  readonly replicas: Store[] = []
  readonly #scene: Scene
  readonly #responses: string[] = []

  constructor(scene: Scene) {
    this.#scene = scene
    this.world = scene.world.fork()
  }

  /** @throws NotOffered */
  async prepare(operation: Operation, server: Server, user: 0 | 1): Promise<Write> {
    const { users, fixture } = this.#scene
    const request = await this.world.step(async () =>
      operation.prepare(new User(server, users[user]), fixture),
    )
    return { operation, request, user }
  }

  /** Like `prepare`, after another operation may have removed the option. */
  prepareIfOffered(operation: Operation, server: Server, user: 0 | 1): Promise<Write | undefined> {
    return this.prepare(operation, server, user).catch((error: unknown) => {
      if (error instanceof NotOffered) return undefined
      throw error
    })
  }

  /** @param isLost - called when the server responds. Returns true if the response does not arrive. */
  async send(write: Write, server: Server, isLost = (): boolean => false): Promise<Outcome> {
    const { operation, request } = write
    const response = await this.world.step(async () => {
      const sent = await send(server, request)
      return isLost() ? undefined : sent
    }, operation.durationMs)
    return this.classify(write, response)
  }

  async classify({ operation, user }: Write, response: HttpResponse | undefined): Promise<Outcome> {
    const { status = 0 } = response ?? {}
    let isAcknowledged = status > 0 && status < 400
    if (response !== undefined && operation.isAcknowledged !== undefined) {
      // A page that reports the outcome is loaded in a fork, so that it repairs nothing and meets no fault.
      const world = this.world.fork()
      const reader = new User(world.startServer(), this.#scene.users[user])
      const check = async () => (await operation.isAcknowledged?.(response, reader)) === true
      isAcknowledged = await world.step(check)
    }
    this.#responses.push(`${status || 'none'}${isAcknowledged ? '' : ' (unacknowledged)'}`)
    return { status, isAcknowledged }
  }

  /** Moves the server to the minority side of a partition. */
  isolate(server: Server, replica = this.world.store.clone()): void {
    this.replicas.push(replica)
    server.intercept = (request) => runOnFallbacks(request, replica)
    server.isDegraded = true
  }

  /** Starts an isolated server that has verified the write's credentials, and has only ever read this replica. */
  async startIsolated({ operation, user }: Write, replica: Store): Promise<Server> {
    const server = this.world.startServer()
    server.intercept = (request) => request.runOn(replica)
    await this.prepareIfOffered(operation, server, user)
    this.isolate(server, replica)
    return server
  }

  /** A copy of the world after handoff. */
  heal(): World {
    const healed = this.world.fork()
    for (const replica of this.replicas) healed.store.receive(replica)
    return healed
  }

  observe(): Promise<Facts> {
    return observe(this.#scene, this.heal())
  }

  fail(message: string): never {
    throw new Error(`${message}; responses: ${this.#responses.join(', ')}`)
  }

  /** Checks that, if the case ended now, the facts would match one of the alternatives. */
  async expectOneOf(...alternatives: readonly Allowed[]): Promise<true> {
    const facts = await this.observe()
    const differences = alternatives.map((allowed) =>
      Object.entries(allowed).flatMap(([name, values]) =>
        values.some((value) => value === facts[name])
          ? []
          : `${name} is ${String(facts[name])}, not ${values.join(' or ')}`,
      ),
    )
    const [closest = []] = differences.sort((a, b) => a.length - b.length)
    return closest.length === 0 || this.fail(closest.join('; '))
  }
}
