/** Merges whose base is itself a merge, or has a conflict. */

import { describe, expect, test, vi } from 'vitest'

import { addRevision, newPost } from '../../../../buckets/posts/bucket.ts'
import { deferSave, replaySave } from '../../../../buckets/posts/deferred.ts'
import { makeRevision, type Edit, type Revision } from '../../../../buckets/posts/schema.ts'
import { mergeRevision, view } from '../../../../buckets/posts/view.ts'
import { mergeTextLegacy } from '../../../../buckets/text/legacy-merge.ts'
import { mergeText, sliceLines } from '../../../../buckets/text/merge-text.ts'
import { revisionOf } from '../../../support/histories.ts'

const toPost = (all: readonly Revision[]) => all.slice(1).reduce(addRevision, newPost('p', all[0]!))
const byId = (all: readonly Revision[]) => new Map(all.map((each) => [each.id, each]))
const merge = (all: readonly Revision[], mergeBody = mergeText) =>
  view(toPost(all), byId(all), 'authors', mergeBody)!

let nowMs = 0
/** By default, it resolves all conflicts. */
const save = (body: string, parents: Revision[] = [], conflicts: Revision['conflicts'] = []) =>
  revisionOf({ body }, parents, { nowMs: (nowMs += 1_000), author: `user${nowMs}`, conflicts })

function fork(base: string, earlier: string, later: string) {
  const root = save(base)
  const heads = [save(earlier, [root]), save(later, [root])]
  return { heads, all: [root, ...heads] }
}

test('a criss-cross history needs fewer text merges than it has revisions', () => {
  const desks = [0, 1, 2, 3]
  const format = (version: (desk: number) => number) =>
    desks.map((desk) => `Desk ${desk} reports v${version(desk)} today.`).join('\n\n')
  const all = [save(format(() => 0))]
  for (let round = 1; round <= 6; round++) {
    const parents = all.slice(-desks.length)
    for (const own of desks) {
      const body = format((desk) => (desk === own ? round : round - 1))
      // Saves from a working copy, whose bases use the counted merge.
      all.push({ ...save(body, parents), together: { writers: [], mark: 'mark' } })
    }
  }
  const counted = vi.fn<typeof mergeText>(mergeText)
  expect(merge(all, counted)).toMatchObject({ fields: { body: format(() => 6) }, conflicts: [] })
  expect(counted).toHaveBeenCalledTimes(6 * (desks.length - 1))
})

describe('two heads whose conflict an earlier release showed with the deleted text', () => {
  const withPhone = 'We sail at dawn.\n\nCall Jo on 555 0100.\n\nSee you there.\n\nLast words.'
  const without = withPhone.replace('Call Jo on 555 0100.\n\n', '')
  const { heads, all } = fork(withPhone, without, withPhone.replace('Call', 'Ring'))
  const old = merge(all, mergeTextLegacy)
  const edit = (body: string) => body.replace('Last', 'Final')
  const stale = save(edit(old.fields.body), heads, old.conflicts)

  test('stay resolved when a page from before the upgrade is saved', () => {
    expect(stale.fields.body).toContain('555')
    expect(merge([...all, save(without, heads), stale])).toMatchObject({
      fields: { body: edit(without) },
      conflicts: [],
    })
  })

  test('keep the text hidden, in one conflict, when such a page is saved', () => {
    const current = mergeRevision(merge(all))
    const { fields, conflicts } = merge([...all, current, stale])
    expect(fields.body).not.toContain('555')
    expect(conflicts).toEqual(current.conflicts)
  })

  test('are pending while the saves that were based on them are unreadable', () => {
    const resolved = save(without, heads)
    const later = [resolved, stale].map((each) => save(each.fields.body, [each], each.conflicts))
    expect(view(toPost([...all, resolved, stale, ...later]), byId(all))?.isPending).toBe(true)
  })
})

describe('a word that was added and removed in saves on provisional content', () => {
  /** Returns the deferred save, which shows `guess`, and its replay on `base`. */
  function defer(input: Edit['input'], base: Revision, guess: Revision) {
    nowMs += 1_000
    const edit: Edit = {
      base: [base.id],
      input,
      mode: 'change',
      resolves: [],
      retracts: [],
      nonce: `${nowMs}`,
    }
    const details = { author: 'ana', clock: nowMs, savedAtMs: nowMs }
    const deferred = deferSave(edit, { ...guess, descendsFromBase: false }, details)
    const provisional = base.fields.deferred && base.id
    return [
      deferred,
      ...replaySave(deferred, edit, { ...base, heads: [base.id], provisional }),
    ] as const
  }
  const saveOn = ({ id, fields: { title, summary } }: Revision, body: string) =>
    makeRevision({
      ...revisionOf({ title, summary, body }, [], { nowMs: (nowMs += 1_000) }),
      parents: [id],
      provisional: id,
    })

  const root = save('We sail.')
  const first = defer({ title: 'Trip' }, root, root)
  // Its replay is provisional too, so the insertion waits for two replays, and the removal for one.
  const second = defer({ summary: 'By boat' }, first[0], first[0])
  const insertion = saveOn(second[0], 'We sail. Secret.')
  const third = defer({ title: 'Trip' }, root, insertion)
  const removal = saveOn(third[0], 'We sail.')
  const all = [root, ...first, ...second, insertion, ...third, removal]
  const old = merge(all, mergeTextLegacy)

  test('stays removed', () => {
    expect(merge(all)).toMatchObject({ fields: { body: 'We sail.' }, conflicts: [] })
  })

  test('stays removed if the insertion was saved again after the removal', () => {
    const again = makeRevision({ ...insertion, parents: [insertion.id], clock: removal.clock + 1 })
    expect(merge([...all, again])).toMatchObject({ fields: { body: 'We sail.' }, conflicts: [] })
  })

  test('is still part of the text that a list of the heads stands for', () => {
    expect(old.fields.body).toBe('We sail. Secret.')
  })

  test('stays removed when a page from an earlier release is saved', () => {
    const heads = all.filter(({ id }) => old.heads.includes(id))
    const stale = save(`Ahoy.\n\n${old.fields.body}`, heads)
    expect(merge([...all, mergeRevision(merge(all)), stale]).fields.body).toBe('Ahoy.\n\nWe sail.')
  })
})

describe.each([
  ['list items', '- ', '\n'],
  ['paragraphs', '', '\n\n'],
])('concurrent resolutions of a conflict between %s', (_, marker, separator) => {
  const format = (items: readonly string[], last = 'Buy 2 buns.') =>
    ['Buy tea.', ...items, 'Buy jam.', 'Buy figs.', last]
      .map((each) => marker + each)
      .join(separator)
  const choices = {
    hidden: ['Get oat milk.'],
    shown: ['Get soy milk.'],
    both: ['Get oat milk.', 'Get soy milk.'],
    longer: ['Get soy milk.', 'Ask for a receipt.'],
    neither: [],
  }
  const { heads, all } = fork(format(['Get milk.']), format(choices.hidden), format(choices.shown))
  const stored = mergeRevision(merge(all))
  const texts = Object.values(choices).map((items) => format(items))

  test.each([
    ['stored', [stored]],
    ['two heads', heads],
  ])('give one of the choices if the merge is %s', (_name, parents) => {
    for (const one of texts)
      for (const other of texts) {
        const resolutions = [one, other].map((text) => save(text, parents))
        const { fields, conflicts } = merge([...all, ...parents, ...resolutions])
        expect([one, other]).toContain(fields.body)
        const isClean = one === other || [one, other].includes(format(choices.shown))
        expect(conflicts, `${one} / ${other}`).toHaveLength(isClean ? 0 : 1)
      }
  })

  test('show the shorter choice, and leave other edits and conflicts in place', () => {
    const both = save(`Today:\n\n${format(choices.both, 'Buy 3 buns.')}`, [stored])
    const hidden = save(format(choices.hidden, 'Buy 4 buns.'), [stored])
    const { fields, conflicts } = merge([...all, stored, both, hidden])
    expect(fields.body).toBe(`Today:\n\n${hidden.fields.body}`)
    expect(
      conflicts.map(({ range }) => sliceLines(both.fields.body, range!.hidden).trim()).sort(),
    ).toEqual([`${marker}Buy 3 buns.`, choices.both.map((each) => marker + each).join(separator)])
  })
})
