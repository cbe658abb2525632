/**
 * Intercepts the calls of a `RiakKv`. `memoryRiak()` is an interceptor itself, whose hooks and faults affect all its
 * servers. `interceptRiak` wraps any client, to affect one server.
 *
 *     call ──▶ hooks ──▶ faults ──▶ Riak
 */

import { OperationError } from '../../src/common/errors.ts'
import type { Location } from '../../src/common/cluster/location.ts'
import type { Clock } from '../../src/common/ports.ts'
import { checkTimeout } from '../../src/riak/client/connect-riak.ts'
import {
  callKinds,
  type CallKind,
  type CallOptions,
  type Content,
  type RiakHealth,
  type RiakKv,
} from '../../src/riak/riak-kv.ts'
import { realClock } from './real-clock.ts'
import { RiakFaults, type CallTarget } from './riak-faults.ts'

type Args<K extends CallKind> = Parameters<RiakKv[K]>
type Result<K extends CallKind> = Awaited<ReturnType<RiakKv[K]>>

/**
 * A hook with the name of a call replaces that call. `next` sends the original request.
 *
 * @example riak.hooks.get = (next, { type }) => (type === 'posts' ? staleObject : next())
 */
type CallHooks = {
  [K in CallKind]?:
    | ((next: () => Promise<Result<K>>, ...args: Args<K>) => Promise<Result<K>> | Result<K>)
    | undefined
}

/** A test may set and remove hooks at any time. */
export interface Hooks extends CallHooks {
  /** Awaited before the call. Throw to fail it without writing. */
  beforePut?: ((at: Location, content: Content) => Promise<void> | void) | undefined
  /** Awaited after the write. Throw to simulate a lost response. */
  afterPut?: ((at: Location) => Promise<void> | void) | undefined
  beforeGet?: ((at: Location) => Promise<void> | void) | undefined
  beforeQuery?: ((field: string) => Promise<void> | void) | undefined
  health?: (() => RiakHealth) | undefined
}

export abstract class RiakInterceptor implements RiakKv {
  readonly faults = new RiakFaults()
  hooks: Hooks = {}
  readonly #clock: Clock

  /** @param clock - schedules injected delays. */
  constructor(clock: Clock) {
    this.#clock = clock
  }

  abstract health(): RiakHealth
  abstract counts(): Readonly<Record<string, number>>
  abstract stop(): Promise<void>
  /** Accepts a call or throws, before any fault applies. @returns the client that executes it. */
  protected abstract accept(call: CallKind): Promise<RiakKv> | RiakKv

  async get(...args: Args<'get'>) {
    if (this.hooks.beforeGet) await this.hooks.beforeGet(args[0])
    return this.#call('get', args, args[0], args[1])
  }

  async put(...args: Args<'put'>) {
    const [at, content, options] = args
    if (this.hooks.beforePut) await this.hooks.beforePut(at, content)
    const stored = await this.#call('put', args, at, options)
    await this.hooks.afterPut?.(at)
    return stored
  }

  async queryIndex(...[query]: Args<'queryIndex'>) {
    if (this.hooks.beforeQuery) await this.hooks.beforeQuery(query.field)
    return this.#call('queryIndex', [query], { type: query.type, bucket: query.bucket }, query)
  }

  mapReduce(...[job]: Args<'mapReduce'>) {
    const of = 'bucket' in job.inputs ? job.inputs : job.inputs[0]
    return this.#call('mapReduce', [job], of ? { type: of.type, bucket: of.bucket } : {}, job)
  }

  ping(...args: Args<'ping'>) {
    return this.#call('ping', args, {}, args[0])
  }

  serverInfo(...args: Args<'serverInfo'>) {
    return this.#call('serverInfo', args, {}, args[0])
  }

  delete(...args: Args<'delete'>) {
    return this.#call('delete', args, args[0], args[1])
  }

  listKeys(...args: Args<'listKeys'>) {
    return this.#call('listKeys', args, args[0], args[1])
  }

  fetchCounter(...args: Args<'fetchCounter'>) {
    return this.#call('fetchCounter', args, args[0], args[1])
  }

  updateCounter(...args: Args<'updateCounter'>) {
    return this.#call('updateCounter', args, args[0], args[2])
  }

  listBuckets(...args: Args<'listBuckets'>) {
    return this.#call('listBuckets', args, { type: args[0] }, args[1])
  }

  preflist(...args: Args<'preflist'>) {
    return this.#call('preflist', args, args[0])
  }

  bucketProps(...args: Args<'bucketProps'>) {
    return this.#call('bucketProps', args, args[0])
  }

  setBucketProps(...args: Args<'setBucketProps'>) {
    return this.#call('setBucketProps', args, args[0])
  }

  resetBucketProps(...args: Args<'resetBucketProps'>) {
    return this.#call('resetBucketProps', args, args[0])
  }

  typeProps(...args: Args<'typeProps'>) {
    return this.#call('typeProps', args, { type: args[0] })
  }

  setTypeProps(...args: Args<'setTypeProps'>) {
    return this.#call('setTypeProps', args, { type: args[0] })
  }

  async #call<K extends CallKind>(
    call: K,
    args: Args<K>,
    target: Omit<CallTarget, 'call'>,
    options?: CallOptions,
  ): Promise<Result<K>> {
    const next = () => this.#send({ call, ...target }, args, options) as Promise<Result<K>>
    const hooks: CallHooks = this.hooks
    const hook = hooks[call]
    return hook ? hook(next, ...args) : next()
  }

  /** Sends one call and applies any matching fault. */
  async #send(
    target: CallTarget,
    args: readonly unknown[],
    options?: CallOptions,
  ): Promise<unknown> {
    const { call } = target
    const client = this.accept(call)
    const fault = this.faults.take(target)
    if (fault?.kind === 'fail') throw fault.error
    if (fault?.kind === 'not-found' && call === 'get') return undefined
    const execute = async (): Promise<unknown> => {
      const riak = await client
      return Reflect.apply(riak[call], riak, args)
    }
    if (fault?.kind === 'lose-answer') {
      await Promise.allSettled([execute()])
      throw timedOut(call)
    }
    if (fault?.kind !== 'delay') return execute()
    const timeoutMs = checkTimeout(options?.timeoutMs)
    return new Promise((resolve, reject) => {
      if (fault.delayMs > timeoutMs) this.#clock.after(timeoutMs, () => reject(timedOut(call)))
      this.#clock.after(fault.delayMs, () => void execute().then(resolve, reject))
    })
  }
}

/** @param target - a client, or a function that selects one for each call. */
export function interceptRiak(target: RiakKv | (() => RiakKv), hooks: Hooks = {}): RiakInterceptor {
  return new InterceptedClient(typeof target === 'function' ? target : () => target, hooks)
}

class InterceptedClient extends RiakInterceptor {
  protected readonly accept: () => RiakKv

  constructor(select: () => RiakKv, hooks: Hooks) {
    super(realClock())
    this.accept = select
    this.hooks = hooks
    const riak = select()
    for (const optional of ['connectionChanges', 'times', 'onCall'] as const)
      Object.assign(this, { [optional]: riak[optional]?.bind(riak) })
  }

  health = () => this.hooks.health?.() ?? this.accept().health()
  counts = () => this.accept().counts()
  stop = () => this.accept().stop()
}

function timedOut(call: CallKind): OperationError {
  const outcome = callKinds[call] === 'write' ? 'indefinite' : 'definite'
  return new OperationError('BLOG_TIMEOUT', `${call}: no answer in time`, outcome)
}

export function lost(): OperationError {
  return new OperationError('BLOG_REFUSED_BY_RIAK', 'the process died here', 'indefinite')
}

/** Blocks callers until `count` have arrived, for example so that two writers both read before either writes. */
export function barrier(count: number): () => Promise<void> {
  let open: () => void = () => undefined
  const opened = new Promise<void>((resolve) => {
    open = resolve
  })
  let arrived = 0
  return () => {
    arrived++
    if (arrived >= count) open()
    return opened
  }
}
