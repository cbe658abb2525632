/** Reads a stored media file into one buffer. */

import type { Media } from '../../src/store/blog/blog.ts'

export async function wholeFile(
  media: Pick<Media, 'open'>,
  hash: string,
): Promise<Uint8Array | undefined> {
  const file = await media.open(hash)
  if (file === undefined) return undefined
  const pieces: Uint8Array[] = []
  for await (const piece of file.bytes()) pieces.push(piece)
  return Buffer.concat(pieces)
}
