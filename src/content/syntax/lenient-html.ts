/** Keeps a mistake in a post's HTML from swallowing the rest of the post. Pages and imports use both parts. */

import { Tokenizer } from 'htmlparser2'

const rawTextStart = /<(?=iframe|noembed|noframes|plaintext)./gi

/**
 * Reads the content of `<iframe>`, `<noembed>`, `<noframes>` and `<plaintext>` as HTML. Browsers read it as raw text, but
 * a post shows that fallback instead of the embed, and the tag may be unclosed.
 *
 * Write the whole document at once, so that no tag is split.
 */
export class FallbackTokenizer extends Tokenizer {
  override write(html: string): void {
    // The tokenizer reports only offsets. The parser takes names and text from its own, unchanged copy.
    super.write(html.replace(rawTextStart, '<a'))
  }
}

/** Makes `</ b>` an end tag, lets any heading's end tag close the open heading, and keeps an unfinished `<?` or `</3` as text. */
export function repairTags(html: string): string {
  const lastTagEnd = html.lastIndexOf('>')
  let openLevel: string | undefined
  return html
    .replace(/<(?=\?|!(?!--)|\/[^a-z])/gi, (start, at: number) =>
      at > lastTagEnd ? '&lt;' : start,
    )
    .replace(/<\/\s+(?=[a-z])/gi, '</')
    .replace(/<(\/?)h([1-6])(?=[\s/>])/gi, (tag, slash: string, level: string) => {
      const unclosed = slash === '' || openLevel === level ? undefined : openLevel
      openLevel = slash === '' ? level : undefined
      return unclosed === undefined ? tag : `</h${unclosed}>${tag}`
    })
}
