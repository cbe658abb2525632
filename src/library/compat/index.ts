/**
 * The low-level entry points. The clock, random source, logger and password hasher default to the system's.
 */

import {
  addDeprecatedNames,
  type Blog,
  type DeprecatedAppOptions,
  type DeprecatedBlogOptions,
  type DeprecatedConnectOptions,
} from './deprecated.ts'
import { keepAliveInCalls, keepAliveInParts, keepAliveUntil } from './pending-calls.ts'
import { findAppFactory, registerAppFactory } from '../../assembly/server/app-factory.ts'
import type { AppDeps, BlogApp } from '../../web/http/app.tsx'
import { checkConfig } from '../../web/http/context/check-config.ts'
import { connectRiak as connect, type ConnectOptions } from '../../riak/client/connect-riak.ts'
import type { RiakKv } from '../../riak/riak-kv.ts'
import { cryptoRandom } from '../../common/adapters/crypto-random.ts'
import { openLog } from '../../common/adapters/log.ts'
import { scryptPasswords } from '../../common/adapters/scrypt-passwords.ts'
import { systemClock } from '../../common/adapters/system-clock.ts'
import { openBlog as open, type BlogOptions } from '../../store/open-blog.ts'

export type { BlogApp } from '../../web/http/app.tsx'
export type { Location } from '../../common/location.ts'
export type { Clock, Random } from '../../common/ports.ts'
export type { RiakKv } from '../../riak/riak-kv.ts'
// oxlint-disable-next-line typescript/no-deprecated -- `Dice` stays exported for existing programs.
export type { Blog, Dice } from './deprecated.ts'

type Port = 'clock' | 'random' | 'log' | 'passwords'
type WithOptionalPorts<T> = Omit<T, Port> & Partial<Pick<T, Port & keyof T>>
type ClientOptions = WithOptionalPorts<ConnectOptions> & DeprecatedConnectOptions
type OpenOptions = WithOptionalPorts<BlogOptions> & DeprecatedBlogOptions
type AppConfig = Omit<AppDeps['config'], 'trustProxy' | 'secret'> &
  Partial<Pick<AppDeps['config'], 'trustProxy'>> & { readonly secret: string | Uint8Array }
type AppOptions = WithOptionalPorts<Omit<AppDeps, 'config'>> & {
  readonly config: AppConfig
} & DeprecatedAppOptions

/* oxlint-disable typescript/no-deprecated -- These functions translate the deprecated options. */
const clock = systemClock()
const random = cryptoRandom()
const passwords = scryptPasswords(random)
const log = openLog({ level: 'warn' })

export function connectRiak({
  dice,
  callOwn: _ignored,
  ...options
}: ClientOptions): Promise<RiakKv> {
  const connecting = connect({ clock, random: dice ?? random, log, ...options })
  return keepAliveUntil(connecting).then(keepAliveInCalls)
}

export async function openBlog({ dice, beside, ...options }: OpenOptions): Promise<Blog> {
  registerAppFactory((await import('../../web/http/app.tsx')).createApp)
  return open({
    clock,
    random: dice ?? random,
    log,
    passwords,
    firstBlog: beside,
    ...options,
  }).then((blog) => addDeprecatedNames(keepAliveInParts(blog)))
}

/**
 * @returns an app for any `fetch`-based server, designed for @hono/node-server.
 * @throws TypeError if `blog` or `config.publicUrl` is invalid.
 */
export function createApp(options: AppOptions): BlogApp {
  const create = findAppFactory()
  // oxlint-disable-next-line typescript/no-unnecessary-condition -- JavaScript callers can pass anything.
  if (options?.blog?.events === undefined || create === undefined)
    throw new TypeError('createApp: blog must be the result of `await openBlog({ riak, site })`')
  const { beside, ...deps } = options
  const config = checkConfig(deps.config, deps.log ?? log, random)
  return keepAliveInCalls(create({ clock, log, firstApp: beside, ...deps, config }))
}
