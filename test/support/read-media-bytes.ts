/** Reads a stored media file into one buffer. */

import type { Media } from '../../src/store/blog/blog.ts'

export async function readMediaBytes(
  media: Pick<Media, 'open'>,
  hash: string,
): Promise<Uint8Array | undefined> {
  const file = await media.open(hash)
  if (file === undefined) return undefined
  const chunks: Uint8Array[] = []
  for await (const chunk of file.bytes()) chunks.push(chunk)
  return Buffer.concat(chunks)
}
