import { Tokenizer } from 'htmlparser2'

const rawTextStart = /<(?=iframe|noembed|noframes|plaintext)./gi

/**
 * Reads the content of `<iframe>`, `<noembed>`, `<noframes>` and `<plaintext>` as HTML. Browsers read it as raw text, but
 * a post shows that fallback instead of the embed, and an unclosed tag must not swallow the rest of the post.
 *
 * Write the whole document at once, so that no tag is split.
 */
export class FallbackTokenizer extends Tokenizer {
  override write(html: string): void {
    // The tokenizer reports only offsets. The parser takes names and text from its own, unchanged copy.
    super.write(html.replace(rawTextStart, '<a'))
  }
}
