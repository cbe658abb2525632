/** The library's authors, profiles and redirects. */

import { z } from 'zod'

import { joinVersions, toVersion } from '../../buckets/displayed-version.ts'
import { tagKey, toAuthorKey } from '../../buckets/names.ts'
import { systemActors } from '../common/blog/reserved-names.ts'
import type { Clock } from '../common/ports.ts'
import { renameAuthor } from '../store/blog/actions/rename-author.ts'
import type { Blog } from '../store/blog/blog.ts'
import { parseArgument, parseWriteOptions } from './arguments.ts'
import type { ProfileName, Redirect, SiteStore } from './store.ts'

const nameShape = z.string().regex(/^(?:author|tag)\//, 'must start with author/ or tag/')
const profileShape = z
  .object({
    description: z.string(),
    image: z.string(),
    links: z.array(z.object({ name: z.string(), url: z.string() })),
    account: z.string(),
    version: z.string(),
  })
  .partial()
const redirectShape = z.object({
  from: z.string(),
  to: z.string(),
  status: z.literal([301, 302]).default(301),
  version: z.string().optional(),
})

const parseWriter = (options: unknown): string =>
  parseWriteOptions(options).by ?? systemActors.operator

function parseName(argument: unknown): ProfileName {
  const name = parseArgument('name', nameShape, argument)
  const key = name.slice(name.indexOf('/') + 1)
  return name.startsWith('tag/') ? `tag/${tagKey(key)}` : `author/${toAuthorKey(key)}`
}

export const createAuthorMethods = (blog: Blog, clock: Clock): SiteStore['authors'] => ({
  async list() {
    const { authors, isIncomplete } = await blog.listings.authors()
    return { authors, incomplete: isIncomplete }
  },
  async rename(slug, name, options) {
    const author = toAuthorKey(parseArgument('slug', z.string(), slug))
    const by = parseWriter(options)
    const total = { changed: 0, failed: 0 }
    for (let cursor: string | undefined; ;) {
      const result = await renameAuthor({ blog, clock }, { author, by, cursor }, name)
      total.changed += result.changed
      total.failed += result.failed
      cursor = result.cursor
      if (cursor === undefined) return { slug: result.slug, ...total }
    }
  },
})

export function createProfileMethods({ profiles }: Blog): SiteStore['profiles'] {
  const read = (name: ProfileName) => ({ ...profiles.get(name), version: profiles.version(name) })
  return {
    async get(name) {
      await profiles.load(true)
      return read(parseName(name))
    },
    async update(name, change, options) {
      const { version: seen } = parseArgument('change', profileShape, change)
      await profiles.change([[parseName(name), change]], { by: parseWriter(options), seen })
      return read(parseName(name))
    },
  }
}

export const createRedirectMethods = ({ redirects }: Blog): SiteStore['redirects'] => ({
  async list() {
    const rules = await redirects.list()
    const removals = redirects.version()
    const withVersion = (rule: Redirect) => ({
      ...rule,
      version: joinVersions([removals, toVersion([rule])]),
    })
    return { redirects: rules.map(withVersion) }
  },
  async set(redirect, options) {
    const { version: seen, ...rule } = parseArgument('redirect', redirectShape, redirect)
    await redirects.set([rule], { by: parseWriter(options), seen })
  },
  async remove(from, options) {
    await redirects.remove(parseArgument('from', z.string(), from), parseWriter(options))
  },
})
