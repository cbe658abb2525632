import { expectTypeOf, test } from 'vitest'
import type { JobInput, JobPhase } from '../../mapreduce/job.ts'
import type { RingpostModule } from '../../mapreduce/ringpost-mapreduce.ts'
import type { RegisteredModule } from '../../src/embedded/mapreduce/flow.ts'
import type { MapReduceJob, MapReducePhase } from '../../src/riak/riak-kv.ts'

test('the reference module is assignable to RegisteredModule', () => {
  expectTypeOf<RingpostModule>().toExtend<RegisteredModule>()
})

test('job phases and inputs are assignable to the Riak client types', () => {
  expectTypeOf<JobPhase>().toExtend<MapReducePhase>()
  expectTypeOf<readonly JobInput[]>().toExtend<MapReduceJob['inputs']>()
})
