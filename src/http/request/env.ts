/** What Hono knows of each request beside the request itself. */

/** Handed over by `@hono/node-server`; absent under `app.request()`. */
export interface NodeBindings {
  readonly incoming?: {
    readonly url?: string
    readonly headers: Readonly<Record<string, string | string[] | undefined>>
    readonly socket: { readonly remoteAddress?: string | undefined }
  }
  /** Resolves when a request that the page cache cannot answer may go on. Absent: at once. */
  readonly uncachedTurn?: () => Promise<void>
  /** The server requests one of its own pages to update the cache (`cache/page-revalidator.ts`). */
  readonly isRevalidation?: true
}

// A type literal, because Hono wants an index signature and an interface has none.
export type Env = {
  Bindings: NodeBindings
  /** `isDressed`: the answer is a page, made with the common headers (`cache/serve-page.ts`). The type is exported. */
  Variables: { isDressed?: true }
}

export const isRevalidation = (bindings: NodeBindings | undefined): boolean =>
  bindings?.isRevalidation === true
