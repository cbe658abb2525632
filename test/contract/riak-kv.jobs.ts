/** MapReduce jobs and counters: the same on every backend that has them. */

import { describe, expect, test } from 'vitest'
import type { JsonValue } from '../../src/common/encoding/json.ts'
import type { Location } from '../../src/common/cluster/location.ts'
import type { RegisteredModule } from '../../src/embedded/mapreduce/flow.ts'
import type { MapReducePhase } from '../../src/riak/riak-kv.ts'
import { text, type Suite } from './suite.ts'

/** What a backend registers as `contract_jobs`; a real Riak has it in Erlang (`test/live`). */
export const contractModule: RegisteredModule = {
  map: {
    rows: ({ bucket, key, values }, arg) => {
      // Real Riak passes a map function neither the key nor the bucket of a missing object.
      if (values === undefined) return [['absent', null, arg ?? null]]
      const texts = values.map(({ value }) => new TextDecoder().decode(value)).sort()
      return [
        [key, texts, arg ?? null],
        ['bucket', bucket, 1],
      ]
    },
    keys: ({ key, values }) => (values === undefined ? [] : [key]),
    keyData: ({ keyData }) => [['data', keyData ?? null, 1]],
    fails: () => {
      throw new Error('this map fails')
    },
  },
  reduce: {
    count: (values) => [
      values.reduce<number>((sum, value) => sum + (typeof value === 'number' ? value : 1), 0),
    ],
    batches: (values) => [[values.length, ...values.flat()] as JsonValue],
  },
}

function phase(kind: 'map' | 'reduce', name: string, arg?: JsonValue): MapReducePhase {
  const jobFunction = {
    language: 'erlang',
    module: 'contract_jobs',
    function: name,
    ...(arg === undefined ? {} : { arg }),
  } as const
  return kind === 'map' ? { map: jobFunction } : { reduce: jobFunction }
}

export function describeJobs(suite: Suite): void {
  const { kv, freshBucket, testIfSupported } = suite

  const populateBucket = async (count: number): Promise<{ bucket: string; places: Location[] }> => {
    const bucket = freshBucket()
    const places = Array.from({ length: count }, (_, n) => ({
      type: 'posts',
      bucket,
      key: `k${n}`,
    }))
    await Promise.all(
      places.map((at, n) =>
        kv().put(at, text(`v${n}`, { indexes: [{ field: 'n_int', value: String(n) }] })),
      ),
    )
    return { bucket, places }
  }

  describe('jobs', () => {
    testIfSupported('jobs', 'a map receives each input object and the phase argument', async () => {
      const { bucket, places } = await populateBucket(2)
      const missing = { type: 'posts', bucket, key: 'missing' }
      const rows = await kv().mapReduce({
        inputs: [...places, missing],
        query: [phase('map', 'rows', { why: 'ü' })],
      })
      expect(rows).toHaveLength(5)
      expect(rows).toContainEqual(['k0', ['v0'], { why: 'ü' }])
      expect(rows).toContainEqual(['k1', ['v1'], { why: 'ü' }])
      expect(rows).toContainEqual(['absent', null, { why: 'ü' }])
      expect(rows.filter((row) => (row as JsonValue[])[1] === bucket)).toHaveLength(2)
    })

    testIfSupported(
      'jobs',
      'a map receives key data for both existing and missing objects',
      async () => {
        const { bucket, places } = await populateBucket(1)
        const missing = { type: 'posts', bucket, key: 'missing' }
        const rows = await kv().mapReduce({
          inputs: [...places, missing].map((at) => ({ ...at, keyData: { of: at.key } })),
          query: [phase('map', 'keyData')],
        })
        expect(rows).toHaveLength(2)
        expect(rows).toContainEqual(['data', { of: 'k0' }, 1])
        expect(rows).toContainEqual(['data', { of: 'missing' }, 1])
      },
    )

    testIfSupported('jobs', 'a map sees all siblings', async () => {
      const { bucket } = await populateBucket(0)
      const at = { type: 'posts', bucket, key: 's' }
      await kv().put(at, text('one'))
      await kv().put(at, text('two'))
      const rows = await kv().mapReduce({ inputs: [at], query: [phase('map', 'rows')] })
      expect(rows).toContainEqual(['s', ['one', 'two'], null])
    })

    testIfSupported(
      'jobs',
      'Unicode and control characters in keys and rows are preserved',
      async () => {
        const bucket = freshBucket()
        const key = 'مرحبا/😀"\\\n'
        await kv().put({ type: 'posts', bucket, key }, text('😀\u0000"\\'))
        const rows = await kv().mapReduce({
          inputs: [{ type: 'posts', bucket, key }],
          query: [phase('map', 'rows')],
        })
        expect(rows).toContainEqual([key, ['😀\u0000"\\'], null])
      },
    )

    testIfSupported(
      'jobs',
      'accepts a bucket, an index term or an index range as input',
      async () => {
        const { bucket } = await populateBucket(5)
        const mapKeys = async (more: object): Promise<readonly JsonValue[]> => {
          const inputs = { type: 'posts', bucket, ...more }
          return [...(await kv().mapReduce({ inputs, query: [phase('map', 'keys')] }))].sort()
        }
        expect(await mapKeys({})).toEqual(['k0', 'k1', 'k2', 'k3', 'k4'])
        expect(await mapKeys({ field: '$bucket', equals: bucket })).toHaveLength(5)
        expect(await mapKeys({ field: 'n_int', from: '1', to: '3' })).toEqual(['k1', 'k2', 'k3'])
        expect(await mapKeys({ field: 'n_int', equals: '4' })).toEqual(['k4'])
        expect(await mapKeys({ field: 'n_int', equals: '9' })).toEqual([])
      },
    )

    testIfSupported('jobs', 're-reducing counts each of 250 inputs once', async () => {
      const { places } = await populateBucket(250)
      const query = [phase('map', 'keys'), phase('reduce', 'count')]
      expect(await kv().mapReduce({ inputs: places, query })).toEqual([250])
    })

    testIfSupported('jobs', 'reduce_phase_only_1 runs the reduce once', async () => {
      const { places } = await populateBucket(50)
      const only = { reduce_phase_only_1: true }
      const query = [phase('map', 'keys'), phase('reduce', 'batches', only)]
      const [row] = (await kv().mapReduce({ inputs: places, query })) as [JsonValue[]]
      expect(row[0]).toBe(50)
      expect(row).toHaveLength(51)
    })

    testIfSupported('jobs', 'keep selects the results of an earlier phase', async () => {
      const { places } = await populateBucket(3)
      const first = phase('map', 'keys') as Extract<MapReducePhase, { map: unknown }>
      const last = phase('reduce', 'count') as Extract<MapReducePhase, { reduce: unknown }>
      const kept = await kv().mapReduce({
        inputs: places,
        query: [{ map: { ...first.map, keep: true } }, { reduce: { ...last.reduce, keep: false } }],
      })
      expect([...kept].sort()).toEqual(['k0', 'k1', 'k2'])
      const none = await kv().mapReduce({
        inputs: places,
        query: [{ map: { ...first.map, keep: false } }],
      })
      expect(none).toEqual([])
    })

    testIfSupported(
      'jobs',
      'a missing module or function fails with unknown-function',
      async () => {
        const { places } = await populateBucket(1)
        const unknown = { language: 'erlang', module: 'nosuch_module', function: 'x' } as const
        for (const query of [
          [{ map: unknown }],
          [phase('map', 'keys'), { reduce: unknown }],
          [phase('map', 'nosuch')],
        ]) {
          await expect(kv().mapReduce({ inputs: places, query })).rejects.toMatchObject({
            code: 'BLOG_REFUSED_BY_RIAK',
            reason: 'unknown-function',
          })
        }
        await kv().ping()
      },
    )

    testIfSupported(
      'javascriptOff',
      'a JavaScript phase fails with no-javascript when unsupported',
      async () => {
        const { places } = await populateBucket(1)
        const script = { language: 'javascript', source: 'function(v) { return [v] }' } as const
        for (const query of [[{ map: script }], [{ reduce: script }]]) {
          await expect(kv().mapReduce({ inputs: places, query })).rejects.toMatchObject({
            code: 'BLOG_REFUSED_BY_RIAK',
            reason: 'no-javascript',
          })
        }
        await kv().ping()
      },
    )

    testIfSupported(
      'jobs',
      'a failing phase fails the job and leaves the client usable',
      async () => {
        const { places } = await populateBucket(1)
        const query = [phase('map', 'fails')]
        await expect(kv().mapReduce({ inputs: places, query })).rejects.toMatchObject({
          code: 'BLOG_REFUSED_BY_RIAK',
          reason: 'failed',
        })
        expect(await kv().get(places[0]!)).toBeDefined()
      },
    )

    test('a job without inputs or phases is rejected before sending', async () => {
      const query = [phase('map', 'keys')]
      for (const job of [
        { inputs: [], query },
        { inputs: { type: 'posts', bucket: 'b' }, query: [] },
      ]) {
        await expect(kv().mapReduce(job)).rejects.toMatchObject({ code: 'BLOG_BAD_REQUEST' })
      }
    })
  })

  describe('counters', () => {
    const fresh = (): Location => ({ type: 'counters', bucket: freshBucket(), key: 'n' })

    testIfSupported('counters', 'a new counter is undefined and starts from zero', async () => {
      const at = fresh()
      expect(await kv().fetchCounter(at)).toBeUndefined()
      expect(await kv().updateCounter(at, 5)).toBe(5)
      expect(await kv().updateCounter(at, -7)).toBe(-2)
      expect(await kv().fetchCounter(at)).toBe(-2)
      expect(await kv().updateCounter(at, 2)).toBe(0)
      expect(await kv().fetchCounter(at)).toBe(0)
    })

    testIfSupported('counters', '50 concurrent updates are all counted', async () => {
      const at = fresh()
      await Promise.all(Array.from({ length: 50 }, () => kv().updateCounter(at, 2)))
      expect(await kv().fetchCounter(at)).toBe(100)
    })

    testIfSupported(
      'counters',
      'counter operations on another bucket type are rejected',
      async () => {
        const at = { type: 'posts', bucket: freshBucket(), key: 'n' }
        await expect(kv().updateCounter(at, 1)).rejects.toMatchObject({
          code: 'BLOG_REFUSED_BY_RIAK',
        })
        await expect(kv().fetchCounter(at)).rejects.toMatchObject({ code: 'BLOG_REFUSED_BY_RIAK' })
      },
    )
  })
}
