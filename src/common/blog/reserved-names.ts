/** The actor names recorded for automatic changes. Accounts and tokens may not use them. */

export const systemActors = {
  /** A comment's author, within the edit window. */
  author: 'author',
  /** The spam check's verdict. */
  check: 'check',
  /** A write by `ringpost import`. */
  importer: 'import',
  merge: 'merge',
  /** A CLI command, or a library call that names no user. */
  operator: 'operator',
  /** The server, when it holds a comment that has no spam verdict, or updates a crosspost. */
  server: 'server',
  /** Automatic renaming after a slug collision. */
  slugs: 'slugs',
  /** The one-time link that creates the first account. */
  setUp: 'set-up',
} as const

/** Unused, but easily mistaken for system names. */
const lookalikes = ['akismet', 'ringpost']

const reserved: ReadonlySet<string> = new Set([...Object.values(systemActors), ...lookalikes])

/** Used to find accounts created before their name was reserved. */
export const reservedNames: readonly string[] = [...reserved].sort()

/** Checks an account or token name, ignoring case. */
export function isReservedName(name: string): boolean {
  return reserved.has(name.normalize('NFKC').trim().toLowerCase())
}
