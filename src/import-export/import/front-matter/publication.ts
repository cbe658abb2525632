/**
 * Decides whether a post was public. An import must never publish anything that was not public before.
 *
 * Generators hide posts in many ways: drafts, expiry dates, passwords, and pages that are not built. All of these
 * become drafts, with a note giving the reason. Explicitly unlisted posts stay unlisted.
 *
 * Source: gohugo.io (front-matter, build-options), jekyllrb.com/docs/front-matter, getzola.org/documentation/content,
 * 11ty.dev/docs/permalinks, docs.getpelican.com/en/latest/content.html, getnikola.com/handbook,
 * docusaurus.io/docs/api/plugins/@docusaurus/plugin-content-blog, hexo-blog-encrypt.
 */

import type { Flags, PostStatus } from '../../../../buckets/posts/fields/post-fields.ts'
import { doubtfulPosts, type Note } from '../text/notes.ts'
import { readDate } from '../text/dates.ts'
import { oneLine } from '../../../common/encoding/text.ts'
import { truncate } from '../text/plain-text.ts'
import type { MetadataTable } from './parse-metadata.ts'
import { readNames, getTable, getStrings } from './accessors.ts'
import { deriveTable } from './watched-table.ts'
import { findProtectedSection } from './protected-sections.ts'

const yes = /^(?:true|yes|y|on|1)$/i
const no = /^(?:false|no|n|off|0|never|none)$/i

const notPublicName = 'not public'

/** Part of every reason that is only a possibility. */
export const mayExclude = ', and may exclude it: '

export const isDoubt = (reason: string | undefined): boolean =>
  reason?.includes(mayExclude) === true

/** Returns the first reason that is certain, or else the first doubt. */
export const preferCertain = (...reasons: readonly (string | undefined)[]): string | undefined =>
  reasons.find((reason) => reason !== undefined && !isDoubt(reason)) ?? reasons.find(isDoubt)

/** @param reason - why the site did not or may not have published the post, or undefined if it did. */
export function markUnpublished(
  metadata: MetadataTable,
  reason: string | undefined,
): MetadataTable {
  return reason === undefined
    ? metadata
    : deriveTable(metadata, [...metadata, [notPublicName, reason]])
}

const listingName = 'generated listing'

export const markListing = (metadata: MetadataTable): MetadataTable =>
  new Map([...metadata, [listingName, 'true']])

/** The conversion keeps the content of unknown tags, so a post with a protected section must not be published. */
export function markProtected(
  metadata: MetadataTable,
  body: string,
  runsTagsInCode: boolean,
): MetadataTable {
  const name = findProtectedSection(body, runsTagsInCode)
  return markUnpublished(metadata, name && `its ${name} section was not public`)
}

/** Any value that is not false makes the post a draft. */
const draftNames = ['draft', 'isdraft', 'drafts', 'unpublished', 'wip']
const publishedNames = ['published', 'publish', 'ispublished', 'public', 'ispublic', 'dgpublish']
/** Rules that make a post a draft: the note kind, the triggering value, and the keys to check. */
const hidingRules: readonly (readonly [kind: string, value: RegExp, names: readonly string[]])[] = [
  ['private posts', yes, ['private', 'isprivate', 'secret', 'internal', 'membersonly']],
  ['hidden posts', yes, ['hidden', 'hide', 'ishidden', 'eleventyexcludefromcollections']],
  ['posts without a generated page', yes, ['headless']],
  ['password-protected posts', yes, ['encrypt', 'encrypted', 'protected']],
  ['hidden posts', no, ['visible', 'discoverable']],
  ['posts without a generated page', no, ['render', 'output', 'permalink', 'build']],
]
const passwordKeys = ['password', 'passwd', 'passphrase', 'postpassword']
const expiryKeys = [
  'expirydate',
  'unpublishdate',
  'expires',
  'expireson',
  'expiresat',
  'expirationdate',
]
const statusKeys = ['status', 'visibility', 'poststatus', 'state', 'access', 'privacy']
/** Words for "draft" in many languages, as used in folder names and statuses. */
const draftWords =
  'drafts?|wip|unfinished|entwurf|entw(?:ü|ue)rfe|brouillons?|borrador(?:es)?|rascunhos?|bozz[ae]|concepten|utkast|' +
  'udkast|kladder?|luonno(?:s|kset)|szkice?|robocze|koncepty?|piszkozat(?:ok)?|vázlat(?:ok)?|taslak(?:lar)?|(?:bản )?nháp|' +
  'черновики?|чернетк[аи]|πρόχειρ[οα]|مسود(?:ة|ات)|טיוט(?:ה|ות)|پیش\u200c?نویس(?:\u200cها)?|草稿|下書き|초안'
const draftState = new RegExp(
  `^(?:${draftWords}|auto-draft|unpublished|not published|not started|pending|incomplete)$`,
  'iu',
)
const notPublic =
  /^(?:private|hidden|protected|password|members?(?:[- ]only)?|paid|premium|internal|secret|trash(?:ed)?|deleted|removed|archived?|inactive|disabled|offline|idea|todo|(?:in |under |needs )?review|in[- ]progress|future|scheduled|embargoed|skip)$/i
/** `visibility` and `privacy` name an audience, and any other one is limited. */
const publicAudience =
  /^(?:|public|published|visible|unlisted|all|everyone|open|default|normal|show)$/i

/** Whether `resolveStatus` or `readFlags` understands the value. Themes use the same keys for other purposes. */
export const isKnownSetting = (text: string): boolean =>
  [yes, no, draftState, notPublic, publicAudience, /^(?:closed|publish|always|\d+)$/i].some(
    (known) => known.test(text.trim()),
  )

/** A folder of drafts, or Hashnode's `draft-63a1d329ebacaba8a3b2e619.md`. */
const draftPath = new RegExp(
  `(?:^|/)(?:[_.]?(?:${draftWords})/|unfinished[-_ ][^/]*/|draft-[\\da-f]{24}\\.md$)`,
  'iu',
)

/**
 * @param path - relative to the imported folder.
 * @param notes - receives the reason if the post becomes a draft.
 */
export function resolveStatus(
  metadata: MetadataTable,
  path: string,
  nowMs: number,
  notes: Note[],
): PostStatus {
  const normalized = normalizeKeys(metadata)
  const marker = draftPath.test(path.normalize('NFC'))
    ? 'its path marks it as a draft'
    : findDraftField(normalized)
  if (marker !== undefined) {
    if (!notes.some(({ kind }) => kind.endsWith('imported as drafts')))
      notes.push({ kind: 'drafts', text: marker })
    return 'draft'
  }
  const [siteReason] = getStrings(metadata, notPublicName)
  const reason: Reason | undefined =
    siteReason === undefined || isDoubt(siteReason)
      ? findDraftReason(normalized, nowMs)
      : ['posts not published on the old site', siteReason]
  if (reason !== undefined)
    notes.push({ kind: `${reason[0]}, imported as drafts`, text: reason[1] })
  else if (siteReason !== undefined)
    notes.push({ kind: doubtfulPosts, text: siteReason, doubt: 'setting' })
  else {
    for (const [name, text] of listEntries(normalized, expiryKeys)) {
      const kind = 'posts with a future expiry date, which must be unpublished manually'
      notes.push({ kind, text: `its ${name} is ${truncate(oneLine(text), 60)}` })
    }
    return 'published'
  }
  return 'draft'
}

/** Hugo themes such as LoveIt and FixIt omit a post from single listings. */
const hiddenFromKeys = ['homepage', 'feed', 'rss', 'search'].map((name) => `hiddenfrom${name}`)

/** Reads closed comments (Jekyll and Hugo themes), pinning (Hexo, Chirpy, Astro themes) and `unlisted` (Docusaurus). */
export function readFlags(metadata: MetadataTable): Flags {
  const normalized = normalizeKeys(metadata)
  const matches = (pattern: RegExp, ...names: readonly string[]): boolean =>
    listEntries(normalized, names).some(([, text]) => pattern.test(text))
  const [list = ''] = readNames(getTable(normalized, 'build')?.get('list'))
  const params = normalizeKeys(getTable(normalized, 'params') ?? new Map())
  return {
    commentsClosed:
      matches(no, 'comments', 'comment', 'allowcomments') ||
      matches(yes, 'commentsclosed', 'nocomments', 'disablecomments') ||
      matches(/^closed$/i, 'commentstatus'),
    // Themes often have `math: false` as boilerplate, so only an enabled setting overrides detection.
    ...(matches(yes, 'math', 'mathjax', 'katex', 'usemath', 'usemathjax') && { math: true }),
    // Hexo orders its sticky posts by a number.
    pinned: matches(yes, 'pinned', 'pin', 'sticky', 'featured') || matches(/^[1-9]\d*$/, 'sticky'),
    unlisted:
      matches(yes, 'unlisted', 'isunlisted') ||
      matches(no, 'listed') ||
      matches(/^unlisted$/i, ...statusKeys) ||
      hiddenFromKeys.some((name) =>
        getStrings(params.has(name) ? params : normalized, name).some((text) =>
          yes.test(text.trim()),
        ),
      ) ||
      no.test(list),
  }
}

const normalizedTables = new WeakMap<MetadataTable, MetadataTable>()

/** Strips `-`, `_` and spaces from keys, so that `publish_date`, `publish-date` and `publishDate` are equivalent. */
export function normalizeKeys(metadata: MetadataTable): MetadataTable {
  return normalizedTables.getOrInsertComputed(metadata, () =>
    deriveTable(
      metadata,
      [...metadata].map(([name, value]) => [name.replace(/[-_ ]/g, ''), value]),
    ),
  )
}

/** Returns a key-value pair for each string under the given keys, including list items. */
function listEntries(
  metadata: MetadataTable,
  names: readonly string[],
): readonly [string, string][] {
  return names.flatMap((name) =>
    getStrings(metadata, name).map((text) => [name, text.trim()] as [string, string]),
  )
}

/** @returns the field that marks the post as a draft, for the report. */
function findDraftField(normalized: MetadataTable): string | undefined {
  const [name, text = ''] =
    listEntries(normalized, draftNames).find(([, text]) => !no.test(text)) ??
    listEntries(normalized, publishedNames).find(
      ([, text]) => no.test(text) || draftState.test(text),
    ) ??
    listEntries(normalized, statusKeys).find(([, text]) => draftState.test(text)) ??
    // Old versions of Nikola mark drafts with a tag.
    listEntries(normalized, ['tags']).find(([, text]) => /(?:^|,)\s*draft\s*(?:,|$)/i.test(text)) ??
    []
  return name && `${name}: ${truncate(oneLine(text), 60)}`
}

type Reason = readonly [kind: string, text: string]

function findDraftReason(normalized: MetadataTable, nowMs: number): Reason | undefined {
  if (normalized.has(listingName.replace(' ', '')))
    return ['introductions of listing pages', 'Ringpost generates its own listings']
  if (normalized.has('ignorepublish') && !normalized.has('id')) {
    return ['posts that were never published', 'it has no Qiita id']
  }
  for (const [name, text] of listEntries(normalized, statusKeys)) {
    if (notPublic.test(text)) return ['private posts', `its ${name} is ${text}`]
  }
  for (const [name, text] of listEntries(normalized, ['visibility', 'privacy'])) {
    // `privacy: false` and `visibility: true` both mean public.
    if (publicAudience.test(text) || (name === 'privacy' ? no : yes).test(text)) continue
    return ['private posts', `its ${name} is ${truncate(oneLine(text), 60)}`]
  }
  for (const [name, text] of listEntries(normalized, passwordKeys)) {
    if (!no.test(text)) return ['password-protected posts', `it has a ${name}`]
  }
  for (const [kind, value, names] of hidingRules) {
    const found = listEntries(normalized, names).find(([, text]) => value.test(text))
    if (found !== undefined) return [kind, `${found[0]} is ${found[1]}`]
  }
  // Hugo's `build: {render: never}`.
  const [render = ''] = readNames(getTable(normalized, 'build')?.get('render'))
  if (no.test(render) || render === 'link')
    return ['posts without a generated page', `build.render is ${render}`]
  for (const [name, text] of listEntries(normalized, expiryKeys)) {
    const end = readDate(text)
    const isExpired = end === undefined ? !no.test(text) : Date.parse(end.iso) <= nowMs
    if (isExpired) return ['expired posts', `its ${name} is ${truncate(oneLine(text), 60)}`]
  }
  return undefined
}
