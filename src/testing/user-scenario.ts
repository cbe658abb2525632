/** Turns the module of `ringpost simulate --scenario` into a workload, with the checks of `assertInvariants`. */

import { pathToFileURL } from 'node:url'

import { assert, StoreError } from '../common/errors.ts'
import type { RiakKv } from '../riak/riak-kv.ts'
import {
  classifyResponse,
  toFailedDelivery,
  type Actor,
  type Delivery,
} from './simulator/clients/actor.ts'
import type { Client } from './simulator/clients/client.ts'
import { Write } from './simulator/model/history.ts'
import { loadScenario, type ScenarioFunction } from './simulator/scenario-file.ts'
import type { CustomWorkload } from './simulator/simulation.ts'
import { administrator, type Fixture, type WorkloadRun } from './simulator/workloads/workload.ts'
import { blogUrl, ServerDown, type Server } from './simulator/world/system.ts'
import type { World } from './simulator/world/world.ts'
import { exposeOutgoing } from './outgoing.ts'
import { createRiakProxy } from './process-proxy.ts'
import { createTestServer } from './server.ts'
import type { CallDriver } from './time-driver.ts'
import type { ScenarioContext, StepContext } from './types.ts'
import { WriteRecorder } from './write-recorder.ts'

const functionMsMax = 120_000
/** The calls that the summary and the report count as writes. */
const writePattern =
  /^(?:POST|PUT|PATCH|DELETE) |\.store\.\w+\.(?:create|add|moderate|update|delete|resolve|upload)|\.riak\.(?:put|delete|updateCounter)/

const directDriver: CallDriver = {
  isStopped: false,
  call: (_describe, work) => work(),
  watch: (next) => next(),
}

const isUnknownType = (error: unknown): boolean =>
  error instanceof StoreError && error.code === 'BLOG_NO_BUCKET_TYPE'

/** Excludes requests that can never succeed: a scenario that stores nothing would pass its checks. */
const isTransientFailure = (error: unknown): boolean =>
  error instanceof ServerDown ||
  (error instanceof StoreError && error.code !== 'BLOG_BAD_REQUEST' && !isUnknownType(error))

/** Stands in for `context.server` when there are no blog servers. */
const missingServer = new Proxy({} as ScenarioContext['server'], {
  get() {
    throw new TypeError('this run has no blog server: use "riak", or set "servers" above 0')
  },
})

function describeResult(call: string, value: unknown, recorder: WriteRecorder): Delivery<never> {
  if (/^\w+\.riak\./.test(call) && !/\.(?:get|fetchCounter)\(/.test(call))
    return { result: 'acknowledged', detail: 'ok' }
  if (value instanceof Response)
    return { result: classifyResponse(value), detail: String(value.status) }
  if (value === undefined) return { result: 'rejected', detail: 'not found' }
  const merge = writePattern.test(call) ? recorder.findMerge(value) : 'none'
  return merge === 'none'
    ? { result: 'acknowledged', detail: 'ok' }
    : { result: 'merged', detail: merge }
}

/** Adds a step's calls to the trace and the timeline. */
function createRecordingDriver(actor: Actor, server: Server, recorder: WriteRecorder): CallDriver {
  return {
    ...directDriver,
    async call(describe, work) {
      const startMs = actor.world.scheduler.nowMs
      const pending = work()
      const { result, detail } = await pending.then(
        (value) => describeResult(describe(), value, recorder),
        toFailedDelivery,
      )
      const line = `${describe()} → ${detail}`
      actor.trace(line)
      if (writePattern.test(describe()))
        actor.recordAttempt(new Write(actor.label), server, { startMs, result, detail: line })
      return pending
    },
  }
}

function createContext(
  { world, token }: Fixture<World>,
  client: Client,
  createDriver: (server: Server) => CallDriver = () => directDriver,
): ScenarioContext & { readonly riak: RiakKv } {
  const secret = token['authorization']?.replace('Bearer ', '') ?? ''
  const servers = world.servers.map((each) =>
    createTestServer(each, createDriver(each), secret, blogUrl),
  )
  const host = world.clientHosts.find((each) => each === client.server)
  assert(host !== undefined, 'the client uses a host of this world')
  const server = servers.find(({ name }) => name === host.name) ?? missingServer
  const riak = createRiakProxy(host, createDriver(host))
  return {
    ...exposeOutgoing(world),
    riak,
    server,
    servers,
    sleep: (ms) => world.scheduler.sleep(ms),
  }
}

function createStepContext(
  fixture: Fixture<World>,
  actor: Actor,
  recorder: WriteRecorder,
): StepContext {
  return {
    ...createContext(fixture, actor, (server) => createRecordingDriver(actor, server, recorder)),
    word: actor.word,
    random: () => actor.choose.below(2 ** 32) / 2 ** 32,
  }
}

function runWithTimeout({ scheduler }: World, work: () => unknown): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const message = `timed out after ${functionMsMax / 1_000} virtual seconds. A scenario cannot await real timers or I/O; use sleep() and server.fetch()`
    scheduler.after(functionMsMax, () => reject(new Error(message)))
    Promise.resolve().then(work).then(resolve, reject)
  })
}

/** The rest of the stack is omitted, because its paths would make the trace hash depend on the machine. */
function describeError(error: unknown, file: string): string {
  if (isUnknownType(error))
    return `the bucket type does not exist: check its name, or add it to the scenario's "bucketTypes"`
  const frames =
    error instanceof Error ? error.stack?.split(pathToFileURL(file).href)[1] : undefined
  const line = /^\?\d+:(\d+)/.exec(frames ?? '')?.[1]
  // The messages of `node:assert` contain empty lines.
  const message = String(error).replace(/\n+/g, '\n').trim()
  return line === undefined ? message : `line ${line}: ${message}`
}

export async function loadUserScenario(file: string): Promise<CustomWorkload> {
  const { setUp, operations, check, bucketTypes, newsletter } = await loadScenario(file)

  async function start(fixture: Fixture<World>, recorder: WriteRecorder): Promise<WorkloadRun> {
    const { world, client } = fixture
    if (newsletter === true) await world.servers[0]?.blog.newsletter.setEnabled(true, administrator)
    const state = await runWithTimeout(world, () => setUp?.(createContext(fixture, client)))
    const call = async (
      name: string,
      { report }: Client,
      label: string,
      work: () => unknown,
    ): Promise<void> => {
      await runWithTimeout(world, work).catch((error: unknown) => {
        // The runner tolerates these during faults, and reports them afterwards.
        if (isTransientFailure(error)) throw error
        report.require(
          false,
          'scenario',
          `${name}() passes`,
          `${label} ${describeError(error, file)}`,
        )
      })
    }
    const toOperation = (name: string, run: ScenarioFunction) => (actor: Actor) =>
      call(name, actor, actor.label, () => run(createStepContext(fixture, actor, recorder), state))
    return {
      operations: Object.fromEntries(
        Object.entries(operations).map(([name, run]) => [name, toOperation(name, run)]),
      ),
      async check(observer) {
        await call('check', observer, observer.server.name, () =>
          check?.(createContext(fixture, observer), state),
        )
        if (world.servers.length === 0) return
        for (const builtIn of recorder.checks()) await builtIn(observer)
      },
    }
  }

  return (world, names) => {
    const recorder = new WriteRecorder(world, {
      // In a simulation, `#1` is a step.
      label: () => `the write at ${(world.scheduler.nowMs / 1_000).toFixed(3)} s`,
      onCreate: ({ id, slug }) => names.add(id, slug),
    })
    return {
      bucketTypes,
      onOpen: (blog, server) => recorder.attach(blog, server),
      setUp: (fixture) => start(fixture, recorder),
    }
  }
}
