/** Uses the preceding word, because co-authors who cannot see each other's footnotes would choose the same number. */
export function createFootnoteLabel(
  precedingText: string,
  isUsed: (label: string) => boolean,
): string {
  const word =
    precedingText
      .match(/[\p{L}\p{M}\p{N}]{1,20}/gu)
      ?.at(-1)
      ?.toLowerCase() ?? 'note'
  let label = word
  for (let number = 2; isUsed(label); number++) label = `${word}-${number}`
  return label
}
