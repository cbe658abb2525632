/** Two clients save ordinary edits of the same revision. */

import { createPost, latest, pluck, summarise } from './scenario.ts'
import type { ApiResponse, Json, Scenarios } from './scenario.ts'

const intro = 'Green tea needs cooler water than black tea. Let the kettle rest for a minute.'
const outro = 'Serve it in warm cups, and drink it whlie it is hot.'
const body = [
  '# Brewing',
  intro,
  '- Warm the pot\n- Add the leaves\n- Pour the water',
  '| Tea | Minutes |\n| --- | --- |\n| Sencha | 1 |\n| Assam | 4 |',
  '```js\nconst grams = 5\nbrew(grams)\n```',
  `${outro}\n`,
].join('\n\n')

const edit = (from: string, to: string): Json => ({ body: body.replace(from, to) })
const fixTypo = edit('whlie', 'while')

const describeMerge = (saved: ApiResponse, ...fields: readonly string[]): Json => ({
  ...summarise(saved, ...fields),
  merge: saved.headers.get('ringpost-merge'),
  conflicts: pluck(saved.json['conflicts'], 'field'),
})

function merge(...changes: readonly Json[]): Scenarios[string] {
  return async ({ api, observe }) => {
    const { path, base } = await createPost(api, { title: 'Brewing', body, tags: ['pot', 'tea'] })
    const saves: ApiResponse[] = []
    for (const change of changes) saves.push(await api(`PATCH ${path}`, change, base))
    observe('result', describeMerge(saves.at(-1)!, ...changes.flatMap(Object.keys)))
  }
}

export const mergeScenarios: Scenarios = {
  'merging edits of different paragraphs': merge(edit('cooler', 'much cooler'), fixTypo),
  'merging edits of different sentences': merge(edit('Green', 'White'), edit('a minute', 'a bit')),
  'merging edits of one sentence': merge(edit('warm cups', 'small cups'), fixTypo),
  'merging edits of adjacent list items': merge(
    edit('the pot', 'the teapot'),
    edit('Add', 'Weigh'),
  ),
  'merging a new list item with an edit': merge(
    edit('- Pour', '- Wait\n- Pour'),
    edit('Warm', 'Rinse'),
  ),
  'merging edits of adjacent table rows': merge(edit('| 1 |', '| 2 |'), edit('| 4 |', '| 5 |')),
  'merging edits of adjacent code lines': merge(edit('= 5', '= 6'), edit('brew(', 'steep(')),
  'merging an introduction with a postscript': merge(
    { body: `Updated.\n\n${body}` },
    { body: `${body}\nEnjoy!\n` },
  ),
  'merging a postscript with an edit of the last line': merge(
    { body: `${body}\nEnjoy!\n` },
    fixTypo,
  ),
  'merging two postscripts': merge(
    { body: `${body}\nEnjoy!\n` },
    { body: `${body}\nMore soon.\n` },
  ),
  'merging a deleted paragraph with an edit elsewhere': merge(edit(`${intro}\n\n`, ''), fixTypo),
  'merging a deleted paragraph with an edit of it': merge(edit(`\n\n${outro}`, ''), fixTypo),
  'merging a split paragraph with an edit elsewhere': merge(edit('. Let', '.\n\nLet'), fixTypo),
  'merging the same correction twice': merge({ ...fixTypo, summary: 'Fixed.' }, fixTypo),
  'merging three saves': merge(edit('# Brewing', '# Tea'), edit('Assam', 'Ceylon'), fixTypo),
  'merging a title with a body': merge({ title: 'Steeping' }, fixTypo),
  'merging two titles': merge({ title: 'Steeping' }, { title: 'Infusing' }),
  'merging added and removed tags': merge({ tags: ['tea'] }, { tags: ['cup', 'pot', 'tea'] }),
  'merging unpublishing with an edit': merge({ status: 'draft' }, fixTypo),
  'merging a deletion with an edit': merge({ status: 'deleted' }, fixTypo),

  async 'resolving a conflict'({ api, observe }) {
    const { path, base } = await createPost(api, { title: 'Conflict', body: 'Meet on Monday.' })
    await api(`PATCH ${path}`, { body: 'Meet on Tuesday.' }, base)
    const saved = await api(`PATCH ${path}`, { body: 'Meet on Friday.' }, base)
    observe('conflict', describeMerge(saved, 'body'))
    const { conflicts } = (await api(`GET ${path}/conflicts`)).json
    observe(
      'texts',
      ['base', 'hidden', 'shown'].map((side) => pluck(pluck(conflicts, side), 'text')),
    )
    const resolution = { body: 'Meet on both days.', resolves: pluck(conflicts, 'id') }
    observe('resolved', describeMerge(await api(`PATCH ${path}`, resolution, latest), 'body'))
  },
}
