/**
 * Translates the labels that the renderer adds to alerts, tasks, embeds and footnote backlinks. Posts are rendered once
 * with English labels, which are replaced on pages in other languages.
 */

import { escapeHtml } from '../../../common/encoding/text.ts'
import type { RenderedPost } from './rendered-posts.ts'
import type { Locale } from '../i18n/locale.ts'
import { fill, type Messages } from '../i18n/messages.ts'

/** Captures the preceding markup, the label, and the site or author name of an embed. */
const labelPattern = new RegExp(
  '(<a [^>]* data-card="[^>]*>|<p class="alert-title">|' +
    '<span class="task" role="img" aria-label="|class="fn-back" aria-label=")' +
    '(Video on|Map on|Post by|[^<"]+) ?([^<"]*)',
  'g',
)

function getTranslations({ cards, markdownLabels, post }: Messages): ReadonlyMap<string, string> {
  return new Map([
    ['Video on', cards.video],
    ['Map on', cards.map],
    ['Post by', cards.post],
    ['Note', markdownLabels.note],
    ['Tip', markdownLabels.tip],
    ['Important', markdownLabels.important],
    ['Warning', markdownLabels.warning],
    ['Caution', markdownLabels.caution],
    ['done', markdownLabels.done],
    ['to do', markdownLabels.toDo],
    ['Back to content', post.backToContent],
  ])
}

/** @param html - sanitised HTML. The result is safe too. */
export function localiseHtml({ isEnglish, messages }: Locale, html: string): string {
  if (isEnglish || !/ class="(?:embed|alert-title|task|fn-back)"/.test(html)) return html
  const translations = getTranslations(messages)
  return html.replace(labelPattern, (match, before: string, label: string, name: string) => {
    const translation = translations.get(label)
    if (translation === undefined) return match
    return before + fill(escapeHtml(translation), { site: name, author: name })
  })
}

/** Returns the plain-text description, translated if it consists only of an embed's label. */
export function localiseDescription(
  { isEnglish, messages }: Locale,
  { description }: Pick<RenderedPost, 'description'>,
): string {
  const [, label = '', name = ''] =
    /^(Video on|Map on|Post by) (\S+(?: Maps)?)$/.exec(description) ?? []
  if (isEnglish || label === '') return description
  return fill(getTranslations(messages).get(label) ?? '', { site: name, author: name })
}
