/**
 * The request types in the traffic mix. They are in a separate file because importing `mix-load.ts` starts a worker.
 */

export const kinds = ['home', 'post', 'tag', 'feed', 'search', 'comment'] as const
export type RequestKind = (typeof kinds)[number]

/** The long tail adds a crawler's request for any post, an unknown URL and an anonymous API read. */
export const tailKinds = [...kinds, 'crawl', 'unknown', 'api'] as const
export type TailKind = (typeof tailKinds)[number]
