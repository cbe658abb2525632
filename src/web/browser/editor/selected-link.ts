/** The link at the selection, in either mode. */

import { escapeLabel } from '../../../content/syntax/escape-markdown.ts'
import { formatDestination, parseDestination } from '../shared/urls.ts'
import { readLink, removeLink, setLink } from '../rich-text/content/links.ts'
import { body } from './body.ts'

interface SelectedLink {
  /** Undefined if it cannot be edited as one line of text. */
  readonly text: string | undefined
  /** Empty if the selection is not in a link. */
  readonly url: string
  /** @param text - undefined to keep the current text. */
  set(url: string, text?: string): void
  remove(): void
}

const linkPattern =
  /(?<![!\\])\[((?:\\.|\[[^[\]]*\]|[^[\]\\])*)\]\((<[^<>\n]*>|(?:\([^\s()]*\)|[^\s()])*)( +"(?:\\.|[^"\\])*")?\)/g

function readSourceLink(): SelectedLink {
  const source = body.text.toJSON()
  const selected = body.selectedRange
  const match = [...source.matchAll(linkPattern)].find(
    ({ 0: link, index }) => index <= selected.from && selected.to <= index + link.length,
  )
  const { from, to } = match ? { from: match.index, to: match.index + match[0].length } : selected
  const [, label = source.slice(from, to).trimEnd(), destination = '', title = ''] = match ?? []
  const labelStart = match ? from + 1 : from
  const labelEnd = labelStart + label.length

  /** Leaves an unchanged label in place, where a co-author may be typing. */
  function write(open: string, text: string, close: string): void {
    const end = from + open.length + text.length + close.length
    const changes = [
      { from, to: labelStart, insert: open },
      ...(text === label ? [] : [{ from: labelStart, to: labelEnd, insert: text }]),
      { from: labelEnd, to: match ? to : labelEnd, insert: close },
    ]
    body.edit(changes, { anchor: end, head: end })
  }
  return {
    text: /!\[|\n/.test(label) ? undefined : label,
    url: parseDestination(destination),
    set(url, text) {
      const newLabel = text === undefined ? label || url : escapeLabel(text)
      write('[', newLabel, `](${formatDestination(url)}${title})`)
    },
    remove: () => write('', label, ''),
  }
}

/** The result is valid until the next edit. */
export function readSelectedLink(): SelectedLink {
  const view = body.view.richText
  if (!view) return readSourceLink()
  return {
    ...readLink(view.state),
    set: (url, text) => view.dispatch(setLink(view.state, url, text)),
    remove: () => view.dispatch(removeLink(view.state)),
  }
}
