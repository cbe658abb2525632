/**
 * Starting a caption adds syntax around it, and formatting it replaces that with HTML. If two people do so concurrently,
 * the joined text has the syntax twice. Every editor deletes the same copy, so their repairs do not add up.
 */

import * as Y from 'yjs'

import { mapOffset } from '../rich-text/markdown/changes.ts'
import { readDelta, writeChanges, type TextChange } from '../shared/text-change.ts'
import { isOwnClient } from '../../../common/collaboration/client-ids.ts'

export const readItem = ({ content, deleted }: Y.Item): string =>
  !deleted && content instanceof Y.ContentString ? content.str : ''

export const findCharacterId = (text: Y.Text, offset: number): Y.ID | null =>
  Y.createRelativePositionFromTypeIndex(text, offset).item

const remove = (from: number, length = 1): TextChange => ({ from, to: from + length, insert: '' })

/** Turns `![](a.jpg "One" "Two")` into `![](a.jpg "One Two")`. */
function joinTitles(text: Y.Text): TextChange[] {
  const pattern = /(\]\((?:<[^<>\n]*>|[^\s()]+))((?: "(?:\\.|[^"\\\n])*"){2,})\)/g
  return [...text.toJSON().matchAll(pattern)].flatMap(({ 1: url = '', 2: titles = '', index }) =>
    [...titles.matchAll(/ "(?:\\.|[^"\\])*"/g)].slice(1).flatMap((title) => {
      const quotes = [-1, 1].map((side) => index + url.length + title.index + side)
      const [left, right] = quotes.map((at) => findCharacterId(text, at)?.client)
      return left === right ? [] : quotes.map((at) => remove(at))
    }),
  )
}

/** Finds the tags and character references that two clients have inserted after the same character of a figure. */
function removeRepeatedHtml(text: Y.Text): TextChange[] {
  const seen = new Map<string, { readonly client: number; readonly from: number }>()
  const changes: TextChange[] = []
  let end = 0
  let previousClient = -1
  let isInFigure = false
  for (const item of Y.getTypeChildren(text)) {
    const source = readItem(item)
    const from = end
    const { client } = item.id
    end += source.length
    isInFigure = /<\/?fig/.test(source) || (isInFigure && !source.includes('\n\n'))
    if (isInFigure && /^(?:<(?![^]*<img[^]*<\/figure)[^]*>|&?#?\w+;)$/.test(source)) {
      const key = JSON.stringify([item.origin, source])
      const first = seen.get(key)
      const isRepeated = first !== undefined && first.client !== client
      // What the second author has added before a closing tag must stay inside it.
      const keepsThis = !isRepeated || (source.startsWith('</') && previousClient === client)
      if (isRepeated) changes.push(remove(keepsThis ? first.from : from, source.length))
      if (keepsThis) seen.set(key, { client, from })
    }
    if (source !== '') previousClient = client
  }
  return changes
}

/** Whether a transaction deletes the Markdown before an image's title. */
function deletesImage(transaction: Y.Transaction): boolean {
  let deleted = ''
  Y.iterateDeletedStructs(transaction, transaction.deleteSet, (item) => {
    if (item instanceof Y.Item && item.content instanceof Y.ContentString)
      deleted += item.content.str
  })
  return deleted.includes('![')
}

/** Respells what this tab typed in a title while a co-author's changes converted that to HTML. */
function convertEscapes(text: Y.Text, doc: Y.Doc, changes: readonly TextChange[]): TextChange[] {
  const markdown = text.toJSON()
  const isOwn = (at: number): boolean => isOwnClient(doc, findCharacterId(text, at)?.client ?? -1)
  return changes.flatMap(({ from, insert }, index) => {
    const opening = /<figcaption>(?![^]*<\/fig)/.exec(insert)
    // If this tab has converted the title too, the update deletes nothing before the new tags.
    if (!opening || changes[index - 1]?.to !== from) return []
    const start = mapOffset(from, changes) + opening.index
    const caption = markdown.slice(start, Math.max(start, markdown.indexOf('</figcaption>', start)))
    return [...caption.matchAll(/\\["\\$`]|<(?=\S)|&(?=#?\w+;)/g)].flatMap((match) => {
      const at = start + match.index
      if (!isOwn(at) || !isOwn(at + 1)) return []
      return { ...remove(at), insert: { '<': '&lt;', '&': '&amp;' }[match[0]] ?? '' }
    })
  })
}

/**
 * Starts observing the body. Repairs are not undo steps.
 *
 * @returns a function to call when a server has checked all joins. It reduces identical edits to one, and might keep the
 *   copy that an earlier repair would have deleted.
 */
export function repairCaptions(text: Y.Text): () => void {
  let mayRepeat = false
  function write(repairs: readonly TextChange[]): void {
    if (repairs.length > 0)
      writeChanges(
        text,
        repairs.toSorted((a, b) => a.from - b.from),
        repairCaptions,
      )
  }
  text.observe((event, transaction) => {
    const { local, doc } = transaction
    const changes = local ? [] : readDelta(event.delta)
    if (!changes.some(({ insert }) => / "|<\/?fig/.test(insert))) return
    mayRepeat = true
    const isConversion = deletesImage(transaction)
    doc.once('afterAllTransactions', () => {
      if (isConversion) write(convertEscapes(text, doc, changes))
      // Both authors are typing, so titles that differ do not wait.
      if (!/( "[^"\n]*")\1\)/.test(text.toJSON())) write(joinTitles(text))
    })
  })
  return () => {
    if (mayRepeat) write([...joinTitles(text), ...removeRepeatedHtml(text)])
    mayRepeat = false
  }
}
