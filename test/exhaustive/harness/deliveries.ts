/** The cases of a delivery job: one fault at a Riak request or a message, and one change by a user before the retry. */

import assert from 'node:assert/strict'

import type { JobGroup } from '../../../src/common/jobs/job-runner.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { runOnFallbacks, type RiakRequest } from './connection.ts'
import { faults, inject, type Fault } from './faults.ts'
import { keyOf, Store } from './store.ts'
import type { Case } from './trial.ts'
import { World, type Server } from './world.ts'

/** `unconfirmed` means that the message arrives, but the response is lost. Only `rejected` is permanent. */
export type Reply = 'accepted' | 'deferred' | 'unconfirmed' | 'unreachable' | 'rejected'

/** @param topic - names the recipient and the content. @param id - what the recipient deduplicates by, if anything. */
export type Receive = (topic: string, id?: string) => Promise<Reply>

export interface Change {
  readonly name: string
  apply(blog: Blog): Promise<unknown>
  /** The topics that must arrive afterwards, under a new id. */
  readonly adds?: readonly string[]
  /** The topics that no later run may send. */
  readonly cancels?: readonly string[]
  /** The topics that it makes optional. */
  readonly permits?: readonly string[]
}

export interface DeliveryJob {
  readonly name: string
  open(server: Server, receive: Receive): JobGroup
  /** The job runs after each step but the last, which makes `topics` due. */
  readonly setUp: readonly ((blog: Blog) => Promise<unknown>)[]
  readonly topics: readonly string[]
  readonly changes: readonly Change[]
  /** Set if the docs allow any message to be repeated after a Riak fault. Only these topics may get a new id. */
  readonly repeatsAfterFault?: {
    readonly withNewId: readonly string[]
    /** Whether the other topics are not repeated once their delivery is recorded. */
    readonly isSkipped: boolean
  }
  /** What users do after the first retries. It must not revive a cancelled topic. */
  readonly later?: Change
  readonly regressions?: RegExp
}

/** What happens in the job's first run. */
interface Plan {
  readonly request?: { readonly index: number; readonly fault: Fault }
  readonly message?: { readonly index: number; readonly reply: Reply }
  readonly change?: Change
  /** By default, the change follows the first run. */
  readonly timing?: 'during the message' | 'across a partition'
  /** Another server runs the job during the message, and before each retry. */
  readonly hasSecondServer?: true
}

interface Attempt {
  readonly topic: string
  readonly id: string | undefined
  readonly reply: Reply
  readonly run: number
  readonly isAfterChange: boolean
}

/** The minutes before each further run. They outlast leases, backoff and the recovery of the cluster. */
const pausesInMinutes = [1, 6, 11, 16, 16]
const runMs = 30_000

async function setUp(job: DeliveryJob): Promise<World> {
  // A post that is dated at a whole second counts as scheduled, and its webhook is repeated.
  let world = new World(new Store(), Date.parse('2026-03-10T12:00:00.123Z'))
  for (const step of job.setUp) {
    world = world.fork()
    const server = world.startServer()
    await world.step(() => step(server.blog), runMs)
    if (step === job.setUp.at(-1)) break
    const worker = job.open(server, () => Promise.resolve('accepted'))
    await world.step(() => worker.once().then(() => worker.stop()), runMs)
  }
  return world
}

/** @returns all attempts, and the Riak requests of the first run. */
async function execute(job: DeliveryJob, world: World, plan: Plan) {
  const { request, message, change, timing } = plan
  const attempts: Attempt[] = []
  const requests: RiakRequest[] = []
  const now = { run: 0, isAfterChange: false }
  const [server, editor] = [world.startServer(), world.startServer()]
  const injected = request && inject(request.fault, request.index, world.store)
  const isDead = (): boolean => request?.fault.scope === 'server' && !!injected?.state.key

  async function applyChange(): Promise<void> {
    await change?.apply(editor.blog)
    now.isAfterChange = true
  }
  const receive: Receive = async (topic, id) => {
    const isChosen = attempts.length === message?.index
    const reply = isChosen ? message.reply : 'accepted'
    attempts.push({ topic, id, reply, ...now })
    if (isChosen && timing === 'during the message') await applyChange()
    if (isChosen && plan.hasSecondServer) await second.once()
    return reply
  }
  const first = job.open(server, async (...sent) => (isDead() ? 'unreachable' : receive(...sent)))
  const second = job.open(world.startServer(), receive)

  const healthy = server.intercept
  server.intercept = (each) => {
    requests.push(each)
    return (injected?.intercept ?? healthy)(each)
  }
  const minority = timing === 'across a partition' ? world.store.clone() : undefined
  server.isDegraded = (request?.fault.replica ?? minority) !== undefined
  if (minority) {
    editor.intercept = (each) => runOnFallbacks(each, minority)
    editor.isDegraded = true
    await world.step(async () => change?.apply(editor.blog))
    await world.wait(20 * 60_000)
  }
  await world.step(() => first.once(), runMs)

  if (isDead()) await world.step(() => first.stop(), runMs)
  else server.intercept = healthy
  editor.intercept = healthy
  server.isDegraded = editor.isDegraded = false
  world.store.receive(minority ?? injected?.state.replica ?? new Store())
  if (timing === undefined) await world.step(applyChange)
  now.isAfterChange = true
  for (const minutes of pausesInMinutes) {
    if (++now.run === 4) await world.step(async () => job.later?.apply(editor.blog))
    await world.wait(minutes * 60_000)
    if (isDead() || plan.hasSecondServer) await world.step(() => second.once(), runMs)
    if (!isDead()) await world.step(() => first.once(), runMs)
  }
  return { attempts, requests }
}

function verify(
  job: DeliveryJob,
  { change, request, timing }: Plan,
  all: readonly Attempt[],
): void {
  const { adds = [], cancels = [], permits = [] } = change ?? {}
  const hasRiakFault = request !== undefined || timing === 'across a partition'
  const repeats = hasRiakFault ? job.repeatsAfterFault : undefined
  const history = all.map(({ topic, reply, run }) => `${topic} ${reply} in run ${run}`).join(', ')
  const due = [...job.topics, ...adds, ...(job.later?.adds ?? [])]
  for (const topic of new Set([...due, ...all.map((each) => each.topic)])) {
    const attempts = all.filter((each) => each.topic === topic)
    const check = (holds: boolean, problem: string): void => {
      if (!holds) throw new Error(`"${topic}" ${problem}; attempts: ${history}`)
    }

    const causes = [...due, ...permits].filter((each) => each === topic).length
    if (!repeats?.withNewId.includes(topic))
      check(new Set(attempts.map(({ id }) => id)).size <= causes, 'has more ids than causes')
    // A Riak fault can lose the record of the first run's messages.
    const recorded = attempts.filter(({ reply, run }) => reply === 'accepted' && (run || !request))
    if (repeats === undefined || (repeats.isSkipped && !repeats.withNewId.includes(topic)))
      check(recorded.length <= causes, 'was repeated after it was accepted')

    const arrived = attempts.filter(({ reply }) => reply !== 'deferred' && reply !== 'unreachable')
    const fresh = arrived.filter((it) => !it.id || it === arrived.find(({ id }) => id === it.id))
    const isSentLater = attempts.some(({ run }) => run > 0)
    const isChangeReported = fresh.some(({ isAfterChange }) => isAfterChange)
    if (cancels.includes(topic)) check(!isSentLater, 'was sent after its retraction')
    else if (adds.includes(topic)) check(isChangeReported, 'did not arrive under a new id')
    else if (!permits.includes(topic)) check(arrived.length > 0, 'never arrived')
  }
}

function* listMessagePlans(job: DeliveryJob, index: number): Generator<Plan> {
  for (const reply of ['accepted', 'deferred', 'unconfirmed', 'unreachable', 'rejected'] as const) {
    const message = { index, reply }
    yield* [{ message }, { message, hasSecondServer: true } as const]
    for (const change of job.changes)
      yield* [{ message, change }, { message, change, timing: 'during the message' } as const]
  }
}

function* listRequestPlans(job: DeliveryJob, requests: readonly RiakRequest[]): Generator<Plan> {
  for (const [index, { kind, at }] of requests.entries()) {
    const isFirstOfKey = requests.findIndex((each) => keyOf(each.at) === keyOf(at)) === index
    for (const fault of faults.filter(({ kinds }) => kinds.includes(kind))) {
      if (fault.scope === 'key' && kind !== 'put' && !isFirstOfKey) continue
      const request = { index, fault }
      yield { request }
      if (fault.scope === 'server') yield* job.changes.map((change) => ({ request, change }))
    }
  }
}

export async function listDeliveryCases(job: DeliveryJob): Promise<Case[]> {
  const world = await setUp(job)
  const { attempts, requests } = await execute(job, world.fork(), {})
  verify(job, {}, attempts)
  const messages = attempts.filter(({ run }) => run === 0)
  assert.deepEqual(messages.map(({ topic }) => topic).sort(), job.topics.toSorted())
  const plans: Plan[] = [
    ...messages.flatMap((_, index) => [...listMessagePlans(job, index)]),
    ...listRequestPlans(job, requests),
    ...job.changes.map((change) => ({ change, timing: 'across a partition' }) as const),
  ]
  return plans.map((plan) => {
    const { request, message, change, timing = 'afterwards' } = plan
    const { kind, at } = requests[request?.index ?? 0]!
    const parts = [
      request && `request ${request.index} (${kind} ${at.type}/${at.key}) ${request.fault.name}`,
      message && `message ${message.index} is ${message.reply}`,
      change && `"${change.name}" ${timing}`,
      plan.hasSecondServer && 'with a second server',
    ]
    return {
      name: parts.filter(Boolean).join(', '),
      async run() {
        verify(job, plan, (await execute(job, world.fork(), plan)).attempts)
        return true
      },
    }
  })
}
