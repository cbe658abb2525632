/** Metrics of the Riak client and the cluster, which all sites share. */

import { Counter, Histogram, type Registry } from 'prom-client'

import { storeStates, type Monitoring } from '../../../store/blog/monitoring-operations.ts'
import { addGauges, addSampled } from './gauges.ts'

/** These series start at 0, because `rate()` misses the increase that creates a series. */
const commonErrorCodes = [
  'BLOG_UNAVAILABLE',
  'BLOG_TIMEOUT',
  'BLOG_QUORUM_UNMET',
  'BLOG_OVERLOADED',
]
const commonOperations = ['get', 'put', 'queryIndex']

/** @returns a function that stops observing the client. */
export function addRiakMetrics(registry: Registry, monitoring: Monitoring): () => void {
  addStatusGauges(registry, monitoring)
  const seconds = new Histogram({
    name: 'ringpost_riak_request_seconds',
    help: 'Duration of Riak requests, successful or not, including queueing and retries.',
    labelNames: ['operation'] as const,
    buckets: [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 20],
    registers: [registry],
  })
  const errors = new Counter({
    name: 'ringpost_riak_errors_total',
    help: 'Riak requests that failed after the retries of the client, by error code.',
    labelNames: ['operation', 'code'] as const,
    registers: [registry],
  })
  for (const operation of commonOperations) {
    seconds.zero({ operation })
    for (const code of commonErrorCodes) errors.inc({ operation, code }, 0)
  }
  return monitoring.onRiakCall(({ kind: operation, durationMs, errorCode: code }) => {
    seconds.observe({ operation }, durationMs / 1_000)
    if (code !== undefined) errors.inc({ operation, code })
  })
}

function addStatusGauges(registry: Registry, monitoring: Monitoring): void {
  addSampled(
    registry,
    {
      name: 'ringpost_store_state',
      help: '1 for the current state of the cluster as this server sees it, 0 for the other states.',
      labelNames: ['state'],
    },
    () => storeStates.map((state) => [{ state }, Number(state === monitoring.status().state)]),
  )
  addSampled(
    registry,
    {
      name: 'ringpost_riak_node_up',
      help: '1 if this Riak node responds and belongs to the cluster.',
      labelNames: ['node'],
    },
    () => monitoring.status().nodes.map((node) => [{ node: node.address }, Number(!node.isDown)]),
  )
  addGauges(
    registry,
    {},
    {
      ringpost_riak_nodes_reachable: [
        'Riak nodes that respond and belong to the cluster.',
        () => monitoring.status().reachableNodes,
      ],
      ringpost_store_read_only: [
        '1 from a write that failed with a disk error until the next successful write.',
        () => Number(monitoring.status().isReadOnly),
      ],
    },
  )
}
