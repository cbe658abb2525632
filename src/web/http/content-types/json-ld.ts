/**
 * Maps a post's custom fields to schema.org JSON-LD.
 *
 * docs/content-types.md lists the properties that search engines require for rich results.
 */

import { pickPublicData } from '../../../../buckets/posts/fields/declared-fields.ts'
import type { DataValue } from '../../../../buckets/posts/fields/post-fields.ts'
import type {
  ContentType,
  ContentTypeField,
  ContentTypeSchema,
} from '../../../../buckets/sites/content-types.ts'
import { omitUnfitting } from '../../../store/blog/input/custom-fields.ts'

/** Properties whose value is a nested object, with its type and the property that receives the field's text. */
const nestedTypes: Readonly<Record<string, readonly [type: string, property: string]>> = {
  applicantLocationRequirements: ['Country', 'name'],
  baseSalary: ['MonetaryAmount', 'value'],
  brand: ['Brand', 'name'],
  hiringOrganization: ['Organization', 'name'],
  offers: ['Offer', 'url'],
  organizer: ['Organization', 'name'],
  performer: ['PerformingGroup', 'name'],
}

/** Properties that authors enter in minutes. */
const durations: ReadonlySet<string> = new Set(['cookTime', 'duration', 'prepTime', 'totalTime'])

interface PostSubject {
  readonly title: string
  readonly description: string
  /** The rendered body. */
  readonly html: string
  readonly url: string
  readonly image: string | undefined
  /** A schema.org `Person` or `Organization`. */
  readonly author: object
  readonly publishedAt: string | null
  readonly data: Readonly<Record<string, DataValue>>
}

/** Fields that qualify another field. */
const details: Readonly<Record<string, string>> = {
  addressCountry: 'jobLocation',
  itemType: 'itemReviewed',
}

/** @returns undefined if the content type has no schema.org type. */
export function contentTypeJsonLd(contentType: ContentType, post: PostSubject): object | undefined {
  const { name: typeName, schema } = contentType
  const type = schema['x-schema-org']
  if (type === undefined) return undefined
  const { title, description, html, url, image, author } = post
  // defence: json-ld-undeclared-fields
  const data = pickPublicData(
    { type: typeName, data: omitUnfitting(post.data, contentType) },
    { [typeName]: Object.keys(schema.properties) },
  )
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
  // Google rejects a product without a price or review, so the review is nested in the product.
  return itemReviewed !== undefined && reviewedType(schema, data) === 'Product'
    ? { '@type': 'Product', name: data['itemReviewed'], review: thing }
    : { ...thing, itemReviewed }
}

function reviewedType({ properties: { itemType } }: ContentTypeSchema, data: PostSubject['data']) {
  return itemType && choiceName(itemType, data['itemType'])
}

/** A remote job requires the applicants' country instead of a location. */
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
      // Include the whole day.
      return field.format === 'date' ? `${String(value)}T23:59:59` : value
  }
  if (durations.has(name)) return typeof value === 'number' ? `PT${value}M` : value
  const thing = nestedTypes[name]
  if (thing === undefined) return choiceName(field, value) ?? value
  const [type, property] = thing
  return { '@type': type, [property]: value }
}

/** @returns the schema.org name of an enum value, if the field defines one. */
function choiceName(field: ContentTypeField, value: DataValue | undefined): string | undefined {
  const at = field.enum?.findIndex((choice) => choice === value) ?? -1
  return field['x-schema-org']?.[at]
}
