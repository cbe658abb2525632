/**
 * Converts the cards of Ghost's editor, which Mobiledoc and Lexical share, to plain HTML. The texts of an unknown
 * card are kept, with a note.
 * Source: TryGhost/Koenig packages/kg-default-nodes, kg-default-cards (the names of cards and their fields).
 */

import type { Note } from '../text/notes.ts'
import { plainLine, wordsInJson } from '../html/html-tree.ts'
import { escapeText, escapeAttribute, linkHtml, elementHtml } from '../html/escape-html.ts'
import { listOf, objectOf, numberOf, textsOfJson } from '../text/json-values.ts'
import type { JsonObject } from '../../kernel/json.ts'
import { unique } from '../../kernel/text.ts'

/** A part of a text: HTML from the editor becomes Markdown; Markdown and HTML cards (`own html`) stay so. */
export interface Piece {
  readonly kind: 'html' | 'markdown' | 'own html'
  readonly text: string
}

/** These cards are for newsletters only, or begin a part for members. */
const leftOut = new Set(['email', 'email-cta', 'paywall'])

/** @param text - gives a field as a text. @returns HTML. */
type Card = (text: (name: string) => string, payload: JsonObject) => string

const paragraph = (inner: string): string => elementHtml('p', inner)
/** An element, unless it would have no words: Ghost keeps empty tags. */
const ifWords = (name: string, html: string): string =>
  plainLine(html) === '' ? '' : elementHtml(name, html)
const caption = (html: string): string => paragraph(ifWords('em', html.trim()))
const captioned = (shown: string, words: string): string =>
  shown && paragraph(shown) + caption(words)
const player = (name: string, source: string): string =>
  `<${name} src="${escapeAttribute(source)}" controls></${name}>`

function picture(image: unknown): string {
  const text = textsOfJson(image)
  if (text('src') === '') return ''
  const alt = text('alt') || plainLine(text('caption'))
  const title = text('title') && ` title="${escapeAttribute(text('title'))}"`
  const shown = `<img src="${escapeAttribute(text('src'))}" alt="${escapeAttribute(alt)}"${title}>`
  return text('href') === '' ? shown : `<a href="${escapeAttribute(text('href'))}">${shown}</a>`
}

const code: Card = (text) => {
  const name = text('language').replace(/[^\w+#-]/g, '')
  const language = name && ` class="language-${name}"`
  return `<pre><code${language}>${escapeText(text('code'))}</code></pre>${caption(text('caption'))}`
}

/** Buttons that were switched off keep their words. */
const button: Card = (text, { buttonEnabled, showButton }) =>
  buttonEnabled === false || showButton === false
    ? ''
    : text('buttonText') && paragraph(linkHtml(text('buttonUrl'), text('buttonText')))

const header: Card = (text) =>
  paragraph(picture({ src: text('backgroundImageSrc') })) +
  ifWords('h2', text('header')) +
  paragraph(text('subheader')) +
  paragraph(text('disclaimer'))

const cards = new Map(
  Object.entries<Card>({
    image: (text, payload) => captioned(picture(payload), text('caption')),
    'before-after': (text, { beforeImage, afterImage }) =>
      paragraph(picture(beforeImage)) + captioned(picture(afterImage), text('caption')),
    code,
    codeblock: code,
    hr: () => '<hr>',
    horizontalrule: () => '<hr>',
    button,
    header: (text, payload) => header(text, payload) + button(text, payload),
    // A form for subscribers has nowhere to lead.
    signup: header,
    audio: (text) =>
      text('src') && paragraph(escapeText(text('title'))) + player('audio', text('src')),
    video: (text) => text('src') && player('video', text('src')) + caption(text('caption')),
    gallery(text, { images }) {
      const figures = listOf(images).map((image) => {
        const words = ifWords('figcaption', textsOfJson(image)('caption').trim())
        return picture(image) && `<figure>${picture(image)}${words}</figure>`
      })
      const all = figures.join('')
      return (all && `<div class="gallery">${all}</div>`) + caption(text('caption'))
    },
    bookmark(text, { metadata }) {
      const about = textsOfJson(metadata)
      const lines = [
        `<strong>${linkHtml(text('url') || about('url'), about('title') || text('title'))}</strong>`,
        escapeText(about('description')),
        elementHtml('em', escapeText(unique([about('author'), about('publisher')]).join(', '))),
      ]
      return `<blockquote><p>${lines.filter(Boolean).join('<br>')}</p>${paragraph(text('caption'))}</blockquote>`
    },
    embed(text, { metadata }) {
      const isFrame = /^\s*<iframe\b[^>]*>\s*(?:<\/iframe>)?\s*$/i.test(text('html'))
      const link = paragraph(linkHtml(text('url'), textsOfJson(metadata)('title')))
      // Embedded posts contain their text; the script would only style it.
      return (
        (isFrame || plainLine(text('html')) !== '' ? text('html') : link) + caption(text('caption'))
      )
    },
    callout(text) {
      const sign = text('calloutEmoji') && `${escapeText(text('calloutEmoji'))} `
      const words = text('calloutText')
      // Its words are paragraphs, or one without a tag.
      const [tag] = /^\s*<p\b[^<>]*>/.exec(words) ?? []
      const inner =
        tag === undefined ? `<p>${sign}${words}</p>` : tag + sign + words.slice(tag.length)
      return words && `<blockquote>${inner}</blockquote>`
    },
    toggle(text) {
      const summary = ifWords('summary', text('heading'))
      return summary === '' ? text('content') : `<details>${summary}${text('content')}</details>`
    },
    product(text, { productStarRating, productRatingEnabled, productButtonEnabled }) {
      const stars = numberOf(productStarRating)
      const isRated = productRatingEnabled === true && stars >= 1 && stars <= 5
      const label = productButtonEnabled === false ? '' : text('productButton')
      return (
        paragraph(picture({ src: text('productImageSrc'), alt: plainLine(text('productTitle')) })) +
        ifWords('h4', text('productTitle')) +
        (isRated ? paragraph('★'.repeat(stars) + '☆'.repeat(5 - stars)) : '') +
        text('productDescription') +
        (label && paragraph(linkHtml(text('productUrl'), label)))
      )
    },
    file(text) {
      const about = text('fileCaption') && `<br>${escapeText(text('fileCaption'))}`
      return paragraph(linkHtml(text('src'), text('fileTitle') || text('fileName')) + about)
    },
    'call-to-action'(text, payload) {
      const image = paragraph(picture({ src: text('imageUrl') }))
      const sponsor = payload['hasSponsorLabel'] === false ? '' : text('sponsorLabel')
      return `<blockquote>${sponsor}${image}${text('textValue')}${button(text, payload)}</blockquote>`
    },
  }),
)

/** Cards whose text stays as it was typed. */
const typed = /^(?:markdown|card-markdown|html)$/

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
  const field = textsOfJson(payload)
  if (typed.test(name)) {
    const text = field(name === 'html' ? 'html' : 'markdown')
    return text.trim() === '' ? [] : [{ kind: name === 'html' ? 'own html' : 'markdown', text }]
  }
  let html = cards.get(name)?.(field, objectOf(payload))
  if (html === undefined) {
    const text = `a card "${name.slice(0, 40)}" became its words`
    notes.push({ kind: 'cards that are not known, of which the words were kept', text })
    html = wordsInJson(payload)
      .map((each) => paragraph(escapeText(each)))
      .join('')
  }
  return html === '' ? [] : [{ kind: 'html', text: html }]
}

/** Ghost 5.100 keeps it as `web.nonMember`, before as `showOnWeb`. */
function isForMembers({ web, showOnWeb }: JsonObject): boolean {
  return showOnWeb === false || objectOf(web)['nonMember'] === false
}

export function isCard(name: string): boolean {
  return cards.has(name) || typed.test(name) || leftOut.has(name)
}
