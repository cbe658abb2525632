/**
 * Built-in content types. Fields use schema.org names, which search engines recognise. Labels are stored in the
 * language of the user who adds the type.
 */

import type { ContentType, ContentTypeField } from '../../../../../buckets/sites/content-types.ts'
import type { AdminMessages } from '../../i18n/messages.ts'

const text = (title: string, description?: string): ContentTypeField => ({
  type: 'string',
  title,
  ...(description === undefined ? {} : { description }),
})
const lines = (title: string, perLine: string): ContentTypeField => ({
  type: 'array',
  title,
  description: perLine,
  items: { type: 'string' },
})
/** @param choices - labels keyed by schema.org value. */
const choice = (title: string, choices: Readonly<Record<string, string>>): ContentTypeField => ({
  type: 'string',
  title,
  enum: Object.values(choices),
  'x-schema-org': Object.keys(choices),
})
const minutes = (title: string): ContentTypeField => ({ type: 'integer', title, minimum: 0 })

export function buildStarterTypes({
  perLine,
  ...messages
}: AdminMessages['presets']): readonly ContentType[] {
  const { recipe, event, review, job } = messages
  return [
    {
      name: 'recipe',
      schema: {
        type: 'object',
        title: recipe.title,
        'x-schema-org': 'Recipe',
        properties: {
          recipeYield: text(recipe.makes, recipe.makesHint),
          prepTime: minutes(recipe.preparation),
          cookTime: minutes(recipe.cooking),
          recipeIngredient: lines(recipe.ingredients, perLine),
          recipeInstructions: lines(recipe.steps, perLine),
        },
      },
    },
    {
      name: 'event',
      schema: {
        type: 'object',
        title: event.title,
        'x-schema-org': 'Event',
        properties: {
          startDate: { type: 'string', title: event.starts, format: 'date-time' },
          endDate: { type: 'string', title: event.ends, format: 'date-time' },
          location: text(event.location),
          organizer: text(event.organiser),
          offers: { type: 'string', title: event.tickets, format: 'uri' },
        },
      },
    },
    {
      name: 'review',
      schema: {
        type: 'object',
        title: review.title,
        'x-schema-org': 'Review',
        properties: {
          itemReviewed: text(review.item),
          itemType: choice(review.category, {
            Book: review.book,
            Movie: review.film,
            CreativeWorkSeries: review.series,
            Game: review.game,
            MusicRecording: review.music,
            Product: review.product,
            LocalBusiness: review.business,
          }),
          reviewRating: { type: 'number', title: review.rating, minimum: 0, maximum: 5 },
        },
      },
    },
    {
      name: 'job',
      schema: {
        type: 'object',
        title: job.title,
        'x-schema-org': 'JobPosting',
        properties: {
          hiringOrganization: text(job.employer),
          jobLocation: text(job.location),
          addressCountry: text(job.country),
          jobLocationType: { type: 'boolean', title: job.remote },
          employmentType: choice(job.employmentType, {
            FULL_TIME: job.fullTime,
            PART_TIME: job.partTime,
            TEMPORARY: job.temporary,
            INTERN: job.internship,
          }),
          validThrough: { type: 'string', title: job.deadline, format: 'date' },
        },
      },
    },
  ]
}
