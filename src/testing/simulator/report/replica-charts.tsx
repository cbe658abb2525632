/** The vector clocks and siblings of the objects in violations and the most contested ones, on each node over time. */

import type { FC } from 'hono/jsx'

import { classifyReplica, countPeakSiblings, formatReplica, nameActor } from '../model/replicas.ts'
import type { ObjectHistory, Replica } from '../world/replica-log.ts'
import { Band, Chart, DataTable, Legend, type Lane, type TimeScale } from './chart.tsx'
import type { Finding } from './findings.ts'
import { formatTime } from './text-report.ts'
import { ValueTables } from './value-tables.tsx'

const objectsMax = 4
const laneHeight = 19
/** Shorter states are only writes that are still replicating. */
const stateMsMin = 20

/**
 * A node can hold several replicas of an object.
 * @returns the one that has seen the most writes.
 */
function findNewest(replicas: readonly Replica[], node: string): Replica | undefined {
  const countWrites = ({ clock }: Replica): number =>
    clock.reduce((sum, counter) => sum + counter, 0)
  return replicas
    .filter((replica) => replica.node === node)
    .sort((a, b) => countWrites(b) - countWrites(a))[0]
}

function listPeriods({ states }: ObjectHistory, scale: TimeScale) {
  return states
    .map(({ atMs, replicas }, index) => ({
      replicas,
      startMs: Math.max(atMs, scale.startMs),
      endMs: Math.min(states[index + 1]?.atMs ?? Infinity, scale.endMs),
    }))
    .filter(({ startMs, endMs }) => endMs - startMs >= stateMsMin)
}

function buildLane(node: string, periods: ReturnType<typeof listPeriods>, scale: TimeScale): Lane {
  const changes = periods
    .map(({ startMs, replicas }) => {
      const replica = findNewest(replicas, node)
      return {
        startMs,
        kind: replica ? classifyReplica(replica, replicas) : '',
        label: replica ? formatReplica(replica) : '',
      }
    })
    .filter(
      ({ kind, label }, index, all) =>
        kind !== all[index - 1]?.kind || label !== all[index - 1]?.label,
    )
  const content = changes.map(
    ({ startMs, kind, label }, index) =>
      kind !== '' && (
        <Band
          scale={scale}
          period={{ startMs, endMs: changes[index + 1]?.startMs ?? scale.endMs }}
          kind={kind}
          label={label}
          height={laneHeight}
        />
      ),
  )
  return { name: `node ${node}`, height: laneHeight, content }
}

function selectObjects(
  objects: readonly ObjectHistory[],
  findings: readonly Finding[],
  scale: TimeScale,
) {
  const isContested = ({ replicas }: { replicas: readonly Replica[] }): boolean =>
    replicas.some((each) => each.siblings > 1 || classifyReplica(each, replicas) === 'diverged')
  return objects
    .map((object) => ({
      ...object,
      related: findings.filter((finding) => finding.objects.includes(object)),
      vnodes: object.coordinators.map((node, index) => `${nameActor(index)} on ${node}`),
      siblings: countPeakSiblings(object),
      periods: listPeriods(object, scale),
    }))
    .filter(
      ({ related, periods, isInternal }) =>
        related.length > 0 || (periods.length > 1 && (!isInternal || periods.some(isContested))),
    )
    .sort(
      (a, b) =>
        b.related.length - a.related.length ||
        Number(a.isInternal) - Number(b.isInternal) ||
        b.siblings * b.periods.length - a.siblings * a.periods.length,
    )
    .slice(0, objectsMax)
}

export const ReplicaCharts: FC<{
  objects: readonly ObjectHistory[]
  hosts: readonly string[]
  scale: TimeScale
  findings: readonly Finding[]
}> = ({ objects, hosts, scale, findings }) => {
  const contested = selectObjects(objects, findings, scale)
  // If no violation identifies its object, any of them may be the cause.
  const showsAllValues = findings.every((finding) => finding.objects.length === 0)
  if (contested.length === 0) return null
  return (
    <section>
      <h2>Vector clocks and siblings</h2>
      <p>
        <code>A3 B1 ×2</code> is a replica with two siblings that has seen three writes coordinated
        by vnode A and one by B.
      </p>
      <Legend
        entries={{
          current: 'current',
          stale: 'stale',
          diverged: 'diverged from another replica',
          siblings: 'siblings',
        }}
      />
      {contested.map(({ name, vnodes, periods, related, versions }) => {
        const nodes = hosts.filter((host) =>
          periods.some(({ replicas }) => findNewest(replicas, host)),
        )
        const rows = periods.map(({ startMs, replicas }) => [
          formatTime(startMs),
          ...nodes.map((host) =>
            replicas
              .filter(({ node }) => node === host)
              .map(formatReplica)
              .join(', '),
          ),
        ])
        return (
          <>
            <h3>{name}</h3>
            <p>Vnodes: {vnodes.join(', ')}</p>
            <Chart
              label={`Replicas of ${name}`}
              scale={scale}
              findings={related}
              lanes={nodes.map((node) => buildLane(node, periods, scale))}
            />
            {versions.length > 0 && (showsAllValues || related.length > 0) && (
              <ValueTables name={name} versions={versions} findings={related} />
            )}
            <DataTable title="All vector clocks" head={['Time', ...nodes]} rows={rows} />
          </>
        )
      })}
    </section>
  )
}
