/**
 * The inputs of a job as batches of terms: a given list, or the keys that a query finds.
 * Source: basho/riak_kv src/riak_kv_mrc_pipe.erl `send_inputs/3`, riak_kv_pipe_listkeys.erl, riak_kv_pipe_index.erl.
 */

import { ringIndex } from '../ring/preflist.ts'
import { batchesOf } from '../../kernel/async.ts'
import { atom, chars, isList, tuple, type Term } from '../terms/external-term.ts'
import type { BucketId } from '../objects/requests.ts'
import { ErlangError, inputFailed, inputsFailed } from './job-errors.ts'
import type { Flow, JobContext } from './flow.ts'
import { bucketTerm, inputTerm, type JobBucket, type JobInputs } from './job.ts'
import { filterName, makeKeyFilters } from './key-filters.ts'
import { binaryText } from './props.ts'

const batchInputs = 256

/** @throws JobFailedError if the inputs cannot be read. */
export async function* inputsOf(context: JobContext, inputs: JobInputs): Flow {
  switch (inputs.kind) {
    case 'keys':
      for (const list of batchesOf(inputs.list, batchInputs)) yield { kind: 'terms', list }
      return
    case 'bucket':
      return yield* keysOf(context, inputs.of, undefined)
    case 'filtered':
      return yield* filteredKeys(context, inputs.of, inputs.filters)
    case 'index':
      return yield* indexedKeys(context, inputs)
    case 'function':
      throw noSuchFunction(inputs.module, inputs.function, inputs.arg)
    case 'search':
      throw inputsFailed(tuple(atom('error'), chars('search not enabled')))
  }
}

/** Fails for an unknown bucket type, as Riak does when it looks up the bucket's N. */
function requireType(context: JobContext, of: BucketId): void {
  if (context.world.cluster.buckets.settings(of) !== undefined) return
  throw inputsFailed(noType)
}

/** Riak's crash reason for an unknown bucket type. Clients match on it. */
export const noType: Term = tuple(atom('function_clause'), [tuple(atom('error'), atom('no_type'))])

async function* keysOf(
  context: JobContext,
  of: JobBucket,
  accepts: ((key: Uint8Array) => boolean) | undefined,
): Flow {
  requireType(context, of)
  if (of.isVoid === true) return
  const { world, turns } = context
  for await (const keys of world.listKeys(of, { timeoutMs: context.leftMs() })) {
    if (turns.isOver()) await turns.next()
    const wanted = accepts === undefined ? keys : keys.filter(accepts)
    if (wanted.length === 0) continue
    yield { kind: 'terms', list: wanted.map((key) => inputTerm(of, key)) }
  }
}

async function* filteredKeys(context: JobContext, of: JobBucket, exprs: readonly Term[]): Flow {
  const filters = makeKeyFilters(exprs, context.world.pattern)
  if (filters.kind === 'unknown') {
    throw inputsFailed(tuple(atom('error'), tuple(atom('bad_filter'), filters.name)))
  }
  if (filters.kind === 'filters') {
    const accepts = (key: Uint8Array): boolean => {
      try {
        return filters.accepts(key)
      } catch (error) {
        if (!(error instanceof ErlangError)) throw error
        // In Riak the vnode's fold fails, and the worker has no clause for the reply.
        throw inputFailed('listkeys', atom('function_clause'), coverInput(context, of, exprs))
      }
    }
    yield* keysOf(context, of, accepts)
    return
  }
  // In Riak the vnodes crash without replying, so the job hangs until it times out.
  await new Promise<never>(() => undefined)
}

/** The request to a vnode, as Riak prints it: partition, bucket, and the filters by their names in Riak. */
function coverInput(context: JobContext, of: JobBucket, exprs: readonly Term[]): Term {
  const { size } = context.world.cluster.ring
  const partition = ringIndex(size - 1, size)
  const filters = exprs.map((expr) => {
    const [name, ...args] = isList(expr) ? expr : []
    const text = binaryText(name) ?? ''
    return tuple(atom('riak_kv_mapred_filters'), atom(filterName(text)), args)
  })
  const covered = [tuple(partition, [partition])]
  return tuple(atom('cover'), covered, tuple(bucketTerm(of), filters))
}

async function* indexedKeys(
  context: JobContext,
  inputs: Extract<JobInputs, { readonly kind: 'index' }>,
): Flow {
  const { of, field, from, to, isRange } = inputs
  requireType(context, of)
  if (of.isVoid === true) return
  const { world, turns } = context
  const results = world.index({
    of,
    field,
    match: isRange ? { kind: 'range', from, to } : { kind: 'equals', value: from },
    returnTerms: false,
    timeoutMs: context.leftMs(),
  })
  for await (const batch of results) {
    if (turns.isOver()) await turns.next()
    yield { kind: 'terms', list: batch.map(({ key }) => inputTerm(of, key)) }
  }
}

/** Input functions write into Riak's own pipe, so none can be registered here. */
function noSuchFunction(module: string, name: string, arg: Term): Error {
  const called = tuple(atom('modfun'), atom(module), atom(name), arg)
  return inputsFailed(tuple(called, atom('error'), atom('undef'), []))
}
