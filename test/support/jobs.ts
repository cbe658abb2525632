/** Runs MapReduce jobs directly on a node. */

import type { RiakNode } from '../../src/embedded/node/node.ts'
import { JobFailedError, type JobFailure } from '../../src/embedded/mapreduce/job-errors.ts'
import { writeJson } from '../../src/embedded/mapreduce/json-writer.ts'
import type { Job } from '../../src/embedded/mapreduce/job.ts'
import type { JobRun } from '../../src/embedded/mapreduce/map-reduce.ts'
import { parseJsonJob } from '../../src/embedded/mapreduce/parse-json-job.ts'
import { asValues } from '../../src/embedded/mapreduce/rows.ts'

export interface JobInJson {
  readonly inputs: unknown
  readonly query: readonly unknown[]
  readonly timeout?: unknown
}

export async function parseJob(node: RiakNode, job: JobInJson): Promise<Job> {
  return parseJsonJob(Buffer.from(JSON.stringify(job)), node.mapReduce.createTimeSlicer())
}

export async function startJob(node: RiakNode, job: JobInJson): Promise<JobRun> {
  return node.mapReduce.start(await parseJob(node, job))
}

/** All results, by phase. */
export async function runJob(
  node: RiakNode,
  job: JobInJson,
): Promise<Readonly<Record<number, readonly unknown[]>>> {
  const run = await startJob(node, job)
  const phases: Record<number, unknown[]> = {}
  for (let results = await run.next(); results !== undefined; results = await run.next()) {
    phases[results.phase] = [...(phases[results.phase] ?? []), ...asValues(results.rows)]
  }
  return phases
}

/** @throws if the job succeeds. */
export async function runFailingJob(node: RiakNode, job: JobInJson): Promise<JobFailure> {
  try {
    await runJob(node, job)
  } catch (error) {
    if (error instanceof JobFailedError) return error.failure
    throw error
  }
  throw new Error('expected the job to fail')
}

/** Returns the JSON details that a client receives for a failed phase. */
export function parseFailureDetails(failure: JobFailure): Readonly<Record<string, unknown>> {
  if (failure.kind !== 'phase') throw new Error(`expected a phase failure, got ${failure.kind}`)
  return JSON.parse(writeJson(failure.details)) as Record<string, unknown>
}

export const erlang = (module: string, name: string, more: object = {}) => ({
  language: 'erlang',
  module,
  function: name,
  ...more,
})
export const builtIn = (name: string, more: object = {}) => erlang('riak_kv_mapreduce', name, more)
