/** Detects untranslated English by finding Latin characters on pages that should have none. */

import { DomHandler, Parser } from 'htmlparser2'

type Node = DomHandler['root']['children'][number]

/** Elements without interface text. `content` only repeats a post. */
const skippedElements = new Set(
  'script style code id guid pubdate lastbuilddate language content content:encoded inputencoding'.split(
    ' ',
  ),
)
/** Attributes that are displayed or read by screen readers. */
const textAttributes = ['title', 'aria-label', 'alt', 'placeholder']

export const latinWords = (text: string): readonly string[] => text.match(/[a-z]{2,}/gi) ?? []

/** Extracts the messages passed to browser scripts, without placeholders. */
function extractMessages(messages: unknown): readonly string[] {
  if (typeof messages === 'string') return [messages.replace(/\{\w+:?/g, '')]
  return Object.values(messages ?? {}).flatMap(extractMessages)
}

/** Extracts text nodes and text attributes, skipping code and scripts. */
function extractTexts(nodes: readonly Node[]): readonly string[] {
  return nodes.flatMap((node) => {
    if (node.nodeType === 3) return 'data' in node ? [node.data] : []
    if (!('attribs' in node) || skippedElements.has(node.name)) return []
    const { attribs } = node
    // Skip elements that are explicitly marked as English.
    if (attribs['lang'] === 'en') return []
    const isTextMeta = /^(?:description|og:title|og:description)$/.test(
      attribs['name'] ?? attribs['property'] ?? '',
    )
    const attributeTexts = isTextMeta
      ? [attribs['content'] ?? '']
      : textAttributes.map((name) => attribs[name] ?? '')
    const messages = JSON.parse(attribs['data-words'] ?? '""') as unknown
    return [...attributeTexts, ...extractMessages(messages), ...extractTexts(node.children)]
  })
}

/** @param allowed - words that may appear. @returns the strings that contain other Latin words. */
export function findLatinText(page: string, allowed: ReadonlySet<string>): readonly string[] {
  const handler = new DomHandler()
  new Parser(handler, { decodeEntities: true }).end(page)
  return extractTexts(handler.root.children)
    .map((text) => text.replace(/(?:https?:\/\/|@)\S+|\b[\w-]+\.example\b/g, ''))
    .filter((text) => latinWords(text).some((word) => !allowed.has(word)))
    .map((text) => text.trim().slice(0, 200))
}
