/**
 * Generates revision histories of one post on several servers: normal saves, stale saves and replication in any order.
 */

import * as fc from 'fast-check'

import { nextClock } from '../../buckets/lattice.ts'
import { addRevision, mergePosts, newPost } from '../../buckets/posts/bucket.ts'
import {
  makeRevision,
  type PostFields,
  type PostValue,
  type Revision,
} from '../../buckets/posts/schema.ts'
import { neededBases } from '../../buckets/posts/view.ts'
import { defaultFields } from '../../buckets/posts/fields/post-fields.ts'

export interface History {
  /** Each server's final value. */
  readonly servers: readonly PostValue[]
  /** All intermediate values on all servers. */
  readonly moments: readonly PostValue[]
  /** All saved revisions, as in the `revisions` bucket. */
  readonly saved: ReadonlyMap<string, Revision>
}

interface Step {
  readonly kind: 'save' | 'stale' | 'learn'
  readonly server: number
  readonly other: number
  readonly pick: number
  readonly edit: number
}

const serverCount = 3

export function revisionOf(
  fields: Partial<PostFields>,
  parents: readonly Revision[] = [],
  more: { author?: string; nowMs?: number; conflicts?: Revision['conflicts'] } = {},
): Revision {
  const nowMs = more.nowMs ?? 1_000
  return makeRevision({
    parents: parents.map(({ id }) => id),
    fields: { ...defaultFields, ...fields },
    author: more.author ?? 'ana',
    conflicts: more.conflicts ?? [],
    clock: nextClock(
      nowMs,
      parents.map(({ clock }) => clock),
    ),
    savedAtMs: nowMs,
  })
}

/** @param steps - the maximum number of steps. */
export function histories(steps = 14): fc.Arbitrary<History> {
  const step: fc.Arbitrary<Step> = fc.record({
    kind: fc.constantFrom('save', 'save', 'stale', 'learn', 'learn'),
    server: fc.nat(serverCount - 1),
    other: fc.nat(serverCount - 1),
    pick: fc.nat(1_000),
    edit: fc.nat(1_000),
  })
  return fc.array(step, { maxLength: steps }).map(runSteps)
}

export const rootFields: PostFields = {
  ...defaultFields,
  title: 'First',
  slug: 'first',
  body: 'one\ntwo\nthree\nfour\nfive\n',
  tags: ['a', 'b'],
  author: 'ana',
}

function runSteps(steps: readonly Step[]): History {
  const root = revisionOf(rootFields)
  const saved = new Map([[root.id, root]])
  const servers = Array.from({ length: serverCount }, () => newPost('post', root))
  const moments: PostValue[] = [...servers]
  for (const [index, step] of steps.entries()) {
    const value = servers[step.server]!
    servers[step.server] =
      step.kind === 'learn'
        ? mergePosts(value, servers[step.other]!)
        : addRevision(value, save(value, step, index, saved))
    moments.push(servers[step.server]!)
  }
  return { servers, moments, saved }
}

function save(value: PostValue, step: Step, index: number, saved: Map<string, Revision>): Revision {
  const heads = value.heads.map((head) => head.id)
  const known = [...heads, ...value.ancestors.map((ancestor) => ancestor.id)]
  const ids =
    step.kind === 'stale'
      ? [known[step.pick % known.length]!]
      : heads.filter((_id, at) => at === step.pick % heads.length || (step.pick >> at) % 2 === 0)
  const parents = ids.map((id) => saved.get(id)!)
  const revision = revisionOf(applyEdit(parents[0]!.fields, step.edit), parents, {
    author: `author ${step.server}`,
    // Wall clocks are skewed, and may be behind revisions that the server has already seen.
    nowMs: 1_000 + index * 10 - step.server * 25,
  })
  saved.set(revision.id, revision)
  return revision
}

function applyEdit(fields: PostFields, edit: number): PostFields {
  const lines = fields.body.split('\n')
  const at = edit % Math.max(1, lines.length - 1)
  switch (edit % 9) {
    case 0:
      return { ...fields, title: `Title ${edit}` }
    case 1:
      return { ...fields, body: lines.with(at, `line ${edit}`).join('\n') }
    case 2:
      return { ...fields, body: lines.toSpliced(at, 0, `new ${edit}`).join('\n') }
    case 3:
      return { ...fields, body: lines.toSpliced(at, 1).join('\n') }
    case 4:
      return { ...fields, tags: [...fields.tags, `t${edit % 5}`] }
    case 5:
      return { ...fields, tags: fields.tags.slice(1) }
    case 6:
      return { ...fields, type: 'recipe', data: { ...fields.data, [`f${edit % 4}`]: edit } }
    case 7:
      return { ...fields, relations: [{ type: 'cites', to: `tag:t${edit % 5}` }] }
    default:
      return { ...fields, status: edit % 2 === 0 ? 'deleted' : 'published', summary: `s${edit}` }
  }
}

/** Loads the merge bases that the view needs, as the store does. `isReadable` selects the available revisions. */
export function readBases(
  value: PostValue,
  saved: ReadonlyMap<string, Revision>,
  isReadable: (id: string) => boolean = () => true,
): ReadonlyMap<string, Revision> {
  const bases = new Map<string, Revision>()
  for (;;) {
    const readable = neededBases(value, bases).filter((id) => isReadable(id) && !bases.has(id))
    if (readable.length === 0) return bases
    for (const id of readable) bases.set(id, saved.get(id)!)
  }
}

/** Whether `ancestor` is `id` or one of its ancestors in the full history. */
export function descends(
  saved: ReadonlyMap<string, Revision>,
  id: string,
  ancestor: string,
): boolean {
  return (
    id === ancestor ||
    (saved.get(id)?.parents ?? []).some((parent) => descends(saved, parent, ancestor))
  )
}
