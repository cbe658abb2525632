import { describe, expect, test } from 'vitest'
import { bucketTypes } from '../../../../buckets/bucket-types.ts'
import { findBucketTypeFaults } from '../../../../src/cli/commands/checks/bucket-types.ts'
import { OperationError } from '../../../../src/common/errors.ts'
import type { BucketProps, RiakKv } from '../../../../src/riak/riak-kv.ts'

/** A mock cluster that serves only bucket and bucket type properties. */
const mockCluster = (
  props: (type: string) => BucketProps,
  ofBucket: (type: string) => BucketProps = props,
): RiakKv =>
  ({
    typeProps: async (type: string) => props(type),
    bucketProps: async ({ type }: { type: string }) => ofBucket(type),
  }) as unknown as RiakKv
const requiredProps = (type: string): BucketProps => {
  // Protocol Buffers does not expose `dvv_enabled`.
  const { props } = bucketTypes.find((bucketType) => bucketType.type === type)!
  return Object.fromEntries(Object.entries(props).filter(([name]) => name !== 'dvv_enabled'))
}

describe('findBucketTypeFaults', () => {
  test('reports nothing when all exposed properties are correct', async () => {
    expect(await findBucketTypeFaults(mockCluster(requiredProps), 'blog')).toEqual([])
  })

  test('reports missing types and incorrect properties', async () => {
    const faults = await findBucketTypeFaults(
      mockCluster((type) => {
        if (type === 'slugs') throw new OperationError('BLOG_NO_BUCKET_TYPE', 'no_type')
        if (type === 'posts') return { ...requiredProps(type), allow_mult: false }
        if (type === 'counters') return { n_val: 3, allow_mult: true }
        return requiredProps(type)
      }),
      'blog',
    )
    expect(faults).toEqual([
      { kind: 'type', type: 'posts', property: 'allow_mult', actual: 'false', expected: true },
      { kind: 'missing', type: 'slugs' },
      {
        kind: 'type',
        type: 'counters',
        property: 'datatype',
        actual: 'not set',
        expected: 'counter',
      },
    ])
  })

  test('reports a bucket that overrides a property of its type', async () => {
    const faults = await findBucketTypeFaults(
      mockCluster(requiredProps, (type) => ({
        ...requiredProps(type),
        ...(type === 'posts' ? { n_val: 1 } : {}),
      })),
      'blog',
    )
    expect(faults).toEqual([
      {
        kind: 'bucket',
        type: 'posts',
        bucket: 'blog',
        property: 'n_val',
        actual: '1',
        expected: 3,
      },
    ])
  })

  test('throws instead of reporting missing types when the cluster is unreachable', async () => {
    const unreachable = mockCluster(() => {
      throw new OperationError('BLOG_UNAVAILABLE', 'away')
    })
    await expect(findBucketTypeFaults(unreachable, 'blog')).rejects.toThrow('away')
  })
})
