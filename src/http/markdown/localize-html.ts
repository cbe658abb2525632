/**
 * Translates the labels that the renderer adds to alerts, tasks, embeds and footnote backlinks. Posts are rendered once
 * with English labels, which are replaced on pages in other languages.
 */

import { escapeHtml } from '../../kernel/text.ts'
import type { RenderedPost } from './rendered-posts.ts'
import type { Speech } from '../words/speech.ts'
import { fill, type Words } from '../words/words.ts'

/** Captures the preceding markup, the label, and the site or author name of an embed. */
const put = new RegExp(
  '(<a [^>]* data-card="[^>]*>|<p class="alert-title">|' +
    '<span class="task" role="img" aria-label="|class="fn-back" aria-label=")' +
    '(Video on|Map on|Post by|[^<"]+) ?([^<"]*)',
  'g',
)

function phrasesOf({ cards, marks, post }: Words): ReadonlyMap<string, string> {
  return new Map([
    ['Video on', cards.video],
    ['Map on', cards.map],
    ['Post by', cards.post],
    ['Note', marks.note],
    ['Tip', marks.tip],
    ['Important', marks.important],
    ['Warning', marks.warning],
    ['Caution', marks.caution],
    ['done', marks.done],
    ['to do', marks.toDo],
    ['Back to content', post.backToText],
  ])
}

/** @param html - sanitised HTML. The result is safe too. */
export function inWordsOf({ isEnglish, words }: Speech, html: string): string {
  if (isEnglish || !/ class="(?:embed|alert-title|task|fn-back)"/.test(html)) return html
  const phrases = phrasesOf(words)
  return html.replace(put, (match, before: string, said: string, name: string) => {
    const phrase = phrases.get(said)
    if (phrase === undefined) return match
    return before + fill(escapeHtml(phrase), { site: name, author: name })
  })
}

/** Returns the plain-text description, translated if it consists only of an embed's label. */
export function descriptionIn(
  { isEnglish, words }: Speech,
  { description }: Pick<RenderedPost, 'description'>,
): string {
  const [, said = '', name = ''] =
    /^(Video on|Map on|Post by) (\S+(?: Maps)?)$/.exec(description) ?? []
  if (isEnglish || said === '') return description
  return fill(phrasesOf(words).get(said) ?? '', { site: name, author: name })
}
