/** Removes the comments of template languages from a Markdown text. */

import { codeRanges, replaceBlocks, type BlockTags } from '../text/fences.ts'

const commentTags: readonly BlockTags[] = [
  { opens: /\{%-?\s*comment\b[^%{}]{0,200}%\}/g, closes: /\{%-?\s*endcomment\s*-?%\}/g },
  { opens: /\{\{[<%]\s*comment\s*[>%]\}\}/g, closes: /\{\{[<%]\s*\/\s*comment\s*[>%]\}\}/g },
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
      rest.search(tags.opens) < 0 ? rest : replaceBlocks(rest, tags, codeRanges(rest), () => ''),
    text,
  )
}
