/**
 * The web app is over a quarter of the package's start-up time, and `openStore` does not need it. The public `createApp`
 * is synchronous and cannot import it, so whatever gives a program a `Blog` registers it here first.
 */

import type { createApp } from '../../web/http/app.tsx'

let factory: typeof createApp | undefined

export function registerAppFactory(create: typeof createApp): void {
  factory = create
}

export function findAppFactory(): typeof createApp | undefined {
  return factory
}
