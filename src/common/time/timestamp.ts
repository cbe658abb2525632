/** The admin interface's time format. This file has no imports, so that browser code can use it too. */

/**
 * Creates a formatter for timestamps such as `Dec 26, 2017, 14:05 GMT+9`.
 *
 * @param language - a BCP 47 tag.
 * @param timeZone - a valid IANA name.
 */
export function createTimestampFormat(language: string, timeZone: string): Intl.DateTimeFormat {
  return new Intl.DateTimeFormat(language, {
    year: 'numeric',
    month: 'short',
    day: 'numeric',
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
    timeZone,
    timeZoneName: 'short',
  })
}
