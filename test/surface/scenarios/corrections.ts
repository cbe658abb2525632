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
  {
    release: '18d9da53',
    scenario: 'importing unrelated folders with the same file name',
    steps: ['posts'],
    wrongResult: 'The second folder overwrote the post of the first.',
  },
  {
    release: '18d9da53',
    scenario: 'following links to author pages',
    steps: ['split into co-authors'],
    wrongResult: 'Co-authors had no pages of their own.',
  },
  {
    release: 'd67d9d79',
    scenario: 'following links to author pages',
    steps: ['split at commas'],
    wrongResult: 'Published author pages and feeds returned 404.',
  },
  {
    release: 'd67d9d79',
    scenario: 'saving a draft that was published meanwhile',
    steps: ['result'],
    wrongResult: 'Correcting a typo took the post offline.',
  },
  {
    release: 'd67d9d79',
    scenario: 'importing a folder again after rewriting a file',
    steps: ['posts'],
    wrongResult: 'It published a duplicate.',
  },
  {
    release: 'd67d9d79',
    scenario: 'sending the fields and parameters of another platform',
    steps: ['fields', 'parameters'],
    wrongResult: 'It rejected requests of existing clients.',
  },
  {
    release: 'd67d9d79',
    scenario: 'forwarding a comment from another origin',
    steps: ['result'],
    wrongResult: 'It rejected the comment, although the owner had not restricted origins.',
  },
  {
    release: 'd67d9d79',
    scenario: 'passing untyped values from JavaScript',
    steps: ['post', 'config'],
    wrongResult: 'It threw for arguments of existing programs.',
  },
  ...['18d9da53', 'd67d9d79', 'adce8297', '0.2.0', '0.3.0'].map((release) => ({
    release,
    scenario: 'merging a deleted paragraph with an edit of it',
    steps: ['result'],
    wrongResult: 'Correcting a typo published a paragraph that another author had deleted.',
    expected: {
      http: 200,
      body: '# Brewing\n\nGreen tea needs cooler water than black tea. Let the kettle rest for a minute.\n\n- Warm the pot\n- Add the leaves\n- Pour the water\n\n| Tea | Minutes |\n| --- | --- |\n| Sencha | 1 |\n| Assam | 4 |\n\n```js\nconst grams = 5\nbrew(grams)\n```\n',
      merge: 'conflict',
      conflicts: ['body'],
    },
  })),
]
