/** The built-in labels that templates can print. Their names are public, unlike the keys of the message catalogue. */

import { formatPlural, type Locale } from '../i18n/locale.ts'
import { fill, type Messages, type PluralForms } from '../i18n/messages.ts'

function listLabels({ layout, list, post, tags, search, subscribe, notFound }: Messages) {
  const { archive, about, menu, authors } = layout
  const { pinned, newer, older, pages, page, posts, comments } = list
  const { previous, next, adjacentPosts, related, share, contents, minutes, by } = post
  return {
    ...{ archive, about, menu, authors, pinned, newer, older, pages, page, posts, comments },
    ...{ previous, next, adjacentPosts, related, share, contents, minutes, by },
    tags: layout.tags,
    allTags: tags.all,
    search: search.title,
    subscribe: layout.subscribe,
    subscribeTo: subscribe.toTag,
    recentPosts: notFound.recentPosts,
    continueReading: list.continueReadingShort,
  }
}

/**
 * @param value - fills the label's placeholder.
 * @throws if there is no such label.
 */
export function formatLabel(locale: Locale, name: string, value: string | number = ''): string {
  const labels: Readonly<Record<string, string | PluralForms>> = listLabels(locale.messages)
  const label = Object.hasOwn(labels, name) ? labels[name] : undefined
  if (label === undefined)
    throw new Error(`there is no label ${name}. Use one of ${Object.keys(labels).join(', ')}`)
  if (typeof label !== 'string') return formatPlural(locale, label, Number(value))
  const text = typeof value === 'number' ? locale.number(value) : value
  return fill(label, { page: text, minutes: text, author: text, tag: text })
}
