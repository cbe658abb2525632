/** Runs one step of a history on the two sides of a partition. States are immutable, so a search can branch from them. */

import { isDeepStrictEqual } from 'node:util'

import type { PostView } from '../../../src/store/blog/blog.ts'
import { ignoreUnsettled } from '../../../src/common/errors.ts'
import {
  actions,
  checkHealed,
  checkOverwritten,
  checkRetractions,
  initial,
  withSeen,
  type ActionName,
  type Write,
} from './model.ts'
import { openServer, replicate, type Replica } from './replica.ts'

export type SideName = 'A' | 'B'

export interface Setup {
  readonly status: 'draft' | 'published'
  /** What side B has of the post that was created on side A. */
  readonly sideB: 'replica' | 'nothing' | 'retried create'
  /** `frozen`: every step has the same time. */
  readonly clocks: 'exact' | 'B ahead' | 'B behind' | 'frozen'
}

export type Step =
  /** `base`: the step whose response it is based on; 0 is the create. */
  | {
      readonly kind: 'save'
      readonly side: SideName
      readonly action: ActionName
      readonly base: number | '*'
    }
  | { readonly kind: 'retry'; readonly side: SideName; readonly step: number }
  /** `post`: the revisions of the other side stay unreadable. */
  | { readonly kind: 'receive'; readonly side: SideName; readonly what: 'post' | 'everything' }

interface Side {
  readonly replica: Replica
  readonly writes: readonly Write[]
}

interface Response {
  readonly post: PostView | undefined
  readonly seen: readonly Write[]
  readonly omitsSave?: boolean
  readonly write?: Write
}

export interface World extends Readonly<Record<SideName, Side>> {
  readonly setup: Setup
  readonly steps: readonly Step[]
  /** The response to the create, followed by one per step. */
  readonly responses: readonly Response[]
  readonly writes: readonly Write[]
}

const id = '01HZ0000000000000000000000'
const by = 'ana'

function serve(replica: Replica, { clocks }: Setup, side: SideName, step: number) {
  const skewMs = { exact: 3, frozen: 0, 'B ahead': 3_600_000, 'B behind': -3_600_000 }[clocks]
  const nowMs =
    1_800_000_000_001 + (clocks === 'frozen' ? 0 : step * 10) + (side === 'B' ? skewMs : 0)
  return openServer(replica, nowMs, step, side === 'B')
}

export async function createWorld(setup: Setup): Promise<World> {
  const create = (replica: Replica, side: SideName) =>
    serve(replica, setup, side, 0).create({ ...initial, status: setup.status }, { id, by })
  const a: Replica = new Map()
  const { post } = await create(a, 'A')
  const b: Replica = new Map(setup.sideB === 'replica' ? a : [])
  if (setup.sideB === 'retried create') await create(b, 'B')
  const sides = { A: { replica: a, writes: [] }, B: { replica: b, writes: [] } }
  return { ...sides, setup, steps: [], responses: [{ post, seen: [] }], writes: [] }
}

export async function runStep(world: World, step: Step): Promise<World> {
  const own = world[step.side]
  const other = world[step.side === 'A' ? 'B' : 'A']
  const number = world.responses.length
  const replica =
    step.kind === 'receive'
      ? replicate(other.replica, own.replica, step.what === 'post' ? 'posts' : undefined)
      : new Map(own.replica)
  const server = serve(replica, world.setup, step.side, number)
  const read = () => server.read(id, { seen: [] }).catch(ignoreUnsettled)
  const current = async (): Promise<Response> => ({
    post: await read(),
    seen: withSeen(own.writes),
    omitsSave: await server.hasWaitingSave(id),
  })
  const finish = async (
    post: PostView | undefined,
    added: readonly Write[],
    write?: Write,
  ): Promise<World> => {
    const writes = [...new Set([...own.writes, ...added])]
    const response = { post, seen: withSeen(writes), omitsSave: await server.hasWaitingSave(id) }
    return {
      ...world,
      [step.side]: { replica, writes },
      steps: [...world.steps, step],
      responses: [...world.responses, { ...response, ...(write && { write }) }],
      writes: write === undefined ? world.writes : [...world.writes, write],
    }
  }
  if (step.kind === 'receive') return finish(await read(), other.writes)
  const send = async ({ input, ifMatch, action, word }: Write) => {
    const idempotencyKey = actions[action].hasIdempotencyKey && word
    const { yieldsInConflicts = false } = actions[action]
    const options = { ifMatch, by, mode: 'change', idempotencyKey, yieldsInConflicts } as const
    return (await server.save(id, input, options))!.post
  }
  if (step.kind === 'retry') {
    const first = world.responses[step.step]!.write!
    if (first.ifMatch !== '*' || own.writes.some(({ word }) => word === first.word))
      return finish(await send(first), first.ifMatch === '*' ? [] : [first], first)
    // With `*`, the first attempt to reach a side applies to whatever that side has.
    const { post: shown, ...known } = await current()
    const attempt = { ...first, ...known, shown }
    return finish(await send(attempt), [attempt], attempt)
  }
  const {
    post,
    seen,
    omitsSave = false,
  } = step.base === '*' ? await current() : world.responses[step.base]!
  const word = `w${number}`
  const input = actions[step.action].input(post ?? initial, word)
  const ifMatch = step.base === '*' || post === undefined ? '*' : post.revision.split('.')
  const write: Write = { word, action: step.action, input, ifMatch, shown: post, seen, omitsSave }
  return finish(await send(write), [write], write)
}

/** Checks what readers see on the side of the last step, and the post as it would be if the partition ended now. */
export async function findViolation(world: World): Promise<string | undefined> {
  const { A, B, setup, writes } = world
  const side = world.steps.at(-1)?.side ?? 'A'
  const local = serve(new Map(world[side].replica), setup, side, 0)
  const visible = await local.read(id).catch(ignoreUnsettled)
  const isPending = visible?.isPending === true || (await local.hasWaitingSave(id))
  const [early] = visible ? checkRetractions({ ...visible, isPending }, world[side].writes) : []
  if (early !== undefined) return `on side ${side}, ${early}`
  const server = serve(replicate(A.replica, B.replica), setup, 'B', 0)
  const post = (await server.read(id))!
  const conflicts = post.conflicts.length === 0 ? [] : (await server.conflicts(id))!
  const pending = world.responses.flatMap(({ write, post: shown }) =>
    write && shown?.isPending ? write : [],
  )
  const [late] = [
    ...checkHealed(post, conflicts, writes),
    ...(world.steps.at(-1)?.kind === 'save'
      ? checkOverwritten(post, writes, world[side].writes, pending)
      : []),
  ]
  if (late !== undefined) {
    const texts = conflicts.map(({ hidden, shown }) => [hidden.text, shown.text])
    return `after the partition, ${late}: ${JSON.stringify([post.status, post.title, post.body, texts])}`
  }
  const onA = await serve(replicate(B.replica, A.replica), setup, 'A', 0).read(id)
  return isDeepStrictEqual(post, onA) ? undefined : 'the sides do not converge'
}
