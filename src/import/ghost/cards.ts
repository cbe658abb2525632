/**
 * Converts the cards of Ghost's editor, which Mobiledoc and Lexical share, to plain HTML. The texts of an unknown
 * card are kept, with a note.
 * Source: TryGhost/Koenig packages/kg-default-nodes, kg-default-cards (the names of cards and their fields).
 */

import type { Note } from '../text/notes.ts'
import { plainLine, wordsInJson } from '../html/html-tree.ts'
import { escapeText, escapeAttribute, linkHtml } from '../html/escape-html.ts'
import { listOf, objectOf, numberOf, stringOf } from '../text/json-values.ts'
import type { JsonObject } from '../../kernel/json.ts'

/** A part of a text: HTML from the editor becomes Markdown; Markdown and HTML cards (`own html`) stay so. */
export interface Piece {
  readonly kind: 'html' | 'markdown' | 'own html'
  readonly text: string
}

/** For newsletters only, or the beginning of a part for members. */
const leftOut = new Set(['email', 'email-cta', 'paywall'])

type Card = (payload: JsonObject) => readonly Piece[]

const html = (text: string): readonly Piece[] => (text === '' ? [] : [{ kind: 'html', text }])
const paragraph = (inner: string): string => (inner === '' ? '' : `<p>${inner}</p>`)

function picture(payload: JsonObject): string {
  const source = stringOf(payload['src'])
  if (source === '') return ''
  const alt = stringOf(payload['alt']) || plainLine(stringOf(payload['caption']))
  const title = stringOf(payload['title'])
  const named = title === '' ? '' : ` title="${escapeAttribute(title)}"`
  const shown = `<img src="${escapeAttribute(source)}" alt="${escapeAttribute(alt)}"${named}>`
  const href = stringOf(payload['href'])
  return href === '' ? shown : `<a href="${escapeAttribute(href)}">${shown}</a>`
}

/** @param caption - HTML, as Ghost keeps it. */
const withCaption = (shown: string, caption: unknown): string =>
  shown === '' ? '' : `<p>${shown}</p>${paragraph(emphasised(stringOf(caption)))}`

const emphasised = (caption: string): string =>
  plainLine(caption) === '' ? '' : `<em>${caption.trim()}</em>`

function code({ code: text, language, caption }: JsonObject): readonly Piece[] {
  const name = stringOf(language).replace(/[^\w+#-]/g, '')
  const of = name === '' ? '' : ` class="language-${name}"`
  const block = `<pre><code${of}>${escapeText(stringOf(text))}</code></pre>`
  return html(block + paragraph(emphasised(stringOf(caption))))
}

function gallery({ images, caption }: JsonObject): readonly Piece[] {
  const shown = listOf(images).flatMap((image) => {
    const one = picture(objectOf(image))
    const words = stringOf(objectOf(image)['caption']).trim()
    const under = plainLine(words) === '' ? '' : `<figcaption>${words}</figcaption>`
    return one === '' ? [] : [`<figure>${one}${under}</figure>`]
  })
  const pictures = shown.length === 0 ? '' : `<div class="gallery">${shown.join('')}</div>`
  return html(pictures + paragraph(emphasised(stringOf(caption))))
}

function bookmark(payload: JsonObject): readonly Piece[] {
  const about = objectOf(payload['metadata'])
  const address = stringOf(payload['url']) || stringOf(about['url'])
  const title = stringOf(about['title']) || stringOf(payload['title'])
  const by = [stringOf(about['author']), stringOf(about['publisher'])].filter((each) => each !== '')
  const words = [
    `<strong>${linkHtml(address, title)}</strong>`,
    escapeText(stringOf(about['description'])),
    by.length === 0 ? '' : `<em>${escapeText([...new Set(by)].join(', '))}</em>`,
  ].filter((each) => each !== '')
  const caption = paragraph(stringOf(payload['caption']))
  return html(`<blockquote><p>${words.join('<br>')}</p>${caption}</blockquote>`)
}

function embed(payload: JsonObject): readonly Piece[] {
  const address = stringOf(payload['url'])
  const given = stringOf(payload['html'])
  const isFrame = /^\s*<iframe\b[^>]*>\s*(?:<\/iframe>)?\s*$/i.test(given)
  const caption = paragraph(emphasised(stringOf(payload['caption'])))
  // Embedded posts contain their text; the script would only style it.
  if (isFrame || plainLine(given) !== '') return html(given + caption)
  const title = stringOf(objectOf(payload['metadata'])['title'])
  return html(paragraph(linkHtml(address, title)) + caption)
}

function callout(payload: JsonObject): readonly Piece[] {
  const sign = escapeText(stringOf(payload['calloutEmoji']))
  const words = stringOf(payload['calloutText'])
  if (words === '') return []
  // Its words are paragraphs, or one without a tag.
  const [first = ''] = /^\s*<p\b[^<>]*>/.exec(words) ?? []
  const begun = `${first || '<p>'}${sign === '' ? '' : `${sign} `}${words.slice(first.length)}`
  return html(`<blockquote>${begun}${first === '' ? '</p>' : ''}</blockquote>`)
}

function toggle(payload: JsonObject): readonly Piece[] {
  const heading = stringOf(payload['heading'])
  const content = stringOf(payload['content'])
  if (plainLine(heading) === '') return html(content)
  return html(`<details><summary>${heading}</summary>${content}</details>`)
}

/** Buttons that were switched off keep their words. */
const button = (payload: JsonObject): string =>
  stringOf(payload['buttonText']) === '' ||
  payload['buttonEnabled'] === false ||
  payload['showButton'] === false
    ? ''
    : paragraph(linkHtml(stringOf(payload['buttonUrl']), stringOf(payload['buttonText'])))

function header(payload: JsonObject): readonly Piece[] {
  const head = stringOf(payload['header'])
  const under = stringOf(payload['subheader'])
  const image = picture({ src: payload['backgroundImageSrc'] })
  return html(
    paragraph(image) +
      (plainLine(head) === '' ? '' : `<h2>${head}</h2>`) +
      paragraph(under) +
      paragraph(stringOf(payload['disclaimer'])) +
      button(payload),
  )
}

function product(payload: JsonObject): readonly Piece[] {
  const title = stringOf(payload['productTitle'])
  const stars = numberOf(payload['productStarRating'])
  const isRated = payload['productRatingEnabled'] === true && stars >= 1 && stars <= 5
  return html(
    paragraph(picture({ src: payload['productImageSrc'], alt: plainLine(title) })) +
      (plainLine(title) === '' ? '' : `<h4>${title}</h4>`) +
      (isRated ? paragraph('★'.repeat(stars) + '☆'.repeat(5 - stars)) : '') +
      stringOf(payload['productDescription']) +
      (stringOf(payload['productButton']) === '' || payload['productButtonEnabled'] === false
        ? ''
        : paragraph(linkHtml(stringOf(payload['productUrl']), stringOf(payload['productButton'])))),
  )
}

function sound(payload: JsonObject): readonly Piece[] {
  const source = stringOf(payload['src'])
  if (source === '') return []
  const title = stringOf(payload['title'])
  return html(
    paragraph(escapeText(title)) + `<audio src="${escapeAttribute(source)}" controls></audio>`,
  )
}

function film(payload: JsonObject): readonly Piece[] {
  const source = stringOf(payload['src'])
  if (source === '') return []
  const caption = paragraph(emphasised(stringOf(payload['caption'])))
  return html(`<video src="${escapeAttribute(source)}" controls></video>${caption}`)
}

function file(payload: JsonObject): readonly Piece[] {
  const name = stringOf(payload['fileTitle']) || stringOf(payload['fileName'])
  const about = stringOf(payload['fileCaption'])
  const words = about === '' ? '' : `<br>${escapeText(about)}`
  return html(paragraph(linkHtml(stringOf(payload['src']), name) + words))
}

function callToAction(payload: JsonObject): readonly Piece[] {
  const image = picture({ src: payload['imageUrl'] })
  const sponsor = payload['hasSponsorLabel'] === false ? '' : stringOf(payload['sponsorLabel'])
  const text = stringOf(payload['textValue'])
  return html(`<blockquote>${sponsor}${paragraph(image)}${text}${button(payload)}</blockquote>`)
}

const horizontalRule: Card = () => html('<hr>')
const ownMarkdown: Card = ({ markdown }) =>
  stringOf(markdown).trim() === '' ? [] : [{ kind: 'markdown', text: stringOf(markdown) }]
const pictureCard: Card = (payload) => html(withCaption(picture(payload), payload['caption']))

const cards: ReadonlyMap<string, Card> = new Map<string, Card>([
  ['image', pictureCard],
  ['gallery', gallery],
  ['markdown', ownMarkdown],
  ['card-markdown', ownMarkdown],
  [
    'html',
    ({ html: own }) =>
      stringOf(own).trim() === '' ? [] : [{ kind: 'own html', text: stringOf(own) }],
  ],
  ['code', code],
  ['codeblock', code],
  ['hr', horizontalRule],
  ['horizontalrule', horizontalRule],
  ['bookmark', bookmark],
  ['embed', embed],
  ['callout', callout],
  ['toggle', toggle],
  ['button', (payload) => html(button(payload))],
  ['header', header],
  // A form for subscribers has nowhere to lead.
  ['signup', (payload) => header({ ...payload, buttonText: '' })],
  ['product', product],
  ['audio', sound],
  ['video', film],
  ['file', file],
  ['call-to-action', callToAction],
  [
    'before-after',
    ({ beforeImage, afterImage, caption }) =>
      html(
        paragraph(picture(objectOf(beforeImage))) +
          withCaption(picture(objectOf(afterImage)), caption),
      ),
  ],
])

/** @param payload - the card's fields. */
export function readCard(name: string, payload: unknown, notes: Note[]): readonly Piece[] {
  if (leftOut.has(name)) {
    const text = `a card "${name}" was left out`
    notes.push({ kind: 'cards that are for letters and members only, left out', text })
    return []
  }
  if (isForMembers(objectOf(objectOf(payload)['visibility']))) {
    const text = `a card "${name.slice(0, 40)}" was left out`
    notes.push({ kind: 'cards that not everybody could see, left out', text })
    return []
  }
  const card = cards.get(name)
  if (card !== undefined) return card(objectOf(payload))
  const words = wordsInJson(payload)
  const text = `a card "${name.slice(0, 40)}" became its words`
  notes.push({ kind: 'cards that are not known, of which the words were kept', text })
  return html(words.map((each) => paragraph(escapeText(each))).join(''))
}

/** Ghost 5.100 keeps it as `web.nonMember`, before as `showOnWeb`. */
function isForMembers({ web, showOnWeb }: JsonObject): boolean {
  return showOnWeb === false || objectOf(web)['nonMember'] === false
}

export function isCard(name: string): boolean {
  return cards.has(name) || leftOut.has(name)
}
