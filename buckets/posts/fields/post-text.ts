/** Defines a post's text: what is searched, and where a link counts as a use of an uploaded file. */

import type { OptionalFieldName } from './optional-fields.ts'
import { textFieldNames, type PostFields, type TextFieldName } from './post-fields.ts'

type OtherFieldName = Exclude<keyof PostFields, TextFieldName | OptionalFieldName>

/** An optional field holds text if that is its kind. Every other field must be listed here. */
const holdsText: Readonly<Record<OtherFieldName, boolean>> = {
  body: true,
  data: true,
  // Search indexes the title and tags separately, and they cannot contain links.
  title: false,
  tags: false,
  tagNames: false,
  slug: false,
  status: false,
  kind: false,
  author: false,
  publishedAt: false,
  aliases: false,
  relations: false,
  carries: false,
  withdrawn: false,
  feedId: false,
  revisedAt: false,
  webOnly: false,
  inReview: false,
  isDoubtful: false,
  slugSource: false,
  type: false,
}

const fieldsWithText = [
  ...textFieldNames,
  ...(Object.keys(holdsText) as OtherFieldName[]).filter((name) => holdsText[name]),
]

/** The non-empty strings in the text fields, the body and the custom fields, in that order. */
export function listPostTexts(fields: PostFields): readonly string[] {
  return fieldsWithText.flatMap((name) => listStrings(fields[name]))
}

/** The same strings as one text, separated by blank lines. */
export function joinPostText(fields: PostFields): string {
  return listPostTexts(fields).join('\n\n')
}

function listStrings(value: unknown): readonly string[] {
  if (typeof value === 'string') return value === '' ? [] : [value]
  return typeof value === 'object' && value !== null
    ? Object.values(value).flatMap(listStrings)
    : []
}
