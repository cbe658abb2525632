/**
 * The public surface: what a program that embeds Ringpost may build on. It brings a clock, random numbers, a log and a way
 * to hash passwords only if those of this machine will not do.
 */

import { createApp as appOf, type AppDeps, type BlogApp } from './http/app.tsx'
import type { Random } from './kernel/ports.ts'
import { connectRiak as connect, type ConnectOptions } from './riak/client/connect-riak.ts'
import type { RiakKv } from './riak/riak-kv.ts'
import { cryptoRandom } from './runtime/crypto-random.ts'
import { openLog } from './runtime/log.ts'
import { scryptPasswords } from './runtime/scrypt-passwords.ts'
import { systemClock } from './runtime/system-clock.ts'
import type { Blog } from './store/blog/blog.ts'
import { openBlog as open, type BlogOptions } from './store/open-blog.ts'

export type { BlogApp } from './http/app.tsx'
export {
  InvalidInputError,
  OperationError,
  type Outcome,
  QuorumUnmetError,
  StoreError,
  type StoreErrorCode,
} from './kernel/errors.ts'
export type { Location } from './kernel/location.ts'
export type { Clock, Random, Log } from './kernel/ports.ts'
export type { RiakKv } from './riak/riak-kv.ts'
export type { Blog } from './store/blog/blog.ts'

/** The earlier name of `Random`. */
export type Dice = Random

type OfMachine = 'clock' | 'random' | 'log' | 'passwords'
type OnMachine<T> = Omit<T, OfMachine> & Partial<Pick<T, OfMachine & keyof T>>
// `dice` and `beside` are the earlier names of `random`, `firstBlog` and `firstApp`.
type ClientOptions = OnMachine<ConnectOptions> & {
  readonly dice?: Random
  /** Ignored. Accepted for compatibility with earlier releases. */
  readonly callOwn?: (at: { readonly host: string; readonly port: number }) => unknown
}
type OpenOptions = OnMachine<BlogOptions> & { readonly dice?: Random; readonly beside?: Blog }
type AppOptions = OnMachine<AppDeps> & { readonly beside?: BlogApp }

const clock = systemClock()
const random = cryptoRandom()
const passwords = scryptPasswords(random)
const log = openLog({ level: 'warn' })

export function connectRiak({
  dice,
  callOwn: _ignored,
  ...options
}: ClientOptions): Promise<RiakKv> {
  return connect({ clock, random: dice ?? random, log, ...options })
}

export function openBlog({ dice, beside, ...options }: OpenOptions): Promise<Blog> {
  return open({ clock, random: dice ?? random, log, passwords, firstBlog: beside, ...options })
}

/** @returns an app for any server that speaks `fetch`; made for @hono/node-server. */
export function createApp({ beside, ...deps }: AppOptions): BlogApp {
  return appOf({ clock, log, firstApp: beside, ...deps })
}
