/** The programmer's blog, with comments, shown in the README screenshots. */

import sharp from 'sharp'

import { mediaPath } from '../../buckets/media/urls.ts'
import type { CommentStatus } from '../../src/store/blog/blog.ts'
import { countSpam } from './spam-checks.ts'
import type { TestBlog } from './test-app.ts'
import type { FakeClock } from './fake-clock.ts'

const hourMs = 3_600_000

const siblings = `A node is gone for a minute, two people save the same post, and both are told that it is stored. When the node comes back, the post has two values, and Riak calls them **siblings**.

![One line of versions parts in two, and joins again](PICTURE)

## Why not let the last one win?

Because “last” is what two clocks say that do not agree. On my three machines they are 40 ms apart on a good day, and whoever saved second loses a paragraph without ever hearing of it.

\`\`\`js
// Either order gives the same post; so does merging twice.
export function merge(ours, theirs) {
  const heads = new Map([...ours.heads, ...theirs.heads])
  for (const { parents } of heads.values()) {
    for (const parent of parents) heads.delete(parent)
  }
  return { heads, slugs: union(ours.slugs, theirs.slugs) }
}
\`\`\`

What remains is *not* an error. It is a post with two heads, and its author is shown both.

| | one node away | two nodes away |
|---|---|---|
| reading | as always | as always |
| writing | as always | one copy, the others later |
| a sibling | rarely | sometimes |

> Replicas converge. They are given time.
`

const posts = [
  {
    slug: 'siblings',
    title: 'Siblings are not conflicts',
    tags: ['riak', 'merging'],
    publishedAt: '2026-11-21T09:12:00Z',
    summary: 'Two people save at once, and nobody loses a word.',
    body: siblings,
  },
  {
    slug: 'a-blog-that-stays-up',
    title: 'A blog that stays up',
    tags: ['riak', 'operations'],
    publishedAt: '2026-11-14T18:40:00Z',
    body: `I pulled the plug of one machine this morning, with a reader in the middle of a comment. The page kept
coming, the comment arrived, and nobody wrote to me about it. This is the whole point.

    +--------+      +--------+      +--------+
    | node 1 | ---> | node 2 | -x-> | node 3 |
    +--------+      +--------+      +--------+

Here is what happened in the meantime, second by second.`,
  },
  ...[
    ['An index nobody has to rebuild', 'merging', '2026-11-02'],
    ['Time is a list of who saw what', 'theory', '2026-10-19'],
    ['Comments that cannot be lost', 'comments', '2026-10-03'],
    ['Three nodes under the stairs', 'operations', '2026-09-20'],
    ['What a quorum is for', 'theory', '2026-09-05'],
  ].map(([title = '', tag = '', day = '']) => ({
    slug: title.toLowerCase().replaceAll(' ', '-'),
    title,
    tags: [tag, 'riak'],
    publishedAt: `${day}T08:00:00Z`,
    body: `${title}: a few words about it, because the long ones are below.`,
  })),
]

interface SampleComment {
  readonly author: string
  readonly body: string
  readonly status?: CommentStatus & ('approved' | 'pending' | 'spam')
  readonly url?: string
  readonly email?: string
}

const approvedComments: readonly SampleComment[] = [
  {
    author: 'Radia',
    url: 'https://example.org/',
    body: 'So the author decides, not the clock. What happens if *three* people save at once?',
  },
  { author: 'Vilém', body: 'Three heads, and the same question asked of whoever opens it next.' },
  {
    author: 'Tony',
    body: 'I lost a paragraph to `last_write_wins` in 2014 and still remember what was in it.',
  },
]

const pendingComments: readonly SampleComment[] = [
  {
    author: 'Barbara',
    email: 'barbara@example.org',
    body: 'Does `merge` see deletions, too? If one of two writers **deletes** the post, I would not want it back.',
  },
  {
    author: 'Edsger',
    email: 'edsger@example.org',
    url: 'https://example.org/~edsger',
    body: 'The table says “sometimes”. How often is that, on your three machines, in a year?',
  },
  {
    author: 'Frances',
    email: 'frances@example.org',
    body: 'A small thing: the link to the second part leads to the first one.',
  },
]

/** Draws a history that forks and merges. */
function drawSiblings(): Promise<Buffer> {
  const strands = (colour: string, side: number): string[] =>
    Array.from({ length: 22 }, (_, at) => {
      const [flat, apart] = [330 + side * (2 + at * 3), 330 + side * (70 + at * 9)]
      const line = `M0 ${flat}H260C560 ${flat} 560 ${apart} 900 ${apart}S1240 ${flat} 1540 ${flat}H1800`
      return `<path d="${line}" fill="none" stroke="${colour}" stroke-width="2" opacity="${1 - at / 24}"/>`
    })
  const dot = (x: number, y: number): string =>
    `<circle cx="${x}" cy="${y}" r="17" fill="#fbfaf7" stroke="#1c2733" stroke-width="7"/>`
  const dots = [dot(260, 330), dot(900, 260), dot(900, 400), dot(1540, 330)]
  const shapes = [...strands('#f2a65e', -1), ...strands('#7cc4c9', 1), ...dots].join('')
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="1800" height="660"><rect width="100%" height="100%" fill="#1c2733"/>${shapes}</svg>`
  return sharp(Buffer.from(svg)).png().toBuffer()
}

/** Advances the clock between comments to give them realistic times. */
export async function fillScreenshotBlog(blog: TestBlog, clock: FakeClock): Promise<void> {
  const settings = {
    title: 'Ring of Keys',
    tagline: 'notes on things that keep going',
    about:
      'I am **Vilém**. I run three small machines under the stairs, and write down what they teach me.',
    colophon: 'Built using Ringpost, on Riak.',
    stuff: [
      { name: 'Riak', url: 'https://riak.com/' },
      { name: 'vim', url: 'https://www.vim.org/' },
      { name: 'Debian', url: 'https://www.debian.org/' },
    ],
    spamSince: 2004,
    spamBefore: 211_000,
  }
  await blog.changeSettings(settings, 'vilem')
  await countSpam(blog.riak, 386)
  const drawing = { name: 'siblings.png', contentType: 'image/png', by: 'vilem' }
  const { file } = await blog.media.put({ ...drawing, bytes: await drawSiblings() })
  const ids: string[] = []
  for (const post of posts) {
    const body = post.body.replace('PICTURE', mediaPath(file))
    const input = { ...post, body, status: 'published' as const, author: 'Vilém' }
    ids.push((await blog.posts.create(input, { by: 'vilem' })).post.id)
  }
  const [first = '', second = ''] = ids
  const add = async (postId: string, comment: SampleComment, parent?: string): Promise<string> => {
    clock.advance(hourMs)
    const { status = 'approved', ...fields } = comment
    const input = { ...fields, parent: parent ?? null }
    return (await blog.comments.add(postId, input, { verdict: status }))?.comment.id ?? ''
  }
  const [question, reply, other] = approvedComments
  if (question === undefined || reply === undefined || other === undefined) return
  await add(first, reply, await add(first, question))
  await add(first, other)
  for (const comment of pendingComments)
    await add(comment.author === 'Frances' ? second : first, { ...comment, status: 'pending' })
  await add(second, { author: 'Best pills', body: 'Cheap!', status: 'spam' })
}
