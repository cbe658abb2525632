/** The package's entry point. */

import type { SiteStore } from './library/content-store.ts'
import type { StoreOptions } from './library/store.ts'

export type * from './library/content-store.ts'
export type * from './library/store.ts'
export {
  InvalidInputError,
  type Issue,
  OperationError,
  type Outcome,
  QuorumUnmetError,
  StoreError,
  type StoreErrorCode,
} from './common/errors.ts'
export type { Log, LogLevel } from './common/ports.ts'
export * from './library/compat/index.ts'

/**
 * Opens a blog in a data folder or on a Riak cluster.
 *
 * @throws StoreError if an option is invalid or the store is unreachable.
 */
export async function openStore(options: StoreOptions): Promise<SiteStore> {
  // The embedded node needs a native module, which programs that only call `openBlog` do not load.
  return (await import('./library/open-store.ts')).openStore(options)
}
