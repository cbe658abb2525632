/** `/api/media`: uploads and lists files. */

import { z } from 'zod'

import { InvalidInputError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import { mediaPath } from '../../../buckets/media/urls.ts'
import { toMediaJson, storeUpload } from '../files/uploads.ts'
import { endpoint, paging, searchParam, type Endpoint } from './endpoint.ts'
import { defineResponse, nextSchema, timeSchema } from './schema-names.ts'

const fileSchema = defineResponse('File', 'An uploaded file. Its content is immutable.', {
  hash: z.string().describe('SHA-256 of its bytes.'),
  url: z.string().describe('The file’s path on this site.'),
  name: z.string(),
  contentType: z.string().describe('Detected from the content, regardless of the file name.'),
  byteLength: z.int().min(0),
  width: z.int().describe('The width of an image, in pixels.').exactOptional(),
  height: z.int().exactOptional(),
  addedAt: timeSchema.nullable(),
  by: z.string().describe('The first uploader, or empty if unknown.'),
})

const filesSchema = defineResponse('Files', 'Uploaded files, newest first.', {
  media: z.array(fileSchema),
  next: nextSchema,
  unread: z.array(z.string()).describe('The hashes of files that are temporarily unavailable.'),
})

export const mediaEndpoints: readonly Endpoint[] = [
  endpoint({
    id: 'listFiles',
    at: 'GET /api/media',
    summary: 'List uploaded files.',
    scope: 'read',
    query: z.object({
      ...paging(limits.apiLimitMax),
      find: searchParam('Search terms to match in the file name.'),
    }),
    response: filesSchema,
    statuses: { 200: 'A page of files.' },
    async run({ web, query }) {
      const { files, next, unread } = await web.blog.media.page(query)
      return { value: { media: files.map(toMediaJson), next, unread } }
    },
  }),
  // The id is the hash of the bytes, so a repeated upload needs no Idempotency-Key.
  endpoint({
    id: 'uploadFile',
    at: 'POST /api/media',
    summary: 'Upload an image, video, audio file or PDF.',
    details: `Send one file of at most ${limits.mediaBytesMax / 1_048_576} MB, either as multipart form data or as the raw body with its name in \`?name=\`. Uploading identical content returns the existing file.`,
    scope: 'write',
    headers: ['Idempotency-Key'],
    query: z.object({
      name: z.string().describe('The file name, for a raw upload.').exactOptional(),
    }),
    takesFile: true,
    response: fileSchema,
    statuses: { 200: 'The file already exists.', 201: 'The file was stored.' },
    responseHeaders: ['Location'],
    errorCodes: ['BLOG_NOT_MEDIA', 'BLOG_BAD_FORM'],
    run: ({ web, c, caller }) =>
      web.uploads.receive(c.req.raw, async (files) => {
        const [upload] = files
        if (upload === undefined || files.length > 1) {
          const message = 'must be one file: a part with a filename, or the body itself'
          throw new InvalidInputError([{ field: 'file', message }])
        }
        const { file, isNew } = await storeUpload(web.blog.media, upload, caller.name)
        const headers = { location: web.links.absolute(mediaPath(file)) }
        return { value: toMediaJson(file), status: isNew ? 201 : 200, headers }
      }),
  }),
]
