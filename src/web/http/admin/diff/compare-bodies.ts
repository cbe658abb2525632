/**
 * Compares two bodies as formatted text. Changes are found in the Markdown, so rendering cannot hide one. Only the
 * changed blocks and their neighbours are rendered.
 */

import type { PostFields } from '../../../../../buckets/posts/schema.ts'
import { isHeavyPost } from '../../../../content/markdown/markdown.ts'
import type { AdminLocale } from '../../i18n/locale.ts'
import type { RenderedInput, RenderedPost } from '../../rendering/rendered-posts.ts'
import { alignBlocks, type Match } from './align.ts'
import { diffFormattedText } from './formatted-diff.ts'
import { parseFormattedText, type FormattedNode } from './formatted-text.ts'
import { hasHiddenChange, type RenderedBlock } from './hidden-changes.ts'
import type { DiffOptions } from './inline-diff.ts'
import { indexDefinitions, splitSourceBlocks } from './source-blocks.ts'
import { diffPlainText, type DiffHtml } from './text-diff.ts'

interface ChangedRow {
  readonly type: 'changed'
  readonly formatted?: DiffHtml
  readonly source?: DiffHtml
}

export type ComparisonRow =
  | { readonly type: 'omitted'; readonly lines: number }
  | { readonly type: 'context'; readonly html: string }
  | ChangedRow

type Body = Pick<PostFields, 'body' | 'math'>

interface Renderer {
  render(post: RenderedInput): Promise<Pick<RenderedPost, 'html' | 'isProvisional'>>
}

/** The characters that are rendered for each version. Later changes are shown as Markdown. */
const renderedCharsMax = 120_000
/** The least that a block counts for, on the main thread and in the worker. */
const blockCostMin = { light: 400, heavy: 20_000 }
/** A longer unchanged block is not shown as context. */
const contextCharsMax = 1_000

/** Without the separator, a block stays the same when another is appended. */
const trimSeparator = (block: string): string => block.replace(/(?:\r?\n){1,2}$/, '')

/** A heading that is rendered alone always gets the top level, so this takes the level from the Markdown. */
export function addHeadingLevel(
  source: string,
  nodes: readonly FormattedNode[],
): readonly FormattedNode[] {
  const [first] = nodes
  const level = /^#{1,6}(?= )/.exec(source)?.[0].length
  if (level === undefined || first?.type !== 'block') return nodes
  const label: FormattedNode = { type: 'attribute', name: 'level', text: `H${level}` }
  return nodes.with(0, { ...first, children: [...first.children, label] })
}

/** @returns a function that renders a block of one version, or returns undefined once the budget is spent. */
function createBlockRenderer(renderer: Renderer, { body, math }: Body) {
  const listDefinitions = indexDefinitions(body)
  let charsLeft = renderedCharsMax
  return async (block = ''): Promise<RenderedBlock | undefined> => {
    const source = trimSeparator(block)
    if (source === '') return { source, input: '', nodes: [] }
    const input = [source, ...listDefinitions(source)].join('\n\n')
    charsLeft -= Math.max(input.length, blockCostMin[isHeavyPost(input) ? 'heavy' : 'light'])
    if (charsLeft < 0) return undefined
    // The post id is empty, so that all comparisons share the renderer's cached HTML of this block.
    const post = { id: '', revision: '', body: input, summary: '', ...(math && { math }) }
    const { html, isProvisional } = await renderer.render(post)
    // This block may have waited for a timeout, of the worker or for an image.
    if (isProvisional) charsLeft -= isHeavyPost(input) ? renderedCharsMax : blockCostMin.heavy
    return { source, input, nodes: addHeadingLevel(source, parseFormattedText(html)) }
  }
}

function compareSources(matches: readonly Match<string>[]): ComparisonRow {
  const join = (side: 'before' | 'after') => matches.map((match) => match[side] ?? '').join('')
  return { type: 'changed', source: diffPlainText(join('before'), join('after')) }
}

export function compareBlocks(
  before: RenderedBlock,
  after: RenderedBlock,
  options: DiffOptions,
): ChangedRow {
  const formatted = diffFormattedText(before.nodes, after.nodes, options)
  const showsAll = /<(?:del|ins)>/.test(formatted.inline) && !hasHiddenChange(before, after)
  return {
    type: 'changed',
    formatted,
    ...(!showsAll && { source: diffPlainText(before.source, after.source, options.isComplete) }),
  }
}

export async function compareBodies(
  { web, locale }: { web: { rendered: Renderer }; locale: Pick<AdminLocale, 'admin'> },
  before: Body,
  after: Body,
): Promise<readonly ComparisonRow[]> {
  if (before.body === after.body) return []
  const split = ({ body, math }: Body) => splitSourceBlocks(body, math === true)
  const matches = [...alignBlocks(split(before), split(after), trimSeparator)]
  const isChanged = (match?: Match<string>): boolean =>
    trimSeparator(match?.before ?? '') !== trimSeparator(match?.after ?? '')
  // Only the line endings after a block differ.
  if (!matches.some(isChanged)) return [compareSources(matches)]
  const options = { labels: { alt: locale.admin.editorScript.altTextLabel } }
  const renderBefore = createBlockRenderer(web.rendered, before)
  const renderAfter = createBlockRenderer(web.rendered, after)
  const rows: ComparisonRow[] = []
  for (const [at, match] of matches.entries()) {
    if (isChanged(match)) {
      const from = await renderBefore(match.before)
      const to = await renderAfter(match.after)
      if (!from || !to) return [...rows, compareSources(matches.slice(at))]
      rows.push(compareBlocks(from, to, options))
      continue
    }
    const block = match.after ?? ''
    // A note about one omitted block would take as much space as the block.
    const isNear =
      [matches[at - 1], matches[at + 1]].some(isChanged) ||
      [matches[at - 2], matches[at + 2]].every(isChanged)
    const isContext = isNear && block.length <= contextCharsMax
    const nodes = isContext ? (await renderAfter(block))?.nodes : undefined
    const html = nodes && diffFormattedText(nodes, nodes, options).inline
    const lines = block.match(/\S.*/g)?.length ?? 0
    const last = rows.at(-1)
    if (html) rows.push({ type: 'context', html })
    else if (last?.type === 'omitted')
      rows[rows.length - 1] = { ...last, lines: last.lines + lines }
    else if (lines > 0) rows.push({ type: 'omitted', lines })
  }
  return rows
}
