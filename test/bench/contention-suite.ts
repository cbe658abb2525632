/** `store.contention`: the CPU time of a save while others edit the same post. The floor is the same saves in turn. */

import type * as Testing from '../../src/testing/index.ts'
import { makeText, seeded } from './blog-data.ts'
import { importBuilt } from './built.ts'
import { pairRounds } from './statistics.ts'
import type { Suite } from './suite.ts'

const name = 'store.contention'
const writers = Array.from({ length: 20 }, (_, writer) => writer)
const savesPerWriter = 3

const report = (writer: number, version: number) => `Desk ${writer} reports v${version} today.`

async function measureSave(isConcurrent: boolean, seed: number): Promise<number> {
  const { startCluster } = await importBuilt<typeof Testing>('src/testing/index')
  const cluster = await startCluster({ nodes: 1, servers: 4, seed })
  try {
    const getPosts = (writer: number) =>
      cluster.servers[writer % cluster.servers.length]!.store.posts
    const randomInt = seeded(1)
    const paragraphs = writers.map((writer) => `${report(writer, 0)} ${makeText(220, randomInt)}`)
    let post = await getPosts(0).create({
      title: 'Desks',
      status: 'published',
      body: paragraphs.join('\n\n'),
    })
    const write = async (writer: number) => {
      let base = post
      for (let version = 0; version < savesPerWriter; version++) {
        const body = base.body.replace(report(writer, version), report(writer, version + 1))
        base = await getPosts(writer).update(base, { body })
      }
      return base
    }
    const start = process.cpuUsage()
    if (isConcurrent) await Promise.all(writers.map(write))
    else for (const writer of writers) post = await write(writer)
    const { user, system } = process.cpuUsage(start)
    const { body } = (await getPosts(0).get(post.id))!
    const lost = writers.filter((writer) => !body.includes(report(writer, savesPerWriter)))
    if (lost.length > 0) throw new Error(`The post lacks the edits of writers ${lost.join(', ')}`)
    return (user + system) / 1_000 / writers.length / savesPerWriter
  } finally {
    await cluster.stop()
  }
}

export const contentionSuite: Suite = {
  names: [name],

  async run({ turn, logProgress, addResult, timedRounds }) {
    logProgress(name)
    await measureSave(true, 0)
    const measured: number[] = []
    const floors: number[] = []
    // The cost depends on how the saves interleave, so each round has its own seed.
    for (let round = 0; round < timedRounds; round++) {
      await turn()
      measured.push(await measureSave(true, round + 1))
      floors.push(await measureSave(false, round + 1))
    }
    const result = pairRounds(measured, floors)
    addResult({ name, ...result, unit: 'ms', p50: result.value, p99: Math.max(...measured) })
  },
}
