/** `import.*`: runs `ringpost import` into an empty store. The baseline is LevelDB writing the same bytes. */

import { join } from 'node:path'
import { ClassicLevel } from 'classic-level'
import { cpuMs } from './machine.ts'
import { watchMemory } from './memory.ts'
import type { Context } from './part.ts'
import { startProgram } from './program.ts'
import { median } from './statistics.ts'

export interface ImportOf {
  readonly name: 'import.posts' | 'import.wordpress'
  /** The parent of the data folders. */
  readonly folder: string
  /** The path to import. */
  readonly blog: string
  readonly posts: number
}

interface Import {
  readonly tookMs: number
  /** CPU time of all threads, or undefined if the OS does not report it. */
  readonly cpuMs: number | undefined
  /** Peak memory during the first half of the run. */
  readonly halfMib: number
  readonly mostMib: number
}

/** CPU time and memory are polled, because they cannot be read after the process exits. */
const lookMs = 100

/** @returns a data folder that holds the imported blog. */
export async function measureImport(context: Context, of: ImportOf): Promise<string> {
  const { name } = of
  const isMeasured = context.wants(name)
  context.tell(isMeasured ? name : 'pages: importing a blog')
  const data = join(of.folder, 'data-0')
  const imports: Import[] = []
  const rounds = isMeasured ? context.rounds : 1
  for (let round = 0; round < rounds; round++) {
    await context.turn()
    imports.push(await importOnce(context, of, join(of.folder, `data-${round}`)))
  }
  if (!isMeasured) return data
  for (const { halfMib, mostMib } of imports) {
    context.tell(
      `  peak memory: ${Math.round(halfMib)} MiB in the first half, ${Math.round(mostMib)} MiB overall`,
    )
  }
  const floorMs: number[] = []
  for (let round = 0; round < rounds; round++) {
    floorMs.push(await copyOnce(data, join(of.folder, `floor-${round}`)))
  }
  const perPost = imports.map(({ tookMs }) => tookMs / of.posts)
  const cpus = imports.flatMap((each) => each.cpuMs ?? [])
  context.done({
    name,
    value: 1_000 / median(perPost),
    unit: 'posts/s',
    p50: median(perPost),
    p99: Math.max(...perPost),
    floor: (of.posts * 1_000) / median(floorMs),
    cpuMicros: cpus.length === 0 ? undefined : (median(cpus) * 1_000) / of.posts,
  })
  return data
}

/** Measures the complete command, including startup. */
async function importOnce({ profileFolder }: Context, of: ImportOf, data: string): Promise<Import> {
  const beganMs = performance.now()
  const running = startProgram({
    args: ['import', of.blog, '--storage-sync', 'off'],
    env: { RINGPOST_DATA: data },
    profileFolder,
  })
  const memory = watchMemory(running.pid, lookMs)
  let cpu: number | undefined
  const looking = setInterval(() => {
    cpu = cpuMs(running.pid) ?? cpu
  }, lookMs)
  await running.done().finally(() => {
    clearInterval(looking)
    memory.stop()
  })
  const counts = `created ${of.posts}, updated 0, unchanged 0, failed 0`
  if (!running.output().includes(counts))
    throw new Error(`expected ${counts}:\n${running.output()}`)
  const samples = memory.samples()
  const mostOf = (some: typeof samples): number => Math.max(0, ...some.map(({ mib }) => mib))
  return {
    tookMs: performance.now() - beganMs,
    cpuMs: cpu,
    halfMib: mostOf(samples.slice(0, Math.ceil(samples.length / 2))),
    mostMib: mostOf(samples),
  }
}

const readAtOnce = 1_000

/** Copies the imported data into an empty LevelDB. @returns the write time in ms. */
async function copyOnce(data: string, folder: string): Promise<number> {
  type Db = ClassicLevel<Uint8Array, Uint8Array>
  const encodings = { keyEncoding: 'view', valueEncoding: 'view' }
  const from: Db = new ClassicLevel(join(data, 'riak/dev1/leveldb'), encodings)
  const to: Db = new ClassicLevel(folder, encodings)
  await to.open()
  // One batch per object: three replicas and their index entries.
  const batchSize = 6
  let tookMs = 0
  const entries = from.iterator()
  for (;;) {
    const some = await entries.nextv(readAtOnce * batchSize)
    if (some.length === 0) break
    const beganMs = performance.now()
    for (let at = 0; at < some.length; at += batchSize) {
      const batch = some.slice(at, at + batchSize)
      await to.batch(batch.map(([key, value]) => ({ type: 'put' as const, key, value })))
    }
    tookMs += performance.now() - beganMs
  }
  await entries.close()
  await from.close()
  await to.close()
  return tookMs
}
