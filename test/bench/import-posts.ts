/** `import.*`: runs `ringpost import` into an empty store. The baseline is LevelDB writing the same bytes. */

import { join } from 'node:path'
import { ClassicLevel } from 'classic-level'
import { cpuMs } from './machine.ts'
import { watchMemory } from './memory.ts'
import type { Context } from './suite.ts'
import { startProgram } from './program.ts'
import { median, pairRounds } from './statistics.ts'

export interface ImportOptions {
  readonly name: 'import.posts' | 'import.wordpress'
  /** The parent of the data folders. */
  readonly folder: string
  /** The path to import. */
  readonly blog: string
  readonly posts: number
}

interface ImportStats {
  readonly tookMs: number
  /** CPU time of all threads, or undefined if the OS does not report it. */
  readonly cpuMs: number | undefined
  /** Peak memory during the first half of the run. */
  readonly halfMib: number
  readonly peakMib: number
}

/** CPU time and memory are polled, because they cannot be read after the process exits. */
const pollMs = 100

/** @returns a data folder that holds the imported blog. */
export async function measureImport(context: Context, options: ImportOptions): Promise<string> {
  const { name } = options
  const isMeasured = context.wants(name)
  context.logProgress(isMeasured ? name : 'pages: importing a blog')
  const data = join(options.folder, 'data-0')
  const imports: ImportStats[] = []
  const floorMs: number[] = []
  const rounds = isMeasured ? context.rounds : 1
  for (let round = 0; round < rounds; round++) {
    await context.turn()
    imports.push(await importOnce(context, options, join(options.folder, `data-${round}`)))
    if (isMeasured) floorMs.push(await copyOnce(data, join(options.folder, `floor-${round}`)))
  }
  if (!isMeasured) return data
  for (const { halfMib, peakMib } of imports) {
    context.logProgress(
      `  peak memory: ${Math.round(halfMib)} MiB in the first half, ${Math.round(peakMib)} MiB overall`,
    )
  }
  const perPost = imports.map(({ tookMs }) => tookMs / options.posts)
  const cpus = imports.flatMap((each) => each.cpuMs ?? [])
  context.addResult({
    name,
    ...pairRounds(
      perPost.map((ms) => 1_000 / ms),
      floorMs.map((ms) => (options.posts * 1_000) / ms),
    ),
    unit: 'posts/s',
    p50: median(perPost),
    p99: Math.max(...perPost),
    cpuMicros: cpus.length === 0 ? undefined : (median(cpus) * 1_000) / options.posts,
  })
  return data
}

/** Measures the complete command, including startup. */
async function importOnce(
  { profileFolder }: Context,
  options: ImportOptions,
  data: string,
): Promise<ImportStats> {
  const beganMs = performance.now()
  const running = startProgram({
    args: ['import', options.blog, '--storage-sync', 'off'],
    env: { RINGPOST_DATA: data },
    profileFolder,
  })
  const memory = watchMemory(running.pid, pollMs)
  let cpu: number | undefined
  const poller = setInterval(() => {
    cpu = cpuMs(running.pid) ?? cpu
  }, pollMs)
  await running.done().finally(() => {
    clearInterval(poller)
    memory.stop()
  })
  const counts = `created ${options.posts}, updated 0, unchanged 0, failed 0`
  if (!running.output().includes(counts))
    throw new Error(`expected ${counts}:\n${running.output()}`)
  const samples = memory.samples()
  const peak = (chunk: typeof samples): number => Math.max(0, ...chunk.map(({ mib }) => mib))
  return {
    tookMs: performance.now() - beganMs,
    cpuMs: cpu,
    halfMib: peak(samples.slice(0, Math.ceil(samples.length / 2))),
    peakMib: peak(samples),
  }
}

const batchesPerRead = 1_000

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
    const chunk = await entries.nextv(batchesPerRead * batchSize)
    if (chunk.length === 0) break
    const beganMs = performance.now()
    for (let at = 0; at < chunk.length; at += batchSize) {
      const batch = chunk.slice(at, at + batchSize)
      await to.batch(batch.map(([key, value]) => ({ type: 'put' as const, key, value })))
    }
    tookMs += performance.now() - beganMs
  }
  await entries.close()
  await from.close()
  await to.close()
  return tookMs
}
