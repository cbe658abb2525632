/**
 * Estimates password strength with zxcvbn, which detects leaked passwords, names, words, keyboard patterns, dates and
 * their variants. The user's own names and email addresses are added to its dictionary.
 *
 * Its dictionaries take some 60 MB, so import this module only in a thread that ends after the check
 * (`src/assembly/startup/machine.ts`).
 *
 * Source: Wheeler, "zxcvbn: Low-Budget Password Strength Estimation", USENIX Security 2016; NIST SP 800-63B §5.1.1.2.
 */

import { ZxcvbnFactory } from '@zxcvbn-ts/core'
import * as common from '@zxcvbn-ts/language-common'
import * as english from '@zxcvbn-ts/language-en'

import { limits } from '../limits.ts'

/** On a scale of 0 to 4. A score of 3 resists both online guessing and attacks on a stolen hash. */
const scoreMin = 3
/** The number of characters analysed at each end of a password. */
export const passwordCharsChecked = 32

/** Well-known example passwords and the product name. */
const commonInputs = ['ringpost', 'correcthorsebatterystaple', 'correct horse battery staple']

function createEstimator(): ZxcvbnFactory {
  const { warnings } = english.translations
  const personal =
    'It is based on a well-known example, or on your name, email address or blog title.'
  return new ZxcvbnFactory({
    dictionary: { ...common.dictionary, ...english.dictionary },
    graphs: common.adjacencyGraphs,
    translations: { ...english.translations, warnings: { ...warnings, userInputs: personal } },
  })
}

const zxcvbn = createEstimator()

/**
 * @param known - the user's names and email addresses, and the blog title.
 * @returns a warning with suggestions, or undefined if the password is strong.
 */
export function findPasswordWeakness(
  password: string,
  known: readonly string[],
): string | undefined {
  const words = [...commonInputs, ...known.flatMap(dictionaryVariants)]
  const results = sampleEnds(password).map((part) => zxcvbn.check(part, words))
  const [best] = results.sort((a, b) => b.guesses - a.guesses)
  // defence: weak-passwords
  if (best === undefined || best.score >= scoreMin) return undefined
  const { warning, suggestions } = best.feedback
  return [warning ?? 'It is too easy to guess.', ...new Set(suggestions)].join(' ')
}

/** The check takes time that grows with the square of the length, so only both ends of a long password are checked. */
function sampleEnds(password: string): readonly string[] {
  const max = passwordCharsChecked
  return password.length <= max ? [password] : [password.slice(0, max), password.slice(-max)]
}

/** A text, the same without spaces and punctuation, and each of its words. */
function dictionaryVariants(text: string): readonly string[] {
  const words = text.slice(0, limits.authorCharsMax).split(/[^\p{L}\p{N}]+/u)
  return [text, words.join(''), ...words].filter((part) => part.length >= 3)
}
