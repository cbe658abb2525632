import { beforeAll, describe, expect, test } from 'vitest'
import { ContinuationError } from '../../../../src/embedded/query/index-query.ts'
import { InvalidQueryError, termFilter } from '../../../../src/embedded/query/term-filter.ts'
import { fakeClock } from '../../../support/fake-clock.ts'
import type { EmbeddedRiakNode } from '../../../../src/embedded/node/node.ts'
import type { NodeIndexQuery } from '../../../../src/embedded/objects/requests.ts'
import { bucketId, bytes, openEmbedded, text, withType } from '../../../support/open-embedded.ts'
import type { OpenedNode } from '../../../support/open-embedded.ts'

const idx = bucketId('default', 'idx')
let opened: OpenedNode
let node: EmbeddedRiakNode

beforeAll(async () => {
  opened = await openEmbedded()
  node = opened.node
  await withType(node, 'sib')
  for (let n = 1; n <= 5; n++) {
    const indexes = [
      { field: 'n_int', value: bytes(String(n)) },
      { field: 'tag_bin', value: bytes('all') },
      { field: 'tag_bin', value: bytes(`t${n % 2}`) },
    ]
    await node.put(idx, bytes(`k${n}`), { value: bytes(`{"i":${n}}`), indexes }, {})
  }
})

type Match = { value: string } | { from: string; to: string }
function query(
  field: string,
  match: Match,
  overrides: Partial<NodeIndexQuery> = {},
): NodeIndexQuery {
  return {
    of: idx,
    field: bytes(field),
    match:
      'value' in match
        ? { kind: 'equals', value: bytes(match.value) }
        : { kind: 'range', from: bytes(match.from), to: bytes(match.to) },
    returnTerms: false,
    ...overrides,
  }
}
async function run(request: NodeIndexQuery) {
  const results: string[] = []
  const batches = node.index(request)
  for (;;) {
    const next = await batches.next()
    if (next.done === true) {
      return { results, continuation: next.value === undefined ? undefined : text(next.value) }
    }
    for (const { term, key } of next.value) {
      results.push(term === undefined ? text(key) : `${text(term)}:${text(key)}`)
    }
  }
}
const keys = async (request: NodeIndexQuery): Promise<string[]> =>
  (await run(request)).results.toSorted()

describe('2i (captures/http/13x, 14x; pb-raw-2)', () => {
  test.each<[string, string, Match, string[]]>([
    ['exact', 'tag_bin', { value: 'all' }, ['k1', 'k2', 'k3', 'k4', 'k5']],
    ['an exact match on an unused term is empty', 'tag_bin', { value: 'none' }, []],
    ['an exact match finds an integer term', 'n_int', { value: '3' }, ['k3']],
    ['an exact match normalises the integer', 'n_int', { value: '+03' }, ['k3']],
    ['an integer range includes both bounds', 'n_int', { from: '2', to: '4' }, ['k2', 'k3', 'k4']],
    ['a binary range includes both bounds', 'tag_bin', { from: 't0', to: 't0' }, ['k2', 'k4']],
    [
      'an object with two matching values appears twice',
      'tag_bin',
      { from: 'a', to: 'z' },
      ['k1', 'k1', 'k2', 'k2', 'k3', 'k3', 'k4', 'k4', 'k5', 'k5'],
    ],
    ['$key', '$key', { from: 'k2', to: 'k4' }, ['k2', 'k3', 'k4']],
    ['an exact match on $key finds one key', '$key', { value: 'k2' }, ['k2']],
    ['$bucket', '$bucket', { value: '_' }, ['k1', 'k2', 'k3', 'k4', 'k5']],
    ['a reversed range is empty', 'n_int', { from: '4', to: '2' }, []],
    ['field names are case-insensitive', 'N_INT', { value: '3' }, ['k3']],
  ])('%s', async (_, field, match, expected) => {
    expect(await keys(query(field, match))).toEqual(expected)
  })

  test('return_terms gives terms for ranges, integers as text, and none for exact matches', async () => {
    const range = query('n_int', { from: '2', to: '4' }, { returnTerms: true })
    expect(await keys(range)).toEqual(['2:k2', '3:k3', '4:k4'])
    expect(await keys(query('n_int', { value: '2' }, { returnTerms: true }))).toEqual(['k2'])
  })

  test('pages are sorted and have the same continuations as in Riak', async () => {
    const exact = query('tag_bin', { value: 'all' }, { maxResults: 2 })
    expect(await run(exact)).toEqual({ results: ['k1', 'k2'], continuation: 'g20AAAACazI=' })
    const second = await run({ ...exact, continuation: bytes('g20AAAACazI=') })
    expect(second).toEqual({ results: ['k3', 'k4'], continuation: 'g20AAAACazQ=' })
    const range = query('n_int', { from: '1', to: '5' }, { maxResults: 2 })
    expect(await run(range)).toEqual({ results: ['k1', 'k2'], continuation: 'g2gCYQJtAAAAAmsy' })
  })

  test.each<[string, string, Match]>([
    ['integers', 'n_int', { from: '-5', to: '99' }],
    ['terms that objects share', 'tag_bin', { from: 'a', to: 'z' }],
    ['$key', '$key', { from: 'a', to: 'z' }],
    ['$bucket', '$bucket', { value: 'x' }],
    ['exact', 'tag_bin', { value: 't1' }],
  ])('pages of any size concatenate to the full sorted result: %s', async (_, field, match) => {
    const unpaged = (await run(query(field, match, { paginationSort: true, returnTerms: true })))
      .results
    for (const maxResults of [1, 2, 3, 4, 7]) {
      const paged: string[] = []
      let continuation: string | undefined
      do {
        const page = await run(
          query(field, match, {
            returnTerms: true,
            maxResults,
            ...(continuation === undefined ? {} : { continuation: bytes(continuation) }),
          }),
        )
        paged.push(...page.results)
        expect(page.continuation === undefined).toBe(page.results.length < maxResults)
        continuation = page.continuation
      } while (continuation !== undefined)
      expect(paged).toEqual(unpaged)
    }
  })

  test('term_regex filters terms, and is rejected if it is invalid or the index is an integer index', async () => {
    const range = { from: 'a', to: 'z' }
    const filtered = query('tag_bin', range, { termRegex: 't1', returnTerms: true })
    expect(await keys(filtered)).toEqual(['t1:k1', 't1:k3', 't1:k5'])
    await expect(run(query('n_int', { from: '1', to: '2' }, { termRegex: '1' }))).rejects.toThrow(
      InvalidQueryError,
    )
    await expect(run(query('tag_bin', range, { termRegex: '(' }))).rejects.toThrow(
      InvalidQueryError,
    )
  })

  test('term_regex matches raw bytes across batches and still fills pages', async () => {
    const of = bucketId('default', 'bytes')
    for (let n = 0; n < 450; n++) {
      const indexes = [{ field: 'x_bin', value: Buffer.from([0x76, n & 0xff, 0x80 | (n & 0x7f)]) }]
      await node.put(of, bytes(`k${n}`), { value: bytes(''), indexes }, {})
    }
    const request = { ...query('x_bin', { from: 'a', to: 'z' }, { termRegex: '^v.\\x81$' }), of }
    const expected = [1, 129, 257, 385].map((n) => `k${n}`).toSorted()
    expect(await keys(request)).toEqual(expected)
    expect((await run({ ...request, maxResults: 3 })).results.length).toBe(3)
  })

  test.each([
    ['backtracks catastrophically', '(a+)+$', 'takes too long'],
    ['has hundreds of greedy groups', '(.*)'.repeat(200) + '\\1z', 't[ao]'],
  ])('a term_regex that %s fails without affecting later queries', async (_, termRegex, reason) => {
    const of = bucketId('default', 'long')
    await node.put(of, bytes(`${'a'.repeat(2_000)}!`), { value: bytes('') }, {})
    const hostile = { ...query('$key', { from: 'a', to: 'b' }, { termRegex }), of }
    await expect(run(hostile)).rejects.toThrow(
      new RegExp(`^Invalid term regular expression .*: ${reason}`, 's'),
    )
    const plain = { ...hostile, termRegex: '!$' }
    expect(await keys(plain)).toEqual([`${'a'.repeat(2_000)}!`])
  })

  test('term_regex fails when its cumulative matching time exceeds the limit', () => {
    const clock = fakeClock()
    const accepts = termFilter('^a', {
      ...clock,
      monotonicMs: () => {
        // Use steps large enough that each call keeps a generous limit, since that limit runs on real time.
        clock.advance(100)
        return clock.monotonicMs()
      },
    })
    const once = (): readonly boolean[] => accepts([bytes('a'), bytes('b')])
    for (let turn = 0; turn < 10; turn++) expect(once()).toEqual([true, false])
    expect(once).toThrow('takes too long')
  })

  test.each<[string, NodeIndexQuery, string]>([
    ['unknown suffix', query('tag', { value: 'all' }), '{unknown_field_type,<<"tag">>}'],
    [
      'a non-integer term',
      query('n_int', { value: 'abc' }),
      '{field_parsing_failed,{<<"n_int">>,<<"abc">>}}',
    ],
  ])('an invalid query fails with the same error as in Riak: %s', async (_, request, expected) => {
    await expect(run(request)).rejects.toThrow(expected)
  })

  test.each(['zzz', 'g2gB', 'AAAA', 'g20AAAACazI', '!'])(
    'an invalid continuation throws ContinuationError: %s',
    async (continuation) => {
      const request = query('tag_bin', { value: 'all' }, { continuation: bytes(continuation) })
      await expect(run(request)).rejects.toThrow(ContinuationError)
    },
  )

  test('an unknown bucket type is rejected', async () => {
    const request = { ...query('n_int', { value: '1' }), of: bucketId('nosuch', 'b') }
    await expect(run(request)).rejects.toThrow("No bucket-type named 'nosuch'")
  })

  test('all siblings are indexed, and a delete removes all their entries', async () => {
    const at = bucketId('sib', 's')
    const find = (who: string) => keys({ ...query('who_bin', { value: who }), of: at })
    const put = (who: string, vclock?: Uint8Array) =>
      node.put(
        at,
        bytes('x'),
        { value: bytes(who), indexes: [{ field: 'who_bin', value: bytes(who) }] },
        { ...(vclock === undefined ? {} : { vclock }), returnBody: true },
      )
    await put('one')
    await put('two')
    expect([await find('one'), await find('two')]).toEqual([['x'], ['x']])
    await node.delete(at, bytes('x'), {})
    expect([await find('one'), await find('two')]).toEqual([[], []])
  })

  test('a query fails after its deadline, and a timeout of 0 disables the deadline', async () => {
    for (let n = 0; n < 900; n++) {
      const indexes = [{ field: 'x_bin', value: bytes(`v${n}`) }]
      await node.put(bucketId('default', 'many'), bytes(`k${n}`), { value: bytes(''), indexes }, {})
    }
    const request = query('x_bin', { from: 'a', to: 'z' }, { timeoutMs: 50, paginationSort: true })
    const batches = node.index({ ...request, of: bucketId('default', 'many') })
    await batches.next()
    opened.clock.advance(100)
    await expect(batches.next().then(() => batches.next())).rejects.toThrow('timeout')
    const endless = query('x_bin', { from: 'a', to: 'z' }, { timeoutMs: 0 })
    opened.clock.advance(1e6)
    expect((await run({ ...endless, of: bucketId('default', 'many') })).results.length).toBe(900)
  })
})

describe('key and bucket listing', () => {
  const collect = async (source: AsyncIterable<readonly Uint8Array[]>): Promise<string[]> => {
    const found: string[] = []
    for await (const batch of source) for (const entry of batch) found.push(text(entry))
    return found.toSorted()
  }

  test('lists each key once, including tombstones until they are reaped', async () => {
    const { node: freshNode, clock } = await openEmbedded()
    const of = bucketId('default', 'b')
    const names = Array.from({ length: 250 }, (_, n) => `key ${String(n).padStart(3, '0')}\0é`)
    for (const name of names) await freshNode.put(of, bytes(name), { value: bytes('v') }, {})
    expect(await collect(freshNode.listKeys(of, {}))).toEqual(names)
    await freshNode.delete(of, bytes(names[0] ?? ''), {})
    expect((await collect(freshNode.listKeys(of, {}))).length).toBe(250)
    clock.advance(2)
    await expect.poll(() => clock.pending).toBe(3)
    clock.advance(3_000)
    await expect.poll(async () => (await collect(freshNode.listKeys(of, {}))).length).toBe(249)
  })

  test('lists each key once after n_val has been lowered', async () => {
    const { node: freshNode } = await openEmbedded()
    const of = bucketId('default', 'b')
    for (let n = 0; n < 50; n++) await freshNode.put(of, bytes(`k${n}`), { value: bytes('v') }, {})
    await freshNode.buckets.setProps(of, new Map([['n_val', 2]]))
    const listed = await collect(freshNode.listKeys(of, {}))
    expect(new Set(listed).size).toBe(50)
    expect(listed.length).toBe(50)
  })

  test('lists each bucket of the requested type once, regardless of n_val', async () => {
    const { node: freshNode } = await openEmbedded()
    await withType(freshNode, 't')
    await freshNode.buckets.setProps(bucketId('default', 'one'), new Map([['n_val', 1]]))
    for (const name of ['one', 'two', 'a\0b']) {
      for (const key of ['x', 'y'])
        await freshNode.put(bucketId('default', name), bytes(key), { value: bytes('v') }, {})
    }
    await freshNode.put(bucketId('t', 'typed'), bytes('x'), { value: bytes('v') }, {})
    expect(await collect(freshNode.listBuckets(bytes('default'), {}))).toEqual([
      'a\0b',
      'one',
      'two',
    ])
    expect(await collect(freshNode.listBuckets(bytes('t'), {}))).toEqual(['typed'])
    await expect(collect(freshNode.listBuckets(bytes('nosuch'), {}))).rejects.toThrow(
      'No bucket-type',
    )
  })

  test('a consumer that stops early is no longer counted as active', async () => {
    const { node: freshNode } = await openEmbedded()
    const of = bucketId('default', 'b')
    for (let n = 0; n < 300; n++) await freshNode.put(of, bytes(`k${n}`), { value: bytes('v') }, {})
    for await (const batch of freshNode.listKeys(of, {})) {
      expect(freshNode.stats()['list_fsm_active']).toBe(1)
      expect(batch.length).toBeGreaterThan(0)
      break
    }
    expect(freshNode.stats()['list_fsm_active']).toBe(0)
  })
})
