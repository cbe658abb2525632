/** Public, so it must not need `@types` packages. */

/** Selects the writes whose responses are dropped. An omitted field matches every write. */
export interface DropOptions {
  /** The bucket type. A bucket without one has the type `default`. */
  readonly type?: string | undefined
  readonly bucket?: string | undefined
  readonly key?: string | undefined
  /** The number of responses that each selected host drops. Default: all, until `heal`. */
  readonly count?: number | undefined
}
