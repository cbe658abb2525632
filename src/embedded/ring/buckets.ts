/**
 * Properties of every bucket: the type's, overlaid by the bucket's own.
 *
 * Invariant: resolved settings are cached only until the next change of any property, made here or by another member.
 * Not here: what a property may hold (`bucket-props.ts`).
 *
 * Source: basho/riak_core src/riak_core_bucket.erl.
 */

import { latin1, utf8 } from '../../common/encoding/bytes.ts'
import { RiakError, type BucketId } from '../objects/requests.ts'
import { metaKeys } from '../objects/meta-keys.ts'
import {
  printPropErrors,
  resolveBucketSettings,
  sortedProps,
  validateProps,
  type BucketPropsMap,
  type BucketSettings,
  type PropError,
  type PropValue,
} from './bucket-props.ts'
import { BucketTypes } from './bucket-types.ts'
import { isDefaultType } from './preflist.ts'
import type { ClusterMetadata } from './cluster-metadata.ts'
import { limitConcurrency } from '../../common/concurrency/async.ts'

/** Invalid bucket properties. Protocol Buffers uses the message, and HTTP the individual errors. */
export class BucketPropsError extends RiakError {
  readonly errors: readonly PropError[]

  constructor(errors: readonly PropError[]) {
    super(`Invalid bucket properties: ${printPropErrors(errors)}`)
    this.errors = errors
  }
}

function overrideKey(bucketId: BucketId): string {
  const type = latin1(bucketId.type)
  return `${type.length}:${type}${latin1(bucketId.bucket)}`
}

export class Buckets {
  readonly types: BucketTypes
  private readonly metadata: ClusterMetadata
  private readonly overrides = new Map<string, BucketPropsMap>()
  /** Caches resolved settings per type, or per bucket if the bucket overrides any properties. */
  private readonly resolved = new Map<string, BucketSettings>()
  private readonly serially = limitConcurrency(1)

  /**
   * @param metadata - already loaded.
   * @param claimant - returns the cluster's claimant.
   */
  constructor(metadata: ClusterMetadata, claimant: () => string) {
    this.metadata = metadata
    this.types = new BucketTypes(metadata, claimant)
    this.refresh([...metadata].map(([key]) => key))
    metadata.onChange((keys) => this.refresh(keys))
  }

  /** @returns undefined if the type is unknown or inactive. */
  settings(bucketId: BucketId): BucketSettings | undefined {
    const typeName = utf8(bucketId.type)
    const id = this.overrides.size > 0 ? overrideKey(bucketId) : ''
    const override = this.overrides.get(id)
    const cacheKey = override === undefined ? `type ${typeName}` : `bucket ${id}`
    const cached = this.resolved.get(cacheKey)
    if (cached !== undefined) return cached
    const props = this.types.activeProps(typeName)
    if (props === undefined) return undefined
    const settings = resolveBucketSettings(
      override === undefined ? props : new Map([...props, ...override]),
    )
    this.resolved.set(cacheKey, settings)
    return settings
  }

  /** @throws RiakError if the type is unknown. */
  props(bucketId: BucketId): BucketPropsMap {
    const typeName = utf8(bucketId.type)
    const props = this.types.activeProps(typeName)
    if (props === undefined) throw noSuchType(bucketId.type)
    const override = this.overrides.get(overrideKey(bucketId))
    const name: [string, PropValue] = ['name', utf8(bucketId.bucket)]
    if (override === undefined) return new Map([name, ...props])
    return sortedProps(new Map([...props, ...override, name]))
  }

  /** @throws BucketPropsError listing every invalid property. */
  setProps(bucketId: BucketId, props: BucketPropsMap): Promise<void> {
    return this.serially(async () => {
      const checked = validateProps('update', this.props(bucketId), props)
      if (checked.kind === 'invalid') throw new BucketPropsError(checked.errors)
      const overrides = new Map([
        ...(this.overrides.get(overrideKey(bucketId)) ?? []),
        ...checked.props,
      ])
      await this.metadata.put(metaKeys.props(bucketId), overrides)
    })
  }

  resetProps(bucketId: BucketId): Promise<void> {
    return this.serially(async () => {
      this.props(bucketId)
      await this.metadata.put(metaKeys.props(bucketId), undefined)
    })
  }

  typeProps(type: Uint8Array): BucketPropsMap {
    const props = this.types.activeProps(utf8(type))
    if (props === undefined) throw invalidType(type)
    return props
  }

  async setTypeProps(type: Uint8Array, props: BucketPropsMap): Promise<void> {
    const change = await this.types.update(utf8(type), props)
    if (change.kind === 'invalid') throw new BucketPropsError(change.errors)
    if (change.kind === 'refused') throw invalidType(type)
  }

  private refresh(keys: readonly Uint8Array[]): void {
    for (const key of keys) {
      const type = metaKeys.typeName(key)
      if (type !== undefined) {
        this.types.refresh(type)
        continue
      }
      if (metaKeys.securityNames(key) !== undefined) continue
      const id = overrideKey(metaKeys.propsBucket(key))
      const props = this.metadata.get(key)
      if (props === undefined) this.overrides.delete(id)
      else this.overrides.set(id, props)
    }
    this.resolved.clear()
  }
}

/** The unknown-type error for bucket and listing requests. */
export function noSuchType(type: Uint8Array): RiakError {
  const name = isDefaultType(type) ? 'default' : utf8(type)
  return new RiakError(`No bucket-type named '${name}'`)
}

/** The unknown-type error for bucket type requests. */
function invalidType(type: Uint8Array): RiakError {
  return new RiakError(`Invalid bucket type: <<"${utf8(type)}">>`)
}
