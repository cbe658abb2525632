/** Shows an edit conflict, in the editor and on the Conflicts page. Its buttons submit the surrounding form. */

import { raw } from 'hono/html'
import type { Child } from 'hono/jsx'

import { compareText } from '../../../../common/encoding/text.ts'
import { excerpt } from '../../../../content/markdown/html-fragments.ts'
import type { PostView } from '../../../../store/blog/blog.ts'
import { formatPlural, useAdminMessages, useLocale } from '../../i18n/locale.ts'
import { fill, fillWith } from '../../i18n/messages.ts'
import { linkTo, SavedAt } from '../common/components.tsx'
import { editorPath, historyPath } from '../common/paths.ts'
import { MarkdownSource } from '../diff/diff-view.tsx'
import type { ConflictOption, EditConflict, EditConflicts } from './edit-conflicts.ts'
import {
  compareVersions,
  markSharedChanges,
  type ComparedPassage,
  type PassageHtml,
} from './passages.ts'
import { isInPlace } from '../../../../store/blog/conflicts/resolution.ts'

/** The length of the quotation in a row's label. The row shows the rest. */
const quotationCharsMax = 30

interface Choice extends ConflictOption {
  readonly id: string
  /** Undefined if the text is unavailable. */
  readonly compared: ComparedPassage | undefined
}

function PassageText({ html }: { html: PassageHtml | undefined }): Child {
  const { unreadable, empty } = useAdminMessages().conflicts
  return (
    <div class="passage" dir="auto">
      {html?.text || html?.source ? raw(html.text) : <em>{html ? empty : unreadable}</em>}
      {html?.source ? <MarkdownSource html={html.source} /> : null}
    </div>
  )
}

/** Attributes are never shortened, because the row does not show them. */
function quoteRestored({ compared }: Choice, charsMax = Infinity): string {
  // The cut can split a surrogate pair, or add its ellipsis to the one between two passages.
  const words = excerpt(compared?.restored ?? '', charsMax).replace(/\p{Cs}| …(?=…$)/gu, '')
  return [words, ...(compared?.restoredAttributes ?? [])].filter(Boolean).join(', ')
}

function RestoredLabel({ id, text }: Record<'id' | 'text', string>): Child {
  if (text === '') return null
  return (
    <small class="restores" id={`${id}-restores`}>
      {fill(useAdminMessages().conflicts.restores, { text })}
    </small>
  )
}

function RowPosition({ number, count }: Record<'number' | 'count', number>): Child {
  const locale = useLocale()
  const values = { number: locale.number(number), count: locale.number(count) }
  return <small class="position">{fill(useAdminMessages().conflicts.position, values)}</small>
}

interface VersionsProps {
  readonly conflict: EditConflict
  readonly hint?: Child
  readonly renderButton?: (choice: Choice, describedBy: string | undefined) => Child
}

/** A row for each author's changes, and the complete result of each choice. */
export function ConflictVersions({ conflict, hint, renderButton }: VersionsProps): Child {
  const { heading, original, versions, sides, both, current, hasLaterTyping } = conflict
  const { conflicts: messages, editorScript } = useAdminMessages()
  const listPassages = (options: readonly (ConflictOption | undefined)[]) =>
    options.flatMap((each) => each?.passage ?? [])
  const compare = compareVersions(
    original,
    listPassages([...versions, current]),
    { alt: editorScript.altTextLabel },
    sides ?? listPassages(versions),
  )
  const toChoices = (option: ConflictOption | undefined, name: string | number): Choice[] => {
    if (option === undefined) return []
    const compared = option.passage && compare(option.passage)
    return [{ ...option, id: `resolve-${conflict.id}-${name}`, compared }]
  }
  const authors = versions.flatMap(toChoices).sort((a, b) => compareText(a.title, b.title))
  const excerpts = authors.map(({ compared }) => compared?.excerpt.text ?? '')
  const markShared = (html: PassageHtml): PassageHtml =>
    sides ? { ...html, text: markSharedChanges(html.text, excerpts) } : html
  const currents = toChoices(current, 'current')
  const isFirst = hasLaterTyping === true || versions.length < 2
  // A page without buttons shows only what somebody wrote.
  const rows = isFirst ? [...currents, ...authors] : authors.concat(renderButton ? currents : [])
  const others = renderButton ? toChoices(both, 'both') : []
  return (
    <>
      <div class="conflict-heading">
        <h2>{heading}</h2> {hint}
      </div>
      {rows.map((row, at) => (
        <div class="version compared">
          <h3>
            {/* The panel scrolls, so the other rows may be out of view. */}
            {rows.length > 1 && <RowPosition number={at + 1} count={rows.length} />}{' '}
            <bdi>{row.title}</bdi> {row.savedAt ? <SavedAt at={row.savedAt} /> : null}
          </h3>
          <div class="changes" id={`${row.id}-text`}>
            {/* The label comes first, so that it is visible whenever the button is. */}
            <RestoredLabel id={row.id} text={quoteRestored(row, quotationCharsMax)} />
            <PassageText html={row.compared && markShared(row.compared.excerpt)} />
          </div>
          {renderButton?.(row, `${row.id}-text`)}
        </div>
      ))}
      <div class="other-choices">
        {others.map((each) => (
          <div>
            {renderButton?.(each, quoteRestored(each) ? `${each.id}-restores` : undefined)}
            <RestoredLabel id={each.id} text={quoteRestored(each)} />
          </div>
        ))}
        <details class="results compared">
          <summary>{messages.showFullText}</summary>
          {[...rows, ...others].map(({ title, compared }) => (
            <>
              <h3>{title}</h3>
              <PassageText html={compared?.result} />
            </>
          ))}
          {original && (
            <>
              <h3>{messages.original}</h3>
              <PassageText html={compare(original).result} />
            </>
          )}
        </details>
      </div>
    </>
  )
}

interface ConflictProps {
  readonly postId: string
  readonly post: PostView | undefined
  readonly conflict: EditConflict
}

function Explanation({ postId, post, conflict }: ConflictProps): Child {
  const { saved, versions, sides, hasLaterTyping } = conflict
  const messages = useAdminMessages().conflicts
  const kept = sides && !hasLaterTyping && messages.otherEditsKept
  const hint = (text: Child): Child =>
    (text || kept) && (
      <p class="when">
        {text} {kept}
      </p>
    )
  if (versions.length < 2)
    return hint(fillWith(messages.seeHistory, { history: linkTo(historyPath(postId)) }))
  if (saved === undefined) return hint(hasLaterTyping ? messages.laterTyping : messages.chooseFirst)
  if (!isInPlace(saved))
    return hint(fillWith(messages.edited, { text: linkTo(editorPath(postId)) }))
  return hint(post?.status === 'published' && messages.intro)
}

export function ConflictChoices(props: ConflictProps): Child {
  const renderButton: VersionsProps['renderButton'] = ({ id, action, label }, describedBy) =>
    action && (
      <button
        type="submit"
        name="resolve"
        value={JSON.stringify(action)}
        id={id}
        aria-describedby={describedBy}
      >
        {label}
      </button>
    )
  const hint = <Explanation {...props} />
  return <ConflictVersions {...props} hint={hint} renderButton={renderButton} />
}

/** Explains why some conflicts are not listed, if any. */
export function UnlistedConflicts({ listed, count }: EditConflicts): Child {
  const locale = useLocale()
  const { truncated, unreadable } = useAdminMessages().conflicts
  if (listed.length === count) return null
  const shown = locale.number(listed.length)
  return (
    <p>{listed.length === 0 ? unreadable : formatPlural(locale, truncated, count, { shown })}</p>
  )
}
