/** The alert rules and the dashboard in `cluster/`, parsed. */

import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { parse } from 'yaml'
import { z } from 'zod'

export const rulesPath = resolve('cluster/prometheus/alerts.yml')

const ruleSchema = z.object({
  alert: z.string(),
  expr: z.string(),
  labels: z.object({ severity: z.enum(['critical', 'warning', 'info']) }),
  annotations: z.object({ summary: z.string(), runbook_url: z.string() }),
})

export const alertRules = z
  .object({ groups: z.array(z.object({ rules: z.array(ruleSchema) })) })
  .parse(parse(readFileSync(rulesPath, 'utf8')))
  .groups.flatMap(({ rules }) => rules)

// The part of Grafana's dashboard JSON model that we use. Source: grafana/grafana, kinds/dashboard/dashboard_kind.cue.
const datasource = z.object({ type: z.literal('prometheus'), uid: z.literal('${datasource}') })
const panel = z.strictObject({
  id: z.uint32(),
  title: z.string(),
  gridPos: z
    .object({ x: z.uint32(), y: z.uint32(), w: z.int().positive(), h: z.int().positive() })
    .refine(({ x, w }) => x + w <= 24),
})
const row = panel.extend({ type: z.literal('row'), collapsed: z.boolean(), panels: z.tuple([]) })
const chart = panel.extend({
  type: z.literal('timeseries'),
  datasource,
  fieldConfig: z.object({ defaults: z.object({ unit: z.string() }), overrides: z.tuple([]) }),
  options: z.object({}),
  targets: z.array(z.object({ refId: z.string(), expr: z.string(), legendFormat: z.string() })),
})
const variable = z.object({
  type: z.enum(['datasource', 'query']),
  name: z.string(),
  query: z.string(),
})

export const dashboard = z
  .object({
    uid: z.string().min(8).max(40),
    title: z.string(),
    schemaVersion: z.int(),
    templating: z.object({ list: z.array(variable) }),
    panels: z.array(z.discriminatedUnion('type', [row, chart])),
  })
  .parse(JSON.parse(readFileSync('cluster/grafana/dashboard.json', 'utf8')))

/** With Grafana's variables substituted. */
export const dashboardQueries = dashboard.panels
  .flatMap((each) => (each.type === 'row' ? [] : each.targets))
  .map(({ expr }) => expr.replaceAll('$job', 'ringpost').replaceAll('$__rate_interval', '1m'))
