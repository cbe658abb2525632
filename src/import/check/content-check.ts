/** Compares a post's source with its rendered HTML, and describes what the import lost or left unconverted. */

import { parseMediaId } from '../../../buckets/media/urls.ts'
import { firstCharacters } from '../../../buckets/names.ts'
import { limits } from '../../kernel/limits.ts'
import { decodeUri, oneLine, unique } from '../../kernel/text.ts'
import {
  incompletePosts,
  missingFiles,
  type OriginalPost,
  type SourcePost,
} from '../source/import-source.ts'
import type { SourceField } from '../text/attachments.ts'
import { replaceEnclosed } from '../text/fences.ts'
import { templateNotes, type Note } from '../text/notes.ts'
import { splitWords } from '../text/words.ts'
import type { Content } from './html-content.ts'
import { RenderedPost } from './rendered-post.ts'
import { isPhrase, isUrl, placeholder, readSource, templateTag } from './source-content.ts'

const examplesMax = 3
const exampleCharsMax = 100

/** Fields that the importers map themselves, or that are meant for search engines, social networks and the theme. */
const metadataField =
  /^(?:title|url|path|slug|guid|alias(?:es)?|summary|description|excerpt|byline|creator|status|access|type|not public|comments?)(?:\.|$)|(?:^|[^a-z])(?:og|meta|seo|tags?|topics?|keywords?|menu|css|js|scripts?|time|created|published|modified)(?![a-z])|author|categor|taxonom|date|canonical|permalink|redirect|layout|class|style|icon|thumb|teaser|twitter|bluesky|mastodon|syndicat|social|share|navigation|linktitle|sidebar|passw|passphrase|wordpress|blogger|rank_math/i

/** Template tags, closing shortcodes, attribute lists, callouts, directives and Markdown links that show as text. */
const leftoverSyntax = new RegExp(
  [
    templateTag,
    /\[\/[a-z][\w-]{1,40}\]|\[[a-z][\w-]{1,40} [\w-]{1,40}=[^[\]\n]{1,300}\]/,
    /\{: ?[.#a-z][^{}\n]{0,200}\}|^:::[^\n]*|^\.\. [\w-]{1,40}::/,
    /!?\[[^[\]\n]{0,300}\]\(<?(?:https?:|\.{0,2}\/)[^\s()]{0,300}\)?|!\[[^[\]\n]{0,300}\]\(/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gm',
)

/**
 * @param post - includes the notes from its conversion.
 * @param html - the rendered body.
 * @returns one note listing all differences, and one for each referenced file that the import did not find.
 */
export function checkContent(
  original: OriginalPost,
  post: SourcePost,
  html: string,
): readonly Note[] {
  const metadata = [post.title, post.summary, post.author, ...post.tags].join('\n')
  // Formulas are compared by their TeX source.
  const withTex = html.replace(/<math .*?<annotation [^>]*>([^<]*).*?<\/math>/gs, '<code>$1</code>')
  const rendered = new RenderedPost(withTex, metadata, original.hosts)
  const source = readSource(original)
  const unconverted = post.notes.filter(({ kind }) =>
    Object.values<string>(templateNotes).includes(kind),
  )
  const text = [
    describe(
      'missing text',
      findMissingText(source, rendered).map((part) => `"${part}"`),
    ),
    describe('missing URLs', findMissingUrls(source, rendered)),
    describe(
      'missing elements',
      source.widgets.filter((name) => !rendered.mentions(`<${name}`)).map((name) => `<${name}>`),
    ),
    describe(
      'missing fields',
      original.fields
        .filter((field) => isFieldMissing(field, post, rendered))
        .map((field) => field.join(' = ')),
    ),
    describe(
      'unconverted tags',
      unconverted.map((note) => note.text.replace(/ .*/, '')),
    ),
    describe('leftover syntax', findLeftovers(original, rendered.content)),
  ]
    .flat()
    .join('; ')
  const notes = findBrokenFiles(rendered.content, post.notes)
  return text === '' ? notes : [{ kind: incompletePosts, text, isIncomplete: true }, ...notes]
}

function describe(label: string, findings: readonly string[]): readonly string[] {
  const distinct = unique(findings)
  if (distinct.length === 0) return []
  const examples = distinct.slice(0, examplesMax).map((item) => {
    const line = oneLine(item.replaceAll(placeholder, ''))
    return line.length > exampleCharsMax ? `${firstCharacters(line, exampleCharsMax)}…` : line
  })
  const more = distinct.length - examples.length
  return [`${label}: ${examples.join(', ')}${more > 0 ? ` and ${more} more` : ''}`]
}

function findMissingText({ text, labels }: Content, rendered: RenderedPost): readonly string[] {
  const lines = `${text}\n${labels}`.split('\n')
  return lines.map((line) => rendered.missingText(line).trim()).filter((part) => part !== '')
}

function findMissingUrls({ links, media }: Content, rendered: RenderedPost): readonly string[] {
  return unique([...media, ...links]).filter((url) => !rendered.matchUrl(url))
}

function isFieldMissing(
  [name, value]: SourceField,
  post: SourcePost,
  rendered: RenderedPost,
): boolean {
  if (metadataField.test(name) || value.length > limits.importTextCharsMax) return false
  if (isUrl(value)) {
    const isPermalink = name === 'link' && value.includes(post.slug)
    return !isPermalink && !rendered.matchUrl(value)
  }
  const content = readSource({ text: value, syntax: 'markdown', fields: [] })
  if (findMissingUrls(content, rendered).length > 0) return true
  // Single words are usually settings, and so is data that PHP serialised.
  return (
    isPhrase(value) &&
    !/^a:\d+:\{|^audio\/|^video\//m.test(value) &&
    findMissingText(content, rendered).length > 0
  )
}

function findLeftovers(
  { text }: OriginalPost,
  { prose, links, media }: Content,
): readonly string[] {
  const withoutMath = prose.replace(
    /\$\$[^$]{1,2000}\$\$|\$[^$\n]{1,300}\$|\\[([][^\n]{1,300}?\\[)\]]/g,
    '',
  )
  const urls = [...links, ...media]
    .filter((url) => /[{[%]/.test(url))
    .map((url) => decodeUri(url.slice(0, limits.urlCharsMax)))
  const found = [withoutMath, ...urls].flatMap((item) => item.match(leftoverSyntax) ?? [])
  if (found.length === 0) return []
  // A post about templates may display escaped tags on purpose.
  const key = (tag: string): string => splitWords(tag).join('')
  const escaped = new Set(
    text
      .match(templateTag)
      ?.filter((tag) => tag.includes('/*'))
      .map(key),
  )
  replaceEnclosed(text, /\{%-? *raw *-?%\}/g, 'endraw', (inner) => {
    for (const tag of inner.match(leftoverSyntax) ?? []) escaped.add(key(tag))
    return undefined
  })
  return found.filter((tag) => !escaped.has(key(tag)))
}

/** Images and players with a local path that this blog does not serve, unless the conversion has reported them. */
function findBrokenFiles({ media }: Content, notes: readonly Note[]): readonly Note[] {
  const reported = new Set(notes.map(({ text }) => decodeUri(text.replace(/ is .*|: .*/, ''))))
  return unique(media.map(decodeUri))
    .filter(
      (url) =>
        !/^(?:[a-z]+:|\/\/)/i.test(url) && parseMediaId(url) === undefined && !reported.has(url),
    )
    .map((url) => ({
      kind: missingFiles.absent,
      text: `${url.slice(0, 200)} was not found in the import`,
    }))
}
