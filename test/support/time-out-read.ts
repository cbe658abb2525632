/** Makes a server see one timeout on an otherwise healthy store. */

import { expect } from 'vitest'

import { OperationError } from '../../src/common/errors.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import type { MemoryRiakKv } from './memory-riak/memory-riak-kv.ts'

export async function timeOutOneRead(riak: MemoryRiakKv, blog: Blog): Promise<void> {
  const error = new OperationError('BLOG_TIMEOUT', 'no response')
  riak.faults.inject({ call: 'get', times: 1 }, { kind: 'fail', error })
  await blog.indexScheduler.verifiedAtMs()
  expect(blog.ring.state().isSettled).toBe(false)
}
