/** Validates the config that a program passes to `createApp`, so that a mistake fails at startup and not in a request. */

import { z } from 'zod'

import type { Log } from '../../kernel/ports.ts'
import { parseUrl } from '../../kernel/text.ts'
import type { HttpConfig, SetupOffer } from './app-context.ts'

const secretCharsMin = 32

function isBaseUrl(text: string): boolean {
  return /^https?:\/\/[^\s?#@]+$/i.test(text) && parseUrl(text) !== undefined
}

const configSchema = z.object(
  {
    publicUrl: z
      .custom<string>(
        (value) => typeof value === 'string' && isBaseUrl(value),
        'must be the URL of the blog, such as "https://blog.example"',
      )
      .transform((url) => url.replace(/\/+$/, '')),
    secret: z
      .string(
        'must be a random string that all servers share; generate one with: openssl rand -hex 32',
      )
      .min(1),
    trustProxy: z.coerce
      .number('must be the number of reverse proxies in front of the app, such as 0 or 1')
      .int()
      .min(0)
      .default(0),
    sharedCacheSeconds: z
      .int('must be a whole number of seconds, such as 5')
      .min(0)
      .exactOptional(),
    sendsMail: z.boolean('must be true or false').default(false),
    setup: z
      .custom<SetupOffer>((value) => typeof value === 'object', 'must be an object')
      .optional(),
  },
  'must be an object with publicUrl and secret',
)

/** Mistakes that earlier releases tolerated only log a warning. @throws TypeError naming each invalid field. */
export function checkConfig(config: Partial<HttpConfig>, log: Log): HttpConfig {
  const { data, error } = configSchema.safeParse(config)
  if (error !== undefined) {
    const problems = error.issues.map(
      ({ path, message }) => `${['config', ...path].join('.')} ${message}`,
    )
    throw new TypeError(`createApp: ${problems.join('\n')}`)
  }
  const known = Object.keys(configSchema.shape)
  for (const name of Object.keys(config).filter((key) => !known.includes(key)))
    log.write('warn', `createApp: config.${name} is ignored; the options are ${known.join(', ')}`)
  if (data.secret.length < secretCharsMin)
    log.write(
      'warn',
      `createApp: config.secret can be guessed; use at least ${secretCharsMin} random characters`,
    )
  return data
}
