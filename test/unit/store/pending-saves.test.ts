/**
 * Random saves on three replicas that exchange posts and revisions separately, so that many saves are pending.
 * Each line has its own place in the post, so no edits overlap: no removed line may return, no added line may be lost
 * or doubled, and nothing may conflict.
 */

import { beforeAll, expect, test } from 'vitest'

import type { Blog, PostInput, PostView } from '../../../src/store/blog/blog.ts'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { rounds } from '../../support/rounds.ts'
import { createPost, savePost } from '../../support/save-post.ts'

const seeds = Array.from({ length: rounds(24, 2_000) }, (_, index) => index + 1)

const anchors = [
  'Alpha starts here.',
  'Bravo is next to come.',
  'Charlie follows along.',
  'Delta stands in line.',
  'Echo ends the text.',
]
/** Each is added after the anchor with the same index. */
const lines = [
  'Call 555 0100 after dark.',
  'My cousin owns seven grey goats.',
  'Keys: under that blue flowerpot!',
  'Quiz winners receive frozen pizza vouchers.',
]

interface Save {
  readonly kind: 'add' | 'remove' | 'tag'
  /** Counts from 1. The post's creation is save 0. */
  readonly id: number
  readonly replica: number
  /** The response to an earlier save, or what the replica shows. */
  readonly base: number | 'read'
  /** The line to add. A removal takes the first line that its base shows, searching from this one. */
  readonly line: number
}

interface Copy {
  readonly kind: 'copy'
  readonly from: number
  readonly to: number
  readonly objects: 'all' | 'posts' | 'revisions'
}

type Step = Save | Copy

/**
 * Surrounds one pattern with random steps: a removal from a pending response that shows another save's text, whose
 * replica then receives revisions without the post.
 */
function generateHistory(seed: number): readonly Step[] {
  const random = seededRandom(seed)
  const below = (count: number): number => random.uint32() % count
  const steps: Step[] = []
  let saves = 0
  const anySave = (): number => below(saves + 1)
  function save(kind: Save['kind'], replica: number, base: Save['base']): number {
    steps.push({ kind, id: ++saves, replica, base, line: below(lines.length) })
    return saves
  }
  function addNoise(stepsMax: number): void {
    for (let left = below(stepsMax + 1); left > 0; left--) {
      if (below(5) < 3) {
        const [from, to] = [below(3), below(3)]
        const objects = (['all', 'posts', 'revisions', 'revisions'] as const)[below(4)]!
        if (from !== to) steps.push({ kind: 'copy', from, to, objects })
      } else save(below(4) > 0 ? 'tag' : 'add', below(3), below(3) > 0 ? 'read' : anySave())
    }
  }
  const unreadable = save('tag', 0, 0)
  addNoise(1)
  save('add', 1, below(2) > 0 ? saves : anySave())
  addNoise(1)
  const pending = save('tag', 1, unreadable)
  addNoise(2)
  const remover = below(3)
  save('remove', remover, pending)
  addNoise(2)
  steps.push({ kind: 'copy', from: remover === 1 ? 0 : 1, to: remover, objects: 'revisions' })
  save('tag', remover, 'read')
  addNoise(4)
  return steps
}

let initial: { readonly riak: MemoryRiakKv; readonly post: PostView }

beforeAll(async () => {
  const clock = fakeClock()
  const riak = memoryRiak(clock, 1, 'none')
  const blog = await blogOn(riak, { clock, seed: 1 })
  const post = await clock.drive(createPost(blog, { body: anchors.join('\n\n') }))
  await clock.drive(blog.stop())
  initial = { riak, post }
})

const countLines = ({ body }: PostView): number[] =>
  lines.map((line) => body.split(line).length - 1)

const describePost = (post: PostView): string =>
  `${post.isPending ? 'pending, ' : ''}lines [${countLines(post)
    .flatMap((count, line) => (count > 0 ? [line] : []))
    .join()}]`

/** What the authors have done to each line. */
type Edits = Map<number, 'added' | 'removed'>

/** Records the edit in `edits`. @returns undefined if it is not possible on this base. */
function planEdit(
  { kind, id, line }: Save,
  base: PostView,
  edits: Edits,
): { readonly action: string; readonly input: PostInput } | undefined {
  if (kind === 'tag') return { action: 'tag', input: { tags: [...base.tags, `t${id}`] } }
  if (kind === 'add') {
    if (edits.has(line)) return undefined
    edits.set(line, 'added')
    const body = base.body.replace(anchors[line]!, `$&\n\n${lines[line]}`)
    return { action: `add line ${line}`, input: { body } }
  }
  const shown = lines
    .map((_, offset) => (line + offset) % lines.length)
    .find((each) => base.body.includes(lines[each]!))
  if (shown === undefined) return undefined
  edits.set(shown, 'removed')
  const body = base.body.replace(`\n\n${lines[shown]}`, '')
  return { action: `remove line ${shown}`, input: { body } }
}

function findFault(post: PostView, edits: Edits): string | undefined {
  for (const [line, count] of countLines(post).entries()) {
    if (count > 0 && edits.get(line) !== 'added') return 'a removed line returned'
    if (count === 0 && edits.get(line) === 'added') return 'an added line is not shown'
    if (count > 1) return 'an added line is doubled'
  }
  if (post.isPending) return 'the post is still pending'
  return post.conflicts.length > 0 ? 'the post has a conflict' : undefined
}

interface Outcome {
  readonly fault: string | undefined
  readonly trace: readonly string[]
  readonly hasPendingRemoval: boolean
}

async function runHistory(steps: readonly Step[]): Promise<Outcome> {
  const clock = fakeClock()
  clock.advance(1_000)
  const replicas: { readonly riak: MemoryRiakKv; readonly blog: Blog }[] = []
  for (const seed of [2, 3, 4]) {
    const riak = memoryRiak(clock, seed, 'none')
    riak.copyFrom(initial.riak)
    replicas.push({ riak, blog: await blogOn(riak, { clock, seed, isSingleNode: false }) })
    riak.setHealth(2, 3)
  }
  const { id } = initial.post
  const responses = new Map([[0, initial.post]])
  const edits: Edits = new Map()
  const trace: string[] = []
  let hasPendingRemoval = false

  async function copy({ from, to, objects }: Copy): Promise<void> {
    trace.push(`copy ${objects} from replica ${from} to ${to}`)
    await replicas[from]!.riak.replicateTo(
      replicas[to]!.riak,
      ({ type }) => objects === 'all' || type === objects,
    )
  }

  async function save(step: Save): Promise<void> {
    const { blog } = replicas[step.replica]!
    const base =
      step.base === 'read' ? await blog.posts.read(id, { seen: [] }) : responses.get(step.base)
    const edit = base && planEdit(step, base, edits)
    if (!edit) return
    const source = step.base === 'read' ? 'a read' : `#${step.base}`
    trace.push(`#${step.id} on replica ${step.replica}, based on ${source}: ${edit.action}`)
    const saved = await savePost(blog, base, edit.input, { by: `user${step.id}` })
    await blog.settle()
    trace.push(`   ${describePost(saved)}`)
    responses.set(step.id, saved)
    hasPendingRemoval ||= step.kind === 'remove' && base.isPending
  }

  async function heal(): Promise<PostView> {
    const { riak } = replicas[0]!
    for (const replica of replicas) {
      replica.riak.setHealth(3, 3)
      await replica.blog.stop()
      if (replica.riak !== riak) await replica.riak.replicateTo(riak)
    }
    const blog = await blogOn(riak, { clock, seed: 5 })
    await blog.sweeper.sweepOnce(0)
    const post = (await blog.posts.read(id))!
    await blog.stop()
    trace.push(`after healing: ${describePost(post)}`)
    return post
  }

  try {
    for (const step of steps) await clock.drive(step.kind === 'copy' ? copy(step) : save(step))
    return { fault: findFault(await clock.drive(heal()), edits), trace, hasPendingRemoval }
  } catch (error) {
    return { fault: String(error), trace, hasPendingRemoval }
  }
}

/** Removes each step without which the fault remains. */
async function shrink(history: readonly Step[], fault: string): Promise<readonly Step[]> {
  let steps = history
  for (let index = steps.length - 1; index >= 0; index--) {
    const fewer = steps.toSpliced(index, 1)
    if ((await runHistory(fewer)).fault === fault) steps = fewer
  }
  return steps
}

test('no history of pending saves restores, loses or doubles a line', async () => {
  const failures: { readonly seed: number; readonly fault: string }[] = []
  let pendingRemovals = 0
  for (const seed of seeds) {
    const { fault, hasPendingRemoval } = await runHistory(generateHistory(seed))
    if (fault !== undefined) failures.push({ seed, fault })
    if (hasPendingRemoval) pendingRemovals++
  }
  const [first] = failures
  const shrunk = first && (await runHistory(await shrink(generateHistory(first.seed), first.fault)))
  expect(failures, shrunk && `Seed ${first.seed}, shrunk:\n${shrunk.trace.join('\n')}\n`).toEqual(
    [],
  )
  expect(pendingRemovals).toBeGreaterThan(seeds.length / 2)
})
