/** `/api/index`: starts the MapReduce jobs that verify and rebuild the indexes, and reports their progress. */

import { z } from 'zod'

import { jobPhases, jobStates, jobTypes, type IndexJob } from '../../../../buckets/indexes/jobs.ts'
import { WebError, requireFound } from '../request/problem.ts'
import { endpoint, type Endpoint } from './endpoint.ts'
import { defineResponse, idSchema, timeSchema } from './schema-names.ts'

const statusPath = '/api/index/job'
const count = z.int().min(0)

const jobSchema = defineResponse('IndexJob', 'A verification or rebuild of the indexes.', {
  id: idSchema,
  type: z.enum(jobTypes),
  state: z
    .enum(jobStates)
    .describe('`interrupted`: its server shut down, or has not reported for 30 seconds.'),
  phase: z.enum(jobPhases).describe('The current or last step. Steps run in this order.'),
  startedAt: timeSchema,
  updatedAt: timeSchema.describe('The time of the last progress update, or when the job ended.'),
  keysMapped: count.describe('Posts and comments processed by MapReduce.'),
  keysRead: count.describe('Posts and comments read individually, such as those with siblings.'),
  listingsRead: count.describe('Listings and comment threads compared.'),
  differences: count.describe('Differences that a verification confirmed. 0 for a rebuild.'),
  repairs: count.describe('Repairs that a rebuild wrote. 0 for a verification.'),
  error: z.string().nullable().describe('The error code of a failed job. The log has the details.'),
})

function toJobJson({ startedAtMs, updatedAtMs, ...job }: IndexJob): z.infer<typeof jobSchema> {
  const startedAt = new Date(startedAtMs).toISOString()
  return { ...job, startedAt, updatedAt: new Date(updatedAtMs).toISOString() }
}

function defineStartEndpoint(type: IndexJob['type'], summary: string): Endpoint {
  return endpoint({
    id: `${type}Indexes`,
    at: `POST /api/index/${type}`,
    summary,
    details: `One job runs at a time, in the background. Poll \`GET ${statusPath}\` on any server.`,
    scope: 'admin',
    response: jobSchema,
    statuses: { 202: 'The job has started.' },
    responseHeaders: ['Location'],
    errorCodes: ['BLOG_JOB_RUNNING'],
    async run({ web }) {
      const { isStarted, job } = await web.blog.backgroundJobs.start(type)
      const headers = { location: web.links.absolute(statusPath) }
      if (isStarted) return { value: toJobJson(job), status: 202, headers }
      const detail = `The ${job.type} job ${job.id} is running. Poll GET ${statusPath} until it ends.`
      throw new WebError('BLOG_JOB_RUNNING', detail, headers)
    },
  })
}

export const indexJobEndpoints: readonly Endpoint[] = [
  defineStartEndpoint('verify', 'Compare the indexes with the posts and comments.'),
  defineStartEndpoint('rebuild', 'Repair the indexes from the posts and comments.'),
  endpoint({
    id: 'readIndexJob',
    at: `GET ${statusPath}`,
    summary: 'Get the progress or result of the latest index job.',
    scope: 'admin',
    response: jobSchema,
    statuses: { 200: 'The latest job.' },
    errorCodes: ['BLOG_NOT_FOUND'],
    async run({ web }) {
      const job = await web.blog.backgroundJobs.latest()
      const hint = 'No index job has run yet. Start one with POST /api/index/verify.'
      return { value: toJobJson(requireFound(job, hint)) }
    },
  }),
]
