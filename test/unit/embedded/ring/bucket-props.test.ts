import { describe, expect, test } from 'vitest'
import {
  defaultTypeProps,
  describePropError,
  newTypeProps,
  printPropErrors,
  resolveBucketSettings,
  validateProps,
} from '../../../../src/embedded/ring/bucket-props.ts'
import type { PropValue } from '../../../../src/embedded/ring/bucket-props.ts'

const props = (entries: Record<string, PropValue>) => new Map(Object.entries(entries))
const validationErrors = (
  entries: Record<string, PropValue>,
  phase: 'create' | 'update' = 'create',
  before = newTypeProps,
) => {
  const checked = validateProps(phase, before, props(entries))
  return checked.kind === 'invalid' ? checked.errors : []
}

describe('bucket properties', () => {
  test('the default type disables allow_mult and dvv_enabled, as in Riak', () => {
    expect([...defaultTypeProps.keys()].slice(0, 4)).toEqual([
      'allow_mult',
      'basic_quorum',
      'big_vclock',
      'chash_keyfun',
    ])
    expect(defaultTypeProps.get('allow_mult')).toBe(false)
    expect(defaultTypeProps.get('dvv_enabled')).toBe(false)
    expect(defaultTypeProps.get('write_once')).toBe(false)
    expect(defaultTypeProps.get('repl')).toBe(true)
    expect(defaultTypeProps.size).toBe(24)
  })

  test('a new type enables allow_mult and dvv_enabled, and lists properties in reverse order', () => {
    expect([...newTypeProps.keys()].slice(0, 3)).toEqual(['young_vclock', 'w', 'sync_on_write'])
    expect(newTypeProps.get('allow_mult')).toBe(true)
    expect(newTypeProps.get('dvv_enabled')).toBe(true)
    expect(newTypeProps.has('write_once')).toBe(false)
  })

  test.each<[Record<string, PropValue>, string, string]>([
    [{ n_val: 0 }, '[{n_val,not_integer}]', 'n_val must be an integer'],
    [{ n_val: 'x' }, '[{n_val,not_integer}]', 'n_val must be an integer'],
    [{ n_val: 2.5 }, '[{n_val,not_integer}]', 'n_val must be an integer'],
    [
      { allow_mult: 'maybe' },
      '[{allow_mult,not_boolean}]',
      'allow_mult should be "true" or "false"',
    ],
    [{ r: 0 }, '[{r,not_valid_quorum}]', 'r must be an integer or (one|quorum|all)'],
    [{ pr: -1 }, '[{pr,not_valid_quorum}]', 'pr must be an integer or (one|quorum|all)'],
    [{ dw: 'most' }, '[{dw,not_valid_quorum}]', 'dw must be an integer or (one|quorum|all)'],
    [
      { datatype: 'foo' },
      '[{datatype,"foo not supported for bucket datatype property"}]',
      'foo not supported for bucket datatype property',
    ],
    [
      { allow_mult: false, last_write_wins: true },
      '[{dvv_enabled,"If last_write_wins is true, dvv_enabled must be false"}]',
      'If last_write_wins is true, dvv_enabled must be false',
    ],
  ])('%o is rejected with the same message as in Riak', (entries, printed, described) => {
    const errors = validationErrors(entries)
    expect(printPropErrors(errors)).toBe(printed)
    expect(errors.map(describePropError)).toEqual([described])
  })

  test('all validation errors are reported in input order', () => {
    expect(validationErrors({ n_val: 'x', r: 'y' }).map(({ property }) => property)).toEqual([
      'n_val',
      'r',
    ])
  })

  test('boolean strings are coerced, and pr, pw and dw accept zero', () => {
    const checked = validateProps(
      'create',
      newTypeProps,
      props({ notfound_ok: 'false', pr: 0, pw: 0, dw: 0, r: 'one', w: 2 }),
    )
    expect(checked).toEqual({
      kind: 'valid',
      props: props({ notfound_ok: false, pr: 0, pw: 0, dw: 0, r: 'one', w: 2 }),
    })
  })

  test('an active type can change n_val but not datatype (captures: bt-update-dt, bt-update-nval)', () => {
    const maps = new Map([...newTypeProps, ['datatype', 'map']])
    expect(validationErrors({ datatype: 'set' }, 'update', maps).map(describePropError)).toEqual([
      'set not supported for bucket datatype property',
    ])
    expect(validationErrors({ n_val: 2 }, 'update', maps)).toEqual([])
    expect(validationErrors({ allow_mult: false }, 'update', maps)).toHaveLength(1)
  })

  test('hll_precision defaults to 14 and can only decrease (riak-python-client, test_datatypes)', () => {
    const created = validateProps('create', newTypeProps, props({ datatype: 'hll' }))
    const live = new Map([...newTypeProps, ...(created.kind === 'valid' ? created.props : [])])
    expect(live.get('hll_precision')).toBe(14)
    expect(validationErrors({ hll_precision: 15 }, 'update', live)).toHaveLength(1)
    expect(validationErrors({ hll_precision: 12 }, 'update', live)).toEqual([])
  })

  test('a client cannot set name, claimant or active', () => {
    const checked = validateProps(
      'update',
      newTypeProps,
      props({ active: false, name: 'x', n_val: 2 }),
    )
    expect(checked).toEqual({ kind: 'valid', props: props({ n_val: 2 }) })
  })

  test('resolveBucketSettings converts properties to request settings', () => {
    const settings = resolveBucketSettings(
      new Map([...defaultTypeProps, ['pr', 'all'], ['n_val', 5]]),
    )
    expect(settings).toMatchObject({ nVal: 5, allowMult: false, notFoundOk: true })
    expect(settings.quorums).toMatchObject({ r: 'quorum', pr: 'all', node_confirms: 0 })
    expect(settings.prune).toEqual({ small: 50, big: 50, young: 20, old: 86_400 })
  })
})
