/** Compares formatted text by its structure, so that a change stays in its list item, table cell or caption. */

import { alignBlocks, type Match } from './align.ts'
import {
  listLeaves,
  readText,
  type FormattedElement,
  type FormattedNode,
} from './formatted-text.ts'
import { diffInline, type DiffOptions } from './inline-diff.ts'
import { diffPlainText, ellipsis, joinHtml, unchanged, type DiffHtml } from './text-diff.ts'

/** A block element or, if `name` is empty, the inline content between two of them. */
interface Block extends FormattedElement {
  /** Its number in an ordered list. */
  readonly number?: number
}

/** The unchanged list items or table rows that are shown on each side of a change. */
const contextBlocks = 2

function listBlocks(parent: Block | undefined): readonly Block[] {
  if (parent === undefined) return []
  const readNumber = ({ attributes }: Block) => /(?:start|value)="(-?\d+)/.exec(attributes)?.[1]
  const step = parent.attributes.includes('reversed') ? -1 : 1
  const count = parent.children.filter(isBlock).length
  let next = Number(readNumber(parent) ?? (step === 1 ? 1 : count))
  const blocks: Block[] = []
  let run: FormattedNode[] | undefined
  for (const node of parent.children) {
    if (node.type === 'block') {
      const number = Number(readNumber(node) ?? next)
      blocks.push(parent.name === 'ol' ? { ...node, number } : node)
      next = number + step
      run = undefined
    } else if (run !== undefined) run.push(node)
    else if (node.type !== 'text' || /[^ \t\n]/.test(node.text)) {
      run = [node]
      blocks.push(toBlock(run))
    }
  }
  return blocks
}

const isBlock = ({ type }: FormattedNode): boolean => type === 'block'

const toBlock = (children: readonly FormattedNode[]): Block => ({
  type: 'block',
  name: '',
  attributes: '',
  children,
})

const getKey = ({ name, attributes, children }: Block): string =>
  JSON.stringify([name, attributes, children])

const joinLeafTexts = ({ children }: Block): string =>
  listLeaves(children)
    .map((leaf) => ('text' in leaf ? leaf.text : ''))
    .join(' ')

function wrap(block: Block | undefined, html: string): string {
  if (block === undefined) return ''
  const { name, number } = block
  // Deleted and omitted items must not shift the numbers.
  const attributes = number === undefined ? block.attributes : ` value="${number}"`
  return name === '' ? html : `<${name}${attributes}>${html}</${name}>`
}

function renderOmission(first: Block | undefined): string {
  if (first?.name === 'tr') return `<tr><td>${ellipsis}</td></tr>`
  const name = /^(?:li|dt|dd)$/.exec(first?.name ?? '')?.[0] ?? 'p'
  return `<${name} class="omitted">${ellipsis}</${name}>`
}

function diffChildren(
  before: Block | undefined,
  after: Block | undefined,
  options: DiffOptions,
): DiffHtml {
  const old = listBlocks(before)
  const now = listBlocks(after)
  const isRow = after?.name === 'tr'
  // Equal values in different columns are unrelated.
  if (isRow && old.length === now.length)
    return joinHtml(now.map((cell, at) => diffBlock(old[at], cell, options)))
  const matches = [...alignBlocks(old, now, getKey, joinLeafTexts)]
  const isSame = (match: Match<Block>): boolean => match.isSame
  const isOmitted = (at: number): boolean =>
    !isRow &&
    !options.isComplete &&
    at >= contextBlocks &&
    at < matches.length - contextBlocks &&
    matches.length > 5 * contextBlocks &&
    matches.slice(at - contextBlocks, at + contextBlocks + 1).every(isSame)
  return joinHtml(
    matches.map((match, at) => {
      if (!isOmitted(at)) return diffBlock(match.before, match.after, options)
      return unchanged(isOmitted(at - 1) ? '' : renderOmission(match.after))
    }),
  )
}

function diffContent(
  before: Block | undefined,
  after: Block | undefined,
  options: DiffOptions,
): DiffHtml {
  const old = before?.children ?? []
  const now = after?.children ?? []
  if ((after ?? before)?.name !== 'pre') {
    const hasBlocks = old.some(isBlock) || now.some(isBlock)
    return hasBlocks ? diffChildren(before, after, options) : diffInline(old, now, options)
  }
  const omitText = (nodes: typeof old) => listLeaves(nodes).filter(({ type }) => type !== 'text')
  const language = diffInline(omitText(old), omitText(now), options)
  const code = diffPlainText(readText(old), readText(now), options.isComplete)
  return language.inline === '' ? code : joinHtml([language, unchanged('\n'), code])
}

function diffBlock(
  before: Block | undefined,
  after: Block | undefined,
  options: DiffOptions,
): DiffHtml {
  if (before && after && before.name + before.attributes !== after.name + after.attributes)
    return joinHtml([diffBlock(before, undefined, options), diffBlock(undefined, after, options)])
  const content = diffContent(before, after, options)
  return {
    inline: wrap(after ?? before, content.inline),
    before: wrap(before, content.before),
    after: wrap(after, content.after),
  }
}

export function diffFormattedText(
  before: readonly FormattedNode[],
  after: readonly FormattedNode[],
  options: DiffOptions,
): DiffHtml {
  return diffBlock(toBlock(before), toBlock(after), options)
}
