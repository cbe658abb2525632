/** The expected state of a post, derived only from requests and responses, without any merge logic. */

import type { ConflictView, PostInput, PostView } from '../../../src/store/blog/blog.ts'

export const initial = { title: 'Title', body: 'first\n\nmiddle\n\nlast\n' }
const future = '2100-01-01T00:00:00.000Z'

type Text = typeof initial

/** Whether a post has the state that each retraction demands. */
const retractions = {
  unpublish: (post) => post.status !== 'published',
  withdraw: (post) => post.status === 'deleted' || (post.isPending && post.status === 'draft'),
  unlist: (post) => post.unlisted === true,
  close: (post) => post.commentsClosed === true,
  postpone: (post) => post.publishedAt === future,
} satisfies Record<string, (post: PostView) => boolean>

type Retraction = keyof typeof retractions

interface Action {
  /** @param word - occurs in no other request. */
  readonly input: (shown: Text, word: string) => PostInput
  readonly retracts?: readonly Retraction[]
  readonly reverses?: readonly Retraction[]
  readonly hasIdempotencyKey?: true
  readonly yieldsInConflicts?: true
}

function editLine({ body }: Text, at: number, change: (line: string) => string): PostInput {
  const lines = (body || initial.body).trimEnd().split('\n')
  return { body: `${lines.with(at, change(lines.at(at) ?? '')).join('\n')}\n` }
}

const publishing = { reverses: ['unpublish', 'withdraw'] } as const
const unpublishing = { retracts: ['unpublish'], reverses: ['withdraw'] } as const

const actionTable = {
  'replace first line': { input: (shown, word) => editLine(shown, 0, () => word) },
  'replace last line': { input: (shown, word) => editLine(shown, -1, () => word) },
  'append to first line': {
    input: (shown, word) => editLine(shown, 0, (line) => `${line} ${word}`),
  },
  'prepend to first line': {
    input: (shown, word) => editLine(shown, 0, (line) => `${word} ${line}`),
  },
  'add paragraph': { input: (shown, word) => editLine(shown, -1, (line) => `${line}\n\n${word}`) },
  'revert first line': { input: (shown) => editLine(shown, 0, () => 'first') },
  'set title': { input: (_shown, word) => ({ title: word }) },
  'revert title': { input: () => ({ title: initial.title }) },
  publish: { input: () => ({ status: 'published' }), ...publishing },
  unpublish: { input: () => ({ status: 'draft' }), ...unpublishing },
  'unpublish with notes': {
    input: (shown, word) => ({ ...editLine(shown, -1, () => word), status: 'draft' }),
    ...unpublishing,
  },
  delete: { input: () => ({ status: 'deleted' }), retracts: ['unpublish'] },
  withdraw: {
    input: () => ({ status: 'deleted', withdrawn: future }),
    retracts: ['unpublish', 'withdraw'],
  },
  unlist: { input: () => ({ unlisted: true }), retracts: ['unlist'] },
  list: { input: () => ({ unlisted: false }), reverses: ['unlist'] },
  'close comments': { input: () => ({ commentsClosed: true }), retracts: ['close'] },
  'open comments': { input: () => ({ commentsClosed: false }), reverses: ['close'] },
  postpone: { input: () => ({ publishedAt: future }), retracts: ['postpone'] },
  backdate: { input: () => ({ publishedAt: '2001-01-01T00:00:00.000Z' }), reverses: ['postpone'] },
} satisfies Record<string, Action>

const replaceAndPublish: Action = {
  input: (shown, word) => ({ ...editLine(shown, 0, () => word), status: 'published' }),
  ...publishing,
}

/** Requests whose attempts can produce different revisions. */
const retryActionTable = {
  'replace first line and publish': replaceAndPublish,
  'replace first line and publish, with a key': { ...replaceAndPublish, hasIdempotencyKey: true },
  'unpublish, with a key': { ...actionTable.unpublish, hasIdempotencyKey: true },
} satisfies Record<string, Action>

/** Saves of a repeated import, whose conflicts show the other side. */
const importActionTable = {
  'import first line': { ...actionTable['replace first line'], yieldsInConflicts: true },
  'import title': { ...actionTable['set title'], yieldsInConflicts: true },
} satisfies Record<string, Action>

export type ActionName =
  | keyof typeof actionTable
  | keyof typeof retryActionTable
  | keyof typeof importActionTable
export const actions: Readonly<Record<ActionName, Action>> = {
  ...actionTable,
  ...retryActionTable,
  ...importActionTable,
}

/** What a random history chooses from by default. Changing this list changes the history of every seed. */
export const defaultActionNames = Object.keys(actionTable) as readonly ActionName[]

/** An acknowledged save. */
export interface Write {
  readonly word: string
  readonly action: ActionName
  readonly input: PostInput
  readonly ifMatch: readonly string[] | '*'
  /** The post as its author saw it. */
  readonly shown: PostView | undefined
  /** The writes that had reached the server of that response, or its earlier authors. */
  readonly seen: readonly Write[]
  /** That response had only the retractions of a write whose base was unreadable. */
  readonly omitsSave: boolean
}

const findWords = (text = ''): readonly string[] => text.match(/w\d+/g) ?? []
const wordsIn = ({ title, body }: PostInput = {}): readonly string[] =>
  [title, body].flatMap((text) => findWords(text))
const does = (write: Write, effect: 'retracts' | 'reverses', retraction: Retraction): boolean =>
  actions[write.action][effect]?.includes(retraction) === true

/** Attempts of one request are separate writes if `*` gave them different bases. */
const isSameEdit = (a: Write, b: Write): boolean =>
  a.word === b.word && a.shown?.revision === b.shown?.revision

/** Adds the writes that the authors of `writes` had seen. */
export const withSeen = (writes: readonly Write[]): readonly Write[] => [
  ...new Set(writes.flatMap((write) => [write, ...write.seen])),
]

/**
 * Checks the invariants that hold for readers at all times. @param writes - the writes that have reached their server.
 */
export function* checkRetractions(post: PostView, writes: readonly Write[]): Generator<string> {
  const all = withSeen(writes)
  for (const write of writes) {
    const isReversed = (retraction: Retraction): boolean =>
      all.some(
        (other) =>
          does(other, 'reverses', retraction) && other.seen.some((each) => isSameEdit(each, write)),
      )
    for (const retraction of actions[write.action].retracts ?? []) {
      if (!isReversed(retraction) && !retractions[retraction](post))
        yield `"${write.action}" (${write.word}) was undone`
    }
    const { shown, seen, word } = write
    const isPrivate =
      !does(write, 'reverses', 'unpublish') &&
      shown?.isPending === false &&
      shown.status !== 'published' &&
      seen.some((other) => does(other, 'retracts', 'unpublish'))
    const isExposed = post.status === 'published' && wordsIn(post).includes(word)
    if (isPrivate && isExposed && !isReversed('unpublish')) yield `private text ${word} is public`
  }
}

/** Checks the invariants that hold once all replicas are merged. */
export function* checkHealed(
  post: PostView,
  conflicts: readonly ConflictView[],
  writes: readonly Write[],
): Generator<string> {
  if (post.isPending) yield 'the post is still pending'
  yield* checkRetractions(post, writes)
  const reported = conflicts.flatMap(({ hidden, shown }) =>
    findWords(`${hidden.text} ${shown.text}`),
  )
  const removed = writes.flatMap(({ shown, input }) =>
    wordsIn(shown).filter((word) => !wordsIn({ ...shown, ...input }).includes(word)),
  )
  for (const { word, input } of writes) {
    if (!wordsIn(input).includes(word) || reported.includes(word)) continue
    const isShown = wordsIn(post).includes(word)
    if (!isShown && !removed.includes(word)) yield `${word} is in neither the post nor a conflict`
    if (isShown && removed.includes(word))
      yield `${word} was removed, and is back without a conflict`
  }
  const has = (effect: 'retracts' | 'reverses'): boolean =>
    writes.some((write) => does(write, effect, 'unpublish'))
  if (has('reverses') && !has('retracts') && post.status !== 'published')
    yield 'the post is unpublished, although nobody retracted it'
  const last = writes.at(-1)
  if (last?.shown?.isPending !== false || last.omitsSave || last.seen.length < writes.length - 1)
    return
  for (const [name, value] of Object.entries(last.input)) {
    if ((post[name as keyof PostView] ?? false) !== value)
      yield `${last.word} had seen every write, but its ${name} was not applied`
  }
}

/** If the last save has no base, the fields that it sets keep no other text of the pending saves on its side. */
export function* checkOverwritten(
  post: PostView,
  writes: readonly Write[],
  received: readonly Write[],
  pending: readonly Write[],
): Generator<string> {
  const last = writes.at(-1)
  if (last?.ifMatch !== '*') return
  // A concurrent save can contain that text too.
  const concurrent = writes.flatMap((write) =>
    received.includes(write) ? [] : wordsIn(write.input),
  )
  for (const field of ['title', 'body'] as const) {
    const sent = findWords(last.input[field] ?? post[field])
    for (const { word } of pending) {
      if (findWords(post[field]).includes(word) && ![...sent, ...concurrent].includes(word))
        yield `${last.word} did not overwrite the pending ${word}`
    }
  }
}
