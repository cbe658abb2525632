/**
 * Receives uploads, enforces their size limits, detects their type and stores them by hash.
 *
 * Invariants: permissions are checked before the body is read. Concurrent uploads use at most `uploadsHeldBytesMax` of
 * memory. A file's type is sniffed from its content, never taken from its name or a header.
 */

import { mediaPath } from '../../../../buckets/media/urls.ts'
import { sanitiseFileName, isHeic, sniffContentType } from '../../../../buckets/media/file-types.ts'
import { hasRole, type Role } from '../../../common/blog/roles.ts'
import { InvalidInputError, OperationError } from '../../../common/errors.ts'
import { reason } from '../../../common/validation/faults.ts'
import { limits } from '../../../common/limits.ts'
import type { Media, MediaFile } from '../../../store/blog/blog.ts'
import { readImageSize } from '../rendering/image-sizes.ts'
import { WebError } from '../request/problem.ts'
import { readBody } from '../request/read-body.ts'
import {
  parseBoundary,
  getDispositionParameter,
  parseMultipart,
  type FormPart,
} from './multipart.ts'

/** The limit on the total declared size of concurrent uploads. Further uploads get a 503. */
export const uploadsHeldBytesMax = 268_435_456

export interface UploadedFile {
  /** The unsanitised name from the client. */
  readonly name: string
  readonly bytes: Uint8Array
}

export interface Uploads {
  /**
   * Reads the files of a multipart form, or the raw body as one file.
   *
   * @param handle - also gets the names of the form's text fields. The files' memory stays reserved while it runs.
   * @throws WebError BLOG_BODY_TOO_LARGE (before reading, if the declared length is too large) or BLOG_BAD_FORM;
   *   OperationError BLOG_OVERLOADED if the memory limit is reached.
   */
  receive<T>(
    request: Request,
    handle: (files: readonly UploadedFile[], fieldNames: readonly string[]) => Promise<T>,
  ): Promise<T>
  /**
   * Reserves `bytesMax` while `handle` runs.
   * @throws OperationError BLOG_OVERLOADED
   */
  hold<T>(bytesMax: number, handle: () => Promise<T>): Promise<T>
}

const tooLargeMessage = reason('fileSize', {
  size: limits.mediaBytesMax / 1_048_576,
  bytes: limits.mediaBytesMax,
})

export function createUploads(): Uploads {
  let reservedBytes = 0
  const hold = async <T>(bytesMax: number, handle: () => Promise<T>): Promise<T> => {
    // defence: total-upload-limit
    if (reservedBytes + bytesMax > uploadsHeldBytesMax) {
      throw new OperationError('BLOG_OVERLOADED', reason('filesComing'))
    }
    reservedBytes += bytesMax
    try {
      return await handle()
    } finally {
      reservedBytes -= bytesMax
    }
  }
  return {
    hold,
    async receive(request, handle) {
      const boundary = parseBoundary(request.headers.get('content-type'))
      const bytesMax =
        limits.mediaBytesMax + (boundary === undefined ? 0 : limits.uploadFormBytesMax)
      const length = Number(request.headers.get('content-length') ?? Number.NaN)
      if (length > bytesMax) throw new WebError('BLOG_BODY_TOO_LARGE', tooLargeMessage)
      const isDeclared = Number.isSafeInteger(length)
      return hold(isDeclared ? length : bytesMax, async () => {
        const expected = isDeclared ? length : 0
        const body = await readBody(request, bytesMax, { expected, tooLargeMessage })
        if (boundary === undefined) return await handle([toRawFile(request, body)], [])
        const parts = await parseMultipart(body, boundary)
        const fields = parts.filter(({ fileName }) => fileName === undefined)
        return await handle(
          selectFiles(parts),
          fields.map(({ name }) => name),
        )
      })
    },
  }
}

function toRawFile(request: Request, bytes: Buffer): UploadedFile {
  const disposition = request.headers.get('content-disposition') ?? ''
  const name =
    new URL(request.url).searchParams.get('name') ??
    getDispositionParameter(disposition, 'filename')
  return { name: name ?? '', bytes }
}

function selectFiles(parts: readonly FormPart[]): readonly UploadedFile[] {
  return parts.flatMap(({ fileName, bytes }) =>
    // Browsers send an empty part if no file was chosen.
    fileName === undefined || (fileName === '' && bytes.length === 0)
      ? []
      : [{ name: fileName, bytes }],
  )
}

type UploadOptions = Pick<Parameters<Media['put']>[0], 'idempotencyKey' | 'isByToken'> & {
  readonly role?: Role | 'none' | undefined
}

/**
 * Stores a file with its sniffed type.
 * @param options.role - the uploader's role. API tokens and the library have none, and may restore a deleted file.
 * @throws WebError BLOG_NOT_MEDIA or BLOG_ROLE_TOO_LOW; InvalidInputError for an empty file.
 */
export async function storeUpload(
  media: Pick<Media, 'put'>,
  { name, bytes }: UploadedFile,
  by: string,
  { role, ...options }: UploadOptions = {},
): Promise<{ readonly file: MediaFile; readonly isNew: boolean }> {
  if (bytes.length === 0) throw new InvalidInputError([{ field: 'file', ...reason('fileEmpty') }])
  // defence: file-type-detection
  const contentType = sniffContentType(bytes)
  if (contentType === undefined) {
    throw new WebError('BLOG_NOT_MEDIA', reason(isHeic(bytes) ? 'heic' : 'notMediaKind'))
  }
  const size = contentType.startsWith('image/') ? readImageSize(bytes) : undefined
  return media.put({
    bytes,
    name: sanitiseFileName(name, contentType),
    contentType,
    by,
    size,
    ...options,
    assertMayRestore() {
      // defence: only-editors-restore-files
      if (role !== undefined && !hasRole(role, 'editor'))
        throw new WebError('BLOG_ROLE_TOO_LOW', reason('fileDeleted'))
    },
  })
}

/** A file as JSON. Its `url` has no base path, so the editor can insert it. */
export function toMediaJson(file: MediaFile): MediaFile & { readonly url: string } {
  const { hash, name, contentType, byteLength, width, height, addedAt, by } = file
  const size = width === undefined || height === undefined ? {} : { width, height }
  return { hash, url: mediaPath(file), name, contentType, byteLength, ...size, addedAt, by }
}
