/** `/api/media`: upload a file, and see what was uploaded. */

import { z } from 'zod'

import { InvalidInputError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import { mediaPath } from '../../../buckets/media/urls.ts'
import { toMediaJson, storeUpload } from '../files/uploads.ts'
import { endpoint, paging, findWords, type Endpoint } from './endpoint.ts'
import { answers, nextSchema, timeSchema } from './schema-names.ts'

const fileSchema = answers('File', 'An uploaded file. Its bytes never change.', {
  hash: z.string().describe('SHA-256 of its bytes.'),
  url: z.string().describe('A path of this site.'),
  name: z.string(),
  contentType: z.string().describe('By its bytes, whatever it was called.'),
  byteLength: z.int().min(0),
  width: z.int().describe('Of a picture, in pixels.').exactOptional(),
  height: z.int().exactOptional(),
  addedAt: timeSchema.nullable(),
  by: z.string().describe('Who uploaded it first; empty: not known.'),
})

const filesSchema = answers('Files', 'Uploaded files, newest first.', {
  media: z.array(fileSchema),
  next: nextSchema,
  unread: z.array(z.string()).describe('Hashes of files that could not be read just now.'),
})

export const mediaEndpoints: readonly Endpoint[] = [
  endpoint({
    id: 'listFiles',
    at: 'GET /api/media',
    summary: 'What was uploaded.',
    scope: 'read',
    query: z.object({
      ...paging(limits.apiLimitMax),
      find: findWords('Words in the name.'),
    }),
    answer: filesSchema,
    statuses: { 200: 'A page of them.' },
    async run({ web, query }) {
      const { files, next, unread } = await web.blog.media.page(query)
      return { value: { media: files.map(toMediaJson), next, unread } }
    },
  }),
  // The id is the hash of the bytes, so a repeated upload needs no Idempotency-Key.
  endpoint({
    id: 'uploadFile',
    at: 'POST /api/media',
    summary: 'Upload a picture, film, sound or PDF.',
    details: `One file of at most ${limits.mediaBytesMax / 1_048_576} MB: a part of a form, or the body itself with its name in \`?name=\`. The same bytes again are the same file.`,
    scope: 'write',
    headers: ['Idempotency-Key'],
    query: z.object({
      name: z.string().describe('Where the file is the body itself.').exactOptional(),
    }),
    takesFile: true,
    answer: fileSchema,
    statuses: { 200: 'It was here already.', 201: 'It is stored.' },
    tells: ['Location'],
    fails: ['BLOG_NOT_MEDIA', 'BLOG_BAD_FORM'],
    run: ({ web, c, caller }) =>
      web.uploads.receive(c.req.raw, async (files) => {
        const [sent] = files
        if (sent === undefined || files.length > 1) {
          const message = 'must be one file: a part with a filename, or the body itself'
          throw new InvalidInputError([{ field: 'file', message }])
        }
        const { file, isNew } = await storeUpload(web.blog.media, sent, caller.name)
        const headers = { location: web.links.absolute(mediaPath(file)) }
        return { value: toMediaJson(file), status: isNew ? 201 : 200, headers }
      }),
  }),
]
