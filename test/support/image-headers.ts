/** Minimal images of known dimensions, one per format. */

export const png = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAMAAAACCAIAAAASFvFNAAAAEElEQVR4nGP4z8AARAwQCgAf7gP9mVZRRgAAAABJRU5ErkJggg==',
  'base64',
)
export const gif = Buffer.from(
  'R0lGODlhBQAEAIAAAAAAAP///yH5BAEAAAAALAAAAAAFAAQAAAIEhI+pWwA7',
  'base64',
)
export const svg = Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 40 20"/>')
/** VP8X: a canvas of 30 × 20. */
export const webp = Buffer.from(
  '524946461a000000574542505650385800000000000000001d00001300005650382000000000',
  'hex',
)
/** The header of an 8 × 4 JPEG with an EXIF rotation of 90°. */
export const rotatedJpeg = Buffer.from(
  'ffd8' +
    'ffe1002245786966000049492a000800000001001201030001000000060000000000' +
    '0000' +
    'ffc0001108000400080301220002110103110100' +
    'ffd9',
  'hex',
)
