/** Helpers that export and restore blogs through temporary folders. */

import { join } from 'node:path'
import { expect } from 'vitest'

import { isAlive } from '../../src/common/terminal/processes.ts'
import { exportTo, type ExportRequest } from '../../src/import-export/export/export-to.ts'
import type { Manifest } from '../../src/import-export/export/format.ts'
import { openExportArchive } from '../../src/import-export/import/restore/export-archive.ts'
import {
  restoreExport,
  type RestoreReport,
} from '../../src/import-export/import/restore/restore-run.ts'
import type { Clock } from '../../src/common/ports.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import type { MemoryRiakKv } from './memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak } from './open-blog.ts'
import { freshFolder } from './program.ts'
import { realClock } from './real-clock.ts'

/** Opens a blog on a new in-memory store. */
export async function newBlog(): Promise<{ readonly blog: Blog; readonly riak: MemoryRiakKv }> {
  const riak = memoryRiak()
  return { blog: await blogOn(riak), riak }
}

export interface ExportResult {
  readonly manifest: Manifest
  /** The items reported as missing. */
  readonly missing: readonly string[]
}

export async function runTestExport(
  blog: Blog,
  path: string,
  options: Partial<ExportRequest> = {},
): Promise<ExportResult> {
  const missing: string[] = []
  const manifest = await exportTo(path, {
    blog,
    clock: realClock(),
    replace: false,
    isAlive,
    layout: 'json',
    addresses: true,
    isPaced: false,
    program: '0.0.0',
    url: 'https://blog.example',
    listener: {
      found: () => undefined,
      done: () => undefined,
      missing: (item) => missing.push(item),
      kept: () => undefined,
    },
    ...options,
  })
  return { manifest, missing }
}

export interface RestoreResult {
  readonly report: RestoreReport
  /** The reported failures, as `item: reason`. */
  readonly failed: readonly string[]
}

export async function runTestRestore(
  blog: Blog,
  path: string,
  clock: Clock = realClock(),
  isDryRun = false,
): Promise<RestoreResult> {
  const archive = await openExportArchive(path)
  expect(archive, `${path} is an export`).toBeDefined()
  const failed: string[] = []
  try {
    const report = await restoreExport(archive!, {
      blog,
      clock,
      isDryRun,
      listener: {
        found: () => undefined,
        done: () => undefined,
        failed: (item, reason) => failed.push(`${item}: ${reason}`),
      },
    })
    await blog.settle()
    return { report, failed }
  } finally {
    await archive!.close()
  }
}

/** Sums the counts of all record types. */
export function sumCounts(
  report: RestoreReport,
): readonly [created: number, updated: number, unchanged: number, failed: number] {
  const all = Object.values(report.of)
  const sum = (name: keyof (typeof all)[number]): number =>
    all.reduce((total, counts) => total + counts[name], 0)
  return [sum('created'), sum('updated'), sum('unchanged'), sum('failed')]
}

/** Creates a temporary folder for exports. The caller must call `remove`. */
export function exportsFolder(): { at(name: string): string; remove(): void } {
  const { path, remove } = freshFolder('export')
  return { at: (name) => join(path, name), remove }
}
