/** Serves the pages, admin and API of an open store. */

import { z } from 'zod'

import {
  blogUrlSchema,
  metricsTokenSchema,
  secretCharsMin,
} from '../assembly/startup/environment.ts'
import type { Blog } from '../store/blog/blog.ts'
import { createApp as createBlogApp } from '../web/http/app.tsx'
import { parseArgument } from './arguments.ts'
import type { StorePorts } from './ports.ts'
import type { App, AppOptions } from './store.ts'

const secretAdvice = `${secretCharsMin} or more random characters that all servers share; generate them with: openssl rand -hex 32`

const optionsSchema = z.object(
  {
    publicUrl: blogUrlSchema,
    // Another secret would invalidate the links in sent emails, so a short or binary one is accepted. HMACs work with bytes.
    secret: z.custom<string>(
      (value) => (typeof value === 'string' || value instanceof Uint8Array) && value.length > 0,
      `must be ${secretAdvice}`,
    ),
    trustProxy: z.int().min(0).optional(),
    sharedCacheSeconds: z.int().min(0).default(0),
    metricsToken: metricsTokenSchema.optional(),
    sendsMail: z.boolean().default(false),
  },
  'must be an object with publicUrl and secret',
)

export async function createApp(blog: Blog, ports: StorePorts, options: AppOptions): Promise<App> {
  const config = parseArgument('options', optionsSchema, options)
  if (config.secret.length < secretCharsMin)
    ports.log.write('warn', `createApp: the secret can be guessed; use ${secretAdvice}`)
  const app = createBlogApp({ ...ports, blog, config, search: await ports.startSearch() })
  await app.start()
  return { fetch: app.fetch, close: () => app.close() }
}
