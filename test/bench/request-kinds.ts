/**
 * The request types in the traffic mix. They are in a separate file because importing `mix-load.ts` starts a worker.
 */

export const kinds = ['home', 'post', 'tag', 'feed', 'search', 'comment'] as const
export type RequestKind = (typeof kinds)[number]
