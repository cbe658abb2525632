/** Opens blogs on the in-memory backend. Two blogs on one `RiakKv` act as two servers on one cluster. */

import { expect } from 'vitest'
import { ringpostModule, ringpostModuleName } from '../../mapreduce/ringpost-mapreduce.ts'
import type { Clock, CheckPasswordStrength, Log, Passwords } from '../../src/common/ports.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { MemoryRiakKv } from './memory-riak/memory-riak-kv.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import { openBlog, type BlogOptions } from '../../src/store/open-blog.ts'
import { cheapPasswords } from '../../src/testing/simulator/world/cheap-passwords.ts'
import { patientClock } from './patient-clock.ts'
import { realClock } from './real-clock.ts'

export interface LogLine {
  readonly level: string
  readonly event: string
  readonly fields: Readonly<Record<string, unknown>>
}

export function recordingLog(): Log & { readonly lines: readonly LogLine[] } {
  const lines: LogLine[] = []
  return {
    lines,
    write: (level, event, fields = {}) => {
      lines.push({ level, event, fields })
    },
  }
}

export const blogModules = new Map([[ringpostModuleName, ringpostModule]])

/** @param modules - `none` simulates a cluster that cannot run our jobs, so the store reads every source object. */
export function memoryRiak(
  clock: Clock = realClock(),
  seed = 1,
  modules: 'registered' | 'none' = 'registered',
): MemoryRiakKv {
  return new MemoryRiakKv({
    clock,
    random: seededRandom(seed),
    modules: modules === 'none' ? new Map() : blogModules,
  })
}

/** A separate cluster, such as that of a data centre. */
export function namedRiak(name: string): MemoryRiakKv {
  return new MemoryRiakKv({ clock: realClock(), name, modules: blogModules })
}

/** Counts blogs per test file, so that each gets a distinct seed that does not depend on earlier files. */
const opened = { file: '', count: 0 }

function nextSeed(): number {
  const file = expect.getState().testPath ?? ''
  opened.count = file === opened.file ? opened.count + 1 : 1
  opened.file = file
  return 1_000 + opened.count
}

/** Used by `stop-blogs.ts`. The references are weak because some tests measure memory. */
export const openedBlogs: WeakRef<Blog>[] = []

export async function blogOn(
  riak: RiakKv,
  options: {
    readonly clock?: Clock
    readonly seed?: number
    readonly log?: Log
    readonly site?: string
    readonly centre?: string
    readonly url?: string
    readonly isSingleNode?: boolean
    readonly isAlone?: boolean
    readonly passwords?: Passwords
    readonly eraseFromSearch?: BlogOptions['eraseFromSearch']
    readonly storeFiles?: BlogOptions['storeFiles']
    readonly isHandoffPending?: BlogOptions['isHandoffPending']
    /** Off by default, because the real check takes a second to load. */
    readonly checkPasswordStrength?: CheckPasswordStrength
  } = {},
): Promise<Blog> {
  const blog = await openBlog({
    riak,
    clock: options.clock ?? patientClock(),
    random: seededRandom(options.seed ?? nextSeed()),
    log: options.log ?? recordingLog(),
    passwords: options.passwords ?? cheapPasswords(),
    ...(options.checkPasswordStrength === undefined
      ? {}
      : { checkPasswordStrength: options.checkPasswordStrength }),
    site: options.site ?? 'blog',
    centre: options.centre,
    ...(options.url === undefined ? {} : { url: options.url }),
    eraseFromSearch: options.eraseFromSearch,
    storeFiles: options.storeFiles,
    isHandoffPending: options.isHandoffPending,
    isSingleNode: options.isSingleNode ?? true,
    isAlone: options.isAlone ?? false,
  })
  openedBlogs.push(new WeakRef(blog))
  return blog
}
