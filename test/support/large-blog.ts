/**
 * Generates a deterministic WordPress export of any size, one item at a time.
 *
 * It resembles an old, busy blog: one tag on a third of the posts, thousands of rare tags, a few posts with hundreds of
 * comments, nested replies and old permalinks.
 */

import { makeText, seeded, type RandomInt } from '../bench/blog-data.ts'

export interface LargeBlog {
  readonly posts: number
  readonly comments: number
}

/** A post's permalink on the old site. */
export const oldPermalink = (n: number): string => `/archives/${n}`
export const largeSlug = (n: number): string => `entry-${n}`

const firstMs = Date.UTC(2004, 0, 1)
const lastMs = Date.UTC(2024, 0, 1)
const commonTags = 'releases notes security travel recipes'.split(' ')
/** Bodies come from a pool, because generating one takes longer than importing it. */
const textCount = 300

const wordpressDate = (ms: number): string =>
  new Date(ms).toISOString().slice(0, 19).replace('T', ' ')

/** @returns the file in chunks of a few kilobytes, with exactly the given numbers of posts and comments. */
export function* wordpressExport({ posts, comments }: LargeBlog): Generator<string> {
  const below = seeded(100_003)
  const texts = Array.from({ length: textCount }, () => makeText(400 + below(2_400), below))
  yield (
    '<?xml version="1.0" encoding="UTF-8"?><rss version="2.0" xmlns:wp="http://wordpress.org/export/1.2/" ' +
    'xmlns:content="http://purl.org/rss/1.0/modules/content/" xmlns:dc="http://purl.org/dc/elements/1.1/">' +
    '<channel><link>https://old.example</link><wp:base_site_url>https://old.example</wp:base_site_url>\n'
  )
  let remaining = comments
  for (let n = 0; n < posts; n++) {
    const mean = remaining / (posts - n)
    const drawn = below(100) === 0 ? Math.round(20 * mean) : below(Math.round(1.6 * mean) + 1)
    const count = n === posts - 1 ? remaining : Math.min(remaining, drawn)
    const dateMs = firstMs + Math.floor(((lastMs - firstMs) * n) / posts)
    const firstComment = comments - remaining + 1
    remaining -= count
    const text = texts[below(textCount)] ?? ''
    const commentsXml = discussion({ firstComment, count, dateMs, below })
    yield post({ n, dateMs, text: `Entry ${n}.\n\n${text}`, tags: pickTags(n, below) }, commentsXml)
  }
  yield '</channel></rss>\n'
}

function pickTags(n: number, below: RandomInt): readonly string[] {
  const tags = below(3) === 0 ? ['news'] : []
  const common = commonTags[below(12)]
  if (common !== undefined) tags.push(common)
  if (below(4) === 0) tags.push(`topic ${below(4_000)}`)
  return n % 50 === 0 ? [] : tags
}

interface Post {
  readonly n: number
  readonly dateMs: number
  readonly text: string
  readonly tags: readonly string[]
}

function post({ n, dateMs, text, tags }: Post, comments: string): string {
  const date = wordpressDate(dateMs)
  return [
    `<item><title>Entry ${n} of many</title><link>https://old.example${oldPermalink(n)}</link>`,
    `<dc:creator><![CDATA[Author ${n % 7}]]></dc:creator>`,
    `<guid isPermaLink="false">https://old.example/?p=${n}</guid>`,
    `<content:encoded><![CDATA[${text}]]></content:encoded><wp:post_id>${n}</wp:post_id>`,
    `<wp:post_date>${date}</wp:post_date><wp:post_date_gmt>${date}</wp:post_date_gmt>`,
    `<wp:post_name>${largeSlug(n)}</wp:post_name><wp:status>publish</wp:status>`,
    '<wp:post_type>post</wp:post_type>',
    ...tags.map((tag) => `<category domain="post_tag"><![CDATA[${tag}]]></category>`),
    `${comments}</item>\n`,
  ].join('')
}

interface Discussion {
  readonly firstComment: number
  readonly count: number
  readonly dateMs: number
  readonly below: RandomInt
}

const dayMs = 86_400_000

/** One comment in 20 is pending, one in 30 is spam and one in three is a reply. */
function discussion({ firstComment, count, dateMs, below }: Discussion): string {
  let out = ''
  for (let at = 0; at < count; at++) {
    const id = firstComment + at
    const approved = below(30) === 0 ? 'spam' : below(20) === 0 ? '0' : '1'
    const parent = at > 0 && below(3) === 0 ? firstComment + below(at) : 0
    const date = wordpressDate(dateMs + Math.floor(((at + 1) * 30 * dayMs) / (count + 1)))
    out +=
      `<wp:comment><wp:comment_id>${id}</wp:comment_id>` +
      `<wp:comment_author><![CDATA[Reader ${id % 9_000}]]></wp:comment_author>` +
      `<wp:comment_author_email>r${id % 9_000}@example.org</wp:comment_author_email>` +
      `<wp:comment_date_gmt>${date}</wp:comment_date_gmt>` +
      `<wp:comment_content><![CDATA[Comment ${id}: what I saw of it was number ${below(1_000)}.]]></wp:comment_content>` +
      `<wp:comment_approved>${approved}</wp:comment_approved>` +
      `<wp:comment_parent>${parent}</wp:comment_parent></wp:comment>`
  }
  return out
}
