/** Connects the public `createApp` to a store, without exposing the store's internals. */

import type { App, AppOptions } from './store.ts'

export const startApp: unique symbol = Symbol('startApp')

export interface AppStarter {
  readonly [startApp]: (options: AppOptions) => Promise<App>
}

export const isAppStarter = (value: unknown): value is AppStarter =>
  typeof value === 'object' && value !== null && startApp in value
