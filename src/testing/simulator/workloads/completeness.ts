/** Lists and exports records that no step changes. A result that omits one must not claim to be complete. */

import { z } from 'zod'

import { ignoreStoreError } from '../../../common/errors.ts'
import { findIncompleteNodes } from '../../../store/blog/actions/data-loss.ts'
import type { Blog } from '../../../store/blog/blog.ts'
import type { Actor } from '../clients/actor.ts'
import type { Client } from '../clients/client.ts'
import { administrator, defineWorkload, type Workload } from './workload.ts'

/** Servers write their disk canaries within a minute of a change, and record them a minute later. */
const canaryDelayMs = 140_000

const createNames = (type: string): readonly string[] =>
  Array.from({ length: 10 }, (_, index) => `unchanged-${type}-${index}`)

const drafts = createNames('draft')
const subscribers = createNames('subscriber')
const tokens = createNames('token')

const lists = [
  { path: '/api/posts?status=draft&limit=100', names: drafts },
  { path: '/api/subscribers?state=weekly&limit=100', names: subscribers },
  { path: '/api/tokens', names: tokens },
]

const pageSchema = z.object({
  incomplete: z.boolean().default(false),
  unread: z.array(z.string()).default([]),
  next: z.string().nullable().default(null),
})

async function createRecords(blog: Blog): Promise<void> {
  for (const title of drafts)
    await blog.posts.create({ title, status: 'draft' }, { by: administrator })
  for (const name of tokens) await blog.tokens.create({ name, scope: 'read' })
  for (const name of subscribers)
    await blog.subscribers.importOne({
      email: `${name}@example.org`,
      state: 'weekly',
      createdMs: undefined,
    })
}

/** @returns undefined unless the export has no gap, no node has lost data, and the cluster was settled throughout. */
async function readCompleteExport(blog: Blog): Promise<string | undefined> {
  if (await findIncompleteNodes(blog)) return undefined
  let text = ''
  for await (const step of blog.backups.walk({ addresses: true })) {
    if (step.kind === 'gap' || !blog.ring.state().isSettled) return undefined
    if (step.kind === 'copy') text += step.copy.json
  }
  return (await findIncompleteNodes(blog)) ? undefined : text
}

function requireAll(
  { report, server }: Client,
  source: string,
  text: string,
  names: readonly string[],
): void {
  const missing = names.filter((name) => !text.includes(name))
  report.require(
    missing.length === 0,
    'not-found',
    'a complete list or export omits nothing',
    `${source} on ${server.name} claims to be complete, but omits ${missing.join(', ')}.`,
  )
}

const isDetected = ({ world }: Actor): boolean =>
  world.scheduler.nowMs - world.disruptedAtMs >= world.failureDetectionMs

export const completeness: Workload = defineWorkload(
  { read: 1 },
  async ({ world, client, token }) => {
    await client.store(createRecords)
    await world.scheduler.sleep(canaryDelayMs)

    return {
      operations: {
        async read(actor) {
          for (const { path, names } of lists) {
            const response = await actor.get(path, token)
            if (!response.isSuccess) continue
            const { incomplete, unread, next } = response.parse(pageSchema)
            if (!incomplete && unread.length === 0 && next === null && isDetected(actor))
              requireAll(actor, path, response.text, names)
          }
          const exported = await actor.store(readCompleteExport).catch(ignoreStoreError)
          actor.trace(
            `${actor.server.name} the export is ${exported === undefined ? 'incomplete' : 'complete'}`,
          )
          if (exported !== undefined && isDetected(actor))
            requireAll(actor, 'An export', exported, [...drafts, ...subscribers])
        },
      },
      async check(observer) {
        const exported = await observer.store(readCompleteExport)
        observer.report.require(
          exported !== undefined,
          'convergence',
          'an export is complete after the repair',
          `The export on ${observer.server.name} is incomplete.`,
        )
        if (exported !== undefined)
          requireAll(observer, 'An export', exported, [...drafts, ...subscribers])
      },
    }
  },
)
