/** The series of a post, its translations, the posts that mention it, and related ones. */

import type { Child } from 'hono/jsx'

import {
  formatRelationType,
  mentions as plainMention,
} from '../../../../buckets/posts/fields/relations.ts'
import type { RelatedEntry, PostEntry } from '../../../store/blog/blog.ts'
import { isoSeconds, useDates, formatPlural, useLocale, useMessages } from '../i18n/locale.ts'
import { languageName } from '../../../common/validation/languages.ts'
import { postPath } from '../urls/links.ts'
import type { PostRelations, Series, Translation } from '../page-data/related-posts.ts'
import { fill, fillWith, type Messages } from '../i18n/messages.ts'
import { localiseDescription } from '../rendering/localize-html.ts'
import type { AppContext } from '../context/app-context.ts'
import { unescapeHtml } from '../../../common/encoding/text.ts'
import { excerpt } from '../../../content/markdown/html-fragments.ts'
import { resizedImagePath } from '../rendering/image-srcset.ts'
import type { RenderedPost } from '../rendering/rendered-posts.ts'
import { readPost } from './covers.ts'
import { differInAuthor, ListByline } from './entry.tsx'

/** Shows the post's series and part number above the body. */
export function SeriesLine({ series }: Pick<PostRelations, 'series'>): Child {
  const { part, partNumber } = useMessages().relations
  return series.map(({ title, about, partNumber: place }) => (
    <p class="meta in-series">
      {fillWith(place === undefined ? part : partNumber, {
        place,
        series: about === undefined ? <cite>{title}</cite> : <a href={postPath(about)}>{title}</a>,
      })}
    </p>
  ))
}

function SeriesNeighbours({ title, before, after }: Series): Child {
  if (before === undefined && after === undefined) return null
  const { moreInSeries, previousPart, nextPart } = useMessages().relations
  return (
    <nav class="related series" aria-label={fill(moreInSeries, { series: title })}>
      <h2>{fillWith(moreInSeries, { series: <cite>{title}</cite> })}</h2>
      <ul>
        {before === undefined ? null : (
          <li>{fillWith(previousPart, { post: <a href={postPath(before)}>{before.title}</a> })}</li>
        )}
        {after === undefined ? null : (
          <li>{fillWith(nextPart, { post: <a href={postPath(after)}>{after.title}</a> })}</li>
        )}
      </ul>
    </nav>
  )
}

function Parts({ parts }: Pick<PostRelations, 'parts'>): Child {
  if (parts.length === 0) return null
  return (
    <nav class="related series" aria-labelledby="parts-title">
      <h2 id="parts-title">{useMessages().relations.parts}</h2>
      <ol>
        {parts.map((part) => (
          <li dir="auto">
            <a href={postPath(part)}>{part.title}</a>
          </li>
        ))}
      </ol>
    </nav>
  )
}

/**
 * Links to the post's translations.
 * @param slug - the current post's slug.
 */
export function TranslationLine(props: {
  readonly translations: readonly Translation[]
  readonly slug: string
}): Child {
  const others = props.translations.filter(({ slug }) => slug !== props.slug)
  if (others.length === 0) return null
  const languages = others.map((other, at) => (
    <>
      {at === 0 ? null : ', '}
      <a href={postPath(other)} lang={other.language} hreflang={other.language}>
        {languageName(other.language)}
      </a>
    </>
  ))
  return <p class="meta translations">{fillWith(useMessages().relations.alsoIn, { languages })}</p>
}

/** Describes how a post refers to this one. Empty for a plain link. */
function describeRelation(
  { relations }: RelatedEntry,
  { incoming, types }: Messages['relations'],
): string {
  const labels = new Map(Object.entries(types))
  const relationTypes = relations.map(({ type }) => type).filter((type) => type !== plainMention)
  const description = relationTypes
    .map((type) => labels.get(type) ?? formatRelationType(type))
    .join(', ')
  return description === '' ? '' : fill(incoming, { how: description })
}

function Mentions({ mentions, mentionsTotal }: PostRelations): Child {
  if (mentions.length === 0) return null
  const locale = useLocale()
  const messages = locale.messages.relations
  const dates = useDates()
  const hasBylines = differInAuthor(mentions)
  const more = mentionsTotal - mentions.length
  return (
    <nav class="related" aria-labelledby="mentions-title">
      <h2 id="mentions-title">{messages.mentionedIn}</h2>
      <ol class="entries">
        {mentions.map((entry) => {
          const description = describeRelation(entry, messages)
          return (
            <li>
              <time datetime={isoSeconds(entry.publishedAt)}>
                {dates.shortDateOfYear(entry.publishedAt)}
              </time>
              <div dir="auto">
                <a href={postPath(entry)}>{entry.title}</a>
                {description === '' ? null : <span class="hint"> {description}</span>}
                {hasBylines ? <ListByline post={entry} /> : null}
              </div>
            </li>
          )
        })}
      </ol>
      {more > 0 ? <p class="hint">{formatPlural(locale, messages.earlier, more)}</p> : null}
    </nav>
  )
}

/** The series navigation and backlinks below the body. */
export function RelationLists({ related }: { related: PostRelations }): Child {
  return (
    <>
      <Parts parts={related.parts} />
      {related.series.map((series) => (
        <SeriesNeighbours {...series} />
      ))}
      <Mentions {...related} />
    </>
  )
}

/* "Related posts" below a post: a card each, with its title, its first words and its date. */

/** Matches an upload with resized variants, so that cards load no large or remote images. */
const resizableImage = /<picture[ >][^]*?<img src="(\/media\/[^"]+)"/

interface Card {
  readonly entry: PostEntry
  readonly summary: string
  readonly thumbnail?: string
  /** Whether the card could not be built from the revision that its entry names. */
  readonly isProvisional?: boolean
}

/**
 * Loads excerpts and thumbnails only if the current post has a photo. This saves text-only blogs four reads per page.
 * Their cards show the authors' summaries.
 */
export async function readCards(
  web: AppContext,
  { html }: RenderedPost,
  entries: readonly PostEntry[],
): Promise<readonly Card[]> {
  const read = async (entry: PostEntry): Promise<Card> => {
    if (!html.includes('<picture')) return { entry, summary: entry.summary }
    const { rendered, isProvisional } = await readPost(web, entry)
    if (rendered === undefined) return { entry, summary: entry.summary, isProvisional }
    const path = resizableImage.exec(rendered.html)?.[1]
    const card = { entry, summary: rendered.description, isProvisional }
    return path === undefined
      ? card
      : { ...card, thumbnail: resizedImagePath(unescapeHtml(path), 480) }
  }
  return Promise.all(entries.map(read))
}

export function RelatedCards({ cards }: { cards: readonly Card[] }): Child {
  if (cards.length === 0) return null
  const hasBylines = differInAuthor(cards.map(({ entry }) => entry))
  const locale = useLocale()
  return (
    <nav class="related" aria-labelledby="related-title">
      <h2 id="related-title">{locale.messages.post.related}</h2>
      <ol class="entries cards">
        {cards.map(({ entry, summary, thumbnail }) => (
          <li>
            {thumbnail === undefined ? null : (
              <img src={thumbnail} alt="" width="480" height="320" loading="lazy" />
            )}
            <div dir="auto">
              <a href={postPath(entry)}>{entry.title}</a>
              {hasBylines ? <ListByline post={entry} /> : null}{' '}
              {summary === '' ? null : (
                <p class="meta">
                  {excerpt(localiseDescription(locale, { description: summary }), 100)}
                </p>
              )}
              <time class="meta" datetime={isoSeconds(entry.publishedAt)}>
                {locale.dates.shortDateOfYear(entry.publishedAt)}
              </time>
            </div>
          </li>
        ))}
      </ol>
    </nav>
  )
}
