/** `/api/media`: uploads, lists and deletes files. */

import { z } from 'zod'

import { InvalidInputError } from '../../../common/errors.ts'
import { limits } from '../../../common/limits.ts'
import { rejectUnknownFields } from '../../../common/validation/strict-input.ts'
import { isMediaId, mediaPath, parseMediaId } from '../../../../buckets/media/urls.ts'
import type { MediaFile } from '../../../store/blog/blog.ts'
import type { AppContext } from '../context/app-context.ts'
import { toMediaJson, storeUpload } from '../files/uploads.ts'
import { readFileUsage } from '../queries/file-usage.ts'
import { requireFound } from '../request/problem.ts'
import { endpoint, idempotencyKey, paging, searchParam, type Endpoint } from './endpoint.ts'
import { defineResponse, nextSchema, timeSchema } from './schema-names.ts'
import { flagIncomplete, incompleteSchema } from './incomplete.ts'

const fileSchema = defineResponse('File', 'An uploaded file. Its content is immutable.', {
  hash: z.string().describe('SHA-256 of its bytes.'),
  url: z
    .string()
    .describe('The file’s path, including the blog’s base path. It also works in a post.'),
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
  incomplete: incompleteSchema,
})

const usageSchema = defineResponse('FileUsage', 'Where a file is used.', {
  posts: z.array(
    z.object({
      id: z.string(),
      title: z.string(),
      slug: z.string(),
      status: z.enum(['draft', 'published', 'deleted']),
    }),
  ),
  inSettings: z.boolean().describe('Whether a setting, such as the logo, or a profile uses it.'),
  isReliable: z.boolean().describe('False if some posts may have been unavailable.'),
  next: nextSchema,
})

/** The uploaded name is not accepted, because several files can have it. */
function parseFileName(name: string): string {
  const fileId = isMediaId(name) ? name : parseMediaId(`/media/${name}`)
  return requireFound(
    fileId,
    'Use the file’s hash, or the name in its URL, such as boat-7v3m9g2qf8t4.jpg.',
  )
}

const toFileJson = ({ links }: AppContext, file: MediaFile) => ({
  ...toMediaJson(file),
  url: links.basePath + mediaPath(file),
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
      return {
        value: {
          media: files.map((file) => toFileJson(web, file)),
          next,
          unread,
          ...flagIncomplete(web),
        },
      }
    },
  }),
  endpoint({
    id: 'uploadFile',
    at: 'POST /api/media',
    summary: 'Upload an image, video, audio file or PDF.',
    details: `Send one file of at most ${limits.mediaBytesMax / 1_048_576} MB, either as multipart form data or as the raw body with its name in \`?name=\`. Uploading identical content returns the existing file. It restores a deleted one, unless the request repeats an \`Idempotency-Key\`.`,
    scope: 'write',
    headers: ['Idempotency-Key', 'Content-Disposition'],
    query: z.object({
      name: z.string().describe('The file name. Defaults to the one in the form.').exactOptional(),
    }),
    takesFile: true,
    response: fileSchema,
    statuses: { 200: 'The file already exists.', 201: 'The file was stored.' },
    responseHeaders: ['Location'],
    errorCodes: ['BLOG_NOT_MEDIA', 'BLOG_BAD_FORM'],
    run: ({ web, c, caller, query }) =>
      web.uploads.receive(c.req.raw, async (files, fieldNames) => {
        const [upload] = files
        if (upload === undefined || files.length > 1) {
          const message = 'must be one file: a part with a filename, or the body itself'
          throw new InvalidInputError([{ field: 'file', message }])
        }
        const message = 'is unknown; send only the file, with any other name in ?name='
        rejectUnknownFields(fieldNames.map((name) => ({ path: [name], message })))
        const named = { ...upload, name: query.name || upload.name }
        const { file, isNew } = await storeUpload(web.blog.media, named, caller.name, {
          ...idempotencyKey(c.req.raw.headers),
          isByToken: true,
        })
        const headers = { location: web.links.absolute(mediaPath(file)) }
        return { value: toFileJson(web, file), status: isNew ? 201 : 200, headers }
      }),
  }),
  endpoint({
    id: 'readFileUsage',
    at: 'GET /api/media/{name}/usage',
    summary: 'List the posts that use a file.',
    details:
      'This scans all posts and their unpublished changes. On a large blog, follow `next` even if a page is empty.',
    scope: 'read',
    query: z.object({ cursor: paging(limits.apiLimitMax).cursor }),
    response: usageSchema,
    statuses: { 200: 'A page of posts. It also works after the file is deleted.' },
    run: async ({ web, query, param }) => ({
      value: await readFileUsage(web.blog, parseFileName(param('name')), query.cursor),
    }),
  }),
  endpoint({
    id: 'deleteFile',
    at: 'DELETE /api/media/{name}',
    summary: 'Delete a file.',
    details: 'Its URLs return 404, even if posts still use it. Upload it again to restore it.',
    scope: 'write',
    statuses: { 204: 'The file is deleted.' },
    async run({ web, caller, param }) {
      requireFound(await web.blog.media.remove(parseFileName(param('name')), caller.name))
      return new Response(null, { status: 204 })
    },
  }),
]
