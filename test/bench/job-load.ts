/**
 * Worker that runs the tag job as the product does, with the built client: it pages through `$bucket` 1,000 keys at a
 * time, runs `map_tags` and parses the rows.
 */

import { jobKey, jobPost, jobPostCount, tagsPerPost } from './job-posts.ts'
import { importBuilt } from './built.ts'
import { connectBuilt } from './connect-built.ts'
import type * as jobModule from '../../mapreduce/job.ts'
import type { JobLanguage } from '../../mapreduce/job.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import type * as pagesModule from '../../src/riak/index-pages.ts'
import { exposeToParent } from './worker.ts'

export interface JobTimes {
  readonly ms: number
  /** The time of each page, ms. */
  readonly pages: readonly number[]
}

export type JobLoad = {
  fill: (at: { readonly address: string }) => Promise<void>
  run: (of: { readonly language: JobLanguage }) => Promise<JobTimes>
  close: (none: object) => Promise<void>
}

const of = { type: 'posts', bucket: 'bench' }
let riak: RiakKv | undefined

function requireClient(): RiakKv {
  if (riak === undefined) throw new Error('the client is not connected')
  return riak
}

exposeToParent({
  async fill({ address }) {
    riak = await connectBuilt(address)
    let next = 0
    const fillSome = async (): Promise<void> => {
      for (let n = next++; n < jobPostCount; n = next++) {
        const content = { value: jobPost(n), contentType: 'application/json' }
        await requireClient().put({ ...of, key: jobKey(n) }, content)
      }
    }
    await Promise.all(Array.from({ length: 32 }, fillSome))
  },

  async run({ language }) {
    const { jobInputs, jobPhases, parsePostRows } =
      await importBuilt<typeof jobModule>('mapreduce/job')
    const { pageKeys } = await importBuilt<typeof pagesModule>('src/riak/index-pages')
    const query = jobPhases(language, 'map_tags', of)
    const pages: number[] = []
    const beganMs = performance.now()
    let rowCount = 0
    let pageBeganMs = beganMs
    for await (const keys of pageKeys(requireClient(), of)) {
      const results = await requireClient().mapReduce({ inputs: jobInputs(of, keys), query })
      const { rows, unresolved, unknown } = parsePostRows(results)
      if (unresolved.length + unknown.length > 0)
        throw new Error('the job returned unresolved or unknown rows')
      rowCount += rows.length
      const now = performance.now()
      pages.push(now - pageBeganMs)
      pageBeganMs = now
    }
    const ms = performance.now() - beganMs
    if (rowCount !== jobPostCount * tagsPerPost) throw new Error(`${rowCount} rows`)
    return { ms, pages }
  },

  async close() {
    await riak?.stop()
  },
} satisfies JobLoad)
