/**
 * What a post is about, for search engines: the fields of its kind as schema.org has them.
 *
 * docs/content-types.md lists the properties that search engines require for rich results.
 */

import type { DataValue } from '../../../buckets/post-fields.ts'
import type {
  ContentType,
  ContentTypeField,
  ContentTypeSchema,
} from '../../../buckets/sites/content-types.ts'

/** Properties whose value is a thing of its own, and where the typed text goes in it. */
const things: Readonly<Record<string, readonly [type: string, property: string]>> = {
  applicantLocationRequirements: ['Country', 'name'],
  baseSalary: ['MonetaryAmount', 'value'],
  brand: ['Brand', 'name'],
  hiringOrganization: ['Organization', 'name'],
  offers: ['Offer', 'url'],
  organizer: ['Organization', 'name'],
  performer: ['PerformingGroup', 'name'],
}

/** People give them in minutes. */
const durations: ReadonlySet<string> = new Set(['cookTime', 'duration', 'prepTime', 'totalTime'])

export interface PostSubject {
  readonly title: string
  readonly description: string
  /** The whole text. */
  readonly html: string
  readonly url: string
  readonly image: string | undefined
  /** Who wrote the post, as a thing of schema.org. */
  readonly author: object
  readonly publishedAt: string | null
  readonly data: Readonly<Record<string, DataValue>>
}

/** Fields that say more of another one. */
const details: Readonly<Record<string, string>> = {
  addressCountry: 'jobLocation',
  itemType: 'itemReviewed',
}

/** @returns undefined for a kind that schema.org does not have. */
export function kindJsonLd({ schema }: ContentType, post: PostSubject): object | undefined {
  const type = schema['x-schema-org']
  if (type === undefined) return undefined
  const { title, description, html, url, image, author, data } = post
  const publishedAt = post.publishedAt ?? undefined
  const properties = Object.entries(schema.properties).flatMap(([name, field]) => {
    const value = data[name]
    const isDetail = Object.hasOwn(schema.properties, details[name] ?? '')
    if (value === undefined || value === '' || isDetail) return []
    return [[name, propertyValue(name, value, field, schema, data)] as const]
  })
  const { itemReviewed, ...others } = Object.fromEntries(properties)
  const thing = {
    '@type': type,
    ...(type === 'JobPosting'
      ? { title, description: html, datePosted: publishedAt }
      : { name: title, description }),
    url,
    image,
    ...(type === 'Recipe' || type === 'Review' ? { author, datePublished: publishedAt } : {}),
    ...others,
    ...remoteWork(data),
  }
  // Google refuses a product that has neither a price nor a review, so its review stands inside it.
  return itemReviewed !== undefined && reviewedType(schema, data) === 'Product'
    ? { '@type': 'Product', name: data['itemReviewed'], review: thing }
    : { ...thing, itemReviewed }
}

function reviewedType({ properties: { itemType } }: ContentTypeSchema, data: PostSubject['data']) {
  return itemType && choiceName(itemType, data['itemType'])
}

/** A job that can be done from anywhere needs a country from which people may apply, and no place. */
function remoteWork({ jobLocationType: isRemote, addressCountry }: PostSubject['data']): object {
  if (typeof isRemote !== 'boolean') return {}
  if (!isRemote) return { jobLocationType: undefined }
  const country = addressCountry ? { '@type': 'Country', name: addressCountry } : undefined
  return { jobLocationType: 'TELECOMMUTE', applicantLocationRequirements: country }
}

function propertyValue(
  name: string,
  value: DataValue,
  field: ContentTypeField,
  schema: ContentTypeSchema,
  data: PostSubject['data'],
): unknown {
  const address = { '@type': 'PostalAddress' }
  switch (name) {
    case 'itemReviewed':
      return { '@type': reviewedType(schema, data) ?? 'Thing', name: value }
    case 'jobLocation': {
      const { addressCountry } = data
      return { '@type': 'Place', address: { ...address, addressLocality: value, addressCountry } }
    }
    case 'location':
      return { '@type': 'Place', name: value, address: { ...address, streetAddress: value } }
    case 'reviewRating': {
      const { minimum: worstRating, maximum: bestRating } = field
      return { '@type': 'Rating', ratingValue: value, worstRating, bestRating }
    }
    case 'recipeInstructions':
      return typeof value === 'object'
        ? value.map((text) => ({ '@type': 'HowToStep', text }))
        : value
    case 'validThrough':
      // The whole day counts.
      return field.format === 'date' ? `${String(value)}T23:59:59` : value
  }
  if (durations.has(name)) return typeof value === 'number' ? `PT${value}M` : value
  const thing = things[name]
  if (thing === undefined) return choiceName(field, value) ?? value
  const [type, property] = thing
  return { '@type': type, [property]: value }
}

/** @returns what schema.org calls it; undefined where nobody said. */
function choiceName(field: ContentTypeField, value: DataValue | undefined): string | undefined {
  const at = field.enum?.findIndex((choice) => choice === value) ?? -1
  return field['x-schema-org']?.[at]
}
