/** Detects untranslated English by finding Latin characters on pages that should have none. */

import { DomHandler, Parser } from 'htmlparser2'

type Node = DomHandler['root']['children'][number]

/** Elements without interface text. `content` only repeats a post. */
const silent = new Set(
  'script style code id guid pubdate lastbuilddate language content content:encoded inputencoding'.split(
    ' ',
  ),
)
/** Attributes that are displayed or read by screen readers. */
const said = ['title', 'aria-label', 'alt', 'placeholder']

export const latinWords = (text: string): readonly string[] => text.match(/[a-z]{2,}/gi) ?? []

/** Extracts the messages passed to browser scripts, without placeholders. */
function phrasesIn(words: unknown): readonly string[] {
  if (typeof words === 'string') return [words.replace(/\{\w+:?/g, '')]
  return Object.values(words ?? {}).flatMap(phrasesIn)
}

/** Extracts text nodes and text attributes, skipping code and scripts. */
function textsIn(nodes: readonly Node[]): readonly string[] {
  return nodes.flatMap((node) => {
    if (node.nodeType === 3) return 'data' in node ? [node.data] : []
    if (!('attribs' in node) || silent.has(node.name)) return []
    const { attribs } = node
    // Skip elements that are explicitly marked as English.
    if (attribs['lang'] === 'en') return []
    const isWords = /^(?:description|og:title|og:description)$/.test(
      attribs['name'] ?? attribs['property'] ?? '',
    )
    const own = isWords ? [attribs['content'] ?? ''] : said.map((name) => attribs[name] ?? '')
    const words = JSON.parse(attribs['data-words'] ?? '""') as unknown
    return [...own, ...phrasesIn(words), ...textsIn(node.children)]
  })
}

/** @param allowed - words that may appear. @returns the strings that contain other Latin words. */
export function latinIn(page: string, known: ReadonlySet<string>): readonly string[] {
  const handler = new DomHandler()
  new Parser(handler, { decodeEntities: true }).end(page)
  return textsIn(handler.root.children)
    .map((text) => text.replace(/(?:https?:\/\/|@)\S+|\b[\w-]+\.example\b/g, ''))
    .filter((text) => latinWords(text).some((word) => !known.has(word)))
    .map((text) => text.trim().slice(0, 200))
}
