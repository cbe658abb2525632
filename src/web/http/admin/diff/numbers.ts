/** Finds numbers such as -3, $1,250.50, 9:30 and 20 °C, which a comparison never splits. */

const wordCharacter = String.raw`[\p{Script=Latin}\p{N}µμ_]`
const sign = '[-+−–±]'
const prefix = String.raw`${sign}?(?:\p{Sc}\p{Zs}?${sign}?)?(?:(?<!\.)\.)?`
const group = String.raw`[-–.,:/'’٫٬]\p{N}+|\p{Zs}\p{N}{3}(?!\p{N})`
const unit = String.raw`\p{Zs}?(?:[%٪％‰℃℉′″\p{Sc}]|°[CF]?)(?!\p{N})|${wordCharacter}*`

/** Captures the number, so that `split` keeps it. */
export const numberPattern: RegExp = new RegExp(
  String.raw`(?<!${wordCharacter})(${prefix}\p{N}+(?:${group}){0,8}(?:${unit}))`,
  'gu',
)

/** @returns 1 at each offset that is between two characters of a number. */
export function maskNumbers(text: string): Uint8Array {
  const mask = new Uint8Array(text.length)
  for (const { 0: number, index } of text.matchAll(numberPattern))
    mask.fill(1, index + 1, index + number.length)
  return mask
}
