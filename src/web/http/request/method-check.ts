/** Finds the methods that a path supports, for 405 responses and `Allow` (RFC 9110 §15.5.6). */

import type { Hono } from 'hono'
import { TrieRouter } from 'hono/router/trie-router'

import type { Env } from './env.ts'

/** @returns a function that lists a path's methods, or none if no route matches. */
export function createMethodCheck(app: Hono<Env>): (path: string) => readonly string[] {
  const methodsAt = new TrieRouter<string>()
  for (const { method, path } of app.routes) {
    // `ALL` handlers are middleware.
    if (method !== 'ALL') methodsAt.add('ALL', path, method)
  }
  return (path) => {
    const methods = new Set(methodsAt.match('ALL', path)[0].map(([method]) => method))
    if (methods.size === 0) return []
    if (methods.has('GET')) methods.add('HEAD')
    return [...methods, 'OPTIONS'].sort()
  }
}
