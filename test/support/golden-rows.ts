/**
 * Runs the MapReduce golden table on a cluster. Stores its objects byte for byte, including siblings and corrupt
 * values, and queries them in each supported language.
 *
 * Each case has its own key, and each job covers one bucket type. Results must match the reference implementation,
 * which is checked against the table elsewhere.
 */

import { isUtf8 as isUtf8Bytes } from 'node:buffer'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { jobInputs, jobPhases, type JobLanguage } from '../../mapreduce/job.ts'
import { ringpostModule, type MappedObject } from '../../mapreduce/ringpost-mapreduce.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import { mapCases, mapNames } from './mapreduce-cases.ts'
import type { JsonValue } from '../../src/common/encoding/json.ts'

export const goldenCases: number = mapCases.length

/** Describes the cases that cannot be stored exactly as written. */
export function describeAlteredCases(): readonly string[] {
  return mapCases.flatMap(({ name, object }) => {
    const hasTombstoneValue = object.values?.some(
      (each) => each.isTombstone && each.value.length > 0,
    )
    return hasTombstoneValue === true
      ? [`"${name}" is stored without its value, because Riak tombstones have none`]
      : []
  })
}

export interface GoldenCluster {
  readonly riak: RiakKv
  close(): Promise<void>
}

/**
 * @param open - opens a cluster with our bucket types and, for `erlang`, our module.
 * @param languages - the job languages that the cluster supports.
 * @param bucket - an otherwise unused bucket.
 */
export function describeGoldenTable(
  name: string,
  open: () => Promise<GoldenCluster>,
  languages: readonly JobLanguage[],
  bucket = 'golden',
): void {
  const cases = mapCases.map(({ object }, n) => ({ ...object, bucket, key: `${object.key} ${n}` }))
  const types = [...new Set(cases.map(({ type }) => type))]

  describe.skipIf(languages.length === 0)(`MapReduce golden table on ${name}`, () => {
    let cluster: GoldenCluster
    beforeAll(async () => {
      cluster = await open()
      for (const object of cases) await store(cluster.riak, object)
    }, 120_000)
    afterAll(() => cluster.close())

    const jobs = languages.flatMap((language) =>
      types.flatMap((type) => mapNames.map((map) => ({ language, type, map }))),
    )
    test.each(jobs)('$map over $type, as $language', async ({ language, type, map }) => {
      const objects = cases.filter(
        (each) => each.type === type && (language === 'erlang' || isUtf8(each)),
      )
      const keys = objects.map(({ key }) => key)
      const results = await cluster.riak.mapReduce({
        inputs: jobInputs({ type, bucket }, keys),
        query: jobPhases(language, map, { type, bucket }),
      })
      const rows = objects.flatMap((object) => ringpostModule.map[map](object))
      const { reduce_rows } = ringpostModule.reduce
      expect(reduce_rows(results)).toEqual(reduce_rows(rows as readonly JsonValue[]))
    })

    test.runIf(languages.includes('javascript'))(
      'fails a JavaScript job on invalid UTF-8, as Riak 2.x does',
      async () => {
        const damaged = cases.filter((each) => each.type === 'posts' && !isUtf8(each))
        expect(damaged.length).toBeGreaterThan(5)
        for (const { type, key } of damaged) {
          const job = cluster.riak.mapReduce({
            inputs: jobInputs({ type, bucket }, [key]),
            query: jobPhases('javascript', 'map_posts', { type, bucket }),
          })
          await expect(job).rejects.toThrow('bad_utf8_character_code')
        }
      },
    )
  })
}

/**
 * Stores the values as siblings on all replicas, because a job may read any replica.
 *
 * A tombstone is created by deleting with a context that covers only its own value, so the other siblings survive.
 */
async function store(
  riak: RiakKv,
  { type, bucket, key, values = [] }: MappedObject,
): Promise<void> {
  const location = { type, bucket, key }
  const put = (value: Uint8Array): Promise<unknown> =>
    riak.put(location, { value, contentType: 'application/json' }, { w: 'all', dw: 'all' })
  const deleted = values.filter(({ isTombstone }) => isTombstone)
  for (const { value } of deleted) await put(value)
  const seen = deleted.length === 0 ? undefined : await riak.get(location)
  for (const { value, isTombstone } of values) if (!isTombstone) await put(value)
  if (seen !== undefined) await riak.delete(location, { context: seen.context, rw: 'all' })
}

function isUtf8({ values = [] }: MappedObject): boolean {
  return values.every(({ value }) => isUtf8Bytes(value))
}
