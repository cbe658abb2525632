/** Data type helpers shared by the HTTP and Protocol Buffers listeners. */

import { dataKinds, type DataKind } from '../../datatype/data-values.ts'
import { decodeContext, type VersionVector } from '../../datatype/version-vector.ts'
import type { RiakNode } from '../../node/node.ts'
import { RiakError, type BucketId } from '../../objects/requests.ts'
import { TermError } from '../../terms/external-term.ts'

/** The properties that decide whether a bucket may hold data types; undefined for an unknown bucket type. */
export function datatypeProps(
  node: RiakNode,
  bucketId: BucketId,
): { readonly allowMult: boolean; readonly datatype: DataKind | undefined } | undefined {
  try {
    const props = node.buckets.props(bucketId)
    const datatype = props.get('datatype')
    return {
      allowMult: props.get('allow_mult') === true,
      datatype: dataKinds.find((kind) => kind === datatype),
    }
  } catch (error) {
    if (error instanceof RiakError) return undefined
    throw error
  }
}

/**
 * Decodes a client's causal context.
 * @throws RiakError if it is invalid (a Riak vnode would crash).
 */
export function readContext(bytes: Uint8Array | undefined): VersionVector | undefined {
  if (bytes === undefined) return undefined
  try {
    return decodeContext(bytes)
  } catch (error) {
    if (error instanceof TermError) throw new RiakError('invalid_context')
    throw error
  }
}
