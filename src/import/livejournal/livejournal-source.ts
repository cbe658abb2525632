/**
 * Exports of LiveJournal and Dreamwidth, a file for each month. They have neither tags nor comments.
 * Source: livejournal.com/export.bml; exports that people have published.
 */

import { escapeText, linkHtml } from '../html/escape-html.ts'
import type { ImportSource } from '../source/import-source.ts'
import type { FormatOptions } from '../source/resolve-files.ts'
import { xmlFiles, treesOf } from '../source/xml-files.ts'
import { textIn, type XmlElement } from '../source/xml-records.ts'
import { withPlainBrackets, type OldPost, type OldRecord } from '../old-blog/old-post.ts'
import { openOldBlog } from '../old-blog/old-blog-source.ts'

const xml = { around: ['livejournal'], records: ['entry'] }

export async function openLiveJournal(path: string, options: FormatOptions): Promise<ImportSource> {
  const files = await xmlFiles(path)
  const recordsOf = (tree: XmlElement): OldRecord[] => (tree.name === 'entry' ? [postOf(tree)] : [])
  return openOldBlog(path, (_blog, listener) => treesOf(files, xml, listener, recordsOf), options)
}

function postOf(entry: XmlElement): OldRecord {
  const stated = (name: string): string => textIn(entry, name)
  const feelings = [
    ['Mood', stated('current_mood')],
    ['Music', stated('current_music')],
  ].flatMap(([name = '', value = '']) => (value === '' ? [] : [`${name}: ${escapeText(value)}`]))
  const more = feelings.length === 0 ? '' : `\n\n<p>${feelings.join('<br />')}</p>`
  const written = stated('eventtime')
  const post: OldPost = {
    guid: `livejournal-${stated('itemid')}`,
    feedId: `{site}/${stated('itemid')}.html`,
    address: `/${stated('itemid')}.html`,
    title: stated('subject'),
    // Newlines are line breaks, as in WordPress.
    text: withPlainBrackets(withoutOwnTags(stated('event'))) + more,
    published: { local: written, utc: momentOf(written, stated('logtime')) },
    // Other entries were friends-only or private.
    status: stated('security') === 'public' ? 'published' : 'private',
  }
  return { kind: 'post', post }
}

const halfHourMs = 1_800_000
const offsetMaxMs = 14 * 3_600_000

/**
 * Infers UTC from the author's local time and the server's UTC log time, which is seconds later, or years later for a
 * backdated entry.
 */
function momentOf(written: string, taken: string): string {
  const local = Date.parse(`${written.replace(' ', 'T')}Z`)
  const utc = Date.parse(`${taken.replace(' ', 'T')}Z`)
  if (Number.isNaN(local)) return ''
  const offset = Math.round((local - utc) / halfHourMs) * halfHourMs
  const isOfZone = Math.abs(offset) <= offsetMaxMs
  return new Date(local - (isOfZone ? offset : 0)).toISOString().slice(0, 19).replace('T', ' ')
}

function withoutOwnTags(html: string): string {
  return html
    .replace(/<lj (?:user|comm)="?([\w-]+)"?[^<>]*>/gi, (_, name: string) =>
      linkHtml(`https://${name.replaceAll('_', '-')}.livejournal.com/`, name),
    )
    .replace(/<lj-cut\b[^<>]*>/i, '<!--more-->')
    .replace(/<\/?lj-(?:cut|raw)\b[^<>]*>/gi, '')
}
