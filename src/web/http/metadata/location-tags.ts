/** Audio tags are kept, because players show the title, cover and chapters. Only those that can hold a position are not. */

/** Matches free-form tag names such as `com.apple.quicktime.location.ISO6709`, `GEO_LOCATION` and `GPSLatitude`. */
export function isLocationTag(name: string): boolean {
  return /location|gps|(?:lat|long|alt)itude|coord|6709|xyz|xmp|\bgeo|\b(?:lat|lon|lng|loci)\b/i.test(
    name.replaceAll('_', ' '),
  )
}
