/** The sections of `/admin/cluster` for watching a membership change or a rolling upgrade. */

import type { Child } from 'hono/jsx'

import type { PartitionMove } from '../../../../store/blog/blog.ts'
import type { ClusterReport, ReportedMember } from '../../context/app-context.ts'
import { useAdminMessages, useLocale } from '../../i18n/locale.ts'
import { fill, fillWith } from '../../i18n/messages.ts'
import { InEnglish } from '../common/components.tsx'
import { Table, Time } from './table.tsx'

const shownMovesMax = 16

function Flagged({ name, problem }: { name: string; problem: string | false }): Child {
  return (
    <>
      {name}
      {problem === false ? null : <strong class="error"> {problem}</strong>}
    </>
  )
}

function Members({ members }: { members: readonly ReportedMember[] }): Child {
  const { number } = useLocale()
  const messages = useAdminMessages().cluster.changes
  if (members.length === 0) {
    return <p>{fillWith(messages.noMembers, { variable: <code>RIAK_HTTP_PORTS</code> })}</p>
  }
  const mean = members.reduce((sum, { partitions }) => sum + partitions, 0) / members.length
  const evenShares = [...new Set([Math.floor(mean), Math.ceil(mean)])]
  const isEven = members.every(({ partitions }) => evenShares.includes(partitions))
  return (
    <>
      <p>{isEven ? messages.even : messages.uneven}</p>
      <Table
        label={messages.members}
        columns={[messages.member, messages.partitions, messages.evenShare]}
        rows={members.map(({ name, partitions, isConnected }) => [
          <Flagged name={name} problem={!isConnected && messages.disconnected} />,
          number(partitions),
          evenShares.map((share) => number(share)).join('–'),
        ])}
      />
    </>
  )
}

function PendingTransfers({ transfers, admin }: ClusterReport): Child {
  const messages = useAdminMessages().cluster
  const variable = <code>RIAK_TRANSFERS_COMMAND</code>
  if (transfers === undefined) {
    return (
      <p class="hint">
        {fillWith(messages.changes.noCommand, { variable })}{' '}
        {fillWith(messages.transfers, { command: <code>{admin} transfers</code> })}
      </p>
    )
  }
  return (
    <>
      {transfers.hasFailed ? (
        <p class="error">{fillWith(messages.changes.commandFailed, { variable })}</p>
      ) : null}
      <section class="wide" tabindex={0} aria-label={messages.changes.pending}>
        <pre>
          <InEnglish>{transfers.text}</InEnglish>
        </pre>
      </section>
    </>
  )
}

export function OwnershipChanges(props: {
  report: ClusterReport
  /** Newest first. */
  moves: readonly PartitionMove[]
  nowMs: number
}): Child {
  const { report, moves, nowMs } = props
  const { number } = useLocale()
  const messages = useAdminMessages().cluster.changes
  return (
    <>
      <h2>{messages.title}</h2>
      <Members members={report.members ?? []} />
      <h2>{messages.pending}</h2>
      <PendingTransfers {...report} />
      <h2>{messages.completed}</h2>
      <p>{fill(messages.moved, { total: number(moves.length) })}</p>
      {moves.length === 0 ? null : (
        <Table
          label={messages.completed}
          columns={[messages.partition, messages.from, messages.to, messages.detected]}
          rows={moves
            .slice(0, shownMovesMax)
            .map(({ partition, from, to, ageMs }) => [
              number(partition),
              from,
              to,
              <Time atMs={nowMs - ageMs} />,
            ])}
        />
      )}
    </>
  )
}

export function Servers({ servers, isEmbedded }: ClusterReport): Child {
  const messages = useAdminMessages().cluster.servers
  if (servers === undefined) return null
  const { own, others } = servers
  const isMixed = others?.some(({ version, isOverdue }) => !isOverdue && version !== own.version)
  return (
    <>
      <h2>{messages.title}</h2>
      {isMixed === true ? <p>{messages.mixed}</p> : null}
      {others === undefined ? <p class="error">{messages.unavailable}</p> : null}
      <Table
        label={messages.title}
        columns={[messages.server, messages.version, messages.lastSeen]}
        rows={[
          [own.name, own.version, messages.thisServer],
          ...(others ?? []).map(({ name, version, seenAtMs, isOverdue }) => [
            <Flagged name={name} problem={isOverdue && messages.overdue} />,
            version,
            <Time atMs={seenAtMs} />,
          ]),
        ]}
      />
      {isEmbedded ? null : <p class="hint">{messages.hint}</p>}
    </>
  )
}
