import { expect, test } from 'vitest'

import { listNotes, summariseNotes } from '../../../../src/import-export/import/import-report.ts'
import {
  conflictKind,
  differenceKinds,
} from '../../../../src/import-export/import/run/difference-notes.ts'
import { skipReasons } from '../../../../src/import-export/import/sites/site.ts'
import {
  CountedNotes,
  findings,
  type CountedKind,
} from '../../../../src/import-export/import/text/notes.ts'

function count(
  notes: readonly (readonly [origin: string, kind: string, text: string])[],
): readonly CountedKind[] {
  const counted = new CountedNotes()
  for (const [origin, kind, text] of notes) counted.add(origin, { kind, text })
  return counted.kinds()
}

test('the summary lists lost text first, groups a repeated finding and only counts theme files', () => {
  const noted = count([
    ['layouts/a.html', `skipped: ${skipReasons.outside}`, 'not imported'],
    ...[1, 2, 3, 4].map((n) => [`${n}.md`, findings.tags, 'chart'] as const),
    ['9.md', findings.text, '"Newts"'],
  ])
  expect(summariseNotes({ noted, incomplete: 5 })).toEqual({
    isComplete: false,
    lines: [
      'posts with missing content or leftover template syntax: 5',
      'missing text: 1',
      '    9.md: "Newts"',
      'unconverted tags: 4',
      '    1.md: chart (4 times)',
      'skipped: files outside the site content: 1',
    ],
  })
  expect(listNotes({ noted })).toHaveLength(6)
})

test('the summary of thousands of notes fits a screen and starts with the losses', () => {
  const noted = count(
    Array.from(
      { length: 3_000 },
      (_, n) =>
        [`${n}.md`, n % 500 === 499 ? findings.text : `kind ${n % 20}`, `text ${n}`] as const,
    ),
  )
  const { lines } = summariseNotes({ noted, incomplete: 6 })
  expect(lines).toHaveLength(24)
  expect(lines.slice(1, 3)).toEqual(['missing text: 6', '    499.md: text 499'])
})

test('a shortened import report still names the file with an edit conflict', () => {
  const noted = count([
    ...differenceKinds.map((kind) => ['kept.md', kind, 'advice'] as const),
    ['clash.md', conflictKind, 'changed twice'],
  ])
  const { lines, isComplete } = summariseNotes({ noted, incomplete: 0 })
  expect(isComplete).toBe(false)
  expect(lines).toContain('    clash.md: changed twice')
})
