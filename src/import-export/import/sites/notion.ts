/**
 * Reads a Notion export in Markdown or HTML. Every page and folder name ends in an id, and properties follow the title.
 *
 *     Blog 0f1e….md      Blog 0f1e…/Summer in Porto 1a2b….md      Blog 0f1e…/Summer in Porto 1a2b…/Untitled.png
 *
 * Source: notion.com/help/export-your-content; publicly available exports.
 */

import { readNotionProperties, readFrontMatter } from '../front-matter/front-matter.ts'
import type { FrontMatter, MetadataValue } from '../front-matter/parse-metadata.ts'
import { htmlToLine } from '../html/html-tree.ts'
import type { Site, SiteFolder } from './site.ts'

const id = / [\da-f]{32}(?=\.(?:md|html)$|\/)/g

/** A callout with Markdown content, which may start with a Notion icon. */
const calloutTag = /^([ \t]*)<(\/?)aside>[ \t]*$/gm
const icon = /<img src="https:\/\/www\.notion\.so\/icons\/[^<>]*>\s*/g
/** Links to pages other than subpages are exported as notion.so URLs. */
const notionLink = /\]\(https:\/\/(?:www\.)?notion\.so\/[^\s()]*?([\da-f]{32})(?:\?[^\s()]*)?\)/g

export function openNotion({ files }: SiteFolder): Site | undefined {
  const pages = files.filter(({ path }) => / [\da-f]{32}\.(?:md|html)$/.test(path))
  const [found] = pages
  // A few Notion pages among other files do not make the folder a Notion export.
  if (found === undefined || pages.length < files.length / 2) return undefined
  return {
    detection: { origin: found.path, text: 'detected a Notion export' },
    readMetadata: (text, path) => {
      if (path.endsWith('.html')) return readPage(text)
      const rendered = text
        .replace(
          calloutTag,
          (_, indent: string, end: string) => `${indent}:::${end === '' ? ' note' : ''}`,
        )
        .replace(icon, '')
        .replace(notionLink, (link, page: string) => {
          const path = pages.find((file) => file.path.includes(page))?.path
          return path === undefined ? link : `](</${path}>)`
        })
      return readNotionProperties(rendered) ?? readFrontMatter(rendered)
    },
    classify: ({ path, metadata = new Map() }) => ({
      metadata,
      kind: 'post',
      path: path.replace(id, ''),
    }),
  }
}

/** Property names are user-defined, so these are mapped by type instead. */
const fieldsByType: Readonly<Record<string, string>> = {
  created_time: 'created time',
  last_edited_time: 'last edited time',
  multi_select: 'tags',
  person: 'author',
  created_by: 'author',
}
const property =
  /<tr class="property-row property-row-(\w+)">\s*<th>((?:(?!<\/?t[hr]\b)[^])*?)<\/th>\s*<td>((?:(?!<tr\b)[^])*?)<\/td>\s*<\/tr>/g

function readPage(html: string): FrontMatter | undefined {
  const [, frame = '', rest = ''] = /^([^]*?)<div class="page-body">([^]*)/.exec(html) ?? []
  const text = /^([^]*)<\/div>\s*<\/article>/.exec(rest)?.[1]
  if (text === undefined) return undefined
  const title = htmlToLine(
    /<h1 class="page-title"[^<>]*>((?:(?!<h1)[^])*?)<\/h1>/.exec(frame)?.[1] ?? '',
  )
  const properties = [...frame.matchAll(property)].map(([, type = '', name = '', value = '']) => {
    if (type === 'checkbox')
      return [htmlToLine(name).toLowerCase(), String(value.includes('checkbox-on'))] as const
    const values = value
      .split(/(?<=<\/span>)(?=<span)/)
      .map((item) => htmlToLine(item).replace(/^@/, ''))
    return [
      fieldsByType[type] ?? htmlToLine(name).toLowerCase(),
      values.length === 1 ? (values[0] ?? '') : values,
    ] as const
  })
  const [, cover = ''] =
    /class="page-cover-image" src="(?!https:\/\/www\.notion\.so\/)([^"]*)"/.exec(frame) ?? []
  const metadata = new Map<string, MetadataValue>([
    ['title', title],
    ['cover', cover],
    ...properties,
  ])
  const body = text
    // Notion exports each list item as a separate list.
    .replace(/<\/(ul|ol)>\s*<\1\b(?=[^<>]*class="(?:bulleted|numbered|to-do)-list")[^<>]*>/g, '')
    // Unwrap images that link to themselves.
    .replace(/<a href="([^"]*)">(<img\b(?=[^<>]*\ssrc="\1")[^<>]*>)<\/a>/g, '$2')
    // `file-links.ts` finds the post.
    .replace(/(?<=(?: |%20)[\da-f]{32}\.)html(?=["#])/g, 'md')
  return { kind: 'metadata', metadata, body }
}
