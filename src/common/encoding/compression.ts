/** Compresses binary data that is stored in JSON. */

import { deflateRawSync, inflateRawSync } from 'node:zlib'

/** @returns base64url. */
export const compress = (bytes: Uint8Array): string =>
  deflateRawSync(bytes, { level: 3 }).toString('base64url')

/** @throws if the data is corrupt, or expands beyond `bytesMax`. */
export const decompress = (base64: string, bytesMax: number): Uint8Array =>
  inflateRawSync(Buffer.from(base64, 'base64url'), { maxOutputLength: bytesMax })
