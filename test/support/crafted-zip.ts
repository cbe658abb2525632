/** Builds malformed zip files, with control over every field of every entry. */

import { crc32, deflateRawSync } from 'node:zlib'

export interface CraftedFile {
  /** Pass a buffer for a name that is not UTF-8. It is flagged as CP437, as old archivers do. */
  readonly name: string | Buffer
  readonly bytes: Uint8Array | string
  readonly isPacked?: boolean
  /** Overrides the value recorded in the central directory. */
  readonly crc?: number
  readonly byteLength?: number
  /** The Unix mode, including the file type. */
  readonly mode?: number
  readonly isEncrypted?: boolean
  /** Points this entry at the data of the file with this index. */
  readonly at?: number
  /** Writes the sizes and offset as 64-bit values. */
  readonly isZip64?: boolean
}

/** @param total - the entry count declared in the end of central directory record. */
export function craftedZip(files: readonly CraftedFile[], total: number = files.length): Buffer {
  const parts: Buffer[] = []
  const headerOffsets: number[] = []
  const directory: Buffer[] = []
  let offset = 0
  for (const file of files) {
    const plain = toBuffer(file.bytes)
    const packed = file.isPacked === true ? deflateRawSync(plain) : plain
    const headerOffset = file.at === undefined ? offset : (headerOffsets[file.at] ?? 0)
    headerOffsets.push(headerOffset)
    const fields = buildHeaderFields(file, plain, packed)
    if (file.at === undefined) {
      const header = Buffer.concat([Buffer.from('PK\u0003\u0004'), fields.common, fields.name])
      parts.push(header, packed)
      offset += header.length + packed.length
    }
    directory.push(directoryEntry(file, fields, headerOffset))
  }
  const centralDirectory = Buffer.concat(directory)
  const end = Buffer.alloc(22)
  end.write('PK\u0005\u0006', 'latin1')
  end.writeUInt16LE(Math.min(total, 0xffff), 8)
  end.writeUInt16LE(Math.min(total, 0xffff), 10)
  end.writeUInt32LE(centralDirectory.length, 12)
  end.writeUInt32LE(offset, 16)
  const isLarge = total > 0xffff
  const end64 = isLarge ? buildZip64End(total, centralDirectory.length, offset) : Buffer.alloc(0)
  return Buffer.concat([...parts, centralDirectory, end64, end])
}

/** Avoids a copy, because a zip bomb refers to the same bytes hundreds of times. */
function toBuffer(bytes: Uint8Array | string): Buffer {
  return typeof bytes === 'string'
    ? Buffer.from(bytes)
    : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength)
}

interface HeaderFields {
  readonly name: Buffer
  /** The fields shared by both headers, from "version needed" to "extra field length". */
  readonly common: Buffer
  readonly extra: Buffer
  readonly packedBytes: number
  readonly plainBytes: number
}

function buildHeaderFields(file: CraftedFile, plain: Buffer, packed: Buffer): HeaderFields {
  const name = Buffer.from(file.name)
  const isUtf8 = typeof file.name === 'string'
  const plainBytes = file.byteLength ?? plain.length
  const common = Buffer.alloc(26)
  common.writeUInt16LE(file.isZip64 === true ? 45 : 20, 0)
  common.writeUInt16LE((isUtf8 ? 0x800 : 0) | (file.isEncrypted === true ? 1 : 0), 2)
  common.writeUInt16LE(file.isPacked === true ? 8 : 0, 4)
  common.writeUInt16LE(0x21, 8)
  common.writeUInt32LE(file.crc ?? crc32(plain), 10)
  common.writeUInt32LE(packed.length, 14)
  common.writeUInt32LE(Math.min(plainBytes, 0xffff_ffff), 18)
  common.writeUInt16LE(name.length, 22)
  const extra = Buffer.alloc(file.isZip64 === true ? 28 : 0)
  return { name, common, extra, packedBytes: packed.length, plainBytes }
}

function directoryEntry(file: CraftedFile, fields: HeaderFields, headerOffset: number): Buffer {
  const { name, extra, packedBytes, plainBytes } = fields
  const common = Buffer.from(fields.common)
  const rest = Buffer.alloc(14)
  rest.writeUInt32LE(((file.mode ?? 0) << 16) >>> 0, 6)
  rest.writeUInt32LE(headerOffset, 10)
  if (file.isZip64 === true) {
    common.writeUInt32LE(0xffff_ffff, 14)
    common.writeUInt32LE(0xffff_ffff, 18)
    rest.writeUInt32LE(0xffff_ffff, 10)
    extra.writeUInt16LE(1, 0)
    extra.writeUInt16LE(24, 2)
    extra.writeBigUInt64LE(BigInt(plainBytes), 4)
    extra.writeBigUInt64LE(BigInt(packedBytes), 12)
    extra.writeBigUInt64LE(BigInt(headerOffset), 20)
  }
  common.writeUInt16LE(extra.length, 24)
  const madeByUnix = Buffer.from([20, 3])
  return Buffer.concat([Buffer.from('PK\u0001\u0002'), madeByUnix, common, rest, name, extra])
}

function buildZip64End(total: number, listedBytes: number, offset: number): Buffer {
  const end = Buffer.alloc(56 + 20)
  end.write('PK\u0006\u0006', 'latin1')
  end.writeBigUInt64LE(44n, 4)
  end.writeBigUInt64LE(BigInt(total), 24)
  end.writeBigUInt64LE(BigInt(total), 32)
  end.writeBigUInt64LE(BigInt(listedBytes), 40)
  end.writeBigUInt64LE(BigInt(offset), 48)
  end.write('PK\u0006\u0007', 56, 'latin1')
  end.writeBigUInt64LE(BigInt(offset + listedBytes), 64)
  end.writeUInt32LE(1, 72)
  return end
}
