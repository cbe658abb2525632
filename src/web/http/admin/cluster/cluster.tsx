/** `/admin/cluster`: the nodes that store the blog, and their state. */

import type { Child } from 'hono/jsx'

import { ignoreStoreError } from '../../../../common/errors.ts'
import { formatMs, sortedEntries } from '../../../../common/encoding/text.ts'
import type { RingState } from '../../../../store/blog/blog.ts'
import type { ResponseTimes, ClusterReport, ReportedNode } from '../../context/app-context.ts'
import { useAdminMessages, formatPlural, useLocale, type Locale } from '../../i18n/locale.ts'
import { type AdminMessages, fill, fillWith } from '../../i18n/messages.ts'
import { adminPage, type AdminContext } from '../common/admin-page.tsx'
import { Stats, InEnglish, Svg } from '../common/components.tsx'
import { BackgroundJobs, ClockWarning, FailedItemAlerts } from './background-jobs.tsx'
import { IndexJobs, buildRefreshHeader } from './index-jobs.tsx'
import { OwnershipChanges, Servers } from './scale-out.tsx'
import { explainDataLoss } from '../common/cluster-notice.ts'
import { Table } from './table.tsx'

interface RingShare {
  readonly node: string
  readonly count: number
  /** The colour of the node. */
  readonly hue: string
}

type Owners = ClusterReport['owners']

const hues = 8

/** Sorted by name, so that nodes keep their colours. */
function computeShares(owners: Owners): readonly RingShare[] {
  const known = owners.filter((owner) => owner !== undefined)
  return sortedEntries(Map.groupBy(known, (owner) => owner)).map(
    ([node, { length: count }], index) => ({ node, count, hue: `var(--hue-${index % hues})` }),
  )
}

const centre = 100
const outer = 96
const inner = 62

function point(radius: number, turn: number): string {
  const angle = 2 * Math.PI * turn - Math.PI / 2
  const at = (value: number): string => (centre + radius * value).toFixed(2)
  return `${at(Math.cos(angle))} ${at(Math.sin(angle))}`
}

/** The SVG path of one ring segment. `from` and `to` are fractions of a full turn. */
function segmentPath(from: number, to: number): string {
  const end = Math.min(to, from + 0.999_9)
  const isLong = end - from > 0.5 ? 1 : 0
  return (
    `M${point(outer, from)}A${outer} ${outer} 0 ${isLong} 1 ${point(outer, end)}` +
    `L${point(inner, end)}A${inner} ${inner} 0 ${isLong} 0 ${point(inner, from)}Z`
  )
}

function RingDiagram({ owners, shares }: { owners: Owners; shares: readonly RingShare[] }): Child {
  const hueByNode = new Map(shares.map(({ node, hue }) => [node, hue]))
  const segmentSize = 1 / owners.length
  const locale = useLocale()
  const messages = useAdminMessages().cluster
  return (
    <Svg
      class="ring"
      viewBox="0 0 200 200"
      role="img"
      aria-label={formatPlural(locale, messages.ring, owners.length)}
    >
      {owners.map((owner, partition) => {
        const hue = owner === undefined ? undefined : hueByNode.get(owner)
        const d = segmentPath(partition * segmentSize, (partition + 1) * segmentSize)
        return <path fill={hue ?? 'var(--line)'} d={d} />
      })}
      <text x="100" y="98">
        {locale.number(owners.length)}
      </text>
      <text x="100" y="116" class="small">
        {messages.partitions}
      </text>
    </Svg>
  )
}

type Messages = AdminMessages['cluster']

export async function show(context: AdminContext): Promise<Response> {
  const { web, locale } = context
  const { menu, cluster: messages } = locale.admin
  const state = web.blog.ring.state()
  const { isResponding } = await web.blog.health()
  const report = await web.cluster?.()
  const [backupMs, verifiedMs, job] = await Promise.all([
    web.blog.backups.exportedAtMs().catch(ignoreStoreError),
    web.blog.indexScheduler.verifiedAtMs().catch(ignoreStoreError),
    web.blog.backgroundJobs.latest().catch(ignoreStoreError),
  ])
  const formatTime = (ms: number | undefined): string =>
    ms === undefined ? messages.never : locale.dates.exactDate(new Date(ms).toISOString())
  // Statistics on automatic maintenance and manual backups.
  const maintenanceStats = [
    { name: messages.lastBackup, value: formatTime(backupMs) },
    {
      name: messages.indexesChecked,
      value: formatTime(
        job?.state === 'completed' ? Math.max(verifiedMs ?? 0, job.updatedAtMs) : verifiedMs,
      ),
    },
    { name: messages.siblingsMerged, value: locale.number(web.blog.siblings().merges) },
    { name: messages.indexRepairs, value: locale.number(web.blog.sweeper.healed()) },
  ]
  // Commands apply to the primary site unless `--site` is given.
  const command = (
    <code>ringpost export FILE.zip{web.isAdditionalSite ? ` --site ${web.blog.site}` : ''}</code>
  )
  const statuses = web.blog.jobRunner.statuses()
  const isRebalancing = web.blog.monitoring.status().state === 'rebalancing'
  const dataLoss = explainDataLoss(context)
  const isHealthy =
    isResponding &&
    dataLoss === undefined &&
    (state.isSettled || isRebalancing) &&
    report?.nodes.some(isUnreachable) !== true &&
    (isRebalancing || report?.handoff?.state !== 'pending')
  return adminPage(context, {
    title: menu.cluster.label,
    headers: buildRefreshHeader(job, web.clock.nowMs()),
    children: (
      <>
        <div class={isHealthy ? 'notice' : 'notice bad'} role={isHealthy ? 'status' : 'alert'}>
          <p>{isResponding ? messages.responding : messages.notResponding}</p>
          {isRebalancing ? <p>{messages.rebalancingNotice}</p> : null}
          {dataLoss === undefined ? null : <p>{dataLoss}</p>}
          <p>{isRebalancing ? messages.rebalancing : describeRingState(locale, state, report)}</p>
          {report?.isEmbedded === true ? null : <p>{describeHandoff(locale, report)}</p>}
        </div>
        <ClockWarning skewMs={web.blog.monitoring.clockSkewMs()} />
        <FailedItemAlerts statuses={statuses} />
        {report === undefined ? <p>{messages.statusUnavailable}</p> : <Report report={report} />}
        {report?.isEmbedded === false ? (
          <OwnershipChanges report={report} moves={state.moves ?? []} nowMs={web.clock.nowMs()} />
        ) : null}
        {report === undefined ? null : <Servers {...report} />}
        <h2>{messages.backup}</h2>
        <Stats figures={maintenanceStats} />
        <p class="hint">{fillWith(messages.maintenanceHint, { command })}</p>
        <IndexJobs job={job} />
        <BackgroundJobs statuses={statuses} />
      </>
    ),
  })
}

const isUnreachable = ({ name }: ReportedNode): boolean => name === undefined

function describeHandoff(locale: Locale, report: ClusterReport | undefined): Child {
  const { none, pending, unknown } = locale.admin.cluster.handoff
  const { handoff, admin = 'riak admin' } = report ?? {}
  if (handoff?.state === 'pending')
    return fill(pending, { total: locale.number(handoff.partitions) })
  return handoff?.state === 'none'
    ? none
    : fillWith(unknown, { command: <code>{admin} transfers</code> })
}

/** Says whether a node is or was recently down, and how that affects readers. */
function describeRingState(
  locale: Locale,
  state: RingState,
  report: ClusterReport | undefined,
): string {
  const messages = locale.admin.cluster
  const { isSettled, troubleAgeMs, settlesInMs } = state
  if (isSettled) return report?.isEmbedded === true ? messages.healthySingleNode : messages.healthy
  const why =
    troubleAgeMs === undefined
      ? messages.nodesNotReached
      : troubleAgeMs < 60_000 && settlesInMs === undefined
        ? messages.nodeDown
        : formatPlural(locale, messages.nodeWasDown, Math.max(1, Math.round(troubleAgeMs / 60_000)))
  return fill(messages.degraded, { why })
}

function Report({ report }: { report: ClusterReport }): Child {
  const { nodes, findings, isEmbedded } = report
  const messages = useAdminMessages().cluster
  return (
    <>
      {findings.length === 0 ? null : (
        <section aria-labelledby="findings">
          <h2 id="findings">{messages.diagnostics}</h2>
          <ul class="findings">
            {findings.map(({ isWrong, what, advice }) => (
              <li class={isWrong ? 'wrong' : undefined}>
                <p>
                  {isWrong ? <strong>{messages.actionRequired} </strong> : null}
                  <InEnglish>{what}.</InEnglish>
                </p>
                {advice === undefined ? null : (
                  <p class="hint">
                    <InEnglish>{advice}</InEnglish>
                  </p>
                )}
              </li>
            ))}
          </ul>
        </section>
      )}
      <h2>{messages.nodes}</h2>
      <Nodes nodes={nodes} />
      <p class="hint">{messages.latencyHint}</p>
      <h2>{messages.owners}</h2>
      <Ownership {...report} />
      <p class="hint">{isEmbedded ? messages.replicasOnOneDisk : messages.replicasOnRing}</p>
    </>
  )
}

function Nodes({ nodes }: { nodes: readonly ReportedNode[] }): Child {
  const messages = useAdminMessages().cluster

  return (
    <Table
      label={messages.nodes}
      columns={(['node', 'riak', 'ping', 'reads', 'writes', 'lastMinute'] as const).map(
        (column) => messages.columns[column],
      )}
      rows={nodes.map((node) => [
        <>
          {node.name ?? node.address}
          {node.name === undefined ? (
            <strong class="error"> {messages.nodeNotResponding}</strong>
          ) : null}
          {node.isForeignNode === true ? (
            <strong class="error"> {messages.noRequests}</strong>
          ) : null}{' '}
          {node.name === undefined ? null : <small>{node.address}</small>}
        </>,
        node.version,
        node.name === undefined ? '' : formatMs(node.roundTripMs),
        formatLatencies(node.reads, messages),
        formatLatencies(node.writes, messages),
        formatCounters(node, messages),
      ])}
    />
  )
}

function formatLatencies(times: ResponseTimes | undefined, { notEnoughData }: Messages): string {
  return times === undefined ? notEnoughData : `${formatMs(times.median)}, ${formatMs(times.slow)}`
}

/** Uses hooks, so it must be called during rendering. */
function formatCounters({ name, numbers }: ReportedNode, messages: Messages): string {
  if (name === undefined) return ''
  if (numbers === undefined) return messages.statsUnavailable
  const { number } = useLocale()
  const { gets, puts, readRepairs } = numbers
  return fill(messages.counters, {
    gets: number(gets),
    puts: number(puts),
    repairs: number(readRepairs),
  })
}

function Ownership({ owners, nodes }: ClusterReport): Child {
  const shares = computeShares(owners)
  const locale = useLocale()
  const messages = useAdminMessages().cluster
  if (owners.length === 0) return <p>{messages.noOwners}</p>
  if (shares.length === 0) return <p>{messages.ownersTimedOut}</p>
  const unknown = owners.filter((owner) => owner === undefined).length
  return (
    <div class="ownership">
      <RingDiagram owners={owners} shares={shares} />
      <ul>
        {shares.map(({ node, count, hue }) => (
          <li>
            <Svg class="swatch">
              <rect width="100%" height="100%" fill={hue} />
            </Svg>
            {fillWith(messages.share, {
              node: <strong>{node}</strong>,
              count: locale.number(count),
              all: locale.number(owners.length),
              percent: locale.number(Math.round((100 * count) / owners.length)),
            })}
          </li>
        ))}
        {unknown === 0 ? null : (
          <li>
            {formatPlural(
              locale,
              nodes.some(isUnreachable) ? messages.ownerDown : messages.ownerUnknown,
              unknown,
            )}
          </li>
        )}
      </ul>
    </div>
  )
}
