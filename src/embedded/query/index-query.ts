/**
 * A secondary index query: exact or range, over `x_bin`, `x_int`, `$key` or `$bucket`.
 *
 *     unsorted   vnode after vnode, in batches
 *     sorted     all vnodes of the plan concurrently, merged by (term, key); max_results ends a page
 *
 *     continuation = base64 of the external term of the last result:
 *         exact, $key, $bucket   Key              range   {Term, Key}
 *
 * Invariants: the pages concatenate to the full sorted result; there is a continuation exactly when a
 * page is full. An object with two matching terms appears twice.
 *
 * Source: basho/riak_kv src/riak_index.erl, riak_kv_index_fsm.erl, riak_kv_pb_index.erl.
 */

import { compareBytes, utf8, latin1 } from '../../common/encoding/bytes.ts'
import {
  TermError,
  atom,
  decodeTerm,
  encodeTerm,
  isInteger,
  tuple,
  expectBinary,
  expectTuple,
} from '../terms/external-term.ts'
import { printTerm } from '../terms/print-term.ts'
import type { Clock } from '../../common/ports.ts'
import type { NodeIndexQuery, NodeIndexResult } from '../objects/requests.ts'
import { decodeIntTerm, encodeIntTerm } from '../objects/disk-keys.ts'
import { parseIntTerm } from '../objects/index-entries.ts'
import type { FoldedTerm } from '../vnode/vnode-transport.ts'
import {
  Deadline,
  batchSize,
  coverageFor,
  isCovered,
  settingsFor,
  type QueryDeps,
  inBatches,
} from './coverage.ts'
import type { CoveringVnode } from './coverage-plan.ts'
import { InvalidQueryError, termFilter, type TermFilter } from './term-filter.ts'

/** An invalid continuation, which Riak reports as an internal error. */
export class ContinuationError extends Error {
  override readonly name = 'ContinuationError'
}

/** The deadline is checked at this interval even if nothing matches. */
const entriesBetweenChecks = 200

type Kind = 'key' | 'bucket' | 'bin' | 'int'

interface Plan {
  readonly kind: Kind
  readonly isRange: boolean
  readonly field: Uint8Array
  /** Terms in their disk form, or keys. */
  readonly from: Uint8Array
  readonly to: Uint8Array
  readonly after: FoldedTerm | undefined
  /** Undefined if the query has no term filter. */
  readonly accepts: TermFilter | undefined
}

function classifyField(field: string, original: Uint8Array): Kind {
  if (field === '$key') return 'key'
  if (field === '$bucket') return 'bucket'
  if (field.endsWith('_bin')) return 'bin'
  if (field.endsWith('_int')) return 'int'
  throw new InvalidQueryError(printTerm(tuple(atom('unknown_field_type'), original)))
}

function storedTerm(kind: Kind, field: Uint8Array, value: Uint8Array): Uint8Array {
  if (kind !== 'int') return value
  const number = parseIntTerm(value)
  if (number === undefined) {
    throw new InvalidQueryError(printTerm(tuple(atom('field_parsing_failed'), tuple(field, value))))
  }
  return encodeIntTerm(number)
}

function createTermFilter(query: NodeIndexQuery, kind: Kind, clock: Clock): TermFilter | undefined {
  const { termRegex } = query
  if (termRegex === undefined || termRegex === '') return undefined
  const filter = termFilter(termRegex, clock)
  if (kind !== 'int') return filter
  throw new InvalidQueryError('Can not use term regular expression in integer query')
}

function makePlan(query: NodeIndexQuery, clock: Clock): Plan {
  const field = utf8(query.field).toLowerCase()
  const kind = classifyField(field, query.field)
  const { match } = query
  const isRange = match.kind === 'range'
  const first = isRange ? match.from : match.value
  const last = isRange ? match.to : match.value
  return {
    kind,
    isRange,
    field: Buffer.from(field),
    from: storedTerm(kind, query.field, first),
    to: storedTerm(kind, query.field, last),
    after: readContinuation(query.continuation, kind, first),
    accepts: createTermFilter(query, kind, clock),
  }
}

function readContinuation(
  continuation: Uint8Array | undefined,
  kind: Kind,
  exact: Uint8Array,
): FoldedTerm | undefined {
  if (continuation === undefined || continuation.length === 0) return undefined
  const text = latin1(continuation)
  const bytes = Buffer.from(text, 'base64')
  try {
    if (bytes.toString('base64') !== text) throw new TermError('invalid base64')
    const last = decodeTerm(bytes)
    if (last instanceof Uint8Array) return { term: storedTerm(kind, exact, exact), key: last }
    const [term, key] = expectTuple(last)
    const isNumber = kind === 'int' && isInteger(term)
    return {
      term: isNumber ? encodeIntTerm(BigInt(term)) : expectBinary(term),
      key: expectBinary(key),
    }
  } catch (error) {
    throw error instanceof TermError ? new ContinuationError('bad continuation') : error
  }
}

function writeContinuation(plan: Plan, last: FoldedTerm): Uint8Array {
  const isPair = plan.isRange && (plan.kind === 'bin' || plan.kind === 'int')
  const number = plan.kind === 'int' ? decodeIntTerm(last.term) : 0n
  const value = plan.kind === 'int' ? number : last.term
  const term = isPair ? tuple(value, last.key) : last.key
  return Buffer.from(Buffer.from(encodeTerm(term)).toString('base64'))
}

/** One vnode's matches, in order of (term, key). */
async function* matches(
  deps: QueryDeps,
  query: NodeIndexQuery,
  plan: Plan,
  covered: CoveringVnode,
  deadline: Deadline,
): AsyncGenerator<FoldedTerm> {
  const { folds } = deps
  const { of } = query
  const coversKey = isCovered(deps, of, settingsFor(deps, of), covered)
  const { kind, field, from, to, after } = plan
  const bounds = kind === 'key' ? { from, to } : {}
  const found =
    kind === 'key' || kind === 'bucket'
      ? keysAsTerms(folds.keys(covered.vnode, { of, ...bounds, after: after?.key }))
      : folds.terms(covered.vnode, { of, field, from, to, after })
  const matching = plan.accepts === undefined ? found : filterTerms(found, plan.accepts, deadline)
  let scanned = 0
  for await (const entry of matching) {
    if (++scanned % entriesBetweenChecks === 0) deadline.check()
    if (coversKey(entry.key)) yield entry
  }
}

/** Filters in batches, because starting a time-limited match costs more than testing one term. */
async function* filterTerms(
  found: AsyncIterable<FoldedTerm>,
  accepts: TermFilter,
  deadline: Deadline,
): AsyncGenerator<FoldedTerm> {
  for await (const batch of inBatches(found, entriesBetweenChecks)) {
    deadline.check()
    const isAccepted = accepts(batch.map((entry) => entry.term))
    yield* batch.filter((_entry, at) => isAccepted[at])
  }
}

async function* keysAsTerms(keys: AsyncIterable<Uint8Array>): AsyncGenerator<FoldedTerm> {
  for await (const key of keys) yield { term: key, key }
}

function compareEntries(a: FoldedTerm, b: FoldedTerm): number {
  return compareBytes(a.term, b.term) || compareBytes(a.key, b.key)
}

function toResult(plan: Plan, returnTerms: boolean, entry: FoldedTerm): NodeIndexResult {
  if (!returnTerms) return { term: undefined, key: entry.key }
  const term = plan.kind === 'int' ? Buffer.from(String(decodeIntTerm(entry.term))) : entry.term
  return { term, key: entry.key }
}

/** @returns a continuation if the page is full. */
export async function* runIndexQuery(
  deps: QueryDeps,
  query: NodeIndexQuery,
): AsyncGenerator<readonly NodeIndexResult[], Uint8Array | undefined, undefined> {
  const plan = makePlan(query, deps.clock)
  const settings = settingsFor(deps, query.of)
  const deadline = new Deadline(deps.clock, query.timeoutMs)
  const sources = coverageFor(deps, settings.nVal).map((covered) =>
    matches(deps, query, plan, covered, deadline),
  )
  const { maxResults } = query
  const isSorted = maxResults !== undefined || query.paginationSort === true
  const entries = isSorted ? mergeSorted(sources, compareEntries) : concatStreams(sources)
  let batch: NodeIndexResult[] = []
  let count = 0
  for await (const entry of entries) {
    batch.push(toResult(plan, query.returnTerms && plan.isRange, entry))
    count++
    if (count === maxResults) {
      yield batch
      return writeContinuation(plan, entry)
    }
    if (batch.length < batchSize) continue
    yield batch
    batch = []
    deadline.check()
  }
  if (batch.length > 0) yield batch
  return undefined
}

async function* concatStreams<T>(sources: readonly AsyncIterable<T>[]): AsyncGenerator<T> {
  for (const source of sources) yield* source
}

/*
 * Merges several ordered streams into one.
 *
 * A coverage plan has about twenty streams, so a linear search for the least head is fast enough.
 *
 * Invariants: at most one element is read ahead from each source; all sources are closed when the consumer
 * stops early or one of them fails.
 *
 * Source: basho/riak_kv src/sms.erl (sorted merge streams).
 */

export async function* mergeSorted<T>(
  sources: readonly AsyncIterable<T>[],
  compare: (a: T, b: T) => number,
): AsyncGenerator<T> {
  const iterators = sources.map((source) => source[Symbol.asyncIterator]())
  try {
    const first = await Promise.all(
      iterators.map(async (rest) => ({ rest, ...(await rest.next()) })),
    )
    const heads = first.flatMap((head) => (head.done === true ? [] : [head]))
    while (heads.length > 0) {
      const least = heads.reduce((a, b) => (compare(b.value, a.value) < 0 ? b : a))
      yield least.value
      const next = await least.rest.next()
      if (next.done === true) heads.splice(heads.indexOf(least), 1)
      else least.value = next.value
    }
  } finally {
    for (const iterator of iterators) await iterator.return?.()
  }
}

/** Only the last batch of a full page has a continuation. */
export interface IndexBatch {
  readonly results: readonly NodeIndexResult[]
  readonly continuation?: Uint8Array
}

export async function* indexBatches(
  results: ReturnType<typeof runIndexQuery>,
): AsyncGenerator<IndexBatch, void> {
  try {
    for (;;) {
      const step = await results.next()
      if (step.done !== true) {
        yield { results: step.value }
        continue
      }
      if (step.value !== undefined) yield { results: [], continuation: step.value }
      return
    }
  } finally {
    await results.return(undefined)
  }
}
