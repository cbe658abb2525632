/**
 * Handles rich text pasted into the editor. `POST /admin/pasted` converts it to Markdown. `/admin/pasted/picture`
 * copies an image to the media library, because image URLs from online documents expire within hours.
 */

import { fileNameFromUrl } from '../../../../../buckets/media/urls.ts'
import { limits } from '../../../../common/limits.ts'
import { toMediaJson, storeUpload } from '../../files/uploads.ts'
import { WebError } from '../../request/problem.ts'
import type { AdminFormContext } from '../common/admin-page.tsx'

/** Given the clipboard's plain `text`, it also returns the pattern with which the editor checks the Markdown. */
export async function convert({ web, c, form }: AdminFormContext): Promise<Response> {
  const html = form.get('html') ?? ''
  const text = form.get('text')
  const markdown = await web.rendered.convert(html, 'pastedToMarkdown')
  if (markdown === '') return c.json({})
  if (typeof text !== 'string') return c.json({ markdown })
  const pattern = await web.rendered.convert(JSON.stringify([html, text]), 'pastedToPattern')
  return c.json({ markdown, pattern })
}

export function copyImage({ web, c, form, signedIn }: AdminFormContext): Promise<Response> {
  const url = form.get('address') ?? ''
  return web.uploads.hold(limits.mediaBytesMax, async () => {
    const bytes = await web.downloads?.get(url, limits.mediaBytesMax)
    if (!(bytes instanceof Uint8Array)) {
      throw new WebError('BLOG_NOT_MEDIA', bytes?.reason ?? 'this server downloads no files')
    }
    const upload = { name: fileNameFromUrl(url) ?? 'picture', bytes }
    const { file } = await storeUpload(web.blog.media, upload, signedIn.name, {
      role: signedIn.role,
    })
    return c.json(toMediaJson(file))
  })
}
