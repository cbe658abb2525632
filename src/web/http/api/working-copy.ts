/** `GET /api/posts/{id}/working-copy`: the content that authors see in the editor. */

import { z } from 'zod'

import { pickEditableFields } from '../../../../buckets/posts/fields/post-fields.ts'
import { OperationError } from '../../../common/errors.ts'
import { formatHeads } from '../../../common/blog/heads.ts'
import { getShownValues } from '../../../store/blog/actions/current-draft.ts'
import { getTimeZone, previewFields } from '../queries/current-draft.ts'
import { endpoint, type Endpoint } from './endpoint.ts'
import { savedFields } from './post-schemas.ts'
import { readVisible } from './posts.ts'
import { defineResponse } from './schema-names.ts'

const workingCopySchema = defineResponse(
  'WorkingCopy',
  'A post as its authors see it in the editor.',
  {
    revision: z.string().describe('The saved revision that it is based on, for `If-Match`.'),
    isChanged: z
      .boolean()
      .describe('Whether it has changes that the saved post lacks, or overlaps.'),
    fields: z
      .object(savedFields)
      .describe('The current fields. They need not be a valid post yet.'),
    overlaps: z
      .array(
        z.object({
          field: z.string().describe('The name of a field, such as `title` or `body`.'),
          text: z
            .string()
            .describe(
              'The passage in `fields`. Without versions, it is empty and the field has its saved text.',
            ),
          versions: z
            .array(z.object({ text: z.string() }))
            .describe('What each side wrote. Very long and erased versions are omitted.'),
        }),
      )
      .describe('Overlapping edits that an author has yet to resolve in the editor.'),
  },
)

export const workingCopyEndpoint: Endpoint = endpoint({
  id: 'readWorkingCopy',
  at: 'GET /api/posts/{id}/working-copy',
  summary: 'Get the working copy of a post.',
  details:
    'Check it before publishing, because the saved post lacks what authors have typed since. Private autosaves are not included. The status is 503 if the working copy may be out of date.',
  scope: 'read',
  response: workingCopySchema,
  statuses: { 200: 'The working copy. Without changes, it has the fields of the saved post.' },
  async run({ web, caller, id }) {
    // Custom fields are parsed according to the site's content types.
    const [post] = await Promise.all([readVisible(web, id(), caller), web.layoutCache.load()])
    const { copy, isConfirmed } = await web.blog.workingCopies.open(post.id, post, getTimeZone(web))
    if (!isConfirmed) {
      throw new OperationError(
        'BLOG_UNSETTLED',
        'the working copy may be out of date: nodes are down or recovering; try again shortly',
      )
    }
    const { isChanged, basedOn, overlaps } = copy
    const values = getShownValues(copy, post)
    return {
      value: {
        revision: (isChanged && formatHeads(basedOn)) || post.revision,
        isChanged,
        fields: pickEditableFields(isChanged ? previewFields(web, values, post) : post),
        overlaps: overlaps.map(({ field, shown = '', versions }) => ({
          field,
          text: shown,
          versions: versions.map((version) => ({ text: version.text })),
        })),
      },
    }
  },
})
