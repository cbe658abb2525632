/** JSON-LD for custom content types. The required properties follow Google's documentation for each type. */

import { beforeEach, expect, test } from 'vitest'

import type { PostData } from '../../../../buckets/posts/fields/post-fields.ts'
import { buildStarterTypes } from '../../../../src/web/http/admin/content-types/starters.ts'
import { english } from '../../../../src/web/http/i18n/messages.ts'
import { openTestApp, type TestApp } from '../../../support/test-app.ts'

let app: TestApp

beforeEach(async () => {
  app = openTestApp()
  await app.blog.changeSettings(
    { title: 'Crumbs', kinds: buildStarterTypes(english.admin.presets) },
    'a test',
  )
})

/** @returns the JSON-LD nodes for the post and its subject. */
async function renderJsonLd(
  type: string,
  data: PostData,
  author = 'Ida',
): Promise<readonly object[]> {
  const input = {
    title: 'Rye',
    slug: 'rye',
    body: '![A loaf](/media/loaf.jpg)\n\nDark and *sour*.',
    status: 'published',
    author,
    type,
    data,
  } as const
  await app.blog.posts.create(input, { by: 'ida' })
  const page = await (await app.get('/posts/rye')).text()
  const json = /<script type="application\/ld\+json">(.*?)<\/script>/s.exec(page)?.[1] ?? ''
  return (JSON.parse(json) as { '@graph': readonly object[] })['@graph']
}

test('a review gives the reviewed item a schema.org type', async () => {
  const data = { itemReviewed: 'The Mill', itemType: 'A film', reviewRating: 4 }
  const [, review] = await renderJsonLd('review', data)
  expect(review).toMatchObject({
    '@type': 'Review',
    author: { '@type': 'Person', name: 'Ida' },
    itemReviewed: { '@type': 'Movie', name: 'The Mill' },
    reviewRating: { '@type': 'Rating', ratingValue: 4, worstRating: 0, bestRating: 5 },
  })
  expect(review).not.toHaveProperty('itemType')
})

test('a product review is nested inside its Product', async () => {
  const data = { itemReviewed: 'Oven 3', itemType: 'A product', reviewRating: 2 }
  const [, product] = await renderJsonLd('review', data)
  expect(product).toMatchObject({
    '@type': 'Product',
    name: 'Oven 3',
    review: { '@type': 'Review', author: { name: 'Ida' }, reviewRating: { ratingValue: 2 } },
  })
  expect(product).not.toHaveProperty('review.itemReviewed')
})

test('a post without an author is attributed to the site', async () => {
  const things = await renderJsonLd('review', { itemReviewed: 'The Mill', reviewRating: 4 }, '')
  const blog = { '@type': 'Organization', name: 'Crumbs' }
  expect(things).toMatchObject([{ author: blog }, { author: blog }])
})

test('a JobPosting has the full description, country and schema.org employment type', async () => {
  const [, job] = await renderJsonLd('job', {
    hiringOrganization: 'Oven Ltd',
    jobLocation: 'Graz',
    addressCountry: 'Austria',
    employmentType: 'Part time',
    validThrough: '2031-05-17',
  })
  expect(job).toMatchObject({
    '@type': 'JobPosting',
    title: 'Rye',
    datePosted: expect.stringMatching(/^\d{4}-/),
    description: expect.stringContaining('<em>sour</em>'),
    hiringOrganization: { '@type': 'Organization', name: 'Oven Ltd' },
    jobLocation: { address: { addressLocality: 'Graz', addressCountry: 'Austria' } },
    employmentType: 'PART_TIME',
    validThrough: '2031-05-17T23:59:59',
  })
})

test('a remote job has an applicant country and no location', async () => {
  const data = { hiringOrganization: 'Oven Ltd', addressCountry: 'Austria', jobLocationType: true }
  const [, job] = await renderJsonLd('job', data)
  expect(job).toMatchObject({
    jobLocationType: 'TELECOMMUTE',
    applicantLocationRequirements: { '@type': 'Country', name: 'Austria' },
  })
  expect(job).not.toHaveProperty('jobLocation')
})

test('a remote job without a country omits the location requirement', async () => {
  const [, job] = await renderJsonLd('job', {
    hiringOrganization: 'Oven Ltd',
    jobLocationType: true,
  })
  expect(job).toHaveProperty('jobLocationType', 'TELECOMMUTE')
  expect(job).not.toHaveProperty('applicantLocationRequirements')
})

test('an event has an address', async () => {
  const [, event] = await renderJsonLd('event', {
    startDate: '2031-05-17T18:00:00.000Z',
    location: 'Mill Lane 3, Graz',
  })
  expect(event).toMatchObject({
    '@type': 'Event',
    name: 'Rye',
    startDate: '2031-05-17T18:00:00.000Z',
    location: { '@type': 'Place', address: { streetAddress: 'Mill Lane 3, Graz' } },
  })
})

test('a recipe has an image, durations and steps', async () => {
  const [, recipe] = await renderJsonLd('recipe', {
    cookTime: 50,
    recipeInstructions: ['Knead.', 'Bake.'],
  })
  expect(recipe).toMatchObject({
    '@type': 'Recipe',
    name: 'Rye',
    image: 'https://blog.example/media/loaf.jpg',
    cookTime: 'PT50M',
    recipeInstructions: [{ '@type': 'HowToStep', text: 'Knead.' }, { text: 'Bake.' }],
  })
})

test('a removed field does not qualify another one', async () => {
  const properties = { jobLocation: { type: 'string' } } as const
  const schema = { type: 'object', title: 'Job', 'x-schema-org': 'JobPosting', properties } as const
  await app.blog.changeSettings({ kinds: [{ name: 'job', schema }] }, 'ida')
  const data = { jobLocation: 'Oslo', addressCountry: 'Norway', jobLocationType: true }
  const json = JSON.stringify(await renderJsonLd('job', data))
  expect(json).toContain('Oslo')
  expect(json).not.toMatch(/Norway|TELECOMMUTE/)
})
