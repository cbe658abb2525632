import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import {
  anyPostAt,
  emptyForEach,
  importInto,
  postAt,
  writeInto,
} from '../../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((...created) => {
  ;[root, blog] = created
})

const entry = (
  id: number,
  day: string,
  subject: string,
  event: string,
  security = 'public',
): string => `<entry>
<itemid>${id}</itemid><eventtime>${day} 23:10:00</eventtime><logtime>${day} 20:10:07</logtime>
<subject>${subject}</subject><event>${event}</event><security>${security}</security><allowmask>0</allowmask>
<current_music>Fado</current_music><current_mood></current_mood></entry>`
const month = (...entries: readonly string[]): string =>
  `<?xml version="1.0" encoding='utf-8'?>\n<livejournal>\n${entries.join('\n')}\n</livejournal>`

test('imports monthly LiveJournal files with local times, line breaks and old URLs, and friends-only entries as drafts', async () => {
  writeInto(root, {
    'journal/2004-12.xml': month(
      entry(
        154,
        '2004-12-21',
        'To Porto',
        'By train\nwith &lt;lj user="bob_b"&gt; [sic].\n\n&lt;lj-cut text="more"&gt;It was slow.&lt;/lj-cut&gt;',
      ),
      entry(155, '2004-12-23', 'Secret', 'For friends.', 'usemask'),
    ),
    'journal/2005-01.xml': month(entry(160, '2005-01-02', 'Home', 'And back.')),
  })
  expect(await importInto(blog, join(root, 'journal'))).toBe(
    'created 3, updated 0, unchanged 0, failed 0',
  )
  const post = await postAt(blog, 'to-porto')
  expect(post).toMatchObject({
    publishedAt: '2004-12-21T20:10:00.000Z',
    aliases: ['154.html'],
    summary: 'By train with bob_b [sic].',
  })
  expect(post.body.replaceAll('\\', '')).toBe(
    'By train\nwith [bob_b](https://bob-b.livejournal.com/) [sic].\n\nIt was slow.\n\nMusic: Fado\n',
  )
  expect((await anyPostAt(blog, 'secret')).status).toBe('draft')
  expect(await importInto(blog, join(root, 'journal/2005-01.xml'))).toBe(
    'created 0, updated 0, unchanged 1, failed 0',
  )
})
