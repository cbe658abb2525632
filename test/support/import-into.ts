/** Helpers that run imports without the CLI and collect their messages. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach } from 'vitest'

import { openImport } from '../../src/import-export/import/open-import.ts'
import { importAll, type ImportListener } from '../../src/import-export/import/run/import-run.ts'
import type { ImportOptions, ImportReport } from '../../src/import-export/import/run/import-run.ts'
import type { ImportSource } from '../../src/import-export/import/source/import-source.ts'
import type { Blog, PostView } from '../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from './open-blog.ts'
import { realClock } from './real-clock.ts'

/** Gives each test an empty folder and an empty blog. */
export function emptyForEach(onSetup: (root: string, blog: Blog) => void): void {
  let cleanUp = (): Promise<void> => Promise.resolve()
  beforeEach(async () => {
    const root = mkdtempSync(join(tmpdir(), 'ringpost-import-'))
    const blog = await blogOn(memoryRiak())
    cleanUp = async () => {
      await blog.stop()
      rmSync(root, { recursive: true, force: true })
    }
    onSetup(root, blog)
  })
  afterEach(() => cleanUp())
}

export function writeInto(
  root: string,
  files: Readonly<Record<string, string | Uint8Array>>,
): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), content)
  }
}

/** @param messages - collects each failure reason and the kind of each note. */
export function recordingListener(messages: string[] = []): ImportListener {
  const ignore = (): void => undefined
  return {
    read: ignore,
    found: ignore,
    failed: (origin, reason) => messages.push(`${origin}: ${reason}`),
    noted: (_origin, { kind }) => messages.push(kind),
    done: ignore,
  }
}

/** Imports everything and waits for the listings to update. */
export async function importFrom(
  source: ImportSource,
  blog: Blog,
  overrides: Partial<ImportOptions> = {},
): Promise<ImportReport> {
  try {
    const report = await importAll(source, {
      blog,
      clock: realClock(),
      listener: recordingListener(),
      ...overrides,
    })
    await blog.settle()
    return report
  } finally {
    await source.close?.()
  }
}

/**
 * Imports like `ringpost import`. @param messages - see `recordingListener`. @returns the summary line that the command
 * prints.
 */
export async function importInto(blog: Blog, path: string, messages?: string[]): Promise<string> {
  const options = { format: undefined, html: 'markdown', media: undefined } as const
  const opened = await openImport(path, options)
  const report = await opened.run({
    blog,
    clock: realClock(),
    listener: recordingListener(messages),
  })
  await opened.close()
  await blog.settle()
  return counts(report)
}

export function counts({ created, updated, unchanged, failed }: ImportReport): string {
  return `created ${created}, updated ${updated}, unchanged ${unchanged}, failed ${failed}`
}

/** Reads a public post by slug. */
export async function postAt(blog: Blog, slug: string): Promise<PostView> {
  const found = await blog.posts.bySlug(slug)
  if (found.kind !== 'post') throw new Error(`${slug} is ${found.kind}`)
  return found.post
}

/** Reads a post by slug, including drafts. */
export async function anyPostAt(blog: Blog, slug: string): Promise<PostView> {
  const found = await blog.posts.read((await blog.posts.findOwnerId({ slug })) ?? '')
  if (found === undefined) throw new Error(`there is no ${slug}`)
  return found
}
