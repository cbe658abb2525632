/**
 * Imports thousands of posts into an on-disk embedded store. Requests per post and heap usage must not grow with the
 * number of posts.
 */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { blogTenant } from '../../src/assembly/store/tenant.ts'
import { startEmbeddedNode, type RunningNode } from '../../src/embedded/commands/embedded-node.ts'
import { systemMachine } from '../../src/assembly/startup/machine.ts'
import { importAll } from '../../src/import-export/import/run/import-run.ts'
import { connectRiak } from '../../src/riak/client/connect-riak.ts'
import { interceptRiak } from '../support/intercept-riak.ts'
import { wordpressExport } from '../support/large-blog.ts'
import { blogOn } from '../support/open-blog.ts'
import { openWxr } from '../../src/import-export/import/wordpress/wxr-source.ts'
import { isFullRun, rounds } from '../support/rounds.ts'

const posts = rounds(600, 2_400)
/** Posts between samples. Caches fill up before the first sample. */
const sampleInterval = 600

/** Returns the heap usage in bytes after garbage collection. */
function heapInUse(): number {
  setFlagsFromString('--expose-gc')
  ;(runInNewContext('gc') as () => void)()
  return process.memoryUsage().heapUsed
}

describe(`an import of ${posts} posts with three comments each`, () => {
  const folder = mkdtempSync(join(tmpdir(), 'ringpost-size-'))
  const machine = systemMachine('error')
  const { clock, random, log } = machine
  let node: RunningNode | undefined
  const samples: { readonly requests: number; readonly heapMB: number }[] = []

  beforeAll(async () => {
    const file = join(folder, 'export.xml')
    writeFileSync(file, [...wordpressExport({ posts, comments: 3 * posts })].join(''))
    node = await startEmbeddedNode({
      tenant: blogTenant,
      machine,
      dataFolder: folder,
      pbPort: 0,
      isOpen: true,
      sync: false,
      javascript: false,
      lifetime: 'command',
      program: 'a test',
    })
    const riak = await connectRiak({
      nodes: [`${node.pb.host}:${node.pb.port}`],
      clock,
      random,
      log,
      isInProcess: true,
    })
    let requests = 0
    const count = (): void => {
      requests += 1
    }
    const blog = await blogOn(
      interceptRiak(riak, {
        beforeGet: count,
        beforePut: count,
        // Long timeouts avoid retries on a busy machine.
        get: (_next, at, options) => riak.get(at, { ...options, timeoutMs: 60_000 }),
        put: (_next, at, content, options) =>
          riak.put(at, content, { ...options, timeoutMs: 60_000 }),
      }),
    )
    let importedCount = 0
    const noop = (): undefined => undefined
    const report = await importAll(await openWxr(file, { html: 'markdown', media: undefined }), {
      blog,
      clock,
      listener: {
        read: noop,
        found: noop,
        failed: noop,
        noted: noop,
        done: () => {
          importedCount += 1
          if (importedCount % sampleInterval === 0)
            samples.push({ requests, heapMB: heapInUse() / 1_048_576 })
        },
      },
    })
    expect(report).toMatchObject({ created: posts, failed: 0, commentsCreated: 3 * posts })
    await blog.stop()
    await riak.stop()
    console.log(
      samples.map((sample) => `${sample.requests} requests, ${sample.heapMB.toFixed(1)} MiB`),
    )
  }, 600_000)
  afterAll(async () => {
    await node?.stop()
    rmSync(folder, { recursive: true })
  })

  test('needs fewer than 13 Riak requests per post throughout', () => {
    const costs = samples.map(
      ({ requests }, index) => (requests - (samples[index - 1]?.requests ?? 0)) / sampleInterval,
    )
    expect(Math.max(...costs), costs.join(' ')).toBeLessThan(13)
  })

  // A smaller import does not fill the caches.
  test.runIf(isFullRun)('grows the heap by less than 12 MiB during the second half', () => {
    const [half, all] = [samples[1]!, samples[3]!]
    expect(all.heapMB - half.heapMB).toBeLessThan(12)
  })
})
