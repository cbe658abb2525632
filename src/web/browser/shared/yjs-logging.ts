/** Replaces `lib0/logging` in browser bundles. Yjs logs only a few warnings, but that module imports a schema library. */

export const { log: print, warn } = console

// Text styles, which Yjs passes among the arguments.
export const BOLD = ''
export const UNBOLD = ''
export const ORANGE = ''
export const RED = ''
