import type { Clock, Random, Log } from '../../common/ports.ts'
import type { RiakKv } from '../../riak/riak-kv.ts'
import type { ClusterState } from './cluster-state.ts'
import type { KeyedQueue } from '../../common/concurrency/async.ts'
import type { ClockCheck, JobRunner } from '../../common/jobs/job-runner.ts'
import type { EventStream } from './event-stream.ts'
import type { Objects } from './objects.ts'

/** The dependencies shared by the store's modules. Created once by `openBlog`. */
export interface StoreCore {
  readonly riak: RiakKv
  /** Name of the blog, which is the Riak bucket of every object. */
  readonly site: string
  /** Follows the Riak nodes while the system clock is wrong. */
  readonly clock: Clock
  /** Await `verify` before reading a time that will be stored. Tasks in `queue` already wait for it. */
  readonly clockCheck: ClockCheck
  readonly random: Random
  readonly log: Log
  readonly cluster: ClusterState
  readonly objects: Objects
  /** Serialises this server's writes to each object. */
  readonly queue: KeyedQueue
  readonly jobRunner: JobRunner
  readonly events: EventStream
}
