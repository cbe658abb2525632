/** Counts the words in Markdown source. */

import type { TextChange } from '../shared/text-change.ts'
import { expandToLines } from '../shared/lines.ts'

const word =
  /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}]|[\p{L}\p{N}]+(?:['’\-.][\p{L}\p{N}]+)*/gu
const inlineSyntax =
  /!\[[^\]\n]{0,500}(?=\]\()|\]\([^)\n]{0,2000}\)|<figure\b.{0,2000}?<\/figure>|<\/?div(?: class="gallery")?>|<\/?(?:strong|em|del|u|su[bp])>/g
const separator =
  /&#?\w+;|<br>|\[\^[^\s\]]{1,100}\]|^[ >]*(?:\d+[.)] |[-*+] \[x\]|```.*|\[![A-Za-z]+\]|\[[^\]\n^]{1,200}\]: *\S+(?: +["'(].*)?$)/gm

/** Each Chinese or Japanese character counts as a word. Images, list and callout markers, and the URLs of links do not count. */
export function countWords(text: string): number {
  return text.replace(inlineSyntax, '').replace(separator, ' ').match(word)?.length ?? 0
}

/** Follows a text's edits, and recounts only the lines between the first and the last change. */
export class WordCounter {
  total: number
  #text: string

  constructor(text: string) {
    this.#text = text
    this.total = countWords(text)
  }

  apply(changes: readonly TextChange[]): void {
    const text = this.#text
    const lines = expandToLines(text, { from: changes[0]?.from ?? 0, to: changes.at(-1)?.to ?? 0 })
    let changed = ''
    let offset = lines.from
    for (const { from, to, insert } of changes) {
      changed += text.slice(offset, from) + insert
      offset = to
    }
    changed += text.slice(offset, lines.to)
    this.total += countWords(changed) - countWords(text.slice(lines.from, lines.to))
    this.#text = text.slice(0, lines.from) + changed + text.slice(lines.to)
  }
}
