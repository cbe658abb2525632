/**
 * The inputs of a job as batches of terms: a given list, or the keys that a query finds.
 * Source: basho/riak_kv src/riak_kv_mrc_pipe.erl `send_inputs/3`, riak_kv_pipe_listkeys.erl, riak_kv_pipe_index.erl.
 */

import { ringIndex } from '../ring/preflist.ts'
import { toBatches } from '../../common/concurrency/async.ts'
import { atom, chars, isList, tuple, type Term } from '../terms/external-term.ts'
import type { BucketId } from '../objects/requests.ts'
import { ErlangError, inputFailed, inputsFailed } from './job-errors.ts'
import type { RowStream, JobContext } from './flow.ts'
import { bucketTerm, inputTerm, type JobBucket, type JobInputs } from './job.ts'
import { filterName, compileKeyFilters } from './key-filters.ts'
import { binaryText } from './proplists.ts'

const batchInputs = 256

/** @throws JobFailedError if the inputs cannot be read. */
export async function* streamInputs(context: JobContext, inputs: JobInputs): RowStream {
  switch (inputs.kind) {
    case 'keys':
      for (const list of toBatches(inputs.list, batchInputs)) yield { kind: 'terms', list }
      return
    case 'bucket':
      return yield* streamKeys(context, inputs.of, undefined)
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
function requireType(context: JobContext, bucket: BucketId): void {
  if (context.deps.cluster.buckets.settings(bucket) !== undefined) return
  throw inputsFailed(noType)
}

/** Riak's crash reason for an unknown bucket type. Clients match on it. */
export const noType: Term = tuple(atom('function_clause'), [tuple(atom('error'), atom('no_type'))])

async function* streamKeys(
  context: JobContext,
  bucket: JobBucket,
  accepts: ((key: Uint8Array) => boolean) | undefined,
): RowStream {
  requireType(context, bucket)
  if (bucket.isVoid === true) return
  const { deps, timeSlicer } = context
  for await (const keys of deps.listKeys(bucket, { timeoutMs: context.remainingMs() })) {
    if (timeSlicer.isExpired()) await timeSlicer.next()
    const matching = accepts === undefined ? keys : keys.filter(accepts)
    if (matching.length === 0) continue
    yield { kind: 'terms', list: matching.map((key) => inputTerm(bucket, key)) }
  }
}

async function* filteredKeys(
  context: JobContext,
  bucket: JobBucket,
  exprs: readonly Term[],
): RowStream {
  const filters = compileKeyFilters(exprs, context.deps.pattern)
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
        throw inputFailed('listkeys', atom('function_clause'), coverInput(context, bucket, exprs))
      }
    }
    yield* streamKeys(context, bucket, accepts)
    return
  }
  // In Riak the vnodes crash without replying, so the job hangs until it times out.
  await new Promise<never>(() => undefined)
}

/** The request to a vnode, as Riak prints it: partition, bucket, and the filters by their names in Riak. */
function coverInput(context: JobContext, bucket: JobBucket, exprs: readonly Term[]): Term {
  const { size } = context.deps.cluster.ring
  const partition = ringIndex(size - 1, size)
  const filters = exprs.map((expr) => {
    const [name, ...args] = isList(expr) ? expr : []
    const text = binaryText(name) ?? ''
    return tuple(atom('riak_kv_mapred_filters'), atom(filterName(text)), args)
  })
  const covered = [tuple(partition, [partition])]
  return tuple(atom('cover'), covered, tuple(bucketTerm(bucket), filters))
}

async function* indexedKeys(
  context: JobContext,
  inputs: Extract<JobInputs, { readonly kind: 'index' }>,
): RowStream {
  const { of, field, from, to, isRange } = inputs
  requireType(context, of)
  if (of.isVoid === true) return
  const { deps, timeSlicer } = context
  const results = deps.index({
    of,
    field,
    match: isRange ? { kind: 'range', from, to } : { kind: 'equals', value: from },
    returnTerms: false,
    timeoutMs: context.remainingMs(),
  })
  for await (const batch of results) {
    if (timeSlicer.isExpired()) await timeSlicer.next()
    yield { kind: 'terms', list: batch.map(({ key }) => inputTerm(of, key)) }
  }
}

/** Input functions write into Riak's own pipe, so none can be registered here. */
function noSuchFunction(module: string, name: string, arg: Term): Error {
  const called = tuple(atom('modfun'), atom(module), atom(name), arg)
  return inputsFailed(tuple(called, atom('error'), atom('undef'), []))
}
