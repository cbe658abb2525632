/**
 * `ringpost/riak`: an in-process Riak for testing any application.
 *
 *     const riak = await startRiak()
 *     // any Riak client on riak.pbPort or riak.httpPort
 *     await riak.reset()
 *     await riak.stop()
 *
 * It loads no blog code.
 */

export { startRiak, type Riak, type RiakOptions } from './start-riak.ts'
export type { TestNode } from './test-node.ts'
export type { Certificate } from './authority.ts'
export type { SecurityOptions, UserOptions } from './test-security.ts'
