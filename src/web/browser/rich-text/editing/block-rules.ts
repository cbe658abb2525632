/** Markdown that is typed at the start of a paragraph. Syntax that takes a whole line is converted by Enter. */

import { wrapIn } from 'prosemirror-commands'
import type { InputRule } from 'prosemirror-inputrules'
import type { Transaction } from 'prosemirror-state'

import { nodes, parseCalloutType } from '../schema.ts'
import { convertClosingFence, startCodeBlock } from './code-blocks.ts'
import { insertDivider, toggleHeading } from './commands.ts'
import { applyCommand, isAtEdge, isCallout, isEmptyParagraph, setAttributes } from './edits.ts'
import { goToFootnote, readLabel } from './footnotes.ts'
import { applyListMarker, indentItem, isBesideMarker } from './lists.ts'
import { convertBodyRow } from './pipe-tables.ts'
import { createRule } from './rule.ts'
import { applyTypedMarker } from './typed-markers.ts'

/** The edit runs after the marker has been deleted. */
function createMarkerRule(
  pattern: RegExp,
  edit: (tr: Transaction, match: RegExpMatchArray) => boolean,
  blockTypes = [nodes.paragraph],
): InputRule {
  return createRule(pattern, (tr, match, from, to) => {
    const $from = tr.doc.resolve(from)
    return (
      blockTypes.includes($from.parent.type) &&
      isAtEdge($from, -1) &&
      edit(tr.delete(from, to), match)
    )
  })
}

const isOnEmptyLine = (tr: Transaction): boolean => isEmptyParagraph(tr.selection.$from.parent)

function startHeading(tr: Transaction, [, { length: level } = '']: RegExpMatchArray): boolean {
  const { $from } = tr.selection
  // An item may start with a number sign, as in "# of guests".
  if (level === 1 && isBesideMarker($from)) return false
  return $from.parent.hasMarkup(nodes.heading, { level }) || applyCommand(tr, toggleHeading(level))
}

function startQuote(tr: Transaction): boolean {
  const { $from } = tr.selection
  const isContinuation =
    $from.node(-1).type === nodes.quote && ($from.index(-1) > 0 || isCallout($from.node(-1)))
  return isContinuation || applyCommand(tr, wrapIn(nodes.quote))
}

function startTask(tr: Transaction, [marker]: RegExpMatchArray): boolean {
  if (!isBesideMarker(tr.selection.$from) && !applyListMarker(tr, 0, null)) return false
  return setAttributes(tr, tr.selection.$from.before(-1), { checked: /x/i.test(marker) }).docChanged
}

function startCallout(tr: Transaction, [, name]: RegExpMatchArray): boolean {
  const { $from } = tr.selection
  if ($from.node(-1).type !== nodes.quote || $from.index(-1) > 0) return false
  const callout = parseCalloutType(name)
  return callout !== null && setAttributes(tr, $from.before(-1), { callout }).docChanged
}

/** The `[^1]` of a typed `[^1]: ` has already become a reference, and its footnote exists. */
const footnoteRule = createRule(/^\ufffc: $/, (tr, _, from) => {
  const { $from } = tr.selection
  const reference = tr.doc.nodeAt(from)
  if (reference?.type !== nodes.footnoteReference) return false
  if ($from.parent.type !== nodes.paragraph || !isAtEdge($from, 1)) return false
  return goToFootnote(tr.delete($from.before(), $from.after()), readLabel(reference))
})

export const blockRules: readonly InputRule[] = [
  createMarkerRule(/^(#{1,6})\s$/, startHeading, [nodes.paragraph, nodes.heading]),
  // A list would drop a leading zero, and has no room for a year.
  createMarkerRule(/^(\s*)(?!0\d)([-*+]|\d{1,3}[.)])\s$/, (tr, [, indent = '', marker = '']) =>
    applyTypedMarker(tr, indent.length, `${marker} `),
  ),
  createMarkerRule(/^\[[ xX]?\]\s$/, startTask),
  createMarkerRule(/^>\s$/, startQuote),
  createMarkerRule(/^\[!(\w+)\]$/, startCallout),
  // Drops the space after a callout's marker, which its closing bracket has already converted.
  createMarkerRule(
    /^\s$/,
    ({ selection: { $from } }) => isCallout($from.node(-1)) && $from.index(-1) === 0,
  ),
  createMarkerRule(/^```\s$/, (tr) => isOnEmptyLine(tr) && startCodeBlock(tr, '')),
  // Apple's keyboards replace two hyphens with a dash.
  createMarkerRule(/^(?:---|—-)$/, (tr) => isOnEmptyLine(tr) && applyCommand(tr, insertDivider)),
  createMarkerRule(
    /^\s\s$/,
    (tr) =>
      isBesideMarker(tr.selection.$from) && !isOnEmptyLine(tr) && applyCommand(tr, indentItem),
  ),
  footnoteRule,
  createRule(/\|$/, convertBodyRow),
  createRule(
    /(?:^|\n)[ \t]*(?:```|\$\$|\\\])$|\n~~~$/,
    (tr, [line]) => convertClosingFence(tr, line),
    { inCode: 'only' },
  ),
]
