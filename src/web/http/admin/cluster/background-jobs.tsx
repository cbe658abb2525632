/** The parts of `/admin/cluster` that show this server's background jobs and a wrong system clock. */

import type { Child } from 'hono/jsx'

import type { FailedItem } from '../../../../common/jobs/failed-items.ts'
import type { JobStatus } from '../../../../common/jobs/job-runner.ts'
import { jobTable } from '../../../../common/jobs/job-table.ts'
import { formatMs } from '../../../../common/encoding/text.ts'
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

/** One alert for each job that has failed items. */
export function FailedItemAlerts({ statuses }: { statuses: readonly JobStatus[] }): Child {
  const { number } = useLocale()
  const messages = useAdminMessages().cluster.jobs
  return (
    <>
      {statuses.map(({ name, failedItems }) =>
        failedItems === undefined ? null : (
          <div id={`failed-${name}`} class="notice bad failed-items" role="alert">
            <p>
              <strong>{fill(messages.failedItems, { total: number(failedItems.length) })}</strong>{' '}
              <a href="#jobs">{name}</a>
            </p>
            <ul lang="en" dir="ltr">
              {failedItems.slice(0, shownItemsMax).map((item) => (
                <li>{describeFailedItem(item)}</li>
              ))}
            </ul>
          </div>
        ),
      )}
    </>
  )
}

/** Most store errors already name the object, although with another prefix than the item's key. */
function describeFailedItem({ key, error }: FailedItem): string {
  return error.includes(`/${key.slice(key.indexOf('/') + 1)}`) ? error : `${error} (${key})`
}

function Status({ name, state, lastRun, failedItems }: JobStatus): Child {
  const { states } = useAdminMessages().cluster.jobs
  if (state === 'paused') return <strong class="error">{states.paused}</strong>
  if (failedItems !== undefined) {
    return (
      <a href={`#failed-${name}`}>
        <strong class="error">{states.retrying}</strong>
      </a>
    )
  }
  if (state === 'running' || state === 'standby') return states[state]
  return lastRun?.outcome === 'failed' ? (
    <strong class="error">{states.failed}</strong>
  ) : (
    states.idle
  )
}
