/** Submits HTML forms as a browser would. */

import { parseAttributes, sentForm } from '../../src/testing/simulator/clients/sent-form.ts'

export { sentForm }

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
