/** Submits HTML forms as a browser would. */

import { parseAttributes, sentForm } from '../../src/testing/simulator/clients/sent-form.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import { toPostsVersion } from '../../src/web/http/admin/common/displayed-version.ts'

export { sentForm }

/** What the post list submits for Publish if it displays these posts as they are now. */
export async function bulkPublishForm(
  { posts }: Pick<Blog, 'posts'>,
  ...ids: string[]
): Promise<Record<string, string>> {
  const displayed = await Promise.all(ids.map(async (id) => (await posts.read(id))!))
  return { do: 'published', every: ids.join(' '), seen: toPostsVersion(displayed) }
}

/** The field that the first button with this label submits. */
export function buttonField(html: string, label: string): Record<string, string> {
  const buttons = [...html.matchAll(/(<button [^>]*>)([^<]*)</g)]
  const tag = buttons.find((match) => match[2] === label)?.[1]
  if (tag === undefined) throw new Error(`no button "${label}"`)
  const attributes = parseAttributes(tag)
  return { [attributes.get('name') ?? '']: attributes.get('value') ?? '' }
}

/** Accepts the publish step if the response is one. @param send - submits a form to the same URL. */
export async function confirmIfAsked(
  response: Response,
  send: (form: URLSearchParams) => Promise<Response>,
): Promise<Response> {
  const html = await response.clone().text()
  return html.includes('id="publish-step"') ? send(sentForm(html, 'id="publish-step"')) : response
}
