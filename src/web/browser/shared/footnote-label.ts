import { randomHex } from './random-hex.ts'

/**
 * Random, because a label is public in the Markdown but invisible in the formatted view, and because co-authors who
 * cannot see each other's footnotes would choose the same number.
 */
export const createFootnoteLabel = (): string => randomHex(8)
