/** The parts of `/admin/cluster` that show this server's background jobs and a wrong system clock. */

import type { Child } from 'hono/jsx'

import type { JobStatus } from '../../../kernel/job-runner.ts'
import { jobTable } from '../../../kernel/job-table.ts'
import { formatMs } from '../../../kernel/text.ts'
import { useAdminMessages, useLocale } from '../../i18n/locale.ts'
import { fill } from '../../i18n/messages.ts'
import { Notice } from '../common/components.tsx'
import { Table, Time } from './table.tsx'

const shownItemsMax = 5

export function ClockWarning({ skewMs }: { skewMs: number | undefined }): Child {
  const { number } = useLocale()
  const messages = useAdminMessages().cluster.clock
  if (skewMs === undefined) return null
  const minutes = number(Math.round(Math.abs(skewMs) / 60_000))
  return (
    <Notice isBad>
      {fill(skewMs > 0 ? messages.ahead : messages.behind, { minutes })} {messages.effect}
    </Notice>
  )
}

export function BackgroundJobs({ statuses }: { statuses: readonly JobStatus[] }): Child {
  const { number } = useLocale()
  const messages = useAdminMessages().cluster.jobs
  const active = statuses.filter(({ state }) => state !== 'stopped')
  if (active.length === 0) return null
  return (
    <>
      <h2 id="jobs">{messages.title}</h2>
      <p>{messages.intro}</p>
      <Table
        label={messages.title}
        class="jobs"
        columns={[
          messages.job,
          messages.status,
          messages.lastRun,
          messages.duration,
          messages.failures,
        ]}
        rows={active.map((status) => [
          <>
            {status.name}{' '}
            <small>{messages.scopes[jobTable[status.name].lease?.per ?? 'server']}</small>
            <p>{messages.descriptions[status.name]}</p>
            <FailedItemList {...status} />
          </>,
          <Status {...status} />,
          status.lastRun ? <Time atMs={status.lastRun.endedAtMs} /> : messages.notYet,
          status.lastRun ? formatMs(status.lastRun.tookMs) : '',
          number(status.runs.failed),
        ])}
      />
    </>
  )
}

function FailedItemList({ failedItems }: JobStatus): Child {
  const { number } = useLocale()
  const messages = useAdminMessages().cluster.jobs
  if (failedItems === undefined) return null
  return (
    <>
      <p>
        <strong class="error">
          {fill(messages.failedItems, { total: number(failedItems.length) })}
        </strong>
      </p>
      {failedItems.slice(0, shownItemsMax).map(({ key, error }) => (
        <p class="failed-item" lang="en" dir="ltr">
          <code>{key}</code>: {error}
        </p>
      ))}
    </>
  )
}

function Status({ state, lastRun }: JobStatus): Child {
  const { states } = useAdminMessages().cluster.jobs
  if (state === 'paused') return <strong class="error">{states.paused}</strong>
  if (state === 'running' || state === 'standby') return states[state]
  return lastRun?.outcome === 'failed' ? (
    <strong class="error">{states.failed}</strong>
  ) : (
    states.idle
  )
}
