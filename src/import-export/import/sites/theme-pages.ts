/** Recognises the pages that belong to a site's theme instead of its content: listings, templates and error pages. */

import { getString } from '../front-matter/accessors.ts'
import { readPermalink } from '../front-matter/post-paths.ts'
import {
  attribute,
  getChildren,
  invisibleElements,
  isElement,
  isText,
  parseHtml,
  type HtmlNode,
} from '../html/html-tree.ts'
import { isHtmlName } from '../source/file-names.ts'
import { splitWords } from '../text/words.ts'
import type { ClassifiedFile } from './site.ts'
import { findDateField } from '../front-matter/post-date.ts'
import { markListing } from '../front-matter/publication.ts'

/** Leaves room for a link such as "subscribe via RSS". */
const listingWordsMax = 3
/** Leaves room for a message such as "There are no posts yet. Come back soon!" */
const labelWordsMax = 10

const blockTag = /\{%-?\s*(?<end>end)?(?<name>for|comment|if|unless|else)\b(?<condition>[^{}]*)\}/g
const paginationCondition = /\bpaginat(?:or|ion)\.(?:href\.)?(?:next|prev|total_pages|page\s*[<>!])/
const postsCondition = /\b(?:posts|collections)\b/
const emptyCondition = /==\s*(?:0|empty)|<\s*1\b|\bnot\b/
const paginationValue = /\{\{[^{}]{0,100}\bpaginat(?:or|ion)\b/

interface Block {
  /** Text with up to this many words belongs to the theme. */
  readonly wordsMax: number
  readonly elseWordsMax: number
}

function classifyBlock(name: string, condition: string): Block {
  if (name === 'for' || name === 'comment') return { wordsMax: Infinity, elseWordsMax: Infinity }
  const isNegated = name === 'unless'
  // The first page has no previous one, and often has an introduction.
  const isFirstPage = isNegated && condition.includes('prev')
  if (paginationCondition.test(condition) && !isFirstPage)
    return { wordsMax: labelWordsMax, elseWordsMax: labelWordsMax }
  if (!postsCondition.test(condition)) return { wordsMax: 0, elseWordsMax: 0 }
  return emptyCondition.test(condition) === isNegated
    ? { wordsMax: 0, elseWordsMax: labelWordsMax }
    : { wordsMax: labelWordsMax, elseWordsMax: 0 }
}

/** Removes loops, comments, and the labels that a condition shows for pagination or an empty list. */
function removeGeneratedText(body: string): string {
  const blocks: Block[] = []
  let text = ''
  let at = 0
  for (const { 0: tag, index, groups = {} } of body.matchAll(blockTag)) {
    const { end, name = '', condition = '' } = groups
    const { wordsMax = 0, elseWordsMax = 0 } = blocks.at(-1) ?? {}
    const part = body.slice(at, index)
    if (wordsMax === 0 || countWords(part) > wordsMax) text += `${part} `
    at = index + tag.length
    if (end !== undefined) blocks.pop()
    else if (name === 'else') blocks.splice(-1, 1, { wordsMax: elseWordsMax, elseWordsMax })
    else
      blocks.push(
        wordsMax > 0 && name !== 'for'
          ? { wordsMax, elseWordsMax: wordsMax }
          : classifyBlock(name, condition),
      )
  }
  return text + body.slice(at)
}

function countWords(source: string): number {
  const markup = /\{[{%#][^{}]*\}\}?|^#{1,6} .*|<[^<>]*>|&\w+;|\]\([^()]*\)/gm
  return splitWords(source.replace(markup, ' ')).length
}

/** The text outside headings and navigation, with a line break around each element. */
function extractContent(node: HtmlNode): string {
  if (isText(node)) return node.data
  const isContent =
    isElement(node) &&
    !invisibleElements.has(node.name) &&
    !/^(?:h[1-6]|nav)$/.test(node.name) &&
    !/\b(?:pager|paginat(?:or|ion))\b/.test(attribute(node, 'class')) &&
    !paginationValue.test(attribute(node, 'href'))
  return isContent ? `\n${getChildren(node).map(extractContent).join('')}\n` : ' '
}

/** Whether a page says something besides its headings, loops, navigation and template tags. */
export function hasOwnText(body: string): boolean {
  const nodes = parseHtml(removeGeneratedText(body))
  if (nodes === undefined) return true
  const lines = nodes.map(extractContent).join('').split('\n')
  const ownLines = lines.filter(
    (line) => !paginationValue.test(line) || countWords(line) > labelWordsMax,
  )
  return countWords(ownLines.join('\n')) > listingWordsMax
}

/** Whether an HTML page consists of template code. */
export function isTemplate(path: string, body: string): boolean {
  return (
    isHtmlName(path) &&
    /\{%-?\s*(?:for|include\w*|assign|capture|paginate|layout|render|block|extends|if)\b/.test(
      body,
    ) &&
    !hasOwnText(body)
  )
}

/** Whether an HTML file wraps the content of other pages. */
export const isLayout = (path: string, body: string): boolean =>
  isHtmlName(path) &&
  /\{\{-?\s*(?:content|layoutContent)\s*(?:\|\s*safe\s*)?-?\}\}/.test(body) &&
  !/\{%-?\s*(?:raw|(?:set|assign|capture|for) content)\b/.test(body)

/** At the top level, or in a folder for pages, errors or a language. `/rooms/404` is content. */
const errorPath =
  /^\/?(?:(?:_?pages|errors?|[a-z]{2}(?:-[a-z]{2,4})?)\/){0,2}(?:40[134]|50[023x])(?:\/|(?:\/index)?(?:\.[a-z-]+){1,2})?$/i

const errorTitle = /^\W*(?:error )?[45]0\d\W*(?:$|error|page)|\bnot found\b/i

export function isErrorPage(file: ClassifiedFile): boolean {
  const { kind, metadata, path } = file
  const isNamed = /(?:^|\/)(?:404|not[-_]?found)(?:\/index)?(?:\.[a-z-]+){1,2}$/i.test(path)
  if (isNamed && errorTitle.test(getString(metadata, 'title') ?? '')) return true
  // A post may be named after its number.
  if (kind !== 'page')
    return isNamed && errorPath.test(path) && findDateField(metadata) === undefined
  const url =
    readPermalink(metadata) ||
    file.buildUrl?.({ title: '', slug: '', localTime: undefined }) ||
    path
  return (
    errorPath.test(getString(metadata, 'save_as') ?? url) ||
    (errorPath.test(path) && !/\/[45]0\d\b/.test(url)) ||
    /^(?:404|not[-_]?found)(?:\.\w+)?$/.test(getString(metadata, 'layout') ?? '')
  )
}

/** Keeps the introduction of a listing as a draft. Its URL is left to the blog's own listings. */
export function toListingDraft({ metadata, kind, path, language }: ClassifiedFile): ClassifiedFile {
  const fields = [...metadata].filter(([name]) => !/^(?:permalink|url|path)$/.test(name))
  return { kind, path, language, metadata: markListing(new Map(fields)) }
}
