/**
 * Whether a text was public: nothing becomes public by an import that was not public before.
 *
 * Generators have many ways to hide a text: drafts, expiry dates, passwords, pages that are not built.
 * Here all of these are drafts, with a note that gives the reason. What plainly had a page and was in no list stays so.
 *
 * Source: gohugo.io (front-matter, build-options), jekyllrb.com/docs/front-matter, getzola.org/documentation/content,
 * 11ty.dev/docs/permalinks, docs.getpelican.com/en/latest/content.html, getnikola.com/handbook,
 * docusaurus.io/docs/api/plugins/@docusaurus/plugin-content-blog, hexo-blog-encrypt.
 */

import type { Flags, PostStatus } from '../../../buckets/post-fields.ts'
import type { Note } from '../text/notes.ts'
import { readDate } from '../text/dates.ts'
import { oneLine } from '../../kernel/text.ts'
import { cut } from '../text/plain-text.ts'
import type { HeadTable } from './head-values.ts'
import { namesOf, tableAt, textsAt } from './names.ts'

const yes = /^(?:true|yes|y|on|1)$/i
const no = /^(?:false|no|n|off|0|never|none)$/i

const notPublicName = 'not public'

/** @param reason - why the site did not show the text; undefined: it did. */
export function withReason(head: HeadTable, reason: string | undefined): HeadTable {
  return reason === undefined ? head : new Map([...head, [notPublicName, reason]])
}

/** Any value but "no" makes a draft. */
const draftNames = ['draft', 'isdraft', 'drafts', 'unpublished', 'wip']
const publishedNames = ['published', 'publish', 'ispublished', 'public', 'ispublic', 'dgpublish']
/** Names that make a draft: what such texts are, the value that does it, and the names. */
const hiding: readonly (readonly [kind: string, value: RegExp, names: readonly string[]])[] = [
  ['private texts', yes, ['private', 'isprivate', 'secret', 'internal', 'membersonly']],
  [
    'texts that no list showed',
    yes,
    ['hidden', 'hide', 'ishidden', 'eleventyexcludefromcollections'],
  ],
  ['texts of which their site made no page', yes, ['headless']],
  ['texts with a password', yes, ['encrypt', 'encrypted', 'protected']],
  ['texts that no list showed', no, ['visible', 'discoverable']],
  ['texts of which their site made no page', no, ['render', 'output', 'permalink', 'build']],
]
const passwords = ['password', 'passwd', 'passphrase', 'postpassword']
const ends = ['expirydate', 'unpublishdate', 'expires', 'expireson', 'expiresat', 'expirationdate']
const states = ['status', 'visibility', 'poststatus', 'state', 'access', 'privacy']
/** What people call drafts in folders and states, in their languages. */
const draftWords =
  'drafts?|wip|unfinished|entwurf|entw(?:ü|ue)rfe|brouillons?|borrador(?:es)?|rascunhos?|bozz[ae]|concepten|utkast|' +
  'udkast|kladder?|luonno(?:s|kset)|szkice?|robocze|koncepty?|piszkozat(?:ok)?|vázlat(?:ok)?|taslak(?:lar)?|(?:bản )?nháp|' +
  'черновики?|чернетк[аи]|πρόχειρ[οα]|مسود(?:ة|ات)|טיוט(?:ה|ות)|پیش\u200c?نویس(?:\u200cها)?|草稿|下書き|초안'
const draftState = new RegExp(
  `^(?:${draftWords}|auto-draft|unpublished|not published|not started|pending|incomplete)$`,
  'iu',
)
const notPublic =
  /^(?:private|hidden|protected|password|members?(?:[- ]only)?|paid|premium|internal|secret|trash(?:ed)?|deleted|removed|archived?|inactive|disabled|offline|idea|todo|(?:in |under |needs )?review|in[- ]progress|future|scheduled|embargoed)$/i

/** A folder of drafts, or Hashnode's `draft-63a1d329ebacaba8a3b2e619.md`. */
const draftPath = new RegExp(
  `(?:^|/)(?:[_.]?(?:${draftWords})/|unfinished[-_ ][^/]*/|draft-[\\da-f]{24}\\.md$)`,
  'iu',
)

/** @param path - in the imported folder. @param notes - receives why it is a draft. */
export function statusOf(head: HeadTable, path: string, nowMs: number, notes: Note[]): PostStatus {
  const plain = plainNames(head)
  if (isCalledDraft(plain) || draftPath.test(path.normalize('NFC'))) return 'draft'
  const reason = reasonOf(plain, nowMs)
  if (reason === undefined) {
    for (const [name, text] of namedTexts(plain, ends)) {
      const kind = 'texts that were to go on a day, and stay here until somebody takes them back'
      notes.push({ kind, text: `its ${name} is ${cut(oneLine(text), 60)}` })
    }
    return 'published'
  }
  const [kind, text] = reason
  notes.push({ kind: `${kind}, which are drafts now`, text })
  return 'draft'
}

/** Closed comments as Jekyll and Hugo themes say it; pins of Hexo, Chirpy, Astro themes; `unlisted` of Docusaurus. */
export function flagsInHead(head: HeadTable): Flags {
  const plain = plainNames(head)
  const says = (pattern: RegExp, ...names: readonly string[]): boolean =>
    namedTexts(plain, names).some(([, text]) => pattern.test(text))
  const [list = ''] = namesOf(tableAt(plain, 'build')?.get('list'))
  return {
    commentsClosed:
      says(no, 'comments', 'comment', 'allowcomments') ||
      says(yes, 'commentsclosed', 'nocomments', 'disablecomments') ||
      says(/^closed$/i, 'commentstatus'),
    // Hexo orders its sticky posts by a number.
    pinned: says(yes, 'pinned', 'pin', 'sticky', 'featured') || says(/^[1-9]\d*$/, 'sticky'),
    unlisted:
      says(yes, 'unlisted', 'isunlisted') ||
      says(no, 'listed') ||
      says(/^unlisted$/i, ...states) ||
      no.test(list),
  }
}

/** Names without `-`, `_` and blanks: `publish_date`, `publish-date` and `publishDate` are one. */
export function plainNames(head: HeadTable): HeadTable {
  return new Map([...head].map(([name, value]) => [name.replace(/[-_ ]/g, ''), value]))
}

/** Names with their texts; each text of a list counts. */
function namedTexts(head: HeadTable, names: readonly string[]): readonly [string, string][] {
  return names.flatMap((name) =>
    textsAt(head, name).map((text) => [name, text.trim()] as [string, string]),
  )
}

function isCalledDraft(plain: HeadTable): boolean {
  return (
    namedTexts(plain, draftNames).some(([, text]) => !no.test(text)) ||
    namedTexts(plain, publishedNames).some(([, text]) => no.test(text) || draftState.test(text)) ||
    namedTexts(plain, states).some(([, text]) => draftState.test(text)) ||
    // Old versions of Nikola.
    namedTexts(plain, ['tags']).some(([, text]) => /(?:^|,)\s*draft\s*(?:,|$)/i.test(text))
  )
}

type Reason = readonly [kind: string, text: string]

function reasonOf(plain: HeadTable, nowMs: number): Reason | undefined {
  const [hidden] = namedTexts(plain, [notPublicName.replace(' ', '')])
  if (hidden !== undefined) return ['texts that their site did not show', hidden[1]]
  if (plain.has('ignorepublish') && !plain.has('id')) {
    return ['texts that were never published', 'Qiita has given it no id']
  }
  for (const [name, text] of namedTexts(plain, states)) {
    if (notPublic.test(text)) return ['private texts', `its ${name} is ${text}`]
  }
  for (const [name, text] of namedTexts(plain, passwords)) {
    if (!no.test(text)) return ['texts with a password', `it has a ${name}`]
  }
  for (const [kind, value, names] of hiding) {
    const found = namedTexts(plain, names).find(([, text]) => value.test(text))
    if (found !== undefined) return [kind, `${found[0]} is ${found[1]}`]
  }
  // Hugo's `build: {render: never}`.
  const [render = ''] = namesOf(tableAt(plain, 'build')?.get('render'))
  if (no.test(render) || render === 'link')
    return ['texts of which their site made no page', `build.render is ${render}`]
  for (const [name, text] of namedTexts(plain, ends)) {
    const end = readDate(text)
    const isOver = end === undefined ? !no.test(text) : Date.parse(end.iso) <= nowMs
    if (isOver) return ['texts whose time was over', `its ${name} is ${cut(oneLine(text), 60)}`]
  }
  return undefined
}
