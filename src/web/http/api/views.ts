/** `/api/views`: page view counts. */

import { z } from 'zod'

import { endpoint, integerParam, type Endpoint } from './endpoint.ts'
import { defineResponse } from './schema-names.ts'

const daysMax = 366
const count = z.int().min(0)

const viewsSchema = defineResponse('Views', 'Page views, summed over all servers.', {
  total: count,
  days: z
    .array(z.object({ day: z.iso.date(), views: count }))
    .describe('Days in the blog’s time zone, ending with today.'),
  posts: z
    .array(z.object({ id: z.string(), views: count }))
    .describe('The most viewed posts. Some may have been deleted since.'),
  referrers: z
    .array(z.object({ host: z.string(), views: count }))
    .describe('The most frequent referrers, as reported by browsers.'),
})

export const viewsEndpoint: Endpoint = endpoint({
  id: 'readViews',
  at: 'GET /api/views',
  summary: 'Get page view counts by day, post and referrer.',
  scope: 'read',
  query: z.object({
    days: integerParam('days', daysMax)
      .default(30)
      .describe(`The number of days, at most ${daysMax}.`),
  }),
  response: viewsSchema,
  statuses: { 200: 'The counts.' },
  async run({ web: { blog }, query }) {
    const { timeZone } = await blog.settings()
    const { days, posts, referrers } = await blog.views.report(timeZone, query.days)
    return {
      value: {
        total: days.reduce((sum, { views }) => sum + views, 0),
        days,
        posts: posts.map(([id, views]) => ({ id, views })),
        referrers: referrers.map(([host, views]) => ({ host, views })),
      },
    }
  },
})
