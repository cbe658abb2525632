/** The HTML elements that the sanitiser keeps, replaces or removes. */

export const inline: readonly string[] = [
  ...['a', 'abbr', 'b', 'bdi', 'bdo', 'br', 'cite', 'code', 'del', 'dfn', 'em', 'i', 'ins', 'kbd'],
  ...['mark', 'q', 's', 'samp', 'small', 'span', 'strong', 'sub', 'sup', 'time', 'u', 'var', 'wbr'],
]
export const blocks: readonly string[] = [
  ...['h1', 'h2', 'h3', 'h4', 'h5', 'h6', 'p', 'blockquote', 'pre', 'hr', 'div', 'section'],
  ...['ul', 'ol', 'li', 'dl', 'dt', 'dd', 'figure', 'figcaption', 'details', 'summary'],
  ...['table', 'caption', 'colgroup', 'col', 'thead', 'tbody', 'tfoot', 'tr', 'th', 'td'],
  ...['ruby', 'rt', 'rp', 'img'],
]
/** Elements that are replaced by a plainer one. */
export const replacementTags: Readonly<Record<string, string>> = {
  strike: 's',
  tt: 'code',
  big: 'span',
  center: 'div',
  article: 'section',
  aside: 'section',
  main: 'section',
  header: 'div',
  footer: 'div',
  nav: 'div',
  address: 'div',
}
/** Third-party embeds become links. */
export const embeds: readonly string[] = ['iframe', 'video', 'audio', 'embed', 'object']
/** Elements that are removed together with their content. */
export const nonTextTags: readonly string[] = [
  'script',
  'style',
  'textarea',
  'option',
  'noscript',
  'template',
  'title',
]

export const knownTags: ReadonlySet<string> = new Set([
  ...inline,
  ...blocks,
  ...embeds,
  ...Object.keys(replacementTags),
])

export const voidNames: ReadonlySet<string> = new Set(
  'br hr img wbr col source track input embed area meta link base param'.split(' '),
)

/** An unclosed one would swallow the rest of the document. */
const rawTextTags = new Set([...nonTextTags, 'xmp'])

/**
 * @returns a test for the opening tags in this HTML that are unclosed and meant as prose, such as <title>, List<String>
 *   or <your name>. It takes the name in lower case.
 */
export function createProseTagTest(
  html: string,
): (name: string, attributes: string, at: number) => boolean {
  const ends = new Map<string, number>()
  for (const { 1: name = '', index } of html.matchAll(/<\/([a-z][\w.-]*)/gi))
    ends.set(name.toLowerCase(), index)
  return (name, attributes, at) => {
    if (at < (ends.get(name) ?? -1) || name.includes(':')) return false
    return rawTextTags.has(name) || (!knownTags.has(name) && !/=|\/\s*$/.test(attributes))
  }
}
