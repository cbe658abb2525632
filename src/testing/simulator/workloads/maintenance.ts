/** Index rebuilds, exports and imports of older exports. Its checks compare every index with the posts themselves. */

import { z } from 'zod'

import { jobTypes } from '../../../../buckets/indexes/jobs.ts'
import { isSettings } from '../../../store/blog/backup-operations.ts'
import type { Blog, ExportRecord } from '../../../store/blog/blog.ts'
import { createPost, listingSchema, postSchema, type Post, type PostEntry } from '../clients/api.ts'
import type { HeaderMap } from '../clients/client.ts'
import type { Observer } from '../clients/observer.ts'
import { Write } from '../model/history.ts'
import { mergeClocks } from '../world/causality.ts'
import { defineWorkload, type Workload } from './workload.ts'

const weights = { rebuildIndexes: 1, startIndexJob: 1, export: 1, importExport: 1, readHomePage: 2 }
const tags = ['t0', 't1', 't2']

const postsSchema = z.object({
  posts: z.array(
    postSchema.and(z.object({ kind: z.string(), publishedAt: z.string().nullable() })),
  ),
})
const tagsSchema = z.object({ tags: z.array(z.object({ tag: z.string(), count: z.number() })) })

const describeEntries = (entries: readonly PostEntry[]): string =>
  entries
    .map((entry) => `${entry.slug} ${entry.title} ${entry.tags.join()}`)
    .sort()
    .join('\n')

async function exportBlog({ backups }: Blog): Promise<readonly ExportRecord[]> {
  const exported: ExportRecord[] = []
  for await (const step of backups.walk({ addresses: true })) {
    if (step.kind === 'copy' && step.copy.type !== 'media') exported.push(step.copy)
  }
  return exported
}

async function checkIndexes(observer: Observer, token: HeaderMap): Promise<void> {
  const published = await observer.get('/api/posts?status=published&limit=100', token)
  const publicPosts = published
    .parse(postsSchema)
    .posts.filter(({ unlisted, kind }) => !unlisted && kind === 'post')
  // These get a rule of their own, so that they do not hide other differences.
  const postdated = publicPosts.filter(
    ({ publishedAt }) => Date.parse(publishedAt ?? '') > (observer.server.wallClockMs ?? Infinity),
  )
  for (const { id } of postdated)
    observer.report.require(
      false,
      'convergence',
      'no public post is dated in the future',
      `The public post ${id} is dated in the future.`,
    )
  const listed = publicPosts.filter((post) => !postdated.includes(post))
  const compare = async (rule: string, path: string, expected: readonly Post[]): Promise<void> => {
    const entries = (await observer.find(`${path}&limit=100`))?.parse(listingSchema) ?? []
    observer.requireEqual(rule, path, describeEntries(entries), describeEntries(expected))
  }
  await compare('the main listing matches the posts', '/api/posts?view=summary', listed)
  const searchable = listed.filter(({ body }) => body.includes('Paragraph'))
  await compare('search results match the posts', '/api/search?q=Paragraph', searchable)
  const counts = (await observer.find('/api/tags'))?.parse(tagsSchema).tags ?? []
  for (const tag of tags) {
    const tagged = listed.filter((post) => post.tags.includes(tag))
    await compare('a tag listing matches the posts', `/api/tags/${tag}?view=summary`, tagged)
    const found = tagged.filter((post) => searchable.includes(post))
    await compare('search results match the posts', `/api/search?q=Paragraph&tag=${tag}`, found)
    const count = counts.find((each) => each.tag === tag)?.count ?? 0
    observer.requireEqual(
      'a tag count matches the posts',
      tag,
      String(count),
      String(tagged.length),
    )
  }
}

export async function checkHomePage(observer: Observer): Promise<void> {
  const page = (await observer.find('/'))?.text ?? ''
  observer.requireSameEverywhere('page', '/', page.replace(/<[^>]*>/g, ''))
}

export async function verifyIndexes(observer: Observer): Promise<void> {
  const differences = await observer.store(({ jobs }) => jobs.verify())
  const found = differences.map(
    ({ kind, object, id, detail }) => `${kind} ${object} ${id} ${detail}`,
  )
  observer.report.require(
    found.length === 0,
    'convergence',
    'index verify finds nothing',
    `The indexes differ from the posts and comments: ${found.join('; ')}`,
  )
}

async function checkIndexJob(observer: Observer): Promise<void> {
  const job = await observer.store(({ backgroundJobs }) => backgroundJobs.latest())
  observer.requireSameEverywhere('index job', 'latest', job?.id ?? 'none')
}

export const maintenance: Workload = defineWorkload(weights, async ({ client, token }) => {
  // Without any tag there is no tag catalog, and `verify` cannot finish until the cluster is settled.
  await createPost(client, token, 'tagged', { tags, publishedAt: '2020-01-01T00:00:00Z' })
  const exports = [{ objects: await client.store(exportBlog), clock: client.server.causalClock }]
  let hasStartedJob = false

  return {
    operations: {
      rebuildIndexes: (actor) =>
        actor.execute(new Write(actor.label), ({ jobs }) => jobs.rebuild()),
      async startIndexJob(actor) {
        const type = actor.choose.one(jobTypes)
        if (
          await actor.call(new Write(actor.label), ({ backgroundJobs }) =>
            backgroundJobs.start(type),
          )
        )
          hasStartedJob = true
      },
      async export(actor) {
        const write = new Write(actor.label)
        const objects = await actor.call(write, exportBlog)
        if (objects) exports.push({ objects, clock: write.serverClock })
      },
      importExport(actor) {
        const { objects, clock } = actor.choose.one(exports)
        // The file carries writes across a partition.
        for (const server of actor.world.servers)
          server.causalClock = mergeClocks(server.causalClock, clock)
        return actor.execute(new Write(actor.label), async ({ backups }) => {
          for (const copy of objects)
            await backups.restore(
              isSettings(copy) ? (await backups.planSettings(copy)).record : copy,
            )
          await backups.noteRestored()
        })
      },
      async readHomePage(actor) {
        actor.trace(`${actor.server.name} ${String(await actor.get('/'))}`)
      },
    },
    async check(observer) {
      await checkIndexes(observer, token)
      await checkHomePage(observer)
      if (hasStartedJob) await checkIndexJob(observer)
      if (observer.server === client.server) await verifyIndexes(observer)
    },
  }
})
