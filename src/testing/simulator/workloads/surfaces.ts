/** Everything that an anonymous reader can request. At the end, each server must show what one without caches shows. */

import { z } from 'zod'

import { limits } from '../../../common/limits.ts'
import { commentsSchema, createPost, listingSchema, savePostRequest } from '../clients/api.ts'
import { Client } from '../clients/client.ts'
import type { Observer } from '../clients/observer.ts'
import type { World } from '../world/world.ts'
import { defineWorkload, type Workload } from './workload.ts'

const weights = { browse: 4, addPage: 1, unlistPage: 1 }
const derivationMs = 3_000
const indexingMs = 3_000
const settlingMs = limits.unsettledMs + 2 * limits.ringPollMs

const pathsBySurface = {
  page: [
    '/',
    '/tags',
    '/tags/t0',
    '/archive',
    '/posts/post-0',
    '/posts/discussed',
    '/pages/colophon',
  ],
  feed: ['/feed.atom', '/feed.rss', '/feed.json', '/tags/t1/feed.atom'],
  sitemap: ['/sitemap.xml', '/sitemap-site.xml', '/sitemap-2026.xml'],
  'search result': ['/api/search?q=Paragraph&limit=100'],
  'API response': [
    '/api/tags',
    '/api/posts?kind=page&view=summary',
    '/api/posts?tag=t0&order=oldest&limit=100&fields=title,url,excerpt,commentCount',
  ],
}
const allPaths = Object.values(pathsBySurface).flat()

const searchStateSchema = z.object({ isWhole: z.boolean() })

/** @param waitForIndex - for a server that may still be building its search index. */
async function readSurface(
  observer: Observer,
  path: string,
  waitForIndex?: () => Promise<void>,
): Promise<string> {
  const response = await observer.find(path)
  if (response === undefined) return 'absent'
  // The comment form's ticket depends on the time of rendering.
  if (!path.startsWith('/api/search'))
    return response.text.replace(/ticket(?:=|" value=")[^"]*/g, '')
  if (waitForIndex !== undefined && !response.parse(searchStateSchema).isWhole) {
    await waitForIndex()
    return readSurface(observer, path)
  }
  // Ranks depend on deleted documents that an index has not compacted yet.
  const results = response.parse(listingSchema).map(({ slug, title }) => `${slug} ${title}`)
  return results.sort().join('\n')
}

export const surfaces: Workload<World> = defineWorkload(
  weights,
  async ({ client, token, world }) => {
    const pages = [await createPost(client, token, 'colophon', { kind: 'page', body: 'A page.' })]
    for (const server of world.servers)
      for (const path of allPaths) await new Client(server, client.report).get(path)

    async function readWithoutCaches(observer: Observer): Promise<ReadonlyMap<string, string>> {
      const server = await world.startFreshServer()
      // A server that starts cannot tell the age of a failure that a fast clock has dated, so it is unsettled at first.
      if (observer.isSettled && world.hasClockJumped) await world.scheduler.sleep(settlingMs)
      const fresh = observer.through(server)
      const waitForIndex = () => world.scheduler.sleep(indexingMs)
      try {
        const views = new Map<string, string>()
        for (const path of allPaths) views.set(path, await readSurface(fresh, path, waitForIndex))
        return views
      } finally {
        server.host.crash()
      }
    }

    /** By the report of a round of checks, whose observers share one fresh server. */
    const expectations = new WeakMap<object, Promise<ReadonlyMap<string, string>>>()

    return {
      operations: {
        async browse(actor) {
          for (const path of actor.choose.some(allPaths)) await actor.get(path)
        },
        async addPage(actor) {
          pages.push(await createPost(actor, token, actor.word, { kind: 'page', body: 'A page.' }))
        },
        async unlistPage(actor) {
          const request = savePostRequest('PATCH', token, actor.choose.one(pages), {
            unlisted: true,
          })
          await actor.sendUntracked(request, { what: 'a save by PATCH' })
        },
      },
      async check(observer) {
        const expected = await expectations.getOrInsertComputed(observer.report, () =>
          readWithoutCaches(observer),
        )
        for (const [surface, paths] of Object.entries(pathsBySurface)) {
          for (const path of paths) {
            observer.requireEqual(
              `every ${surface} equals that of a fresh server`,
              path,
              await readSurface(observer, path),
              expected.get(path) ?? '',
            )
          }
        }
      },
      // Repair hides a derived write that is lost, so this reads before the next sweep.
      async finish(observer) {
        const writers = world.servers.map((server) => observer.through(server))
        const fields = { slug: 'simultaneous', tags: ['simultaneous'] }
        const { id } = await createPost(observer, token, 'simultaneous-first', {
          tags: fields.tags,
        })
        const path = `/api/posts/${id}/comments`
        const writes = writers.flatMap((writer) => [
          createPost(writer, token, `simultaneous-${writer.server.name}`, fields),
          writer.request({
            to: `POST ${path}`,
            headers: token,
            json: { author: 'Author', body: writer.server.name },
          }),
        ])
        await Promise.all(writes)
        await world.scheduler.sleep(derivationMs)
        const listed = (await observer.get('/api/tags/simultaneous')).parse(listingSchema)
        const counts = {
          'simultaneous posts are listed': listed.length - 1,
          'simultaneous posts get different slugs':
            new Set(listed.map(({ slug }) => slug)).size - 1,
          'simultaneous comments are listed': (await observer.get(path)).parse(commentsSchema)
            .length,
        }
        for (const [rule, count] of Object.entries(counts))
          observer.requireEqual(rule, 'their number', String(count), String(writers.length))
      },
    }
  },
)
