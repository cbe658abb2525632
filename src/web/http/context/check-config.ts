/** Validates the config that a program passes to `createApp`, so that a mistake is reported at startup and not in a request. */

import { KeyObject } from 'node:crypto'
import { z } from 'zod'

import { basePathRule, parseBasePath } from '../../../common/base-path.ts'
import type { Log, Random } from '../../../common/ports.ts'
import { parseUrl } from '../../../common/text.ts'
import type { HttpConfig, SetupOffer } from './app-context.ts'

const secretCharsMin = 32
const urlAdvice = 'must be the URL of the blog, such as "https://blog.example"'

/** Binary keys stay binary: no string gives the same signatures, so converting one would invalidate links already sent. */
function readSecret(value: unknown): string | Uint8Array {
  if (value instanceof KeyObject) return value.export()
  if (value instanceof ArrayBuffer) return Buffer.from(value)
  return typeof value === 'string' || value instanceof Uint8Array ? value : ''
}

/**
 * Earlier releases served pages with almost any config, so a mistake logs a warning and selects a safe default.
 *
 * @throws TypeError if there is no URL to build links from.
 */
export function checkConfig(
  config: Partial<Record<keyof HttpConfig, unknown>> | undefined,
  log: Log,
  random: Random,
): HttpConfig {
  if (!config) throw new TypeError('createApp: config must be an object with publicUrl and secret')
  const warn = (problem: string): void => {
    log.write('warn', `createApp: config.${problem}`)
  }
  const read = <T>(
    name: keyof HttpConfig,
    schema: z.ZodType<T>,
    expected: string,
  ): T | undefined => {
    const { data, success } = schema.nullish().safeParse(config[name])
    if (!success) warn(`${name} must be ${expected}; using the default`)
    return data ?? undefined
  }

  const publicUrl = String(config.publicUrl).trim().replace(/\/+$/, '')
  const url = parseUrl(publicUrl)
  if (url === undefined) throw new TypeError(`createApp: config.publicUrl ${urlAdvice}`)
  if (!/^https?:\/\/[^\s?#@]+$/i.test(publicUrl))
    warn(`publicUrl ${urlAdvice}; links may be broken`)
  else if (parseBasePath(url) === undefined)
    warn(
      `publicUrl has an unsupported path, so only absolute links include it; the path ${basePathRule}`,
    )
  const secret = readSecret(config.secret)
  const proxies = z.coerce.number().int().min(0).or(z.literal(Infinity))
  const setup = z.custom<SetupOffer>((value) => typeof value === 'object')
  const checked: Required<HttpConfig> = {
    publicUrl,
    // The secret is only ever hashed or used as an HMAC key, which also works with bytes.
    secret:
      secret.length > 0
        ? (secret as string)
        : Buffer.from(random.bytes(secretCharsMin)).toString('hex'),
    trustProxy: read('trustProxy', proxies, 'the number of reverse proxies, such as 1') ?? 0,
    sharedCacheSeconds: read('sharedCacheSeconds', z.int().min(0), 'a whole number') ?? 0,
    sendsMail: read('sendsMail', z.boolean(), 'true or false') ?? false,
    setup: read('setup', setup, 'an object'),
  }

  const known = Object.keys(checked)
  for (const name of Object.keys(config).filter((key) => !known.includes(key)))
    warn(`${name} is ignored; the options are ${known.join(', ')}`)
  if (secret.length === 0)
    warn(
      'secret must be a random string that all servers share; generate one with: openssl rand -hex 32. Until then, signed forms and links work only in this process',
    )
  else if (secret.length < secretCharsMin)
    warn(`secret can be guessed; use at least ${secretCharsMin} random characters`)
  return checked
}
