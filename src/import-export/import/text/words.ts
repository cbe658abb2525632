/** Splits text into words, to compare two versions of it regardless of markup, case and punctuation. */

/** Scripts without spaces between words count each character as one. */
const word =
  /[\u0e00-\u0eff\u3040-\u30ff\u3400-\u9fff]|(?:(?![\u0e00-\u0eff\u3040-\u30ff\u3400-\u9fff])[\p{L}\p{N}]\p{M}*){1,200}/gu

export function splitWords(text: string): readonly string[] {
  return text.normalize('NFKC').toLowerCase().match(word) ?? []
}

/** Each word together with the one before it; the first word stands alone. */
export function wordPairs(label: readonly string[]): readonly string[] {
  return label.map((item, at) => `${label[at - 1] ?? ''} ${item}`)
}
