/** Types and helpers shared by the contract tests. */

import type { Content, Fetched, RiakKv } from '../../src/riak/riak-kv.ts'

/** True, or the reason why the feature is unsupported. */
type Support = true | string

export interface Supports {
  /** Tombstones are reaped after Riak's delete_mode, about 3 s. */
  readonly reaping: Support
  /** Properties of a bucket type can be changed while it is in use. */
  readonly settingTypes: Support
  /** MapReduce jobs, with `contractModule` registered as `contract_jobs`. */
  readonly jobs: Support
  /** JavaScript phases are rejected, as in Riak 3. */
  readonly javascriptOff: Support
  /** Bucket type `counters` exists (datatype counter). */
  readonly counters: Support
}

export interface Backend {
  readonly name: string
  readonly supports: Supports
  /** The bucket name prefix. Defaults to `contract`. */
  readonly buckets?: string
  /** Bucket types `posts` (allow_mult, dvv) and `default` exist; a type called `nosuch` does not. */
  open(): Promise<{ readonly kv: RiakKv; readonly close: () => Promise<void> }>
}

/** The context passed to each group of contract tests. */
export interface Suite {
  readonly kv: () => RiakKv
  /** A bucket that no other test uses. */
  readonly freshBucket: () => string
  /** Defines a test that is skipped unless the backend supports a feature. */
  readonly testIfSupported: (
    needs: keyof Supports,
    name: string,
    run: () => Promise<void>,
    timeoutMs?: number,
  ) => void
}

export function text(value: string, more: Partial<Content> = {}): Content {
  return { value: new TextEncoder().encode(value), contentType: 'text/plain', ...more }
}

/** All live values, sorted. */
export function values(found: Fetched | undefined): string[] {
  return (found?.siblings ?? [])
    .filter((sibling) => !sibling.isTombstone)
    .map((sibling) => new TextDecoder().decode(sibling.value))
    .sort()
}
