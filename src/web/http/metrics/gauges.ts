/** Metrics whose values are read from memory on each scrape. */

import { Counter, Gauge, type Registry } from 'prom-client'

type Labels = Readonly<Record<string, string>>

/** The `site` label of all additional sites together, because there may be a thousand. No site can have this name. */
export const otherSites = '~others'

/** Gauges by name. `read` returns undefined for an unknown value: then the metric has no sample, rather than 0. */
export type Gauges = Readonly<
  Record<string, readonly [help: string, read: () => number | undefined]>
>

export type Sample = readonly [labels: Labels, value: number]

export const inSeconds = (ms: number | undefined): number | undefined => ms && ms / 1_000

/** Samples with equal labels are summed. A name that ends in `_total` becomes a counter. */
export function addSampled(
  registry: Registry,
  definition: { readonly name: string; readonly help: string; readonly labelNames: string[] },
  read: () => readonly Sample[],
): void {
  const Metric = definition.name.endsWith('_total') ? Counter : Gauge
  const metric = new Metric({
    ...definition,
    registers: [registry],
    collect() {
      metric.reset()
      for (const [labels, value] of read()) metric.inc(labels, value)
    },
  })
}

/** Registers metrics that have one sample each. */
export function addGauges(registry: Registry, labels: Labels, gauges: Gauges): void {
  for (const [name, [help, read]] of Object.entries(gauges)) {
    addSampled(registry, { name, help, labelNames: Object.keys(labels) }, () => {
      const value = read()
      return value === undefined ? [] : [[labels, value]]
    })
  }
}
