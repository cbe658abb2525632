/** Reads attributes from the source of an HTML tag, without a DOM. */

import { unescapeHtml } from '../../../common/encoding/text.ts'

const attribute = /\s([^\s=<>]+)\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s>]+))/dg

/** @returns the decoded value, and its range without the quotation marks. */
export function findAttribute(
  tag: string,
  name: string,
): { value: string; from: number; to: number } | undefined {
  const match = [...tag.matchAll(attribute)].find((each) => each[1] === name)
  const [from = 0, to = 0] = match?.indices?.findLast(Boolean) ?? []
  return match && { value: unescapeHtml(tag.slice(from, to)), from, to }
}

export const readAttribute = (tag: string, name: string): string =>
  findAttribute(tag, name)?.value ?? ''
