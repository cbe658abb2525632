/** The only permitted differences from the recorded behaviour. Documenting a change does not make it a correction. */

interface Correction {
  readonly release: string
  readonly scenario: string
  readonly steps: readonly string[]
  /** What the release did wrong. */
  readonly wrongResult: string
  /** The correct result. Omit it if the record of another release has it. */
  readonly expected?: unknown
}

export const corrections: readonly Correction[] = [
  {
    release: '18d9da53',
    scenario: 'sending invalid requests',
    steps: ['content instead of body'],
    wrongResult: 'It acknowledged the post and discarded its content.',
  },
  {
    release: '18d9da53',
    scenario: 'merging a deletion with an edit',
    steps: ['result'],
    wrongResult: 'A client that had not seen the deletion made the post public again.',
  },
]
