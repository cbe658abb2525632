/**
 * Once every check has passed, an operator restores a checkpoint of every node's disk, which may date from during the faults.
 * Feed clients, caches and indexes must then match the restored store, and subscribers must not get old posts again.
 */

import { z } from 'zod'

import { createPost, createPostRequest } from '../clients/api.ts'
import type { Checkpoint } from '../world/riak-cluster.ts'
import type { World } from '../world/world.ts'
import { administrator, defineWorkload, type Workload } from './workload.ts'

const subscriber = 'restore-subscriber@example.org'
const oldTitle = 'before-checkpoint'
const lostTitle = 'after-checkpoint'
const newTitle = 'after-restore'
const postsMax = 4
const deliveryMsMax = 180_000
const dayMs = 86_400_000
/** For this long after a delivery, restoring a checkpoint from before it may repeat the email (docs/subscribers.md). */
const duplicateWindowMs = 5 * dayMs

const procedures = {
  checkpoint: 'the servers start with empty data folders, after a cache reset',
  reset: 'the servers keep running, and an operator resets their caches',
  restart: 'the servers restart with their data folders, after a cache reset',
  detect: 'the servers keep running, and must detect the restore',
}

interface RestorePlan {
  readonly checkpoint: Checkpoint
  readonly procedure: keyof typeof procedures
  /** How long after the run the restore happens. */
  readonly delayMs: number
}

async function performRestore(world: World, { checkpoint, procedure }: RestorePlan): Promise<void> {
  const stopsServers = procedure === 'checkpoint' || procedure === 'restart'
  for (const server of stopsServers ? world.servers : []) {
    server.host.crash()
    if (procedure === 'checkpoint') server.deleteFiles()
  }
  await world.cluster.restore(checkpoint)
  await world.scheduler.sleep(world.failureDetectionMs)
  if (procedure !== 'detect') {
    const command = await world.startFreshServer()
    await command.store(({ localState }) => localState.reset())
    command.host.crash()
  }
  await world.recover()
}

export const restore: Workload<World> = defineWorkload(
  { checkpoint: 1, publish: 2 },
  async ({ client, token, world }) => {
    const { cluster, scheduler, services } = world
    const findEmails = (title: string) => services.findEmails(subscriber, title)
    await client.store(async (blog) => {
      await blog.subscribers.importOne({ email: subscriber, state: 'each', createdMs: undefined })
      await blog.newsletter.setEnabled(true, administrator)
    })
    // Every checkpoint contains this position, so only a new epoch can expire the cursor.
    const cursor = (await client.get('/api/changes')).parse(z.object({ next: z.string() })).next
    await createPost(client, token, oldTitle)
    const beforeDelivery = await cluster.checkpoint()
    const deadlineMs = scheduler.nowMs + deliveryMsMax
    while (findEmails(oldTitle).length === 0 && scheduler.nowMs < deadlineMs)
      await scheduler.sleep(1_000)
    const isDelivered = findEmails(oldTitle).length > 0
    client.report.require(
      isDelivered,
      'side-effects',
      'a healthy cluster emails a post',
      `The post "${oldTitle}" was not emailed.`,
    )
    // The delivery is recorded after the mail server has responded.
    await scheduler.sleep(5_000)
    let plan: RestorePlan = {
      checkpoint: await cluster.checkpoint(),
      procedure: 'checkpoint',
      delayMs: 0,
    }
    const titles = [oldTitle]
    let checkpointSteps = 0

    return {
      operations: {
        async checkpoint({ choose, trace }) {
          // Reservoir sampling: each step is equally likely to be the one that is restored, and few copy the disks.
          if (!choose.oneIn(++checkpointSteps)) return
          const procedure = choose.one(['checkpoint', 'reset', 'restart', 'detect'] as const)
          const delayMs = choose.one([0, duplicateWindowMs + dayMs])
          const isEarly = choose.oneIn(3)
          const checkpoint = isEarly ? beforeDelivery : await cluster.checkpoint()
          plan = { checkpoint, procedure, delayMs }
          trace(isEarly ? 'selects the checkpoint from the setup' : 'copies the disk of every node')
        },
        async publish(actor) {
          if (titles.length >= postsMax) return
          titles.push(actor.word)
          await actor.sendUntracked(createPostRequest(token, actor.word, {}))
        },
      },
      // Feed clients and caches pick this post up during the checks, so the restore always loses something that they have.
      async reconnect() {
        await createPost(client, token, lostTitle)
      },

      async restore(trace) {
        const { checkpoint, procedure, delayMs } = plan
        trace(`a checkpoint is restored ${delayMs / dayMs} days later: ${procedures[procedure]}`)
        const restoredAtMs = scheduler.nowMs
        scheduler.epochMs += delayMs
        await performRestore(world, plan)
        const oldTitles = delayMs > 0 ? titles : checkpoint === beforeDelivery ? [] : [oldTitle]

        return {
          async reconnect() {
            await client.store(({ newsletter }) => newsletter.setEnabled(true, administrator))
            await createPost(client, token, newTitle)
          },
          async check(observer) {
            const { report } = observer
            const isLost = (await observer.find(`/posts/${lostTitle}`)) === undefined
            report.require(
              isLost,
              'convergence',
              'a post that the store has lost is gone',
              `The post "${lostTitle}" is still served, although the restore removed it.`,
            )
            const { status } = await observer.get(`/api/changes?since=${cursor}`)
            observer.requireEqual('an older feed cursor expires', 'status', `${status}`, '410')
            // This also shows that the newsletter has run, without which the next rule would hold trivially.
            const isSent = findEmails(newTitle).length > 0
            report.require(
              isSent,
              'side-effects',
              'a new post is emailed',
              `The post "${newTitle}" was not emailed.`,
            )
            for (const title of oldTitles) {
              const times = findEmails(title).map(({ atMs }) => atMs)
              const isRepeated =
                times.some((ms) => ms <= restoredAtMs) && times.some((ms) => ms > restoredAtMs)
              report.require(
                !isRepeated,
                'uniqueness',
                'no old post is emailed again',
                `The post "${title}" was emailed again.`,
              )
            }
          },
        }
      },
    }
  },
)
