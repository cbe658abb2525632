import { afterEach, describe, expect, test } from 'vitest'
import { printTerm } from '../../../../src/embedded/terms/print-term.ts'
import type { EmbeddedRiakNode } from '../../../../src/embedded/node/node.ts'
import { builtIn, runFailingJob, runJob, parseFailureDetails } from '../../../support/jobs.ts'
import { bucketId, bytes, openEmbedded } from '../../../support/open-embedded.ts'

let node: EmbeddedRiakNode

async function open(): Promise<void> {
  ;({ node } = await openEmbedded({ ringSize: 8 }))
  for (const n of ['1', '2', '3']) {
    await node.put(bucketId('default', 'num'), bytes(n), { value: bytes(n) }, {})
  }
}

afterEach(() => node.stop())

const keys = [
  ['num', '1'],
  ['num', '2'],
  ['num', '3'],
]

/** The expected values are the responses of Riak 3.2. */
describe('MapReduce job errors', () => {
  test('a reduce failure includes the last input for a full batch, but not for the final call', async () => {
    await open()
    const bySize = { arg: { reduce_phase_batch_size: 2 } }
    const full = { inputs: keys, query: [{ reduce: builtIn('reduce_string_to_integer', bySize) }] }
    expect(parseFailureDetails(await runFailingJob(node, full))).toMatchObject({
      phase: 0,
      error: 'function_clause',
      input: '{<<"num">>,<<"2">>}',
      type: 'error',
    })
    const atEnd = { inputs: keys, query: [{ reduce: builtIn('reduce_string_to_integer') }] }
    const details = parseFailureDetails(await runFailingJob(node, atEnd))
    expect(details).toMatchObject({ phase: 0, input: null, type: null, stack: null })
    expect(details['error']).toBe('{function_clause,[]}')
  })

  test('a reduce throw has type throw for a full batch, and is a bad_return_value for the final call', async () => {
    await open()
    const query = (arg: object) => [
      { map: builtIn('map_identity') },
      { reduce: builtIn('reduce_identity', { arg }) },
    ]
    const full = { inputs: keys, query: query({ reduce_phase_batch_size: 2 }) }
    const details = parseFailureDetails(await runFailingJob(node, full))
    expect(details).toMatchObject({ phase: 1, type: 'throw' })
    expect(details['error']).toMatch(/^\{unhandled_entry,\s+\{r_object,<<"num">>/)
    expect(details['input']).toMatch(/^\{r_object,<<"num">>,<<"2">>/)
    const atEnd = { inputs: keys, query: query({ reduce_phase_only_1: true }) }
    expect(parseFailureDetails(await runFailingJob(node, atEnd))).toMatchObject({
      phase: 1,
      error: expect.stringMatching(/^\{bad_return_value,\s+\{unhandled_entry,/) as string,
      input: null,
    })
  })

  test.each([
    ['not kept', {}, null],
    ['kept', { keep: true }, '3'],
  ])(
    'a job fails when a reduce phase (%s) passes a non-key to a map phase',
    async (_how, options, input) => {
      await open()
      const query = [
        { reduce: builtIn('reduce_count_inputs', options) },
        { map: builtIn('map_object_value') },
      ]
      const details = parseFailureDetails(await runFailingJob(node, { inputs: keys, query }))
      expect(details).toMatchObject({ phase: 0, input })
      expect(details['error']).toMatch(
        input === null ? /^\{function_clause,\[\]\}$/ : /^function_clause$/,
      )
    },
  )

  test.each([
    ['not kept', {}, /^\{ok,\{r_object,<<"num">>,<<"1">>/],
    ['kept', { keep: true }, /^<<"1">>$/],
  ])(
    'a job fails when a map phase (%s) passes a non-key to another map phase',
    async (_how, options, input) => {
      await open()
      const query = [
        { map: builtIn('map_object_value', options) },
        { map: builtIn('map_object_value') },
      ]
      const details = parseFailureDetails(
        await runFailingJob(node, { inputs: [['num', '1']], query }),
      )
      expect(details).toMatchObject({ phase: 0, error: 'function_clause', type: 'error' })
      expect(details['input']).toMatch(input)
    },
  )

  test('a non-key from a reduce phase without inputs is dropped unless the phase is kept', async () => {
    await open()
    const query = [{ reduce: builtIn('reduce_sum') }, { map: builtIn('map_object_value') }]
    expect(await runJob(node, { inputs: 'none', query })).toEqual({})
    const counted = [...query, { reduce: builtIn('reduce_count_inputs') }]
    expect(await runJob(node, { inputs: 'none', query: counted })).toEqual({ 2: [0] })
    const kept = [{ reduce: builtIn('reduce_sum', { keep: true }) }, ...query.slice(1)]
    expect(
      parseFailureDetails(await runFailingJob(node, { inputs: 'none', query: kept })),
    ).toMatchObject({
      phase: 0,
      error: 'function_clause',
      input: '0',
    })
  })

  test('a prereduce failure is attributed to the map phase', async () => {
    await open()
    const query = [
      { map: builtIn('map_object_value', { arg: { do_prereduce: true } }) },
      { reduce: builtIn('reduce_sum') },
    ]
    expect(parseFailureDetails(await runFailingJob(node, { inputs: keys, query }))).toMatchObject({
      phase: 0,
      error: expect.stringMatching(/^\{badarith,/) as string,
    })
  })

  test('an invalid pair passed between map phases is treated as not found', async () => {
    await open()
    const query = [
      { map: builtIn('map_object_value', { arg: 'include_notfound' }) },
      { map: builtIn('map_object_value', { arg: 'filter_notfound' }) },
    ]
    expect(await runJob(node, { inputs: [['num', 'absent']], query })).toEqual({})
  })

  test.each<[string, object[], string]>([
    ['a map', [{ map: builtIn('nosuch') }, { map: builtIn('map_identity') }], '{xform_map,0}'],
    ['a reduce', [{ reduce: builtIn('nosuch') }, { map: builtIn('map_identity') }], '{reduce,0}'],
    [
      'a prereduce',
      [
        { map: builtIn('map_identity', { arg: { do_prereduce: true } }) },
        { reduce: builtIn('nosuch') },
      ],
      '{prereduce,0}',
    ],
    ['the last phase', [{ map: builtIn('map_identity') }, { reduce: builtIn('nosuch') }], '1'],
  ])(
    'an invalid phase is identified by its position in the pipeline (%s)',
    async (_name, query, label) => {
      await open()
      const failure = await runFailingJob(node, { inputs: keys, query })
      expect(failure.kind === 'refused' && printTerm(failure.phase)).toBe(label)
    },
  )

  test.each<[string, unknown[]]>([
    ['a string passed to int_to_string', [['int_to_string']]],
    ['a key that is not a float', [['to_upper'], ['string_to_float']]],
    ['a non-boolean operand of and', [['and', [['to_upper']]]]],
    ['a non-boolean operand of not', [['not', [['to_upper']]]]],
    ['a token index out of range', [['tokenize', '-', 5]]],
  ])('a key filter fails listkeys with function_clause on %s', async (_name, key_filters) => {
    await open()
    const job = { inputs: { bucket: 'num', key_filters }, query: [] }
    expect(parseFailureDetails(await runFailingJob(node, job))).toMatchObject({
      phase: 'listkeys',
      error: 'function_clause',
      type: 'error',
    })
  })
})

describe('job inputs that name the default bucket type explicitly', () => {
  test.each<[string, unknown]>([
    ['a bucket', ['default', 'num']],
    ['key filters', { bucket: ['default', 'num'], key_filters: [['neq', 'x']] }],
    ['an index', { bucket: ['default', 'num'], index: '$bucket', key: 'num' }],
  ])('refer to a separate, empty bucket, as in Riak (%s)', async (_name, inputs) => {
    await open()
    expect(await runJob(node, { inputs, query: [] })).toEqual({})
  })

  test('do not find an existing key', async () => {
    await open()
    const query = [{ map: builtIn('map_object_value', { arg: 'include_keydata' }) }]
    const inputs = [['num', '1', 'absent', 'default']]
    expect(await runJob(node, { inputs, query })).toEqual({ 0: ['absent'] })
  })
})
