/** The section of `/admin/cluster` that starts index jobs and shows the latest one. */

import type { Child } from 'hono/jsx'

import { jobPhases, jobTypes, type IndexJob } from '../../../../../buckets/indexes/jobs.ts'
import { useAdminMessages, useLocale } from '../../i18n/locale.ts'
import { fill } from '../../i18n/messages.ts'
import { WebError } from '../../request/problem.ts'
import { Form } from '../../pages/form.tsx'
import type { AdminFormContext } from '../common/admin-page.tsx'
import { Notice, Stats } from '../common/components.tsx'

const path = '/admin/cluster'

/** The query changes with each update, because a link that differs only in its fragment would not reload the page. */
const buildStatusUrl = (nowMs: number): string => `${path}?at=${nowMs}#indexes`

/** If a job is already running, the page shows that one. */
export async function startIndexJob({ web, c, field }: AdminFormContext): Promise<Response> {
  const type = jobTypes.find((name) => name === field('do'))
  if (type === undefined) throw new WebError('BLOG_BAD_FORM')
  await web.blog.backgroundJobs.start(type)
  return c.redirect(buildStatusUrl(web.clock.nowMs()), 303)
}

/** Reloads the page while the job runs. */
export function buildRefreshHeader(
  job: IndexJob | undefined,
  nowMs: number,
): Record<string, string> {
  return job?.state === 'running' ? { refresh: `3; url=${buildStatusUrl(nowMs)}` } : {}
}

export function IndexJobs({ job }: { job: IndexJob | undefined }): Child {
  const messages = useAdminMessages().indexJobs
  return (
    <>
      <h2 id="indexes">{messages.title}</h2>
      <p>{messages.intro}</p>
      {job === undefined ? null : <JobStatus job={job} />}
      <Form action={path} class="acts">
        {jobTypes.map((type) => (
          <button type="submit" name="do" value={type} disabled={job?.state === 'running'}>
            {messages[type].button}
          </button>
        ))}
      </Form>
    </>
  )
}

function JobStatus({ job }: { job: IndexJob }): Child {
  const locale = useLocale()
  const messages = useAdminMessages().indexJobs
  const { type, state } = job
  const summary = fill(messages[type][state], {
    step: locale.number(jobPhases.indexOf(job.phase) + 1),
    steps: locale.number(jobPhases.length),
    time: locale.dates.exactDate(new Date(job.updatedAtMs).toISOString()),
    code: job.error ?? '',
  })
  const needsRepair = state === 'completed' && job.differences > 0
  const result = type === 'verify' ? 'differences' : 'repairs'
  const counters = ['keysMapped', 'keysRead', 'listingsRead', result] as const
  return (
    <>
      <Notice isBad={needsRepair || state === 'failed' || state === 'interrupted'}>
        {summary} {needsRepair ? messages.needsRepair : null}
      </Notice>
      <Stats
        figures={counters.map((name) => ({
          name: messages[name],
          value: locale.number(job[name]),
        }))}
      />
    </>
  )
}
