/** The cases of one write: each fault at each of its Riak requests, with and without a retry on another server. */

import { OperationError } from '../../../src/common/errors.ts'
import { runOnFallbacks, type Interceptor, type RiakRequest } from './connection.ts'
import { keyOf, Store } from './store.ts'
import type { Operation, Scene } from './subject.ts'
import { inSequence, Trial, type Case } from './trial.ts'

export interface Fault {
  readonly name: string
  /** The requests that it affects, starting with the chosen one. A fault of a key outlasts the store's own retries. */
  readonly scope: 'request' | 'key' | 'server'
  readonly kinds: readonly RiakRequest['kind'][]
  /** A failing fault's handling of a request. */
  readonly fail?: (request: RiakRequest, store: Store) => never
  /** The replica that serves the key until handoff. Undefined if it would not differ from the store. */
  readonly replica?: (request: RiakRequest, store: Store) => Store | undefined
}

export function reject(): never {
  throw new OperationError('BLOG_UNAVAILABLE', 'no node can be reached')
}

function loseResponse(request: RiakRequest, store: Store): never {
  request.runOn(store)
  throw new OperationError('BLOG_TIMEOUT', 'no response in time', 'indefinite')
}

export const faults: readonly Fault[] = [
  { name: 'fails once', scope: 'request', kinds: ['get', 'put', 'query'], fail: reject },
  { name: 'keeps failing', scope: 'key', kinds: ['get', 'put', 'query'], fail: reject },
  { name: 'loses one response', scope: 'request', kinds: ['put'], fail: loseResponse },
  { name: 'loses all responses', scope: 'key', kinds: ['put'], fail: loseResponse },
  // Dying at a read leaves the same data as dying at the next write.
  { name: 'is never sent, as the server dies', scope: 'server', kinds: ['put'], fail: reject },
  {
    name: 'reads a stale value',
    scope: 'key',
    kinds: ['get'],
    replica: ({ at }, store) => store.staleReplica(at),
  },
  {
    name: 'finds no value',
    scope: 'key',
    kinds: ['get'],
    replica: ({ at }, store) => store.get(at) && new Store(),
  },
]

/** @param isCold - the write goes to a new server, instead of the one that showed its form. */
async function startTrial(scene: Scene, operation: Operation, isCold: boolean) {
  const trial = new Trial(scene)
  const warm = trial.world.startServer()
  const write = await trial.prepare(operation, warm, 0)
  return { trial, write, server: isCold ? trial.world.startServer() : warm }
}

/** Runs the write without a fault. @returns the requests that it sent. */
async function recordRequests(
  scene: Scene,
  operation: Operation,
  isDegraded: boolean,
  isCold = false,
): Promise<readonly RiakRequest[]> {
  const { trial, server, write } = await startTrial(scene, operation, isCold)
  const requests: RiakRequest[] = []
  server.isDegraded = isDegraded
  server.intercept = (request) => {
    requests.push(request)
    return request.runOn(trial.world.store)
  }
  const { isAcknowledged } = await trial.send(write, server)
  if (isAcknowledged) await trial.expectOneOf(inSequence(scene.initial, [operation]))
  else if (!isDegraded || operation.mayBeRejected === undefined) trial.fail('it was rejected')
  return requests
}

const recordings = new WeakMap<Scene, Map<Operation, readonly RiakRequest[]>>()

/** The requests of the write on a healthy cluster. */
export async function listRequests(
  scene: Scene,
  operation: Operation,
): Promise<readonly RiakRequest[]> {
  const known = recordings.get(scene) ?? new Map<Operation, readonly RiakRequest[]>()
  const requests = known.get(operation) ?? (await recordRequests(scene, operation, false))
  recordings.set(scene, known.set(operation, requests))
  return requests
}

/** Applies the fault from the request with this index. */
export function inject(fault: Fault, index: number, store: Store) {
  const state: { count: number; key?: string; replica?: Store | undefined } = { count: 0 }
  const intercept: Interceptor = (request) => {
    const isChosen = state.count++ === index
    if (isChosen) {
      state.key = keyOf(request.at)
      state.replica = fault.replica?.(request, store)
    }
    const isAffected = {
      request: isChosen,
      key: state.key === keyOf(request.at),
      server: state.key !== undefined,
    }[fault.scope]
    if (!isAffected) return request.runOn(store)
    fault.fail?.(request, store)
    return state.replica ? runOnFallbacks(request, state.replica) : request.runOn(store)
  }
  return { state, intercept }
}

/** Whether the write must succeed although a fallback serves this key. A fallback cannot vouch for a credential. */
function mustAccept({ subject }: Scene, { mayBeRejected, mustRead }: Operation, key = ''): boolean {
  const isNeeded = ['tokens', 'authors', mustRead].includes(key.split('/')[0])
  return subject.isAlwaysWritable === true && mayBeRejected === undefined && !isNeeded
}

async function runWithFault(
  scene: Scene,
  operation: Operation,
  fault: Fault,
  index: number,
  isCold = false,
): Promise<boolean> {
  const { trial, server, write } = await startTrial(scene, operation, isCold)
  const { world } = trial
  const { state, intercept } = inject(fault, index, world.store)
  server.intercept = intercept
  server.isDegraded = fault.replica !== undefined
  const isDead = (): boolean => fault.scope === 'server' && state.key !== undefined
  const first = await trial.send(write, server, isDead)
  if (fault.replica !== undefined && state.replica === undefined) return false
  if (first.status === 500) trial.fail('a store failure became an internal error')
  if (
    state.replica !== undefined &&
    !first.isAcknowledged &&
    mustAccept(scene, operation, state.key)
  )
    trial.fail('it was rejected')

  const done = { ...inSequence(scene.initial, [operation]), ...operation.effectUnderFault }
  const undone = first.isAcknowledged ? [] : [inSequence(scene.initial, [])]
  if (state.replica !== undefined) trial.replicas.push(state.replica)
  await trial.expectOneOf(done, ...undone)
  if (operation.notIdempotent !== undefined) return true

  // Any response can be lost, so an acknowledged write is retried too.
  const retry = await trial.send(write, world.startServer())
  if (retry.status >= 500) trial.fail('the retry failed on a healthy cluster')
  return trial.expectOneOf(done)
}

export async function listFaultCases(scene: Scene, operation: Operation): Promise<Case[]> {
  const healthy = await listRequests(scene, operation)
  const degraded = await recordRequests(scene, operation, true)
  return faults.flatMap((fault) =>
    (fault.replica ? degraded : healthy).flatMap(({ kind, at }, index) => {
      if (!fault.kinds.includes(kind)) return []
      const name = `request ${index} (${kind} ${at.type}/${at.key}) ${fault.name}`
      return { name, run: () => runWithFault(scene, operation, fault, index) }
    }),
  )
}

/** A server without caches gets a stale or empty replica at its first read of each bucket type. */
export async function listColdCases(scene: Scene, operation: Operation): Promise<Case[]> {
  const requests = await recordRequests(scene, operation, true, true)
  const { store } = scene.world
  return requests.flatMap((request, index) => {
    const { type, key } = request.at
    if (request !== requests.find(({ kind, at }) => kind === 'get' && at.type === type)) return []
    return faults
      .filter(({ replica }) => replica?.(request, store) !== undefined)
      .map((fault) => ({
        name: `request ${index} (get ${type}/${key}) ${fault.name} on a cold server`,
        run: () => runWithFault(scene, operation, fault, index, true),
      }))
  })
}
