/** Where an object is stored. `bucket` is the name of the site, so that one cluster can hold many blogs. */
export interface Location {
  /** Bucket type, e.g. `posts`; `default` for the untyped buckets. */
  readonly type: string
  readonly bucket: string
  readonly key: string
}

export type BucketLocation = Omit<Location, 'key'>

export function formatLocation(location: Location): string {
  return `${location.type}/${location.bucket}/${location.key}`
}

/**
 * The bucket, in the default type, for probes of the ring, disks and clocks. All sites share it, because
 * `cluster/grants.sh` cannot know their names.
 */
export const monitoringBucket = '~disk-marks'
