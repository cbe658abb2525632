/**
 * Lektor: a page is a folder, and its text has fields with lines between them.
 *
 *     content/blog/to-porto/contents.lr        title: To Porto
 *     content/blog/to-porto/contents+fr.lr     ---
 *                                              body:
 *
 *                                              By train.
 *
 * Source: getlektor.com/docs/content (contents.lr, system fields, alternatives).
 */

import type { FrontMatter, HeadValue } from '../front-matter/head-values.ts'
import { kindOf, leftOut, type Site, type SiteFolder } from './site.ts'
import { fieldsOf, textNames, type Field } from './numbered-folders.ts'

const textFile = /^content\/(.+)\/contents(?:\+([\w-]+))?\.lr$/

export function openLektor(folder: SiteFolder): Site | undefined {
  const found = folder.files.find(({ path }) => textFile.test(path))
  if (found === undefined) return undefined
  return {
    seen: { origin: found.path, text: 'it looks like a site of Lektor' },
    dialect: { hasWholeBlocks: true },
    readHead: readLektorFields,
    place: ({ path, head = new Map(), body }) => {
      const [, address, language] = textFile.exec(path) ?? []
      if (address === undefined) return leftOut.outside
      if (/^(?:error|404)\b/.test(address)) return leftOut.errors
      if (body.trim() === '') return leftOut.lists
      const folders = address.split('/').slice(0, -1)
      const named = `${address}.md`
      const kind = kindOf(folders, named, head)
      return { head, kind, path: named, language, address: () => address }
    },
  }
}

/** Within a value, a line of dashes has one more. Lektor's own fields begin with `_`. */
function readLektorFields(text: string): FrontMatter {
  const fields = fieldsOf(text, /\n---[ \t]*(?:\n|$)/)
  const head = new Map(
    fields
      .filter((field) => !isText(field))
      .map(([name, value]) => [name.replace(/^_/, ''), fieldValue(name, value)]),
  )
  const body = textsIn(fields).replace(/^-(?=---+[ \t]*$)/gm, '')
  return { kind: 'head', head, body }
}

const headName =
  /^(?:_.*|title|summary|description|excerpt|abstract|authors?|tags|categories|.*(?:image|img|xml|rss|feed).*)$/

/** Each site names its fields as it likes: a long one is a text, too. */
function isText([name, value]: Field): boolean {
  const isLong = value.length > 150 || value.includes('\n')
  return textNames.includes(name) || (isLong && !headName.test(name))
}

function textsIn(fields: readonly Field[]): string {
  return fields
    .filter(isText)
    .map(([, value]) => (isOfBlocks(value) ? textsIn(blocksOf(value).flat()) : value))
    .join('\n\n')
}

function fieldValue(name: string, value: string): HeadValue {
  if (isOfBlocks(value)) return blocksOf(value).flatMap(([first]) => first?.[1] ?? [])
  return /^(?:tags|categories)$/.test(name) ? value.split(/\n(?:\s*- )?|^- /) : value
}

/** `#### A part` is a heading. */
const isOfBlocks = (value: string): boolean => /^#### [\w-]+ ####[ \t]*(?:\n|$)/.test(value)

/** `#### person ####` above fields of its own, with `----` between them. */
const blocksOf = (value: string): readonly (readonly Field[])[] =>
  value.split(/^#### [\w-]+ ####[ \t]*$/m).map((block) => fieldsOf(block, /\n----[ \t]*(?:\n|$)/))
