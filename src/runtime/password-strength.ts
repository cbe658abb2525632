/**
 * Tells how soon a password would be guessed. zxcvbn knows what people choose: leaked passwords, names,
 * words, rows of keys, dates, and disguised forms of them. It is also given names and addresses of the owner.
 *
 * Its dictionaries take some 60 MB. They are loaded when first needed, in a thread that ends afterwards
 * (`src/bootstrap/machine.ts`).
 *
 * Source: Wheeler, "zxcvbn: Low-Budget Password Strength Estimation", USENIX Security 2016; NIST SP 800-63B §5.1.1.2.
 */

import { limits } from '../kernel/limits.ts'

/** Scores go up to 4. This one is enough against guesses at the login, and against a stolen hash. */
const scoreMin = 3
/** Characters at the beginning and the end of a password in which words, names and rows of keys are searched. */
export const passwordCharsJudged = 32

/** Well-known examples, and the name of this program. */
const knownEverywhere = ['ringpost', 'correcthorsebatterystaple', 'correct horse battery staple']

async function openJudge() {
  const [{ ZxcvbnFactory }, common, english] = await Promise.all([
    import('@zxcvbn-ts/core'),
    import('@zxcvbn-ts/language-common'),
    import('@zxcvbn-ts/language-en'),
  ])
  const { warnings } = english.translations
  const personal =
    'It is made of a well-known example, or of a name or an address of yours or this blog’s.'
  return new ZxcvbnFactory({
    dictionary: { ...common.dictionary, ...english.dictionary },
    graphs: common.adjacencyGraphs,
    translations: { ...english.translations, warnings: { ...warnings, userInputs: personal } },
  })
}

let judge: ReturnType<typeof openJudge> | undefined

/**
 * @param known - names and addresses of the owner, and the blog's title.
 * @returns sentences that say why the password is weak, and what helps; undefined for a strong one.
 */
export async function weaknessOf(
  password: string,
  known: readonly string[],
): Promise<string | undefined> {
  judge ??= openJudge()
  const zxcvbn = await judge
  const words = [...knownEverywhere, ...known.flatMap(partsOf)]
  const judged = endsOf(password).map((part) => zxcvbn.check(part, words))
  const [best] = judged.sort((a, b) => b.guesses - a.guesses)
  // defence: weak-passwords
  if (best === undefined || best.score >= scoreMin) return undefined
  const { warning, suggestions } = best.feedback
  return [warning ?? 'It would soon be guessed.', ...new Set(suggestions)].join(' ')
}

/** The check takes time that grows with the square of the length, so only both ends of a long password are checked. */
function endsOf(password: string): readonly string[] {
  const most = passwordCharsJudged
  return password.length <= most ? [password] : [password.slice(0, most), password.slice(-most)]
}

/** A text, the same without spaces and punctuation, and each of its words. */
function partsOf(text: string): readonly string[] {
  const words = text.slice(0, limits.authorCharsMax).split(/[^\p{L}\p{N}]+/u)
  return [text, words.join(''), ...words].filter((part) => part.length >= 3)
}
