/** Removes the comments of template languages from a Markdown text. */

import { replaceBlocks, type BlockTags } from '../../../content/syntax/fences.ts'
import type { Range } from '../../../content/syntax/markdown-code.ts'
import { codeKinds, literalRanges } from '../text/literals.ts'

/** These cannot be mistaken for TeX or for another language, so they also count in formulas and indented text. */
const namedTags: readonly BlockTags[] = [
  { opens: /\{%-?\s*comment\b[^%{}]{0,200}%\}/g, closes: /\{%-?\s*endcomment\s*-?%\}/g },
  { opens: /\{\{[<%]\s*comment\s*[>%]\}\}/g, closes: /\{\{[<%]\s*\/\s*comment\s*[>%]\}\}/g },
]
const commentTags: readonly BlockTags[] = [
  ...namedTags,
  { opens: /\{\{-?\/\*/g, closes: /\*\/-?\}\}/g },
  { opens: /\{#(?=\s)/g, closes: /#\}/g },
  { opens: /\{::comment\}/g, closes: /\{:\/(?:comment)?\}/g },
]
const obsidianComment: BlockTags = { opens: /%%/g, closes: /%%/g }

/**
 * Removes comments of template languages, which never reached readers and which Markdown would show.
 *
 *     {% comment %} … {% endcomment %}     Liquid (Jekyll, Eleventy)
 *     {{< comment >}} … {{< /comment >}}   Hugo; {{/* … *}}, too
 *     {# … #}                              Zola, Nunjucks, Jinja
 *     {::comment} … {:/comment}            kramdown
 *     %% … %%                              Obsidian
 *
 * Runs in linear time. Comments inside code are preserved.
 *
 * @param isVault - whether this is an Obsidian vault, the only source in which `%%` marks a comment.
 */
export function stripTemplateComments(text: string, isVault: boolean): string {
  const all = isVault ? [...commentTags, obsidianComment] : commentTags
  return all.reduce(
    (rest, tags) =>
      rest.search(tags.opens) < 0
        ? rest
        : replaceBlocks(rest, tags, findCode(rest, tags), () => ''),
    text,
  )
}

function findCode(text: string, tags: BlockTags): readonly Range[] {
  if (namedTags.includes(tags)) return literalRanges(text, codeKinds, 'template')
  // An indented comment alone is not a code sample.
  return literalRanges(text).filter(
    ([start, end]) => !/^\{#[^]*#\}\s*$/.test(text.slice(start, end)),
  )
}
