import { bucketTypes as definitions } from '../../buckets/bucket-types.ts'

/** The bucket types that a blog needs, for `startRiak({ bucketTypes })`. */
export const bucketTypes: Readonly<
  Record<string, Readonly<Record<string, number | boolean | string>>>
> = Object.fromEntries(definitions.map(({ type, props }) => [type, { ...props }]))
