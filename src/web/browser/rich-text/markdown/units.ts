/**
 * A unit is a character, an inline leaf, or either end of a text block. Each has one position in the document and one
 * span in the Markdown. The Markdown between spans is syntax.
 *
 *     Markdown   ## **a\***
 *     spans      start 3–3, "a" 5–6, "*" 6–8, end 10–10
 */

import type { Node } from 'prosemirror-model'

/** The start and end offset of each unit, in one flat array. */
export type Spans = readonly number[]

export interface MappedText {
  readonly text: string
  readonly spans: Spans
}

export const getUnitStart = (spans: Spans, unit: number): number => spans[2 * unit] ?? 0
export const getUnitEnd = (spans: Spans, unit: number): number => spans[2 * unit + 1] ?? 0

export const sumSizes = (blocks: readonly Node[]): number =>
  blocks.reduce((sum, block) => sum + block.nodeSize, 0)

/** @param start - the position of the first block. */
export function listUnitPositions(blocks: readonly Node[], start: number): number[] {
  const positions: number[] = []
  function visit(children: readonly Node[], position: number): void {
    for (const { isTextblock, nodeSize, children: content } of children) {
      if (isTextblock) for (let at = 0; at < nodeSize; at++) positions.push(position + at)
      else visit(content, position + 1)
      position += nodeSize
    }
  }
  visit(blocks, start)
  return positions
}

export class MappedTextBuilder implements MappedText {
  text = ''
  readonly spans: number[] = []

  addSyntax(syntax: string): void {
    this.text += syntax
  }

  addUnit(source = ''): void {
    this.spans.push(this.text.length, this.text.length + source.length)
    this.text += source
  }

  addCopy({ text, spans }: MappedText): void {
    for (const offset of spans) this.spans.push(this.text.length + offset)
    this.text += text
  }
}
