/**
 * Bucket types: created, ready, active.
 *
 *     create ──▶ created ──every member has it──▶ ready ──activate──▶ active ──update──▶ active
 *                (immediately on a standalone node)
 *
 * Invariant: `default` always exists, is active, and is neither created nor updated.
 * Not here: what a property may hold (`bucket-props.ts`), the printed forms (`console/`).
 *
 * Source: basho/riak_core src/riak_core_bucket_type.erl, riak_core_claimant.erl.
 */

import { metaKeys } from '../objects/meta-keys.ts'
import {
  defaultTypeProps,
  newTypeProps,
  sortedProps,
  validateProps,
  type BucketPropsMap,
  type PropError,
  type PropValue,
} from './bucket-props.ts'
import type { ClusterMetadata } from './cluster-metadata.ts'
import { limitConcurrency } from '../../common/concurrency/async.ts'

export type BucketTypeStatus =
  | { readonly kind: 'undefined' }
  /** `created`: some member of the cluster does not have it yet. `ready`: it may be activated. */
  | { readonly kind: 'created' | 'ready' | 'active'; readonly props: BucketPropsMap }

export type BucketTypeChange =
  | { readonly kind: 'done' }
  /** Riak's validation errors, such as `not_integer` for `n_val`. */
  | { readonly kind: 'invalid'; readonly errors: readonly PropError[] }
  /** An atom: `already_active`, `undefined`, `not_active`, `default_type`, `bad_name`. */
  | { readonly kind: 'refused'; readonly reason: string }

/**
 * Creates and activates the types, or updates them if they are active.
 * @throws Error naming the type that was rejected.
 */
export async function ensureBucketTypes(
  types: BucketTypes,
  wanted: ReadonlyMap<string, BucketPropsMap>,
): Promise<void> {
  for (const [type, props] of wanted) {
    const reason = await ensureBucketType(types, type, props)
    if (reason !== undefined) throw new Error(`the bucket type ${type} was refused: ${reason}`)
  }
}

async function ensureBucketType(
  types: BucketTypes,
  type: string,
  props: BucketPropsMap,
): Promise<string | undefined> {
  const status = await types.status(type)
  if (status.kind === 'active') {
    const changed = [...props].filter(([name, value]) => status.props.get(name) !== value)
    return changed.length === 0
      ? undefined
      : failureReason(await types.update(type, new Map(changed)))
  }
  return failureReason(await types.create(type, props)) ?? failureReason(await types.activate(type))
}

function failureReason(change: BucketTypeChange): string | undefined {
  if (change.kind === 'done') return undefined
  if (change.kind === 'refused') return change.reason
  return change.errors.map(({ property, reason }) => `${property}: ${reason}`).join(', ')
}

/** The name is hashed and part of disk keys. */
const nameBytesMax = 1_024

/** Implements the `riak-admin bucket-type` commands. The console formats their results. */
export class BucketTypes {
  private readonly metadata: ClusterMetadata
  private readonly claimant: () => string
  private readonly types = new Map<string, BucketPropsMap>()
  /** Serialises changes to prevent lost updates. */
  private readonly serially = limitConcurrency(1)

  /** @param claimant - returns the cluster's claimant: a new type stores its name. */
  constructor(metadata: ClusterMetadata, claimant: () => string) {
    this.metadata = metadata
    this.claimant = claimant
  }

  /** Reads this type again from the metadata. */
  refresh(type: string): void {
    const props = this.metadata.get(metaKeys.type(type))
    if (props === undefined) this.types.delete(type)
    else this.types.set(type, props)
  }

  /** `default` first, then by name. */
  list(): readonly { readonly type: string; readonly active: boolean }[] {
    const names = [...this.types.keys()].toSorted()
    const types = names.map((type) => ({ type, active: this.activeProps(type) !== undefined }))
    return [{ type: 'default', active: true }, ...types]
  }

  /** For an inactive type, this checks whether it has propagated to every member. */
  async status(type: string): Promise<BucketTypeStatus> {
    const active = this.activeProps(type)
    if (active !== undefined) return { kind: 'active', props: active }
    const props = this.types.get(type)
    if (props === undefined) return { kind: 'undefined' }
    const isReady = await this.metadata.isPropagated(metaKeys.type(type))
    return { kind: isReady ? 'ready' : 'created', props }
  }

  /** The properties for requests; undefined while a type is not active. */
  activeProps(type: string): BucketPropsMap | undefined {
    if (type === 'default') return defaultTypeProps
    const props = this.types.get(type)
    return props?.get('active') === true ? props : undefined
  }

  /** Before the first activation Riak warns that the cluster can no longer be downgraded to 1.x. */
  anyActivated(): boolean {
    return this.list().some(({ type, active }) => active && type !== 'default')
  }

  /** May be repeated until the type is active; the node sets the property `claimant`. */
  create(type: string, props: BucketPropsMap): Promise<BucketTypeChange> {
    return this.serially(async () => {
      const { length } = Buffer.from(type)
      if (type === 'default') return refused('default_type')
      if (length === 0 || length > nameBytesMax) return refused('bad_name')
      if (this.activeProps(type) !== undefined) return refused('already_active')
      const checked = validateProps('create', newTypeProps, props)
      if (checked.kind === 'invalid') return checked
      const internalProps: [string, PropValue][] = [
        ['active', false],
        ['claimant', this.claimant()],
      ]
      await this.store(type, new Map([...newTypeProps, ...checked.props, ...internalProps]))
      return { kind: 'done' }
    })
  }

  /** Activating an active type again succeeds without a change, as in Riak. */
  activate(type: string): Promise<BucketTypeChange> {
    return this.serially(async () => {
      const status = await this.status(type)
      if (status.kind === 'undefined') return refused('undefined')
      if (status.kind === 'created') return refused('not_ready')
      if (status.kind === 'ready') {
        await this.store(type, new Map([...status.props, ['active', true]]))
      }
      return { kind: 'done' }
    })
  }

  update(type: string, props: BucketPropsMap): Promise<BucketTypeChange> {
    return this.serially(async () => {
      if (type === 'default') return refused('default_type')
      const status = await this.status(type)
      if (status.kind === 'undefined') return refused('undefined')
      if (status.kind !== 'active') return refused('not_active')
      const checked = validateProps('update', status.props, props)
      if (checked.kind === 'invalid') return checked
      await this.store(type, sortedProps(new Map([...status.props, ...checked.props])))
      return { kind: 'done' }
    })
  }

  private store(type: string, props: BucketPropsMap): Promise<void> {
    return this.metadata.put(metaKeys.type(type), props)
  }
}

function refused(reason: string): BucketTypeChange {
  return { kind: 'refused', reason }
}
