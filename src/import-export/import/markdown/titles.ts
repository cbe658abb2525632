/** Finds the title of a Markdown post in its front matter, its headings or its file name. */

import { toShownText } from '../../../content/syntax/hidden-parts.ts'
import { isInside, type Range } from '../../../content/syntax/markdown-code.ts'
import type { MetadataTable } from '../front-matter/parse-metadata.ts'
import { isOpaqueName, titleFromFile } from '../front-matter/post-paths.ts'
import { stripInlineHtml } from '../html/html-tree.ts'
import { literalRanges } from '../text/literals.ts'
import type { Note } from '../text/notes.ts'
import { postTitle } from '../text/plain-text.ts'

interface Titled {
  readonly title: string
  readonly body: string
}

/** Moves the comments of an opening heading, such as `<!-- omit in toc -->`, below it. */
function moveComments(text: string): string {
  const comment = /<!--.*?-->/g
  return text.replace(
    /^\s*(?:(?:#|<h1\b).{1,1000}|\S.{0,1000}\n {0,3}=+[ \t]*)(?=\n|$)/i,
    (heading) => [heading.replace(comment, ''), ...(heading.match(comment) ?? [])].join('\n\n'),
  )
}

/** Takes no title from hidden parts, and loses none. A heading that has a hidden element stays in the body. */
function findShownHeading(body: string, find: typeof firstHeading): Titled | undefined {
  // defence: import-hidden-title
  const shown = find(toShownText(body))
  if (shown === undefined) return undefined
  const written = [body, moveComments(body)].values().map(find)
  return written.find((each) => each?.title === shown.title) ?? { title: shown.title, body }
}

export function extractTitle(metadata: MetadataTable, body: string): Titled | undefined {
  const explicit = metadata.get('title')
  const heading = findShownHeading(body, firstHeading)
  const title = typeof explicit === 'string' ? stripInlineHtml(explicit) : ''
  if (title === '') return heading
  // Many posts repeat their title as a heading, for themes that do not show it.
  return heading?.title === title ? heading : { title, body }
}

/** A post without a title is named after its file, as in note-taking apps. */
export function deriveTitle(path: string, body: string, notes: Note[]): Titled {
  const title = titleFromFile(path) || 'Untitled'
  if (isOpaqueName(title)) {
    const heading = findShownHeading(body, openingHeading)
    if (heading !== undefined) return heading
    const getPlainText = (): string =>
      stripInlineHtml(
        toShownText(body)
          .replace(/!?\[([^[\]]*)\]\([^()]*\)/g, '$1')
          .replace(/[*_`#>]/g, ''),
      )
    return { title: postTitle('', notes, getPlainText), body }
  }
  notes.push({ kind: 'titles derived from file names', text: `the title is now "${title}"` })
  return { title, body }
}

/**
 * Finds the first level-1 heading (`# Title`, setext or `<h1>`). If there is one, a level-2 heading that opens the body
 * takes precedence.
 */
function firstHeading(text: string): Titled | undefined {
  let literals: readonly Range[] | undefined
  const heading =
    /^ {0,3}#[ \t]+(\S.*?)(?<![ \t])(?:[ \t]+#+)?[ \t]*$|^ {0,3}(\S[^\n]*)\n {0,3}=+[ \t]*$|<h1\b[^>\n]{0,300}>([^\n]{0,500}?)<\/h1>/gim
  for (const found of text.matchAll(heading)) {
    if (
      isInside(
        (literals ??= literalRanges(text, ['fenced', 'indented', 'display', 'raw'])),
        found.index,
      )
    )
      continue
    const title = openingHeading(text) ?? titleAt(found, text)
    if (title !== undefined) return title
  }
  return undefined
}

/** A heading of level 2 that begins the text. */
function openingHeading(text: string): Titled | undefined {
  const found = /^\s*##[ \t]+(\S.*)/.exec(text)
  return found === null ? undefined : titleAt(found, text)
}

function titleAt(found: RegExpExecArray, text: string): Titled | undefined {
  const title = stripInlineHtml(withoutMarkup(found[1] ?? found[2] ?? found[3] ?? ''))
  if (title === '') return undefined
  // Remove an opening heading, because the page already shows the title.
  const isOpening = text.slice(0, found.index).trim() === ''
  const rest = isOpening ? text.slice(found.index + found[0].length).replace(/^\s*\n/, '') : text
  return { title, body: rest }
}

/** Far more than a title keeps. Removing unclosed markup takes quadratic time. */
const headingCharsMax = 10_000

/** Removes Markdown and tags from a heading; links and images become their text. */
function withoutMarkup(markdown: string): string {
  return markdown
    .slice(0, headingCharsMax)
    .replace(/!?\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/!?\[([^\]]*)\]\[[^\]]*\]/g, '$1')
    .replace(/<\/?[a-z][^>]*>/gi, '')
    .replace(/(\*\*|__|~~)(.+?)\1/g, '$2')
    .replace(/(?<![\w\\])([*_])(?=\S)(.+?)(?<=\S)\1(?!\w)/g, '$2')
    .replace(/`+([^`]+)`+/g, '$1')
    .replace(/\\([\\`*_{}[\]()#+\-.!<>~|])/g, '$1')
    .replace(/[ \t]*\{#[\w-]+\}$/, '')
    .replace(/\s+/g, ' ')
    .trim()
}
