import { describe, expect, test } from 'vitest'
import type { PropValue } from '../../../../src/embedded/ring/bucket-props.ts'
import { BucketPropsError } from '../../../../src/embedded/ring/buckets.ts'
import { MemoryDisk } from '../../../../src/common/adapters/memory-disk.ts'
import { openBuckets } from '../../../support/open-buckets.ts'

const props = (entries: Record<string, PropValue>) => new Map(Object.entries(entries))
const bucketId = (type: string, bucket: string) => ({
  type: Buffer.from(type),
  bucket: Buffer.from(bucket),
})
async function open(disk = new MemoryDisk()) {
  return { disk, buckets: await openBuckets(disk, 'dev1@127.0.0.1') }
}

describe('bucket types', () => {
  test('a type is unknown, then ready, then active, and only then usable', async () => {
    const { buckets } = await open()
    const { types } = buckets
    expect(await types.status('posts')).toEqual({ kind: 'undefined' })
    expect(await types.create('posts', props({ n_val: 2 }))).toEqual({ kind: 'done' })
    expect((await types.status('posts')).kind).toBe('ready')
    expect(buckets.settings(bucketId('posts', 'b'))).toBeUndefined()
    expect(types.anyActivated()).toBe(false)
    expect(await types.activate('posts')).toEqual({ kind: 'done' })
    expect((await types.status('posts')).kind).toBe('active')
    expect(buckets.settings(bucketId('posts', 'b'))?.nVal).toBe(2)
    expect(types.anyActivated()).toBe(true)
  })

  test('create may be repeated until the type is active, never afterwards', async () => {
    const { types } = (await open()).buckets
    await types.create('t', props({ n_val: 2 }))
    expect(await types.create('t', props({ n_val: 1 }))).toEqual({ kind: 'done' })
    await types.activate('t')
    expect(await types.create('t', props({}))).toEqual({
      kind: 'refused',
      reason: 'already_active',
    })
    expect(await types.activate('t')).toEqual({ kind: 'done' })
  })

  test('update needs an active type, and default is never changed', async () => {
    const { types } = (await open()).buckets
    expect(await types.update('t', props({}))).toEqual({ kind: 'refused', reason: 'undefined' })
    await types.create('t', props({}))
    expect(await types.update('t', props({}))).toEqual({ kind: 'refused', reason: 'not_active' })
    expect(await types.activate('nope')).toEqual({ kind: 'refused', reason: 'undefined' })
    for (const change of [types.create('default', props({})), types.update('default', props({}))]) {
      expect(await change).toEqual({ kind: 'refused', reason: 'default_type' })
    }
  })

  test('a type lists its properties in reverse order until its first update, as in Riak', async () => {
    const { types } = (await open()).buckets
    await types.create('maps', props({ datatype: 'map' }))
    const names = async () => {
      const status = await types.status('maps')
      return status.kind === 'undefined' ? [] : [...status.props.keys()]
    }
    expect((await names()).slice(-4)).toEqual(['allow_mult', 'datatype', 'active', 'claimant'])
    expect((await names())[0]).toBe('young_vclock')
    await types.activate('maps')
    await types.update('maps', props({ n_val: 2 }))
    expect(await names()).toEqual((await names()).toSorted())
  })

  test('types and their order survive a restart', async () => {
    const { disk, buckets } = await open()
    await buckets.types.create('a', props({ n_val: 2 }))
    await buckets.types.create('b', props({}))
    await buckets.types.activate('b')
    const reopened = (await open(disk)).buckets
    expect(reopened.types.list()).toEqual(buckets.types.list())
    expect(reopened.types.list()).toEqual([
      { type: 'default', active: true },
      { type: 'a', active: false },
      { type: 'b', active: true },
    ])
    expect(await reopened.types.status('a')).toEqual(await buckets.types.status('a'))
  })
})

describe('bucket properties', () => {
  test('a bucket lists its name first, or all properties sorted once it has overrides', async () => {
    const { buckets } = await open()
    expect([...buckets.props(bucketId('default', 'b')).keys()].slice(0, 2)).toEqual([
      'name',
      'allow_mult',
    ])
    await buckets.setProps(bucketId('default', 'b'), props({ allow_mult: true }))
    const overridden = buckets.props(bucketId('default', 'b'))
    expect([...overridden.keys()]).toEqual([...overridden.keys()].toSorted())
    expect(overridden.get('name')).toBe('b')
    expect(buckets.settings(bucketId('default', 'b'))?.allowMult).toBe(true)
    expect(buckets.settings(bucketId('default', 'other'))?.allowMult).toBe(false)
  })

  test('overrides take precedence over the type, survive a restart and can be reset', async () => {
    const { disk, buckets } = await open()
    const bucket = bucketId('default', 'b\0c')
    await buckets.setProps(bucket, props({ r: 1 }))
    await buckets.setProps(bucket, props({ n_val: 5 }))
    const reopened = (await open(disk)).buckets
    expect(reopened.settings(bucket)).toMatchObject({ nVal: 5, quorums: { r: 1 } })
    await reopened.resetProps(bucket)
    expect(reopened.settings(bucket)).toMatchObject({ nVal: 3, quorums: { r: 'quorum' } })
    expect((await open(disk)).buckets.settings(bucket)?.nVal).toBe(3)
  })

  test('an invalid value is rejected and changes nothing', async () => {
    const { buckets } = await open()
    const bucket = bucketId('default', 'b')
    const error = await buckets.setProps(bucket, props({ n_val: 'x' })).catch((e: unknown) => e)
    expect(error).toBeInstanceOf(BucketPropsError)
    expect((error as BucketPropsError).text).toBe(
      'Invalid bucket properties: [{n_val,not_integer}]',
    )
    expect(buckets.settings(bucket)?.nVal).toBe(3)
  })

  test('an unknown type fails with the Riak error for that kind of request', async () => {
    const { buckets } = await open()
    expect(() => buckets.props(bucketId('nosuch', 'b'))).toThrow("No bucket-type named 'nosuch'")
    expect(() => buckets.typeProps(Buffer.from('nosuch'))).toThrow(
      'Invalid bucket type: <<"nosuch">>',
    )
    await expect(buckets.setProps(bucketId('nosuch', 'b'), props({}))).rejects.toThrow(
      'No bucket-type',
    )
  })

  test('a type update applies to its buckets immediately', async () => {
    const { buckets } = await open()
    await buckets.types.create('t', props({}))
    await buckets.types.activate('t')
    expect(buckets.settings(bucketId('t', 'b'))?.nVal).toBe(3)
    await buckets.setTypeProps(Buffer.from('t'), props({ n_val: 2 }))
    expect(buckets.settings(bucketId('t', 'b'))?.nVal).toBe(2)
  })
})
